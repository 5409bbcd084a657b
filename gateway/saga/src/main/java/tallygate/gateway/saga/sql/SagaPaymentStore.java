package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.callback.LedgerEffect;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.provider.OrderQuestions;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.RestoreDoubt;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.payment.OrderMoney;
import tallygate.gateway.saga.payment.StartingPayment;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.LeasedTask;

/**
 * Connects sagas with the money of their orders. {@link #receive} records in {@code saga_payment} each ledger entry
 * that a route delivers. {@link #check} lets a waiting saga <i>claim</i> its price from those entries, in
 * {@code saga_claim}, so that no other saga uses the same money. Both lock the order's sagas first.
 */
public final class SagaPaymentStore {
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

    private static final String RECEIVED =
            "SELECT effect_key FROM saga_payment FORCE INDEX (uk_entry) WHERE biz_id = ? AND SUBSTRING_INDEX(account,"
                    + " '@', 1) = ?";
    private static final String LINKS = "SELECT saga_type, account, ended_at FROM saga_feed";
    private static final String LINK =
            "INSERT INTO saga_feed (saga_type, account) VALUES (?, ?) ON DUPLICATE KEY UPDATE ended_at = NULL";
    private static final String END_LINK =
            "UPDATE saga_feed SET ended_at = ? WHERE saga_type = ? AND account = ? AND ended_at IS NULL";

    /** Nothing wakes a saga when a pending refund fails. */
    private static final Duration REFUND_RECHECK = Duration.ofSeconds(30);

    public enum Receipt {
        /** Stored now or before. */
        STORED,
        /** Test money on a live route. */
        IGNORED,
        /** The order has no saga for it yet, and nothing was stored. */
        NO_SAGA
    }

    /**
     * A saga definition whose sagas may get an account's money.
     *
     * @param startedBy if present, only sagas that were started by then
     */
    public record Recipient(String sagaType, PaymentFeed feed, Optional<Instant> startedBy) {}

    /** An account whose payments continue the sagas of a saga definition. */
    public record Link(String sagaType, String account) {}

    /** What has become of a saga's money. */
    public enum Standing {
        KEPT,
        /** Refunded in full, or disputed. */
        GONE_BACK,
        /** Gone back, but the saga may have shipped in the time that a database restore has lost. */
        GONE_BACK_AFTER_RESTORE,
        /** A refund or dispute is acknowledged, and not yet booked. */
        BEING_BOOKED,
        /** It goes back if the pending refunds succeed. */
        REFUND_PENDING,
        /** An operator has paused a route that feeds the saga, so the ledger may lack a payment or a refund. */
        UNKNOWN_WHILE_PAUSED
    }

    /** Whether a saga that awaits its payment goes on (Paid), keeps waiting (Open) or rolls back (Expired). */
    public sealed interface Wait {
        record Paid(Duration waited) implements Wait {}

        /**
         * @param left until the next check; negative if the deadline has passed while a payment may still be on its way
         *     through the gateway, or missing while a route is paused
         */
        record Open(Duration left) implements Wait {}

        record Expired(Money received) implements Wait {}

        /** Only an operator can tell whether the saga should go on. */
        record InDoubt(RestoreDoubt doubt) implements Wait {}
    }

    private record Times(Instant started, Instant waitsSince, Instant now) {}

    private final Transactor transactor;
    private final UndoneSagas undone;
    private final CompletedCheckouts completed;
    private final MoneyStandings standings;
    private final PendingRefunds pendingRefunds;
    private final Function<String, AskableAccounts> askable;
    private final Predicate<String> isCatchingUp;

    /**
     * @param askable by saga type, the accounts that can be asked whether an order is paid
     * @param isCatchingUp by saga type, true while lost payments may still be recovered after a start; no saga expires
     */
    public SagaPaymentStore(
            Transactor transactor,
            PayloadCipher cipher,
            DiscrepancyWriter discrepancies,
            PendingRefunds pendingRefunds,
            Function<String, AskableAccounts> askable,
            Predicate<String> isCatchingUp) {
        this.isCatchingUp = isCatchingUp;
        this.transactor = transactor;
        this.undone = new UndoneSagas(transactor, cipher, discrepancies);
        this.completed = new CompletedCheckouts(transactor, discrepancies);
        this.standings = new MoneyStandings(transactor, new Outflows(transactor), pendingRefunds);
        this.pendingRefunds = pendingRefunds;
        this.askable = askable;
    }

    /**
     * Stores the links of the configuration, and ends the others.
     *
     * @return those that have ended, and when
     */
    public Map<Link, Instant> link(Set<Link> configured) {
        return transactor.autocommit("link accounts to sagas", session -> {
            for (Link link : configured) {
                session.update(LINK, link.sagaType(), IdColumns.column(link.account()));
            }
            Instant now = session.prepare("SELECT UTC_TIMESTAMP(3) AS now").one(row -> row.instant("now"));
            for (var stored : links(session).entrySet()) {
                Link link = stored.getKey();
                if (stored.getValue().isEmpty() && !configured.contains(link)) {
                    session.update(END_LINK, now, link.sagaType(), IdColumns.column(link.account()));
                }
            }
            Map<Link, Instant> ended = new HashMap<>();
            links(session).forEach((link, end) -> end.ifPresent(time -> ended.put(link, time)));
            ended.keySet().removeAll(configured);
            return ended;
        });
    }

    private static Map<Link, Optional<Instant>> links(JdbcSession session) throws SQLException {
        return session.prepare(LINKS)
                .map(
                        row -> new Link(row.getString("saga_type"), row.text("account")),
                        row -> row.optionalInstant("ended_at"));
    }

    /**
     * Stores a delivered entry and wakes the sagas that wait for it. Idempotent.
     *
     * @param named the saga definition that the route names
     * @param others the other saga definitions that the account pays; each gets the entry if the order has such a saga
     */
    public Receipt receive(Recipient named, List<Recipient> others, LeasedTask task, LedgerEffect effect) {
        return transactor.transaction("give payment to saga", session -> {
            if (!counts(session, task, named)) {
                return Receipt.IGNORED;
            }
            if (task.bizId().isEmpty()) {
                return Receipt.NO_SAGA;
            }
            OrderSagas order = OrderSagas.lock(session, IdColumns.column(task.bizId()));
            boolean isTaken = giveToEach(order, others, _ -> true, task, effect);
            List<OrderSagas.Saga> sagas = order.ofType(named.sagaType());
            if (sagas.isEmpty() && !isTaken && !wasReceived(order, task)) {
                return Receipt.NO_SAGA;
            }
            // Also without a saga of its own: the order may yet get one, and the route delivers only once.
            give(order, named, sagas, task, effect);
            return Receipt.STORED;
        });
    }

    /**
     * Gives a payment to the order's open, API-started sagas of definitions that the account used to pay. It is for a
     * route that now starts sagas instead of continuing them.
     *
     * @return whether a saga got the payment, now or before; if not, the caller starts one
     */
    public boolean divert(List<Recipient> former, LeasedTask task, LedgerEffect effect) {
        return transactor.transaction("give payment to earlier saga", session -> {
            OrderSagas order = OrderSagas.lock(session, IdColumns.column(task.bizId()));
            Predicate<OrderSagas.Saga> isOpenCart = saga -> saga.task().isEmpty()
                    && (saga.status() == SagaStatus.CREATED || saga.status() == SagaStatus.RUNNING);
            return giveToEach(order, former, isOpenCart, task, effect)
                    || (former.stream()
                                    .anyMatch(
                                            one -> !order.ofType(one.sagaType()).isEmpty())
                            && wasReceived(order, task));
        });
    }

    private static boolean counts(JdbcSession session, LeasedTask task, Recipient recipient) throws SQLException {
        return !task.payment().event().isTest() || OrderSagas.countsTestMoney(session, recipient.feed());
    }

    /** Whether this route, or another one of the account, has already given the entry to a saga. */
    private static boolean wasReceived(OrderSagas order, LeasedTask task) throws SQLException {
        return !order.sagas().isEmpty()
                && order.session()
                        .prepare(RECEIVED, order.order(), IdColumns.column(EffectKeys.account(task.source())))
                        .list(row -> EffectKeys.effect(row.text("effect_key")))
                        .contains(EffectKeys.effect(IdColumns.text(task.effectKey())));
    }

    /** @return whether any recipient has such a saga */
    private static boolean giveToEach(
            OrderSagas order,
            List<Recipient> recipients,
            Predicate<OrderSagas.Saga> wanted,
            LeasedTask task,
            LedgerEffect effect)
            throws SQLException {
        boolean isTaken = false;
        for (Recipient recipient : recipients) {
            List<OrderSagas.Saga> sagas = order.ofType(recipient.sagaType()).stream()
                    .filter(wanted)
                    .filter(saga ->
                            !saga.started().isAfter(recipient.startedBy().orElse(Instant.MAX)))
                    .toList();
            if (!sagas.isEmpty() && counts(order.session(), task, recipient)) {
                give(order, recipient, sagas, task, effect);
                isTaken = true;
            }
        }
        return isTaken;
    }

    private static void give(
            OrderSagas order, Recipient recipient, List<OrderSagas.Saga> sagas, LeasedTask task, LedgerEffect effect)
            throws SQLException {
        order.session()
                .update(
                        RECEIVE,
                        order.order(),
                        recipient.sagaType(),
                        IdColumns.column(task.effectKey()),
                        IdColumns.column(task.source()),
                        IdColumns.column(effect.paymentId()),
                        task.lease().id(),
                        effect.deltaMinor(),
                        effect.currency(),
                        task.payment().event().isTest());
        if (sagas.stream().anyMatch(OrderSagas.Saga::mayHaveClaimed)) {
            CompletedCheckouts.watch(order, recipient.sagaType(), task.effectKey(), effect.deltaMinor());
        }
        if (effect.deltaMinor() > 0) {
            for (OrderSagas.Saga saga : sagas) {
                wake(order.session(), saga);
            }
        }
    }

    static void wake(JdbcSession session, OrderSagas.Saga saga) throws SQLException {
        if (saga.status().isRolledBack()) {
            UndoneSagas.watch(session, saga.row());
        } else if (saga.isWaiting()) {
            session.update(ASK_NOW, saga.id().request(Direction.FORWARD, saga.step()));
            session.update(SagaSql.WAKE, saga.row());
        }
    }

    /**
     * Claims the price for the saga if its order has that much unclaimed money, after pending refunds. Otherwise the
     * saga waits until its deadline, and beyond that while a payment may still turn up. Idempotent.
     */
    public Wait check(SagaSnapshot saga, Step step, Money price, PaymentFeed feed) {
        long row = saga.lease().row();
        // Read first, so that the transaction sees what has been recovered.
        boolean mayLackPayment = isCatchingUp.test(saga.type());
        return transactor.transaction("check saga payment", session -> {
            OrderSagas order = OrderSagas.lock(session, saga);
            Times times = session.prepare(TIMES, saga.id().request(Direction.FORWARD, step.seq()), row)
                    .one(found ->
                            new Times(found.instant("started"), found.instant("waits_since"), found.instant("now")));
            OrderMoney money = order.money(feed);
            Money received = money.unclaimed(saga.type(), price.currency());
            boolean isCovered = received.minor() >= price.minor();
            if (isCovered && price.minor() > 0) {
                received = pendingRefunds.deduct(money, order, feed, price).unclaimed(saga.type(), price.currency());
            }
            Instant deadline = times.waitsSince().plus(step.paymentWait().orElseThrow());
            boolean hasClaimed = money.claimOf(row).isPresent();
            // Once a saga has had its money, a partial refund stops nothing, and a pending one is left to the pivot.
            boolean mayHaveHadIt = (isCovered || received.minor() > 0)
                    && received.minor() < price.minor()
                    && mayHaveShippedBeforeRestore(session, saga, money, price, times.started(), isCovered);
            if (received.minor() >= price.minor() || hasClaimed || mayHaveHadIt) {
                session.update(CLAIM, row, price.minor(), price.currency(), money.lastDelivered());
                CompletedCheckouts.watchEarlier(order, saga.type(), money);
                if (!hasClaimed) {
                    completed.reportQueued(order, saga, money);
                }
                session.update(WAIT_UNTIL, Optional.empty(), row);
                // With the claim made, an operator's retry lets the saga go on.
                return !hasClaimed && wasPaidLateBeforeRestore(session, saga, money, price, deadline)
                        ? new Wait.InDoubt(RestoreDoubt.PAID_LATE)
                        : new Wait.Paid(Duration.between(times.waitsSince(), times.now()));
            }
            boolean begins = session.update(WAIT_UNTIL, deadline, row) == 1;
            Duration left = Duration.between(times.now(), deadline);
            // Queries and pauses are read first: whatever they have recovered is under way once they have ended.
            var questions = OrderQuestions.read(
                    session,
                    order.order(),
                    begins || !left.isPositive() ? askable.apply(saga.type()) : AskableAccounts.NONE);
            if (begins) {
                questions.beginWait(price);
            }
            // Past the deadline, keep waiting while a payment may have been made that the saga has not got yet.
            if (left.isPositive()
                    || mayLackPayment
                    || SagaPauses.isPaused(session, feed)
                    || (SagaPauses.lastRestore(session, saga).isPresent() && PaymentsUnderWay.isReportedMissing(order))
                    || PaymentsUnderWay.exist(order, feed, times.started(), deadline, times.now())) {
                return new Wait.Open(isCovered && left.compareTo(REFUND_RECHECK) > 0 ? REFUND_RECHECK : left);
            }
            // Ask the providers once more, so that a lost webhook rolls no paid order back.
            Optional<Duration> untilAnswer = questions.askBeforeRollback(deadline, times.now());
            if (untilAnswer.isPresent()) {
                return new Wait.Open(untilAnswer.get());
            }
            if (mayHaveShippedBeforeRestore(session, saga, money, price, times.started(), isCovered)) {
                session.update(WAIT_UNTIL, Optional.empty(), row);
                return new Wait.InDoubt(RestoreDoubt.MONEY_WENT_BACK);
            }
            return new Wait.Expired(received);
        });
    }

    /** A restored saga that finds too little money may have had enough, and shipped, in the time that is missing. */
    private static boolean mayHaveShippedBeforeRestore(
            JdbcSession session,
            SagaSnapshot saga,
            OrderMoney money,
            Money price,
            Instant started,
            boolean isRefundPending)
            throws SQLException {
        boolean hadEnough =
                money.claims().isEmpty() && money.paidBy(Instant.MAX, saga.type(), price.currency()) >= price.minor();
        return hadEnough
                && SagaPauses.lastRestore(session, saga)
                        .filter(restore -> isRefundPending
                                || money.hasLostMoneySince(Collections.min(List.of(started, restore.from()))))
                        .isPresent();
    }

    /** True if the price was reached between the deadline and a restore, so the saga may have rolled back already. */
    private static boolean wasPaidLateBeforeRestore(
            JdbcSession session, SagaSnapshot saga, OrderMoney money, Money price, Instant deadline)
            throws SQLException {
        return money.paidBy(deadline, saga.type(), price.currency()) < price.minor()
                && SagaPauses.lastRestore(session, saga)
                        .filter(restore -> money.paidBy(restore.to(), saga.type(), price.currency()) >= price.minor())
                        .isPresent();
    }

    /** What has become of the saga's claimed money. Takes one statement if the order has no refund or dispute. */
    public Standing standing(SagaSnapshot saga, PaymentFeed feed) {
        return standings.ofClaim(saga, feed);
    }

    /** What has become of the payment that started the saga. */
    public Standing standing(SagaSnapshot saga, PaymentFeed feed, StartingPayment payment) {
        return standings.ofStartingPayment(saga, feed, payment);
    }

    /** Records that the saga waits for a pending refund until its next check. */
    public void recordRefundWait(SagaSnapshot saga) {
        transactor.transaction("record saga's wait", session -> SagaPauses.extendWait(session, saga));
    }

    /**
     * For how long the saga was paused: by a route, a pending refund or the downtime before a paused start.
     *
     * @param waitRequest the request of its payment step; empty if it has none
     * @param waited how long that step has waited; this time is left out
     */
    public Duration pausedTime(SagaSnapshot saga, PaymentFeed feed, String waitRequest, Duration waited) {
        return transactor.read("saga's pauses", session -> SagaPauses.total(session, saga, feed, waitRequest, waited));
    }

    /**
     * Runs the due checks of rolled-back sagas ({@code UndoneSagas}) and completed ones ({@code CompletedCheckouts}).
     *
     * @return whether more are due
     */
    public boolean checkUndone(Function<String, PaymentFeed> feeds) {
        boolean hasMore = undone.checkDue(feeds);
        return completed.checkDue(feeds) || hasMore;
    }
}
