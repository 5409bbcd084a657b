package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.AttemptHistory;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.TaskSubject;
import tallygate.gateway.task.WaitReason;

/** Maps the rows of {@link AdminSql}'s task queries to {@link TaskRow}s. */
public final class TaskRows {
    private static final Logger log = LoggerFactory.getLogger(TaskRows.class);

    private TaskRows() {}

    /** Skips rows with unknown codes, so that one edited row does not hide the others. */
    public static List<TaskRow> read(Params query) throws SQLException {
        List<TaskRow> tasks = new ArrayList<>();
        query.forEach(row -> {
            try {
                tasks.add(read(row));
            } catch (IllegalArgumentException e) {
                log.warn("task={} left out of a list: {}", row.getLong("id"), e.getMessage());
            }
        });
        return tasks;
    }

    /** @throws StoreException REFUSED for a row with unknown codes */
    public static Optional<TaskRow> one(Params query) throws SQLException {
        try (Row rows = query.rows()) {
            return rows.next() ? Optional.of(read(rows)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    "This task's row cannot be read: " + e.getMessage()
                            + ". It was edited outside Tallygate; correct the column.");
        }
    }

    private static TaskRow read(Row row) throws SQLException {
        long effectOf = row.getLong("effect_of");
        String effectKey = effectOf == 0
                ? LongIds.text(row, "effect_key")
                : LongIds.text("effect_key", row.text("carrier_key"), row.getBytes("carrier_overlong"));
        PaymentInfo payment = PaymentColumns.read(row);
        TaskState state = TaskStates.read(row, payment);
        boolean suppressed = state == TaskState.SUPPRESSED && row.has("carrier_status");
        if (suppressed && (row.getInt("carrier_flags") & PaymentFlag.NOT_SELECTED.bit()) != 0) {
            payment = payment.route().asIgnored();
            suppressed = false;
        }

        var subject = new TaskSubject(
                payment.account(LongIds.text(row, "source")),
                row.getString("endpoint"),
                row.getString("provider"),
                row.getString("route"),
                row.getString("biz_type"),
                LongIds.text(row, "biz_id"),
                LongIds.text(row, "event_id"),
                LongIds.text(row, "event_type"),
                payment.route().isIgnored() ? "" : payment.publicKey(effectKey),
                row.optionalLong("amount_minor"),
                row.getString("currency"),
                payment);
        var history = new AttemptHistory(
                row.getInt("retry_count"),
                row.getInt("attempts"),
                row.getInt("crashes"),
                LastOutcome.of(row.getInt("last_outcome")));
        return new TaskRow(
                new TaskId(row.getLong("id")),
                subject,
                LongIds.text(row, "provider_txn_id"),
                effectOf == 0 || payment.route().isIgnored() ? Optional.empty() : Optional.of(new TaskId(effectOf)),
                state,
                row.getBoolean("may_be_applied"),
                history,
                row.instant("next_retry_time"),
                row.getLong("lease_owner"),
                row.getInt("lease_epoch"),
                WaitReason.of(row.getInt("wait_reason")),
                Suspicion.of(row.getInt("suspect")),
                ErrorColumns.read(row, "last_error"),
                row.instant("created_at"),
                row.instant("updated_at"),
                suppressed ? Optional.of(TaskStatus.of(row.getInt("carrier_status"))) : Optional.empty());
    }

    /** @throws StoreException REFUSED if it cannot be decrypted */
    public static Optional<TaskContent> content(JdbcSession session, TaskId id, PayloadCipher cipher)
            throws SQLException {
        return Optional.ofNullable(contents(session, List.of(id), cipher).get(id));
    }

    /** Leaves out the tasks without a payload. */
    public static Map<TaskId, TaskContent> contents(JdbcSession session, List<TaskId> ids, PayloadCipher cipher)
            throws SQLException {
        Map<TaskId, TaskContent> contents = new HashMap<>();
        Batches.forEach(session, AdminSql.CONTENTS, ids, row -> {
            var id = new TaskId(row.getLong("id"));
            try {
                TaskContent own = PayloadRows.read(row, id.value(), cipher).content();
                contents.put(id, new BatchRequests(session, cipher).restore(own, PaymentColumns.read(row)));
            } catch (UnreadableException e) {
                throw new StoreException(StoreException.Kind.REFUSED, "task " + id + ": " + e.getMessage());
            }
        });
        return contents;
    }
}
