package tallygate.callback.handler;

import tallygate.callback.DecimalText;
import tallygate.callback.Sentence;

/** What a shop says that it has booked for one order. */
public sealed interface ShopBalance {
    /**
     * The order's balance in minor units.
     *
     * @param isSince the shop has counted only from the time that the question gave, which is the account's opening. If
     *     false, an order that also has earlier money cannot be compared with the ledger and is skipped
     */
    record Amount(long minor, boolean isSince) implements ShopBalance {
        public Amount(long minor) {
            this(minor, false);
        }
    }

    /** SQL's NULL or JSON's null. {@link BalanceProbe#resolveNulls} finds out what it means. */
    record Null(boolean isSince) implements ShopBalance {
        public Null() {
            this(false);
        }
    }

    /** The shop does not want this order checked, or gives no balances at all. */
    record Unchecked() implements ShopBalance {}

    /** No answer. It never counts as 0. */
    record Failed(Sentence error) implements ShopBalance {}

    default ShopBalance withSince(boolean isSince) {
        return switch (this) {
            case Amount amount -> new Amount(amount.minor(), isSince);
            case Null _ -> new Null(isSince);
            case Unchecked _, Failed _ -> this;
        };
    }

    /** The error does not quote the text, since a wrong column may hold a customer's data. */
    static ShopBalance parse(String number) {
        return DecimalText.parse(number)
                .map(decimal -> DecimalText.whole(decimal)
                        .<ShopBalance>map(Amount::new)
                        .orElse(new Failed(Sentence.of("outcome.probe.fraction"))))
                .orElse(new Failed(Sentence.of("outcome.probe.no-number")));
    }
}
