package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/** Drains, leases that are lost or kept, and a store that fails. */
class WorkerFailureTest {
    private static final Duration SHORT_LEASE = Duration.ofSeconds(1);
    private final WorkerRig rig = new WorkerRig();

    private StubHandler waiting() {
        return new StubHandler(_ -> rig.held.thenDone());
    }

    private Worker startWith(StubHandler handler, Duration lease) {
        return rig.start(lease, WorkerRig.route("orders", handler, new WorkRoute.Limits(2, 4, Duration.ofMinutes(1))));
    }

    @Test
    void drainFinishesRunningAndReleasesQueuedTasks() {
        var handler = waiting();
        rig.insertDue("orders", 1, 6);
        Worker worker = startWith(handler, WorkConfig.LEASE_DEFAULT);
        rig.runUntil(() -> rig.rows(TaskStatus.PROCESSING) == 6 && handler.runningNow() == 2);
        var drain = rig.beginDrain(worker, Duration.ofSeconds(20));
        rig.held.release();
        assertThat(rig.finish(drain)).isZero();
        assertThat(rig.rows(TaskStatus.SUCCESS)).isEqualTo(2);
        assertThat(handler.calls()).hasSize(2);
        assertThat(rig.store.rows())
                .filteredOn(row -> row.status() == TaskStatus.PENDING)
                .hasSize(4)
                .allSatisfy(row -> {
                    assertThat(row.attempts()).isZero();
                    assertThat(row.retryCount()).isZero();
                });
    }

    @Test
    void drainTimeoutInterruptsCallsForAnotherNodeToRetry() {
        var handler = waiting();
        rig.insertDue("orders", 1, 3);
        Worker worker = startWith(handler, WorkConfig.LEASE_DEFAULT);
        rig.runUntil(() -> rig.rows(TaskStatus.PROCESSING) == 3 && handler.runningNow() == 2);
        var drain = rig.beginDrain(worker, Duration.ofMillis(100));
        rig.clock.tick(Duration.ofMillis(100));
        assertThat(rig.finish(drain)).isZero();
        assertThat(rig.rows(TaskStatus.PENDING)).isEqualTo(3);
        assertThat(rig.store.rows())
                .filteredOn(row -> row.retryCount() == 1)
                .hasSize(2)
                .allSatisfy(row -> assertThat(row.lastError().english()).isEqualTo("the node stopped during the call"));
        rig.runUntil(() -> handler.runningNow() == 0);
        var other = StubHandler.done();
        startWith(other, WorkConfig.LEASE_DEFAULT);
        rig.runUntil(TaskStatus.SUCCESS, 3);
    }

    @Test
    void releasesHandOverDuringDrain() {
        Worker worker = startWith(StubHandler.done(), WorkConfig.LEASE_DEFAULT);
        HandOver handOver = worker.handOver();
        assertThat(handOver.reserve("orders")).isTrue();
        NewTask task = SampleTasks.leased(1, "orders");
        Insertion stored =
                rig.store.insert(List.of(task), 1, WorkConfig.LEASE_DEFAULT).getFirst();
        var drain = rig.beginDrain(worker, Duration.ofSeconds(1));
        assertThat(handOver.reserve("orders")).isFalse();
        handOver.give(List.of(LeasedTask.handedOver(task, stored.task(), Instant.EPOCH)), Duration.ZERO);
        assertThat(rig.finish(drain)).isZero();
        assertThat(rig.row(1).status()).isEqualTo(TaskStatus.PENDING);
        assertThat(rig.row(1).attempts()).isZero();
    }

    @Test
    void renewsLeaseDuringLongCall() {
        var handler = waiting();
        rig.insertDue("orders", 1, 1);
        startWith(handler, SHORT_LEASE);
        startWith(handler, SHORT_LEASE);
        rig.runUntil(() -> handler.runningNow() == 1);
        rig.advance(SHORT_LEASE.multipliedBy(10));
        assertThat(rig.row(1).nextRetryTime()).isAfter(rig.clock.instant());
        assertThat(rig.row(1).leaseEpoch()).isEqualTo(1);
        assertThat(handler.calls()).hasSize(1);
        rig.held.release();
        rig.runUntil(TaskStatus.SUCCESS, 1);
    }

    @Test
    void whenALeaseIsLostTheCallIsInterruptedAndOnlyTheNewHolderWrites() {
        var handler = new StubHandler(call -> call.attempt() == 1 ? rig.held.thenDone() : new Outcome.Done("ok"));
        rig.insertDue("orders", 1, 1);
        startWith(handler, SHORT_LEASE);
        rig.runUntil(() -> handler.runningNow() == 1);
        // What another node does once the lease has ended, here without waiting for it.
        for (int renewals = 0; renewals < 60; renewals++) {
            rig.store.failNext(InMemoryStore.Call.RENEW, StoreException.Kind.UNAVAILABLE, false);
        }
        startWith(handler, WorkConfig.LEASE_DEFAULT);
        rig.runUntil(TaskStatus.SUCCESS, 1);
        rig.runUntil(() -> handler.runningNow() == 0);
        assertThat(rig.row(1).attempts()).isEqualTo(2);
        assertThat(handler.calls()).hasSize(2);
        rig.runUntil(() -> rig.counted("orders", "lease-lost") == 1);
        assertThat(rig.counted("orders", "done")).isEqualTo(1);
        assertThat(rig.meters.counter("tallygate.leases.taken.over").count()).isEqualTo(1);
    }

    @Test
    void writesAllOutcomesDespiteStoreFailures() {
        var handler = new StubHandler(call -> call.attempt() == 1
                ? new Outcome.Retry(Sentence.verbatim("HTTP 503"), Optional.empty())
                : new Outcome.Done("ok"));
        for (StoreException.Kind kind :
                List.of(StoreException.Kind.TRANSIENT, StoreException.Kind.UNAVAILABLE, StoreException.Kind.UNKNOWN)) {
            for (InMemoryStore.Call call : List.of(InMemoryStore.Call.APPLY, InMemoryStore.Call.CLAIM)) {
                rig.store.failNext(call, kind, false);
            }
        }
        rig.store.failNext(InMemoryStore.Call.APPLY, StoreException.Kind.UNKNOWN, true);
        rig.insertDue("orders", 1, 50);
        startWith(handler, WorkConfig.LEASE_DEFAULT);
        rig.runUntil(TaskStatus.SUCCESS, 50);
        assertThat(handler.calls()).hasSize(100);
        assertThat(rig.counted("orders", "done")).isEqualTo(50);
        assertThat(rig.counted("orders", "retried") + rig.counted("orders", "unresolved"))
                .isEqualTo(50);
    }

    @Test
    void unwritableOutcomeDoesNotBlockOthers() {
        var handler = StubHandler.done();
        for (int halving = 0; halving < 3; halving++) {
            rig.store.failNext(InMemoryStore.Call.APPLY, StoreException.Kind.REFUSED, false);
        }
        rig.insertDue("orders", 1, 20);
        startWith(handler, SHORT_LEASE);
        rig.runUntil(TaskStatus.SUCCESS, 20);
        assertThat(rig.counted("orders", "done")).isEqualTo(20);
    }

    @Test
    void countersAgreeWithTheTable() {
        var handler = new StubHandler(call -> switch (Math.toIntExact(call.taskId() % 4)) {
            case 0 -> new Outcome.Done("ok");
            case 1 -> call.attempt() < 3 ? new Outcome.Unknown(Sentence.verbatim("timeout")) : new Outcome.Done("ok");
            case 2 ->
                call.attempt() < 2
                        ? new Outcome.Park(Sentence.verbatim("early"), Duration.ofMillis(5))
                        : new Outcome.Done("ok");
            default -> new Outcome.Permanent(Sentence.verbatim("HTTP 422"));
        });
        rig.insertDue("orders", 1, 200);
        startWith(handler, WorkConfig.LEASE_DEFAULT);
        rig.runUntil(TaskStatus.SUCCESS, 150);
        rig.runUntil(TaskStatus.FAILED, 50);
        assertThat(rig.counted("orders", "done")).isEqualTo(150);
        assertThat(rig.counted("orders", "failed")).isEqualTo(50);
        assertThat(rig.counted("orders", "retried"))
                .isEqualTo(rig.store.rows().stream()
                        .mapToInt(row -> row.retryCount())
                        .sum());
        assertThat(rig.counted("orders", "parked")).isEqualTo(50);
        assertThat(handler.calls())
                .hasSize(rig.store.rows().stream()
                        .mapToInt(row -> row.attempts())
                        .sum());
    }

    @Test
    void closesReplacedHandlerAfterItsLastTask() {
        var old = waiting();
        rig.insertDue("orders", 1, 1);
        Worker worker = startWith(old, WorkConfig.LEASE_DEFAULT);
        rig.runUntil(() -> old.runningNow() == 1);
        var next = StubHandler.done();
        worker.routes(List.of(WorkerRig.route("orders", next)));
        rig.insertDue("orders", 2, 2);
        rig.runUntil(() -> next.calls().size() == 1);
        assertThat(old.isClosed()).isFalse();
        rig.held.release();
        rig.runUntil(old::isClosed);
        assertThat(next.isClosed()).isFalse();
        rig.runUntil(TaskStatus.SUCCESS, 2);
    }
}
