package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.check.PaymentCheck;
import tallygate.gateway.payment.check.ShopCheck;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.payment.query.VerifyCursor;
import tallygate.gateway.payment.store.LedgerStore.Cursor;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskState;

/**
 * The fast first pass of the ledger's check, over one page of payments, rows of {@code ledger_entry} or tasks. It takes
 * no lock, so it only collects {@link #suspects}, which {@link LedgerCheckStore} checks again under their locks.
 *
 * <p>The caller runs one scan method and reads the results from the fields. {@link #payments()} compares each payment
 * with its rows, tasks and log. {@link #rows} and {@link #tasks} <em>trace</em> each row or task back to its payment,
 * to find those that no payment lists. The {@code subtract} methods feed the checksums that spare most of that tracing.
 */
final class LedgerScreen {
    private static final String TASKS = """
        SELECT id, (payment_flags & {flag.ledger} <> 0 AND (payment_flags & {flag.awaits_booking} = 0 OR status <> {task.compensated})
                    OR effect_key IS NOT NULL)
                   AND COALESCE(occurred_at, created_at) >= ? AND COALESCE(occurred_at, created_at) < ? AS is_wanted,
               source, payment_flags, payment_facts
          FROM async_task FORCE INDEX (PRIMARY)
         WHERE id > ? AND id < ?
         ORDER BY id
         LIMIT ?
        """;

    /** By our clock, an event may have arrived before the time that its provider gives it. */
    private static final Duration CLOCK_MARGIN = Duration.ofDays(1);

    /** Leaves a payment ten seconds for its other events, so that it is checked once. */
    private static final String SETTLED = "SELECT UTC_TIMESTAMP(3) - INTERVAL 10 SECOND AS settled";

    /** A held task goes on only after a booking. A failed one can still get a late result. */
    private static final Set<TaskState> UNDER_WAY = Set.of(TaskState.PENDING, TaskState.PROCESSING, TaskState.FAILED);

    private final JdbcSession session;
    private final PaymentRows stored;
    private final Period period;
    private final int size;
    private final Instant cutoff;
    private final Map<String, List<StoredEntry>> expected = new HashMap<>();

    /** By payment key, an order under which to look for its rows and tasks. */
    final Map<String, String> suspects = new LinkedHashMap<>();

    /** The intact payments of the period, by key. */
    final Map<String, Payment> records = new LinkedHashMap<>();

    /** The keys of the payments with a delivery that may end without a booking. Only {@link #due} sets them. */
    final Set<String> underWay = new HashSet<>();

    /** Whether to look for the log of a payment whose record says that it has none. */
    private boolean readsAllLogs = true;

    private Map<TaskId, PaymentTask> screened = Map.of();
    private int unreadable;

    int payments;
    int entries;
    long rowSum;
    long taskSum;
    String position;
    boolean isLast;

    /** @param cutoff of the checksums; see {@link VerifyCursor} */
    LedgerScreen(JdbcSession session, String position, Period period, int size, Instant cutoff) {
        this.session = session;
        this.stored = new PaymentRows(session, false);
        this.position = position;
        this.period = period;
        this.size = size;
        this.cutoff = cutoff;
    }

    LedgerScreen payments() throws SQLException {
        advance(stored.loadPage(idAt(position), size));
        return check(stored.loadedKeys());
    }

    LedgerScreen nothing() {
        isLast = true;
        return this;
    }

    /** Screens the payments with these keys. */
    LedgerScreen due(List<String> keys) throws SQLException {
        stored.load(keys);
        check(keys);
        for (String key : keys) {
            if (records.getOrDefault(key, Payment.EMPTY).taskIds().stream()
                    .map(screened::get)
                    .anyMatch(task -> task != null && UNDER_WAY.contains(task.state()))) {
                underWay.add(key);
            }
        }
        return this;
    }

    LedgerScreen changed() throws SQLException {
        readsAllLogs = false;
        return check(traceTasks(TaskIds.firstOf(session.prepare(SETTLED).one(row -> row.instant("settled")))));
    }

    /**
     * For a short period, in place of {@link #payments} and the checksums: checks the payments of the period's rows.
     * That finds those whose tasks have expired or are lost, and only those are counted here.
     */
    LedgerScreen paymentsOfRows() throws SQLException {
        List<StoredEntry> rows = traceRows();
        Set<TaskId> found =
                screen(intact(rows.stream().map(LedgerScreen::paymentKey).toList()));
        Set<StoredEntry> page = Set.copyOf(rows);
        records.forEach((key, payment) -> {
            boolean startsHere = rowsOf(key).stream()
                    .filter(row -> period.contains(row.time()))
                    .findFirst()
                    .filter(page::contains)
                    .isPresent();
            payments += startsHere && firstTask(payment).filter(found::contains).isEmpty() ? 1 : 0;
        });
        return this;
    }

    /**
     * The second half: checks the payments of the period's events, which finds those whose rows are lost. An event may
     * arrive at any later time, so the tasks are read from the period until its last entry was made.
     */
    LedgerScreen paymentsOfTasks() throws SQLException {
        long after = Math.max(idAt(position), firstTaskId() - 1);
        position = Long.toString(after);
        Set<TaskId> found = screen(intact(traceTasks(endOfTasks())));
        payments += (int) records.values().stream()
                .flatMap(payment -> firstTask(payment).stream())
                .filter(task -> found.contains(task) && task.value() > after && task.value() <= idAt(position))
                .count();
        return this;
    }

    /** The keys whose payments are readable. Tracing has made suspects of the others. */
    private List<String> intact(Collection<String> keys) {
        return keys.stream()
                .filter(key -> stored.intact(stored.root(key)).isPresent())
                .toList();
    }

    /** The task at which a payment is counted, however many pages have tasks of it. */
    private Optional<TaskId> firstTask(Payment payment) {
        Set<String> events = payment.facts().stream()
                .filter(fact -> period.contains(fact.time()))
                .map(Fact::eventId)
                .collect(Collectors.toSet());
        return payment.members().stream()
                .filter(member ->
                        events.contains(member.eventId()) && member.task().value() >= firstTaskId())
                .map(Payment.Member::task)
                .min(Comparator.naturalOrder());
    }

    private long endOfTasks() throws SQLException {
        return new HourSums(session)
                .lastEntered(period)
                .map(time -> TaskIds.firstOf(time.plus(CLOCK_MARGIN)))
                .orElse(Long.MAX_VALUE);
    }

    private long firstTaskId() {
        return TaskIds.firstOf(period.from().minus(CLOCK_MARGIN));
    }

    private LedgerScreen check(Collection<String> keys) throws SQLException {
        screen(keys);
        payments += records.size() + unreadable;
        return this;
    }

    /** Compares each payment with its rows and tasks, and returns the tasks that it has found. */
    private Set<TaskId> screen(Collection<String> keys) throws SQLException {
        List<StoredEntry> wanted = new ArrayList<>();
        List<TaskId> listed = new ArrayList<>();
        for (String root : keys.stream()
                .map(stored::root)
                .filter(stored::exists)
                .distinct()
                .toList()) {
            Optional<Payment> payment = stored.intact(root);
            if (payment.isEmpty()) {
                suspect(root, "");
                unreadable++;
            } else if (payment.get().facts().stream().anyMatch(fact -> period.contains(fact.time()))) {
                records.put(root, payment.get());
                wanted.addAll(rowsOf(root));
                listed.addAll(payment.get().taskIds());
            }
        }
        Set<StoredEntry> rows = EntryRows.byKey(session, wanted);
        PaymentCheck.Tasks tasks = PaymentTaskRows.forCheck(session, listed);
        Set<HandBooking> bookings = new HandBookings(session).ofAdjustments(records.values());
        var log = new PaymentLog(session);
        log.load(records.entrySet().stream()
                .filter(one -> readsAllLogs || one.getValue().logLength() > 0)
                .map(Map.Entry::getKey)
                .toList());
        screened = tasks.found();
        records.forEach((key, payment) -> {
            if (log.difference(key, payment).isPresent()
                    || !addsUp(
                            payment, rowsOf(key).stream().filter(rows::contains).toList(), tasks, bookings)) {
                suspect(key, "");
            }
        });
        addToChecksums(wanted, tasks.found().values());
        return tasks.found().keySet();
    }

    private static boolean addsUp(
            Payment payment, List<StoredEntry> rows, PaymentCheck.Tasks tasks, Set<HandBooking> bookings) {
        try {
            return PaymentCheck.differences(payment, rows, tasks, List.of()).isEmpty()
                    && PaymentCheck.lostHandBookings(payment, bookings, tasks.found())
                            .isEmpty()
                    && ShopCheck.of(payment, tasks.found(), bookings)
                            .filter(check -> check.needsLock(payment))
                            .isEmpty();
        } catch (RuntimeException _) {
            return false;
        }
    }

    /** The rows that the record under this key calls for. */
    private List<StoredEntry> rowsOf(String key) {
        return expected.computeIfAbsent(
                stored.root(key), root -> StoredEntry.of(stored.intact(root).orElse(Payment.EMPTY)));
    }

    /**
     * Adds what {@link #subtractRows} and {@link #subtractTasks} will come upon, if its own key leads back to its
     * payment.
     */
    private void addToChecksums(List<StoredEntry> rows, Collection<PaymentTask> tasks) throws SQLException {
        List<StoredEntry> covered = rows.stream()
                .filter(row -> row.time().isBefore(cutoff) && period.contains(row.time()))
                .toList();
        stored.load(covered.stream().map(LedgerScreen::paymentKey).toList());
        for (StoredEntry row : covered) {
            rowSum += rowsOf(paymentKey(row)).contains(row) ? mix(row.hashCode()) : 0;
        }
        long end = TaskIds.firstOf(cutoff);
        Map<Boolean, List<PaymentTask>> byListed = tasks.stream()
                .filter(task -> task.id().value() < end && isWanted(task))
                .collect(Collectors.partitioningBy(stored::lists));
        List<PaymentTask> underOtherKeys = byListed.getOrDefault(false, List.of());
        stored.loadKeysOf(underOtherKeys);
        Stream.concat(
                        byListed.getOrDefault(true, List.of()).stream(),
                        underOtherKeys.stream().filter(stored::lists))
                .forEach(task -> taskSum += mix(task.id().value()));
    }

    /** As {@code is_wanted} in {@link #TASKS}. A held event that no route selects can end without ever being booked. */
    private boolean isWanted(PaymentTask task) {
        boolean hasEndedHeld = task.isRejected();
        boolean isCarrier = !task.booking().effectKey().isEmpty();
        return (isCarrier || !(task.info().booking().isFromEarlierVersion() || hasEndedHeld))
                && period.contains(task.event().time());
    }

    /** Keeps the differences between similar values from cancelling out. */
    private static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }

    LedgerScreen subtractRows() throws SQLException {
        for (StoredEntry row : readRows(cutoff.isBefore(period.until()) ? cutoff : period.until())) {
            rowSum -= mix(row.hashCode());
            entries++;
        }
        return this;
    }

    LedgerScreen rows() throws SQLException {
        traceRows();
        return this;
    }

    private List<StoredEntry> traceRows() throws SQLException {
        List<StoredEntry> rows = readRows(period.until());
        stored.load(rows.stream().map(LedgerScreen::paymentKey).toList());
        for (StoredEntry row : rows) {
            String root = stored.root(paymentKey(row));
            if (!rowsOf(root).contains(row)) {
                suspect(root, row.order());
            }
            // The older ones were counted when they were subtracted.
            entries += row.time().isBefore(cutoff) ? 0 : 1;
        }
        return rows;
    }

    private List<StoredEntry> readRows(Instant until) throws SQLException {
        Cursor after = position.isEmpty() ? new Cursor(period.from(), "") : Cursor.parse(position);
        List<StoredEntry> rows = EntryRows.page(session, after, until, size);
        if (!rows.isEmpty()) {
            position = new Cursor(
                            rows.getLast().time(), IdColumns.text(rows.getLast().effectKey()))
                    .text();
        }
        isLast = rows.size() < size;
        return rows;
    }

    LedgerScreen subtractTasks() throws SQLException {
        readTasks(TaskIds.firstOf(cutoff), row -> taskSum -= mix(row.getLong("id")));
        return this;
    }

    LedgerScreen tasks() throws SQLException {
        traceTasks(Long.MAX_VALUE);
        return this;
    }

    /** Returns keys of the tasks' payments. */
    private Collection<String> traceTasks(long beforeId) throws SQLException {
        Set<TaskId> doubtful = new HashSet<>();
        Map<TaskId, String> keys = new HashMap<>();
        readTasks(beforeId, row -> {
            TaskId task = new TaskId(row.getLong("id"));
            doubtful.add(task);
            paymentKey(row).ifPresent(key -> keys.put(task, key));
        });
        stored.load(keys.values());
        doubtful.removeIf(task -> keys.containsKey(task) && stored.lists(keys.get(task), task));
        for (UnlistedTask found : UnlistedTask.among(session, doubtful)) {
            suspect(found.payments().getFirst(), found.task().booking().order());
        }
        return keys.values();
    }

    private void readTasks(long beforeId, Row.Handler wanted) throws SQLException {
        advance(session.prepare(TASKS, period.from(), period.until(), idAt(position), beforeId, size)
                .list(row -> {
                    if (row.getBoolean("is_wanted")) {
                        wanted.accept(row);
                    }
                    return row.getLong("id");
                }));
    }

    /** Empty also for a damaged task, which booking reports. */
    private static Optional<String> paymentKey(Row task) throws SQLException {
        try {
            PaymentInfo info = PaymentColumns.read(task);
            String effect = info.ledger().effect();
            String id = effect.isEmpty()
                    ? info.paymentId()
                    : EffectKey.parse(effect).lookupKey();
            return id.isEmpty()
                    ? Optional.empty()
                    : Optional.of(PaymentRows.key(info.account(task.text("source")), id));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String paymentKey(StoredEntry row) {
        return PaymentRows.key(row.account(), LockedLedger.idOf(row));
    }

    /** Takes in the result of the page that follows. */
    void append(LedgerScreen next) {
        next.suspects.forEach(this::suspect);
        records.putAll(next.records);
        payments += next.payments;
        entries += next.entries;
        rowSum += next.rowSum;
        taskSum += next.taskSum;
        position = next.position;
        isLast = next.isLast;
    }

    private void suspect(String payment, String order) {
        suspects.merge(payment, order, (known, _) -> order.isEmpty() ? known : order);
    }

    static long idAt(String position) {
        return position.isEmpty() ? 0 : Long.parseLong(position);
    }

    private void advance(List<Long> ids) {
        position = Long.toString(ids.isEmpty() ? idAt(position) : ids.getLast());
        isLast = ids.size() < size;
    }
}
