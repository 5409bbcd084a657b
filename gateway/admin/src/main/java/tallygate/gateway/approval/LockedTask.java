package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Optional;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.signature.HashAlgorithm;

/**
 * A task with its decrypted payload, read under its row lock for an edit or an erasure of that payload.
 *
 * @param binding the columns to which the payload's encryption is bound
 * @param isEnded it is delivered or was ended unsent, which an erasure requires
 * @param needsOperator it is failed or held, which an edit requires
 */
record LockedTask(
        TaskContent content, PayloadRows.RowBinding binding, String version, boolean isEnded, boolean needsOperator) {
    private static final String TASK = """
        SELECT %s,
               CONCAT(status, '.', lease_epoch, '.', retry_count) AS version, status, wait_reason
          FROM async_task
         WHERE id = ? AND payload IS NOT NULL
           FOR UPDATE
        """.formatted(PayloadRows.COLUMNS);

    /** Empty when there is no such task, or its content is gone. */
    static Optional<LockedTask> find(JdbcSession session, PayloadCipher cipher, TaskId id) throws SQLException {
        try (Row row = session.prepare(TASK, id).rows()) {
            if (!row.next()) {
                return Optional.empty();
            }
            PayloadRows.Payload payload = PayloadRows.read(row, id.value(), cipher);
            int status = row.getInt("status");
            return Optional.of(new LockedTask(
                    payload.content(),
                    payload.binding(),
                    row.getString("version"),
                    status == TaskStatus.SUCCESS.code() || status == TaskStatus.COMPENSATED.code(),
                    status == TaskStatus.FAILED.code()
                            || (status == TaskStatus.PENDING.code()
                                    && row.getInt("wait_reason") == WaitReason.HELD.code())));
        } catch (UnreadableException e) {
            throw new StoreException(StoreException.Kind.REFUSED, "task " + id + ": " + e.getMessage());
        }
    }

    static LockedTask require(JdbcSession session, PayloadCipher cipher, TaskId id) throws SQLException {
        return find(session, cipher, id)
                .orElseThrow(() -> ActionHandler.refused(id, "does not exist, or its payload is gone"));
    }

    TaskId id() {
        return new TaskId(binding.id());
    }

    byte[] digest() {
        return HashAlgorithm.SHA256.of(content.content());
    }

    /** What a request about the payload is bound to: the task's version and the digest of its content. */
    String state() {
        return version + " " + HexFormat.of().formatHex(digest());
    }
}
