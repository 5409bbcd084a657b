package tallygate.gateway.ingest.commit;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link GroupCommitter}, parking while it has nothing to do. */
public final class CommitThread {
    private static final Logger log = LoggerFactory.getLogger(CommitThread.class);

    private final GroupCommitter committer;
    private final Thread thread;
    private volatile boolean isDraining;
    private volatile boolean mustStop;
    private volatile boolean isParked;
    private volatile boolean hasEnded;

    public CommitThread(GroupCommitter committer, String name) {
        this.committer = committer;
        thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /**
     * Called by event loops.
     *
     * @return why the event is shed; empty if it was queued and will be completed
     */
    Optional<ShedReason> offer(PendingEvent pending, long now) {
        if (isDraining) {
            return Optional.of(ShedReason.DRAINING);
        }
        Optional<ShedReason> shed = committer.offer(pending, now);
        if (shed.isEmpty()) {
            if (isParked) {
                LockSupport.unpark(thread);
            }
            if (hasEnded) {
                shedRemaining();
            }
        }
        return shed;
    }

    boolean isIdle() {
        return isParked && committer.queue().rows() == 0;
    }

    GroupCommitter committer() {
        return committer;
    }

    void stopAccepting() {
        isDraining = true;
        LockSupport.unpark(thread);
    }

    /**
     * Commits the queued rows and stops.
     *
     * @param timeout after this, the remaining requests get a retry response
     * @param lastCallTimeout additional time for a store call in progress
     */
    void drain(Duration timeout, Duration lastCallTimeout) throws InterruptedException {
        stopAccepting();
        if (!thread.join(timeout)) {
            mustStop = true;
            LockSupport.unpark(thread);
            // The store call ends by its own timeout, and no further one starts.
            thread.join(lastCallTimeout);
        }
    }

    private void run() {
        try {
            while (!mustStop && !(isDraining && committer.queue().rows() == 0)) {
                stepOrPark();
            }
        } finally {
            hasEnded = true;
            shedRemaining();
        }
    }

    private void stepOrPark() {
        long wait;
        try {
            wait = committer.step();
        } catch (RuntimeException e) {
            log.error("writer={} commit step failed; waiting requests get a retry response", thread.getName(), e);
            committer.shedAll(ShedReason.FAULT);
            return;
        }
        if (wait == 0) {
            return;
        }
        // Decide on what the step saw, not on the current queue, or a row that arrived meanwhile would miss its
        // wake-up.
        if (committer.isBackingOff()) {
            LockSupport.parkNanos(this, wait);
            return;
        }
        isParked = true;
        if (committer.isIdle() && !isDraining && !mustStop) {
            if (wait == GroupCommitter.IDLE) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, wait);
            }
        }
        isParked = false;
    }

    /** Sheds rows that were queued while the thread was exiting. Only call once it has ended. */
    private synchronized void shedRemaining() {
        committer.shedAll(ShedReason.DRAINING);
    }
}
