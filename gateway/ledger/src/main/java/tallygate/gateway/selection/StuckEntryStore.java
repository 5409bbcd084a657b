package tallygate.gateway.selection;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.forwarding.StaleSignatures;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.FullRefunds;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.payment.store.GapReports;
import tallygate.gateway.payment.store.OrderPayments;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.TaskStates;

/**
 * The SQL of {@link StuckEntriesJob}. An entry is <em>stuck</em> if its money is in the ledger but cannot reach the shop,
 * for example because it names no order or no route selects it.
 *
 * <p>{@link #scan} finds candidates among the new tasks, and keeps its position in a row of {@code retention_mark}. The job
 * then {@linkplain #watch watches} each stuck entry in table {@code stuck_entry}, with the discrepancy that reports it.
 * {@link #next} returns them in turn, until the job can {@linkplain #release release} or {@linkplain #forget forget} them.
 * Deliveries that went out with an outdated signature are watched in the same table; see {@link StaleSignatures}.
 *
 * <p>Every method may throw {@link tallygate.gateway.runtime.StoreException}.
 */
public final class StuckEntryStore implements StaleSignatures {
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

    private static final String CANDIDATES = """
        SELECT id FROM async_task FORCE INDEX (PRIMARY)
        WHERE id > ? AND id <= ?
          AND (payment_flags & {flag.awaits_booking} <> 0
            OR effect_key IS NOT NULL AND (biz_id = '' OR payment_flags & ({flag.ignored} | {flag.reconstructed}) <> 0))
        ORDER BY id
        """;

    /** A held task is due in 200 years, so this reads only the end of each lane. */
    private static final String HELD_COPIES = """
        SELECT id FROM async_task FORCE INDEX (k_due)
        WHERE status = {task.pending} AND lane = ? AND next_retry_time > UTC_TIMESTAMP(3) + INTERVAL 100 YEAR
          AND wait_reason = {wait.held} AND payment_flags & {flag.reconstructed} <> 0
        """;

    private static final String NEXT =
            "SELECT effect_key, task_id, discrepancy_id FROM stuck_entry ORDER BY checked_at LIMIT 50";
    private static final String CHECKED = "UPDATE stuck_entry SET checked_at = UTC_TIMESTAMP(3) WHERE effect_key = ?";
    private static final String FORGET = "DELETE FROM stuck_entry WHERE effect_key = ?";

    private static final String WATCH = """
        INSERT INTO stuck_entry (effect_key, task_id, discrepancy_id, delta_minor, currency, checked_at)
        VALUES (?, ?, ?, ?, ?, UTC_TIMESTAMP(3))
        ON DUPLICATE KEY UPDATE delta_minor = IF(discrepancy_id = 0, VALUES(delta_minor), delta_minor),
                                currency = IF(discrepancy_id = 0, VALUES(currency), currency),
                                discrepancy_id = IF(discrepancy_id = 0, VALUES(discrepancy_id), discrepancy_id)
        """;

    private static final String TOTALS = """
        SELECT COUNT(*) AS entries, SUM(delta_minor) AS total, currency FROM stuck_entry
        WHERE discrepancy_id = ? GROUP BY currency ORDER BY currency
        """;

    private static final String ORDERS = """
        SELECT t.biz_id FROM stuck_entry s JOIN async_task t ON t.id = s.task_id
        WHERE s.discrepancy_id = ? AND t.biz_id <> '' GROUP BY t.biz_id ORDER BY MIN(t.id) LIMIT ?
        """;
    private static final String REFUND_WEBHOOKS = """
        SELECT 1 FROM (SELECT endpoint, biz_type, effect_key, remote_address FROM async_task ORDER BY id DESC LIMIT 20000) latest
        WHERE endpoint = ? AND (biz_type = 'refund' OR effect_key LIKE '%:refunded:%')
          AND remote_address <> '' AND remote_address NOT LIKE 'recovered:%'
        LIMIT 1
        """;

    /** Under any other key, the entry counts as free at its next check, which also updates its report. */
    private static final String END_STALE = """
        UPDATE stuck_entry SET effect_key = CONCAT('ended:', task_id, ':', UUID()), checked_at = '1970-01-02' WHERE effect_key = ?
        """;

    private static final String DIGEST = "SELECT content_digest FROM async_task WHERE id = ?";

    /**
     * An entry that is watched.
     *
     * @param key the entry's effect key, or a stand-in while its task waits to be booked
     * @param discrepancy the report that covers it; 0 for none
     */
    public record Watched(String key, TaskId task, long discrepancy) {
        private static final String STALE = "stale:";

        /** Stands for a delivery in {@link StaleSignatures}. */
        public static Watched stale(TaskId task) {
            return new Watched(STALE + task, task, 0);
        }

        boolean isStale() {
            return key.startsWith(STALE);
        }
    }

    /** What a report covers, in one currency. */
    public record Total(long entries, Money amount) {}

    private record Window(long after, long upTo, long tasks) {}

    private final Transactor database;
    private final AdminStore tasks;
    private final DiscrepancyStore discrepancies;

    public StuckEntryStore(Transactor database, AdminStore tasks, DiscrepancyStore discrepancies) {
        this.database = database;
        this.tasks = tasks;
        this.discrepancies = discrepancies;
    }

    /**
     * Hands over the next tasks that are ignored, recovered or have no order although they carry an entry, or that wait
     * to be booked. The first call on a database starts at its own time, so that the tasks of earlier versions are left
     * alone.
     *
     * @return whether there may be more
     */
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
            database.list(
                            "find stuck tasks",
                            row -> new TaskId(row.getLong("id")),
                            CANDIDATES,
                            window.after(),
                            window.upTo())
                    .forEach(examine);
            database.update("advance scan of new tasks", ADVANCE, window.upTo());
        }
        return window.tasks() == SCAN_ROWS;
    }

    private record Position(Instant now, long lastId) {}

    /** The recovered copies that are held, oldest first. */
    public List<TaskId> heldCopies() {
        return database.read("find held copies", session -> {
            List<TaskId> held = new ArrayList<>();
            for (LaneIds.Lane lane : LaneIds.all(session)) {
                held.addAll(session.prepare(HELD_COPIES, lane.number()).list(row -> new TaskId(row.getLong("id"))));
            }
            held.sort(Comparator.comparingLong(TaskId::value));
            return held;
        });
    }

    /** Those that were checked longest ago. They count as checked now. */
    public List<Watched> next() {
        List<Watched> next = database.list(
                "find stuck entries",
                row -> new Watched(
                        row.text("effect_key"), new TaskId(row.getLong("task_id")), row.getLong("discrepancy_id")),
                NEXT);
        next.forEach(entry -> database.update("check stuck entry", CHECKED, column(entry)));
        return next;
    }

    /** Changes nothing if a report covers the entry already. */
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

    public void forget(Watched entry) {
        database.update("forget stuck entry", FORGET, column(entry));
    }

    /** A key that was read is the column's own value, so it is not encoded again. */
    private static byte[] column(Watched entry) {
        return entry.key().getBytes(StandardCharsets.UTF_8);
    }

    public List<Total> totals(long discrepancy) {
        return database.list(
                "sum stuck entries",
                row -> new Total(row.getLong("entries"), new Money(row.getLong("total"), row.getString("currency"))),
                TOTALS,
                discrepancy);
    }

    /** The orders of a report's oldest entries. */
    public List<String> orders(long discrepancy, int limit) {
        return database.list("list stuck orders", row -> row.text("biz_id"), ORDERS, discrepancy, limit);
    }

    /** Whether the provider has sent the endpoint a webhook about a refund, among the latest tasks. */
    public boolean hasHadRefundWebhooks(String endpoint) {
        return database.exists("find refund webhook", REFUND_WEBHOOKS, endpoint);
    }

    @Override
    public void add(TaskId task) {
        watch(Watched.stale(task), new Money(0, ""));
    }

    @Override
    public void remove(TaskId task, String account) {
        database.update("end stale signature", END_STALE, column(Watched.stale(task)));
        // Before 0.9.0, each delivery had a report of its own.
        discrepancies.explain(
                account,
                task.toString(),
                DiscrepancyKind.SIGNATURE_STALE.code(),
                Sentence.of("outcome.note.shop-has-it"));
    }

    /** The digest by which a redelivery of the task's event is recognised. */
    public Optional<byte[]> digest(TaskId task) {
        return database.first("read digest", row -> row.getBytes("content_digest"), DIGEST, task);
    }

    /** Releases a held task, as an operator would, with an audit entry. Returns whether it did. */
    public boolean release(TaskId task) {
        return tasks.release(task, TaskStates.LEDGER, Sentence.of("outcome.note.route-takes-it"))
                instanceof ChangeResult.Made;
    }

    /** Books a held copy without forwarding it, with an audit entry. Returns whether it did. */
    public boolean releaseUnsent(TaskId task) {
        return tasks.releaseUnsent(task, TaskStates.LEDGER, Sentence.of("outcome.note.copy-unsent"))
                instanceof ChangeResult.Made;
    }

    /** Gives the task's payment an order, as an operator would, with an audit entry. Returns whether it did. */
    public boolean assign(TaskId task, String order) {
        return database.transaction("assign order", session -> {
            boolean isRecorded = Corrections.record(session, task, new Correction.Assign(order));
            if (isRecorded) {
                AuditSql.write(
                        session,
                        TaskStates.LEDGER,
                        new AuditSql.Entry(
                                "order-assign",
                                "task",
                                task.toString(),
                                "",
                                "order=" + order,
                                Sentence.of("outcome.note.order-named")));
            }
            return isRecorded;
        });
    }

    /** The facts of the other payments and refunds of this payment's order. */
    public List<List<Fact>> othersOfOrder(Payment payment) {
        List<String> orders = FullRefunds.orders(payment.facts());
        List<Payment> others =
                database.read("read payments of order", session -> OrderPayments.beside(session, payment, orders));
        return others.stream().map(Payment::facts).toList();
    }
}
