package tallygate.gateway.forwarding;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.task.TaskId;

/**
 * Decides whether an event may pass older events of its payment that the shop has refused, with a status such as 400 or
 * 500. A broken shop sends the same responses as one that does not want an event, and after an outage the order must
 * hold. So unless the shop is known to work, an event goes only right after the older ones were refused once more.
 *
 * <p>Example: the shop refused event 1 at 10:00, and event 2 arrives at 10:05. Event 2 waits, and event 1 is retried at
 * once. If the shop has recovered, it takes both in order. If it refuses event 1 again, event 2 passes.
 */
final class RefusalOrder {
    /** From the commit of an attempt until it has woken the tasks behind it. */
    private static final Duration WAKE_UP = Duration.ofSeconds(1);

    /**
     * How long a refusal shows that the shop still refuses. Example: an event is refused at 10:00 and wakes the next
     * one, but an open breaker, a pause or a restart delays that one's claim until 10:04. The shop may be back by then.
     */
    private static final Duration REFUSAL_VALID_FOR = Duration.ofSeconds(3);

    /** A server error is often a deadlock or a timeout, so early retries are awaited. */
    private static final int SERVER_ERROR_ATTEMPTS = 3;

    private static final Duration SERVER_ERROR_WAIT = Duration.ofSeconds(5);

    /** An outage can end between two attempts, so while nothing succeeds, an event seldom tries to pass. */
    private static final Duration OUTAGE_INTERVAL = Duration.ofMinutes(1);

    /** How long after its own refusal an event's retry may wait for the scheduled retries of older events. */
    private static final Duration SHARED_RETRY_WITHIN = Duration.ofSeconds(150);

    /**
     * A pending task whose latest attempt was refused.
     *
     * @param firstSuccess the route's first success since the task's first refusal
     * @param isByWorkingShop the route had a success well between the task's first refusal and its latest
     * @param isRequested its next attempt was brought forward
     */
    public record Refused(
            TaskId task,
            int status,
            int attempts,
            Instant at,
            Instant due,
            Optional<Instant> firstSuccess,
            boolean isByWorkingShop,
            boolean isRequested) {}

    /**
     * @param passes true if the event is sent now; otherwise it stays behind the older ones
     * @param attemptFirst the older tasks to make due now, whose attempts wake the event again
     */
    public record Decision(boolean passes, List<TaskId> attemptFirst) {
        public static final Decision PASS = new Decision(true, List.of());
        public static final Decision WAIT = new Decision(false, List.of());
    }

    private RefusalOrder() {}

    /**
     * @param due since when the task is due
     * @param own its own refusal, if it has one
     * @param older the refused tasks before it, oldest first
     */
    public static Decision decide(
            Instant arrived, Instant due, Optional<Refused> own, List<Refused> older, Instant now) {
        List<Refused> inDoubt =
                older.stream().filter(task -> !task.isByWorkingShop()).toList();
        if (inDoubt.isEmpty()) {
            return Decision.PASS;
        }
        if (isBriefError(inDoubt.getFirst(), now)
                || own.filter(task -> awaitsSuccess(task, now)).isPresent()) {
            return Decision.WAIT;
        }
        // The last one has passed the others by this same rule.
        Refused last = inDoubt.getLast();
        if (isCurrent(last, arrived, due)) {
            if (now.isBefore(last.at().plus(REFUSAL_VALID_FOR))) {
                return Decision.PASS;
            }
            // A backlog of refused tasks may be what delayed the claim, and asking again at once would keep it up. The
            // task asks at its next check.
            if (last.firstSuccess().isEmpty()) {
                return Decision.WAIT;
            }
        }
        if (own.filter(task -> followsScheduledRetries(task, inDoubt, now)).isPresent()) {
            return Decision.WAIT;
        }
        return new Decision(
                false,
                inDoubt.stream()
                        .filter(task -> !task.isRequested())
                        .map(Refused::task)
                        .toList());
    }

    /**
     * Whether a retry can wait for the older events' own retries, which wake it. If each of five refused events had
     * all older ones attempted first, one round of retries would take fifteen requests instead of five.
     */
    private static boolean followsScheduledRetries(Refused task, List<Refused> older, Instant now) {
        Instant limit = task.at().plus(SHARED_RETRY_WITHIN);
        return !task.isRequested()
                && now.isBefore(limit)
                && older.stream().allMatch(other -> other.due().isBefore(limit));
    }

    private static boolean isBriefError(Refused task, Instant now) {
        return task.status() >= 500
                && task.attempts() < SERVER_ERROR_ATTEMPTS
                && task.due().isBefore(now.plus(SERVER_ERROR_WAIT));
    }

    private static boolean awaitsSuccess(Refused task, Instant now) {
        return task.firstSuccess().isEmpty()
                && !task.isRequested()
                && now.isBefore(task.at().plus(OUTAGE_INTERVAL));
    }

    /**
     * True if the refusal is recent evidence: it came after the waiting event arrived and about when that became due,
     * or later. A refusal does not count if the route's first success came after it, which may be the end of an outage.
     */
    private static boolean isCurrent(Refused task, Instant arrived, Instant due) {
        return !task.at().isBefore(arrived)
                && task.at().plus(WAKE_UP).isAfter(due)
                && task.firstSuccess().filter(task.at()::isBefore).isEmpty();
    }
}
