package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.reconcile.DayTotals.TaskTotal;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;

/**
 * Counts an account's tasks of one statement day by endpoint and state. An unfinished task keeps the day incomplete.
 *
 * <p>A task belongs to the day on which its event occurred, but its id tells when it was stored. So this class scans
 * the ids of that day, in slices that stay within the statement timeout. Of the tasks that were stored later, such as a
 * payment that was recovered next morning, it adds those that carry a ledger entry of the day or are unfinished.
 */
final class DayTasks {
    /** Allows for clock skew between provider and gateway. */
    private static final Duration MARGIN = Duration.ofHours(1);

    private static final int PAGE = 5_000;

    private static final String ENTRIES = """
        SELECT occurred_at, effect_key, IF(account = ?, task_id, 0) AS own_task FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE (occurred_at > ? OR occurred_at = ? AND effect_key > ?) AND occurred_at < ?
         ORDER BY occurred_at, effect_key
         LIMIT %d
        """.formatted(PAGE);

    private static final String UNFINISHED =
            "SELECT t.id FROM async_task t WHERE t.status = ? AND t.id > ? AND " + CertificateSql.IN_DAY;

    private static final String BY_RANGE = CertificateSql.TASK_TOTALS.replace("(…)", "t.id > ? AND t.id <= ?");
    private static final MultiRowSql BY_IDS =
            MultiRowSql.of(CertificateSql.TASK_TOTALS.replace("(…)", "t.id IN ((…))"), "?");

    private record Scanned(Instant time, byte[] key, long task) {}

    /**
     * @param triedOriginal an unfinished delivery to a plugin is counted alone, since the shop may have no use for it
     */
    private record Counted(TaskTotal total, Optional<TaskId> triedOriginal) {}

    private DayTasks() {}

    static List<TaskTotal> totals(JdbcSession session, String source, StatementFormat.Day day) throws SQLException {
        byte[] account = IdColumns.column(source);
        long last = TaskIds.firstOf(day.to().plus(MARGIN));
        List<Counted> totals = new ArrayList<>();
        for (DayCounts.Range range : DayCounts.ranges(
                session, TaskIds.firstOf(day.from().minus(MARGIN)), last, CertificateSql.TASK_RANGE_END)) {
            totals.addAll(session.prepare(BY_RANGE, range.after(), range.last(), account, day.from(), day.to())
                    .list(DayTasks::counted));
        }
        LongStream.Builder late = LongStream.builder();
        addCarriers(session, account, day, last, late);
        for (TaskStatus status : List.of(TaskStatus.PENDING, TaskStatus.PROCESSING, TaskStatus.FAILED)) {
            session.prepare(UNFINISHED, status.code(), last, account, day.from(), day.to())
                    .forEach(row -> late.add(row.getLong("id")));
        }
        for (List<Long> ids :
                Batches.parts(late.build().sorted().distinct().boxed().toList())) {
            totals.addAll(session.prepare(BY_IDS.exactly(ids.size()), ids.toArray())
                    .addAll(account, day.from(), day.to())
                    .list(DayTasks::counted));
        }
        Set<TaskId> unwanted = new UnwantedEvents(session)
                .among(totals.stream()
                        .flatMap(counted -> counted.triedOriginal().stream())
                        .toList());
        return totals.stream()
                .map(counted ->
                        counted.triedOriginal().filter(unwanted::contains).isPresent()
                                ? new TaskTotal(
                                        counted.total().endpoint(),
                                        "unwanted",
                                        false,
                                        counted.total().isRecovered(),
                                        1)
                                : counted.total())
                .toList();
    }

    private static Counted counted(Row row) throws SQLException {
        return new Counted(total(row), row.optionalId("tried_original", TaskId::new));
    }

    private static TaskTotal total(Row row) throws SQLException {
        return new TaskTotal(
                row.getString("endpoint"),
                row.getString("state"),
                row.getBoolean("linked"),
                row.getBoolean("recovered"),
                row.getLong("tasks"));
    }

    private static void addCarriers(
            JdbcSession session, byte[] account, StatementFormat.Day day, long after, LongStream.Builder tasks)
            throws SQLException {
        var last = new Scanned(day.from().minus(MARGIN), new byte[0], 0);
        for (int read = PAGE; read == PAGE; ) {
            List<Scanned> page = session.prepare(
                            ENTRIES,
                            account,
                            last.time(),
                            last.time(),
                            last.key(),
                            day.to().plus(MARGIN))
                    .list(row -> new Scanned(
                            row.instant("occurred_at"), row.getBytes("effect_key"), row.getLong("own_task")));
            page.stream().mapToLong(Scanned::task).filter(task -> task > after).forEach(tasks);
            read = page.size();
            last = page.isEmpty() ? last : page.getLast();
        }
    }
}
