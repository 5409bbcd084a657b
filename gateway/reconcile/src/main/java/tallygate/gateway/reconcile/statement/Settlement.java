package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A row's effect on the merchant's balance, as far as it is stated.
 *
 * @param net in major units after fees; negative for a debit
 * @param payout the id of its payout; may be empty
 * @param balanceMinor the balance after the row, if the report states it
 */
public record Settlement(Optional<BigDecimal> net, String currency, String payout, OptionalLong balanceMinor) {

    public static final Settlement NOT_STATED = new Settlement(Optional.empty(), "", "", OptionalLong.empty());

    /** Starts the id of a payout that its file does not name. The id of its first row follows. */
    public static final String UNNAMED_PAYOUT = "with-";

    public static Settlement of(BigDecimal net, String currency, String payout) {
        return new Settlement(Optional.of(net), currency, payout, OptionalLong.empty());
    }
}
