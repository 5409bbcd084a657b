package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.LogRecord;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentIds;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.check.PaymentCheck;
import tallygate.gateway.payment.check.PaymentRebuilder;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;

/**
 * Repairs one damaged payment for {@code ledger rebuild}, inside the caller's transaction. The constructor locks the
 * payment and collects all that is stored of it: its <em>records</em> in table {@code payment}, its logs, its tasks and
 * its rows of {@code ledger_entry}. {@link PaymentRebuilder} works out the right state or refuses. {@link #preview}
 * shows the result, and only {@link #write} changes anything.
 */
public final class LedgerRebuild {
    private static final String PROVIDER =
            "SELECT provider FROM ledger_entry WHERE account = ? ORDER BY occurred_at DESC LIMIT 1";

    private static final String HAS_ORIGINAL = """
        SELECT 1 FROM ledger_entry FORCE INDEX (k_order)
         WHERE order_id IN (?, (SELECT biz_id FROM async_task WHERE id = ?)) AND task_id = ? AND (payment_id <> ? OR account <> ?)
        """;

    private final JdbcSession session;
    private final LockedLedger ledger;
    private final PaymentRows records;
    private final PaymentLog log;

    /** By key, what each of its logs adds up to. That of the payment's own key comes first. */
    private final SequencedMap<String, Payment> logs = new LinkedHashMap<>();

    private Optional<PaymentLog.Gap> gap = Optional.empty();
    /** Damage can have split the payment over several records. */
    private final Set<String> keys = new LinkedHashSet<>();

    private final Map<TaskId, PaymentTask> tasks = new TreeMap<>();
    private final RebuildPreview preview;
    private Payment payment = Payment.EMPTY;

    /**
     * @param order an order under which the payment may have further rows and tasks; may be empty
     * @throws StoreException REFUSED if nothing is stored under the key
     */
    public LedgerRebuild(JdbcSession session, String key, String order) throws SQLException {
        this.session = session;
        this.ledger = new LockedLedger(session, key, order);
        this.records = new PaymentRows(session, true);
        this.log = new PaymentLog(session);
        Payment record = findTasks();
        // A typed reference or a subscription can join two payments that no index leads from one to the other.
        if (record.facts().isEmpty()) {
            keys.addAll(records.searchPointers(ledger.key()));
            record = findTasks();
        }
        List<StoredEntry> rows = ledger.rowsToRebuild(record.merge(logged()), tasks.values());
        if (record.facts().isEmpty() && logs.isEmpty() && gap.isEmpty() && tasks.isEmpty() && rows.isEmpty()) {
            throw new StoreException(StoreException.Kind.REFUSED, "no task or entry belongs to payment " + key);
        }
        this.preview = plan(record, rows);
    }

    /**
     * Follows shared ids from task to task and to their records, as booking has done. Returns what is readable of those
     * records.
     */
    private Payment findTasks() throws SQLException {
        PaymentTaskRows taskRows = PaymentTaskRows.withoutPayloads(session);
        keys.add(ledger.key());
        Payment record = Payment.EMPTY;
        for (int before = -1; tasks.size() + keys.size() > before; ) {
            before = tasks.size() + keys.size();
            records.load(keys);
            record = keys.stream()
                    .map(records::root)
                    .distinct()
                    .map(this::readable)
                    .reduce(Payment.EMPTY, Payment::merge);
            readLogs();
            Payment known = record.merge(logged());
            Set<TaskId> candidates = ledger.candidates(known, tasks.values());
            candidates.addAll(known.taskIds());
            candidates.addAll(LedgerHistory.allRelated(session, tasks.values()));
            candidates.addAll(LedgerHistory.atAnyAccount(session, tasks.values()));
            for (String key : keys) {
                candidates.addAll(LedgerHistory.allNaming(session, EffectKeys.scope(key), EffectKeys.effect(key)));
            }
            candidates.removeAll(tasks.keySet());
            for (PaymentTask task : taskRows.read(candidates)) {
                if (known.taskIds().contains(task.id())
                        || !Collections.disjoint(keys, PaymentRows.keys(task))
                        || correctsOwnEffect(task)
                        || hasJoined(task)) {
                    keys.addAll(PaymentRows.keys(task));
                    tasks.put(task.id(), task);
                }
            }
        }
        return record;
    }

    private void readLogs() throws SQLException {
        List<String> roots = keys.stream().map(records::root).distinct().toList();
        log.load(Stream.concat(keys.stream(), roots.stream()).toList());
        Set<String> wanted = new LinkedHashSet<>(List.of(ledger.key()));
        wanted.addAll(log.unmerged());
        roots.stream()
                .filter(root -> readable(root).logLength() > log.length(root))
                .forEach(wanted::add);
        logs.clear();
        for (String key : wanted) {
            try {
                Payment replayed = log.replay(
                        key, records.holdsPayment(key) ? readable(key).logLength() : 0);
                if (replayed.logLength() > 0) {
                    logs.put(key, replayed);
                    keys.add(key);
                }
            } catch (PaymentLog.Gap e) {
                gap = Optional.of(e);
            }
        }
    }

    private Payment logged() {
        return logs.values().stream()
                .reduce(Payment.EMPTY, (all, one) -> LogRecord.of(one).applyTo(all));
    }

    /**
     * True if the task is another account's event about this same payment. That account's keys for the payment point to
     * its row, or are lost with it.
     */
    private boolean hasJoined(PaymentTask task) throws SQLException {
        if (task.accounts().contains(EffectKeys.scope(ledger.key()))) {
            return false;
        }
        records.loadKeysOf(List.of(task));
        List<String> roots = PaymentRows.keys(task).stream().map(records::root).toList();
        return roots.contains(ledger.key())
                || (roots.stream().noneMatch(records::exists)
                        && tasks.values().stream().anyMatch(known -> isSamePayment(known, task)));
    }

    private static boolean isSamePayment(PaymentTask one, PaymentTask other) {
        String provider = PaymentIds.family(one.event().provider());
        return PaymentIds.areUniqueAcrossMerchants(provider)
                && provider.equals(PaymentIds.family(other.event().provider()))
                && !one.fact().ids().isEmpty()
                && one.fact().paymentKey().equals(other.fact().paymentKey())
                && one.info().event().isTest() == other.info().event().isTest();
    }

    /** The correction of a movement that names no payment has no id but its effect key. */
    private boolean correctsOwnEffect(PaymentTask task) {
        return task.info().event().isFollowUp()
                && task.carriedKey()
                        .filter(key -> keys.contains(PaymentRows.key(
                                task.fact().account(),
                                EntryRules.correctedEffect(key).lookupKey())))
                        .isPresent();
    }

    private Payment readable(String root) {
        try {
            return records.payment(root);
        } catch (IllegalArgumentException _) {
            return Payment.EMPTY;
        }
    }

    private RebuildPreview plan(Payment record, List<StoredEntry> rows) throws SQLException {
        List<StoredEntry> own = new ArrayList<>();
        for (StoredEntry row : rows) {
            // A row that was copied under an id of which nothing else is known is no payment.
            if (!tasks.isEmpty()
                    || !logs.isEmpty()
                    || records.exists(ledger.key())
                    || row.task() == 0
                    || !session.prepare(
                                    HAS_ORIGINAL,
                                    IdColumns.column(row.order()),
                                    row.task(),
                                    row.task(),
                                    IdColumns.column(row.paymentId()),
                                    IdColumns.column(row.account()))
                            .exists()) {
                own.add(row);
            }
        }
        try {
            if (gap.isPresent()) {
                throw new PaymentRebuilder.Refusal("rebuild.log-gap", gap.get().seq, gap.get().payment);
            }
            payment = new PaymentRebuilder(
                            logged(), record, own, List.copyOf(tasks.values()), PaymentTaskRows.expiredThrough(session))
                    .rebuild();
            List<StoredEntry> after = StoredEntry.of(payment);
            List<Entry> due = payment.dueEntries().stream()
                    .filter(entry -> after.stream().noneMatch(row -> row.key().equals(entry.key())))
                    .toList();
            return new RebuildPreview(ledger.key(), rows, after, due, Optional.empty());
        } catch (PaymentRebuilder.Refusal e) {
            return new RebuildPreview(ledger.key(), rows, rows, List.of(), Optional.ofNullable(e.getMessage()));
        }
    }

    public RebuildPreview preview() {
        return preview;
    }

    /**
     * Applies a preview that has no refusal, and returns whether the payment adds up now. It changes no task's
     * delivery.
     */
    public boolean write() throws SQLException {
        String provider = tasks.isEmpty()
                ? session.prepare(PROVIDER, IdColumns.column(EffectKeys.scope(ledger.key())))
                        .first(row -> row.getString("provider"))
                        .orElse("")
                : tasks.values().iterator().next().event().provider();
        for (StoredEntry row : preview.before()) {
            if (!preview.after().contains(row)) {
                EntryRows.delete(session, row);
                LedgerHours.discard(session, List.of(row.time()));
            }
        }
        var writer = new EntryWriter();
        preview.after().stream()
                .filter(row -> !preview.before().contains(row))
                .forEach(row -> writer.insert(row, provider));
        writer.write(session, Instant.MAX);
        if (!payment.facts().isEmpty() || records.exists(ledger.key())) {
            writeRecord();
        }
        var bookings = new HandBookings(session);
        for (HandBooking lost :
                PaymentCheck.lostHandBookings(payment, bookings.ofAdjustments(List.of(payment)), tasks)) {
            bookings.save(lost);
        }
        // Booking supplies what is still due, and takes up the events that the damage has held back.
        boolean hasDueEntries = !payment.dueEntries().isEmpty();
        TaskUpdates.bookAgain(
                session,
                tasks.values().stream()
                        .filter(task -> hasDueEntries || task.progress().trigger() != PaymentTask.Trigger.NONE)
                        .map(PaymentTask::id)
                        .toList());
        return new LockedLedger(session, ledger.key(), "").check().isEmpty();
    }

    private void writeRecord() throws SQLException {
        Set<String> others = new TreeSet<>(keys);
        keys.forEach(key -> others.add(records.root(key)));
        List<String> named = payment.facts().stream()
                .flatMap(fact -> fact.keys().stream().map(id -> PaymentRows.key(fact.account(), id)))
                .toList();
        records.load(named);
        named.stream().filter(key -> !records.holdsPayment(records.root(key))).forEach(others::add);
        others.remove(ledger.key());
        others.forEach(key -> records.point(key, ledger.key()));
        records.put(ledger.key(), logs, payment);
        records.write();
    }
}
