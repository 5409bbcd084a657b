package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.payment.OrderMoney;
import tallygate.gateway.saga.payment.StartingPayment;
import tallygate.gateway.saga.sql.SagaPaymentStore.Standing;
import tallygate.gateway.task.EffectKeys;

/**
 * Finds out, just before a step is sent, whether a saga still has its money or it was refunded or disputed. KEPT lets
 * the step go ahead, the two GONE_BACK results fail it, and the others delay it. The money is either the saga's
 * <i>claim</i>, the price that it took when its awaited payment came, or the payment that started it.
 */
final class MoneyStandings {
    private static final String RENEW_CLAIM =
            "UPDATE saga_claim SET last_payment = ? WHERE saga_row = ? AND last_payment = ?";
    private final Transactor transactor;
    private final Outflows outflows;
    private final PendingRefunds pendingRefunds;

    MoneyStandings(Transactor transactor, Outflows outflows, PendingRefunds pendingRefunds) {
        this.transactor = transactor;
        this.outflows = outflows;
        this.pendingRefunds = pendingRefunds;
    }

    Standing ofClaim(SagaSnapshot saga, PaymentFeed feed) {
        if (saga.bizId().isEmpty()) {
            return withoutOrder(saga, feed, _ -> Standing.KEPT);
        }
        return ofOrder(saga, feed, session -> {
            OrderSagas order = OrderSagas.lock(session, saga);
            Optional<OrderMoney.Claim> claim =
                    order.money(feed).claimOf(saga.lease().row());
            if (claim.isEmpty()) {
                return Standing.KEPT;
            }
            List<OrderMoney.Booked> pending =
                    pendingRefunds.of(session, order.order(), claim.get().amount());
            return standing(session, order.money(feed), claim.get(), pending);
        });
    }

    /**
     * Judges the claim as if the pending refunds had succeeded. If its money has gone back but later payments cover it,
     * the claim is extended to those. Example: 50.00 is claimed, paid again, and refunded once; the saga goes on.
     */
    private static Standing standing(
            JdbcSession session, OrderMoney money, OrderMoney.Claim claim, List<OrderMoney.Booked> pending)
            throws SQLException {
        OrderMoney expected = money.with(pending);
        if (!expected.hasGoneBack(claim)) {
            return Standing.KEPT;
        }
        Optional<OrderMoney.Claim> renewed = expected.renewed(claim);
        if (renewed.isPresent()) {
            int changed =
                    session.update(RENEW_CLAIM, renewed.get().lastDelivered(), claim.sagaRow(), claim.lastDelivered());
            return changed == 1 ? Standing.KEPT : Standing.GONE_BACK;
        }
        return money.hasGoneBack(claim) && money.renewed(claim).isEmpty()
                ? Standing.GONE_BACK
                : Standing.REFUND_PENDING;
    }

    Standing ofStartingPayment(SagaSnapshot saga, PaymentFeed feed, StartingPayment payment) {
        if (saga.bizId().isEmpty()) {
            return withoutOrder(
                    saga,
                    feed,
                    session -> payment.hasGoneBack(entriesOf(session, payment)) ? Standing.GONE_BACK : Standing.KEPT);
        }
        return ofOrder(saga, feed, session -> {
            List<OrderMoney.Booked> pending = pendingRefunds.of(session, orderOf(saga), payment.amount());
            List<OrderMoney.Booked> booked = OrderSagas.booked(session, orderOf(saga), true);
            if (payment.hasGoneBack(booked)) {
                return Standing.GONE_BACK;
            }
            return payment.hasGoneBack(
                            Stream.concat(booked.stream(), pending.stream()).toList())
                    ? Standing.REFUND_PENDING
                    : Standing.KEPT;
        });
    }

    /** @param examine runs only if the order has a refund or a dispute */
    private Standing ofOrder(SagaSnapshot saga, PaymentFeed feed, Transactor.Work<Standing> examine) {
        Outflows.Answer answer = outflows.of(orderOf(saga));
        if (feed.isPausedBy(answer.pausedRoutes())) {
            return Standing.UNKNOWN_WHILE_PAUSED;
        }
        return switch (answer.found()) {
            case NONE -> Standing.KEPT;
            case UNBOOKED -> Standing.BEING_BOOKED;
            case SOME ->
                transactor.transaction(
                        "check saga's money", session -> afterRestore(session, saga, examine.run(session)));
        };
    }

    private Standing withoutOrder(SagaSnapshot saga, PaymentFeed feed, Transactor.Work<Standing> examine) {
        return transactor.read(
                "check saga's payment",
                session -> SagaPauses.isPaused(session, feed)
                        ? Standing.UNKNOWN_WHILE_PAUSED
                        : afterRestore(session, saga, examine.run(session)));
    }

    /** Marks a saga that may have shipped in the time that a database restore has lost, for an operator to decide. */
    private static Standing afterRestore(JdbcSession session, SagaSnapshot saga, Standing standing)
            throws SQLException {
        return standing == Standing.GONE_BACK
                        && SagaPauses.lastRestore(session, saga).isPresent()
                ? Standing.GONE_BACK_AFTER_RESTORE
                : standing;
    }

    private static byte[] orderOf(SagaSnapshot saga) {
        return IdColumns.column(saga.bizId());
    }

    private static List<OrderMoney.Booked> entriesOf(JdbcSession session, StartingPayment payment) throws SQLException {
        String key = EffectKey.parse(EffectKeys.effect(payment.effectKey())).lookupKey();
        return LedgerStore.payments(session, EffectKeys.account(payment.source()), List.of(key)).values().stream()
                .flatMap(found -> found.periodOf(key).entries().stream())
                .map(entry -> new OrderMoney.Booked(
                        entry.account(),
                        entry.publicKey(),
                        entry.paymentId(),
                        entry.amount(),
                        entry.time(),
                        OrderSagas.isDispute(entry.effect().kind())))
                .toList();
    }
}
