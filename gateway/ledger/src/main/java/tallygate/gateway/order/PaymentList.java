package tallygate.gateway.order;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.encryption.CustomerDigests;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.order.PaymentLineReader.Hit;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.query.SignedKind;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.payment.store.CustomerIndex;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.LedgerStore.Cursor;
import tallygate.gateway.task.TaskId;
import tallygate.signature.LetterCase;

/**
 * Lists and searches payments for people, newest first and a page at a time. Every method may throw
 * {@link tallygate.gateway.runtime.StoreException}.
 *
 * <p>A search first gives the exact matches of a payment id or order number, then the payments of a customer, and then
 * scans the entries for parts of order numbers and for amounts. A payment can have many entries, so a listing shows it
 * on the page of just one of them; see {@link Filter#timeOf}.
 */
public final class PaymentList {
    /** State and delivery are not stored, so a filter by them reads more payments than it lists. */
    private static final int FILTERED_ENTRIES = 256;

    /** With more deliveries in a status than this, a scan of the entries finds their payments sooner. */
    private static final int RARE_DELIVERIES_MAX = 1_000;

    private static final Map<String, String> TASKS_OF_DELIVERY = Map.of(
            "failed",
            "SELECT id FROM async_task FORCE INDEX (k_due) WHERE status = {task.failed} LIMIT ?",
            "pending",
            "SELECT id FROM async_task FORCE INDEX (k_due) WHERE status IN ({task.pending}, {task.processing})"
                    + " LIMIT ?");

    private static final Cursor START = new Cursor(Instant.parse("9999-01-01T00:00:00Z"), "");

    private static final String OF_ORDER =
            Hit.SELECT.formatted("k_order") + "WHERE order_id = ? AND is_test = ? ORDER BY occurred_at DESC LIMIT 1";
    private static final String BY_PREFIX = Hit.SELECT.formatted("k_order")
            + "WHERE order_id >= ? AND order_id < CONCAT(?, X'FF') ORDER BY order_id LIMIT ?";
    private static final MultiRowSql BY_KEY =
            MultiRowSql.of(Hit.SELECT.formatted("PRIMARY") + "WHERE (…)", "occurred_at = ? AND effect_key = ?", " OR ");

    /** @param next present if older payments remain, also when this page is short or empty */
    public record Found(List<PaymentLine> lines, Optional<Cursor> next) {
        /** Empty also among a customer's payments, whose cursor has no time. */
        public Optional<Instant> searchedBackTo() {
            return next.map(Cursor::time).filter(Instant.EPOCH::isBefore);
        }
    }

    /**
     * @param state the code of a state, which also selects its partial form
     * @param delivery the code of the state on any route
     * @param from with {@code until}, the period of {@link #timeOf}
     */
    public record Filter(
            Optional<String> state, Optional<String> delivery, Optional<Instant> from, Optional<Instant> until) {
        public static final Filter ANY =
                new Filter(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        public boolean selects(PaymentLine line) {
            PaymentSummary summary = line.summary();
            List<String> deliveries = summary.deliveries().values().stream()
                    .map(LedgerRow.Delivery::code)
                    .toList();
            return state.map(summary.state().code()::endsWith).orElse(true)
                    && delivery.map(code -> deliveries.isEmpty() ? code.equals("none") : deliveries.contains(code))
                            .orElse(true)
                    && timeOf(line).isPresent();
        }

        /** The entries at which a selected payment can stand in the list; see {@link #timeOf}. */
        public List<SignedKind> entries() {
            return SignedKind.ALL.stream()
                    .filter(entry -> cause().map(wanted -> wanted.isCausedBy(entry.kind(), entry.sign()))
                            .orElse(true))
                    .toList();
        }

        private Optional<PaymentState> cause() {
            return state.map(PaymentState::ofCode).filter(wanted -> wanted != PaymentState.PAID);
        }

        /**
         * When the payment counts for the period, and where it stands in the list: at its first entry, or in a search
         * for a state other than paid, at the last entry that causes it.
         */
        public Optional<Instant> timeOf(PaymentLine line) {
            Stream<Instant> times = cause().map(wanted -> line.movements().stream()
                            .filter(movement -> wanted.isCausedBy(
                                    movement.kind(), movement.amount().minor()))
                            .map(PaymentSummary.Movement::time))
                    .orElseGet(() -> Stream.of(line.time()));
            return times.filter(time -> !from.map(time::isBefore).orElse(false)
                            && until.map(time::isBefore).orElse(true))
                    .max(Instant::compareTo);
        }
    }

    private final Transactor database;
    private final CustomerDigests customers;

    public PaymentList(Transactor database, CustomerDigests customers) {
        this.database = database;
        this.customers = customers;
    }

    /**
     * Each call reads a bounded number of entries. A payment id or a whole order number is found on the first page.
     *
     * @param text empty for all payments; otherwise part of an order number in any case, an amount in major units, a
     *     payment's id, or its customer's id or e-mail address
     */
    public Found search(String text, boolean isTest, Optional<Cursor> after, int limit) {
        return database.read(
                "search payments",
                session -> text.isEmpty()
                        ? scan(session, text, isTest, after.orElse(START), limit, List.of())
                        : search(session, text, isTest, after, limit));
    }

    /**
     * Lists the payments that the filter selects. Each call examines a bounded number of them.
     *
     * @param limit exceeded only by payments of the same time as the last
     */
    public Found list(Filter filter, boolean isTest, Optional<Cursor> after, int limit) {
        Cursor start = after.or(() -> filter.until().map(until -> new Cursor(until, "")))
                .orElse(START);
        int entries =
                filter.state().isEmpty() && filter.delivery().isEmpty() ? limit : Math.max(limit, FILTERED_ENTRIES);
        return database.read("list payments", session -> {
            Function<PaymentLine, Instant> time = line -> filter.timeOf(line).orElseThrow();
            Optional<List<Hit>> rare = withRareDelivery(session, filter, isTest);
            EntryScan.Result scan = rare.isPresent()
                    ? new EntryScan.Result(rare.get(), Optional.empty())
                    : new EntryScan(session, SearchText.of(""), filter.entries(), isTest, start, entries)
                            .backTo(filter.from().orElse(EntryScan.OLDEST));
            // A payment stands on the page of one entry only.
            Predicate<Instant> isOfThisPage = rare.isPresent()
                    ? start.time()::isAfter
                    : scan.hits().stream().map(Hit::time).collect(Collectors.toSet())::contains;
            List<PaymentLine> lines = lines(session, scan.hits()).stream()
                    .filter(line -> filter.selects(line) && isOfThisPage.test(time.apply(line)))
                    .sorted(Comparator.comparing(time).reversed())
                    .toList();
            for (int end = limit; end < lines.size(); end++) {
                Instant last = time.apply(lines.get(end - 1));
                if (time.apply(lines.get(end)).isBefore(last)) {
                    return new Found(lines.subList(0, end), Optional.of(new Cursor(last, "")));
                }
            }
            return new Found(lines, scan.next());
        });
    }

    /** An entry of each payment that may have the wanted delivery state. Empty if the tasks' index cannot tell. */
    private static Optional<List<Hit>> withRareDelivery(JdbcSession session, Filter filter, boolean isTest)
            throws SQLException {
        Optional<String> query = filter.delivery().map(TASKS_OF_DELIVERY::get);
        if (query.isEmpty()) {
            return Optional.empty();
        }
        List<TaskId> tasks =
                session.prepare(query.get(), RARE_DELIVERIES_MAX + 1).list(row -> new TaskId(row.getLong("id")));
        if (tasks.size() > RARE_DELIVERIES_MAX) {
            return Optional.empty();
        }
        List<Payment> payments = CustomerIndex.paymentsOf(session, tasks).stream()
                .flatMap(payment -> payment.periods().stream())
                .toList();
        return Optional.of(firstEntries(session, payments, isTest));
    }

    private Found search(JdbcSession session, String text, boolean isTest, Optional<Cursor> after, int limit)
            throws SQLException {
        List<Hit> exact = withId(session, text, isTest);
        if (after.isEmpty()) {
            return fromCustomer(session, text, isTest, Long.MAX_VALUE, limit, exact);
        }
        OptionalLong task = taskOf(after.get());
        Found found = task.isPresent()
                ? fromCustomer(session, text, isTest, task.getAsLong(), limit, List.of())
                : scan(session, text, isTest, after.get(), limit, List.of());
        List<PaymentLine> lines = new ArrayList<>(found.lines());
        lines.removeAll(lines(session, exact));
        return new Found(lines, found.next());
    }

    /** Lists the customer's payments from this task backwards, and starts the scan if the page has room left. */
    private Found fromCustomer(
            JdbcSession session, String text, boolean isTest, long before, int limit, List<Hit> exact)
            throws SQLException {
        List<Hit> hits = new ArrayList<>(exact);
        if (hits.size() >= limit) {
            return new Found(lines(session, hits), Optional.of(amongCustomer(before)));
        }
        CustomerSearch.Result found = CustomerSearch.run(session, customers, text, before, limit - hits.size());
        hits.addAll(firstEntries(session, found.payments(), isTest));
        return found.next().isPresent() || hits.size() >= limit
                ? new Found(
                        lines(session, hits),
                        Optional.of(amongCustomer(found.next().orElse(0))))
                : scan(session, text, isTest, START, limit, hits);
    }

    /**
     * The cursor for paging through a customer's payments. It holds a task id, and an entry's key is never a number.
     */
    private static Cursor amongCustomer(long task) {
        return new Cursor(Instant.EPOCH, Long.toString(task));
    }

    private static OptionalLong taskOf(Cursor cursor) {
        return TaskId.parse(cursor.effectKey()).stream()
                .mapToLong(TaskId::value)
                .findFirst();
    }

    /** Adds the entries that match by order or amount to those that an index has found. */
    private static Found scan(
            JdbcSession session, String text, boolean isTest, Cursor from, int limit, List<Hit> indexed)
            throws SQLException {
        SearchText wanted = SearchText.of(text);
        EntryScan.Result scan = new EntryScan(session, wanted, SignedKind.ALL, isTest, from, limit - indexed.size())
                .backTo(EntryScan.OLDEST);
        List<Hit> hits = new ArrayList<>(indexed);
        int room = limit - indexed.size() - scan.hits().size();
        if (!text.isEmpty() && from.equals(START) && scan.next().isPresent() && room > 0) {
            hits.addAll(withPrefix(session, text, isTest, room));
        }
        Set<String> indexedPayments = hits.stream().map(Hit::paymentId).collect(Collectors.toSet());
        hits.addAll(scan.hits());
        Set<Instant> times = hits.stream().map(Hit::time).collect(Collectors.toSet());
        // If all entries of a payment match, it stands on the page of the first, so a refund does not list it again.
        Predicate<PaymentLine> standsOnLaterPage = line -> scan.next().isPresent()
                && !times.contains(line.time())
                && !indexedPayments.contains(line.paymentId())
                && line.movements().stream().allMatch(movement -> wanted.matches(movement.order(), movement.amount()));
        return new Found(
                lines(session, hits).stream().filter(standsOnLaterPage.negate()).toList(), scan.next());
    }

    private static List<PaymentLine> lines(JdbcSession session, List<Hit> hits) throws SQLException {
        return new PaymentLineReader(session)
                .readForList(hits.stream().distinct().toList()).stream()
                        .sorted(Comparator.comparing(PaymentLine::time).reversed())
                        .toList();
    }

    /**
     * The payment with this id and the order with this number, which no number of newer matches may push off the first
     * page.
     */
    private static List<Hit> withId(JdbcSession session, String text, boolean isTest) throws SQLException {
        List<Hit> hits = firstEntries(
                session,
                LedgerStore.paymentsWithId(session, text).stream()
                        .map(payment -> payment.periodOf(text))
                        .toList(),
                isTest);
        hits.addAll(session.prepare(OF_ORDER, IdColumns.column(text), isTest).list(Hit::read));
        return hits;
    }

    /** Reaches further back than a scan that has read its budget, as it does until the hours are summarised. */
    private static List<Hit> withPrefix(JdbcSession session, String text, boolean isTest, int limit)
            throws SQLException {
        List<Hit> hits = new ArrayList<>();
        for (String spelling : new LinkedHashSet<>(List.of(text, LetterCase.lower(text), LetterCase.upper(text)))) {
            byte[] prefix = spelling.getBytes(StandardCharsets.UTF_8);
            session.prepare(BY_PREFIX, prefix, prefix, limit - hits.size()).forEach(row -> {
                if (row.getBoolean("is_test") == isTest) {
                    hits.add(Hit.read(row));
                }
            });
        }
        return hits;
    }

    private static List<Hit> firstEntries(JdbcSession session, List<Payment> payments, boolean isTest)
            throws SQLException {
        List<StoredEntry> entries = payments.stream()
                .flatMap(payment -> StoredEntry.of(payment).stream()
                        .filter(entry -> entry.isTest() == isTest)
                        .limit(1))
                .toList();
        List<Hit> hits = new ArrayList<>();
        for (List<StoredEntry> part : Batches.parts(entries)) {
            Params params = session.prepare(BY_KEY.exactly(part.size()));
            for (StoredEntry entry : part) {
                params.add(entry.time()).addBlob(IdColumns.column(entry.effectKey()));
            }
            hits.addAll(params.list(Hit::read));
        }
        return hits;
    }

    /**
     * Summarises some past hours of the ledger, so that searches and totals need not read their entries. Returns
     * whether more may remain.
     */
    public boolean summarise() {
        return HourSummaries.step(database);
    }

    /** The payments that these entries belong to. */
    public List<PaymentLine> of(List<LedgerRow> entries) {
        List<Hit> hits = entries.stream()
                .map(row -> new Hit(
                        row.time(),
                        row.effectKey(),
                        row.account(),
                        row.provider(),
                        row.paymentId(),
                        row.order(),
                        row.kind(),
                        row.amount()))
                .toList();
        return hits.isEmpty()
                ? List.of()
                : database.read("read payments", session -> new PaymentLineReader(session).read(hits));
    }

    /** What the entries of one order come to; empty if there are none. */
    public Optional<PaymentSummary> summary(String order, List<LedgerRow> entries) {
        return Optional.of(of(entries).stream()
                        .flatMap(line -> line.movements().stream())
                        .filter(movement -> movement.order().equals(order))
                        .toList())
                .filter(movements -> !movements.isEmpty())
                .map(PaymentSummary::of);
    }
}
