package tallygate.gateway.stepped.badday;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tallygate.config.HandlerConfig;
import tallygate.config.ParticipantConfig;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.admin.StateChange;

/** What every kind of handler and saga participant does with results, on two nodes. */
@Tag("full")
class ResultContractTest extends ResultRig {
    static final List<String> HANDLERS = List.of("http", "local", "amqp", "redis", "kafka", "saga", "log");
    /** The other handlers have no receiver that could stop or report. */
    static final List<String> RECEIVERS = List.of("http", "local", "amqp", "redis", "kafka");
    /** The other receivers respond within the call. */
    static final List<String> QUEUES = List.of("amqp", "redis", "kafka");

    static final List<String> PARTICIPANTS = List.of("http", "local", "amqp", "kafka");
    /** Kafka cannot tell an absent consumer from a silent one. */
    static final List<String> VISIBLY_STOPPED = List.of("http", "local", "amqp");
    /** The other participants respond within the call. */
    static final List<String> STEP_QUEUES = List.of("amqp", "kafka");

    private static final String ONE_RETRY = "retry: { schedule: [10m] }";
    private static final String NO_STEP_RETRY = "compensation: undo, retry: [], retry-compensation: []";

    @Test
    void everyKindHasARow() {
        assertThat(HandlerConfig.class.getPermittedSubclasses())
                .extracting(type ->
                        type.getSimpleName().replace("HandlerConfig", "").toLowerCase(Locale.ROOT))
                .containsExactlyInAnyOrderElementsOf(HANDLERS);
        assertThat(ParticipantConfig.Kind.values())
                .extracting(kind -> kind.name().toLowerCase(Locale.ROOT))
                .containsExactlyInAnyOrderElementsOf(PARTICIPANTS);
    }

    @ParameterizedTest
    @FieldSource("HANDLERS")
    void deliversABurstOnce(String kind) throws Exception {
        startRoute(kind, "30s", "concurrency: 8");

        pay(40);
        until(() -> count(TaskStatus.SUCCESS) == 40);

        assertThat(gateway.number("SELECT MAX(attempts) FROM async_task")).isOne();
        assertThat(gateway.log()).doesNotContain("lease lost", "receiver-away");
        assertThat(gateway.ledger()).hasSize(40);
    }

    @ParameterizedTest
    @FieldSource("QUEUES")
    void aResultOutsideTheSenderFreesItsSlotAndCountsTowardsPoison(String kind) throws Exception {
        startRoute(kind, "45s", "concurrency: 1, poison: 2");
        shop.isStopped = true;
        gateway.allowHanging(() -> 2);
        pay(8);

        // Of three attempts on two nodes, two are of the same one.
        for (int i = 0; i < 3; i++) {
            assertThat(tell(i % 2, message(i), "permanent")).isEqualTo(204);
        }

        until(() -> gateway.log().contains("POISON_LANE"));
        assertThat(gateway.log()).doesNotContain("lease lost");
    }

    @ParameterizedTest
    @FieldSource("QUEUES")
    void aSlowConsumerIsNotAwayButAStoppedOneIs(String kind) throws Exception {
        startRoute(kind, "0s", ONE_RETRY + ", breaker: { calls: 5 }");
        shop.isStopped = true;
        pay(12);
        for (int i = 1; i <= 4; i++) {
            int done = i;
            gateway.step(Duration.ofSeconds(20));
            report(message(i), "done");
            until(() -> count(TaskStatus.SUCCESS) == done);
        }
        pay(12);
        assertThat(gateway.log()).doesNotContain("receiver-away", "route-failing");

        gateway.advance(Duration.ofSeconds(35));
        pay(10);
        gateway.advance(Duration.ofSeconds(35));
        pay(12);

        assertThat(gateway.log()).contains("receiver-away");
    }

    @ParameterizedTest
    @FieldSource("RECEIVERS")
    void sendsALostMessageAgainAndAcceptsItsResultAfterTheFinalFailure(String kind) throws Exception {
        startRoute(kind, "0s", ONE_RETRY);
        shop.isStopped = true;
        pay(2);
        report(message(1), "done");
        until(() -> count(TaskStatus.SUCCESS) == 1);
        gateway.skip(Duration.ofMinutes(15));
        assertThat(message(2).get("taskId")).isEqualTo(message(0).get("taskId"));
        assertThat(count(TaskStatus.FAILED)).isOne();

        report(message(0), "done");
        report(message(0), "done");
        until(() -> count(TaskStatus.SUCCESS) == 2);

        assertThat(tell(0, message(2), "done")).isEqualTo(409);
        gateway.skip(Duration.ofMinutes(15)).advance(Duration.ofSeconds(30));
        assertThat(shop.messages).hasSize(3);
        assertThat(reports()).isEmpty();
        assertThat(gateway.stores().auditChain().unexplained(10)).isEmpty();
        assertThat(incidents()).noneMatch(alert -> alert.startsWith("task-failed"));
        assertThat(gateway.ledger()).isEqualTo(Map.of("A-1", 100L, "A-2", 100L));
    }

    @ParameterizedTest
    @FieldSource("RECEIVERS")
    void reportsAResultAfterResolveOrCancel(String kind) throws Exception {
        startRoute(kind, "0s", ONE_RETRY);
        shop.isStopped = true;
        pay(2);
        var console = new Console(gateway);
        for (int i = 0; i < 2; i++) {
            String task = "tasks/" + message(i).get("taskId").asText();
            assertThat(count(TaskStatus.FAILED)).isEqualTo(i);
            console.signIn();
            assertThat(console.get("/" + task).body().contains("may still be queued"))
                    .isEqualTo(QUEUES.contains(kind));
            operate(task + "/settle");
            gateway.skip(Duration.ofMinutes(15));
        }
        Map<String, Long> ledger = gateway.ledger();

        report(message(0), "done");
        report(message(1), "done");
        until(() -> reports().size() == 2);
        tell(0, message(2), "done");
        gateway.runUntilIdle();

        assertThat(reports()).hasSize(2).allMatch(text -> text.contains("resolved or cancelled"));
        assertThat(count(TaskStatus.COMPENSATED)).isEqualTo(2);
        assertThat(gateway.ledger()).isEqualTo(ledger);
    }

    @ParameterizedTest
    @FieldSource("RECEIVERS")
    void aResultNeitherCompletesALaterResendNorReleasesAHold(String kind) throws Exception {
        startRoute(kind, "0s", ONE_RETRY);
        shop.isStopped = true;
        pay(1);
        assertThat(tell(0, message(0), "done")).isEqualTo(204);
        gateway.stores()
                .admin()
                .change(new StateChange(
                        TaskId.of(message(0).get("taskId").asText()),
                        TaskStatus.SUCCESS,
                        TaskStatus.PENDING,
                        new Actor("ops", "cli"),
                        "resend"));

        assertThat(tell(1, message(0), "done")).isEqualTo(409);

        gateway.advance(Duration.ofSeconds(5));
        JsonNode resent = message(1);
        gateway.execute("UPDATE async_task SET wait_reason = " + WaitReason.HELD.code());
        if (resent.has("resultToken")) {
            assertThat(tell(0, resent, "retry")).isEqualTo(409);
        }
        report(resent, "done");
        until(() -> !reports().isEmpty());

        assertThat(reports()).singleElement().asString().contains("stays held");
        assertThat(gateway.number("SELECT wait_reason FROM async_task")).isEqualTo(WaitReason.HELD.code());
    }

    @ParameterizedTest
    @FieldSource("QUEUES")
    void aFailureThatIsReportedTwiceUsesOneRetry(String kind) throws Exception {
        startRoute(kind, "45s", ONE_RETRY);
        shop.isStopped = true;
        gateway.allowHanging(() -> 6);
        pay(6);
        for (int i = 0; i < 6; i++) {
            report(message(i), "unknown");
        }
        until(() -> count(TaskStatus.PENDING) == 6);

        for (int i = 0; i < 6; i++) {
            assertThat(tell(i % 2, message(i), "unknown")).isEqualTo(409);
        }

        assertThat(gateway.column("SELECT retry_count FROM async_task")).containsOnly("1");
    }

    @ParameterizedTest
    @FieldSource("PARTICIPANTS")
    void completesABurstOfSagas(String kind) throws Exception {
        startSaga(kind, NO_STEP_RETRY);

        pay(20);
        until(() -> count(SagaStatus.COMPLETED) == 20);

        assertThat(shop.messages).hasSize(20);
    }

    @ParameterizedTest
    @FieldSource("VISIBLY_STOPPED")
    void aStepWaitsForAStoppedParticipant(String kind) throws Exception {
        startSaga(kind, NO_STEP_RETRY);
        shop.isStopped = true;
        shop.unsubscribe();
        pay(3);

        gateway.advance(Duration.ofMinutes(8));

        assertThat(count(SagaStatus.RUNNING)).isEqualTo(3);
        assertThat(incidents())
                .filteredOn(alert -> alert.matches("(saga|participant).*"))
                .singleElement()
                .asString()
                .startsWith("participant-failing")
                .contains(kind.equals("amqp") ? shop.queue + " has no consumer" : "");
        shop.isStopped = false;
        shop.subscribe();
        gateway.skip(Duration.ofSeconds(40)).advance(Duration.ofSeconds(40));
        until(() -> count(SagaStatus.COMPLETED) == 3);
    }

    @Test
    void aPublishedStepIsCompensatedAfterTheTimeLimit() throws Exception {
        startSaga("amqp", NO_STEP_RETRY);
        shop.unsubscribe();
        pay(3);
        gateway.advance(Duration.ofMinutes(13));
        assertThat(count(SagaStatus.COMPENSATING)).isEqualTo(3);

        shop.subscribe();
        until(() -> count(SagaStatus.COMPENSATED) == 3);
        gateway.advance(Duration.ofSeconds(30));

        assertThat(shop.messages).hasSize(6);
        assertThat(reports()).isEmpty();
        assertThat(incidents()).noneMatch(alert -> alert.startsWith("saga-rolled-back"));
    }

    @ParameterizedTest
    @FieldSource("STEP_QUEUES")
    void aSlowOrFailingParticipantGetsTheStepAgain(String kind) throws Exception {
        startSaga(kind, "compensation: undo, retry: [1s, 1s]");
        shop.isStopped = true;
        pay(1);
        List<String> results = List.of("retry", "retry", "retry", "unknown");
        for (int i = 0; i < results.size(); i++) {
            int stored = i + 1;
            report(message(i), results.get(i));
            until(() -> gateway.number("SELECT COUNT(*) FROM saga_note WHERE kind = 'result'") == stored);
            gateway.skip(Duration.ofSeconds(10));
        }
        gateway.skip(Duration.ofSeconds(70));
        assertThat(message(5).get("requestId")).isEqualTo(message(0).get("requestId"));

        report(message(4), "done");

        until(() -> count(SagaStatus.COMPLETED) == 1);
    }

    @ParameterizedTest
    @FieldSource("STEP_QUEUES")
    void aLateCompensationClosesItsDeadLetterOrIsReportedAfterSkip(String kind) throws Exception {
        startSaga(kind, NO_STEP_RETRY);
        shop.isStopped = true;
        pay(2);
        gateway.advance(Duration.ofMinutes(3));
        assertThat(gateway.column("SELECT last_error FROM compensation_dead_letter"))
                .hasSize(2)
                .containsOnly("no result from " + shop.queue);
        var console = new Console(gateway);
        console.signIn();
        assertThat(console.get("/sagas/" + message(3).get("sagaId").asText()).body())
                .contains("may still be queued");
        operate("saga-requests/" + message(3).get("requestId").asText() + "/skip");

        for (int index : List.of(3, 3, 2, 2, 0, 1)) {
            report(message(index), "done");
        }
        until(() -> count(SagaStatus.COMPENSATED) == 2
                && gateway.number("SELECT COUNT(*) FROM saga_note WHERE kind = 'result'") == 4);

        assertThat(reports())
                .singleElement()
                .asString()
                .contains(message(3).get("sagaId").asText(), "skipped");
        assertThat(gateway.stores().sagaAdmin().deadLetters(true, 10)).isEmpty();
        assertThat(console.brokenPages())
                .as("only a distribution has the manual")
                .allMatch(page -> page.matches("(/manual.*|.*/runbooks/.*) in (en|zh): 404"));
    }

    @ParameterizedTest
    @FieldSource("STEP_QUEUES")
    void aLatePivotEndsItsHoldButReversesNoRollback(String kind) throws Exception {
        startSaga(kind, "pivot: true, retry: []");
        shop.isStopped = true;
        pay(2);
        JsonNode cancelled = message(1);
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.stores().sagaAdmin().open(10).held()).hasSize(2);
        gateway.stores()
                .sagaAdmin()
                .compensateAfterCheck(
                        new SagaId(cancelled.get("sagaId").asText()), new Actor("ops", "cli"), "not shipped");

        report(message(0), "done");
        report(cancelled, "done");
        until(() -> count(SagaStatus.COMPLETED) == 1
                && count(SagaStatus.COMPENSATED) == 1
                && !reports().isEmpty());

        assertThat(reports()).singleElement().asString().contains("no compensation undoes it");
        assertThat(gateway.stores().sagaAdmin().deadLetters(true, 10)).isEmpty();
    }
}
