package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.task.HoldReason;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.admin.DuplicateCount;
import tallygate.gateway.task.work.ProbeParameter;

/**
 * The API representation of a task.
 *
 * @param id a string, because it exceeds JavaScript's safe integers
 * @param status pending, processing, success, failed, compensated or ignored
 * @param amountMinor minor units of the currency
 * @param effectKey identifies the movement of money that the task carries
 * @param effectOf for a sibling, the task that carries its movement
 * @param nextAt the due time, lease expiry or completion time, depending on the status
 * @param waits the wait reason of a parked task
 * @param version for optimistic locking of manual changes
 * @param copies how often the provider has sent the same event again; omitted in lists
 * @param approval the approval request, if a release needs one
 * @param followsCarrier the event is not delivered itself; its status is that of the task in {@code effectOf}
 * @param test whether it is a test event
 * @param deltaMinor what the receiver books, with its sign; absent until that is known
 * @param paymentId the provider's id of the payment
 * @param namesOrder whether {@code bizId} is the shop's order number
 * @param suspect it arrived under a revoked signing key and may be forged, and nobody has released, rejected or voided
 *     it
 * @param holdReason if it is held: revoked-key, may-be-booked, incomplete-copy, too-old, test-event or other
 * @param endReason if it has ended undelivered: resolved, cancelled, rejected, withdrawn, ignored or suppressed
 * @param mayBeApplied an attempt has succeeded, is running, or is not known to have been refused
 */
public record TaskView(
        String id,
        String status,
        String source,
        String endpoint,
        String provider,
        String route,
        String bizType,
        String bizId,
        String eventId,
        String eventType,
        String providerTxnId,
        OptionalLong amountMinor,
        Optional<String> currency,
        Optional<String> effectKey,
        Optional<String> effectOf,
        int retryCount,
        int attempts,
        Instant nextAt,
        Optional<String> waits,
        Optional<Sentence> lastError,
        Optional<String> lastOutcome,
        Instant createdAt,
        Instant updatedAt,
        String version,
        Optional<Copies> copies,
        OptionalLong approval,
        boolean followsCarrier,
        boolean test,
        OptionalLong deltaMinor,
        Optional<String> paymentId,
        boolean namesOrder,
        boolean suspect,
        Optional<String> holdReason,
        Optional<String> endReason,
        boolean mayBeApplied) {

    /**
     * Duplicates of the stored event.
     *
     * @param count lags by a few seconds
     * @param lastAddress where the last one came from
     */
    public record Copies(long count, Instant firstAt, Instant lastAt, Optional<String> lastAddress) {
        static Copies of(DuplicateCount count) {
            return new Copies(count.copies(), count.firstSeen(), count.lastSeen(), nonEmpty(count.lastAddress()));
        }
    }

    /** The short form used in lists. */
    public static TaskView of(TaskRow task) {
        return of(task, Optional.empty(), OptionalLong.empty());
    }

    static TaskView of(TaskRow task, Optional<DuplicateCount> copies, OptionalLong approval) {
        return new TaskView(
                task.id().toString(),
                task.displayStatus(),
                task.source(),
                task.endpoint(),
                task.provider(),
                task.route(),
                task.bizType(),
                task.bizId(),
                task.eventId(),
                task.eventType(),
                task.providerTxnId(),
                task.amountMinor(),
                nonEmpty(task.currency()),
                nonEmpty(task.effectKey()),
                task.effectOf().map(TaskId::toString),
                task.retryCount(),
                task.attempts(),
                task.nextRetryTime(),
                task.waitReason() == WaitReason.NONE ? Optional.empty() : Optional.of(word(task.waitReason())),
                Optional.of(task.lastError()).filter(error -> !error.isEmpty()),
                task.lastOutcome() == LastOutcome.NONE ? Optional.empty() : Optional.of(word(task.lastOutcome())),
                task.createdAt(),
                task.updatedAt(),
                task.status().code() + "." + task.leaseEpoch() + "." + task.retryCount(),
                copies.map(Copies::of),
                approval,
                task.carrierStatus().isPresent(),
                task.payment().event().isTest(),
                deltaMinor(task),
                ProbeParameter.PAYMENT.valueIn(task),
                ProbeParameter.ORDER.valueIn(task).isPresent(),
                task.awaitsVerdict(),
                task.holdReason().map(HoldReason::word),
                Optional.of(task.state()).filter(TaskState::hasEndedUndelivered).map(TaskState::word),
                task.mayBeApplied());
    }

    /** Zero for a task that is not sent. Empty while the event awaits booking, or if it names no amount. */
    private static OptionalLong deltaMinor(TaskRow task) {
        if (!task.isDelivery() || task.status() == TaskStatus.COMPENSATED) {
            return OptionalLong.of(0);
        }
        boolean lacksAmount = !task.effectKey().isEmpty()
                && task.effectOf().isEmpty()
                && task.amountMinor().isEmpty();
        return task.deltaMinor() == 0 && (task.payment().booking().awaitsBooking() || lacksAmount)
                ? OptionalLong.empty()
                : OptionalLong.of(task.deltaMinor());
    }

    /** What people read for a value of {@code status}. */
    public static String statusName(String status) {
        return Map.of("success", "delivered", "compensated", "resolved").getOrDefault(status, status);
    }

    /** The reverse of {@link #statusName}. */
    public static String statusCode(String name) {
        return Map.of("delivered", "success", "resolved", "compensated").getOrDefault(name, name);
    }

    private static Optional<String> nonEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
