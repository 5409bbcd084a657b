package tallygate.gateway.worker.queue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Runs tasks suspected of crashing nodes in isolation, so that another crash can be attributed to them. After each
 * suspect, other tasks get as much time as it took. Guarded by the lock of {@link InFlightTasks}.
 */
public final class CrashSuspectQueue {
    /** Consecutive lost leases before a task is isolated. With fewer, another task may have been the cause. */
    public static final int CRASHES_BEFORE = 2;

    private final Deque<InFlightTask> waiting = new ArrayDeque<>();
    private boolean isRunning;
    private boolean isBlocking;
    private long blockingSinceNanos;
    private long notBeforeNanos = Long.MIN_VALUE;

    void add(InFlightTask inFlight) {
        waiting.add(inFlight);
    }

    boolean remove(InFlightTask inFlight) {
        return waiting.remove(inFlight);
    }

    /** True while no other task may begin. */
    boolean blocksOthers(long nowNanos) {
        if (isRunning) {
            return true;
        }
        if (waiting.isEmpty() || (notBeforeNanos != Long.MIN_VALUE && nowNanos - notBeforeNanos < 0)) {
            return false;
        }
        if (!isBlocking) {
            isBlocking = true;
            blockingSinceNanos = nowNanos;
        }
        return true;
    }

    /** Takes the next suspect. Call only while nothing else runs. */
    Optional<InFlightTask> next(long nowNanos) {
        InFlightTask first = waiting.poll();
        if (first != null) {
            blockingSinceNanos = isBlocking ? blockingSinceNanos : nowNanos;
            isBlocking = true;
            isRunning = true;
        }
        return Optional.ofNullable(first);
    }

    void ended(long nowNanos) {
        isRunning = false;
        isBlocking = false;
        notBeforeNanos = nowNanos + (nowNanos - blockingSinceNanos);
    }

    Deque<InFlightTask> takeAll() {
        var all = new ArrayDeque<>(waiting);
        waiting.clear();
        isBlocking = false;
        return all;
    }
}
