package tallygate.callback;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The booking metadata of an event: which payment it belongs to and how its amount counts. Absent strings are empty.
 *
 * @param paymentId the provider's id of the payment; for a refund or dispute, of the payment it belongs to
 * @param references other ids of the same payment (charge, invoice, authorisation). Events that share an id, directly
 *     or through other events, belong to one order unless they name different orders themselves
 * @param inheritsOrder true if the event's {@code bizId} is not the order (a refund's own number, for example), so that
 *     the order must be taken from the payment
 * @param basis how the event's amount is counted
 * @param reverses for a reversal, the key of the effect it undoes, without the account. The reversal counts only if
 *     that effect is reported too, before or after it, and takes that effect's amount if it has none. Empty: it always
 *     counts
 * @param uncapturedMinor the part of an authorisation that was released at capture, where the provider also reports the
 *     release as a refund. The first refund of exactly this amount moves no money, and a running total of refunds
 *     includes it. Otherwise 0
 * @param mode whether the provider marks the event as live or as a test
 * @param formerEventId the id under which earlier versions stored this event, if it differs. Former ids were ambiguous,
 *     so the event is a duplicate only if the stored digest is equal too
 * @param formerEffectKey the key, without the account, under which earlier versions stored this effect, if it differs
 * @param orderRank where the event's {@code bizId} came from: 0 for the endpoint's {@code order-field}, otherwise the
 *     field's position, from 1, among the provider's order references. A payment's order is the one of lowest rank
 * @param announcement money that the event does not book. For an event with an effect, it says that the effect must be
 *     reported if its payment or its target is not stored
 * @param customer who paid, as far as the event says
 * @param restatedAt if the event only repeats a movement, as an update or a later state of a dispute does, when that
 *     movement was made
 */
public record PaymentFacts(
        String paymentId,
        List<String> references,
        boolean inheritsOrder,
        Basis basis,
        String reverses,
        long uncapturedMinor,
        Mode mode,
        String formerEventId,
        String formerEffectKey,
        int orderRank,
        Announcement announcement,
        Customer customer,
        Optional<Instant> restatedAt) {

    /** The rank of an order read from the endpoint's {@code order-field}. */
    public static final int ORDER_FIELD_RANK = 0;

    /** The rank of the provider's first order reference. */
    public static final int FIRST_RANK = 1;

    /**
     * The rank of an order that is missing or is the provider's own id, where a related event usually brings the
     * shop's. Any other reference outranks it, even that of another payment of the same subscription.
     */
    public static final int PROVISIONAL_RANK = 99;

    /** Starts a reference that the periods of a subscription share. Each period remains a payment of its own. */
    public static final String SUBSCRIPTION = "subscription:";

    /** Starts a further reference of the event that began a subscription. Periods that name no order take its order. */
    public static final String SUBSCRIPTION_START = SUBSCRIPTION + "start:";

    public static final PaymentFacts NONE = ofPayment("");

    public PaymentFacts {
        references = List.copyOf(references);
    }

    /** Facts of an event that names only its payment. */
    public static PaymentFacts ofPayment(String id) {
        return new PaymentFacts(
                id,
                List.of(),
                false,
                Basis.INCREMENT,
                "",
                0,
                Mode.UNKNOWN,
                "",
                "",
                FIRST_RANK,
                Announcement.NOTHING,
                Customer.NONE,
                Optional.empty());
    }

    public boolean restatesMovementBefore(Instant time) {
        return restatedAt.filter(time::isAfter).isPresent();
    }

    public PaymentFacts withOrderRank(int rank) {
        return copy(mode, rank, announcement, restatedAt);
    }

    public PaymentFacts withMode(Mode other) {
        return copy(other, orderRank, announcement, restatedAt);
    }

    public PaymentFacts withAnnouncement(Announcement other) {
        return copy(mode, orderRank, other, restatedAt);
    }

    public PaymentFacts withoutRestatement() {
        return copy(mode, orderRank, announcement, Optional.empty());
    }

    private PaymentFacts copy(Mode mode, int orderRank, Announcement announcement, Optional<Instant> restatedAt) {
        return new PaymentFacts(
                paymentId,
                references,
                inheritsOrder,
                basis,
                reverses,
                uncapturedMinor,
                mode,
                formerEventId,
                formerEffectKey,
                orderRank,
                announcement,
                customer,
                restatedAt);
    }

    /** How the ledger counts an event's amount, since providers report increments, totals or states. */
    public enum Basis {
        /** The amount of this effect alone. */
        INCREMENT,
        /** The sum of all effects of this kind on the payment so far. The highest total counts. */
        RUNNING_TOTAL,
        /**
         * The whole payment is collected ({@code paid}) or not ({@code payment-reversed}) as of the event's time. A
         * direct debit can alternate between the two under one id. The latest event counts. The gateway also stores
         * the dated events of a dispute with this basis.
         */
        LATEST_STATE,
        /** The whole payment, which may be reported both as {@code captured} and as {@code paid}. It counts once. */
        WHOLE_PAYMENT,
        /** A refund that is known not to be the release of an authorisation, whatever its amount. */
        CAPTURED_FUNDS,
        /**
         * A capture or cancellation of a payment that was booked as paid when it was authorised. If there are such
         * captures, the payment counts what they add up to, and such a cancellation only releases the rest.
         */
        CORRECTS_PAYMENT,
        /** A reversal that undoes only what happened before it. */
        AFTER_TARGET
    }

    /** The provider's environment that an event comes from. */
    public enum Mode {
        LIVE,
        TEST,
        /** The provider does not mark its events. */
        UNKNOWN
    }
}
