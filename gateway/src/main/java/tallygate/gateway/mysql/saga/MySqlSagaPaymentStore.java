package tallygate.gateway.mysql.saga;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.LedgerEffect;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.payment.DiscrepancyWriter;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.OrderMoney;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaPaymentStore;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.Step;
import tallygate.gateway.task.LeasedTask;

/** The tables {@code saga_payment} and {@code saga_claim}. */
public final class MySqlSagaPaymentStore implements SagaPaymentStore {
    private static final String RECEIVE = """
        INSERT INTO saga_payment (biz_id, saga_type, effect_key, account, payment_id, task_id, delta_minor, currency, is_test)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON DUPLICATE KEY UPDATE id = id
        """;
    /** The changed counter makes a node that has just found no money read the step again. */
    private static final String ASK_NOW = """
        UPDATE saga_log SET next_try_time = UTC_TIMESTAMP(3), asks = asks + 1 WHERE request_id = ? AND action_status = {step.sent}
        """;

    private static final String TIMES = """
        SELECT s.created_at AS started, l.created_at AS waits_since, UTC_TIMESTAMP(3) AS now
          FROM saga_instance s JOIN saga_log l ON l.request_id = ? WHERE s.id = ?
        """;
    private static final String CLAIM =
            "INSERT INTO saga_claim (saga_row, amount_minor, currency, last_payment) VALUES (?, ?, ?, ?) ON DUPLICATE"
                    + " KEY UPDATE saga_row = saga_row";
    /** Changes no row if the value is the same, or if the saga has moved on, which its next transition will notice. */
    private static final String WAIT_UNTIL =
            "UPDATE saga_instance SET waits_until = ? WHERE id = ? AND status = {saga.running}";

    private record Times(Instant started, Instant waitsSince, Instant now) {}

    private final Transactor transactor;
    private final UndoneSagas undone;

    public MySqlSagaPaymentStore(Transactor transactor, DiscrepancyWriter discrepancies) {
        this.transactor = transactor;
        this.undone = new UndoneSagas(transactor, discrepancies);
    }

    @Override
    public SagaPaymentStore.Receipt receive(String sagaType, PaymentFeed feed, LeasedTask task, LedgerEffect effect) {
        return transactor.transaction("give payment to saga", session -> {
            if (task.payment().isTest() && !OrderSagas.countsTestMoney(session, feed)) {
                return SagaPaymentStore.Receipt.IGNORED;
            }
            byte[] order = IdColumns.column(task.bizId());
            List<OrderSagas.Saga> sagas = order.length == 0
                    ? List.of()
                    : OrderSagas.lock(session, order).ofType(sagaType);
            if (sagas.isEmpty()) {
                return SagaPaymentStore.Receipt.NO_SAGA;
            }
            session.update(
                    RECEIVE,
                    order,
                    sagaType,
                    IdColumns.column(task.effectKey()),
                    IdColumns.column(task.source()),
                    IdColumns.column(effect.paymentId()),
                    task.lease().id(),
                    effect.deltaMinor(),
                    effect.currency(),
                    task.payment().isTest());
            if (effect.deltaMinor() > 0) {
                for (OrderSagas.Saga saga : sagas) {
                    wake(session, saga);
                }
            }
            return SagaPaymentStore.Receipt.STORED;
        });
    }

    private static void wake(JdbcSession session, OrderSagas.Saga saga) throws SQLException {
        if (saga.status().isRolledBack()) {
            UndoneSagas.watch(session, saga.row());
        } else if (saga.isWaiting()) {
            session.update(ASK_NOW, saga.id().request(Direction.FORWARD, saga.step()));
            session.update(SagaSql.WAKE, saga.row());
        }
    }

    @Override
    public Wait check(SagaSnapshot saga, Step step, Money price, PaymentFeed feed) {
        long row = saga.lease().row();
        return transactor.transaction("check saga payment", session -> {
            OrderSagas order = OrderSagas.lock(session, saga);
            Times times = session.prepare(TIMES, saga.id().request(Direction.FORWARD, step.seq()), row)
                    .one(found ->
                            new Times(found.instant("started"), found.instant("waits_since"), found.instant("now")));
            OrderMoney money = order.money(feed);
            Money received = money.unclaimed(saga.type(), price.currency());
            if (received.minor() >= price.minor()
                    || money.claims().stream().anyMatch(claim -> claim.sagaRow() == row)) {
                session.update(
                        CLAIM,
                        row,
                        price.minor(),
                        price.currency(),
                        money.delivered().isEmpty()
                                ? 0
                                : money.delivered().getLast().id());
                session.update(WAIT_UNTIL, Optional.empty(), row);
                return new Wait.Paid(Duration.between(times.waitsSince(), times.now()));
            }
            Instant deadline = times.waitsSince().plus(step.paymentWait().orElseThrow());
            session.update(WAIT_UNTIL, deadline, row);
            return times.now().isBefore(deadline)
                            || PaymentsUnderWay.exist(order, feed, times.started(), deadline, times.now())
                    ? new Wait.Open(Duration.between(times.now(), deadline))
                    : new Wait.Expired(received);
        });
    }

    @Override
    public boolean checkUndone(Function<String, PaymentFeed> feeds) {
        return undone.checkDue(feeds);
    }
}
