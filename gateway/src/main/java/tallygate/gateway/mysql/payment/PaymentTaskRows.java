package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.operations.MySqlAdminStore;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.mysql.task.LongIds;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/** Locks tasks and reads them as the ledger sees them. */
final class PaymentTaskRows {
    /** An attempt is certainly not applied only if it is recorded as refused or as too early. */
    private static final MultiRowSql LOCK = MultiRowSql.of("""
        SELECT t.id, t.source, t.endpoint, t.provider, t.route, t.lane, t.biz_type, t.biz_id, t.event_id, t.event_type,
               t.provider_txn_id, t.amount_minor, t.currency, COALESCE(t.occurred_at, t.created_at) AS event_time,
               t.effect_key, t.effect_of, t.status, t.wait_reason, t.lease_epoch, t.attempts, t.overlong,
               t.payment_flags, t.payment_facts, t.link_due IS NOT NULL AS needs_recheck,
               t.last_error LIKE '%s%%' AS was_deferred,
               TIMESTAMPDIFF(MICROSECOND, t.created_at, UTC_TIMESTAMP(3)) AS age,
               (SELECT c.effect_key FROM async_task c WHERE c.id = t.effect_of) AS carrier_key,
               (SELECT c.overlong FROM async_task c WHERE c.id = t.effect_of) AS carrier_overlong,
               t.last_outcome = {outcome.unknown} OR t.status_url IS NOT NULL OR t.attempts > (
                   SELECT COUNT(*) FROM task_attempt a
                    WHERE a.task_id = t.id
                      AND (a.last_outcome = {outcome.refused} OR a.outcome = 'park' AND a.error LIKE 'too early%%')) AS is_uncertain
          FROM async_task t FORCE INDEX (PRIMARY)
         WHERE t.id IN ((…))
         ORDER BY t.id
           FOR UPDATE
        """.formatted(BookingTransaction.DEFERRED), "?");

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
    private final PayloadCipher cipher;
    private final BookingContext context;
    private final Map<TaskId, Damage> damaged;
    private final Set<TaskId> deferred = new HashSet<>();

    /** Why a task cannot be booked. */
    record Damage(String account, String cause) {}

    /** @param damaged receives the rows that cannot be read */
    PaymentTaskRows(JdbcSession session, PayloadCipher cipher, BookingContext context, Map<TaskId, Damage> damaged) {
        this.session = session;
        this.cipher = cipher;
        this.context = context;
        this.damaged = damaged;
    }

    /** Leaves out tasks that no longer exist. */
    List<PaymentTask> lock(Collection<TaskId> ids) throws SQLException {
        List<PaymentTask> tasks = new ArrayList<>();
        for (Locked row : lockRows(ids)) {
            tasks.add(row.with(row.progress(), readAgain(row)));
        }
        return tasks;
    }

    List<Locked> lockRows(Collection<TaskId> ids) throws SQLException {
        List<TaskId> sorted =
                ids.stream().sorted(Comparator.comparingLong(TaskId::value)).toList();
        List<Locked> rows = new ArrayList<>();
        Batches.forEach(session, LOCK, sorted, found -> {
            try {
                rows.add(read(found));
                if (found.getBoolean("was_deferred")) {
                    deferred.add(rows.getLast().id());
                }
            } catch (IllegalArgumentException e) {
                damaged.put(
                        found.taskId("id"),
                        new Damage(EffectKeys.account(found.text("source")), "its row is damaged: " + e.getMessage()));
            }
        });
        return rows;
    }

    /** Whether an earlier booking of a locked task has failed. */
    boolean wasDeferred(TaskId task) {
        return deferred.contains(task);
    }

    /** Version 0.1.0 stored no payment ids and misread some amounts, so its webhooks are read again. */
    private Optional<PaymentEvent> readAgain(Locked row) throws SQLException {
        if (row.booking().info().has(Flag.TRACKED) || row.event().endpoint().isEmpty()) {
            return Optional.empty();
        }
        String eventId = row.event().id();
        try {
            return MySqlAdminStore.content(session, row.id(), cipher).stream()
                    .flatMap(content -> context.read(row.event().endpoint(), content.request()).stream())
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

    private static Locked read(Row row) throws SQLException {

        PaymentInfo info = PaymentColumns.read(row);

        TaskStatus status = TaskStatus.of(row.getInt("status"));
        Trigger trigger = row.getInt("lane") == LaneIds.BOOKING && status == TaskStatus.PENDING
                ? Trigger.BOOKING_LANE
                : row.getBoolean("needs_recheck") ? Trigger.RECHECK : Trigger.NONE;
        return new Locked(
                row.taskId("id"),
                new PaymentTask.Event(
                        info.account(LongIds.text(row, "source")),
                        row.getString("endpoint"),
                        row.getString("provider"),
                        row.getString("route"),
                        row.getString("biz_type"),
                        LongIds.text(row, "event_id"),
                        LongIds.text(row, "event_type"),
                        LongIds.text(row, "provider_txn_id"),
                        row.instant("event_time")),
                new PaymentTask.Booking(
                        LongIds.text(row, "biz_id"),
                        row.optionalLong("amount_minor"),
                        row.getString("currency"),
                        LongIds.text(row, "effect_key"),
                        row.optionalTaskId("effect_of"),
                        info),
                new PaymentTask.Progress(
                        status,
                        WaitReason.of(row.getInt("wait_reason")),
                        row.getInt("lease_epoch"),
                        row.getInt("attempts"),
                        row.getBoolean("is_uncertain"),
                        Duration.ofMillis(row.getLong("age") / 1000),
                        trigger),
                LongIds.text("effect_key", row.text("carrier_key"), row.getBytes("carrier_overlong")));
    }
}
