package tallygate.gateway.mysql.reconcile;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.reconcile.OrderStore;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskStatus;

/** Stores order states reported by the shop, and finds payments across accounts. */
public final class MySqlOrderStore implements OrderStore {
    private static final String SAVE = """
        INSERT INTO told_order (order_no, status, closed_at, amount_minor, currency, pay_until)
        VALUES (?, ?, CAST(? AS DATETIME(3)), ?, ?, CAST(? AS DATETIME(3)))
            ON DUPLICATE KEY UPDATE status = VALUES(status), closed_at = VALUES(closed_at),
                                    amount_minor = VALUES(amount_minor), currency = VALUES(currency),
                                    pay_until = VALUES(pay_until), told_at = UTC_TIMESTAMP(3)
        """;

    private static final MultiRowSql FIND = MultiRowSql.of("""
        SELECT order_no, status, closed_at, amount_minor, currency, pay_until
          FROM told_order
         WHERE order_no IN ((…))
        """, "?");

    /** The delivered payments that stand on an order. A reversal is on the same order as what it reverses. */
    private static final MultiRowSql ELSEWHERE = MultiRowSql.of("""
        SELECT e.order_id, e.account, SUBSTRING(COALESCE(e.corrects, e.effect_key), LENGTH(e.account) + 2) AS effect,
               COALESCE(MAX(IF(e.delta_minor > 0, t.provider_txn_id, NULL)), MIN(e.payment_id)) AS txn,
               MIN(NULLIF(e.task_id, 0)) AS first_task
          FROM ledger_entry e FORCE INDEX (k_order) LEFT JOIN async_task t ON t.id = e.task_id
         WHERE e.account <> ? AND e.order_id IN ((…))
         GROUP BY e.order_id, e.account, effect
        HAVING SUM(e.delta_minor) > 0 AND (effect LIKE 'paid:%%' OR effect LIKE 'captured:%%')
           AND MAX(e.delta_minor > 0 AND (t.id IS NULL OR t.status = %d))
        """.formatted(TaskStatus.SUCCESS.code()), "?");

    /** The same for tasks of an earlier version that the ledger has not entered yet. */
    private static final MultiRowSql ELSEWHERE_IN_HISTORY =
            MultiRowSql.of("""
                SELECT biz_id AS order_id, source AS account, provider_txn_id AS txn, id AS first_task
                  FROM async_task FORCE INDEX (k_biz)
                 WHERE source <> ? AND LOCATE('@', source) = 0 AND status = %d AND payment_flags & %d = 0 AND biz_id IN ((…))
                   AND (LOCATE(CONCAT(source, ':paid:'), effect_key) = 1 OR LOCATE(CONCAT(source, ':captured:'), effect_key) = 1)
                """.formatted(TaskStatus.SUCCESS.code(), Flag.LEDGER.bit()), "?");

    private final Transactor transactor;

    public MySqlOrderStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public void save(String order, ShopOrder reported) {
        transactor.run(
                "save order",
                Transactor.Mode.AUTOCOMMIT,
                session -> session.prepare(SAVE)
                        .add(IdColumns.column(order))
                        .add(reported.state().code())
                        .addOrNull(reported.closedAt().map(Params::text).orElse(null))
                        .add(reported.due()
                                .map(due -> OptionalLong.of(due.amountMinor()))
                                .orElse(OptionalLong.empty()))
                        .add(reported.due().map(ShopOrder.Due::currency).orElse(""))
                        .addOrNull(reported.due()
                                .flatMap(ShopOrder.Due::until)
                                .map(Params::text)
                                .orElse(null))
                        .update());
    }

    @Override
    public Map<String, ShopOrder> find(Collection<String> orders) {
        return transactor.run("find orders", Transactor.Mode.READ, session -> {
            Map<String, ShopOrder> found = new HashMap<>();
            for (List<byte[]> part : RelatedMovementQueries.parts(orders)) {
                Params params = session.prepare(FIND.exactly(part.size()));
                for (byte[] order : part) {
                    params.add(order);
                }
                try (ResultSet rows = params.query()) {
                    while (rows.next()) {
                        found.put(
                                DiscrepancyRows.text(rows, 1),
                                new ShopOrder(ShopOrder.State.values()[rows.getInt(2)], instant(rows, 3), due(rows)));
                    }
                }
            }
            return found;
        });
    }

    private static Optional<ShopOrder.Due> due(ResultSet row) throws SQLException {
        long amount = row.getLong(4);
        return amount < 1
                ? Optional.empty()
                : Optional.of(new ShopOrder.Due(amount, row.getString(5), instant(row, 6)));
    }

    private static Optional<Instant> instant(ResultSet row, int column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, LocalDateTime.class)).map(at -> at.toInstant(ZoneOffset.UTC));
    }

    @Override
    public Map<String, Elsewhere> elsewhere(String source, Collection<String> orders) {
        return transactor.read("orders paid elsewhere", session -> {
            Map<String, Elsewhere> found = new HashMap<>();
            Row.Handler keepEarliest = row -> found.merge(
                    row.text("order_id"),
                    new Elsewhere(row.text("account"), row.text("txn"), row.getLong("first_task")),
                    BinaryOperator.minBy(Comparator.comparingLong(Elsewhere::task)));
            AccountKeys.forEach(session, ELSEWHERE, source, orders, keepEarliest);
            if (!DayTasks.isHistoryEntered(session)) {
                AccountKeys.forEach(session, ELSEWHERE_IN_HISTORY, source, orders, keepEarliest);
            }
            return found;
        });
    }
}
