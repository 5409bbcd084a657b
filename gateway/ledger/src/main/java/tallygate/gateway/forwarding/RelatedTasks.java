package tallygate.gateway.forwarding;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.TaskOrderingSql;

/**
 * Reads the events that a route gets about the same object, payment or order as a given one, so that the caller can
 * tell whether a newer event has outdated it. Events without a provider's time cannot be compared, and are left out.
 */
public final class RelatedTasks {
    private static final String SELECT = """
        SELECT id, source, biz_id, event_type, provider_txn_id, occurred_at, created_at, payment_flags, payment_facts,
               LEFT(remote_address, 10) = 'recovered:' AS is_copy, amount_minor IS NOT NULL AS has_amount,
               status IN ({task.processing}, {task.success}) AND attempts > 0 AS is_sent, %s AS is_refused
          FROM async_task o
        """.formatted(TaskOrderingSql.IS_REFUSED);

    private static final String BY_ID = SELECT + " WHERE id = ? AND occurred_at IS NOT NULL";

    /** The latest ones are enough, and a customer that stands in for an order can have very many. */
    private static final String FIND = SELECT + """
        FORCE INDEX (%s)
        WHERE %s = ? AND source = ? AND occurred_at IS NOT NULL AND payment_flags & {flag.ignored} = 0
          AND NOT (status = {task.pending} AND wait_reason = {wait.held})
        ORDER BY id DESC LIMIT 100
        """;

    private static final String BY_ORDER = FIND.formatted("k_biz", "biz_id");
    private static final String BY_OBJECT = FIND.formatted("k_txn", "provider_txn_id");
    private static final String BY_PAYMENT = FIND.formatted("k_payment", "payment_ref");

    private static final MultiRowSql AMONG = MultiRowSql.of(SELECT + """
        FORCE INDEX (PRIMARY)
        WHERE source = ? AND occurred_at IS NOT NULL AND payment_flags & {flag.ignored} = 0 AND id IN ((…))
        """, "?");

    private RelatedTasks() {}

    /** @param source the value of column {@code source}: the account, with the route if that is an additional one */
    public static List<RelatedTask> of(
            JdbcSession session, String source, String order, String object, PaymentInfo payment) throws SQLException {
        List<RelatedTask> related = new ArrayList<>(find(session, BY_ORDER, order, source));
        for (String id : Stream.concat(Stream.of(object), payment.ids().stream())
                .distinct()
                .toList()) {
            related.addAll(find(session, BY_OBJECT, id, source));
            related.addAll(find(session, BY_PAYMENT, id, source));
        }
        return related;
    }

    /** A stored task with the events that are related to it, and where to look for more. */
    public record WithRelated(RelatedTask task, String source, List<RelatedTask> related) {}

    /**
     * Empty if the task has no time to compare.
     *
     * @param subscription whose own events count too; empty for none
     */
    public static Optional<WithRelated> of(JdbcSession session, TaskId task, String subscription) throws SQLException {
        return session.prepare(BY_ID, task).first(row -> {
            String source = row.text("source");
            List<RelatedTask> related = new ArrayList<>(find(session, BY_OBJECT, subscription, source));
            related.addAll(
                    of(session, source, row.text("biz_id"), row.text("provider_txn_id"), PaymentColumns.read(row)));
            return new WithRelated(read(row), source, related);
        });
    }

    /** Reads those of the tasks that have this {@code source} and a provider's time. */
    public static List<RelatedTask> among(JdbcSession session, String source, Collection<TaskId> tasks)
            throws SQLException {
        return Batches.list(session, AMONG, tasks, RelatedTasks::read, IdColumns.column(source));
    }

    private static List<RelatedTask> find(JdbcSession session, String sql, String key, String source)
            throws SQLException {
        return key.isEmpty()
                ? List.of()
                : session.prepare(sql, IdColumns.column(key), IdColumns.column(source))
                        .list(RelatedTasks::read);
    }

    private static RelatedTask read(Row row) throws SQLException {
        PaymentInfo.Ledger ledger = PaymentColumns.read(row).ledger();
        var event = new RelatedEvent(
                row.getString("event_type"),
                row.text("provider_txn_id"),
                row.instant("occurred_at"),
                ledger.effect(),
                ledger.announcement().direction(),
                row.getBoolean("is_copy"));
        return new RelatedTask(
                new Arrival(row.instant("created_at"), new TaskId(row.getLong("id"))),
                event,
                row.getBoolean("has_amount"),
                row.getBoolean("is_sent"),
                row.getBoolean("is_refused"));
    }
}
