package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A task as far as it decides whose turn it is on a route that is ordered by payment.
 *
 * @param order empty if it has none
 * @param ids of its object and its payment
 * @param flags only the flags are filled in
 */
public record QueuedTask(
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
     * A task blocks while it runs, or if it is older and unfinished. A held one does not, since it may never be
     * released. Nor does a refund or dispute that the receiver has turned down block the payment that it may be waiting
     * for, or a released copy that a plugin cannot read block its webhook.
     */
    public boolean blocks(QueuedTask next, boolean isFailureBlocking) {
        boolean isUnfinished = progress.status() == TaskStatus.PENDING
                || (isFailureBlocking && progress.status() == TaskStatus.FAILED);
        boolean stepsAside = waitsFor(WaitReason.HELD)
                || flags.isIgnored()
                || (flags.isRecovered() && flags.forwardsOriginal())
                || ((bizType.equals("refund") || bizType.equals("dispute"))
                        && next.bizType.equals("payment")
                        && (progress.retries() > 0 || progress.waitReason() == WaitReason.EARLY));
        return queuesWith(next) && (isRunning() || (isUnfinished && !stepsAside && arrival.isBefore(next.arrival)));
    }

    /** Unlike {@link #blocks}, this includes a task that steps aside, which a claim may be leasing just now. */
    public boolean mayRunBefore(QueuedTask next) {
        return queuesWith(next)
                && (isRunning()
                        || (progress.status() == TaskStatus.PENDING
                                && !flags.isIgnored()
                                && arrival.isBefore(next.arrival)));
    }

    /** By the provider's clock; false if either has no time. */
    public boolean happenedAfter(QueuedTask other) {
        return occurredAt.isPresent()
                && other.occurredAt.filter(occurredAt.get()::isAfter).isPresent();
    }

    /** Whether {@link LateState} leaves the task's next attempt alone, whatever the shop has had before. */
    public boolean isPrompt() {
        return occurredAt.isEmpty()
                || !(LateState.arrivedLate(occurredAt.get(), arrival)
                        || LateState.wasDelayed(progress.leases(), progress.age()));
    }

    /** Whether the shop may get this event before the other, although it is the newer. {@link LateState} decides. */
    public boolean mayOvertake(QueuedTask other) {
        boolean mayBeNewer = happenedAfter(other)
                || (occurredAt.equals(other.occurredAt)
                        && (other.arrival.isBefore(arrival) || RelatedEvent.isCreation(other.type)));
        return mayBeNewer && !flags.isIgnored() && (progress.leases() > 0 || !other.blocks(this, false));
    }

    private boolean waitsFor(WaitReason reason) {
        return progress.status() == TaskStatus.PENDING && progress.waitReason() == reason;
    }
}
