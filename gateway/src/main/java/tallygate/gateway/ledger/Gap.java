package tallygate.gateway.ledger;

/** An event that tells of money which the payment's entries do not explain. */
public record Gap(Fact fact, Cause cause) {

    /** The names are stored. */
    public enum Cause {
        UNKNOWN_TYPE,
        THIN_EVENT,
        MONEY_IN,
        MONEY_OUT,
        EXCESS_REFUND
    }
}
