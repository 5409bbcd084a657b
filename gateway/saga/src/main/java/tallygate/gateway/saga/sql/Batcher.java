package tallygate.gateway.saga.sql;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Runs one batch at a time. A batch is whatever arrived during the previous one, so a lone item waits for nothing. It
 * has a thread only while there is work. Thread-safe.
 */
final class Batcher<T> {
    private static final int BATCH_MAX = 128;

    /** Well below the smallest packet limit that a supported server has by default. */
    private static final long BATCH_BYTES_MAX = 1 << 20;

    /** A virtual thread would queue behind the sagas' own after each round trip, while all of them wait for it. */
    static final Executor PLATFORM_THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("saga-batch-", 1).factory());

    private final Executor threads;
    private final ToLongFunction<T> bytes;
    private final Consumer<List<T>> work;
    private final Deque<T> queue = new ArrayDeque<>();
    private boolean isRunning;

    /** @param work must not throw */
    Batcher(Executor threads, ToLongFunction<T> bytes, Consumer<List<T>> work) {
        this.threads = threads;
        this.bytes = bytes;
        this.work = work;
    }

    /** Not interruptible, since the batch would go on regardless. The database's timeouts end the wait. */
    static <R> R await(CompletableFuture<R> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    void add(T item) {
        synchronized (queue) {
            if (!isRunning) {
                threads.execute(this::runAll);
                isRunning = true;
            }
            queue.add(item);
        }
    }

    private void runAll() {
        for (List<T> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            work.accept(batch);
        }
    }

    private List<T> nextBatch() {
        List<T> batch = new ArrayList<>();
        synchronized (queue) {
            long size = 0;
            while (!queue.isEmpty() && batch.size() < BATCH_MAX) {
                size += bytes.applyAsLong(queue.element());
                if (size > BATCH_BYTES_MAX && !batch.isEmpty()) {
                    break;
                }
                batch.add(queue.remove());
            }
            isRunning = !batch.isEmpty();
        }
        return batch;
    }
}
