package tallygate.gateway.saga.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Sagas;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.TimeoutRule;
import tallygate.gateway.saga.run.SagaExecutionState;
import tallygate.gateway.saga.store.Transition;

/** Covers each branch of the planner without a store. */
class SagaPlannerTest {
    private static final Reply DONE = new Reply.Done("{}");
    private static final Reply UNAVAILABLE = new Reply.Later(Sentence.verbatim("HTTP 503"), Duration.ZERO);
    private static final Reply REFUSED = new Reply.Failed(Sentence.verbatim("sold out"), "");

    /** Feeds replies to a saga and treats every plan as committed. */
    private static final class Drive {
        private final SagaExecutionState executionState;
        private Plan plan;

        Drive(SagaDefinition definition) {
            executionState = new SagaExecutionState(
                    definition, Sagas.fresh(definition), Sagas.LEASE, Sagas.CRASHES_MAX, _ -> false);
            plan = executionState.plan(Duration.ZERO);
            executionState.committed(plan);
        }

        Drive reply(Reply reply) {
            return reply(reply, Duration.ZERO);
        }

        /** @param later how much later the next decision is made */
        Drive reply(Reply reply, Duration later) {
            executionState.onReply(plan.calls().getFirst(), reply, Duration.ZERO);
            return pass(later);
        }

        Drive pass(Duration later) {
            plan = executionState.plan(later);
            executionState.committed(plan);
            return this;
        }

        List<String> calls() {
            return plan.calls().stream()
                    .map(call -> call.kind() + " " + call.entry().requestId().replace("sgtest", ""))
                    .toList();
        }

        SagaStatus status() {
            return plan.after().status();
        }
    }

    @Test
    void runsStepsInOrderAndCompletes() {
        Drive drive = new Drive(Sagas.of(SagaDefinition.Lock.NONE, "order", "stock"));
        assertThat(drive.calls()).containsExactly("SEND :s1");
        assertThat(drive.reply(DONE).calls()).containsExactly("SEND :s2");
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void compensatesInReverseExceptTheFailedStep() {
        Drive drive = new Drive(Sagas.of(SagaDefinition.Lock.NONE, "order", "stock", "coupon"));
        drive.reply(DONE).reply(DONE);
        assertThat(drive.reply(REFUSED).calls()).containsExactly("SEND :c:s2");
        assertThat(drive.status()).isEqualTo(SagaStatus.COMPENSATING);
        assertThat(drive.reply(DONE).calls()).containsExactly("SEND :c:s1");
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    @Tag("O-138")
    void timeLimitAppliesOnlyToForwardPhase() {
        Drive drive = new Drive(Sagas.of(SagaDefinition.Lock.NONE, "order", "stock"));
        drive.reply(DONE, Duration.ofMinutes(11));
        assertThat(drive.status()).isEqualTo(SagaStatus.COMPENSATING);
        assertThat(drive.calls()).containsExactly("SEND :c:s1");
        drive.reply(new Reply.Unknown(Sentence.verbatim("timed out")), Duration.ofHours(5));
        assertThat(drive.status()).isEqualTo(SagaStatus.COMPENSATING);
        assertThat(drive.calls()).containsExactly("SEND :c:s1");
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void queriesStatusBeforeResending() {
        Step step = Sagas.withStatusQuery(Sagas.step(1, "pay", 1, false));
        Drive drive =
                new Drive(new SagaDefinition("pay", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, List.of(step)));
        assertThat(drive.reply(new Reply.Unknown(Sentence.verbatim("timed out")))
                        .calls())
                .isEmpty();
        assertThat(drive.pass(Duration.ofSeconds(2)).calls()).containsExactly("ASK :s1");
        assertThat(drive.reply(new Reply.NotSeen()).calls()).containsExactly("SEND :s1");
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void retriesAfterTwoFiveAndFifteenSeconds() {
        Drive drive = new Drive(Sagas.of(SagaDefinition.Lock.NONE, "order"));
        for (int pause : new int[] {2, 5, 15}) {
            assertThat(drive.reply(new Reply.Unknown(Sentence.verbatim("500"))).calls())
                    .isEmpty();
            assertThat(drive.pass(Duration.ofSeconds(pause)).calls()).containsExactly("SEND :s1");
        }
        // It may have run, so it is undone.
        assertThat(drive.reply(new Reply.Unknown(Sentence.verbatim("500"))).calls())
                .containsExactly("SEND :c:s1");
    }

    @Test
    void rollsBackAtTheTimeLimitWithoutUndoingWhatNeverArrived() {
        Drive drive = new Drive(Sagas.of(SagaDefinition.Lock.NONE, "order"));
        assertThat(drive.reply(UNAVAILABLE, Duration.ofMinutes(11)).calls()).isEmpty();
        assertThat(drive.plan.transition().details().isAbandoned()).isTrue();
        assertThat(drive.pass(Duration.ZERO).status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void waitsForAnUnavailableParticipantWithoutSpendingAttempts() {
        Drive drive = new Drive(new SagaDefinition(
                "pay", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, List.of(Sagas.step(1, "pay", 1, false))));
        for (int i = 0; i < 100; i++) {
            assertThat(drive.reply(UNAVAILABLE, Duration.ofSeconds(30)).calls()).containsExactly("SEND :s1");
        }
        for (int i = 0; i < 3; i++) {
            assertThat(drive.reply(new Reply.Unknown(Sentence.verbatim("500")), Duration.ofSeconds(15))
                            .calls())
                    .containsExactly("SEND :s1");
        }
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void undoesAStepThatMayHaveRunIfItsParticipantStaysDown() {
        Drive drive = new Drive(Sagas.of(SagaDefinition.Lock.NONE, "payment"));
        drive.reply(new Reply.Unknown(Sentence.verbatim("connection closed")), Duration.ofSeconds(2));
        for (int i = 0; i < SagaLogEntry.FREE_MISSES + 3; i++) {
            assertThat(drive.calls()).containsExactly("SEND :s1");
            drive.reply(UNAVAILABLE, Duration.ofSeconds(15));
        }
        for (int i = 0; i < SagaLogEntry.FREE_MISSES + 4; i++) {
            assertThat(drive.calls()).containsExactly("SEND :c:s1");
            drive.reply(UNAVAILABLE, Duration.ofSeconds(15));
        }
        assertThat(drive.status()).isEqualTo(SagaStatus.COMPENSATION_FAILED);
    }

    @Test
    void aProxysErrorWaitsAsLongAsA503AndIsThenUndone() {
        Reply proxy = Reply.Unknown.unavailable(Sentence.verbatim("HTTP 502"));
        Drive drive = new Drive(Sagas.of(SagaDefinition.Lock.NONE, "payment"));
        for (int i = 0; i < 30; i++) {
            assertThat(drive.reply(i == 0 ? proxy : UNAVAILABLE, Duration.ofSeconds(30))
                            .calls())
                    .containsExactly(i < 20 ? "SEND :s1" : "SEND :c:s1");
        }
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPENSATED);
    }

    @Test
    void aStepAfterThePivotOutlastsADeploymentPastTheTimeLimit() {
        List<Step> steps = List.of(Sagas.step(1, "charge", 1, true), Sagas.step(2, "ship", 2, false));
        Drive drive = new Drive(new SagaDefinition("pay", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, steps));
        drive.reply(DONE, Duration.ofHours(2));
        for (int i = 0; i < SagaLogEntry.FREE_MISSES; i++) {
            drive.reply(Reply.Unknown.unavailable(Sentence.verbatim("HTTP 504")), Duration.ofSeconds(15));
            assertThat(drive.calls()).containsExactly("SEND :s2");
        }
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void theLastStatusQueryWaitsForItsParticipant() {
        Step step = Sagas.withStatusQuery(Sagas.step(1, "pay", 1, false));
        Drive drive =
                new Drive(new SagaDefinition("pay", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, List.of(step)));
        for (int i = 0; i < 3; i++) {
            drive.reply(new Reply.Unknown(Sentence.verbatim("timed out")), Duration.ofSeconds(15))
                    .reply(new Reply.NotSeen());
        }
        drive.reply(new Reply.Unknown(Sentence.verbatim("timed out")));
        for (int i = 0; i < 10; i++) {
            drive.reply(
                    Reply.Unknown.unavailable(
                            Sentence.of("saga-error.status-query", 502).causedBy(Cause.http(502))),
                    Duration.ofSeconds(15));
            assertThat(drive.calls()).containsExactly("ASK :s1");
        }
        assertThat(drive.reply(DONE).status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void needsNoReviewAfterARefusal() {
        Drive drive = new Drive(Sagas.order()).reply(DONE).reply(REFUSED);
        assertThat(drive.plan.transition().details().isAbandoned()).isFalse();
    }

    @Test
    void holdsInsteadOfRollingBackAfterPivot() {
        List<Step> steps = List.of(
                Sagas.step(1, "stock", 1, false), Sagas.step(2, "charge", 2, true), Sagas.step(3, "ship", 3, false));
        Drive drive = new Drive(new SagaDefinition("pay", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, steps));
        drive.reply(DONE).reply(DONE).reply(REFUSED);
        assertThat(drive.status()).isEqualTo(SagaStatus.RUNNING);
        assertThat(drive.plan.transition().leaseAction()).isInstanceOf(Transition.LeaseAction.Hold.class);
        assertThat(drive.plan.transition().details().deadLetters()).hasSize(1);
    }

    @Test
    void stepsOfOneStageRunAtTheSameTime() {
        List<Step> steps = List.of(Sagas.step(1, "stock", 1, false), Sagas.step(2, "coupon", 1, false));
        Drive drive = new Drive(new SagaDefinition("pay", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, steps));
        assertThat(drive.calls()).containsExactly("SEND :s1", "SEND :s2");
    }

    @Test
    void allowsOnlyLegalTransitions() {
        assertThat(SagaStatus.COMPENSATING.next()).doesNotContain(SagaStatus.RUNNING, SagaStatus.COMPLETED);
        for (SagaStatus status : SagaStatus.values()) {
            assertThat(SagaStatus.of(status.code())).isEqualTo(status);
            assertThat(status.isEnded()).isEqualTo(status.next().isEmpty());
        }
    }

    /** The row after a manual retry: no attempt counted, but one may have run. */
    @Test
    void manualRetryGrantsOneAttemptWithEmptySchedule() {
        Step plain = Sagas.step(1, "stock", 1, false);
        Step once = new Step(
                1,
                "stock",
                1,
                false,
                plain.operations(),
                new Step.Rules(new RetryDelays(List.of()), new RetryDelays(List.of()), TimeoutRule.STANDARD),
                plain.mapping());
        SagaDefinition definition =
                new SagaDefinition("order", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, List.of(once));
        SagaLogEntry retried = new SagaLogEntry(
                "sgtest:s1",
                1,
                Direction.FORWARD,
                StepStatus.UNKNOWN,
                0,
                -1,
                0,
                1,
                1,
                Duration.ZERO,
                "",
                "",
                Sentence.verbatim("HTTP 500"));
        assertThat(retried.mayHaveRun()).isTrue();
        SagaSnapshot held =
                Sagas.fresh(definition).withStatus(SagaStatus.RUNNING).with(retried);
        Plan plan = SagaPlanner.next(definition, held, Set.of(), Sagas.LEASE, Sagas.CRASHES_MAX);
        assertThat(plan.calls()).hasSize(1);
        SagaLogEntry sent = plan.calls().getFirst().entry();
        assertThat(sent.attempts()).isEqualTo(1);
        SagaLogEntry missed = sent.missed(Duration.ZERO, Sentence.verbatim("no connection"));
        assertThat(missed.mayHaveRun()).isTrue();
        assertThat(SagaPlanner.next(definition, plan.after().with(missed), Set.of(), Sagas.LEASE, Sagas.CRASHES_MAX)
                        .after()
                        .status())
                .isEqualTo(SagaStatus.COMPENSATING);
    }

    @Test
    void holdsSagaAtCrashLimit() {
        SagaDefinition definition = Sagas.order();
        SagaSnapshot fresh = Sagas.fresh(definition);
        assertThat(SagaPlanner.next(definition, fresh, Set.of(), Sagas.LEASE, 1).calls())
                .isNotEmpty();
        Plan held = SagaPlanner.next(definition, fresh, Set.of(), Sagas.LEASE, 0);
        assertThat(held.calls()).isEmpty();
        assertThat(held.transition().toString()).contains("its lease expired 0 times in a row");
    }
}
