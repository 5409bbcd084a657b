package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.time.LocalDate;

/** The provider's balance in one currency at the start or the end of a statement day. */
public record StatedBalance(LocalDate day, boolean isClosing, Origin origin, String currency, long minor) {

    /** The ordinals are stored. */
    public enum Origin {
        /** The balance column of the day's rows. */
        COLUMN,
        /** The provider's balance summary. */
        SUMMARY,
        /** Typed by a user. */
        ENTERED
    }

    /** The day at whose start it holds. */
    public LocalDate start() {
        return isClosing ? day.plusDays(1) : day;
    }

    public BigDecimal amount() {
        return Amounts.major(minor, currency);
    }
}
