package tallygate.gateway.ledger;

import tallygate.callback.PaymentFacts;

/**
 * An event's claim about the order of its payment.
 *
 * @param order empty if the event names none
 * @param rank 0 for the endpoint's {@code order-field}; otherwise the field's position among the provider's references
 */
public record OrderReference(String order, Tier tier, int rank) {
    public static final OrderReference NONE = new OrderReference("", Tier.PAYMENT, 1);

    /** Who made the claim, most trusted first. The names are stored. */
    public enum Tier {
        OPERATOR,
        /** An earlier version has already delivered the payment under this order. */
        DELIVERED,
        PAYMENT,
        /** A capture with an id of its own. Its reference may name a parcel. */
        CAPTURE,
        /** A refund, dispute or reversal. Its reference may name a credit note. */
        MODIFICATION
    }

    /** Whether the order, if any, is the provider's own id, which stands in until a related event names the shop's. */
    public boolean isProvisional() {
        return rank == PaymentFacts.PROVISIONAL_RANK;
    }
}
