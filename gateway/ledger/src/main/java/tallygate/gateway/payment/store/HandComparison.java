package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.HandActions;
import tallygate.gateway.payment.hand.HandPlanner;
import tallygate.gateway.payment.hand.PlannedPayment;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.TaskStates;

/**
 * Wraps one booking transaction so that it does not deliver money which an operator has booked by hand. {@link #plan}
 * first plans the tasks as usual, and that plan stands if no hand booking is concerned. Otherwise it locks all
 * connected payments, tasks and hand bookings, stores the holds and questions that {@link HandPlanner} decides on, and
 * plans again. The caller writes the plan, and then calls {@link #finish}.
 */
final class HandComparison {
    /** Locks and reads the tasks that are to be booked. */
    @FunctionalInterface
    interface TaskReader {
        List<PaymentTask> read(PaymentTaskRows rows) throws SQLException;
    }

    private record BookingKey(String account, String id) {
        static BookingKey of(HandBooking booking) {
            return new BookingKey(booking.account(), booking.id());
        }
    }

    private final JdbcSession session;
    private final BookingTransaction.Tools tools;
    private final boolean mayHaveHistory;
    private final HandBookings table;
    private final Map<TaskId, PaymentTask> tasks = new TreeMap<>();
    private final Set<HandBooking> bookings = new LinkedHashSet<>();
    private final Set<BookingKey> seen = new HashSet<>();

    private final Set<TaskId> toCompareAgain = new HashSet<>();

    HandComparison(JdbcSession session, BookingTransaction.Tools tools, boolean mayHaveHistory) {
        this.session = session;
        this.tools = tools;
        this.mayHaveHistory = mayHaveHistory;
        this.table = new HandBookings(session);
    }

    /** Returns the booking of the tasks, planned with the holds and answers that hand bookings call for. */
    BookingTransaction plan(TaskReader given) throws SQLException {
        var plain = new BookingTransaction(session, tools);
        plain.plan(given.read(plain.taskRows()), mayHaveHistory);
        Set<HandBooking> near = near(plain.planned());
        if (plain.planned().stream().noneMatch(payment -> payment.needsComparison(near))) {
            return plain;
        }
        plain.planned().forEach(payment -> payment.tasks().forEach(task -> tasks.put(task.id(), task)));
        HandActions actions = decide(readConnected());
        table.write(actions, tools.discrepancies(), TaskStates.LEDGER, Sentence.of("outcome.note.receiver-has-it"));
        actions.bookings().forEach(booking -> seen.add(BookingKey.of(booking)));
        BookingTransaction answered = new BookingTransaction(session, tools).including(bookings, actions.adjustments());
        List<PaymentTask> changed = new ArrayList<>(answered.taskRows().lock(tasks.keySet()));
        changed.addAll(given.read(answered.taskRows()));
        answered.plan(changed, mayHaveHistory);
        toCompareAgain.addAll(actions.postponed());
        // The comparison assumed that nothing waits, so what was really entered is compared too.
        answered.planned().stream()
                .filter(payment ->
                        !payment.after().entries().equals(payment.before().entries())
                                && payment.needsComparison(bookings))
                .forEach(payment -> payment.tasks().stream().limit(1).forEach(task -> toCompareAgain.add(task.id())));
        return answered;
    }

    /** Follows each payment to its hand bookings, and each adjustment to its payment. Nothing is written. */
    private List<PlannedPayment> readConnected() throws SQLException {
        while (true) {
            BookingTransaction released = new BookingTransaction(session, tools).including(bookings, List.of());
            released.plan(
                    tasks.values().stream()
                            .map(task -> task.awaitsAnswer() ? task.released() : task)
                            .toList(),
                    mayHaveHistory);
            List<PlannedPayment> all = released.planned().stream()
                    .map(planned -> new PlannedPayment(
                            planned.before(),
                            planned.after(),
                            planned.tasks().stream()
                                    .map(task -> tasks.getOrDefault(task.id(), task))
                                    .toList()))
                    .toList();
            Set<HandBooking> near = near(all);
            List<PlannedPayment> payments = all.stream()
                    .filter(payment -> payment.needsComparison(near))
                    .toList();
            int known = tasks.size() + bookings.size();
            payments.forEach(payment -> bookings.addAll(payment.concerned(near)));
            addTasks(payments, released.taskRows());
            if (tasks.size() + bookings.size() == known) {
                return payments;
            }
        }
    }

    /** Also takes the tasks that are still to be booked, because an event waits on all its routes or on none. */
    private void addTasks(List<PlannedPayment> payments, PaymentTaskRows rows) throws SQLException {
        Set<TaskId> members = new HashSet<>();
        payments.forEach(payment -> members.addAll(payment.before().taskIds()));
        bookings.stream().filter(HandBooking::isAdjustment).forEach(booking -> members.add(new TaskId(booking.task())));
        List<PaymentTask> own =
                payments.stream().flatMap(payment -> payment.tasks().stream()).toList();
        Set<TaskId> wanted = LedgerHistory.allOfEvents(session, own);
        wanted.addAll(members);
        wanted.removeAll(tasks.keySet());
        for (PaymentTask task : rows.lock(wanted)) {
            if (members.contains(task.id()) || task.progress().trigger() != PaymentTask.Trigger.NONE) {
                tasks.put(task.id(), task);
            }
        }
    }

    private HandActions decide(List<PlannedPayment> payments) throws SQLException {
        table.lock(bookings);
        var planner = new HandPlanner(payments, bookings, new HandQuestions(session).read(bookings, tasks.values()));
        Map<Long, List<Payment>> neighbours = new HashMap<>();
        for (HandBooking adjustment : planner.uncompared()) {
            PaymentTask task = tasks.get(new TaskId(adjustment.task()));
            table.awaitEntries(adjustment.order());
            neighbours.put(
                    adjustment.task(),
                    table.neighbours(adjustment, task == null ? List.of(adjustment.account()) : task.accounts()));
        }
        try {
            return planner.plan(neighbours);
        } catch (RuntimeException e) {
            // The batch is halved until the task at fault is alone, and that one is set aside.
            throw new StoreException(
                    StoreException.Kind.REFUSED,
                    e instanceof IllegalArgumentException ? String.valueOf(e.getMessage()) : e.toString());
        }
    }

    private Set<HandBooking> near(List<PlannedPayment> payments) throws SQLException {
        Set<HandBooking> near = new LinkedHashSet<>(
                table.near(payments.stream().map(PlannedPayment::after).toList()));
        // An answer can give a payment the order of a booking that it is compared with.
        near.addAll(table.onOrdersOf(bookings));
        near.forEach(booking -> seen.add(BookingKey.of(booking)));
        return near;
    }

    /**
     * The last step before the commit. Looks for hand bookings again, since one may have been committed meanwhile; see
     * {@link HandBookings#awaitEntries}. The exception makes the caller book the tasks again.
     *
     * @throws StoreException TRANSIENT if the written booking may concern a hand booking that it was not compared with
     */
    void finish(BookingTransaction written) throws SQLException {
        TaskUpdates.bookShortly(session, toCompareAgain);
        Set<BookingKey> compared = Set.copyOf(seen);
        List<HandBooking> fresh = near(written.planned()).stream()
                .filter(booking -> !compared.contains(BookingKey.of(booking)))
                .toList();
        if (!fresh.isEmpty() && written.planned().stream().anyMatch(payment -> payment.needsComparison(fresh))) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "a payment may have been booked by hand");
        }
    }
}
