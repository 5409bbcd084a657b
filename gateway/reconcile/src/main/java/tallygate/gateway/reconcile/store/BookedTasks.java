package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.LongIds;

/**
 * Reads the rows of {@code async_task} that {@link Bookings} needs to compare the ledger with a statement: the task
 * that delivers an entry, for the state of that delivery, and the tasks of an order whose events have no effect key.
 * Each is returned as a {@link LocalPayment} without an effect.
 */
final class BookedTasks {
    static final Comparator<LocalPayment> OLDEST_FIRST =
            Comparator.comparingLong(task -> task.id().value());

    private static final String COLUMNS =
            "SELECT id, endpoint, biz_id, provider_txn_id, amount_minor, currency, status, overlong FROM async_task";
    private static final MultiRowSql BY_ID = MultiRowSql.of(COLUMNS + " FORCE INDEX (PRIMARY) WHERE id IN ((…))", "?");
    private static final MultiRowSql WITHOUT_EFFECT = MultiRowSql.of(
            COLUMNS + " FORCE INDEX (k_biz) WHERE source = ? AND biz_id IN ((…)) AND effect_key IS NULL"
                    + " AND payment_flags & {flag.voided} = 0",
            "?");

    private static final MultiRowSql WITHHELD = MultiRowSql.of(
            "SELECT id FROM async_task FORCE INDEX (PRIMARY) WHERE id IN ((…))"
                    + " AND payment_flags & {flag.ignored} <> 0 AND payment_flags & {flag.original_format} <> 0"
                    + " AND payment_flags & {flag.not_selected} = 0",
            "?");

    private BookedTasks() {}

    /** A refused delivery that the shop can do without, as {@link UnwantedEvents} decides, counts as finished. */
    static Map<TaskId, LocalPayment> byIds(JdbcSession session, Collection<TaskId> ids) throws SQLException {
        List<LocalPayment> tasks = Batches.list(session, BY_ID, ids, BookedTasks::task);
        Set<TaskId> unwanted = new UnwantedEvents(session)
                .among(tasks.stream()
                        .filter(task -> !task.isFinished())
                        .map(LocalPayment::id)
                        .toList());
        return tasks.stream()
                .collect(Collectors.toMap(
                        LocalPayment::id, task -> unwanted.contains(task.id()) ? task.asFinished() : task));
    }

    /** Those of the tasks that a route with {@code format: original} leaves out. */
    static List<TaskId> withheldFromPlugin(JdbcSession session, Collection<TaskId> ids) throws SQLException {
        return Batches.list(session, WITHHELD, ids, row -> new TaskId(row.getLong("id")));
    }

    static List<LocalPayment> withoutEffect(JdbcSession session, String source, Collection<String> orders)
            throws SQLException {
        return Batches.list(
                session, WITHOUT_EFFECT, IdColumns.columns(orders), BookedTasks::task, IdColumns.column(source));
    }

    private static LocalPayment task(Row row) throws SQLException {
        return new LocalPayment(
                new TaskId(row.getLong("id")),
                row.getString("endpoint"),
                LongIds.text(row, "biz_id"),
                "",
                LongIds.text(row, "provider_txn_id"),
                row.optionalLong("amount_minor"),
                row.getString("currency"),
                TaskStatus.of(row.getInt("status")),
                false,
                false,
                Optional.empty(),
                LocalPayment.Evidence.EVENT);
    }
}
