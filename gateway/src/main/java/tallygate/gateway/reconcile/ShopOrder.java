package tallygate.gateway.reconcile;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import tallygate.gateway.reconcile.statement.OrderRow;

/** An order as reported by the shop. Times are by the shop's clock. */
public record ShopOrder(State state, Optional<Instant> closedAt, Optional<Due> due) {

    public static ShopOrder of(OrderRow row) {
        return new ShopOrder(
                State.valueOf(row.status().toUpperCase(Locale.ROOT)),
                Optional.empty(),
                row.totalMinor() < 1
                        ? Optional.empty()
                        : Optional.of(new Due(row.totalMinor(), row.currency(), Optional.empty())));
    }

    /** The ordinals are stored. */
    public enum State {
        OPEN,
        PAID,
        CLOSED,
        FAILED
    }

    /**
     * The order total.
     *
     * @param until the deadline for further payments, if any
     */
    public record Due(long amountMinor, String currency, Optional<Instant> until) {
        public Due {
            if (amountMinor < 1 || currency.length() != 3) {
                throw new IllegalArgumentException("an order total needs a currency and at least 1 minor unit, got "
                        + amountMinor + " '" + currency + "'");
            }
        }

        public boolean isOver(Instant now) {
            return until.isPresent() && !now.isBefore(until.get());
        }
    }
}
