package tallygate.gateway.worker;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import tallygate.callback.Outcome;

/** Handler calls that wait for the test. {@link WorkerRig} waits for every other call to end. */
public final class HeldCalls {
    private final CountDownLatch released = new CountDownLatch(1);
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<?>> futures = ConcurrentHashMap.newKeySet();

    /** Blocks a handler until {@link #release} or an interrupt. */
    Outcome thenDone() throws InterruptedException {
        threads.add(Thread.currentThread());
        try {
            released.await();
            return new Outcome.Done("ok");
        } finally {
            threads.remove(Thread.currentThread());
        }
    }

    /** The outcome of one non-blocking call at a time, which the test completes. */
    public CompletableFuture<Optional<Outcome>> pending() {
        var outcome = new CompletableFuture<Optional<Outcome>>();
        futures.add(outcome);
        return outcome;
    }

    void release() {
        released.countDown();
    }

    /** Whether a released or interrupted thread has yet to leave. */
    boolean isLeaving() {
        return threads.stream()
                .anyMatch(thread -> released.getCount() == 0
                        || thread.isInterrupted()
                        || thread.getState() != Thread.State.WAITING);
    }

    int count() {
        return threads.size()
                + (int) futures.stream().filter(future -> !future.isDone()).count();
    }
}
