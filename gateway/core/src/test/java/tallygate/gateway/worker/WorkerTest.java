package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

class WorkerTest {
    private final WorkerRig rig = new WorkerRig();

    @Test
    void dueTasksAreClaimedHandledOnceAndCompleted() {
        var handler = StubHandler.done();
        rig.insertDue("orders", 1, 500);
        rig.start(WorkerRig.route("orders", handler));
        rig.runUntil(TaskStatus.SUCCESS, 500);
        assertThat(handler.calls()).hasSize(500).allMatch(call -> call.attempt() == 1);
        assertThat(handler.runningMost()).isLessThanOrEqualTo(8);
        assertThat(rig.counted("orders", "done")).isEqualTo(500);
    }

    @Test
    void aTaskHandedOverAfterItsInsertIsRunWithoutAClaim() {
        var handler = StubHandler.done();
        HandOver handOver = rig.start(WorkerRig.route("orders", handler)).handOver();
        assertThat(handOver.reserve("orders")).isTrue();
        NewTask task = SampleTasks.leased(1, "orders");
        Insertion fresh =
                rig.store.insert(List.of(task), 1, WorkConfig.LEASE_DEFAULT).getFirst();
        handOver.give(List.of(LeasedTask.handedOver(task, fresh.task(), Instant.EPOCH)), Duration.ofMillis(3));
        rig.runUntil(TaskStatus.SUCCESS, 1);
        assertThat(rig.row(1).leaseEpoch()).isEqualTo(1);
        assertThat(handler.calls()).hasSize(1);
    }

    @Test
    void reservesAndReleasesCapacityUpToLimit() {
        var worker = rig.start(
                WorkerRig.route("orders", StubHandler.done(), new WorkRoute.Limits(2, 2, Duration.ofMinutes(1))));
        HandOver handOver = worker.handOver();
        assertThat(handOver.reserve("orders")).isTrue();
        assertThat(handOver.reserve("orders")).isTrue();
        assertThat(handOver.reserve("orders")).isTrue();
        assertThat(handOver.reserve("orders")).isFalse();
        assertThat(handOver.reserve("unknown")).isFalse();
        handOver.release("orders");
        assertThat(handOver.reserve("orders")).isTrue();
        for (int n = 0; n < 3; n++) {
            handOver.release("orders");
        }
    }

    @Test
    void retriesWithSameIdempotencyKey() {
        var handler = new StubHandler(call -> call.attempt() < 3
                ? new Outcome.Retry(Sentence.verbatim("HTTP 503"), Optional.empty())
                : new Outcome.Done("ok"));
        rig.insertDue("orders", 1, 1);
        rig.start(WorkerRig.route("orders", handler));
        rig.runUntil(TaskStatus.SUCCESS, 1);
        assertThat(handler.calls())
                .extracting(call -> call.idempotencyKey())
                .containsExactly("shop:paid:pi_1", "shop:paid:pi_1", "shop:paid:pi_1");
        assertThat(rig.row(1).retryCount()).isEqualTo(2);
        assertThat(rig.counted("orders", "retried")).isEqualTo(2);
    }

    @Test
    void theEighthFailureIsTheLast() {
        var handler = new StubHandler(_ -> new Outcome.Unknown(Sentence.verbatim("no answer")));
        rig.insertDue("orders", 1, 1);
        rig.start(WorkerRig.route("orders", handler));
        rig.runUntil(TaskStatus.FAILED, 1);
        assertThat(handler.calls()).hasSize(8);
        assertThat(rig.row(1).retryCount()).isEqualTo(7);
        assertThat(rig.row(1).lastOutcome()).isEqualTo(LastOutcome.UNKNOWN);
        assertThat(rig.row(1).lastError().english()).isEqualTo("retries exhausted (8): no answer");
        assertThat(rig.counted("orders", "failed")).isEqualTo(1);
    }

    @Test
    @Tag("O-090")
    @Tag("F-12")
    void aHandlerThatThrowsAnErrorFailsItsOwnTaskOnly() {
        var handler = new StubHandler(call -> switch (call.bizId()) {
            case "order-1" -> throw new StackOverflowError();
            case "order-2" -> throw new OutOfMemoryError("pretended");
            case "order-3" -> throw new NoClassDefFoundError("missing");
            default -> new Outcome.Done("ok");
        });
        rig.insertDue("orders", 1, 40);
        rig.start(WorkerRig.route("orders", handler));
        rig.runUntil(TaskStatus.SUCCESS, 37);
        rig.runUntil(TaskStatus.FAILED, 3);
        assertThat(rig.row(2).lastError().english())
                .contains("java.lang.OutOfMemoryError")
                .doesNotContain("pretended");
    }

    @Test
    @Tag("F-31")
    void hungReceiverDoesNotBlockOtherRoutes() {
        var hung = new StubHandler(_ -> rig.held.thenDone());
        var healthy = StubHandler.done();
        rig.insertDue("hung", 1, 300);
        rig.insertDue("healthy", 1001, 1300);
        rig.start(WorkerRig.route("hung", hung), WorkerRig.route("healthy", healthy));
        rig.runUntil(TaskStatus.SUCCESS, 300);
        assertThat(healthy.calls()).hasSize(300);
        assertThat(hung.runningMost()).isEqualTo(8);
        // Eight run and sixteen wait; the rest stays in the table for nodes with room.
        assertThat(rig.rows(TaskStatus.PROCESSING)).isLessThanOrEqualTo(24);
        rig.held.release();
        rig.runUntil(TaskStatus.SUCCESS, 600);
    }

    @Test
    @Tag("F-59")
    void skipsUnknownRoutes() {
        var handler = StubHandler.done();
        rig.insertDue("others", 1, 5);
        rig.insertDue("orders", 6, 10);
        rig.start(WorkerRig.route("orders", handler));
        rig.runUntil(TaskStatus.SUCCESS, 5);
        assertThat(rig.rows(TaskStatus.PENDING)).isEqualTo(5);
        assertThat(handler.calls()).allMatch(call -> call.route().equals("orders"));
    }

    @Test
    @Tag("O-111")
    void interruptsAndRetriesOverdueCall() {
        var handler = new StubHandler(call -> call.attempt() == 1 ? rig.held.thenDone() : new Outcome.Done("ok"));
        rig.insertDue("orders", 1, 1);
        rig.start(WorkerRig.route("orders", handler, new WorkRoute.Limits(1, 0, Duration.ofSeconds(2))));
        rig.advance(Duration.ofMillis(1900));
        assertThat(handler.calls()).hasSize(1);
        rig.runUntil(TaskStatus.SUCCESS, 1);
        assertThat(rig.row(1).retryCount()).isEqualTo(1);
        assertThat(rig.counted("orders", "retried")).isEqualTo(1);
        rig.runUntil(() -> handler.runningNow() == 0);
    }

    @Test
    void releasesTasksWhileSuspendedThenResumes() {
        var handler = new StubHandler(_ -> rig.held.thenDone());
        rig.insertDue("orders", 1, 10);
        var worker = rig.start(WorkerRig.route("orders", handler, new WorkRoute.Limits(2, 6, Duration.ofMinutes(1))));
        rig.runUntil(() -> rig.rows(TaskStatus.PROCESSING) == 8 && handler.runningNow() == 2);
        worker.setSuspended(true);
        rig.runUntil(TaskStatus.PENDING, 8);
        assertThat(rig.meters.get("tallygate.work.aside").gauge().value()).isEqualTo(1);
        rig.held.release();
        rig.runUntil(TaskStatus.SUCCESS, 2);
        rig.advance(Duration.ofSeconds(5));
        assertThat(handler.calls()).hasSize(2);
        assertThat(rig.rows(TaskStatus.PENDING)).isEqualTo(8);
        assertThat(rig.row(10).attempts()).isZero();
        worker.setSuspended(false);
        rig.runUntil(TaskStatus.SUCCESS, 10);
        assertThat(handler.calls()).hasSize(10);
    }

    @Test
    void addsAndRemovesRoutesAtRuntime() {
        var first = StubHandler.done();
        var second = StubHandler.done();
        var worker = rig.start(WorkerRig.route("first", first));
        rig.insertDue("second", 1, 3);
        worker.routes(List.of(WorkerRig.route("second", second)));
        rig.runUntil(TaskStatus.SUCCESS, 3);
        assertThat(worker.handOver().reserve("first")).isFalse();
        assertThat(second.calls()).hasSize(3);
    }

    @Test
    void everyLoopTicks() {
        var worker = rig.start(WorkerRig.route("orders", StubHandler.done()));
        assertThat(worker.loopAges())
                .extracting(Worker.LoopAge::loop)
                .containsExactly("claimer", "patrol", "completer", "lease-keeper", "readings");
        rig.advance(Duration.ofSeconds(10));
        assertThat(worker.loopAges())
                .allSatisfy(age -> assertThat(age.sinceRound()).isLessThan(Duration.ofSeconds(3)));
    }
}
