package tallygate.gateway.task.store;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.RowValues;
import tallygate.gateway.task.AttemptHistory;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskSubject;

/** Maps rows of {@link WorkSql#CLAIM} to leased tasks, with epoch and attempts already incremented. */
public final class LeasedRows {
    private static final byte[] NOTHING = {};

    private LeasedRows() {}

    /** A leased task, and what only the store needs. */
    public record Claimed(LeasedTask task, Instant due, long effectOf) {
        public TaskId id() {
            return task.lease().id();
        }

        boolean needsBooking() {
            return task.payment()
                    .booking()
                    .needsBooking(effectOf != 0 || !task.effectKey().isEmpty());
        }
    }

    /** @throws UnreadableException if the payload cannot be decrypted */
    static Claimed read(ResultSet row, int crash, PayloadCipher cipher) throws SQLException, UnreadableException {
        return read(row, 1, crash, cipher);
    }

    /** A result that takes a task over is no attempt. */
    static LeasedTask takenOver(ResultSet row, PayloadCipher cipher) throws SQLException, UnreadableException {
        return read(row, 0, 0, cipher).task();
    }

    private static Claimed read(ResultSet row, int attempt, int crash, PayloadCipher cipher)
            throws SQLException, UnreadableException {
        byte @Nullable [] overlong = row.getBytes(29);
        TaskContent held = PayloadRows.content(row, 21, claimed(row), cipher);
        PaymentInfo payment = payment(row);
        var subject = new TaskSubject(
                payment.account(key(row, 3, "source", overlong)),
                row.getString(4),
                row.getString(5),
                row.getString(6),
                row.getString(7),
                key(row, 8, "biz_id", overlong),
                payment.ledger().sourceEvent().isEmpty()
                        ? key(row, 9, "event_id", overlong)
                        : payment.ledger().sourceEvent(),
                LongIds.text("event_type", row.getString(10), overlong),
                payment.publicKey(key(row, 11, "effect_key", overlong)),
                RowValues.amount(row, 13),
                row.getString(14),
                payment);
        var history = new AttemptHistory(
                row.getInt(15), row.getInt(16) + attempt, row.getInt(17) + crash, lastOutcome(row.getInt(34)));
        var task = new LeasedTask(
                new Lease(new TaskId(row.getLong(1)), row.getInt(2) + 1),
                subject,
                history,
                Params.instant(row, 18),
                Duration.ofMillis(row.getLong(19) / 1000),
                new String(RowValues.bytes(row, 30), StandardCharsets.UTF_8),
                held.request(),
                held.content(),
                Suspicion.of(row.getInt(35)),
                false);
        return new Claimed(task, Params.instant(row, 20), row.getLong(12));
    }

    private static PayloadRows.RowBinding claimed(ResultSet row) throws SQLException {
        int key = row.getInt(31);
        if (key == 0) {
            return new PayloadRows.RowBinding(row.getLong(1), NOTHING, 0, row.getInt(36));
        }
        var business =
                new PayloadCipher.BusinessFields(RowValues.bytes(row, 8), RowValues.amount(row, 13), row.getString(14));
        return new PayloadRows.RowBinding(
                row.getLong(1),
                PayloadCipher.taskAad(row.getLong(1), RowValues.bytes(row, 3), RowValues.bytes(row, 9), business),
                key,
                row.getInt(36));
    }

    /** A damaged code must not stop the claim; it proves nothing about the last attempt. */
    private static LastOutcome lastOutcome(int code) {
        return code < 0 || code > LastOutcome.UNKNOWN.code() ? LastOutcome.UNKNOWN : LastOutcome.of(code);
    }

    private static PaymentInfo payment(ResultSet row) throws SQLException, UnreadableException {
        try {
            return PaymentColumns.read(row, 32);
        } catch (IllegalArgumentException e) {
            throw new UnreadableException(Sentence.of("outcome.facts-unreadable", e));
        }
    }

    public static String key(ResultSet row, int column, String name, byte @Nullable [] overlong) throws SQLException {
        return LongIds.text(name, new String(RowValues.bytes(row, column), StandardCharsets.UTF_8), overlong);
    }
}
