package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Cause;
import tallygate.callback.Customer;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.encryption.CustomerDigests.Digests;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.check.PaymentCheck;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.store.AdminSql;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.LongIds;
import tallygate.gateway.task.store.TaskStates;

/**
 * Reads rows of {@code async_task} into {@link PaymentTask}s, with locks for booking and without for previews and
 * checks. A row that cannot be parsed is left out and noted as {@link Damage}, so that it does not fail the others.
 */
final class PaymentTaskRows {
    /**
     * {@code lacks_success} finds a task that is marked as delivered without a successful attempt. A first attempt that
     * succeeds is not recorded, but every success needs a lease, ends it and clears the last outcome.
     */
    private static final String SELECT = """
        SELECT t.id, t.source, t.endpoint, t.provider, t.route, t.lane, t.biz_type, t.biz_id, t.event_id, t.event_type,
               t.provider_txn_id, t.amount_minor, t.currency, COALESCE(t.occurred_at, t.created_at) AS event_time,
               t.effect_key, t.effect_of, t.status, t.wait_reason, t.suspect, t.lease_epoch, t.attempts, t.overlong,
               t.payment_flags, t.payment_facts, t.customer, t.link_due IS NOT NULL AS needs_recheck,
               %s AS was_deferred, %s AS has_earlier_hold, t.state_version,
               TIMESTAMPDIFF(MICROSECOND, t.created_at, UTC_TIMESTAMP(3)) AS age,
               (SELECT c.effect_key FROM async_task c WHERE c.id = t.effect_of) AS carrier_key,
               (SELECT c.overlong FROM async_task c WHERE c.id = t.effect_of) AS carrier_overlong,
               t.status = {task.success} AND (
                   t.lease_epoch = 0 AND t.payment_flags & {flag.ledger} <> 0 OR t.lease_owner <> 0 OR t.last_outcome <> {outcome.none}
                   OR EXISTS (SELECT 1 FROM task_attempt a
                               WHERE a.task_id = t.id AND a.lease_epoch = t.lease_epoch AND a.outcome <> 'done')) AS lacks_success,
               %s AS is_uncertain, %s AS end_reason
          FROM async_task t FORCE INDEX (PRIMARY)
         WHERE t.id IN ((…))
         ORDER BY t.id
        """.formatted(
                    ErrorColumns.is("t.last_error", Cause.BOOKING_FAILED),
                    ErrorColumns.is("t.last_error", Cause.MAY_BE_BOOKED),
                    TaskStates.IS_UNCERTAIN,
                    TaskStates.END_REASON);

    private static final String BATCH_SENDER = "SELECT task_id FROM batch_delivery WHERE batch_id = ?";

    private static final MultiRowSql READ = MultiRowSql.of(SELECT, "?");
    private static final MultiRowSql LOCK = MultiRowSql.of(SELECT + " FOR UPDATE", "?");

    private static final String EXPIRED_THROUGH =
            "SELECT " + AdminSql.RETENTION_REACHED + " FROM retention_mark WHERE name = 'rows'";

    /** A locked row, before its fact is read. */
    record Locked(
            TaskId id,
            PaymentTask.Event event,
            PaymentTask.Booking booking,
            PaymentTask.Progress progress,
            String carrierKey) {
        PaymentTask with(PaymentTask.Progress current, Optional<PaymentEvent> read) {
            return PaymentTask.of(id, event, booking, current, carrierKey, read);
        }
    }

    private final JdbcSession session;
    private final boolean locks;
    private final PayloadReader payloads;
    private final Map<TaskId, Damage> damaged;
    private final Set<TaskId> deferred = new HashSet<>();
    private final Set<TaskId> doneWithoutSuccess = new HashSet<>();
    private final Map<TaskId, Digests> customers = new HashMap<>();

    /** Why a task cannot be booked. */
    record Damage(String account, String cause) {}

    /** Reads the events of a task's stored request. */
    @FunctionalInterface
    interface PayloadReader {
        PayloadReader NONE = (_, _, _) -> List.of();

        List<PaymentEvent> read(JdbcSession session, TaskId task, String endpoint) throws SQLException;
    }

    /**
     * @param locks false for a preview, where {@link #lock} and {@link #lockRows} only read
     * @param damaged receives the rows that cannot be read
     */
    PaymentTaskRows(JdbcSession session, boolean locks, PayloadReader payloads, Map<TaskId, Damage> damaged) {
        this.session = session;
        this.locks = locks;
        this.payloads = payloads;
        this.damaged = damaged;
    }

    /** Takes the tasks of version 0.1.0 as they were stored, and leaves out damaged rows. */
    static PaymentTaskRows withoutPayloads(JdbcSession session) {
        return new PaymentTaskRows(session, true, PayloadReader.NONE, new HashMap<>());
    }

    /** Leaves out tasks that no longer exist. */
    List<PaymentTask> lock(Collection<TaskId> ids) throws SQLException {
        List<PaymentTask> tasks = new ArrayList<>();
        for (Locked row : lockRows(ids)) {
            tasks.add(row.with(row.progress(), readAgain(row)));
        }
        return tasks;
    }

    /** The same without locks, and without reading payloads again. */
    List<PaymentTask> read(Collection<TaskId> ids) throws SQLException {
        return rows(READ, ids).stream()
                .map(row -> row.with(row.progress(), Optional.empty()))
                .toList();
    }

    /** Reads how far retention has come after the tasks, so that it covers one that has just expired. */
    static PaymentCheck.Tasks forCheck(JdbcSession session, Collection<TaskId> ids) throws SQLException {
        PaymentTaskRows rows = withoutPayloads(session);
        Map<TaskId, PaymentTask> found = new HashMap<>();
        rows.read(ids).forEach(task -> found.put(task.id(), task));
        long expiredThrough = found.size() == ids.size() ? 0 : expiredThrough(session);
        return new PaymentCheck.Tasks(found, rows.doneWithoutSuccess, expiredThrough);
    }

    static long expiredThrough(JdbcSession session) throws SQLException {
        return session.prepare(EXPIRED_THROUGH).number();
    }

    List<Locked> lockRows(Collection<TaskId> ids) throws SQLException {
        return rows(locks ? LOCK : READ, ids);
    }

    private List<Locked> rows(MultiRowSql select, Collection<TaskId> ids) throws SQLException {
        List<TaskId> sorted =
                ids.stream().sorted(Comparator.comparingLong(TaskId::value)).toList();
        List<Locked> rows = new ArrayList<>();
        Batches.forEach(session, select, sorted, found -> {
            try {
                rows.add(parse(found));
                if (found.has("customer")) {
                    customers.put(rows.getLast().id(), Digests.of(found.getBytes("customer")));
                }
                if (found.getBoolean("lacks_success")) {
                    doneWithoutSuccess.add(rows.getLast().id());
                }
                if (found.getBoolean("was_deferred")) {
                    deferred.add(rows.getLast().id());
                }
            } catch (IllegalArgumentException e) {
                damaged.put(
                        new TaskId(found.getLong("id")),
                        new Damage(EffectKeys.account(found.text("source")), "its row is damaged: " + e.getMessage()));
            }
        });
        return rows;
    }

    /** The customer of a task that was read; empty once it was erased. */
    Optional<Digests> customer(TaskId task) {
        return Optional.ofNullable(customers.get(task));
    }

    /** Whether an earlier booking of a locked task has failed. */
    boolean wasDeferred(TaskId task) {
        return deferred.contains(task);
    }

    /** Version 0.1.0 stored no payment ids and misread some amounts, so its webhooks are read again. */
    private Optional<PaymentEvent> readAgain(Locked row) throws SQLException {
        if (row.booking().info().event().isTracked() || row.event().endpoint().isEmpty()) {
            return Optional.empty();
        }
        String eventId = row.event().id();
        try {
            return payloads.read(session, row.id(), row.event().endpoint()).stream()
                    .filter(event -> event.eventId().equals(eventId)
                            || event.facts().formerEventId().equals(eventId))
                    .findFirst();
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Only an unfinished webhook of a batch costs a statement. */
    private boolean isBatchUnsent(PaymentInfo info, TaskStatus status) throws SQLException {
        return status != TaskStatus.SUCCESS
                && info.route().forwardsOriginal()
                && !info.batchId().isEmpty()
                && !session.prepare(BATCH_SENDER).addBytes(info.batchId()).exists();
    }

    private Locked parse(Row row) throws SQLException {

        PaymentInfo info = PaymentColumns.read(row);
        if (row.getBoolean("has_earlier_hold")) {
            info = info.with(PaymentInfo.ByHand.ASKED);
        }

        TaskStatus status = TaskStatus.of(row.getInt("status"));
        Trigger trigger = row.getInt("lane") == LaneIds.BOOKING && status == TaskStatus.PENDING
                ? Trigger.BOOKING_LANE
                : row.getBoolean("needs_recheck") ? Trigger.RECHECK : Trigger.NONE;
        return new Locked(
                new TaskId(row.getLong("id")),
                new PaymentTask.Event(
                        info.account(LongIds.text(row, "source")),
                        row.getString("endpoint"),
                        row.getString("provider"),
                        row.getString("route"),
                        row.getString("biz_type"),
                        LongIds.text(row, "event_id"),
                        LongIds.text(row, "event_type"),
                        LongIds.text(row, "provider_txn_id"),
                        row.instant("event_time"),
                        Customer.NONE),
                new PaymentTask.Booking(
                        LongIds.text(row, "biz_id"),
                        row.optionalLong("amount_minor"),
                        row.getString("currency"),
                        LongIds.text(row, "effect_key"),
                        row.optionalId("effect_of", TaskId::new),
                        info),
                new PaymentTask.Progress(
                        status,
                        WaitReason.of(row.getInt("wait_reason")),
                        Suspicion.of(row.getInt("suspect")),
                        row.getInt("lease_epoch"),
                        row.getInt("state_version"),
                        row.getInt("attempts"),
                        row.getBoolean("is_uncertain"),
                        isBatchUnsent(info, status),
                        TaskState.StoredEnd.of(row.getInt("end_reason")),
                        Duration.ofMillis(row.getLong("age") / 1000),
                        trigger),
                LongIds.text("effect_key", row.text("carrier_key"), row.getBytes("carrier_overlong")));
    }
}
