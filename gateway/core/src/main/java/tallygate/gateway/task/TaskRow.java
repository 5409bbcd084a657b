package tallygate.gateway.task;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;

/**
 * A task as shown to operators, without its payload.
 *
 * @param effectOf the task that carries out this one's effect, when it is another
 * @param mayBeApplied an attempt has succeeded, is running, or is not known to have been refused
 * @param nextRetryTime due time, or the end of the lease while processing, or when it ended
 * @param leaseOwner incarnation of the node that has it, 0 for none
 * @param suspicion whether the task is a <em>suspect</em>: it arrived under a revoked key, and may be forged
 * @param carrierStatus for a sibling that is not delivered itself, the status of the task that carries its effect
 */
public record TaskRow(
        TaskId id,
        TaskSubject subject,
        String providerTxnId,

        Optional<TaskId> effectOf,
        TaskState state,
        boolean mayBeApplied,
        AttemptHistory history,
        Instant nextRetryTime,
        long leaseOwner,
        int leaseEpoch,
        WaitReason waitReason,
        Suspicion suspicion,
        Sentence lastError,

        Instant createdAt,
        Instant updatedAt,

        Optional<TaskStatus> carrierStatus)
        implements StoredTask {

    public TaskStatus status() {
        return state.status();
    }

    /** Empty unless it is held. */
    public Optional<HoldReason> holdReason() {
        return isHeld() ? Optional.of(HoldReason.of(payment(), suspicion, lastError)) : Optional.empty();
    }

    /** Whether the state machine lets an operator do this now. A suspect needs its verdict before it is ended by hand. */
    public boolean allows(TaskEvent action) {
        boolean mayBeForgedMoney = awaitsVerdict() && !effectKey().isEmpty();
        return action.appliesTo(state)
                && (action != TaskEvent.RELEASE_SUSPECT || awaitsVerdict())
                && (action != TaskEvent.RESOLVE || isHeld() || !mayBeForgedMoney);
    }

    /**
     * The status for operators: {@code ignored}, the carrier's for a sibling that is not delivered, or the task's own.
     */
    public String displayStatus() {
        return payment().route().isIgnored()
                ? "ignored"
                : carrierStatus.orElse(status()).name().toLowerCase(Locale.ROOT);
    }

    /** False for an event that is only stored: an ignored one, or a sibling that its route does not get. */
    public boolean isDelivery() {
        return !payment().route().isIgnored() && carrierStatus.isEmpty();
    }

    /** What the receiver books, with its sign; 0 for an event that carries no entry. */
    public long deltaMinor() {
        int sign = EffectKeys.kind(effectKey()).map(EffectKind::sign).orElse(0);
        return effectOf.isEmpty() && payment().booking().isBooked(amountMinor())
                ? sign * payment().booking().countedMinor(amountMinor())
                : 0;
    }

    /** The task's state as written to the audit log. */
    public static String stateLine(TaskStatus status, int retryCount, WaitReason wait) {
        return "status=" + status + " retry_count=" + retryCount + " wait_reason=" + wait;
    }

    public boolean isHeld() {
        return state == TaskState.HELD;
    }

    /**
     * Whether the event is real, and is held only to protect the receiver. Resolving such a task means "booked by
     * hand", so its money enters the ledger, unless its release needs approval. Resolving any other held task rejects
     * its event.
     */
    public boolean isHeldThoughGenuine() {
        return suspicion != Suspicion.SUSPECT
                && holdReason()
                        .filter(reason -> reason == HoldReason.INCOMPLETE_COPY || reason == HoldReason.TOO_OLD)
                        .isPresent();
    }

    /** Whether it may be forged, and no operator has released, rejected or voided it yet. */
    public boolean awaitsVerdict() {
        boolean hasEndedWithoutMoney = status() == TaskStatus.COMPENSATED
                && effectKey().isEmpty()
                && payment().ledger().effect().isEmpty();
        return suspicion == Suspicion.SUSPECT
                && state != TaskState.REJECTED
                && !hasEndedWithoutMoney
                && !payment().booking().isVoided();
    }

    /** Whether it was recovered without its webhook, and waits because its route has {@code format: original}. */
    public boolean isCopyHeldForShop() {
        return isHeld() && payment().route().forwardsOriginal() && isIncompleteCopy();
    }

    /** Whether its last error says that it was recovered without something that its route needs. */
    public boolean isIncompleteCopy() {
        return has(Cause.COPY_LACKS_WEBHOOK) || has(Cause.COPY_LACKS_TYPE);
    }

    /** Whether its last error has this cause. */
    public boolean has(Cause cause) {
        return lastError.is(cause);
    }
}
