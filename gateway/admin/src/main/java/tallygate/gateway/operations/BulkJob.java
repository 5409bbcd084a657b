package tallygate.gateway.operations;

import java.time.Instant;
import tallygate.callback.Sentence;

/**
 * A retry or replay of a fixed set of tasks, run in stages.
 *
 * @param cause what the tasks have in common
 * @param resendsDelivered it includes delivered tasks, so it is subject to approval however small it is
 */
public record BulkJob(
        long id,
        Sentence cause,
        boolean resendsDelivered,
        Plan plan,
        State state,
        Progress progress,
        Sentence note,
        Instant createdAt) {
    /**
     * @param pace tasks per second; 0 to keep as many under way as their route's concurrency
     * @param hasCanary it sends 1 task, then 10, then all, and stops at the first new failure
     */
    public record Plan(String requestedBy, String reason, int pace, boolean hasCanary) {}

    /**
     * The counts sum to the number of planned tasks.
     *
     * @param sent made pending again, and without a result yet
     * @param skipped not sent because they had changed, or ended by hand after they were sent
     */
    public record Progress(int toGo, int sent, int done, int failed, int skipped) {
        public int total() {
            return toGo + sent + done + failed + skipped;
        }
    }

    /** The codes are what {@code bulk_job.status} holds. */
    public enum State {
        PLANNED,
        RUNS,
        PAUSED,
        DONE,
        STOPPED,
        WAITS_FOR_APPROVAL,
        DROPPED
    }

    /** How many tasks may have been started so far. With a canary: 1, then 11 once one has ended, then all. */
    public int stageEnd() {
        if (!plan.hasCanary()) {
            return progress.total();
        }
        int ended = progress.done() + progress.skipped();
        if (ended < 1) {
            return 1;
        }
        return ended < 11 ? 11 : progress.total();
    }

    /** How many of so many tasks may be sent now; 0 while waiting for a stage to finish. */
    public int mayBeSent(int allowance) {
        int begun = progress.total() - progress.toGo();
        return Math.max(0, Math.min(allowance, Math.min(stageEnd() - begun, progress.toGo())));
    }
}
