package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * A provider's fee. It keeps all decimals, because providers round the day's total rather than each row.
 *
 * @param amount in major units, negative if refunded; empty if not stated
 */
public record Fee(Optional<BigDecimal> amount, String currency) {

    public static final Fee NOT_STATED = new Fee(Optional.empty(), "");

    public static Fee charged(BigDecimal amount, String currency) {
        return new Fee(Optional.of(amount), currency);
    }
}
