package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tallygate.gateway.encryption.Gcm;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.runtime.StoreException;

/**
 * An encrypted payload authenticates its row's order and amount, so it is encrypted again when booking changes them.
 */
final class PayloadRebinder {
    private static final MultiRowSql ENCRYPTED = MultiRowSql.of("""
        SELECT id, source, event_id, biz_id, amount_minor, currency, payload_key, compression, payload
          FROM async_task FORCE INDEX (PRIMARY)
         WHERE id IN ((…)) AND payload_key <> 0 AND payload IS NOT NULL
           FOR UPDATE
        """, "?");
    private static final MultiRowSql SET = new MultiRowSql(
            rows -> "UPDATE async_task FORCE INDEX (PRIMARY) SET payload = CASE id" + " WHEN ? THEN ?".repeat(rows)
                    + " END WHERE id IN (" + String.join(", ", Collections.nCopies(rows, "?")) + ")");

    /** Keeps a statement of the largest payloads below the packet size. */
    private static final int ROWS_MAX = 32;

    private record Payload(long task, byte[] bytes) {}

    private final JdbcSession session;
    private final PayloadCipher cipher;

    PayloadRebinder(JdbcSession session, PayloadCipher cipher) {
        this.session = session;
        this.cipher = cipher;
    }

    /** Call before the changes are written. */
    void rebind(List<TaskChange> changes) throws SQLException {
        Map<Long, PaymentTask.Booking> changed = new HashMap<>();
        for (TaskChange change : changes) {
            PaymentTask.Booking before = change.task().booking();
            PaymentTask.Booking after = change.booking();
            if (!after.order().equals(before.order())
                    || !after.amountMinor().equals(before.amountMinor())
                    || !after.currency().equals(before.currency())) {
                changed.put(change.task().id().value(), after);
            }
        }
        List<Payload> payloads = new ArrayList<>();
        Batches.forEach(session, ENCRYPTED, changed.keySet(), row -> {
            long id = row.getLong("id");
            PayloadRows.RowBinding old = PayloadRows.RowBinding.read(row.results(), id, row.position("source"));
            PaymentTask.Booking after = Objects.requireNonNull(changed.get(id));
            byte[] aad = PayloadCipher.taskAad(
                    id,
                    row.getBytes("source"),
                    row.getBytes("event_id"),
                    new PayloadCipher.BusinessFields(
                            IdColumns.column(after.order()), after.amountMinor(), after.currency()));
            try {
                byte[] plain =
                        cipher.decrypt(new PayloadCipher.Ciphertext(old.key(), row.getBytes("payload")), old.aad());
                payloads.add(new Payload(id, Gcm.encrypt(cipher.keys().find(old.key()), plain, aad)));
            } catch (UnreadableException e) {
                throw new StoreException(StoreException.Kind.REFUSED, "task " + id + ": " + e.getMessage(), e);
            }
        });
        for (int from = 0; from < payloads.size(); ) {
            int size = SET.fit(Math.min(ROWS_MAX, payloads.size() - from));
            write(payloads.subList(from, from + size));
            from += size;
        }
    }

    private void write(List<Payload> payloads) throws SQLException {
        Params params = session.prepare(SET.exactly(payloads.size()));
        for (Payload payload : payloads) {
            params.add(payload.task()).addBlob(payload.bytes());
        }
        for (Payload payload : payloads) {
            params.add(payload.task());
        }
        if (params.update() != payloads.size()) {
            throw new IllegalStateException("a payload changed under its lock");
        }
    }
}
