package tallygate.gateway.payment;

import java.time.Duration;

/**
 * What booking does to a task.
 *
 * @param route the task's own, or the present name of that route
 * @param delay for {@link Action#WAIT}
 * @param relatedKey for a sibling, its carrier's effect key as receivers see it
 */
public record TaskChange(
        PaymentTask task, PaymentTask.Booking booking, String route, Action action, Duration delay, String relatedKey) {
    public enum Action {
        /** Status and due time stay. */
        KEEP,
        /** They stay, and the task is booked again shortly, because an attempt is under way. */
        RECHECK,
        DELIVER,
        /** Due when the wait for an order ends. */
        WAIT,
        /** Delivered again from the first attempt, with an audit entry. Results of earlier attempts no longer count. */
        REOPEN,
        /** A sibling that its route does not get. */
        SUPPRESS,
        /** An event that its route does not select. */
        IGNORE,
        /** Ends undelivered, with an audit entry. */
        CANCEL
    }
}
