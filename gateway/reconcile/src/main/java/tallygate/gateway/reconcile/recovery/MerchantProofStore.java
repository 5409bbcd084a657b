package tallygate.gateway.reconcile.recovery;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.provider.StateQuery.PaidOrder;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.TaskRows;

/**
 * Schedules and records the test queries of {@link MerchantProofs}. A <em>proof</em> asks the provider about an order
 * that a webhook has reported as paid. If the provider does not know even that order, the account's queries cannot see
 * that merchant's orders, and would not find a lost payment either.
 *
 * <p>The table {@code order_question_merchant} has a row for each merchant number that an account's webhooks name. A
 * row is forgotten a week after its merchant's newest known payment.
 */
public final class MerchantProofStore {
    private static final int MERCHANT_BYTES_MAX = 64;

    /** The ledger is in the order of time and has no index by account, so the inner limit bounds the search. */
    private static final String RECENT = """
        SELECT e.task_id, e.occurred_at
          FROM (SELECT account, kind, task_id, occurred_at FROM ledger_entry FORCE INDEX (PRIMARY)
                 WHERE occurred_at > UTC_TIMESTAMP(3) - INTERVAL 7 DAY ORDER BY occurred_at DESC LIMIT 20000) e
          STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = e.task_id
         WHERE e.account = ? AND e.kind = 'paid' AND t.suspect IS NULL
           AND t.payment_flags & ({flag.reconstructed} | {flag.follow_up} | {flag.voided}) = 0
         ORDER BY e.occurred_at DESC LIMIT 200
        """;

    private static final String REQUEST = """
        INSERT INTO order_question_merchant (source, merchant, order_no, missing_key, paid_at, next_ask_time)
        VALUES (?, ?, ?, ?, ?, UTC_TIMESTAMP(3))
            ON DUPLICATE KEY UPDATE order_no = VALUES(order_no), missing_key = VALUES(missing_key), paid_at = VALUES(paid_at),
               next_ask_time = COALESCE(next_ask_time, IF(found_at <= UTC_TIMESTAMP(3) - INTERVAL 1 DAY, UTC_TIMESTAMP(3), NULL))
        """;
    private static final String COLUMNS =
            "SELECT source, merchant, order_no, missing_key FROM order_question_merchant ";
    private static final String DUE = COLUMNS
            + "WHERE source = ? AND next_ask_time <= UTC_TIMESTAMP(3) ORDER BY missing_key = '', next_ask_time LIMIT 1";
    private static final String FAILED = COLUMNS + "WHERE unknowns >= 2 ORDER BY source, merchant";
    private static final String ONE = " WHERE source = ? AND merchant = ?";
    private static final String LEASE =
            "UPDATE order_question_merchant SET next_ask_time = UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE" + ONE
                    + " AND next_ask_time <= UTC_TIMESTAMP(3)";
    private static final String FOUND =
            "UPDATE order_question_merchant SET unknowns = 0, next_ask_time = NULL, found_at = UTC_TIMESTAMP(3)" + ONE;
    private static final String UNKNOWN = """
        UPDATE order_question_merchant
           SET next_ask_time = UTC_TIMESTAMP(3) + INTERVAL IF(unknowns = 0, 30, 120) SECOND, unknowns = unknowns + 1
        """ + ONE;
    static final String EXPIRE =
            "DELETE FROM order_question_merchant WHERE paid_at < UTC_TIMESTAMP(3) - INTERVAL 7 DAY";

    /** The stored content of a payment's webhook. */
    public record Webhook(Instant paidAt, byte[] content) {}

    public record Proof(String account, PaidOrder paid) {}

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public MerchantProofStore(Transactor transactor, PayloadCipher cipher) {
        this.transactor = transactor;
        this.cipher = cipher;
    }

    /** The account's payment webhooks of the last week, newest first. It reads a bounded number of rows. */
    public List<Webhook> recentPayments(String account) {
        return transactor.read("read recent payments", session -> {
            List<Webhook> webhooks = new ArrayList<>();
            for (var payment : session.prepare(RECENT, (Object) IdColumns.column(account))
                    .list(row -> Map.entry(new TaskId(row.getLong("task_id")), row.instant("occurred_at")))) {
                content(session, payment.getKey())
                        .ifPresent(content -> webhooks.add(new Webhook(payment.getValue(), content.content())));
            }
            return webhooks;
        });
    }

    /** Empty if it was erased, or cannot be decrypted. */
    private Optional<TaskContent> content(JdbcSession session, TaskId task) throws SQLException {
        try {
            return TaskRows.content(session, task, cipher);
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static byte[] merchant(Proof proof) {
        byte[] bytes = proof.paid().merchant().getBytes(StandardCharsets.UTF_8);
        return Arrays.copyOf(bytes, Math.min(bytes.length, MERCHANT_BYTES_MAX));
    }

    /** Makes the merchant's proof due, unless one has succeeded within a day. */
    public void request(Proof proof, Instant paidAt) {
        transactor.update(
                "request a merchant's proof",
                REQUEST,
                IdColumns.column(proof.account()),
                merchant(proof),
                IdColumns.column(proof.paid().order()),
                proof.paid().missingKey(),
                paidAt);
    }

    /** Leases one due proof. Unless a result is recorded, it is due again in a minute. */
    public Optional<Proof> take(String account) {
        return transactor
                .first("find a merchant's proof", MerchantProofStore::proof, DUE, (Object) IdColumns.column(account))
                .filter(proof -> update("lease a merchant's proof", LEASE, proof) == 1);
    }

    private static Proof proof(Row row) throws SQLException {
        return new Proof(
                row.text("source"),
                new PaidOrder(row.text("order_no"), row.text("merchant"), row.getString("missing_key")));
    }

    private int update(String what, String sql, Proof proof) {
        return transactor.update(what, sql, IdColumns.column(proof.account()), merchant(proof));
    }

    public void recordFound(Proof proof) {
        update("record a merchant's proof", FOUND, proof);
    }

    /** Records that the provider did not know the order. It is asked again in 30 seconds, then every two minutes. */
    public void recordUnknown(Proof proof) {
        update("record a merchant's unknown order", UNKNOWN, proof);
    }

    /** The proofs whose order was unknown at least twice in a row. They raise an alert. */
    public List<Proof> failed() {
        return transactor.list("find merchants that queries cannot see", MerchantProofStore::proof, FAILED);
    }
}
