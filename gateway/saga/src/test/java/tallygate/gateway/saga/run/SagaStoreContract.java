package tallygate.gateway.saga.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaRig;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Sagas;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.TimeoutRule;
import tallygate.gateway.saga.plan.Plan;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.task.Lease;

/** The contract of every saga store. */
public interface SagaStoreContract {
    SagaDefinition ORDER = Sagas.order();
    Set<NewSaga.Kind> KNOWN = Set.of(new NewSaga.Kind(ORDER.name(), 1));

    SagaRig rig();

    private SagaSnapshot start(String identity, String bizId) {
        StartResult started = rig().sagas().start(Sagas.saga(identity, ORDER, bizId), Optional.empty());
        return ((StartResult.Fresh) started).saga();
    }

    private List<SagaSnapshot> claim() {
        return rig().sagas().claim(KNOWN, 10, Sagas.OTHER, Sagas.LEASE);
    }

    private Plan begin(SagaExecutionState executionState) {
        Plan plan = executionState.plan(Duration.ZERO);
        assertThat(rig().sagas().apply(plan.transition())).isEqualTo(TransitionResult.APPLIED);
        executionState.committed(plan);
        return plan;
    }

    private SagaExecutionState executionState(SagaSnapshot saga) {
        return new SagaExecutionState(ORDER, saga, Sagas.LEASE, Sagas.CRASHES_MAX, _ -> false);
    }

    @Test
    default void startIsIdempotent() {
        SagaSnapshot first = start("paid:1", "");
        StartResult again = rig().sagas().start(Sagas.saga("paid:1", ORDER, ""), Optional.empty());
        assertThat(again).isEqualTo(new StartResult.Known(first.id(), SagaStatus.CREATED));
        assertThat(first.status()).isEqualTo(SagaStatus.CREATED);
        assertThat(first.lease().epoch()).isEqualTo(1);
    }

    @Test
    default void startingASagaEndsItsTaskInTheSameTransaction() {
        Lease task = rig().leasedTask();
        StartResult started = rig().sagas().start(Sagas.saga("paid:2", ORDER, ""), Optional.of(task));
        assertThat(started).isInstanceOf(StartResult.Fresh.class);
        assertThat(rig().isTaskEnded(task)).isTrue();
    }

    @Test
    default void lostTaskLeaseStartsNoSaga() {
        Lease task = rig().leasedTask();
        Lease late = new Lease(task.id(), task.epoch() - 1);
        assertThat(rig().sagas().start(Sagas.saga("paid:3", ORDER, ""), Optional.of(late)))
                .isEqualTo(new StartResult.Expired());
        assertThat(rig().sagas().start(Sagas.saga("paid:3", ORDER, ""), Optional.empty()))
                .isInstanceOf(StartResult.Fresh.class);
    }

    @Test
    default void completesRetriedTask() {
        start("paid:4", "");
        Lease task = rig().leasedTask();
        assertThat(rig().sagas().start(Sagas.saga("paid:4", ORDER, ""), Optional.of(task)))
                .isInstanceOf(StartResult.Known.class);
        assertThat(rig().isTaskEnded(task)).isTrue();
    }

    @Test
    default void commitsIntentBeforeSending() {
        SagaSnapshot saga = start("intent", "");
        Plan plan = begin(executionState(saga));
        assertThat(plan.calls()).hasSize(1);
        rig().advance(Duration.ofMinutes(5));
        SagaSnapshot found = claim().getFirst();
        assertThat(found.status()).isEqualTo(SagaStatus.RUNNING);
        assertThat(found.crashes()).isEqualTo(1);
        SagaLogEntry entry = found.entries().get(saga.id().request(Direction.FORWARD, 1));
        assertThat(entry.status()).isEqualTo(StepStatus.SENT);
        assertThat(entry.attempts()).isEqualTo(1);
        assertThat(entry.isDue()).isTrue();
    }

    @Test
    default void aLeaseThatIsGivenBackIsNoCrashAndLeavesItsSuccessorAlone() {
        SagaSnapshot first = start("slow", "");
        rig().advance(Duration.ofMinutes(5));
        SagaSnapshot second = claim().getFirst();
        rig().sagas().giveBack(first.lease());
        assertThat(rig().sagas().reread(second.lease()).orElseThrow().crashes()).isZero();

        rig().advance(Duration.ofMinutes(5));
        rig().sagas().giveBack(second.lease());
        assertThat(claim().getFirst().crashes()).isZero();
    }

    @Test
    default void leasedSagaCannotBeClaimed() {
        start("held", "");
        assertThat(claim()).isEmpty();
        rig().advance(Sagas.LEASE.plusSeconds(1));
        assertThat(claim()).hasSize(1);
        assertThat(claim()).isEmpty();
    }

    @Test
    default void doesNotClaimUnknownKinds() {
        start("unknown", "");
        rig().advance(Sagas.LEASE.plusSeconds(1));
        Set<NewSaga.Kind> others = Set.of(new NewSaga.Kind(ORDER.name(), 2), new NewSaga.Kind("other", 1));
        assertThat(rig().sagas().claim(others, 10, Sagas.OTHER, Sagas.LEASE)).isEmpty();
    }

    @Test
    default void aLostLeaseWritesNothing() {
        SagaExecutionState late = executionState(start("lost", ""));
        rig().advance(Sagas.LEASE.plusSeconds(1));
        SagaSnapshot taken = claim().getFirst();
        assertThat(rig().sagas().apply(late.plan(Duration.ZERO).transition())).isEqualTo(TransitionResult.LOST);
        assertThat(taken.entries()).isEmpty();
        begin(executionState(taken));
    }

    @Test
    default void asynchronousResultWakesSagaAndAppliesOnce() {
        SagaSnapshot saga = start("message", "");
        SagaExecutionState executionState = executionState(saga);
        PlannedCall call = begin(executionState).calls().getFirst();
        executionState.onReply(call, new Reply.Accepted("", Duration.ofMinutes(2)), Duration.ZERO);
        Plan wait = begin(executionState);
        assertThat(wait.transition().leaseAction()).isInstanceOf(Transition.LeaseAction.Release.class);
        assertThat(claim()).isEmpty();
        String request = call.entry().requestId();
        Reply result = new Reply.Done("{\"frozen\":3}");
        assertThat(rig().sagas().deliver(request, 0, result)).isInstanceOf(SagaStore.DeliveryResult.Stored.class);
        assertThat(rig().sagas().deliver(request, 0, result)).isEqualTo(new SagaStore.DeliveryResult.AlreadySettled());
        assertThat(rig().sagas().deliver("sgnone:s1", 0, result)).isEqualTo(new SagaStore.DeliveryResult.Unknown());
        SagaLogEntry entry = claim().getFirst().entries().get(request);
        assertThat(entry.status()).isEqualTo(StepStatus.DONE);
        assertThat(entry.response()).isEqualTo("{\"frozen\":3}");
    }

    @Test
    default void doesNotOverwriteEarlyResult() {
        SagaExecutionState executionState = executionState(start("overtaken", ""));
        PlannedCall call = begin(executionState).calls().getFirst();
        rig().sagas().deliver(call.entry().requestId(), 0, new Reply.Done("{}"));
        executionState.onReply(call, new Reply.Accepted("", Duration.ofMinutes(2)), Duration.ZERO);
        Plan late = executionState.plan(Duration.ZERO);
        if (late.transition().writes().isEmpty()) {
            assertThat(rig().sagas().apply(late.transition())).isEqualTo(TransitionResult.APPLIED);
        } else {
            assertThat(rig().sagas().apply(late.transition())).isEqualTo(TransitionResult.STALE);
            rig().advance(Duration.ofMinutes(1));
        }
        SagaSnapshot now = claim().getFirst();
        assertThat(now.entries().get(call.entry().requestId()).status()).isEqualTo(StepStatus.DONE);
    }

    @Test
    default void resultDuringLeaseIsNotMissed() {
        List<Step> steps = List.of(Sagas.step(1, "stock", 1, false), Sagas.step(2, "coupon", 1, false));
        SagaDefinition together =
                new SagaDefinition(ORDER.name(), 1, Duration.ofMinutes(10), SagaDefinition.Lock.NONE, steps);
        SagaSnapshot saga = start("nudged", "");
        SagaExecutionState executionState =
                new SagaExecutionState(together, saga, Sagas.LEASE, Sagas.CRASHES_MAX, _ -> false);
        List<PlannedCall> calls = begin(executionState).calls();
        executionState.onReply(calls.get(0), new Reply.Accepted("", Duration.ofMinutes(2)), Duration.ZERO);
        begin(executionState);
        rig().sagas().deliver(calls.get(0).entry().requestId(), 0, new Reply.Done("{}"));
        executionState.onReply(calls.get(1), new Reply.Accepted("", Duration.ofMinutes(2)), Duration.ZERO);
        begin(executionState);
        assertThat(claim()).hasSize(1);
    }

    @Test
    default void serialisesSagasOfOneBusinessId() {
        SagaSnapshot first = start("lock-1", "order-77");
        SagaSnapshot second = start("lock-2", "order-77");
        SagaExecutionState one = executionState(first);
        Plan begun = begin(one);
        SagaExecutionState two = executionState(second);
        assertThat(rig().sagas().apply(two.plan(Duration.ZERO).transition())).isEqualTo(TransitionResult.LOCKED);
        assertThat(claim()).isEmpty();
        Plan plan = begun;
        while (!plan.after().status().isEnded()) {
            one.onReply(plan.calls().getFirst(), new Reply.Done("{}"), Duration.ZERO);
            plan = begin(one);
        }
        assertThat(plan.after().status()).isEqualTo(SagaStatus.COMPLETED);
        SagaSnapshot next = claim().getFirst();
        assertThat(next.id()).isEqualTo(second.id());
        begin(executionState(next));
    }

    @Test
    default void waitingForTheLockDoesNotCountAgainstTheTimeLimit() {
        SagaExecutionState holder = executionState(start("slow-1", "order-79"));
        Plan plan = begin(holder);
        SagaSnapshot second = start("slow-2", "order-79");
        assertThat(rig().sagas()
                        .apply(executionState(second).plan(Duration.ZERO).transition()))
                .isEqualTo(TransitionResult.LOCKED);
        rig().advance(ORDER.timeLimit().multipliedBy(2));
        while (!plan.after().status().isEnded()) {
            holder.onReply(plan.calls().getFirst(), new Reply.Done("{}"), Duration.ZERO);
            plan = begin(holder);
        }
        assertThat(begin(executionState(claim().getFirst())).calls()).hasSize(1);

        rig().advance(ORDER.timeLimit().dividedBy(2));
        assertThat(claim().getFirst().age()).isBetween(ORDER.timeLimit().dividedBy(2), ORDER.timeLimit());
    }

    @Test
    default void refuseLockRejectsSecondSaga() {
        SagaDefinition refuse = Sagas.of(SagaDefinition.Lock.REFUSE, "order", "stock");
        StartResult first = rig().sagas().start(Sagas.saga("refuse-1", refuse, "order-78"), Optional.empty());
        Lease task = rig().leasedTask();
        StartResult second = rig().sagas().start(Sagas.saga("refuse-2", refuse, "order-78"), Optional.of(task));
        assertThat(second)
                .isEqualTo(
                        new StartResult.Busy(((StartResult.Fresh) first).saga().id()));
        assertThat(rig().isTaskEnded(task)).isFalse();
    }

    @Test
    @Tag("O-137")
    default void directionIsStoredWithTheFirstCompensation() {
        SagaExecutionState executionState = executionState(start("turn", ""));
        Plan plan = begin(executionState);
        executionState.onReply(plan.calls().getFirst(), new Reply.Done("{}"), Duration.ZERO);
        plan = begin(executionState);
        executionState.onReply(
                plan.calls().getFirst(), new Reply.Failed(Sentence.verbatim("sold out"), ""), Duration.ZERO);
        begin(executionState);
        rig().advance(Duration.ofMinutes(5));
        SagaSnapshot found = claim().getFirst();
        assertThat(found.status()).isEqualTo(SagaStatus.COMPENSATING);
        assertThat(found.entries()
                        .get(found.id().request(Direction.COMPENSATION, 1))
                        .status())
                .isEqualTo(StepStatus.SENT);
        assertThat(found.sequence()).isEqualTo(3);
    }

    @Test
    default void delayUsesDatabaseClock() {
        // A real database's clock keeps running during the test, so the delay is long.
        var delays = new RetryDelays(List.of(Duration.ofSeconds(40)));
        var rules = new Step.Rules(delays, delays, TimeoutRule.STANDARD);
        List<Step> steps = ORDER.steps().stream()
                .map(step -> new Step(
                        step.seq(), step.name(), step.stage(), false, step.operations(), rules, step.mapping()))
                .toList();
        var slow = new SagaDefinition(ORDER.name(), ORDER.version(), Duration.ofMinutes(10), ORDER.lock(), steps);
        var executionState =
                new SagaExecutionState(slow, start("pause", ""), Sagas.LEASE, Sagas.CRASHES_MAX, _ -> false);
        Plan plan = begin(executionState);
        executionState.onReply(
                plan.calls().getFirst(), new Reply.Unknown(Sentence.verbatim("timed out")), Duration.ZERO);
        assertThat(begin(executionState).transition().leaseAction()).isInstanceOf(Transition.LeaseAction.Release.class);
        rig().advance(Duration.ofSeconds(30));
        assertThat(claim()).isEmpty();
        rig().advance(Duration.ofSeconds(12));
        SagaSnapshot due = claim().getFirst();
        assertThat(due.entries().get(due.id().request(Direction.FORWARD, 1)).isDue())
                .isTrue();
        assertThat(due.crashes()).isZero();
    }

    @Test
    default void delaysRejectedCompensationAndDropsStaleRejection() {
        SagaExecutionState executionState = executionState(start("refused-undo", ""));
        Plan plan = begin(executionState);
        executionState.onReply(plan.calls().getFirst(), new Reply.Done("{}"), Duration.ZERO);
        plan = begin(executionState);
        executionState.onReply(
                plan.calls().getFirst(), new Reply.Failed(Sentence.verbatim("sold out"), ""), Duration.ZERO);
        PlannedCall undo = begin(executionState).calls().getFirst();
        executionState.onReply(undo, new Reply.Accepted("", Duration.ofMinutes(2)), Duration.ZERO);
        begin(executionState);
        String request = undo.entry().requestId();
        Reply refusal = new Reply.Failed(Sentence.verbatim("locked"), "");
        assertThat(rig().sagas().deliver(request, undo.entry().sequence() - 1, refusal))
                .isEqualTo(new SagaStore.DeliveryResult.AlreadySettled());
        assertThat(rig().sagas().deliver(request, undo.entry().sequence(), refusal))
                .isInstanceOf(SagaStore.DeliveryResult.Stored.class);
        SagaLogEntry refused = claim().getFirst().entries().get(request);
        assertThat(refused.status()).isEqualTo(StepStatus.UNKNOWN);
        assertThat(refused.isDue()).isFalse();
        assertThat(refused.due()).isLessThanOrEqualTo(Duration.ofSeconds(2));
    }
}
