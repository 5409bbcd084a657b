package tallygate.gateway.mysql.reconcile;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;

/**
 * Selects the tasks that can belong to a day, in slices that stay within the statement timeout: those stored during it, and of
 * the later ones only those that the ledger, the statement or their unfinished state point to.
 */
final class DayTasks {
    /** Allows for clock skew between provider and gateway. */
    private static final Duration MARGIN = Duration.ofHours(1);

    private static final int ID_SHIFT = 22;
    private static final int PAGE = 5_000;

    private static final String HISTORY_ENTERED = "SELECT is_complete FROM ledger_history";
    private static final String ENTRIES = """
        SELECT occurred_at, effect_key, account, task_id, corrects, delta_minor, currency, is_test FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < ? AND (occurred_at > ? OR effect_key > ?)
         ORDER BY occurred_at, effect_key LIMIT %d
        """.formatted(PAGE);
    private static final String UNFINISHED =
            "SELECT t.id FROM async_task t WHERE t.status = ? AND t.id > ? AND " + CertificateSql.IN_DAY;
    private static final String LISTED =
            "SELECT task_id FROM statement_row FORCE INDEX (PRIMARY) WHERE file_id = ? AND line > ? AND line <= ? AND"
                    + " task_id > ?";

    /** A query whose condition {@code (…)} selects a slice. */
    record Query(String byRange, MultiRowSql byIds) {
        static Query of(String sql) {
            return new Query(
                    sql.replace("(…)", "t.id > ? AND t.id <= ?"),
                    MultiRowSql.of(sql.replace("(…)", "t.id IN ((…))"), "?"));
        }
    }

    interface Slice {
        Params prepare(JdbcSession session, Query query) throws SQLException;
    }

    /** The sum of the entries that correct an effect. */
    record Correction(String currency, long deltaMinor) {}

    private final List<Slice> slices = new ArrayList<>();
    private final Map<String, Correction> corrections = new HashMap<>();

    private DayTasks() {}

    List<Slice> slices() {
        return slices;
    }

    /** By effect key without the account. */
    Map<String, Correction> corrections() {
        return corrections;
    }

    /** @param files whose matched tasks are included */
    static DayTasks of(JdbcSession session, String source, StatementFormat.Day day, Collection<Long> files)
            throws SQLException {
        DayTasks tasks = new DayTasks();
        // Until the history of an earlier version is entered, the ledger does not point to every late task.
        boolean isEntered = DayCounts.list(session.prepare(HISTORY_ENTERED), row -> row.getBoolean("is_complete"))
                .contains(true);
        long last = isEntered ? firstIdAt(day.to().plus(MARGIN)) : Long.MAX_VALUE;
        for (DayCounts.Range range : DayCounts.ranges(
                firstIdAt(day.from().minus(MARGIN)), last, () -> session.prepare(CertificateSql.TASK_RANGE_END))) {
            tasks.slices.add((on, query) ->
                    on.prepare(query.byRange()).add(range.after()).add(range.last()));
        }
        LongStream.Builder late = LongStream.builder();
        tasks.readEntries(session, source, day, late);
        for (TaskStatus status : List.of(TaskStatus.PENDING, TaskStatus.PROCESSING, TaskStatus.FAILED)) {
            DayCounts.list(
                            DayCounts.bind(
                                    session.prepare(UNFINISHED)
                                            .add(status.code())
                                            .add(last),
                                    source,
                                    day),
                            row -> row.getLong("id"))
                    .forEach(late::add);
        }
        for (long file : files) {
            for (DayCounts.Range range : DayCounts.rowRanges(session, file)) {
                DayCounts.list(
                                session.prepare(LISTED)
                                        .add(file)
                                        .add(range.after())
                                        .add(range.last())
                                        .add(last),
                                row -> row.getLong("task_id"))
                        .forEach(late::add);
            }
        }
        long[] ids = late.build().filter(id -> id > last).sorted().distinct().toArray();
        for (int from = 0; from < ids.length; from += MultiRowSql.MAX) {
            long[] slice =
                    MultiRowSql.padded(Arrays.copyOfRange(ids, from, Math.min(ids.length, from + MultiRowSql.MAX)));
            tasks.slices.add((on, query) -> {
                Params params = on.prepare(query.byIds().exactly(slice.length));
                for (long id : slice) {
                    params.add(id);
                }
                return params;
            });
        }
        return tasks;
    }

    private void readEntries(JdbcSession session, String source, StatementFormat.Day day, LongStream.Builder tasks)
            throws SQLException {
        Instant time = day.from().minus(MARGIN);
        byte[] key = new byte[0];
        for (int read = PAGE; read == PAGE; ) {
            read = 0;
            try (ResultSet rows = session.prepare(ENTRIES)
                    .add(time)
                    .add(day.to().plus(MARGIN))
                    .add(time)
                    .add(key)
                    .query()) {
                for (; rows.next(); read++) {
                    time = Params.instant(rows, rows.findColumn("occurred_at"));
                    key = rows.getBytes("effect_key");
                    if (DiscrepancyRows.text(rows, "account").equals(source)) {
                        tasks.add(rows.getLong("task_id"));
                        if (rows.getBytes("corrects") != null && day.contains(time) && !rows.getBoolean("is_test")) {
                            corrections.merge(
                                    DiscrepancyRows.text(rows, "corrects")
                                            .replaceFirst("^" + Pattern.quote(source + ":"), ""),
                                    new Correction(rows.getString("currency"), rows.getLong("delta_minor")),
                                    (one, other) ->
                                            new Correction(one.currency(), one.deltaMinor() + other.deltaMinor()));
                        }
                    }
                }
            }
        }
    }

    /** Whether an operator's correction has taken back all that the task booked. */
    boolean isVoided(LocalPayment task) {
        Correction correction = corrections.get(task.effect());
        return correction != null
                && EffectKey.parse(task.effect()).sign() * task.amountMinor().orElse(0) + correction.deltaMinor() == 0;
    }

    /** Task ids grow with time. */
    static long firstIdAt(Instant time) {
        return Math.max(0, time.toEpochMilli() - TaskIds.EPOCH_MILLIS) << ID_SHIFT;
    }
}
