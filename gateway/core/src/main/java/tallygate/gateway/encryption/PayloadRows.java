package tallygate.gateway.encryption;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.RowValues;
import tallygate.gateway.task.TaskContent;
import tallygate.signature.RawRequest;

/** Reads the stored request and content of a task, decrypting and decompressing them where needed. */
public final class PayloadRows {
    /** The columns that {@link #read} needs, in its order. */
    public static final String COLUMNS = """
        request_method, request_scheme, request_authority, request_target, request_headers, remote_address, payload, content,
        source, event_id, biz_id, amount_minor, currency, payload_key, compression\
        """;

    /** For an UPDATE that makes a task due again, whose payload may have been emptied. */
    public static final String REFILL = """
        payload_key = IF(payload IS NULL, 0, payload_key), compression = IF(payload IS NULL, 0, compression),
        payload = COALESCE(payload, '{}')\
        """;

    public static final ContentColumn CONTENT = new ContentColumn(
            "async_task",
            "payload",
            List.of("id"),
            row -> RowBinding.read(row.results(), row.getLong("id"), row.position("source"))
                    .aad(),
            new ContentColumn.Scan("id, " + COLUMNS, "async_task t FORCE INDEX (PRIMARY)", "t.id"),
            new ContentColumn.Plain(
                    (row, cipher) ->
                            row.getInt("compression") == Compression.NONE ? packed(row, cipher) : row.bytes("payload"),
                    List.of("content", "request_target", "request_headers")));

    private PayloadRows() {}

    /** A task's decrypted payload, and what is needed to encrypt it again. */
    public record Payload(RowBinding binding, TaskContent content) {}

    public static Payload read(Row row, long id, PayloadCipher cipher) throws SQLException, UnreadableException {
        RowBinding binding = RowBinding.read(row.results(), id, row.position("source"));
        return new Payload(binding, content(row.results(), row.position("request_method"), binding, cipher));
    }

    /** The request and content of a row that has {@code id} and {@link #COLUMNS}, as one uncompressed value. */
    public static byte[] packed(Row row, PayloadCipher cipher) throws SQLException, UnreadableException {
        return PayloadCipher.pack(read(row, row.getLong("id"), cipher).content());
    }

    /** A task's id, associated data, payload key and {@link Compression}. */
    public record RowBinding(long id, byte[] aad, int key, int compression) {
        /** Whether {@code payload} holds target, headers, body and content together. */
        public boolean isPacked() {
            return key != 0 || compression != Compression.NONE;
        }

        /** Reads seven consecutive columns: source, event_id, biz_id, amount_minor, currency, payload_key, compression. */
        public static RowBinding read(ResultSet row, long id, int first) throws SQLException {
            byte[] aad = PayloadCipher.taskAad(
                    id,
                    RowValues.bytes(row, first),
                    RowValues.bytes(row, first + 1),
                    new PayloadCipher.BusinessFields(
                            RowValues.bytes(row, first + 2),
                            RowValues.amount(row, first + 3),
                            row.getString(first + 4)));
            return new RowBinding(id, aad, row.getInt(first + 5), row.getInt(first + 6));
        }
    }

    /** Reads eight consecutive columns: those of {@link #request}, then payload and content. */
    public static TaskContent content(ResultSet row, int first, RowBinding binding, PayloadCipher cipher)
            throws SQLException, UnreadableException {
        byte[] payload = RowValues.bytes(row, first + 6);
        try {
            if (binding.isPacked()) {
                byte[] stored = cipher.decrypt(new PayloadCipher.Ciphertext(binding.key(), payload), binding.aad());
                return PayloadCipher.unpack(Compression.decompress(binding.compression(), stored));
            }
            byte @Nullable [] content = row.getBytes(first + 7);
            return new TaskContent(request(row, first, payload), content == null ? payload : content);
        } catch (IllegalArgumentException e) {
            throw new UnreadableException(Sentence.of("outcome.request-unreadable", e));
        }
    }

    /** Method, scheme, authority, target, headers, address from the given column on; all NULL for a shop's own task. */
    static RawRequest request(ResultSet row, int first, byte[] body) throws SQLException {
        byte[] headers = RowValues.bytes(row, first + 4);
        return new RawRequest(
                text(row.getString(first)),
                text(row.getString(first + 1)),
                new String(RowValues.bytes(row, first + 2), StandardCharsets.UTF_8),
                new String(RowValues.bytes(row, first + 3), StandardCharsets.UTF_8),
                headers.length == 0 ? List.of() : RequestBytes.headers(headers),
                body,
                new String(RowValues.bytes(row, first + 5), StandardCharsets.UTF_8));
    }

    private static String text(@Nullable String held) {
        return held == null ? "" : held;
    }
}
