package tallygate.gateway.probe;

import java.time.Instant;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.callback.handler.ShopBalance;
import tallygate.gateway.ledger.Money;

/**
 * What a shop should have booked for one order. Every comparison is decided here.
 *
 * @param total the sum of the order's entries that the shop's routes have had
 * @param chargebacksMinor the part of it that an unchanged shop may lack, because many only change the order's status
 * @param since the opening of the order's account
 * @param earlierMinor the part that is dated before the opening, although it was delivered after it. A shop that counts
 *     from the opening may go by either time
 * @param hasEarlierMoney the shop has money on the order from before the opening, which no entry has
 */
public record ExpectedBalance(
        String order, Money total, long chargebacksMinor, Instant since, long earlierMinor, boolean hasEarlierMoney) {
    /** @param balance after {@link tallygate.callback.handler.BalanceProbe#resolveNulls} */
    public OrderComparison compare(ShopBalance balance) {
        return switch (balance) {
            case ShopBalance.Failed(Sentence error) ->
                new OrderComparison(order, BalanceResult.FAILED, Optional.empty(), error);
            case ShopBalance.Unchecked _, ShopBalance.Null _ -> OrderComparison.skipped(order, BalanceResult.LEFT_OUT);
            case ShopBalance.Amount amount
            when hasEarlierMoney && !amount.isSince() -> OrderComparison.skipped(order, BalanceResult.EARLIER_MONEY);
            case ShopBalance.Amount(long minor, boolean isSince) -> {
                long lacking = total.minor() - minor;
                boolean agrees = isOptional(lacking) || (isSince && isOptional(lacking - earlierMinor));
                yield OrderComparison.of(order, agrees ? BalanceResult.AGREES : BalanceResult.DIFFERS, total, minor);
            }
        };
    }

    private boolean isOptional(long minor) {
        return minor == 0 || minor == chargebacksMinor;
    }
}
