package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.encryption.CustomerDigests;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.payment.hand.PlannedPayment;
import tallygate.gateway.payment.plan.BookingPlanner;
import tallygate.gateway.payment.plan.BookingResult;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.store.PaymentTaskRows.Damage;
import tallygate.gateway.payment.store.PaymentTaskRows.PayloadReader;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.store.BookingUpdates;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.TaskRows;

/**
 * Books a batch of tasks in one transaction: locks their payments, plans each, and writes the results. Each statement
 * serves many payments, except those for audit entries and discrepancies.
 *
 * <p>The caller runs {@link #plan}, which only locks and reads, and then {@link #write}. A payment that cannot be
 * booked does not fail the batch: its tasks get a {@code booking-failed} discrepancy and are tried again in a minute.
 */
final class BookingTransaction {
    private static final Logger log = LoggerFactory.getLogger(BookingTransaction.class);

    /** From a refund to its payment, and from there to the payment's other refunds. History brings anything further. */
    private static final int RELATED_ROUNDS = 2;

    private static final String CLEAR_ERROR =
            "UPDATE async_task SET last_error = NULL, last_error_sentence = NULL WHERE id = ? AND "
                    + ErrorColumns.is("last_error", Cause.BOOKING_FAILED);

    /** The error of a hold for a hand booking is that hold's only mark, so it stays. */
    private static final String DEFER_ERROR =
            "UPDATE async_task SET last_error = ?, last_error_sentence = ? WHERE id = ? AND "
                    + ErrorColumns.is("last_error", Cause.MAY_BE_BOOKED) + " IS NOT TRUE";

    private static final String DEFER = """
        UPDATE async_task
           SET link_due = IF(lane = %1$d AND status = {task.pending}, NULL, UTC_TIMESTAMP(3) + INTERVAL 60 SECOND),
               next_retry_time = IF(lane = %1$d AND status = {task.pending} AND wait_reason = {wait.none},
                                    UTC_TIMESTAMP(3) + INTERVAL 60 SECOND, next_retry_time)
         WHERE id = ?
        """.formatted(LaneIds.BOOKING);

    /** What every booking on a node uses. */
    record Tools(
            DiscrepancyWriter discrepancies,
            LaneIds lanes,
            PayloadCipher cipher,
            BookingContext context,
            Supplier<TaskId> newIds) {
        List<PaymentEvent> readPayload(JdbcSession session, TaskId task, String endpoint) throws SQLException {
            return TaskRows.content(session, task, cipher)
                    .map(content -> context.read(endpoint, content.request()))
                    .orElse(List.of());
        }
    }

    /** Tasks that are connected by payment ids, with the keys of those ids. */
    private static final class Group {
        final Set<String> keys = new LinkedHashSet<>();
        final List<PaymentTask> tasks = new ArrayList<>();
    }

    /** @param parts the stored payments that the group joins, by key */
    private record Planned(Group group, SequencedMap<String, Payment> parts, Payment before, BookingPlanner planner) {}

    private final JdbcSession session;
    private final BookingContext context;
    private final Supplier<TaskId> newIds;
    private final PaymentRows payments;
    private final SharedPayments shared;
    private final MainRoutes mainRoutes;
    private final Map<TaskId, Damage> damaged = new HashMap<>();
    private final PaymentTaskRows taskRows;
    private final Map<TaskId, PaymentTask> tasks = new LinkedHashMap<>();
    private final EntryWriter entries = new EntryWriter();
    private final List<BookingResult> results = new ArrayList<>();
    private final List<PlannedPayment> booked = new ArrayList<>();
    private final Set<String> furtherKeys = new TreeSet<>();
    private List<Fact> adjustments = List.of();
    private boolean hasReadTasks;
    private boolean readsAllTasks;

    BookingTransaction(JdbcSession session, Tools tools) {
        this(session, true, tools.context(), tools.newIds(), tools::readPayload);
    }

    private BookingTransaction(
            JdbcSession session,
            boolean locks,
            BookingContext context,
            Supplier<TaskId> newIds,
            PayloadReader payloads) {
        this.session = session;
        this.context = context;
        this.newIds = newIds;
        this.payments = new PaymentRows(session, locks);
        this.shared = new SharedPayments(payments, context);
        this.mainRoutes = new MainRoutes(context);
        this.taskRows = new PaymentTaskRows(session, locks, payloads, damaged);
    }

    /**
     * The task's payment as booking all its tasks would leave it. Writes nothing.
     *
     * @throws StoreException REFUSED if the payment cannot be booked
     */
    static Payment dryRun(JdbcSession session, boolean locks, PaymentTask task) throws SQLException {
        return tryDryRun(session, locks, task)
                .orElseThrow(() -> new StoreException(
                        StoreException.Kind.REFUSED,
                        "the payment of task " + task.id() + " is damaged; rebuild it first"));
    }

    /** Empty if the payment cannot be booked. */
    static Optional<Payment> tryDryRun(JdbcSession session, boolean locks, PaymentTask task) throws SQLException {
        var unused = new AtomicLong();
        var booking = new BookingTransaction(
                session, locks, BookingContext.NONE, () -> new TaskId(unused.incrementAndGet()), PayloadReader.NONE);
        booking.readsAllTasks = true;
        booking.plan(List.of(task), LedgerHistory.state(session) != LedgerState.COMPLETE);
        return booking.results.stream()
                .map(BookingResult::payment)
                .filter(payment -> payment.members().stream()
                        .anyMatch(member -> member.task().equals(task.id())))
                .findFirst();
    }

    /**
     * Also plans the payments of these hand bookings, whose tasks may all have expired.
     *
     * @param changed see {@code HandActions.adjustments}
     */
    BookingTransaction including(Collection<HandBooking> bookings, List<Fact> changed) {
        bookings.stream()
                .filter(HandBooking::isAdjustment)
                .forEach(booking -> furtherKeys.add(
                        PaymentRows.key(booking.account(), booking.effect().lookupKey())));
        adjustments = changed;
        return this;
    }

    PaymentTaskRows taskRows() {
        hasReadTasks = true;
        return taskRows;
    }

    /**
     * Groups the tasks by payment and plans each group. Most payments need only the given tasks. The others are planned
     * a second time, with all their tasks locked.
     *
     * @param mayHaveHistory whether tasks of earlier versions may be missing from the ledger
     */
    List<TaskChange> plan(List<PaymentTask> given, boolean mayHaveHistory) throws SQLException {
        given.forEach(task -> tasks.put(task.id(), task));
        if (mayHaveHistory
                || given.stream().anyMatch(task -> task.info().booking().isFromEarlierVersion())) {
            addRelated(given);
        }
        Collection<Group> groups = groups();
        // The payment of an orphaned refund may be a task that was imported rather than received.
        List<PaymentTask> orphans = groups.stream()
                .filter(group -> !mayHaveHistory && isOrphan(group))
                .flatMap(group -> group.tasks.stream())
                .toList();
        if (addRelated(orphans)) {
            groups = groups();
        }
        payments.findLost(groups.stream()
                .filter(this::hasMoneyBackWithoutPayment)
                .flatMap(group -> group.keys.stream())
                .toList());
        List<Planned> incomplete = new ArrayList<>();
        for (Group group : groups) {
            isolated(group, () -> {
                SequencedMap<String, Payment> parts = stored(group);
                Payment before = parts.values().stream().reduce(Payment::merge).orElse(Payment.EMPTY);
                var planned = new Planned(group, parts, before, planner(before, group.tasks));
                if (readsAllTasks || parts.size() > 1 || planned.planner().needsAllTasks()) {
                    incomplete.add(planned);
                } else {
                    accept(planned);
                }
            });
        }
        planWithAllTasks(incomplete);
        planWithoutTasks(groups);
        return changes();
    }

    private boolean addRelated(List<PaymentTask> start) throws SQLException {
        int before = tasks.size();
        List<PaymentTask> added = start;
        for (int round = 0; round < RELATED_ROUNDS && !added.isEmpty(); round++) {
            Set<TaskId> related = LedgerHistory.related(session, added);
            related.removeAll(tasks.keySet());
            added = taskRows().lock(related);
            added.forEach(task -> tasks.put(task.id(), task));
        }
        return tasks.size() > before;
    }

    private boolean isOrphan(Group group) {
        return group.keys.stream().noneMatch(payments::exists)
                && group.tasks.stream().allMatch(task -> task.booking().order().isEmpty() && takesMoneyBack(task));
    }

    /**
     * True if a refund or dispute has no stored payment, so that its log must be looked for. If the payment was moved
     * or voided and then lost its row, the refund would otherwise go to the order that the provider names.
     */
    private boolean hasMoneyBackWithoutPayment(Group group) {
        return group.keys.stream().noneMatch(payments::exists)
                && group.tasks.stream().anyMatch(BookingTransaction::takesMoneyBack);
    }

    private static boolean takesMoneyBack(PaymentTask task) {
        return task.fact().report().filter(report -> report.effect().sign() < 0).isPresent();
    }

    /**
     * Loads the payments of all ids that the tasks name, and puts tasks that share an id or a payment into one group.
     */
    private Collection<Group> groups() throws SQLException {
        Map<TaskId, List<String>> keys = new HashMap<>();
        Map<TaskId, List<String>> elsewhere = new HashMap<>();
        List<String> all = new ArrayList<>(furtherKeys);
        for (PaymentTask task : tasks.values()) {
            List<String> own = new ArrayList<>();
            for (String account : task.accounts()) {
                task.fact().keys().forEach(key -> own.add(PaymentRows.key(account, key)));
            }
            keys.put(task.id(), own);
            all.addAll(own);
            List<String> candidates = shared.candidates(task);
            if (!candidates.isEmpty()) {
                elsewhere.put(task.id(), candidates);
                all.addAll(candidates);
            }
        }
        payments.load(all);
        Map<String, Group> byKey = new HashMap<>();
        Set<Group> groups = new LinkedHashSet<>();
        for (PaymentTask task : tasks.values()) {
            var group = new Group();
            group.tasks.add(task);
            List<String> own = keys.getOrDefault(task.id(), new ArrayList<>());
            // Where records clash, the payment's id decides, and not that of its subscription.
            own.addAll(1, shared.joinable(task, elsewhere.getOrDefault(task.id(), List.of())));
            for (String key : own) {
                String root = payments.root(key);
                Group other = byKey.get(root);
                if (shared.clash(task, group.keys, other == null ? List.of(root) : other.keys)) {
                    continue;
                }
                if (other != null && groups.remove(other)) {
                    group.keys.addAll(other.keys);
                    group.tasks.addAll(other.tasks);
                }
                group.keys.add(root);
            }
            group.keys.forEach(key -> byKey.put(key, group));
            groups.add(group);
        }
        return groups;
    }

    private SequencedMap<String, Payment> stored(Group group) {
        SequencedMap<String, Payment> parts = new LinkedHashMap<>();
        group.keys.stream().filter(payments::exists).forEach(key -> parts.put(key, payments.payment(key)));
        return parts;
    }

    private BookingPlanner planner(Payment before, List<PaymentTask> own) {
        return new BookingPlanner(before, mainRoutes.withScopes(before, own), adjustments, context, newIds);
    }

    private void planWithAllTasks(List<Planned> incomplete) throws SQLException {
        Map<TaskId, Group> missing = new HashMap<>();
        for (Planned planned : incomplete) {
            planned.before().members().forEach(member -> missing.put(member.task(), planned.group()));
        }
        missing.keySet().removeAll(tasks.keySet());
        if (!missing.isEmpty()) {
            for (PaymentTask task : taskRows().lock(missing.keySet())) {
                missing.getOrDefault(task.id(), new Group()).tasks.add(task);
            }
        }
        for (Planned planned : incomplete) {
            Group group = planned.group();
            isolated(
                    group,
                    () -> accept(new Planned(
                            group, planned.parts(), planned.before(), planner(planned.before(), group.tasks))));
        }
    }

    private void planWithoutTasks(Collection<Group> groups) {
        for (String root : furtherKeys.stream()
                .filter(payments::exists)
                .map(payments::root)
                .distinct()
                .toList()) {
            if (groups.stream().noneMatch(group -> group.keys.contains(root))) {
                payments.intact(root).ifPresent(before -> {
                    Payment after = before.withAdjustments(adjustments);
                    if (!after.equals(before)) {
                        payments.put(root, before, after);
                        entries.add(
                                before,
                                after,
                                providerOf(before.facts().getFirst().account()));
                    }
                    booked.add(new PlannedPayment(before, after, List.of()));
                });
            }
        }
    }

    private String providerOf(String account) {
        return tasks.values().stream()
                .filter(task -> task.accounts().contains(account))
                .map(task -> task.event().provider())
                .findFirst()
                .orElse("");
    }

    /** A payment that cannot be booked is set aside, so that it delays no other. */
    private void isolated(Group group, Runnable booking) {
        try {
            booking.run();
        } catch (RuntimeException e) {
            String cause = e instanceof IllegalArgumentException ? String.valueOf(e.getMessage()) : e.toString();
            for (PaymentTask task : group.tasks) {
                if (task.progress().trigger() != PaymentTask.Trigger.NONE
                        || task.info().booking().isFromEarlierVersion()) {
                    damaged.put(task.id(), new Damage(task.event().account(), cause));
                }
            }
        }
    }

    private void accept(Planned planned) {
        BookingResult result = planned.planner().plan();
        Group group = planned.group();
        String root = group.keys.stream()
                .filter(payments::exists)
                .findFirst()
                .orElse(group.keys.iterator().next());
        if (group.keys.size() > 1
                || result.payment().isDecided()
                || !result.payment().equals(planned.before())) {
            payments.put(root, planned.parts(), result.payment());
        }
        for (String key : group.keys) {
            if (!key.equals(root)) {
                payments.point(key, root);
            }
        }
        entries.add(
                planned.before(),
                result.payment(),
                group.tasks.getFirst().event().provider());
        results.add(result);
        booked.add(new PlannedPayment(planned.before(), result.payment(), group.tasks));
    }

    List<PlannedPayment> planned() {
        return booked;
    }

    List<TaskChange> changes() {
        List<TaskChange> changes = new ArrayList<>();
        results.forEach(result -> changes.addAll(result.changes()));
        return changes;
    }

    boolean hasFollowUps() {
        return results.stream().anyMatch(result -> !result.followUps().isEmpty());
    }

    void write(Tools tools, TaskUpdates.Leases leases) throws SQLException {
        payments.write();
        entries.write(session, now().minus(LedgerHours.LATE_AFTER));
        CustomerDigests digests = tools.cipher().keys().customers();
        CustomerIndex.add(
                session,
                booked.stream()
                        .map(PlannedPayment::tasks)
                        .filter(own -> !own.isEmpty())
                        .toList(),
                task -> taskRows.customer(task.id())
                        .orElseGet(() -> digests.of(task.event().customer())));
        var updates = new TaskUpdates(session, tools.lanes(), tools.cipher());
        mainRoutes.write(session, changes());
        updates.apply(changes(), leases, hasReadTasks || tools.cipher().isEnabled());
        List<FollowUp> followUps =
                results.stream().flatMap(result -> result.followUps().stream()).toList();
        LedgerTaskInserts.insertFollowUps(session, followUps, tools.lanes(), tools.cipher());
        BookingUpdates.markWithdrawn(
                session,
                followUps.stream()
                        .filter(followUp -> followUp.purpose() == FollowUp.Purpose.UNDELIVERED)
                        .map(FollowUp::id)
                        .toList());
        report(tools);
        BatchEnds.reportForEndedSenders(session, tools.discrepancies().opener(), booked);
        new RefundedCopies(session, tools.discrepancies(), booked).review();
        GapReports.write(session, results);
        UndeliveredMovements.scheduleBalances(session, context, booked);
        OrderChecks.addLateBookings(session, booked);
        resolveEarlierFailures(tools);
        for (Map.Entry<TaskId, Damage> task : damaged.entrySet()) {
            defer(session, tools, task.getKey(), task.getValue());
        }
    }

    /** A task's id tells when it was stored. */
    private Instant now() {
        return tasks.values().stream()
                .map(task -> TaskIds.instantOf(task.id()).plus(task.progress().age()))
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private void report(Tools tools) throws SQLException {
        Set<List<String>> opened = new HashSet<>();
        for (BookingResult result : results.reversed()) {
            for (DiscrepancyFinding finding : result.findings()) {
                if (opened.add(List.of(finding.source(), finding.reference(), finding.kind()))) {
                    open(tools, finding);
                }
            }
            for (DiscrepancyFinding finding : result.settled()) {
                tools.discrepancies()
                        .resolver()
                        .resolve(
                                session,
                                finding.source(),
                                finding.reference(),
                                finding.kind(),
                                Sentence.of(
                                        finding.kind().equals(LedgerFindings.UNDELIVERED)
                                                ? "outcome.note.replaced"
                                                : "outcome.note.agree"));
            }
        }
    }

    private void resolveEarlierFailures(Tools tools) throws SQLException {
        for (PaymentTask task : tasks.values()) {
            // An attempt since the failure has replaced its error, but the task is still due for its recheck.
            boolean mayHaveFailed =
                    taskRows.wasDeferred(task.id()) || task.progress().trigger() == PaymentTask.Trigger.RECHECK;
            if (mayHaveFailed && !damaged.containsKey(task.id())) {
                session.update(CLEAR_ERROR, task.id());
                tools.discrepancies()
                        .resolver()
                        .resolve(
                                session,
                                task.event().account(),
                                Long.toString(task.id().value()),
                                LedgerFindings.BOOKING_FAILED,
                                Sentence.of("outcome.note.booked"));
            }
        }
    }

    /** Events that arrive after an operator has resolved their group start a new one. */
    private void open(Tools tools, DiscrepancyFinding finding) throws SQLException {
        DiscrepancyFinding numbered = finding;
        for (int group = 2;
                tools.discrepancies().opener().open(session, numbered) instanceof DiscrepancyStore.Opened.Settled
                        && finding.kind().equals(LedgerFindings.UNBOOKED);
                group++) {
            numbered = LedgerFindings.numbered(finding, group);
        }
    }

    static void defer(JdbcSession session, Tools tools, TaskId task, Damage damage) throws SQLException {
        log.error("task={} could not be booked; trying again in 60 s: {}", task, damage.cause());
        var error = ErrorColumns.of(
                Sentence.of("outcome.not-booked", damage.cause()).causedBy(Cause.BOOKING_FAILED));
        session.update(DEFER_ERROR, error.text(), error.sentence(), task);
        session.update(DEFER, task);
        tools.discrepancies()
                .opener()
                .open(session, LedgerFindings.bookingFailed(damage.account(), task.value(), damage.cause()));
    }
}
