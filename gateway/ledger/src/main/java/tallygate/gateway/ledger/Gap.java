package tallygate.gateway.ledger;

/** An event that tells of money which the payment's entries do not explain. */
public record Gap(Fact fact, Cause cause) {

    /** The names are stored. */
    public enum Cause {
        UNKNOWN_TYPE,
        THIN_EVENT,
        MONEY_IN,
        MONEY_OUT,
        EXCESS_REFUND,
        /** A running total that may include movements from before the account's opening. */
        FIRST_TOTAL,
        /** The event states a total that the payment's movements do not reach. */
        SHORT_OF_TOTAL,
        /** The provider has lowered the amount of a booked payment. */
        LOWERED_TOTAL,
        /** The provider has voided a refund that is still booked. */
        VOIDED_REFUND
    }
}
