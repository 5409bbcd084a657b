package tallygate.gateway.reconcile;

import java.time.Instant;
import java.util.Optional;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.OrderRow;
import tallygate.signature.LetterCase;

/**
 * What the shop says about one of its orders, through the API or in an imported order list. Reconciliation compares the
 * order's payments with it, to find those that are late, short or one too many. Times are by the shop's clock.
 *
 * @param due the order's total, if the shop has given it with a currency
 * @param totalWithoutCurrency the total from a list that names no currency; it is read in the payment's currency
 * @param listedUntil the end of the last day of the stored list that has it; empty for a report through the API
 */
public record ShopOrder(
        State state,
        Optional<Instant> closedAt,
        Optional<Due> due,
        Optional<OrderRow.Total> totalWithoutCurrency,
        Optional<Instant> listedUntil) {
    public ShopOrder(State state, Optional<Instant> closedAt, Optional<Due> due) {
        this(state, closedAt, due, Optional.empty(), Optional.empty());
    }

    public static ShopOrder of(OrderRow row) {
        return new ShopOrder(
                State.valueOf(LetterCase.upper(row.status())),
                Optional.empty(),
                row.totalMinor() < 1
                        ? Optional.empty()
                        : Optional.of(new Due(row.totalMinor(), row.currency(), Optional.empty())),
                row.totalWithoutCurrency(),
                Optional.empty());
    }

    /** The total, unless it is in another currency. */
    public Optional<Due> dueIn(String currency) {
        return due.or(() -> totalWithoutCurrency
                        .filter(_ -> Amounts.isCurrency(currency))
                        .map(total -> new Due(total.minorIn(currency), currency, Optional.empty())))
                .filter(total -> total.currency().equals(currency));
    }

    /**
     * Whether the total is known in this currency, and is at least this amount. Several payments within the total are
     * instalments, not a double payment.
     */
    public boolean wants(long minor, String currency) {
        return dueIn(currency).filter(total -> minor <= total.amountMinor()).isPresent();
    }

    /**
     * The discrepancy to open for a payment of this time, because the order has failed or was closed. Empty if the
     * order takes the payment. A closed order without a closing time takes none.
     */
    public Optional<DiscrepancyKind> refusal(Instant paidAt) {
        return switch (state) {
            case CLOSED ->
                Optional.of(DiscrepancyKind.PAID_AFTER_CLOSE)
                        .filter(_ -> closedAt.filter(paidAt::isBefore).isEmpty());
            case FAILED -> Optional.of(DiscrepancyKind.ORDER_FAILED);
            case OPEN, PAID -> Optional.empty();
        };
    }

    /** Whether the shop has reported the order as open through the API. An imported list does not count. */
    public boolean isReportedOpen() {
        return state == State.OPEN && listedUntil.isEmpty();
    }

    /** A list says nothing about payments after its last day. */
    public boolean covers(Instant paidAt) {
        return listedUntil.map(paidAt::isBefore).orElse(true);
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
