package tallygate.gateway.worker.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.WorkerRig;
import tallygate.gateway.worker.policy.WorkRoute;

/** A worker whose route has a {@link NonBlockingHandler}. */
class HandlerLauncherTest {
    private static final Outcome DONE = new Outcome.Done("ok");

    private final WorkerRig rig = new WorkerRig();
    private final AtomicInteger nonBlockingCalls = new AtomicInteger();
    private final AtomicInteger blockingCalls = new AtomicInteger();

    /** @param attempt takes the cancellation signal */
    private Worker start(Function<CompletionStage<?>, CompletionStage<Optional<Outcome>>> attempt) {
        var handler = new NonBlockingHandler() {
            @Override
            public CompletionStage<Optional<Outcome>> tryHandle(
                    Delivery delivery, CompletionStage<?> cancelled, Consumer<FailedCall> onFailedCall) {
                nonBlockingCalls.incrementAndGet();
                return attempt.apply(cancelled);
            }

            @Override
            public Outcome handle(Delivery delivery) {
                blockingCalls.incrementAndGet();
                return DONE;
            }
        };
        return rig.start(WorkerRig.route("orders", handler, new WorkRoute.Limits(1, 10_000, Duration.ofMinutes(1))));
    }

    @Test
    void completesEachTaskWithOneNonBlockingAttempt() {
        rig.insertDue("orders", 1, 100);
        start(_ -> CompletableFuture.supplyAsync(() -> Optional.of(DONE)));

        rig.runUntil(TaskStatus.SUCCESS, 100);
        assertThat(nonBlockingCalls).hasValue(100);
        assertThat(blockingCalls).hasValue(0);
    }

    @Test
    void drainsALongQueueOfAttemptsThatEndOnTheLaunchingThread() {
        var outcome = rig.held.pending();
        rig.insertDue("orders", 1, 4_000);
        start(_ -> outcome);
        rig.runUntil(TaskStatus.PROCESSING, 4_000);

        outcome.complete(Optional.of(DONE));

        rig.runUntil(TaskStatus.SUCCESS, 4_000);
        assertThat(nonBlockingCalls).hasValue(4_000);
    }

    @Test
    void continuesTheSameAttemptOnAThreadIfNothingWasSent() {
        rig.insertDue("orders", 1, 100);
        start(_ -> CompletableFuture.supplyAsync(Optional::empty));

        rig.runUntil(TaskStatus.SUCCESS, 100);
        assertThat(blockingCalls).hasValue(100);
        assertThat(rig.store.rows()).allMatch(row -> row.attempts() == 1);
    }

    @Test
    void recordsAnExceptionAsAFailedAttemptWithoutItsMessage() {
        rig.insertDue("orders", 1, 1);
        start(_ -> {
            throw new IllegalStateException("a secret");
        });

        rig.runUntil(TaskStatus.FAILED, 1);
        assertThat(rig.row(1).lastError().english())
                .contains("handler threw java.lang.IllegalStateException")
                .doesNotContain("a secret");
        assertThat(blockingCalls).hasValue(0);
    }

    @Test
    void drainCancelsAnAttemptThatOutlastsIt() {
        var wasCancelled = new CompletableFuture<Boolean>();
        rig.insertDue("orders", 1, 1);
        Worker worker = start(cancelled -> {
            cancelled.thenRun(() -> wasCancelled.complete(true));
            return rig.held.pending();
        });
        rig.runUntil(() -> nonBlockingCalls.get() == 1);

        assertThat(rig.finish(rig.beginDrain(worker, Duration.ZERO))).isZero();

        assertThat(wasCancelled).isDone();
        assertThat(rig.row(1).status()).isEqualTo(TaskStatus.PENDING);
        assertThat(rig.row(1).lastError().english()).isEqualTo("the node stopped during the call");
    }
}
