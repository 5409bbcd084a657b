package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.mysql.task.LongIds;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/**
 * Writes what booking decided to {@code async_task}. Each update is guarded by the state that the decision was based
 * on.
 */
final class TaskUpdates {
    static final Actor LEDGER = new Actor("ledger", "gateway");

    /** A negative delay leaves the due time. Positional, because it runs for every event. */
    private static final MultiRowSql CHANGE = MultiRowSql.fineGrained(
            """
            UPDATE (SELECT 0 AS id, 0 AS old_state, 0 AS old_flags, 0 AS status, 0 AS lane, 0 AS delay, 0 AS wait_reason,
                           0 AS owner, 0 AS flags, CAST(NULL AS SIGNED) AS effect_of, CAST(NULL AS SIGNED) AS amount_minor,
                           CAST(NULL AS CHAR(16)) AS currency, CAST(NULL AS BINARY) AS biz_id, CAST(NULL AS BINARY) AS effect_key
                    UNION ALL (…)) m
              STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = m.id
               SET t.status = m.status, t.lane = m.lane, t.wait_reason = m.wait_reason, t.payment_flags = m.flags,
                   t.next_retry_time = IF(m.delay < 0, t.next_retry_time, UTC_TIMESTAMP(3) + INTERVAL m.delay MICROSECOND),
                   t.lease_owner = IF(m.owner = 0, t.lease_owner, m.owner), t.lease_epoch = t.lease_epoch + (m.owner <> 0),
                   t.attempts = t.attempts + (m.owner <> 0), t.effect_of = m.effect_of, t.amount_minor = m.amount_minor,
                   t.currency = m.currency, t.biz_id = m.biz_id, t.effect_key = m.effect_key, t.link_due = NULL,
                   t.padding = '', t.%s
             WHERE t.lease_epoch * 100 + t.wait_reason * 10 + t.status = m.old_state AND t.payment_flags = m.old_flags
            """.formatted(JdbcSession.TOUCH),
            "SELECT CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED),"
                    + " CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED),"
                    + " CAST(? AS SIGNED), CAST(? AS CHAR(16)), CAST(? AS BINARY), CAST(? AS BINARY)",
            " UNION ALL ");

    private static final MultiRowSql RELEASE_KEYS = byId("effect_key = NULL");
    private static final MultiRowSql BOOK_AGAIN = byId("link_due = UTC_TIMESTAMP(3)");
    private static final MultiRowSql CHECKED = byId("link_due = NULL");
    private static final MultiRowSql RECHECK = byId("link_due = UTC_TIMESTAMP(3) + INTERVAL 250000 MICROSECOND");

    /** The new epoch keeps a late result of an earlier attempt from completing the task. */
    private static final MultiRowSql REOPEN = byId("""
        retry_count = 0, crashes = 0, status_url = NULL, lease_epoch = lease_epoch + 1,
        payload_key = IF(payload IS NULL, 0, payload_key), payload = COALESCE(payload, '{}')\
        """);

    private static final String SET_ROUTE = "UPDATE async_task SET route = ? WHERE id = ?";
    private static final String SET_FACTS = "UPDATE async_task SET payment_facts = ?, payment_ref = ? WHERE id = ?";

    /** The newest line for a column comes first, because readers take the first. */
    private static final String ADD_OVERLONG =
            "UPDATE async_task SET overlong = CONCAT(?, COALESCE(overlong, '')) WHERE id = ?";

    /** Stored in the audit log and read back, so its wording must stay. */
    private static final String WITHDRAWN = "withdrawn before the receiver had applied it";

    private static final MultiRowSql CANCELLATIONS = MultiRowSql.of("""
        SELECT CAST(object_id AS SIGNED) AS task FROM audit_log FORCE INDEX (k_object)
         WHERE action = 'task-cancel' AND actor = ? AND origin = ? AND reason = ? AND object_type = 'task' AND object_id IN ((…))
        """, "?");

    /** The tasks that this node leases in the same update, to hand them to its worker. */
    record Leases(Set<TaskId> tasks, long owner, Duration duration) {
        static final Leases NONE = new Leases(Set.of(), 0, Duration.ZERO);
    }

    private final JdbcSession session;
    private final LaneIds lanes;
    private final PayloadCipher cipher;

    TaskUpdates(JdbcSession session, LaneIds lanes, PayloadCipher cipher) {
        this.session = session;
        this.lanes = lanes;
        this.cipher = cipher;
    }

    private static MultiRowSql byId(String assignments) {
        return MultiRowSql.fineGrained(
                "UPDATE async_task FORCE INDEX (PRIMARY) SET " + assignments + " WHERE id IN ((…))", "?");
    }

    /** @param mayBeEncrypted false if no payload of these tasks is encrypted */
    void apply(List<TaskChange> all, Leases leases, boolean mayBeEncrypted) throws SQLException {
        List<TaskChange> changes = new ArrayList<>(all.size());
        Map<MultiRowSql, List<TaskId>> before = new LinkedHashMap<>();
        Map<MultiRowSql, List<TaskId>> after = new LinkedHashMap<>();
        for (TaskChange change : all) {
            PaymentTask task = change.task();
            boolean keepsState = change.action() == Action.KEEP || change.action() == Action.RECHECK;
            if (keepsState
                    && change.booking().equals(task.booking())
                    && task.progress().trigger() != PaymentTask.Trigger.BOOKING_LANE) {
                add(before, CHECKED, task);
            } else {
                changes.add(change);
            }
            String oldKey = task.booking().effectKey();
            if (!oldKey.isEmpty() && !oldKey.equals(change.booking().effectKey())) {
                add(before, RELEASE_KEYS, task);
            }
            if (change.action() == Action.RECHECK || change.action() == Action.REOPEN) {
                add(after, change.action() == Action.RECHECK ? RECHECK : REOPEN, task);
            }
        }
        run(before);
        if (mayBeEncrypted) {
            new PayloadRebinder(session, cipher).rebind(changes);
        }
        if (Batches.update(session, CHANGE, changes, (to, change) -> bind(to, change, leases)) != changes.size()) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "a task changed while it was being booked");
        }
        run(after);
        for (TaskChange change : changes) {
            writeRareColumns(change);
            audit(change);
        }
    }

    private static void add(Map<MultiRowSql, List<TaskId>> statements, MultiRowSql sql, PaymentTask task) {
        statements.computeIfAbsent(sql, _ -> new ArrayList<>()).add(task.id());
    }

    private void run(Map<MultiRowSql, List<TaskId>> statements) throws SQLException {
        for (Map.Entry<MultiRowSql, List<TaskId>> statement : statements.entrySet()) {
            Batches.update(session, statement.getKey(), statement.getValue(), (to, id) -> to.add(id.value()));
        }
    }

    private void bind(Params to, TaskChange change, Leases leases) throws SQLException {
        PaymentTask task = change.task();
        PaymentTask.Progress old = task.progress();
        PaymentTask.Booking booking = change.booking();
        boolean isLeased = leases.tasks().contains(task.id());
        boolean keepsState = change.action() == Action.KEEP || change.action() == Action.RECHECK;
        WaitReason wait =
                keepsState ? old.waitReason() : change.action() == Action.WAIT ? WaitReason.EARLY : WaitReason.NONE;
        Duration delay = isLeased ? leases.duration() : change.action() == Action.WAIT ? change.delay() : Duration.ZERO;
        to.add(task.id().value())
                .add(old.epoch() * 100L
                        + old.waitReason().code() * 10L
                        + old.status().code())
                .add(task.info().flags())
                .add((isLeased ? TaskStatus.PROCESSING : status(change)).code())
                .add(lanes.of(change.route()))
                .add(keepsState ? -1 : delay.toMillis() * 1000)
                .add(wait.code())
                .add(isLeased ? leases.owner() : 0)
                .add(booking.info().flags())
                .add(booking.carrier().map(id -> OptionalLong.of(id.value())).orElse(OptionalLong.empty()))
                .add(booking.amountMinor())
                .add(booking.currency())
                .addBlob(IdColumns.column(booking.order()))
                .addBlob(booking.effectKey().isEmpty() ? null : IdColumns.column(booking.effectKey()));
    }

    private static TaskStatus status(TaskChange change) {
        return switch (change.action()) {
            case KEEP, RECHECK -> change.task().progress().status();
            case DELIVER, WAIT, REOPEN -> TaskStatus.PENDING;
            case SUPPRESS -> TaskStatus.SUCCESS;
            case IGNORE, CANCEL -> TaskStatus.COMPENSATED;
        };
    }

    private void writeRareColumns(TaskChange change) throws SQLException {
        PaymentTask task = change.task();
        PaymentTask.Booking booking = change.booking();
        var overlong = new LongIds();
        if (!booking.order().equals(task.booking().order())) {
            overlong.text("biz_id", booking.order());
        }
        if (!booking.effectKey().equals(task.booking().effectKey())) {
            overlong.text("effect_key", booking.effectKey());
        }
        if (overlong.bytes() != null) {
            session.update(ADD_OVERLONG, overlong.bytes(), task.id());
        }
        if (!change.route().equals(task.event().route())) {
            session.update(SET_ROUTE, change.route(), task.id());
        }
        PaymentInfo info = booking.info();
        if (!info.ids().equals(task.info().ids())
                || !Objects.equals(info.ledger(), task.info().ledger())) {
            writeFacts(session, task, info);
        }
    }

    static void writeFacts(JdbcSession session, PaymentTask task, PaymentInfo info) throws SQLException {
        List<String> otherIds = PaymentColumns.otherIds(info, task.event().transactionId());
        session.prepare(SET_FACTS)
                .addBlob(PaymentColumns.facts(info))
                .addBlob(otherIds.isEmpty() ? null : IdColumns.column(otherIds.getFirst()))
                .add(task.id().value())
                .update();
    }

    /** Makes the tasks due for booking. */
    static void bookAgain(JdbcSession session, Collection<TaskId> tasks) throws SQLException {
        Batches.updateAll(session, BOOK_AGAIN, tasks);
    }

    static void bookShortly(JdbcSession session, Collection<TaskId> tasks) throws SQLException {
        Batches.updateAll(session, RECHECK, tasks);
    }

    private void audit(TaskChange change) throws SQLException {
        String before = "status=" + change.task().progress().status();
        if (change.action() == Action.REOPEN) {
            audit(
                    "task-reopen",
                    change.task().id(),
                    before,
                    TaskStatus.PENDING,
                    "its order or ledger entry has changed");
        } else if (change.action() == Action.CANCEL) {
            auditCancelled(change.task().id(), before);
        }
    }

    void auditCancelled(TaskId task, String before) throws SQLException {
        audit("task-cancel", task, before, TaskStatus.COMPENSATED, WITHDRAWN);
    }

    /** Those of the tasks that booking has cancelled. Only the audit log tells them from resolved ones. */
    static Set<TaskId> withdrawn(JdbcSession session, Collection<TaskId> tasks) throws SQLException {
        return Set.copyOf(Batches.list(
                session,
                CANCELLATIONS,
                tasks.stream().map(TaskId::toString).toList(),
                row -> row.taskId("task"),
                LEDGER.name(),
                LEDGER.origin(),
                WITHDRAWN));
    }

    private void audit(String action, TaskId task, String before, TaskStatus after, String reason) throws SQLException {
        AuditSql.write(
                session,
                LEDGER,
                new AuditSql.Entry(action, "task", task.toString(), before, "status=" + after, reason));
    }
}
