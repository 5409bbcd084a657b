package tallygate.gateway.mysql.encryption;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.mysql.encryption.CustomerDigests.Digests;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.signature.RawRequest;

/** Re-encrypts tasks in id order. A row of {@code retention_mark} holds the position while it runs. */
public final class MySqlPayloadVault implements PayloadVault {
    private static final String CURSOR = "SELECT last_id FROM retention_mark WHERE name = 'reencrypt'";
    private static final String LOCK_CURSOR = CURSOR + " FOR UPDATE SKIP LOCKED";
    private static final String ADVANCE_CURSOR = "UPDATE retention_mark SET last_id = ? WHERE name = 'reencrypt'";
    private static final String END = "DELETE FROM retention_mark WHERE name = 'reencrypt'";
    private static final String NEXT = "SELECT id FROM async_task WHERE id > ? ORDER BY id LIMIT ?";
    private static final String ROW = "SELECT " + PayloadRows.COLUMNS
            + " FROM async_task WHERE id = ? AND payload IS NOT NULL AND payload_key <> ? FOR UPDATE";
    private static final String SET_CIPHERTEXT = """
        UPDATE async_task
           SET payload = ?, content = NULL, request_target = NULL, request_headers = NULL, payload_key = ?
         WHERE id = ? AND payload_key = ?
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

    public MySqlPayloadVault(Transactor transactor, PayloadKeys keys, PayloadCipher cipher, DigestCopies digestCopies) {
        this.transactor = transactor;
        this.keys = keys;
        this.cipher = cipher;
        this.digestCopies = digestCopies;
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
        Optional<Long> run = transactor.first("reencryption", row -> row.getLong("last_id"), CURSOR);
        return new Standing(keys.isEnabled(), keys.counts(), keys.missing(), run);
    }

    @Override
    public boolean step(int rows) {
        return keys.isEnabled() && transactor.transaction("reencrypt", session -> step(session, rows));
    }

    private boolean step(JdbcSession session, int rows) throws SQLException {
        Optional<Long> cursor = session.prepare(LOCK_CURSOR).first(row -> row.getLong("last_id"));
        if (cursor.isEmpty()) {
            return false;
        }
        long after = cursor.get();
        List<Long> ids = session.prepare(NEXT, after, rows).list(row -> row.getLong("id"));
        for (long id : ids) {
            reencrypt(session, id);
        }
        new BatchRequests(session, cipher).reencrypt(after, ids.isEmpty() ? Long.MAX_VALUE : ids.getLast());
        if (ids.isEmpty()) {
            session.update(END);
            return false;
        }
        new AttemptResponses(cipher).reencrypt(session, after, ids.getLast());
        encryptCustomers(session, after, ids.getLast());
        session.update(ADVANCE_CURSOR, ids.getLast());
        return true;
    }

    /** Digests from before encryption was switched on would let a copy of the database confirm a guessed address. */
    private void encryptCustomers(JdbcSession session, long after, long last) throws SQLException {
        Map<Long, Digests> tasks = session.prepare(CUSTOMERS, after, last)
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

    /** Leaves an undecryptable row unchanged, since its key may be restored. */
    private void reencrypt(JdbcSession session, long id) throws SQLException {
        PayloadRows.Payload stored;
        try (Row row = session.prepare(ROW, id, keys.current().id()).rows()) {
            if (!row.next()) {
                return;
            }
            stored = PayloadRows.read(row, id, cipher);
        } catch (UnreadableException e) {
            return;
        }
        RawRequest request = stored.content().request();
        Optional<byte[]> content =
                Optional.of(stored.content().content()).filter(bytes -> !Arrays.equals(bytes, request.body()));
        PayloadCipher.Ciphertext ciphertext = cipher.encrypt(
                PayloadCipher.pack(request, content), stored.binding().aad());
        session.update(
                SET_CIPHERTEXT,
                ciphertext.bytes(),
                ciphertext.key(),
                id,
                stored.binding().key());
    }
}
