package tallygate.gateway.mysql.encryption;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.task.TaskContent;
import tallygate.signature.RawRequest;

/** Re-encrypts tasks in id order. A row of {@code retention_mark} holds the position while it runs. */
public final class MySqlPayloadVault implements PayloadVault {
    private static final String CURSOR = "SELECT last_id FROM retention_mark WHERE name = 'reencrypt'";
    private static final String LOCK_CURSOR = CURSOR + " FOR UPDATE SKIP LOCKED";
    private static final String ADVANCE_CURSOR = "UPDATE retention_mark SET last_id = ? WHERE name = 'reencrypt'";
    private static final String END = "DELETE FROM retention_mark WHERE name = 'reencrypt'";
    private static final String NEXT = "SELECT id FROM async_task WHERE id > ? ORDER BY id LIMIT ?";
    private static final String ROW = """
        SELECT request_method, request_scheme, request_authority, request_target, request_headers, remote_address,
               payload, content, source, event_id, biz_id, amount_minor, currency, payload_key
          FROM async_task
         WHERE id = ? AND payload IS NOT NULL AND payload_key <> ?
           FOR UPDATE
        """;
    private static final String SET_CIPHERTEXT = """
        UPDATE async_task
           SET payload = ?, content = NULL, request_target = NULL, request_headers = NULL, payload_key = ?
         WHERE id = ? AND payload_key = ?
        """;

    private final Transactor transactor;
    private final PayloadKeys keys;
    private final PayloadCipher reencrypt;

    public MySqlPayloadVault(Transactor transactor, PayloadKeys keys, PayloadCipher cipher) {
        this.transactor = transactor;
        this.keys = keys;
        this.reencrypt = cipher;
    }

    @Override
    public Optional<String> prepare() {
        return keys.prepare();
    }

    @Override
    public long unreadable() {
        return reencrypt.unreadable();
    }

    @Override
    public Standing status() {
        Optional<Long> run = transactor.first("reencryption", row -> row.getLong("last_id"), CURSOR);
        return new Standing(keys.isEnabled(), keys.counts(), keys.missing(), run);
    }

    @Override
    public boolean step(int rows) {
        return keys.isEnabled()
                && transactor.transaction("reencrypt", session -> {
                    long after;
                    try (Row mark = session.prepare(LOCK_CURSOR).rows()) {
                        if (!mark.next()) {
                            return false;
                        }
                        after = mark.getLong("last_id");
                    }
                    List<Long> ids = next(session, after, rows);
                    for (long id : ids) {
                        reencrypt(session, id);
                    }
                    new BatchRequests(session, reencrypt)
                            .reencrypt(after, ids.isEmpty() ? Long.MAX_VALUE : ids.getLast());
                    if (ids.isEmpty()) {
                        session.update(END);
                    } else {
                        new AttemptResponses(reencrypt).reencrypt(session, after, ids.getLast());
                        session.update(ADVANCE_CURSOR, ids.getLast());
                    }
                    return !ids.isEmpty();
                });
    }

    private static List<Long> next(JdbcSession session, long after, int rows) throws SQLException {
        return session.prepare(NEXT, after, rows).list(row -> row.getLong("id"));
    }

    /** Leaves an undecryptable row unchanged, since its key may be restored. */
    private void reencrypt(JdbcSession session, long id) throws SQLException {
        int now = keys.current().id();
        PayloadRows.RowBinding at;
        TaskContent held;
        try (Row row = session.prepare(ROW, id, now).rows()) {
            if (!row.next()) {
                return;
            }
            at = PayloadRows.RowBinding.read(row.results(), id, row.position("source"));
            held = PayloadRows.content(row.results(), row.position("request_method"), at, reencrypt);
        } catch (UnreadableException e) {
            return;
        }
        store(session, at, held);
    }

    /** @return 1, or 0 if the row's key has changed meanwhile */
    private int store(JdbcSession session, PayloadRows.RowBinding at, TaskContent held) throws SQLException {
        RawRequest request = held.request();
        Optional<byte[]> content = java.util.Arrays.equals(request.body(), held.content())
                ? Optional.empty()
                : Optional.of(held.content());
        PayloadCipher.Ciphertext ciphertext = reencrypt.encrypt(PayloadCipher.pack(request, content), at.aad());
        return session.update(SET_CIPHERTEXT, ciphertext.bytes(), ciphertext.key(), at.id(), at.key());
    }
}
