package tallygate.gateway.operations;

import java.time.Instant;
import java.util.Optional;

/**
 * The latest tasks by status, counted in one query so that the counts add up.
 *
 * @param waiting pending but not due: parked, held or in backoff
 * @param since arrival of the oldest task that was counted; empty when there is none
 */
public record TaskStatusCounts(
        int pending,
        int waiting,
        int processing,
        int done,
        int failed,
        int compensated,
        int ignored,
        Optional<Instant> since) {
    /** So many tasks are counted at most, whatever the table holds. */
    public static final int TASKS_MAX = 10_000;

    public int total() {
        return pending + waiting + processing + done + failed + compensated + ignored;
    }

    public boolean isCut() {
        return total() >= TASKS_MAX;
    }
}
