package tallygate.gateway.saga.sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.EffectKind;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.payment.OrderMoney;
import tallygate.gateway.task.EffectKeys;

/**
 * The sagas of one order, locked for a transaction, and the queries for the order's money. Whatever gives, claims or
 * reports that money takes this lock first, so a payment and a rollback cannot miss each other, and two sagas cannot
 * claim one payment. A saga <i>claims</i> its price when its awaited payment has come.
 */
public record OrderSagas(JdbcSession session, byte[] order, List<OrderSagas.Saga> sagas) {
    private static final String SAGAS =
            "SELECT id, saga_id, saga_type, status, task_id, current_step, waits_until, created_at FROM saga_instance";
    private static final String OF_ORDER = SAGAS + " FORCE INDEX (k_biz) WHERE biz_id = ? ORDER BY id FOR UPDATE";
    private static final String WITH_RERUN = SAGAS + " WHERE saga_id IN (?, ?) FOR UPDATE";
    private static final String DELIVERED = """
        SELECT id, saga_type, account, effect_key, payment_id, task_id, delta_minor, currency
          FROM saga_payment FORCE INDEX (uk_entry) WHERE biz_id = ? AND is_test <= ? ORDER BY id
        """;
    private static final String BOOKED = """
        SELECT account, effect_key, COALESCE(corrects, effect_key) AS effect, payment_id, delta_minor, currency, occurred_at
          FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? AND is_test <= ?
        """;
    /**
     * Reads claims, and <i>acceptances</i>: discrepancies that an operator resolved by keeping the money. Only the
     * latter have a kind. It is one statement, since every paid saga runs it.
     */
    private static final String TAKEN = """
        SELECT '' AS kind, s.id, s.saga_type, c.amount_minor, c.currency, c.last_payment, '' AS source, '' AS reference
          FROM saga_instance s FORCE INDEX (k_biz) STRAIGHT_JOIN saga_claim c ON c.saga_row = s.id
         WHERE s.biz_id = ? AND s.status IN ({saga.running}, {saga.completed})
         UNION ALL
        SELECT kind, COALESCE(task_id, 0), '', 0, '', 0, source, reference
          FROM discrepancy FORCE INDEX (k_order)
         WHERE biz_id = ? AND kind IN (?, ?, ?) AND status = {discrepancy.resolved} AND resolved_by <> ?
         ORDER BY last_payment, id
        """;

    private static final String IS_LIVE = "SELECT 1 FROM live_account WHERE source = ?";

    record Saga(
            long row,
            SagaId id,
            String type,
            SagaStatus status,
            OptionalLong task,
            int step,
            boolean isWaiting,
            Instant started) {
        /** False while it waits for its payment, and once it has rolled back. */
        boolean mayHaveClaimed() {
            return status == SagaStatus.COMPLETED || (status == SagaStatus.RUNNING && !isWaiting);
        }

        /** True if the API started the saga and it rolled back before its first step, usually while it was queued. */
        boolean wasCancelledUnbegun() {
            return status.isRolledBack() && step == 0 && task.isEmpty();
        }
    }

    /** @param order the value of the column {@code biz_id}; not empty */
    public static OrderSagas lock(JdbcSession session, byte[] order) throws SQLException {
        return new OrderSagas(session, order, session.prepare(OF_ORDER, order).list(OrderSagas::saga));
    }

    /** Sagas without an order have nothing to do with each other, except for a rerun. */
    public static OrderSagas lock(JdbcSession session, SagaSnapshot saga) throws SQLException {
        byte[] order = saga.bizId().getBytes(StandardCharsets.UTF_8);
        return order.length > 0
                ? lock(session, order)
                : new OrderSagas(
                        session,
                        order,
                        session.prepare(
                                        WITH_RERUN,
                                        saga.id().value(),
                                        saga.id().rerun().value())
                                .list(OrderSagas::saga));
    }

    private static Saga saga(Row row) throws SQLException {
        return new Saga(
                row.getLong("id"),
                new SagaId(row.getString("saga_id")),
                row.getString("saga_type"),
                SagaStatus.of(row.getInt("status")),
                row.optionalLong("task_id"),
                row.getInt("current_step"),
                row.optionalInstant("waits_until").isPresent(),
                row.instant("created_at"));
    }

    List<Saga> ofType(String type) {
        return sagas.stream().filter(saga -> saga.type().equals(type)).toList();
    }

    public OrderMoney money(PaymentFeed feed) throws SQLException {
        return money(session, order, feed);
    }

    /** Without the lock, the result is good for display only. */
    public static OrderMoney money(JdbcSession session, byte[] order, PaymentFeed feed) throws SQLException {
        if (order.length == 0) {
            return OrderMoney.NONE;
        }
        boolean countsTests = countsTestMoney(session, feed);
        List<OrderMoney.Delivered> delivered = session.prepare(DELIVERED, order, countsTests)
                .list(row -> new OrderMoney.Delivered(
                        row.getLong("id"),
                        row.getString("saga_type"),
                        row.text("account"),
                        row.text("effect_key"),
                        row.text("payment_id"),
                        row.getLong("task_id"),
                        amount(row, "delta_minor")));
        List<OrderMoney.Claim> claims = new ArrayList<>();
        List<OrderMoney.Acceptance> acceptances = new ArrayList<>();
        String undone = DiscrepancyKind.PAID_BUT_UNDONE.code();
        if (!delivered.isEmpty()) {
            session.prepare(
                            TAKEN,
                            order,
                            order,
                            undone,
                            DiscrepancyKind.PAID_TWICE.code(),
                            DiscrepancyKind.PAID_ELSEWHERE.code(),
                            DiscrepancyStore.RECONCILE.name())
                    .forEach(row -> {
                        String kind = row.text("kind");
                        if (kind.isEmpty()) {
                            claims.add(new OrderMoney.Claim(
                                    row.getLong("id"),
                                    row.getString("saga_type"),
                                    amount(row, "amount_minor"),
                                    row.getLong("last_payment")));
                        } else {
                            acceptances.add(
                                    kind.equals(undone)
                                            ? new OrderMoney.Acceptance.Undone(row.getLong("id"))
                                            : new OrderMoney.Acceptance.Surplus(
                                                    row.text("source") + ":" + row.text("reference")));
                        }
                    });
        }
        return new OrderMoney(delivered, booked(session, order, countsTests), claims, acceptances);
    }

    static List<OrderMoney.Booked> booked(JdbcSession session, byte[] order, boolean countsTests) throws SQLException {
        return session.prepare(BOOKED, order, countsTests)
                .list(row -> new OrderMoney.Booked(
                        row.text("account"),
                        row.text("effect_key"),
                        row.text("payment_id"),
                        amount(row, "delta_minor"),
                        row.instant("occurred_at"),
                        isDispute(EffectKeys.kind(row.text("effect")))));
    }

    static boolean isDispute(Optional<EffectKind> kind) {
        return kind.filter(one -> one == EffectKind.CHARGED_BACK || one == EffectKind.CHARGEBACK_REVERSED)
                .isPresent();
    }

    private static Money amount(Row row, String column) throws SQLException {
        return new Money(row.getLong(column), row.getString("currency"));
    }

    /** True if test payments may pay a saga, which they do until one of the feed's endpoints or accounts is live. */
    static boolean countsTestMoney(JdbcSession session, PaymentFeed feed) throws SQLException {
        if (feed.hasLiveEndpoint()) {
            return false;
        }
        for (String account : feed.undeclaredAccounts()) {
            if (session.prepare(IS_LIVE, IdColumns.column(account)).exists()) {
                return false;
            }
        }
        return true;
    }
}
