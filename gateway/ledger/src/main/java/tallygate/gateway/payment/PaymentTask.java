package tallygate.gateway.payment;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Customer;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/**
 * A row of {@code async_task} as booking reads it: one event of a payment on one route.
 *
 * @param event what the provider sent
 * @param booking the columns that booking may change
 * @param progress the state of the delivery
 * @param fact what the event says about money
 */
public record PaymentTask(TaskId id, Event event, Booking booking, Progress progress, Fact fact) {
    /**
     * @param time by the provider's clock, or when the event was stored if it names no time
     * @param customer known only while the event is in memory; a row has its digests instead
     */
    public record Event(
            String account,
            String endpoint,
            String provider,
            String route,
            String bizType,
            String id,
            String type,
            String transactionId,
            Instant time,
            Customer customer) {}

    /**
     * The columns that booking sets.
     *
     * @param effectKey with its scope; empty unless the task is a carrier
     * @param carrier for a sibling, the task that carries its effect
     */
    public record Booking(
            String order,
            OptionalLong amountMinor,
            String currency,
            String effectKey,
            Optional<TaskId> carrier,
            PaymentInfo info) {
        Booking with(PaymentInfo other) {
            return new Booking(order, amountMinor, currency, effectKey, carrier, other);
        }
    }

    /**
     * How far the delivery has come.
     *
     * @param version counts the changes by booking and operators; 0 for a new row
     * @param isUncertain some attempt was not refused for certain, so the receiver may have applied it
     * @param isBatchUnsent it is known that no task has forwarded the request that its event shares with others
     */
    public record Progress(
            TaskStatus status,
            WaitReason waitReason,
            Suspicion suspicion,
            int epoch,
            int version,
            int attempts,
            boolean isUncertain,
            boolean isBatchUnsent,
            Optional<TaskState.StoredEnd> storedEnd,
            Duration age,
            Trigger trigger) {
        static final Progress NEW = new Progress(
                TaskStatus.PENDING,
                WaitReason.NONE,
                Suspicion.NONE,
                0,
                0,
                0,
                false,
                false,
                Optional.empty(),
                Duration.ZERO,
                Trigger.BOOKING_LANE);

        public Progress asOwnAttempt() {
            return new Progress(
                    status,
                    waitReason,
                    suspicion,
                    epoch,
                    version,
                    attempts,
                    isUncertain,
                    isBatchUnsent,
                    storedEnd,
                    age,
                    Trigger.OWN_ATTEMPT);
        }
    }

    /** Why the task takes part in a booking. */
    public enum Trigger {
        /** Another task of its payment is booked. */
        NONE,
        /** It waits in the booking lane, where no worker claims it. */
        BOOKING_LANE,
        /** It was held, released, cancelled, voided or assigned, or an attempt was in the way last time. */
        RECHECK,
        /** The worker that holds its lease is about to deliver it, and has tried to get its amount. */
        OWN_ATTEMPT
    }

    /** A task that intake has just stored in the booking lane. */
    public static PaymentTask of(NewTask task) {
        PaymentEvent received = task.event();
        var event = new Event(
                task.payment().account(task.source()),
                task.endpoint(),
                task.provider(),
                task.route(),
                received.bizType(),
                received.eventId(),
                received.eventType(),
                received.providerTxnId(),
                task.occurredAt().orElseGet(() -> TaskIds.instantOf(task.id())),
                received.facts().customer());
        var booking = new Booking(
                received.bizId(), received.amountMinor(), received.currency(), "", Optional.empty(), task.payment());
        return of(task.id(), event, booking, Progress.NEW, "", Optional.empty());
    }

    /**
     * @param carrierKey the effect key of a sibling's carrier
     * @param current the event read again from its payload, or as the provider's API has it
     */
    public static PaymentTask of(
            TaskId id,
            Event event,
            Booking booking,
            Progress progress,
            String carrierKey,
            Optional<PaymentEvent> current) {
        Fact fact = booking.info().booking().isFromEarlierVersion()
                ? new EarlierVersionFacts(event, booking, progress, current).read(carrierKey)
                : new FactReader(event, booking, current).read();
        return new PaymentTask(id, event, booking, progress, fact);
    }

    public PaymentInfo info() {
        return booking.info();
    }

    /** A task that was cancelled or withdrawn counts as resolved here; {@link DeliveryDecision} tells them apart. */
    public TaskState state() {
        boolean isUnsentSibling = booking.carrier().isPresent() && progress.epoch() == 0;
        return TaskState.of(progress.status(), progress.waitReason(), info(), isUnsentSibling, Optional.empty());
    }

    /** The account, then its earlier names. */
    public List<String> accounts() {
        List<String> accounts = new ArrayList<>(List.of(event.account()));
        accounts.addAll(info().formerAccounts());
        return accounts;
    }

    /** The key of the entry that the task delivers, or that it has reserved. */
    public Optional<EffectKey> carriedKey() {
        return Optional.of(booking.effectKey())
                .filter(key -> !key.isEmpty())
                .map(key -> EffectKey.parse(EffectKeys.effect(key)));
    }

    /** See {@link Payment#MAIN}. */
    public String scope() {
        if (info().route().isIgnored() && !info().route().isDeclinedBySelect()) {
            return Payment.IGNORED;
        }
        return info().route().isOnAdditionalRoute() ? EffectKeys.routeScope("", event.route()) : Payment.MAIN;
    }

    /**
     * Whether the task is held in a way that keeps its event out of the ledger. False if it was already booked when a
     * key revocation held it: that hold only stops the delivery, so booking treats the task like any pending one.
     */
    public boolean isHeld() {
        boolean isOnlyStopped = isSuspect()
                && !info().booking().awaitsBooking()
                && !info().booking().isFromEarlierVersion()
                && !info().ledger().byHand().isAsked();
        return state() == TaskState.HELD && !isOnlyStopped;
    }

    /** Whether the task is a <em>suspect</em>: it arrived under a revoked key, and no operator has released it. */
    public boolean isSuspect() {
        return progress.suspicion() == Suspicion.SUSPECT;
    }

    /** Whether it is pending or has failed, so that an attempt may still start. */
    public boolean isOpen() {
        return progress.status() == TaskStatus.PENDING || progress.status() == TaskStatus.FAILED;
    }

    /**
     * Whether an operator has rejected the task as forged, which voids its event on every route. Ending a suspect that
     * was held for another reason does not say that: it cancels an event that was recovered without its webhook, or
     * answers a question about a hand booking.
     */
    public boolean isRejectedAsForged() {
        boolean isHeldCopy = info().event().isRecovered() && booking.effectKey().isEmpty();
        return isRejected()
                && isSuspect()
                && !isHeldCopy
                && !info().ledger().byHand().isAsked();
    }

    /** Whether it was held for a question about a hand booking. An operator may just have released or resolved it. */
    public boolean awaitsAnswer() {
        return info().ledger().byHand().isAsked()
                && info().booking().awaitsBooking()
                && (progress.status() == TaskStatus.PENDING || progress.status() == TaskStatus.COMPENSATED);
    }

    /** Whether an operator has ended the task while it was held, which says that the event is not genuine. */
    public boolean isRejected() {
        return state() == TaskState.REJECTED;
    }

    /** Whether it has passed its route's {@code select}: it was sent, or it is a webhook that has come back to booking. */
    public boolean wasSelected() {
        boolean isBack =
                progress.trigger() == Trigger.BOOKING_LANE && !info().booking().awaitsBooking();
        return isBack || state() == TaskState.DELIVERED || state() == TaskState.FAILED;
    }

    /** Whether it is due for booking, and shows no sign of an earlier one. */
    public boolean mayBeUnbooked() {
        return progress.trigger() != Trigger.NONE
                && booking.effectKey().isEmpty()
                && (info().booking().awaitsBooking() || progress.status() == TaskStatus.COMPENSATED);
    }

    /** Whether an operator has voided, restored or assigned it. */
    public boolean hasCorrection() {
        return info().booking().isVoided()
                || info().booking().isRestored()
                || !info().ledger().assignedOrder().isEmpty();
    }

    /** The task as it would be booked after its release. */
    public PaymentTask released() {
        return new PaymentTask(id, event, booking, Progress.NEW, fact);
    }

    public PaymentTask with(PaymentInfo other) {
        return new PaymentTask(id, event, booking.with(other), progress, fact);
    }
}
