package tallygate.gateway.encryption;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.List;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.signature.RawRequest;

/** The requests in {@code callback_conflict}. Without a key, the content has a column of its own. */
public final class ConflictRequests {
    public static final ContentColumn CONTENT = ContentColumn.of(
                    "callback_conflict",
                    "request",
                    List.of("id"),
                    row -> aad(new TaskId(row.getLong("task_id")), row.getBytes("content_digest")))
            .with(new ContentColumn.Plain((row, _) -> PayloadCipher.pack(plain(row)), List.of("content")));

    private ConflictRequests() {}

    public static byte[] aad(TaskId task, byte[] digest) {
        byte[] id = ByteBuffer.allocate(8).putLong(task.value()).array();
        return PayloadCipher.aad("callback_conflict", id, digest);
    }

    /** @throws StoreException REFUSED if the row is damaged or cannot be decrypted */
    public static TaskContent read(Row row, PayloadCipher cipher) throws SQLException {
        if (row.getInt("payload_key") != 0) {
            return PayloadCipher.unpack(CONTENT.readOrFail(row, cipher));
        }
        try {
            return plain(row);
        } catch (IllegalArgumentException e) {
            throw new StoreException(StoreException.Kind.REFUSED, Sentence.of("outcome.request-unreadable", e));
        }
    }

    private static TaskContent plain(Row row) throws SQLException {
        RawRequest request = RequestBytes.whole(row.bytes("request"));
        return new TaskContent(request, row.has("content") ? row.bytes("content") : request.body());
    }
}
