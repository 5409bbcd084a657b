package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.OperatorAction.Adjust;

/** Reads how much money an order has, counting the approved adjustments that the ledger has not entered yet. */
final class OrderTotals {
    private static final String NET = """
        SELECT currency, SUM(delta_minor) AS net, MAX(delta_minor) AS largest
          FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? GROUP BY currency
        """;

    /** {@code task_id <> 0} leaves out accepted discrepancies, which are hand bookings without a task or an entry. */
    private static final String NOT_ENTERED = """
        SELECT h.task_id, h.kind, h.amount_minor, h.currency FROM hand_booking h FORCE INDEX (k_order)
         WHERE h.order_id = ? AND h.task_id <> 0 AND h.state = 'OPEN'
           AND NOT EXISTS (SELECT 1 FROM ledger_entry e FORCE INDEX (k_order)
                            WHERE e.order_id = h.order_id AND e.effect_key = CONCAT(h.account, ':', h.kind, ':', h.reference))
        """;

    /** An approved adjustment without a ledger entry. It gets one a moment later, or once its question is answered. */
    record NotEntered(long task, String kind, Money amount) {}

    private record Total(Money net, boolean hasReceived) {}

    private OrderTotals() {}

    static List<NotEntered> notEntered(JdbcSession session, String order) throws SQLException {
        return session.prepare(NOT_ENTERED, IdColumns.column(order))
                .list(row -> new NotEntered(
                        row.getLong("task_id"),
                        row.getString("kind"),
                        new Money(row.getLong("amount_minor"), row.getString("currency"))));
    }

    /** Empty if the order has enough left in the refund's currency, or if it has never received money. */
    static Sentence warningIfTooLarge(JdbcSession session, Adjust refund) throws SQLException {
        List<Total> totals = session.prepare(NET, IdColumns.column(refund.order()))
                .list(row -> new Total(
                        new Money(row.getLong("net"), row.getString("currency")), row.getLong("largest") > 0));
        Stream<Money> otherRefunds = notEntered(session, refund.order()).stream()
                .filter(other -> other.kind().equals(refund.kind().code()))
                .map(other -> other.amount().withMinor(-other.amount().minor()));
        List<Money> left =
                Stream.concat(totals.stream().map(Total::net), otherRefunds).toList();
        long available = left.stream()
                .filter(money -> money.currency().equals(refund.currency()))
                .mapToLong(Money::minor)
                .sum();
        return totals.stream().anyMatch(Total::hasReceived) && available < refund.amountMinor()
                ? Sentence.of(Adjust.EXCEEDS_PAYMENT, Money.sums(left))
                : Sentence.EMPTY;
    }
}
