package tallygate.gateway.encryption;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.runtime.StoreException;

/**
 * Describes a column that is encrypted if a key is configured, such as a task's payload. It reads the column, and
 * encrypts rows that are stored already. The row's {@code payload_key} names the key, and is 0 for plain text. In the
 * SQL, the table has the alias {@code t}.
 *
 * @param primaryKey the columns that identify a row
 * @param aad the associated data of a row, as its writers and readers compute it
 * @param scan how to page through the table
 * @param plain how to read a row that is still plain text
 */
public record ContentColumn(
        String table, String column, List<String> primaryKey, Row.Mapper<byte[]> aad, Scan scan, Plain plain) {
    private static final Logger log = LoggerFactory.getLogger(ContentColumn.class);

    /** @param position an indexed number, in whose order the rows are read */
    public record Scan(String columns, String from, String position) {}

    /**
     * What is encrypted of a row that has no key yet.
     *
     * @param otherColumns those that {@code content} includes; they become NULL
     */
    public record Plain(Reader content, List<String> otherColumns) {}

    @FunctionalInterface
    public interface Reader {
        byte[] read(Row row, PayloadCipher cipher) throws SQLException, UnreadableException;
    }

    /** The rows after one position, up to and including another. */
    public record Range(long after, long upTo) {}

    private record Replacement(PayloadCipher.Ciphertext content, List<Object> primaryKey) {}

    /** A column that is encrypted as it is, in a table whose primary key starts with a number. */
    public static ContentColumn of(String table, String column, List<String> primaryKey, Row.Mapper<byte[]> aad) {
        return new ContentColumn(
                table,
                column,
                primaryKey,
                aad,
                new Scan("t.*", table + " t", "t." + primaryKey.getFirst()),
                new Plain((row, _) -> row.bytes(column), List.of()));
    }

    public ContentColumn with(Scan other) {
        return new ContentColumn(table, column, primaryKey, aad, other, plain);
    }

    public ContentColumn with(Plain other) {
        return new ContentColumn(table, column, primaryKey, aad, scan, other);
    }

    /** Decrypts the column of a row that has what {@link #aad} reads. */
    public byte[] read(Row row, PayloadCipher cipher) throws SQLException, UnreadableException {
        byte[] stored = row.bytes(column);
        return stored.length == 0
                ? stored
                : cipher.decrypt(new PayloadCipher.Ciphertext(row.getInt("payload_key"), stored), aad.map(row));
    }

    /** @throws StoreException REFUSED, with advice for the operator, if the row cannot be decrypted */
    public byte[] readOrFail(Row row, PayloadCipher cipher) throws SQLException {
        try {
            return read(row, cipher);
        } catch (UnreadableException e) {
            throw PayloadCipher.refusal(e);
        }
    }

    /** Returns no bytes, and raises no alert, if the row cannot be decrypted. For content that no work waits for. */
    public byte[] readOrEmpty(Row row, PayloadCipher cipher) throws SQLException {
        int key = row.getInt("payload_key");
        byte[] stored = row.bytes(column);
        try {
            return key == 0 || stored.length == 0
                    ? stored
                    : Gcm.decrypt(cipher.keys().find(key), stored, aad.map(row));
        } catch (UnreadableException _) {
            return new byte[0];
        }
    }

    /** All content of a row, in the form in which it is encrypted. */
    public byte[] content(Row row, PayloadCipher cipher) throws SQLException, UnreadableException {
        return row.getInt("payload_key") == 0 ? plain.content().read(row, cipher) : read(row, cipher);
    }

    /** The range of about so many rows after a position; empty if no row follows it. */
    Optional<Range> next(JdbcSession session, long after, int rows) throws SQLException {
        String sql = "SELECT MAX(p) AS p FROM (SELECT %1$s AS p FROM %2$s WHERE %1$s > ? ORDER BY %1$s LIMIT ?) w"
                .formatted(scan.position(), scan.from());
        return session.prepare(sql, after, rows).one(row -> row.optionalId("p", upTo -> new Range(after, upTo)));
    }

    /** Encrypts the rows that are not encrypted yet, if there is a key. */
    public void encrypt(JdbcSession session, PayloadCipher cipher, Range range) throws SQLException {
        if (cipher.isEnabled()) {
            encrypt(session, cipher, range, false, Integer.MAX_VALUE);
        }
    }

    /**
     * Leaves a row unchanged that cannot be decrypted, since its key may be put back.
     *
     * @param replacesKeys also encrypts again the rows of any other key than the current one
     * @return the number of rows that were changed
     */
    int encrypt(JdbcSession session, PayloadCipher cipher, Range range, boolean replacesKeys, int limit)
            throws SQLException {
        // A webhook that came by GET has no body, and its content is in another column.
        int lengthMin = plain.otherColumns().isEmpty() ? 1 : 0;
        String select = """
            SELECT %1$s FROM %2$s
             WHERE %3$s > ? AND %3$s <= ? AND t.payload_key %4$s ? AND LENGTH(t.%5$s) >= %6$d
             LIMIT ? FOR UPDATE
            """.formatted(
                        scan.columns(), scan.from(), scan.position(), replacesKeys ? "<>" : "=", column, lengthMin);
        int key = replacesKeys ? cipher.keys().current().id() : 0;
        List<Replacement> replacements = new ArrayList<>();
        session.prepare(select, range.after(), range.upTo(), key, limit)
                .forEach(row -> replacement(row, cipher).ifPresent(replacements::add));
        for (Replacement replacement : replacements) {
            Params update =
                    session.prepare(update()).addBlob(replacement.content().bytes());
            update.add(replacement.content().key())
                    .addAll(replacement.primaryKey().toArray());
            update.update();
        }
        return replacements.size();
    }

    private Optional<Replacement> replacement(Row row, PayloadCipher cipher) throws SQLException {
        List<Object> identity = new ArrayList<>();
        for (String name : primaryKey) {
            identity.add(row.results().getObject(name));
        }
        try {
            return Optional.of(new Replacement(cipher.encrypt(content(row, cipher), aad.map(row)), identity));
        } catch (UnreadableException | IllegalArgumentException e) {
            log.warn("table={} row={} was not encrypted again: {}", table, identity, e.getMessage());
            return Optional.empty();
        }
    }

    private String update() {
        return "UPDATE %s SET %s = ?, payload_key = ?%s WHERE %s"
                .formatted(
                        table,
                        column,
                        plain.otherColumns().stream()
                                .map(", %s = NULL"::formatted)
                                .collect(Collectors.joining()),
                        primaryKey.stream().map("%s = ?"::formatted).collect(Collectors.joining(" AND ")));
    }
}
