package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandBooking.State;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.hand.HandActions;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.TaskStates;

/**
 * Reads and writes table {@code hand_booking}, inside the caller's transaction. A row is money that an operator has
 * booked: an adjustment, or an acceptance, which has task id 0. The finders return the rows that may be the same money
 * as a provider's movement, so that it is not delivered twice. {@link #write} stores the result of that comparison.
 */
public final class HandBookings {
    private static final String LATEST = "SELECT MAX(booked_at) AS booked_at FROM hand_booking";
    private static final String SELECT =
            "SELECT reference, kind, account, task_id, order_id, amount_minor, currency, is_in_shop, state, booked_at,"
                    + " COALESCE(occurred_at, booked_at) AS occurred_at FROM hand_booking WHERE ";
    private static final MultiRowSql BY_REFERENCE = MultiRowSql.of(SELECT + "reference IN ((…))", "?");
    private static final MultiRowSql LOCK = MultiRowSql.of(SELECT + "reference IN ((…)) FOR UPDATE", "?");
    private static final MultiRowSql BY_ORDER = MultiRowSql.of(SELECT + "order_id IN ((…))", "?");
    private static final String ADJUSTED_SINCE = SELECT + "booked_at > ? AND task_id <> 0";

    private static final String SAVE = """
        INSERT INTO hand_booking (reference, kind, account, task_id, order_id, amount_minor, currency, is_in_shop, state, occurred_at, booked_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3))
        ON DUPLICATE KEY UPDATE order_id = VALUES(order_id), amount_minor = VALUES(amount_minor), state = VALUES(state)
        """;

    private static final String ASKED = """
        SELECT task_id FROM discrepancy WHERE biz_id = ? AND status IN ({discrepancy.open}, {discrepancy.in_work}) AND kind = ? AND task_id > 0
        """;

    private static final String PAYMENTS = """
        (SELECT payment_id, effect_key FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? ORDER BY occurred_at DESC LIMIT 200)
        UNION
        (SELECT payment_id, effect_key FROM ledger_entry FORCE INDEX (k_order)
          WHERE order_id = '' AND occurred_at > ? AND delta_minor = ? LIMIT 200)
        """;

    private static final String LOST_ACCEPTANCES = """
        SELECT d.id, d.source, d.reference, d.biz_id FROM discrepancy d
         WHERE d.status = {discrepancy.resolved} AND d.resolved_by <> ? AND d.updated_at >= ? AND d.updated_at < ?
           AND d.kind IN ('callback-missing', 'refund-unknown', 'refund-without-payment', 'dispute-unknown') AND LOCATE(':', d.reference) > 0
           AND NOT EXISTS (SELECT 1 FROM hand_booking h
                            WHERE h.reference = SUBSTRING(d.reference, LOCATE(':', d.reference) + 1) AND h.account = d.source AND h.task_id = 0)
         LIMIT 1000
        """;

    /** Waits for the entries of the order that are written but not committed. */
    private static final String AWAIT_ENTRIES =
            "SELECT COUNT(*) FROM ledger_entry FORCE INDEX (k_order) WHERE order_id = ? LOCK IN SHARE MODE";

    private final JdbcSession session;

    public HandBookings(JdbcSession session) {
        this.session = session;
    }

    /** The payments of the booking's order, and recent ones that have its amount and no order. */
    public List<Payment> neighbours(HandBooking booking, List<String> accounts) throws SQLException {
        List<String> keys = booking.order().isEmpty()
                ? List.of()
                : session.prepare(
                                PAYMENTS,
                                IdColumns.column(booking.order()),
                                booking.time().minus(HandPair.ORDER_WINDOW),
                                booking.effect().sign() * booking.amount().minor())
                        .list(row -> row.text("payment_id").isEmpty()
                                ? EntryRules.correctedEffect(EffectKey.parse(EffectKeys.effect(row.text("effect_key"))))
                                        .lookupKey()
                                : row.text("payment_id"));
        return payments(accounts, keys, false);
    }

    /** Leaves out damaged ones, which the ledger check reports. */
    List<Payment> payments(List<String> accounts, List<String> ids, boolean locks) throws SQLException {
        List<String> keys = accounts.stream()
                .flatMap(account -> ids.stream().map(id -> PaymentRows.key(account, id)))
                .toList();
        var rows = new PaymentRows(session, locks);
        rows.load(keys);
        return keys.stream()
                .filter(rows::exists)
                .map(rows::root)
                .distinct()
                .flatMap(root -> rows.intact(root).stream())
                .toList();
    }

    /**
     * Waits until the order's uncommitted ledger entries are committed, which closes a race. The booking of an event
     * looks for hand bookings after it has written its entries, and a hand booking calls this after it is committed. So
     * at least one of the two sees the other, and neither waits for other orders.
     */
    void awaitEntries(String order) throws SQLException {
        if (!order.isEmpty()) {
            session.prepare(AWAIT_ENTRIES, IdColumns.column(order)).number();
        }
    }

    /** Those with the booking's reference or order. */
    public Set<HandBooking> beside(HandBooking booking) throws SQLException {
        return find(Set.of(booking.effect().reference()), Set.of(booking.order()));
    }

    /** Whether a person has said that the shop has one of these movements, which the ledger lacks. */
    boolean hasOpenAcceptance(List<String> accounts, List<EffectKey> effects) throws SQLException {
        return find(effects.stream().map(EffectKey::reference).collect(Collectors.toSet()), Set.of()).stream()
                .filter(booking -> booking.isOpen() && !booking.isAdjustment() && accounts.contains(booking.account()))
                .anyMatch(booking -> effects.stream().anyMatch(booking.effect()::isSameKind));
    }

    /** All that are on the orders of these. */
    Set<HandBooking> onOrdersOf(Collection<HandBooking> bookings) throws SQLException {
        return find(
                Set.of(),
                bookings.stream()
                        .map(HandBooking::order)
                        .filter(order -> !order.isEmpty())
                        .collect(Collectors.toSet()));
    }

    private Set<HandBooking> find(Set<String> references, Set<String> orders) throws SQLException {
        Set<HandBooking> found = new LinkedHashSet<>(
                Batches.list(session, BY_REFERENCE, IdColumns.columns(references), HandBookings::read));
        found.addAll(Batches.list(session, BY_ORDER, IdColumns.columns(orders), HandBookings::read));
        return found;
    }

    /** Those of the payments' adjustments. It costs nothing for payments without one. */
    Set<HandBooking> ofAdjustments(Collection<Payment> payments) throws SQLException {
        return find(
                payments.stream()
                        .flatMap(payment -> payment.facts().stream())
                        .filter(Fact::isAdjustment)
                        .flatMap(fact -> fact.report().stream())
                        .map(report -> report.effect().reference())
                        .collect(Collectors.toSet()),
                Set.of());
    }

    /** The discrepancies that were accepted in the period, but have no row. */
    List<LedgerCheckStore.Difference> lostAcceptances(Period period) throws SQLException {
        return session.prepare(LOST_ACCEPTANCES, DiscrepancyStore.RECONCILE.name(), period.from(), period.until())
                .list(row -> new LedgerCheckStore.Difference(
                        PaymentRows.key(
                                row.text("source"),
                                EffectKey.parse(row.text("reference")).lookupKey()),
                        row.text("biz_id"),
                        List.of(Sentence.of("check.acceptance-lost", row.getString("id")))));
    }

    /** @throws StoreException TRANSIENT if one of them has changed since it was read */
    void lock(Collection<HandBooking> bookings) throws SQLException {
        List<String> references =
                bookings.stream().map(booking -> booking.effect().reference()).toList();
        if (!Batches.list(session, LOCK, IdColumns.columns(references), HandBookings::read)
                .containsAll(bookings)) {
            throw new StoreException(
                    StoreException.Kind.TRANSIENT, "a hand booking changed while it was being compared");
        }
    }

    /** Those that the payments name by an id or an order, and the adjustments that only their amounts may reveal. */
    Set<HandBooking> near(List<Payment> payments) throws SQLException {
        Optional<Instant> latest = session.prepare(LATEST).one(row -> row.optionalInstant("booked_at"));
        if (latest.isEmpty()) {
            return Set.of();
        }
        Set<String> references = new HashSet<>();
        Set<String> orders = new HashSet<>();
        Instant since = latest.get();
        for (Fact fact :
                payments.stream().flatMap(payment -> payment.facts().stream()).toList()) {
            references.addAll(fact.ids());
            fact.report()
                    .ifPresent(report -> references.addAll(
                            List.of(report.effect().reference(), report.effect().localReference())));
            fact.report().flatMap(Report::reverses).ifPresent(target -> references.add(target.reference()));
            orders.add(fact.reference().order());
            since = Collections.min(List.of(since, fact.time().minus(HandPair.AMOUNT_WINDOW)));
        }
        orders.remove("");
        Set<HandBooking> found = find(references, orders);
        if (since.isBefore(latest.get())) {
            found.addAll(session.prepare(ADJUSTED_SINCE, since).list(HandBookings::read));
        }
        return found;
    }

    private static HandBooking read(Row row) throws SQLException {
        return new HandBooking(
                row.text("account"),
                new EffectKey(row.getString("kind"), row.text("reference")),
                row.getLong("task_id"),
                row.text("order_id"),
                new Money(row.getLong("amount_minor"), row.getString("currency")),
                row.instant("occurred_at"),
                row.getBoolean("is_in_shop"),
                State.valueOf(row.getString("state")),
                row.instant("booked_at"));
    }

    /** The database's clock dates a new one. The events that wait on its order are booked again. */
    public void save(HandBooking booking) throws SQLException {
        session.update(
                SAVE,
                IdColumns.column(booking.effect().reference()),
                booking.effect().kindCode(),
                IdColumns.column(booking.account()),
                booking.task(),
                IdColumns.column(booking.order()),
                booking.amount().minor(),
                booking.amount().currency(),
                booking.isInShop(),
                booking.state().name(),
                booking.time());
        TaskUpdates.bookAgain(
                session,
                session.prepare(ASKED, IdColumns.column(booking.order()), LedgerFindings.BOOKED_BY_HAND)
                        .list(row -> new TaskId(row.getLong("task_id"))));
    }

    /**
     * If the discrepancy asks about a hand booking, makes its task due, so that booking reads the operator's answer.
     * Call it before the discrepancy is locked, because booking locks the task first.
     */
    public void answering(DiscrepancyFinding finding) throws SQLException {
        if (finding.kind().equals(LedgerFindings.BOOKED_BY_HAND)
                && finding.task().isPresent()) {
            TaskUpdates.bookAgain(session, List.of(new TaskId(finding.task().orElseThrow())));
        }
    }

    /** Whether a release has answered the question already. Call it after {@link #answering}, which locks the task. */
    public boolean isReleased(DiscrepancyFinding finding) throws SQLException {
        return finding.kind().equals(LedgerFindings.BOOKED_BY_HAND)
                && new HandQuestions(session).hasPendingAnswerAnother(finding.source(), finding.reference());
    }

    /**
     * The first of two opposite answers stands. The caller has locked the task.
     *
     * @throws StoreException REFUSED if an operator has just called the task's money the same as a hand booking
     */
    public void requireUnanswered(TaskId task) throws SQLException {
        if (new HandQuestions(session).hasPendingAnswerSame(task)) {
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    "task " + task + " has just been called the same money as a hand booking; nothing was done");
        }
    }

    /**
     * Compares an acceptance with what the ledger has. Call it again once it is committed; see {@link #awaitEntries}.
     */
    public void compare(HandBooking accepted, boolean isCommitted, DiscrepancyWriter discrepancies)
            throws SQLException {
        List<String> accounts = List.of(accepted.account());
        awaitEntries(isCommitted ? accepted.order() : "");
        List<Payment> named = payments(accounts, List.of(accepted.effect().lookupKey()), isCommitted);
        write(
                new AdjustmentPlanner(named, neighbours(accepted, accounts)).accept(accepted),
                discrepancies,
                TaskStates.LEDGER,
                Sentence.EMPTY);
    }

    /** @param actor who resolves tasks, for this reason */
    public void write(HandActions actions, DiscrepancyWriter discrepancies, Actor actor, Sentence reason)
            throws SQLException {
        for (HandActions.TaskAction action : actions.tasks()) {
            new WaitingTasks(session).apply(action, actor, reason);
        }
        for (HandBooking booking : actions.bookings()) {
            save(booking);
        }
        var questions = new HandQuestions(session);
        for (HandQuestion question : actions.questions()) {
            questions.save(question);
        }
        for (DiscrepancyFinding finding : actions.findings()) {
            discrepancies.opener().open(session, finding);
        }
        for (HandActions.Closing closing : actions.closings()) {
            questions.forget(closing.account(), closing.reference());
            discrepancies
                    .resolver()
                    .resolve(
                            session,
                            closing.account(),
                            closing.reference(),
                            LedgerFindings.BOOKED_BY_HAND,
                            closing.how());
        }
    }
}
