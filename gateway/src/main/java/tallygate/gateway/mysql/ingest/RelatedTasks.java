package tallygate.gateway.mysql.ingest;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.RelatedEvent;

/** Finds the events that a route gets about the same object, payment or order as a given one. */
public final class RelatedTasks {
    /** The latest ones are enough, and a customer that stands in for an order can have very many. */
    private static final String FIND = """
        SELECT id, provider_txn_id, occurred_at, remote_address LIKE 'recovered:%%' AS is_copy, payment_flags, payment_facts
        FROM async_task FORCE INDEX (%s)
        WHERE %s = ? AND source = ? AND occurred_at IS NOT NULL AND payment_flags & {flag.ignored} = 0
          AND NOT (status = {task.pending} AND wait_reason = {wait.held})
        ORDER BY id DESC LIMIT 100
        """;

    private RelatedTasks() {}

    /** @param source the route's scope of event ids */
    public static List<RelatedEvent> of(JdbcSession session, String source, PaymentEvent event, PaymentInfo payment)
            throws SQLException {
        List<RelatedEvent> related =
                new ArrayList<>(find(session, FIND.formatted("k_biz", "biz_id"), event.bizId(), source));
        for (String id : Stream.concat(Stream.of(event.providerTxnId()), payment.ids().stream())
                .distinct()
                .toList()) {
            related.addAll(find(session, FIND.formatted("k_txn", "provider_txn_id"), id, source));
            related.addAll(find(session, FIND.formatted("k_payment", "payment_ref"), id, source));
        }
        return related;
    }

    private static List<RelatedEvent> find(JdbcSession session, String sql, String key, String source)
            throws SQLException {
        return key.isEmpty()
                ? List.of()
                : session.prepare(sql, IdColumns.column(key), IdColumns.column(source))
                        .list(RelatedTasks::read);
    }

    private static RelatedEvent read(Row row) throws SQLException {
        PaymentInfo.Ledger ledger = PaymentColumns.read(row).ledger();
        return new RelatedEvent(
                row.taskId("id"),
                row.text("provider_txn_id"),
                row.instant("occurred_at"),
                ledger.effect(),
                ledger.announcement().direction(),
                row.getBoolean("is_copy"));
    }
}
