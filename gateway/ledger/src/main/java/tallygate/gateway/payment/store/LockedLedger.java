package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Baseline;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.check.PaymentCheck;
import tallygate.gateway.payment.check.ShopCheck;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.plan.ShopReport;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.payment.store.LedgerCheckStore.Difference;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;

/**
 * Checks one payment under its row lock. The lock keeps bookings away, so a difference found here is real, unlike one
 * that {@link LedgerScreen} suspects. {@link #check()} compares the payment's <em>record</em> in table {@code payment}
 * with its rows of {@code ledger_entry}, its tasks, its log and its hand bookings, and is empty if all agree.
 * {@link LedgerRebuild} uses the same searches for rows and tasks.
 */
final class LockedLedger {
    private static final String TASKS_OF_ORDER =
            "SELECT id FROM async_task FORCE INDEX (k_biz) WHERE biz_id = ? ORDER BY id DESC LIMIT 5000";

    private static final String OPEN_REPORT = """
        SELECT id, biz_id FROM discrepancy WHERE source = ? AND reference = ? AND kind = ? AND status <> {discrepancy.resolved}
        """;

    private final JdbcSession session;
    private final PaymentRows payments;

    private final String key;
    private final String order;

    /** @param order an order under which the payment may have rows that its record does not know */
    LockedLedger(JdbcSession session, String key, String order) throws SQLException {
        this.session = session;
        this.payments = new PaymentRows(session, true);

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

    /**
     * Opens the discrepancies that {@link ShopCheck} finds for plugins' shops and stores their baselines, which also
     * begins the log of a payment from an earlier release. Returns the discrepancies that booking had missed and that
     * no operator has resolved. Call it only for a payment that adds up.
     */
    Optional<Difference> checkShops(DiscrepancyWriter discrepancies) throws SQLException {
        Payment payment = payments.payment(key);
        Optional<ShopCheck> found = ShopCheck.of(
                payment,
                PaymentTaskRows.forCheck(session, payment.taskIds()).found(),
                new HandBookings(session).ofAdjustments(List.of(payment)));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        ShopCheck check = found.get();
        if (check.changes(payment)) {
            payments.put(key, payment, check.payment());
            payments.write();
        }
        TaskUpdates.bookAgain(session, check.outdated());
        for (ShopReport report : check.reports()) {
            discrepancies.opener().open(session, report.finding());
            for (DiscrepancyFinding old : report.replaced()) {
                discrepancies
                        .resolver()
                        .resolve(
                                session,
                                old.source(),
                                old.reference(),
                                old.kind(),
                                Sentence.of("outcome.note.replaced"));
            }
        }
        List<Baseline.Report> missed = new ArrayList<>(check.missed());
        for (DiscrepancyFinding finding : check.adjustments()) {
            discrepancies.opener().open(session, finding);
            missed.add(new Baseline.Report(finding.source(), finding.reference(), true));
        }
        return unresolved(missed);
    }

    private Optional<Difference> unresolved(List<Baseline.Report> reports) throws SQLException {
        List<Sentence> details = new ArrayList<>();
        List<String> orders = new ArrayList<>();
        for (Baseline.Report report : reports) {
            session.prepare(
                            OPEN_REPORT,
                            IdColumns.column(report.account()),
                            IdColumns.column(report.reference()),
                            LedgerFindings.UNDELIVERED)
                    .forEach(row -> {
                        orders.add(row.text("biz_id"));
                        details.add(Sentence.of(
                                Difference.SHOP_DIFFERS,
                                LedgerFindings.undeliveredRoute(report.reference()),
                                orders.getLast(),
                                row.getLong("id")));
                    });
        }
        return details.isEmpty() ? Optional.empty() : Optional.of(new Difference(key, orders.getLast(), details));
    }

    private Optional<Difference> check(Payment payment) throws SQLException {
        List<StoredEntry> rows = List.copyOf(rows(payment, List.of()));
        List<Sentence> details = new ArrayList<>(PaymentCheck.differences(
                payment, rows, PaymentTaskRows.forCheck(session, payment.taskIds()), unlisted(payment)));
        var log = new PaymentLog(session);
        log.load(List.of(key));
        log.difference(key, payment).ifPresent(details::add);
        PaymentCheck.lostHandBookings(payment, new HandBookings(session).ofAdjustments(List.of(payment)), Map.of())
                .forEach(lost -> details.add(Sentence.of("check.adjustment-lost", lost.id())));
        if (!details.isEmpty() && !payments.exists(key)) {
            details.addFirst(Sentence.of("check.record-missing"));
        }
        String named = !order.isEmpty() || payment.entries().isEmpty()
                ? order
                : payment.entries().getLast().order();
        return details.isEmpty() ? Optional.empty() : Optional.of(new Difference(key, named, details));
    }

    /** The orders lead to tasks that no indexed id does, such as those of an account that was renamed since. */
    Set<TaskId> candidates(Payment payment, Collection<PaymentTask> known) throws SQLException {
        Set<String> ids = new HashSet<>(List.of(id()));
        payment.facts().forEach(fact -> ids.addAll(fact.ids()));
        Set<TaskId> candidates = new HashSet<>();
        for (String id : ids) {
            candidates.addAll(LedgerHistory.allNaming(session, account(), id));
        }
        for (String named : orders(payment, known)) {
            if (!named.isEmpty()) {
                session.prepare(TASKS_OF_ORDER, IdColumns.column(named))
                        .forEach(row -> candidates.add(new TaskId(row.getLong("id"))));
            }
        }
        return candidates;
    }

    private List<PaymentTask> unlisted(Payment payment) throws SQLException {
        Set<TaskId> candidates = candidates(payment, List.of());
        payment.taskIds().forEach(candidates::remove);
        return UnlistedTask.among(session, candidates).stream()
                .filter(found -> found.payments().contains(key))
                .map(UnlistedTask::task)
                .toList();
    }

    private Set<String> orders(Payment payment, Collection<PaymentTask> tasks) {
        Set<String> orders = new HashSet<>(List.of(order));
        payment.entries().forEach(entry -> orders.add(entry.order()));
        tasks.forEach(task -> orders.add(task.booking().order()));
        return orders;
    }

    /**
     * The table has no index on the payment, so its rows are found by their keys and under its orders.
     *
     * @param tasks further ones that may name its ids and orders
     */
    private Set<StoredEntry> rows(Payment payment, Collection<PaymentTask> tasks) throws SQLException {
        List<Fact> facts = facts(payment, tasks);
        Set<StoredEntry> rows = EntryRows.byKey(session, StoredEntry.of(payment));
        for (String named : orders(payment, tasks)) {
            rows.addAll(own(EntryRows.ofOrder(session, named, ids(facts)), facts));
        }
        return rows;
    }

    /**
     * A correction that no task carries can be on an order that an older record does not know. It has the time of its
     * event, so the primary key leads to it. Without a record, the whole table is read.
     */
    List<StoredEntry> rowsToRebuild(Payment record, Collection<PaymentTask> tasks) throws SQLException {
        List<Fact> facts = facts(record, tasks);
        if (record.facts().isEmpty()) {
            return own(EntryRows.search(session, ids(facts)), facts);
        }
        Set<StoredEntry> rows = rows(record, tasks);
        Set<Instant> times = new TreeSet<>();
        facts.forEach(fact -> times.add(fact.time()));
        rows.forEach(row -> times.add(row.time()));
        for (Instant time : times) {
            rows.addAll(own(EntryRows.atTime(session, time, ids(facts)), facts));
        }
        return List.copyOf(rows);
    }

    private static List<Fact> facts(Payment payment, Collection<PaymentTask> tasks) {
        List<Fact> facts = new ArrayList<>(payment.facts());
        tasks.forEach(task -> facts.add(task.fact()));
        return facts;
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

    private String account() {
        return EffectKeys.scope(key);
    }

    private String id() {
        return EffectKeys.effect(key);
    }
}
