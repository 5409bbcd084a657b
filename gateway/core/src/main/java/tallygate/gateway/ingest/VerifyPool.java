package tallygate.gateway.ingest;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A bounded thread pool for signature checks that are too slow for an event loop. */
final class VerifyPool {
    private final ThreadPoolExecutor threads;

    VerifyPool(int size, int queue) {
        threads = new ThreadPoolExecutor(
                size,
                size,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(queue),
                Thread.ofPlatform().name("verify-", 0).daemon(true).factory());
    }

    /** @return false when it is full or closed: nothing will be run */
    boolean run(Runnable verification) {
        try {
            threads.execute(verification);
            return true;
        } catch (RejectedExecutionException _) {
            return false;
        }
    }

    int waiting() {
        return threads.getQueue().size();
    }

    void close(Duration timeout) throws InterruptedException {
        threads.shutdown();
        threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
