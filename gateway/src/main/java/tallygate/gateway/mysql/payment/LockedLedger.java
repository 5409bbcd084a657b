package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.payment.LedgerCheckStore.Difference;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentCheck;
import tallygate.gateway.payment.PaymentRebuilder;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.StoredEntry;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;

/** One payment under its row lock, which keeps bookings away: checks it for certain, and rebuilds it. */
final class LockedLedger {
    private static final String TASKS_OF_ORDER =
            "SELECT id FROM async_task FORCE INDEX (k_biz) WHERE biz_id = ? ORDER BY id DESC LIMIT 5000";

    private static final String PROVIDER =
            "SELECT provider FROM ledger_entry WHERE account = ? ORDER BY occurred_at DESC LIMIT 1";
    private static final MultiRowSql BOOK_AGAIN =
            MultiRowSql.of("UPDATE async_task SET link_due = UTC_TIMESTAMP(3) WHERE id IN ((…))", "?");

    private final JdbcSession session;
    private final PaymentRows payments;
    private final PaymentTaskRows taskRows;
    private final String key;
    private final String order;

    /** @param order an order under which the payment may have rows that its record does not know */
    LockedLedger(JdbcSession session, String key, String order) throws SQLException {
        this.session = session;
        this.payments = new PaymentRows(session, true);
        this.taskRows = PaymentTaskRows.withoutPayloads(session);
        payments.load(List.of(key));
        this.key = payments.root(key);
        this.order = order;
    }

    String key() {
        return key;
    }

    Optional<Difference> check() throws SQLException {
        try {
            return check(payments.payment(key));
        } catch (RuntimeException e) {
            return Optional.of(
                    new Difference(key, order, List.of(Sentence.of("check.damaged", String.valueOf(e.getMessage())))));
        }
    }

    private Optional<Difference> check(Payment payment) throws SQLException {
        List<StoredEntry> rows = rows(payment);
        List<Sentence> details = PaymentCheck.differences(
                payment, rows, PaymentTaskRows.forCheck(session, payment.taskIds()), unlisted(payment));
        String named = !order.isEmpty() || payment.entries().isEmpty()
                ? order
                : payment.entries().getLast().order();
        return details.isEmpty() ? Optional.empty() : Optional.of(new Difference(key, named, details));
    }

    /** The orders lead to tasks that no indexed id does, such as those of an account that was renamed since. */
    private List<PaymentTask> unlisted(Payment payment) throws SQLException {
        Set<String> ids = new HashSet<>(List.of(id()));
        payment.facts().forEach(fact -> ids.addAll(fact.ids()));
        Set<TaskId> candidates = new HashSet<>();
        for (String id : ids) {
            candidates.addAll(LedgerHistory.allNaming(session, account(), id));
        }
        for (String named : orders(payment)) {
            if (!named.isEmpty()) {
                session.prepare(TASKS_OF_ORDER, IdColumns.column(named))
                        .forEach(row -> candidates.add(row.taskId("id")));
            }
        }
        payment.taskIds().forEach(candidates::remove);
        return UnlistedTask.among(session, candidates).stream()
                .filter(found -> found.payments().contains(key))
                .map(UnlistedTask::task)
                .toList();
    }

    private Set<String> orders(Payment payment) {
        Set<String> orders = new HashSet<>(List.of(order));
        payment.entries().forEach(entry -> orders.add(entry.order()));
        return orders;
    }

    /** The table has no index on the payment, so its rows are found by their keys and under its orders. */
    private List<StoredEntry> rows(Payment payment) throws SQLException {
        Set<String> ids = ids(payment.facts());
        Set<StoredEntry> rows = EntryRows.byKey(session, StoredEntry.of(payment));
        for (String named : orders(payment)) {
            rows.addAll(own(EntryRows.ofOrder(session, named, ids), payment.facts()));
        }
        return List.copyOf(rows);
    }

    /** Without a record, the orders are not all known. Reads the whole table, because a row that is missed would be lost. */
    private List<StoredEntry> searchRows(List<PaymentTask> tasks) throws SQLException {
        List<Fact> facts = tasks.stream().map(PaymentTask::fact).toList();
        return own(EntryRows.search(session, ids(facts)), facts);
    }

    private Set<String> ids(List<Fact> facts) {
        Set<String> ids = new HashSet<>();
        facts.forEach(fact -> ids.addAll(fact.keys()));
        ids.add(id());
        // The rows of an event that names no payment have an empty payment id.
        if (ids.stream().anyMatch(id -> id.startsWith("#"))) {
            ids.add("");
        }
        return ids;
    }

    private List<StoredEntry> own(List<StoredEntry> rows, List<Fact> facts) {
        Set<String> ids = ids(facts);
        return rows.stream()
                .filter(row -> ids.contains(idOf(row))
                        && (row.account().equals(account())
                                || facts.stream()
                                        .anyMatch(fact -> fact.account().equals(row.account()))))
                .toList();
    }

    /** An id under which the row's payment is stored. */
    static String idOf(StoredEntry row) {
        return row.paymentId().isEmpty() ? row.effect().lookupKey() : row.paymentId();
    }

    /**
     * The record of the payment wins over its rows, unless it contradicts itself or is gone.
     *
     * @return what still differs
     */
    Optional<Difference> rebuild() throws SQLException {
        Optional<Payment> sound = soundRecord();
        List<PaymentTask> tasks = sound.isPresent() ? taskRows.read(sound.get().taskIds()) : findTasks();
        List<StoredEntry> rows = sound.isPresent() ? rows(sound.get()) : searchRows(tasks);
        if (sound.isEmpty() && tasks.isEmpty() && rows.isEmpty()) {
            throw new StoreException(StoreException.Kind.REFUSED, "no task or entry belongs to payment " + key);
        }
        List<PaymentTask> booked = tasks.stream()
                .filter(task -> task.progress().trigger() != Trigger.BOOKING_LANE)
                .toList();
        Payment payment = sound.orElseGet(() -> PaymentRebuilder.rebuild(rows, booked));
        writeRows(StoredEntry.of(payment), rows, tasks);
        if (sound.isEmpty()) {
            writeRecord(payment);
        }
        Optional<Difference> left = check(payment);
        // Booking supplies what is still missing, and takes up the events that the damage has held back.
        Batches.updateAll(
                session, BOOK_AGAIN, tasks.stream().map(PaymentTask::id).toList());
        return left;
    }

    private Optional<Payment> soundRecord() {
        try {
            return Optional.of(payments.payment(key))
                    .filter(_ -> payments.exists(key))
                    .filter(PaymentCheck::isSound);
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    /** Follows shared ids from task to task, as booking has done. */
    private List<PaymentTask> findTasks() throws SQLException {
        Map<TaskId, PaymentTask> found = new TreeMap<>(Comparator.comparingLong(TaskId::value));
        Set<String> keys = new HashSet<>(List.of(id()));
        Set<TaskId> candidates = LedgerHistory.allNaming(session, account(), id());
        for (int before = -1; found.size() > before; ) {
            before = found.size();
            for (PaymentTask task : taskRows.read(candidates)) {
                if (!Collections.disjoint(keys, task.fact().keys())) {
                    keys.addAll(task.fact().keys());
                    found.put(task.id(), task);
                }
            }
            candidates = LedgerHistory.allRelated(session, found.values());
            candidates.removeAll(found.keySet());
        }
        return List.copyOf(found.values());
    }

    private void writeRows(List<StoredEntry> wanted, List<StoredEntry> stored, List<PaymentTask> tasks)
            throws SQLException {
        String provider = tasks.isEmpty()
                ? session.prepare(PROVIDER, IdColumns.column(account()))
                        .first(row -> row.getString("provider"))
                        .orElse("")
                : tasks.getFirst().event().provider();
        for (StoredEntry row : stored) {
            if (!wanted.contains(row)) {
                EntryRows.delete(session, row);
                LedgerHours.discard(session, List.of(row.time()));
            }
        }
        var writer = new EntryWriter();
        wanted.stream().filter(row -> !stored.contains(row)).forEach(row -> writer.insert(row, provider));
        writer.write(session, Instant.MAX);
    }

    private void writeRecord(Payment payment) throws SQLException {
        Set<String> others = new TreeSet<>();
        payment.facts().forEach(fact -> fact.keys().forEach(id -> others.add(PaymentRows.key(fact.account(), id))));
        others.remove(key);
        payments.load(others);
        for (String other : others) {
            if (payments.holdsPayment(other)) {
                throw new StoreException(
                        StoreException.Kind.REFUSED, "the payment is stored as " + other + "; rebuild that instead");
            }
            payments.point(other, key);
        }
        payments.put(key, payment);
        payments.write();
    }

    private String account() {
        return EffectKeys.scope(key);
    }

    private String id() {
        return EffectKeys.effect(key);
    }
}
