package tallygate.gateway.mysql.saga;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.saga.OrderMoney;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;

/**
 * The sagas of one order, locked for a transaction. Whatever gives, claims or reports the order's money takes this lock
 * first, so a payment and a rollback cannot miss each other, and two sagas cannot claim one payment.
 */
record OrderSagas(JdbcSession session, byte[] order, List<OrderSagas.Saga> sagas) {
    private static final String SAGAS =
            "SELECT id, saga_id, saga_type, status, task_id, current_step, waits_until FROM saga_instance";
    private static final String OF_ORDER = SAGAS + " FORCE INDEX (k_biz) WHERE biz_id = ? ORDER BY id FOR UPDATE";
    private static final String WITH_RERUN = SAGAS + " WHERE saga_id IN (?, ?) FOR UPDATE";
    private static final String DELIVERED = """
        SELECT id, saga_type, account, payment_id, task_id, delta_minor, currency
          FROM saga_payment FORCE INDEX (uk_entry) WHERE biz_id = ? AND is_test <= ? ORDER BY id
        """;
    private static final String BOOKED = """
        SELECT effect_key, payment_id, delta_minor, currency FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? AND is_test <= ?
        """;
    private static final String CLAIMS = """
        SELECT s.id, s.saga_type, c.amount_minor, c.currency, c.last_payment
          FROM saga_instance s FORCE INDEX (k_biz) STRAIGHT_JOIN saga_claim c ON c.saga_row = s.id
         WHERE s.biz_id = ? AND s.status IN ({saga.running}, {saga.completed})
         ORDER BY c.last_payment, s.id
        """;
    private static final String IS_LIVE = "SELECT 1 FROM live_account WHERE source = ?";

    record Saga(long row, SagaId id, String type, SagaStatus status, OptionalLong task, int step, boolean isWaiting) {}

    /** @param order the value of the column {@code biz_id}; not empty */
    static OrderSagas lock(JdbcSession session, byte[] order) throws SQLException {
        return new OrderSagas(session, order, session.prepare(OF_ORDER, order).list(OrderSagas::saga));
    }

    /** Sagas without an order have nothing to do with each other, except for a rerun. */
    static OrderSagas lock(JdbcSession session, SagaSnapshot saga) throws SQLException {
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
                row.optionalInstant("waits_until").isPresent());
    }

    List<Saga> ofType(String type) {
        return sagas.stream().filter(saga -> saga.type().equals(type)).toList();
    }

    OrderMoney money(PaymentFeed feed) throws SQLException {
        return money(session, order, feed);
    }

    /** Without the lock, the result is good for display only. */
    static OrderMoney money(JdbcSession session, byte[] order, PaymentFeed feed) throws SQLException {
        if (order.length == 0) {
            return new OrderMoney(List.of(), List.of(), List.of());
        }
        boolean countsTests = countsTestMoney(session, feed);
        return new OrderMoney(
                session.prepare(DELIVERED, order, countsTests)
                        .list(row -> new OrderMoney.Delivered(
                                row.getLong("id"),
                                row.getString("saga_type"),
                                row.text("account"),
                                row.text("payment_id"),
                                row.getLong("task_id"),
                                amount(row, "delta_minor"))),
                session.prepare(BOOKED, order, countsTests)
                        .list(row -> new OrderMoney.Booked(
                                row.text("effect_key"), row.text("payment_id"), amount(row, "delta_minor"))),
                session.prepare(CLAIMS, order)
                        .list(row -> new OrderMoney.Claim(
                                row.getLong("id"),
                                row.getString("saga_type"),
                                amount(row, "amount_minor"),
                                row.getLong("last_payment"))));
    }

    private static Money amount(Row row, String column) throws SQLException {
        return new Money(row.getLong(column), row.getString("currency"));
    }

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
