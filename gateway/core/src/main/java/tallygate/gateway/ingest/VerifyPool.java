package tallygate.gateway.ingest;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import tallygate.gateway.runtime.TimeLeft;

/**
 * Bounded threads for the callbacks that would hold up an event loop: those of slow signature schemes, and those with a
 * large body. Large ones have their own queue and half as many threads, so that no ordinary callback waits behind them.
 */
final class VerifyPool {
    /** Above what providers send for one event; the App Store's, with three certificate chains, are the longest. */
    private static final int ORDINARY_BYTES_MAX = 32 << 10;

    private final ThreadPoolExecutor ordinary;
    private final ThreadPoolExecutor large;
    private final long largeBytesMax;
    private final AtomicLong largeBytes = new AtomicLong();

    /** @param largeBytesMax the total of the large bodies that wait or are being verified; a single one may exceed it */
    VerifyPool(int size, int queue, long largeBytesMax) {
        this.ordinary = threads("verify-", size, queue);
        this.large = threads("verify-large-", Math.max(1, size / 2), Math.max(1, queue / 2));
        this.largeBytesMax = largeBytesMax;
    }

    private static ThreadPoolExecutor threads(String name, int size, int queue) {
        return new ThreadPoolExecutor(
                size,
                size,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(queue),
                Thread.ofPlatform().name(name, 0).daemon(true).factory());
    }

    static boolean isLarge(int bodyBytes) {
        return bodyBytes > ORDINARY_BYTES_MAX;
    }

    /** @return false when it is full or closed: nothing will be run */
    boolean run(int bodyBytes, Runnable verification) {
        if (!isLarge(bodyBytes)) {
            return offer(ordinary, verification);
        }
        boolean fits = largeBytes.addAndGet(bodyBytes) <= Math.max(largeBytesMax, bodyBytes);
        Runnable releasing = () -> {
            try {
                verification.run();
            } finally {
                largeBytes.addAndGet(-bodyBytes);
            }
        };
        if (fits && offer(large, releasing)) {
            return true;
        }
        largeBytes.addAndGet(-bodyBytes);
        return false;
    }

    private static boolean offer(ThreadPoolExecutor threads, Runnable verification) {
        try {
            threads.execute(verification);
            return true;
        } catch (RejectedExecutionException _) {
            return false;
        }
    }

    int waiting() {
        return ordinary.getQueue().size() + large.getQueue().size();
    }

    void close(TimeLeft left) throws InterruptedException {
        ordinary.shutdown();
        large.shutdown();
        ordinary.awaitTermination(left.remaining().toMillis(), TimeUnit.MILLISECONDS);
        large.awaitTermination(left.remaining().toMillis(), TimeUnit.MILLISECONDS);
    }
}
