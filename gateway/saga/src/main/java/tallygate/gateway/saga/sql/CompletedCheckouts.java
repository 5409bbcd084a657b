package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.order.Purchases;
import tallygate.gateway.payment.Purchase;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.payment.OrderMoney;
import tallygate.gateway.task.EffectKeys;

/**
 * Opens a discrepancy if an order's money changes after its <i>checkout</i>, a saga that awaits a payment, has taken
 * its price. It reports a further payment that no saga takes, a payment that an operator has voided or moved, and a
 * refund that the shop may not know of. It closes the discrepancy when the money and the sagas agree again.
 *
 * <p>Each row of {@code checkout_check} schedules the check of one entry that a route has delivered to the sagas.
 * Entries without a row, such as those from before an upgrade, are left alone.
 */
final class CompletedCheckouts {
    private static final int BATCH = 100;

    /** A further payment is checked only after this delay, since the shop may be about to start another saga. */
    private static final Duration FOR_NEXT_SAGA = Duration.ofMinutes(10);

    /** A route need not deliver refunds, so the ledger is read again while a discrepancy is open. */
    private static final Duration RECHECK = Duration.ofSeconds(30);

    private static final String WATCH = """
        INSERT INTO checkout_check (payment_row, check_at)
        SELECT id, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND FROM saga_payment WHERE biz_id = ? AND saga_type = ? AND effect_key = ?
        ON DUPLICATE KEY UPDATE payment_row = payment_row
        """;

    private static final String DUE = """
        SELECT c.payment_row, COALESCE(p.biz_id, '') AS biz_id, COALESCE(p.saga_type, '') AS saga_type
          FROM checkout_check c LEFT JOIN saga_payment p ON p.id = c.payment_row
         WHERE c.check_at <= UTC_TIMESTAMP(3) ORDER BY c.check_at LIMIT %d
        """.formatted(BATCH);

    private static final String REPORTED = """
        SELECT d.id, d.source, d.reference, d.kind, d.status = {discrepancy.resolved} AS is_resolved
          FROM checkout_check c JOIN discrepancy d ON d.id = c.discrepancy_id WHERE c.payment_row = ?
        """;

    /**
     * Finds the entry if it was booked, or made at the provider, before the saga completed. The provider's time needs a
     * margin and must follow the last payment's: providers date to the second, and some give a refund its payment's
     * time.
     */
    private static final String CAME_BEFORE = """
        SELECT 1
          FROM saga_instance s STRAIGHT_JOIN ledger_entry e FORCE INDEX (k_order) ON e.order_id = s.biz_id
         WHERE s.id = ? AND e.effect_key = ?
           AND (e.entered_at < s.updated_at OR e.occurred_at + INTERVAL 2 SECOND < s.updated_at AND e.occurred_at > (
                SELECT MAX(p.occurred_at) FROM ledger_entry p FORCE INDEX (k_order) WHERE p.order_id = s.biz_id AND p.delta_minor > 0))
        """;

    private static final String CHECK_AGAIN =
            "UPDATE checkout_check SET discrepancy_id = ?, check_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND WHERE"
                    + " payment_row = ?";
    private static final String FORGET = "DELETE FROM checkout_check WHERE payment_row = ?";

    private record Due(long row, String order, String sagaType) {}

    private record Reported(long id, String source, String reference, String kind, boolean isResolved) {}

    private final Transactor transactor;
    private final DiscrepancyWriter discrepancies;

    CompletedCheckouts(Transactor transactor, DiscrepancyWriter discrepancies) {
        this.transactor = transactor;
        this.discrepancies = discrepancies;
    }

    /** Schedules the check of a delivered entry, unless the entry only returns money that had gone back. */
    static void watch(OrderSagas order, String sagaType, String effectKey, long deltaMinor) throws SQLException {
        if (deltaMinor < 0 || OrderMoney.effectOf(effectKey).collects()) {
            order.session()
                    .update(
                            WATCH,
                            deltaMinor > 0 ? FOR_NEXT_SAGA : Duration.ZERO,
                            order.order(),
                            sagaType,
                            IdColumns.column(effectKey));
        }
    }

    /** Schedules checks of the order's payments when a saga takes its price. A single entry costs no statement. */
    static void watchEarlier(OrderSagas order, String sagaType, OrderMoney money) throws SQLException {
        for (OrderMoney.Delivered payment : money.delivered()) {
            if (money.delivered().size() > 1
                    && payment.sagaType().equals(sagaType)
                    && payment.amount().minor() > 0) {
                watch(order, sagaType, payment.effectKey(), payment.amount().minor());
            }
        }
    }

    /** @return whether more are due */
    boolean checkDue(Function<String, PaymentFeed> feeds) {
        List<Due> due = transactor.list(
                "find checkouts to check",
                row -> new Due(row.getLong("payment_row"), row.text("biz_id"), row.getString("saga_type")),
                DUE);
        for (Due one : due) {
            transactor.transaction(
                    "check completed checkout",
                    session -> one.order().isEmpty()
                            ? session.update(FORGET, one.row())
                            : check(
                                    OrderSagas.lock(session, IdColumns.column(one.order())),
                                    one,
                                    feeds.apply(one.sagaType())));
        }
        return due.size() == BATCH;
    }

    /** Opens or closes the entry's discrepancy. The check repeats while that is open or a saga is under way. */
    private int check(OrderSagas order, Due due, PaymentFeed feed) throws SQLException {
        JdbcSession session = order.session();
        Optional<Reported> reported = session.prepare(REPORTED, due.row())
                .first(row -> new Reported(
                        row.getLong("id"),
                        row.text("source"),
                        row.text("reference"),
                        row.getString("kind"),
                        row.getBoolean("is_resolved")));
        OrderMoney money = order.money(feed);
        Optional<OrderMoney.Delivered> delivered =
                money.delivered().stream().filter(one -> one.id() == due.row()).findFirst();
        if (delivered.isEmpty() || reported.filter(Reported::isResolved).isPresent()) {
            return session.update(FORGET, due.row());
        }
        List<OrderSagas.Saga> sagas = order.ofType(due.sagaType());
        boolean isUnderWay = sagas.stream().anyMatch(saga -> !saga.status().isEnded());
        Optional<DiscrepancyFinding> finding = delivered.get().amount().minor() > 0
                ? surplus(order, due, money, delivered.get(), OrderSagas.countsTestMoney(session, feed))
                : OrderMoney.effectOf(delivered.get().effectKey()).collects()
                        ? shortfall(order, due, money, delivered.get())
                        : unknownRefund(order, due, money, delivered.get(), feed);
        if (finding.isPresent()) {
            long id = reported.isPresent()
                    ? reported.get().id()
                    : discrepancies.opener().open(session, finding.get()).id();
            return session.update(CHECK_AGAIN, id, RECHECK, due.row());
        }
        if (reported.isPresent()) {
            Reported open = reported.get();
            discrepancies
                    .resolver()
                    .resolve(session, open.source(), open.reference(), open.kind(), Sentence.of("note.sagas-agree"));
        }
        return isUnderWay
                ? session.update(CHECK_AGAIN, Optional.empty(), RECHECK, due.row())
                : session.update(FORGET, due.row());
    }

    /**
     * Reports a payment that no saga needed, if the newest saga has completed. After a rollback {@link UndoneSagas}
     * reports the money instead, and a saga that still waits may take it as a part of its price.
     */
    private static Optional<DiscrepancyFinding> surplus(
            OrderSagas order, Due due, OrderMoney money, OrderMoney.Delivered payment, boolean countsTests)
            throws SQLException {
        List<OrderSagas.Saga> sagas = order.ofType(due.sagaType());
        if (sagas.isEmpty() || sagas.getLast().status() != SagaStatus.COMPLETED || !money.isSurplus(payment)) {
            return Optional.empty();
        }
        List<Purchase> purchases = Purchases.of(order.session(), order.order(), countsTests);
        EffectKey effect = OrderMoney.effectOf(payment.effectKey());
        return purchases.stream()
                .filter(one -> one.effect().equals(effect))
                .findFirst()
                .map(own -> inProvidersOrder(own, purchases, money, payment))
                .map(surplus -> {
                    Purchase other = purchases.stream()
                            .filter(one -> !one.equals(surplus))
                            .findFirst()
                            .orElse(surplus);
                    return surplus.finding(
                            surplus.kindAfter(other),
                            Purchase.FOUND_BY_SAGA,
                            due.order(),
                            Sentence.of(
                                    "saga.surplus",
                                    surplus.paid().text(),
                                    surplus.id(),
                                    sagas.getLast().id().value()));
                });
    }

    /**
     * Chooses which of several equal payments to name as the surplus. They may be delivered in any order, but
     * statements and order reports name the provider's later one. Naming the other here would have both refunded.
     */
    private static Purchase inProvidersOrder(
            Purchase own, List<Purchase> purchases, OrderMoney money, OrderMoney.Delivered payment) {
        List<Purchase> equal = purchases.stream()
                .filter(one -> one.account().equals(own.account())
                        && one.paid().equals(own.paid())
                        && one.leftMinor() == own.leftMinor())
                .toList();
        Set<EffectKey> deliveredBefore = money.delivered().stream()
                .filter(one -> one.id() < payment.id() && one.sagaType().equals(payment.sagaType()))
                .map(one -> OrderMoney.effectOf(one.effectKey()))
                .collect(Collectors.toSet());
        return equal.get((int) equal.stream()
                .filter(one -> !one.equals(own) && deliveredBefore.contains(one.effect()))
                .count());
    }

    /** Reports a completed saga that lacks part of its price because an operator voided or moved a payment. */
    private static Optional<DiscrepancyFinding> shortfall(
            OrderSagas order, Due due, OrderMoney money, OrderMoney.Delivered correction) throws SQLException {
        String account = EffectKeys.account(correction.account());
        for (OrderSagas.Saga saga : order.ofType(due.sagaType()).reversed()) {
            Optional<OrderMoney.Claim> claim =
                    money.claimOf(saga.row()).filter(_ -> saga.status() == SagaStatus.COMPLETED);
            Optional<Money> left = claim.flatMap(money::shareIfShortWithoutRefunds);
            if (left.isPresent() && isByOperator(order.session(), account, correction)) {
                Money price = claim.orElseThrow().amount();
                Sentence text = Sentence.of(
                        "saga.lost-payment",
                        due.order(),
                        saga.id().value(),
                        price.text(),
                        left.get().text());
                return Optional.of(DiscrepancyFinding.of(
                                DiscrepancyKind.CORRECTION_UNDELIVERED.code(),
                                account,
                                "saga:" + saga.id() + " #" + due.row(),
                                Purchase.FOUND_BY_SAGA,
                                text)
                        .about(correction.task(), due.order())
                        .withOurs(OptionalLong.of(left.get().minor() - price.minor()), price.currency()));
            }
        }
        return Optional.empty();
    }

    /**
     * Reports a refund or dispute of a completed saga's money if it came before completion, or if no route tells the
     * shop of it. Otherwise it is normal.
     */
    private static Optional<DiscrepancyFinding> unknownRefund(
            OrderSagas order, Due due, OrderMoney money, OrderMoney.Delivered refund, PaymentFeed feed)
            throws SQLException {
        String account = EffectKeys.account(refund.account());
        for (OrderSagas.Saga saga : order.ofType(due.sagaType()).reversed()) {
            Optional<OrderMoney.Claim> claim =
                    money.claimOf(saga.row()).filter(_ -> saga.status() == SagaStatus.COMPLETED);
            Optional<Money> left = claim.flatMap(money::shareIfShort);
            if (left.isEmpty()) {
                continue;
            }
            boolean cameBefore = order.session()
                    .prepare(CAME_BEFORE, saga.row(), IdColumns.column(refund.ledgerKey()))
                    .exists();
            Sentence text = Sentence.of(
                    cameBefore ? "saga.refunded-before" : "saga.refund-unheard",
                    due.order(),
                    saga.id().value(),
                    claim.orElseThrow().amount().text(),
                    left.get().text());
            return Optional.of(DiscrepancyFinding.of(
                                    DiscrepancyKind.CHECKOUT_DIFFERS.code(),
                                    account,
                                    saga.id() + " #" + due.row(),
                                    Purchase.FOUND_BY_SAGA,
                                    text)
                            .about(refund.task(), due.order())
                            .withOurs(
                                    OptionalLong.of(refund.amount().minor()),
                                    refund.amount().currency()))
                    .filter(_ -> cameBefore || feed.accountsWithoutRefunds().contains(account));
        }
        return Optional.empty();
    }

    /**
     * Call when a saga takes its price. Reports each newer saga that is queued behind it, since that may be the changed
     * order which the customer paid for. The report closes when the newer saga takes a price too. An order with one
     * saga costs no statement.
     */
    void reportQueued(OrderSagas order, SagaSnapshot saga, OrderMoney money) throws SQLException {
        Optional<OrderMoney.Delivered> payment = money.delivered().stream()
                .filter(one -> one.amount().minor() > 0)
                .findFirst();
        List<OrderSagas.Saga> sagas = order.ofType(saga.type());
        if (payment.isEmpty() || sagas.size() == 1) {
            return;
        }
        String kind = DiscrepancyKind.CHECKOUT_DIFFERS.code();
        String account = EffectKeys.account(payment.get().account());
        discrepancies
                .resolver()
                .resolve(order.session(), account, saga.id().value(), kind, Sentence.of("note.sagas-agree"));
        for (OrderSagas.Saga queued : sagas) {
            if (queued.row() > saga.lease().row() && queued.status() == SagaStatus.CREATED) {
                Sentence text = Sentence.of(
                        "saga.paid-older",
                        saga.bizId(),
                        saga.id().value(),
                        queued.id().value());
                discrepancies
                        .opener()
                        .open(
                                order.session(),
                                DiscrepancyFinding.of(kind, account, queued.id().value(), Purchase.FOUND_BY_SAGA, text)
                                        .about(payment.get().task(), saga.bizId()));
            }
        }
    }

    /** True if an operator has changed the payment. Providers correct payments too, as with a partial capture. */
    private static boolean isByOperator(JdbcSession session, String account, OrderMoney.Delivered correction)
            throws SQLException {
        String id = OrderMoney.effectOf(correction.effectKey()).lookupKey();
        return LedgerStore.intactPayments(session, account, List.of(id)).stream()
                .flatMap(payment -> payment.facts().stream())
                .anyMatch(fact -> fact.isVoided() || fact.source() == Fact.Source.OPERATOR);
    }
}
