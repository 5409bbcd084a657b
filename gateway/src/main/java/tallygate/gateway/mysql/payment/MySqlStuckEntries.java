package tallygate.gateway.mysql.payment;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.task.AdminSql;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.GapReports;
import tallygate.gateway.selection.StuckEntryStore;
import tallygate.gateway.task.AdminStore;
import tallygate.gateway.task.ChangeResult;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/** The {@code stuck_entry} table. A row of {@code retention_mark} holds the position of the scan. */
public final class MySqlStuckEntries implements StuckEntryStore {
    private static final int SCAN_ROWS = 5_000;

    private static final String POSITION = """
        SELECT UTC_TIMESTAMP(3) AS now, (SELECT last_id FROM retention_mark WHERE name = 'stuck-entries') AS last_id
        """;

    private static final String ADVANCE = """
        INSERT INTO retention_mark (name, last_id) VALUES ('stuck-entries', ?)
        ON DUPLICATE KEY UPDATE last_id = GREATEST(last_id, VALUES(last_id))
        """;

    private static final String WINDOW = """
        SELECT MAX(id) AS last_id, COUNT(*) AS tasks
        FROM (SELECT id FROM async_task FORCE INDEX (PRIMARY) WHERE id > ? AND id < ? ORDER BY id LIMIT ?) part
        """;

    private static final String SUSPECTS = """
        SELECT id FROM async_task FORCE INDEX (PRIMARY)
        WHERE id > ? AND id <= ?
          AND (payment_flags & {flag.awaits_booking} <> 0
            OR effect_key IS NOT NULL AND (biz_id = '' OR payment_flags & {flag.ignored} <> 0))
        ORDER BY id
        """;

    /** A held task is due in 200 years, so this reads only the end of each lane. */
    private static final String HELD_COPIES = """
        SELECT id FROM async_task FORCE INDEX (k_due)
        WHERE status = {task.pending} AND lane = ? AND next_retry_time > UTC_TIMESTAMP(3) + INTERVAL 100 YEAR
          AND wait_reason = {wait.held} AND payment_flags & {flag.reconstructed} <> 0
        """;

    /** The task is a member of its payment already, and so must keep its route's scope, as after {@code select}. */
    private static final String IGNORE_HELD = """
        UPDATE async_task SET payment_flags = payment_flags | {flag.ignored} | {flag.not_selected}, last_error = NULL
        WHERE id = ? AND status = {task.pending} AND wait_reason = {wait.held} AND last_error = ?
        """;

    private static final String NEXT =
            "SELECT effect_key, task_id, discrepancy_id FROM stuck_entry ORDER BY checked_at LIMIT 50";
    private static final String CHECKED = "UPDATE stuck_entry SET checked_at = UTC_TIMESTAMP(3) WHERE effect_key = ?";
    private static final String FORGET = "DELETE FROM stuck_entry WHERE effect_key = ?";

    private static final String WATCH = """
        INSERT INTO stuck_entry (effect_key, task_id, discrepancy_id, delta_minor, currency, checked_at)
        VALUES (?, ?, ?, ?, ?, UTC_TIMESTAMP(3))
        ON DUPLICATE KEY UPDATE task_id = task_id
        """;

    private static final String TOTALS = """
        SELECT COUNT(*) AS entries, SUM(delta_minor) AS total, currency FROM stuck_entry
        WHERE discrepancy_id = ? GROUP BY currency ORDER BY currency
        """;

    private static final String DIGEST = "SELECT content_digest FROM async_task WHERE id = ?";

    private record Window(long after, long upTo, long tasks) {}

    private final Transactor database;
    private final AdminStore tasks;

    public MySqlStuckEntries(Transactor database, AdminStore tasks) {
        this.database = database;
        this.tasks = tasks;
    }

    @Override
    public boolean scan(Consumer<TaskId> examine) {
        Window window = database.autocommit("find new tasks", session -> {
            var position =
                    session.prepare(POSITION).one(row -> new Position(row.instant("now"), row.getLong("last_id")));
            if (position.lastId() == 0) {
                session.update(ADVANCE, TaskIds.firstOf(position.now()) - 1);
                return new Window(0, 0, 0);
            }
            return session.prepare(
                            WINDOW,
                            position.lastId(),
                            TaskIds.firstOf(position.now().minus(GapReports.GRACE)),
                            SCAN_ROWS)
                    .one(row -> new Window(position.lastId(), row.getLong("last_id"), row.getLong("tasks")));
        });
        if (window.tasks() > 0) {
            database.list("find stuck tasks", row -> row.taskId("id"), SUSPECTS, window.after(), window.upTo())
                    .forEach(examine);
            database.update("advance scan of new tasks", ADVANCE, window.upTo());
        }
        return window.tasks() == SCAN_ROWS;
    }

    private record Position(Instant now, long lastId) {}

    @Override
    public List<TaskId> heldCopies() {
        return database.read("find held copies", session -> {
            List<TaskId> held = new ArrayList<>();
            for (LaneIds.Lane lane : LaneIds.all(session)) {
                held.addAll(session.prepare(HELD_COPIES, lane.number()).list(row -> row.taskId("id")));
            }
            held.sort(Comparator.comparingLong(TaskId::value));
            return held;
        });
    }

    @Override
    public List<Watched> next() {
        List<Watched> next = database.list(
                "find stuck entries",
                row -> new Watched(row.text("effect_key"), row.taskId("task_id"), row.getLong("discrepancy_id")),
                NEXT);
        next.forEach(entry -> database.update("check stuck entry", CHECKED, column(entry)));
        return next;
    }

    @Override
    public void watch(Watched entry, Money amount) {
        database.update(
                "watch stuck entry",
                WATCH,
                IdColumns.column(entry.key()),
                entry.task(),
                entry.discrepancy(),
                amount.minor(),
                amount.currency());
    }

    @Override
    public void forget(Watched entry) {
        database.update("forget stuck entry", FORGET, column(entry));
    }

    /** A key that was read is the column's own value, so it is not encoded again. */
    private static byte[] column(Watched entry) {
        return entry.key().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<Total> totals(long discrepancy) {
        return database.list(
                "sum stuck entries",
                row -> new Total(row.getLong("entries"), new Money(row.getLong("total"), row.getString("currency"))),
                TOTALS,
                discrepancy);
    }

    @Override
    public Optional<byte[]> digest(TaskId task) {
        return database.first("read digest", row -> row.getBytes("content_digest"), DIGEST, task);
    }

    @Override
    public boolean release(TaskId task) {
        return tasks.release(task, TaskUpdates.LEDGER, "its route takes it now") instanceof ChangeResult.Made;
    }

    @Override
    public boolean releaseAsIgnored(TaskId task, String hold) {
        return database.transaction("release copy as ignored", session -> {
            if (session.prepare(AdminSql.SUSPECT, task).exists() || session.update(IGNORE_HELD, task, hold) == 0) {
                return false;
            }
            if (session.update(AdminSql.RELEASE, task) != 1) {
                throw new IllegalStateException("task " + task + " changed under its lock, rolled back");
            }
            AuditSql.write(
                    session,
                    TaskUpdates.LEDGER,
                    new AuditSql.Entry(
                            "task-release",
                            "task",
                            task.toString(),
                            "held",
                            "ignored",
                            "booked and not forwarded, because the provider need not notify it"));
            return true;
        });
    }

    @Override
    public boolean assign(TaskId task, String order) {
        return database.transaction("assign order", session -> {
            boolean isRecorded = Corrections.record(session, task, new Correction.Assign(order));
            if (isRecorded) {
                AuditSql.write(
                        session,
                        TaskUpdates.LEDGER,
                        new AuditSql.Entry(
                                "order-assign",
                                "task",
                                task.toString(),
                                "",
                                "order=" + order,
                                "order-field names its order now"));
            }
            return isRecorded;
        });
    }
}
