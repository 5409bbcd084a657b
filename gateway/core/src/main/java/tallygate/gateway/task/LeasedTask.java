package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.LedgerEffect;
import tallygate.gateway.task.intake.Insertion;
import tallygate.signature.RawRequest;

/**
 * A task that this node may run now.
 *
 * @param statusUrl where to poll for the result of an accepted attempt; empty for none
 * @param age time since the row was created, by the database's clock
 * @param isInOrder it was found to be no {@code LateState} when it was leased; false if that is not known
 */
public record LeasedTask(
        Lease lease,
        TaskSubject subject,
        AttemptHistory history,
        Instant createdAt,
        Duration age,
        String statusUrl,
        RawRequest request,
        byte[] content,
        Suspicion suspicion,
        boolean isInOrder)
        implements StoredTask {

    public LeasedTask(
            Lease lease,
            TaskSubject subject,
            AttemptHistory history,
            Instant createdAt,
            Duration age,
            String statusUrl,
            RawRequest request,
            byte[] content) {
        this(lease, subject, history, createdAt, age, statusUrl, request, content, Suspicion.NONE, false);
    }

    /**
     * A task that was inserted leased, for the hand-over in memory.
     *
     * @param id what {@link Insertion.Fresh} named
     * @param now the node's clock, which is accurate enough for a first attempt
     */
    public static LeasedTask handedOver(NewTask task, TaskId id, Instant now) {
        return new LeasedTask(
                new Lease(id, 1),
                TaskSubject.of(task),
                AttemptHistory.FIRST_ATTEMPT,
                now,
                Duration.ZERO,
                "",
                task.request(),
                task.event().content());
    }

    /**
     * The effect key that the receiver may book under; empty for a delivered sibling and while the effect is withheld.
     */
    public String carriedEffectKey() {
        return payment().booking().withholdsEffect() || payment().booking().isDeliveredSibling() ? "" : effectKey();
    }

    /** What the receiver books. */
    public Optional<LedgerEffect> effect() {
        if (payment().booking().isSibling() || !payment().booking().isBooked(amountMinor())) {
            return Optional.empty();
        }
        String paymentId = payment().ids().isEmpty() && EffectKeys.collects(effectKey())
                ? EffectKeys.reference(effectKey())
                : payment().paymentId();
        return EffectKeys.kind(effectKey())
                .map(kind -> new LedgerEffect(
                        kind, kind.sign() * payment().booking().countedMinor(amountMinor()), currency(), paymentId));
    }

    public LeasedTask withEffectKey(String effectKey) {
        return with(subject.booked(bizId(), effectKey, amountMinor(), currency(), payment()));
    }

    public LeasedTask withBooking(String bizId, OptionalLong amountMinor, String currency, PaymentInfo payment) {
        return with(subject.booked(bizId, effectKey(), amountMinor, currency, payment));
    }

    private LeasedTask with(TaskSubject other) {
        return new LeasedTask(lease, other, history, createdAt, age, statusUrl, request, content, suspicion, isInOrder);
    }

    public LeasedTask withPayload(RawRequest request, byte[] content) {
        return new LeasedTask(
                lease, subject, history, createdAt, age, statusUrl, request, content, suspicion, isInOrder);
    }

    public LeasedTask inOrder() {
        return new LeasedTask(lease, subject, history, createdAt, age, statusUrl, request, content, suspicion, true);
    }

    /** Omits the request, which may contain signatures or personal data. */
    @Override
    public String toString() {
        return "LeasedTask[" + lease + ", route=" + route() + ", source=" + source() + ", eventId=" + eventId() + "]";
    }
}
