package tallygate.gateway.encryption;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.encryption.ContentColumn.Range;
import tallygate.gateway.encryption.CustomerDigests.Digests;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.privacy.PayloadVault;

/**
 * The background pass that encrypts what was stored before a key was configured, one column after the other and tasks
 * last. A row {@code encrypt-TABLE} of {@code retention_mark} holds each table's position. While the row
 * {@code reencrypt} exists, the pass also replaces older keys.
 */
public final class MySqlPayloadVault implements PayloadVault {
    private static final String MARK = "encrypt-";
    private static final long FINISHED = Long.MAX_VALUE;
    private static final String POSITIONS = "SELECT name, last_id FROM retention_mark WHERE name LIKE 'encrypt-%'";
    private static final String SET_POSITION =
            "INSERT INTO retention_mark (name, last_id) VALUES (?, ?) ON DUPLICATE KEY UPDATE last_id ="
                    + " VALUES(last_id)";
    private static final String RESET_POSITIONS = "DELETE FROM retention_mark WHERE name LIKE 'encrypt-%'";
    private static final String LOCK = "INSERT INTO duty (name) VALUES ('encrypt') ON DUPLICATE KEY UPDATE name = name";
    private static final String REPLACES_KEYS = "SELECT 1 FROM retention_mark WHERE name = 'reencrypt'";
    private static final String BEGIN_REPLACING =
            "INSERT INTO retention_mark (name) VALUES ('reencrypt') ON DUPLICATE KEY UPDATE last_id = 0";
    private static final String END_REPLACING = "DELETE FROM retention_mark WHERE name = 'reencrypt'";

    /**
     * Finds a running node that started before the first key existed; no later node starts without the key. Such a node
     * still writes plain text and cannot decrypt, so the pass waits until it stops.
     */
    private static final String NODE_WITHOUT_KEY = """
        SELECT 1 FROM node_run
         WHERE NOT is_stopped AND seen_at > UTC_TIMESTAMP(3) - INTERVAL 2 MINUTE
           AND started_at < (SELECT MIN(created_at) FROM payload_key)
        """;

    private static final String CUSTOMERS =
            "SELECT id, customer FROM async_task WHERE id > ? AND id <= ? AND LEFT(customer, 4) = X'00000000' FOR"
                    + " UPDATE";
    private static final String SET_CUSTOMER = "UPDATE async_task SET customer = ? WHERE id = ?";

    /** The copies of a task's customer digests, which change in the same transaction as the task. */
    @FunctionalInterface
    public interface DigestCopies {
        void replace(JdbcSession session, long task, Digests before, Digests after) throws SQLException;
    }

    private final Transactor transactor;
    private final PayloadKeys keys;
    private final PayloadCipher cipher;
    private final DigestCopies digestCopies;
    private final List<ContentColumn> columns;

    /** @param columns all content but that of tasks */
    public MySqlPayloadVault(
            Transactor transactor, PayloadCipher cipher, DigestCopies digestCopies, List<ContentColumn> columns) {
        this.transactor = transactor;
        this.keys = cipher.keys();
        this.cipher = cipher;
        this.digestCopies = digestCopies;
        this.columns =
                Stream.concat(columns.stream(), Stream.of(PayloadRows.CONTENT)).toList();
    }

    /** Has everything encrypted again with the current key, once the caller's transaction commits. */
    public static void beginReencryption(JdbcSession session) throws SQLException {
        session.update(LOCK);
        session.update(BEGIN_REPLACING);
        session.update(RESET_POSITIONS);
    }

    @Override
    public Optional<String> prepare() {
        return keys.prepare();
    }

    @Override
    public long unreadable() {
        return cipher.unreadable();
    }

    @Override
    public Standing status() {
        Optional<Long> run = transactor.read("encryption status", session -> {
            Map<String, Long> positions = positions(session);
            for (ContentColumn column : columns) {
                if (keys.isEnabled()
                        && column.next(session, position(positions, column), 1).isPresent()) {
                    return Optional.of(Math.max(0, position(positions, PayloadRows.CONTENT)));
                }
            }
            return Optional.empty();
        });
        return new Standing(keys.isEnabled(), keys.counts(), keys.missing(), run);
    }

    private static Map<String, Long> positions(JdbcSession session) throws SQLException {
        return session.prepare(POSITIONS).map(row -> row.getString("name"), row -> row.getLong("last_id"));
    }

    private static long position(Map<String, Long> positions, ContentColumn column) {
        return positions.getOrDefault(MARK + column.table(), Long.MIN_VALUE);
    }

    @Override
    public boolean step(int rows) {
        return keys.isEnabled()
                && transactor.read("find content to encrypt", this::hasWork)
                && transactor.transaction("encrypt stored content", session -> step(session, rows));
    }

    private boolean hasWork(JdbcSession session) throws SQLException {
        Map<String, Long> positions = positions(session);
        return columns.stream().anyMatch(column -> position(positions, column) != FINISHED)
                && !session.prepare(NODE_WITHOUT_KEY).exists();
    }

    /** Encrypts the next rows of the first unfinished column. Returns false once every column is finished. */
    private boolean step(JdbcSession session, int rows) throws SQLException {
        session.update(LOCK);
        Map<String, Long> positions = positions(session);
        boolean replacesKeys = session.prepare(REPLACES_KEYS).exists();
        for (ContentColumn column : columns) {
            long position = position(positions, column);
            Optional<Range> range = position == FINISHED ? Optional.empty() : column.next(session, position, rows);
            if (range.isPresent()) {
                // Many rows may share a position, so a range can take several steps.
                if (column.encrypt(session, cipher, range.get(), replacesKeys, rows + 1) > rows) {
                    return true;
                }
                if (column.equals(PayloadRows.CONTENT)) {
                    encryptCustomers(session, range.get());
                }
            }
            boolean hasMore = range.isPresent()
                    && column.next(session, range.get().upTo(), 1).isPresent();
            session.update(
                    SET_POSITION, MARK + column.table(), hasMore ? range.get().upTo() : FINISHED);
            if (hasMore) {
                return true;
            }
        }
        session.update(END_REPLACING);
        return false;
    }

    /** Digests from before encryption was switched on would let a copy of the database confirm a guessed address. */
    private void encryptCustomers(JdbcSession session, Range range) throws SQLException {
        Map<Long, Digests> tasks = session.prepare(CUSTOMERS, range.after(), range.upTo())
                .map(row -> row.getLong("id"), row -> Digests.of(row.getBytes("customer")));
        for (Map.Entry<Long, Digests> task : tasks.entrySet()) {
            Digests encrypted = keys.customers().encrypted(task.getValue());
            session.prepare(SET_CUSTOMER)
                    .addBlob(encrypted.column())
                    .add(task.getKey())
                    .update();
            digestCopies.replace(session, task.getKey(), task.getValue(), encrypted);
        }
    }
}
