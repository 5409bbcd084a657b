package tallygate.gateway.forwarding;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/**
 * A task's place in the queue of a route that sends the events of each payment one at a time. {@link #blocks} decides
 * whose turn it is. A <em>recovered copy</em> is an event that was rebuilt from the provider's API or statement in
 * place of its webhook.
 *
 * @param order the order number; empty if the task has none
 * @param ids the provider's ids of the event's object and of its payment
 * @param flags only the flags are filled in
 */
record QueuedTask(
        Arrival arrival,
        String route,
        String order,
        List<String> ids,
        String bizType,
        String type,
        Optional<Instant> occurredAt,
        PaymentInfo flags,
        Progress progress) {

    /**
     * @param leases how often it was leased or reopened
     * @param isDue it is pending in its route's lane and its time has come
     * @param isRefused the receiver refused its latest attempt
     */
    public record Progress(
            TaskStatus status,
            WaitReason waitReason,
            int leases,
            int retries,
            boolean isDue,
            boolean isRefused,
            Duration age) {}

    public TaskId id() {
        return arrival.task();
    }

    public boolean isRunning() {
        return progress.status() == TaskStatus.PROCESSING;
    }

    /** Whether it waits for nothing but a claim or the tasks before it. */
    public boolean awaitsTurn() {
        return waitsFor(WaitReason.ORDER) || (waitsFor(WaitReason.NONE) && progress.isDue());
    }

    /** Whether the two are on one route and share the order or an id. */
    public boolean queuesWith(QueuedTask other) {
        return route.equals(other.route)
                && !id().equals(other.id())
                && ((!order.isEmpty() && order.equals(other.order)) || !Collections.disjoint(ids, other.ids));
    }

    /**
     * Whether the next task must wait for this one. The first row that fits decides.
     *
     * <pre>
     * This task                                  Blocks  Why
     * is on another route, or shares no order    no
     *   and no id with the next
     * is running, even if it came later          yes     Two events of one payment never run together.
     * came later                                 no
     * has succeeded or was resolved              no
     * has failed, unless failures block          no
     * is held                                    no      It may never be released.
     * is left out by the route                   no      It is only booked.
     * is a recovered copy for a plugin           no      The plugin may be unable to read it, and needs the webhook.
     * is a refund or dispute that has used a     no      The receiver may be waiting for that very payment.
     *   retry or was too early, and the next
     *   is a payment
     * is anything else                           yes     It is older and unfinished.
     * </pre>
     *
     * <p>On a plugin's route, a claim may still let the next task pass one that the plugin refuses; see
     * {@link RefusalOrder}.
     */
    public boolean blocks(QueuedTask next, boolean isFailureBlocking) {
        boolean isUnfinished = progress.status() == TaskStatus.PENDING
                || (isFailureBlocking && progress.status() == TaskStatus.FAILED);
        return queuesWith(next)
                && (isRunning() || (arrival.isBefore(next.arrival) && isUnfinished && !stepsAsideFor(next)));
    }

    private boolean stepsAsideFor(QueuedTask next) {
        boolean isCopyForPlugin = flags.event().isRecovered() && flags.route().forwardsOriginal();
        boolean mayAwaitPayment = (bizType.equals("refund") || bizType.equals("dispute"))
                && next.bizType.equals("payment")
                && (progress.retries() > 0 || progress.waitReason() == WaitReason.EARLY);
        return waitsFor(WaitReason.HELD) || flags.route().isIgnored() || isCopyForPlugin || mayAwaitPayment;
    }

    /**
     * Like {@link #blocks}, for a caller that takes no part in claims. It also counts a held task, a copy and a
     * waiting refund, because a claim may be leasing one of them just now.
     */
    public boolean mayRunBefore(QueuedTask next) {
        return queuesWith(next)
                && (isRunning()
                        || (progress.status() == TaskStatus.PENDING
                                && !flags.route().isIgnored()
                                && arrival.isBefore(next.arrival)));
    }

    /** By the provider's clock; false if either has no time. */
    public boolean happenedAfter(QueuedTask other) {
        return occurredAt.isPresent()
                && other.occurredAt.filter(occurredAt.get()::isAfter).isPresent();
    }

    /**
     * True if the next attempt cannot be a {@link LateState}, whatever the shop has had before: the event has no time,
     * or it arrived within a minute, the gateway has not held it up, and it can undo no cancellation.
     */
    public boolean isPrompt() {
        return occurredAt.isEmpty()
                || !(LateState.arrivedLate(occurredAt.get(), arrival)
                        || LateState.wasDelayed(progress.leases(), progress.age())
                        || LateState.mayUndoCancellation(type));
    }

    /**
     * Whether this event may be newer than the other, and yet reach the shop first: it has been attempted already, or
     * the other does not block it. If so, {@link LateState} must look at the other.
     */
    public boolean mayOvertake(QueuedTask other) {
        boolean mayBeNewer = happenedAfter(other)
                || (occurredAt.equals(other.occurredAt)
                        && (other.arrival.isBefore(arrival) || RelatedEvent.isCreation(other.type)));
        return mayBeNewer && !flags.route().isIgnored() && (progress.leases() > 0 || !other.blocks(this, false));
    }

    private boolean waitsFor(WaitReason reason) {
        return progress.status() == TaskStatus.PENDING && progress.waitReason() == reason;
    }
}
