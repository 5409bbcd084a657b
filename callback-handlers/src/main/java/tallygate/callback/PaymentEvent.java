package tallygate.callback;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A normalised event, read only from a callback's signed data.
 *
 * @param eventId the provider's event id, or one derived from other fields; never empty
 * @param bizType the event's category, for example {@code payment} or {@code refund}; at most 32
 *     characters
 * @param bizId the merchant's order id, empty when the event names none
 * @param providerTxnId the provider's transaction id, empty when the event names none
 * @param amount the amount as text on the wire, empty when the event names none
 * @param amountMinor the amount in ISO 4217 minor units
 * @param currency ISO 4217 code in upper case, empty when unknown
 * @param status the provider's status value, empty when it has none
 * @param effect the movement of money, if the signed data establishes one. It cannot be booked while {@code
 *     amountMinor} is empty; the amount of an event with an effect is never negative
 * @param digest SHA-256 over the business fields: equal for two deliveries of one event
 * @param content the readable content (decrypted where needed), as UTF-8 text; equal to the body when nothing was
 *     encrypted
 * @param hold why the event is stored but not delivered automatically: {@code test} for a test event on a live
 *     endpoint, {@code unreadable} for signed content that the definition cannot parse; empty to deliver it
 * @param facts how the event relates to its payment and how its amount is counted
 */
public record PaymentEvent(
        String eventId,
        String eventType,
        String bizType,
        String bizId,
        String providerTxnId,
        String amount,
        OptionalLong amountMinor,
        String currency,
        String status,
        Optional<Instant> occurredAt,
        Optional<Effect> effect,
        byte[] digest,
        byte[] content,
        String hold,
        PaymentFacts facts) {

    /** Identifies one movement of money in the provider's account. It is booked once, however many events report it. */
    public record Effect(String kind, String reference) {
        /** The key without the account: {@code paid:pi_123}. */
        public String key() {
            return kind + ":" + reference;
        }
    }

    /** An event that is not held. */
    public PaymentEvent(
            String eventId,
            String eventType,
            String bizType,
            String bizId,
            String providerTxnId,
            String amount,
            OptionalLong amountMinor,
            String currency,
            String status,
            Optional<Instant> occurredAt,
            Optional<Effect> effect,
            byte[] digest,
            byte[] content) {
        this(
                eventId,
                eventType,
                bizType,
                bizId,
                providerTxnId,
                amount,
                amountMinor,
                currency,
                status,
                occurredAt,
                effect,
                digest,
                content,
                "",
                PaymentFacts.NONE);
    }

    public PaymentEvent {
        if (eventId.isEmpty()) {
            throw new IllegalArgumentException("an event needs an id");
        }
        if (bizType.length() > 32) {
            throw new IllegalArgumentException("bizType has at most 32 characters, got " + bizType.length());
        }
        if (digest.length != 32) {
            throw new IllegalArgumentException("digest is SHA-256, got " + digest.length + " bytes");
        }
    }

    /** Replaces the content and keeps the original digest. */
    public PaymentEvent withContent(byte[] other) {
        return copy(eventId, bizId, effect, other, hold, facts);
    }

    /** Replaces the payment facts and keeps the original digest. */
    public PaymentEvent withFacts(PaymentFacts other) {
        return copy(eventId, bizId, effect, content, hold, other);
    }

    /** Replaces the order and keeps the original digest. */
    public PaymentEvent withOrder(String order, int rank) {
        return copy(eventId, order, effect, content, hold, facts.withOrderRank(rank));
    }

    /** Adds an effect and keeps the original digest. */
    public PaymentEvent withEffect(EffectKind kind, String reference) {
        return copy(eventId, bizId, Optional.of(new Effect(kind.code(), reference)), content, hold, facts);
    }

    public PaymentEvent withIds(String otherEventId, String order) {
        return copy(otherEventId, order, effect, content, hold, facts);
    }

    /** The event as its endpoint's settings read it. */
    public PaymentEvent withSettings(String order, String otherHold, PaymentFacts otherFacts) {
        return copy(eventId, order, effect, content, otherHold, otherFacts);
    }

    private PaymentEvent copy(
            String eventId, String bizId, Optional<Effect> effect, byte[] content, String hold, PaymentFacts facts) {
        return new PaymentEvent(
                eventId,
                eventType,
                bizType,
                bizId,
                providerTxnId,
                amount,
                amountMinor,
                currency,
                status,
                occurredAt,
                effect,
                digest,
                content,
                hold,
                facts);
    }
}
