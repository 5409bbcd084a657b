package tallygate.gateway.ingest.commit;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A lock-free, allocation-free queue from many event loops to one commit thread: an intrusive stack that the consumer
 * takes whole and reverses. It is bounded by rows and bytes. A row counts until its request is completed, which also
 * bounds the batches in progress.
 */
final class IntakeQueue {
    private final int configuredRows;
    private final long bytesMax;
    /** Set by the commit thread. Lowering it evicts nothing. */
    private volatile int rowsMax;

    private final AtomicReference<@Nullable PendingEvent> top = new AtomicReference<>();
    private final AtomicInteger rows = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    IntakeQueue(int rowsMax, long bytesMax) {
        this.configuredRows = rowsMax;
        this.rowsMax = rowsMax;
        this.bytesMax = bytesMax;
    }

    /** @return false if the queue is full */
    boolean offer(PendingEvent pending) {
        int size = pending.bytes();
        int rowsNow = rows.incrementAndGet();
        long bytesNow = bytes.addAndGet(size);
        if (rowsNow > rowsMax || bytesNow > bytesMax) {
            release(size);
            return false;
        }
        PendingEvent below;
        do {
            below = top.get();
            pending.below = below;
        } while (!top.compareAndSet(below, pending));
        return true;
    }

    void bound(int rows) {
        if (rowsMax != rows) {
            rowsMax = rows;
        }
    }

    int bound() {
        return rowsMax;
    }

    /** True if the queue is full at its reduced limit, which means sustained overload rather than a burst. */
    boolean isOverloaded() {
        int bound = rowsMax;
        return bound < configuredRows && rows.get() >= bound;
    }

    /** Moves everything to the end of the deque, oldest first. For the writer only. */
    void drainTo(ArrayDeque<PendingEvent> ready) {
        PendingEvent newest = top.getAndSet(null);
        PendingEvent reversed = null;
        while (newest != null) {
            PendingEvent next = newest.below;
            newest.below = reversed;
            reversed = newest;
            newest = next;
        }
        while (reversed != null) {
            ready.addLast(reversed);
            PendingEvent next = reversed.below;
            reversed.below = null;
            reversed = next;
        }
    }

    /** Frees the capacity of a completed event. */
    void release(PendingEvent pending) {
        release(pending.bytes());
    }

    boolean isEmpty() {
        return top.get() == null;
    }

    int rows() {
        return rows.get();
    }

    long bytes() {
        return bytes.get();
    }

    private void release(int size) {
        rows.decrementAndGet();
        bytes.addAndGet(-size);
    }
}
