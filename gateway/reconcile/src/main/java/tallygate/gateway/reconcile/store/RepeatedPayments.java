package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;

/**
 * Finds the statement rows of orders on which the ledger has several payments. A statement need not name the order:
 * Stripe's does not if only the Checkout Session has it, and others list a number that changes with each attempt to
 * pay.
 */
final class RepeatedPayments {
    /** Reads only the index, which has the effect key. Most orders end here. */
    private static final MultiRowSql CANDIDATES = MultiRowSql.of("""
        SELECT order_id FROM ledger_entry FORCE INDEX (k_order)
         WHERE LOCATE(?, effect_key) = 1 AND LOCATE(':refunded:', effect_key) = 0 AND order_id IN ((…))
         GROUP BY order_id HAVING COUNT(*) > 1
        """, "?");

    private static final MultiRowSql ENTRIES = MultiRowSql.of("""
        SELECT order_id, effect_key, corrects, overlong, delta_minor FROM ledger_entry FORCE INDEX (k_order)
         WHERE account = ? AND order_id IN ((…))
        """, "?");

    /** @param isByHand an operator has entered it, and the row is there to check the order that was typed */
    private record Booked(String order, boolean isRecurring, boolean isByHand) {}

    private RepeatedPayments() {}

    /** Each row has the order of its booked payment. */
    static List<StoredStatementRow> rows(JdbcSession session, String source, Collection<String> orders)
            throws SQLException {
        Map<String, Booked> byId = booked(session, source, repeated(session, source, orders));
        Set<StoredStatementRow> found = new LinkedHashSet<>();
        for (MultiRowSql query : StatementSql.ROWS_NAMING) {
            AccountKeys.forEach(session, query, source, byId.keySet(), row -> {
                StoredStatementRow stored = StatementRows.stored(row);
                RowIds ids = stored.row().ids();
                Booked booked = byId.getOrDefault(ids.transaction(), byId.get(ids.original()));
                if (stored.row().kind() == RowKind.PAY
                        && booked != null
                        && (!booked.isByHand() || ids.order().isEmpty())) {
                    found.add(stored.with(stored.row().onOrder(booked.order(), booked.isRecurring())));
                }
            });
        }
        return List.copyOf(found);
    }

    /** The order of each standing payment, by the key that finds the payment. */
    private static Map<String, String> repeated(JdbcSession session, String source, Collection<String> orders)
            throws SQLException {
        Map<String, String> byColumn = new HashMap<>();
        orders.stream().filter(order -> !order.isEmpty()).forEach(order -> byColumn.put(IdColumns.text(order), order));
        List<String> candidates = Batches.list(
                session,
                CANDIDATES,
                IdColumns.columns(byColumn.values()),
                row -> row.text("order_id"),
                IdColumns.column(source + ":"));
        Map<String, Map<String, Long>> collected = new HashMap<>();
        AccountKeys.forEach(session, ENTRIES, source, candidates, row -> {
            EffectKey effect = EffectKey.parse(Bookings.correctedEffectOf(row));
            if (effect.collects()) {
                collected
                        .computeIfAbsent(row.text("order_id"), _ -> new HashMap<>())
                        .merge(effect.lookupKey(), row.getLong("delta_minor"), Long::sum);
            }
        });
        Map<String, String> orderByKey = new HashMap<>();
        collected.forEach((order, payments) -> {
            payments.values().removeIf(amount -> amount <= 0);
            if (payments.size() > 1) {
                payments.keySet().forEach(key -> orderByKey.put(key, byColumn.getOrDefault(order, order)));
            }
        });
        return orderByKey;
    }

    /** By every id that a statement may list the payment under. */
    private static Map<String, Booked> booked(JdbcSession session, String source, Map<String, String> orderByKey)
            throws SQLException {
        Map<String, Booked> byId = new HashMap<>();
        if (orderByKey.isEmpty()) {
            return byId;
        }
        new Bookings(session, source).payments(orderByKey.keySet()).forEach((key, payment) -> {
            List<Fact> facts = payment.periodOf(key).facts();
            List<String> ids = facts.stream()
                    .flatMap(fact -> fact.keys().stream())
                    .distinct()
                    .toList();
            var booked = new Booked(
                    orderByKey.getOrDefault(key, ""),
                    Subscriptions.isRecurring(ids),
                    facts.stream().anyMatch(Fact::isAdjustment));
            ids.forEach(id -> byId.put(id, booked));
        });
        return byId;
    }
}
