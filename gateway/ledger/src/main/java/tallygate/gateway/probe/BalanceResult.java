package tallygate.gateway.probe;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.Sentence;

/** How the comparison of one order has ended. The codes are stored, and shown in the API. */
public enum BalanceResult {
    AGREES,
    DIFFERS,
    /** A person has accepted its difference. */
    ACCEPTED,
    /** A delivery is unfinished, held or failed, a refund is pending, or a correction waits for an operator. */
    UNSETTLED,
    /** The provider says that money has gone back, and the ledger has no refund yet. */
    REFUND_UNNOTIFIED,
    /** It has money from before the account's opening, and the shop's balance does not leave that out. */
    EARLIER_MONEY,
    TWO_CURRENCIES,
    /** An amount is unknown, or a record is damaged. */
    UNKNOWN_MONEY,
    /** The provider's own id stands in for its number, and the shop would not know that. */
    NO_ORDER,
    /** The shop has answered NULL, or without a balance. */
    LEFT_OUT,
    FAILED;

    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<BalanceResult> of(String code) {
        return Stream.of(values()).filter(result -> result.code().equals(code)).findFirst();
    }

    /** Whether the order will not be compared later either. */
    boolean staysUncompared() {
        return Set.of(EARLIER_MONEY, TWO_CURRENCIES, UNKNOWN_MONEY, NO_ORDER, LEFT_OUT)
                .contains(this);
    }

    /** Why an order was skipped, with the remedy if there is one. */
    public Sentence reason() {
        return Sentence.of("compared." + code());
    }
}
