package tallygate.gateway.mysql.task;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.RowValues;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/** The columns of {@link AdminSql}'s task queries. */
public final class TaskRows {
    private static final Logger log = LoggerFactory.getLogger(TaskRows.class);

    private TaskRows() {}

    /** Skips rows with unknown codes, so that one edited row does not hide the others. */
    public static List<TaskRow> read(Params query) throws SQLException {
        List<TaskRow> tasks = new ArrayList<>();
        try (ResultSet rows = query.query()) {
            while (rows.next()) {
                try {
                    tasks.add(read(rows));
                } catch (IllegalArgumentException e) {
                    log.warn("task={} left out of a list: {}", rows.getLong(1), e.getMessage());
                }
            }
        }
        return tasks;
    }

    /** @throws StoreException REFUSED for a row with unknown codes */
    public static Optional<TaskRow> one(Params query) throws SQLException {
        try (ResultSet rows = query.query()) {
            return rows.next() ? Optional.of(read(rows)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    "This task's row cannot be read: " + e.getMessage()
                            + ". It was edited outside Tallygate; correct the column.");
        }
    }

    private static TaskRow read(ResultSet row) throws SQLException {
        byte[] overlong = row.getBytes(27);
        long effectOf = row.getLong(14);
        String effectKey = effectOf == 0
                ? LeasedRows.key(row, 13, "effect_key", overlong)
                : LeasedRows.key(row, 28, "effect_key", row.getBytes(29));
        PaymentInfo payment = PaymentColumns.read(row, 30);
        boolean suppressed =
                row.getObject(32) != null && row.getInt(15) == TaskStatus.SUCCESS.code() && row.getInt(21) == 0;
        if (suppressed && (row.getInt("carrier_flags") & Flag.NOT_SELECTED.bit()) != 0) {
            payment = payment.with(Flag.IGNORED);
            suppressed = false;
        }
        String lastError = row.getString(23);
        return new TaskRow(
                new TaskId(row.getLong(1)),
                payment.account(LeasedRows.key(row, 2, "source", overlong)),
                row.getString(3),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                LeasedRows.key(row, 7, "biz_id", overlong),
                LeasedRows.key(row, 8, "event_id", overlong),
                LongIds.text("event_type", row.getString(9), overlong),
                LeasedRows.key(row, 10, "provider_txn_id", overlong),
                RowValues.amount(row, 11),
                row.getString(12),
                payment.has(Flag.IGNORED) ? "" : payment.publicKey(effectKey),
                effectOf == 0 || payment.has(Flag.IGNORED) ? Optional.empty() : Optional.of(new TaskId(effectOf)),
                TaskStatus.of(row.getInt(15)),
                row.getInt(16),
                row.getInt(17),
                row.getInt(18),
                Params.instant(row, 19),
                row.getLong(20),
                row.getInt(21),
                WaitReason.of(row.getInt(22)),
                lastError == null ? "" : lastError,
                LastOutcome.of(row.getInt(24)),
                Params.instant(row, 25),
                Params.instant(row, 26),
                payment,
                suppressed ? Optional.of(TaskStatus.of(row.getInt(32))) : Optional.empty());
    }
}
