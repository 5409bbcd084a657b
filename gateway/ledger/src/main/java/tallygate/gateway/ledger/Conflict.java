package tallygate.gateway.ledger;

/** Two events of equal standing disagree. The ledger follows {@code chosen}, and an operator is told. */
public record Conflict(Subject subject, Fact chosen, Fact rival) {
    public enum Subject {
        ORDER,
        AMOUNT
    }

    /** The payment for a conflict of orders, the effect for one of amounts. */
    public String reference() {
        return subject == Subject.ORDER
                ? chosen.paymentKey()
                : chosen.report().orElseThrow().effect().toString();
    }
}
