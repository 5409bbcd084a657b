package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandBooking.State;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.payment.BookingPlanner;
import tallygate.gateway.payment.LedgerFindings;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Keeps one payment's booking from delivering what a person has booked by hand. It holds the tasks of such a movement, asks in a
 * discrepancy, and applies the answer: resolving a task or the discrepancy means "it is the same", and releasing a task "it is not".
 */
final class HandReview {
    private static final String COUNTS_ONCE = "It is the same movement, and counts once.";

    private static final String ACCEPTED = """
        SELECT 1 FROM discrepancy WHERE source = ? AND reference = ? AND kind = ? AND status = {discrepancy.resolved} AND resolved_by <> ?
        """;

    private final JdbcSession session;
    private final DiscrepancyWriter discrepancies;
    private final HandBookings table;
    private final WaitingTasks holds;
    private final Payment before;
    private final Map<TaskId, PaymentTask> tasks = new LinkedHashMap<>();
    private final List<TaskId> waiting;
    /** The payment as it would be if nothing waited. */
    private final Payment released;

    private final Set<TaskId> changed = new HashSet<>();

    /** A booking that is planned but not written. */
    record Planned(Payment before, Payment after, List<PaymentTask> tasks) {
        List<HandBooking> ofAccount(Set<HandBooking> bookings) {
            return bookings.stream()
                    .filter(booking ->
                            tasks.stream().anyMatch(task -> task.accounts().contains(booking.account())))
                    .toList();
        }

        boolean needsReview(Set<HandBooking> bookings) {
            List<HandBooking> own = ofAccount(bookings);
            return tasks.stream().anyMatch(task -> task.progress().trigger() == PaymentTask.Trigger.RECHECK)
                    || before.facts().stream().anyMatch(fact -> fact.admission().state() == Fact.Admission.State.HELD)
                    || (!own.isEmpty()
                            && Balance.of(after.facts()).counted().stream()
                                    .anyMatch(movement -> own.stream()
                                            .anyMatch(booking -> booking.is(movement.effect())
                                                    || booking.mayBe(movement, after.facts()))));
        }
    }

    HandReview(JdbcSession session, BookingTransaction.Tools tools, Planned planned) throws SQLException {
        this.session = session;
        this.discrepancies = tools.discrepancies();
        this.table = new HandBookings(session);
        this.holds = new WaitingTasks(session);
        this.before = planned.before();
        PaymentTaskRows.withoutPayloads(session).lock(before.taskIds()).forEach(task -> tasks.put(task.id(), task));
        planned.tasks().forEach(task -> tasks.put(task.id(), task));
        this.waiting = holds.among(List.copyOf(tasks.keySet()));
        List<PaymentTask> unheld = tasks.values().stream()
                .map(task -> waiting.contains(task.id()) ? task.released() : task)
                .toList();
        this.released = waiting.isEmpty()
                ? planned.after()
                : new BookingPlanner(before, unheld, tools.context(), tools.newIds())
                        .plan()
                        .payment();
    }

    /**
     * @param answered the events whose wait has ended in this transaction; more are added
     * @return the tasks that it has changed. If there are any, the booking is planned and reviewed again
     */
    Set<TaskId> run(List<HandBooking> stored, Set<String> answered) throws SQLException {
        Balance balance = Balance.of(released.facts());
        List<HandBooking> bookings = new ArrayList<>();
        for (HandBooking booking : stored) {
            bookings.add(booking.in(released.facts(), balance));
            if (!bookings.getLast().equals(booking)) {
                table.save(bookings.getLast());
            }
        }
        Set<TaskId> keptWaiting = new HashSet<>();
        Set<EffectKey> asked = new HashSet<>();
        for (Position movement : balance.counted()) {
            List<PaymentTask> own = tasksOf(movement);
            List<PaymentTask> held =
                    own.stream().filter(task -> waiting.contains(task.id())).toList();
            boolean isOfProvider =
                    released.facts().stream().noneMatch(fact -> fact.isAdjustment() && fact.reports(movement.effect()));
            boolean isKnown = bookings.stream().anyMatch(booking -> booking.is(movement.effect()));
            boolean isInShop =
                    bookings.stream().anyMatch(booking -> booking.is(movement.effect()) && booking.isInShop());
            List<HandBooking> rivals = HandBooking.likeliest(
                    movement,
                    bookings.stream()
                            .filter(booking -> isOfProvider
                                    && !isKnown
                                    && !balance.isTest()
                                    && movesMoney(movement)
                                    && booking.mayBe(movement, released.facts()))
                            .toList());
            // The provider's own event answers nothing if another entry, such as a running total, has its money.
            boolean isWaitingAdjustment = !held.isEmpty()
                    && (movesMoney(movement) ? own : held)
                            .stream().allMatch(task -> task.fact().isAdjustment());
            if (!isWaitingAdjustment && rivals.isEmpty()) {
                resolveOnNewRoutes(movement, isInShop ? own : List.of());
                for (PaymentTask task : own) {
                    if (isInShop
                            && task.fact().isAdjustment()
                            && before.entries().stream()
                                    .noneMatch(entry -> entry.effect().equals(movement.effect()))) {
                        keepOrder(
                                movement,
                                factOf(task).reference().order(),
                                task.event().provider());
                    }
                }
            } else if (!held.isEmpty() && (!held.stream().allMatch(PaymentTask::isHeld) || isAccepted(movement))) {
                answered.add(movement.source().eventId());
                applyAnswer(movement, held, rivals);
                return changed;
            } else if (!held.isEmpty()
                    || (isNew(movement) && !answered.contains(movement.source().eventId()))) {
                own.forEach(task -> keptWaiting.add(task.id()));
                asked.add(movement.effect());
                if (!isWaitingAdjustment) {
                    ask(movement, own, rivals);
                }
            }
        }
        for (PaymentTask task : tasks.values()) {
            if (waiting.contains(task.id()) && !keptWaiting.contains(task.id())) {
                endWait(task, false);
            }
            if (waiting.contains(task.id()) && asked.stream().noneMatch(factOf(task)::reports)) {
                close(factOf(task), "The event no longer matches anything that was booked by hand.");
            }
        }
        return changed;
    }

    private Fact factOf(PaymentTask task) {
        return released.facts().stream()
                .filter(fact -> fact.eventId().equals(task.event().id()))
                .findFirst()
                .orElse(task.fact());
    }

    private List<PaymentTask> tasksOf(Position movement) {
        return tasks.values().stream()
                .filter(task -> !task.info().isFollowUp()
                        && (factOf(task).reports(movement.effect())
                                || (task.fact().isAdjustment()
                                                == movement.source().isAdjustment()
                                        && movement.source().isSameMovement(factOf(task)))))
                .toList();
    }

    private boolean movesMoney(Position movement) {
        Entry entry = EntryRules.standing(released.entries()).get(movement.effect());
        return !movement.source().source().isHistory()
                && (entry == null ? movement.lacksAmount() : entry.amount().minor() != 0);
    }

    /** Whether this booking brings the movement, or its order. */
    private boolean isNew(Position movement) {
        return Balance.of(before.facts()).counted().stream()
                .noneMatch(old ->
                        old.effect().equals(movement.effect()) && old.order().equals(movement.order()));
    }

    private static boolean isUnsent(PaymentTask task) {
        return task.progress().status() == TaskStatus.PENDING
                && !task.progress().isUncertain();
    }

    /** The receivers have the movement, so a route that hears of it only now does not get it either. */
    private void resolveOnNewRoutes(Position movement, List<PaymentTask> own) throws SQLException {
        for (PaymentTask task : own) {
            if (isUnsent(task)
                    && !task.isHeld()
                    && !task.info().isIgnored()
                    && !waiting.contains(task.id())
                    && before.carriersOf(movement.effect()).stream()
                            .noneMatch(carrier -> carrier.scope().equals(task.scope()))) {
                endWait(task, true);
            }
        }
    }

    /** A movement that a receiver may have had already, as under another order, can only be reported. */
    private void ask(Position movement, List<PaymentTask> own, List<HandBooking> rivals) throws SQLException {
        List<PaymentTask> unsent = own.stream()
                .filter(task -> isUnsent(task) && (!task.isHeld() || waiting.contains(task.id())))
                .toList();
        boolean canWait = !unsent.isEmpty()
                && (unsent.stream().anyMatch(PaymentTask::isHeld) || mayReachReceivers(rivals))
                && (unsent.stream().anyMatch(PaymentTask::isHeld)
                        || before.carriersOf(movement.effect()).stream()
                                .allMatch(carrier -> unsent.stream()
                                        .anyMatch(task -> carrier.task().equals(Optional.of(task.id())))));
        for (PaymentTask task : unsent) {
            if (canWait && !task.isHeld()) {
                holds.hold(task.id());
                changed.add(task.id());
            }
        }
        for (HandBooking rival : changed.isEmpty() ? List.<HandBooking>of() : rivals) {
            // An adjustment that still waits to be booked is booked now, so that the answer finds its entry.
            changed.addAll(LedgerHistory.allNaming(
                    session, rival.account(), rival.effect().reference()));
        }
        PaymentTask named = canWait
                ? unsent.getFirst()
                : own.isEmpty() ? tasks.values().iterator().next() : own.getFirst();
        discrepancies.opener().open(session, LedgerFindings.mayBeBooked(rivals, movement, named.id(), canWait));
    }

    /** If the event waited for adjustments that wait themselves, "it is the same" would deliver neither. */
    private boolean mayReachReceivers(List<HandBooking> rivals) throws SQLException {
        List<TaskId> toDeliver = rivals.stream()
                .filter(rival -> !rival.isInShop())
                .map(rival -> new TaskId(rival.task()))
                .toList();
        return holds.among(toDeliver).size() < rivals.size();
    }

    private boolean isAccepted(Position movement) throws SQLException {
        return session.prepare(
                        ACCEPTED,
                        IdColumns.column(movement.source().account()),
                        IdColumns.column(movement.effect().toString()),
                        LedgerFindings.BOOKED_BY_HAND,
                        DiscrepancyStore.RECONCILE.name())
                .exists();
    }

    /** @param rivals the likeliest first; none if it is an adjustment that waits */
    private void applyAnswer(Position movement, List<PaymentTask> held, List<HandBooking> rivals) throws SQLException {
        boolean isSame =
                held.stream().noneMatch(task -> task.progress().status() == TaskStatus.PENDING && !task.isHeld());
        boolean isInShop =
                isSame && replace(rivals, movement, held.getFirst().event().provider());
        for (PaymentTask task : held) {
            if (isSame && rivals.isEmpty()) {
                holds.reject(task.id());
                changed.add(task.id());
            } else {
                // An adjustment has no request of the provider to forward.
                endWait(task, isInShop || (rivals.isEmpty() && task.info().forwardsOriginal()));
            }
        }
        close(movement.source(), isSame ? COUNTS_ONCE : "It was released.");
    }

    /** Uses up what was booked by hand, and returns whether the receivers have the movement by it. */
    private boolean replace(List<HandBooking> rivals, Position movement, String provider) throws SQLException {
        boolean isInShop = false;
        for (HandBooking rival : rivals) {
            table.save(rival.with(State.WITHDRAWN));
            isInShop |= (rival.isAdjustment() && takeOut(rival, provider)) || rival.isInShop();
        }
        if (isInShop) {
            HandBooking first = rivals.getFirst();
            if (movement.order().isEmpty()) {
                rewrite(
                        movement.source().account(),
                        movement.effect(),
                        provider,
                        payment -> payment.withFallbackOrder(movement.source(), first.order()));
            } else {
                keepOrder(movement, first.order(), provider);
            }
            table.save(new HandBooking(
                    first.account(),
                    movement.effect(),
                    0,
                    first.order(),
                    first.amount(),
                    true,
                    State.CONFIRMED,
                    first.bookedAt()));
        }
        return isInShop;
    }

    /** Entered on another order, the movement would later be moved from where the receivers do not have it. */
    private void keepOrder(Position movement, String order, String provider) throws SQLException {
        if (!order.isEmpty()
                && !order.equals(movement.order())
                && movement.report().deliveredOrder().isEmpty()) {
            List<Fact> reports = released.facts().stream()
                    .filter(fact -> fact.reports(movement.effect()))
                    .toList();
            rewrite(
                    movement.source().account(),
                    movement.effect(),
                    provider,
                    payment -> payment.withDeliveredOrder(reports, order));
            tasksOf(movement).forEach(task -> changed.add(task.id()));
        }
    }

    private void endWait(PaymentTask task, boolean isInShop) throws SQLException {
        if (!task.info().isIgnored() && (isInShop || task.progress().status() == TaskStatus.COMPENSATED)) {
            holds.resolve(task.id(), TaskUpdates.LEDGER, "the receiver has this movement");
        } else {
            holds.release(task);
        }
        changed.add(task.id());
    }

    private void close(Fact fact, String how) throws SQLException {
        String effect = fact.report().map(report -> report.effect().toString()).orElse("");
        discrepancies.resolver().resolve(session, fact.account(), effect, LedgerFindings.BOOKED_BY_HAND, how);
    }

    /**
     * The provider's entry replaces an adjustment's, because statements, running totals and reversals refer to the provider's key.
     *
     * @return false if the adjustment had no entry, because it was waiting too
     */
    private boolean takeOut(HandBooking booking, String provider) throws SQLException {
        Payment stored = rewrite(
                booking.account(), booking.effect(), provider, payment -> payment.withoutAdjustment(booking.effect()));
        for (PaymentTask task : PaymentTaskRows.withoutPayloads(session).lock(stored.taskIds())) {
            if (task.fact().isAdjustment() && task.fact().reports(booking.effect())) {
                TaskUpdates.writeFacts(
                        session, task, task.info().enteredAs(task.fact().keys(), "", ""));
                changed.add(task.id());
                if (task.isHeld()) {
                    holds.reject(task.id());
                    close(task.fact(), COUNTS_ONCE);
                }
            }
        }
        return EntryRules.standing(stored.entries()).containsKey(booking.effect());
    }

    /** Changes the stored payment that has the effect, and returns it as it was. */
    private Payment rewrite(String account, EffectKey effect, String provider, UnaryOperator<Payment> change)
            throws SQLException {
        var payments = new PaymentRows(session, true);
        String key = PaymentRows.key(account, effect.lookupKey());
        payments.load(List.of(key));
        Payment stored = payments.payment(payments.root(key));
        Payment rewritten = change.apply(stored);
        payments.put(payments.root(key), rewritten);
        payments.write();
        var entries = new EntryWriter();
        entries.add(stored, rewritten, provider);
        entries.write(session, Instant.MAX);
        return stored;
    }
}
