package tallygate.gateway.probe;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.callback.handler.BalanceProbe;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.store.DiscrepancyRows;
import tallygate.gateway.discrepancy.store.DiscrepancySql;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.query.OrderRecords;
import tallygate.gateway.payment.store.BegunRefunds;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.OrderRecordReader;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.ProbeScheduler;

/**
 * Stores the state of the comparison between shops' balances and the ledger. A <em>probe</em> is the query or URL that
 * gives a shop's balances, and {@code probe_query} has what is known of each, under a digest that identifies it. A
 * <em>question</em> is a row of {@code balance_probe}: an order that a route's probe must ask about, with its due time
 * and last result. A new movement of the order raises the question's version, which keeps a comparison that is under
 * way from deleting or postponing it. Every method may throw {@link StoreException}.
 */
public final class BalanceStore {
    private static final int SAMPLE_MAX = 10;
    private static final int COUNT_MAX = 10_000;

    /** In the order of the index, so orders that keep failing or differing delay no new one. */
    private static final String DUE = """
        SELECT order_id FROM balance_probe FORCE INDEX (k_due)
         WHERE route = ? AND due_at <= UTC_TIMESTAMP(3)
           AND state IN ({balance.waiting}, {balance.differs}, {balance.failing}, {balance.accepted}, {balance.incomparable},
                         {balance.refunded})
         LIMIT ? FOR UPDATE SKIP LOCKED
        """;

    private static final MultiRowSql CLAIM = MultiRowSql.of("""
        UPDATE balance_probe FORCE INDEX (PRIMARY) SET due_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE route = ? AND order_id IN ((…))
        """, "?");
    private static final String COLUMNS =
            "SELECT order_id, route, version, state, since, asked, ledger_minor, shop_minor, error, error_sentence,"
                    + " discrepancy_id FROM balance_probe ";
    private static final MultiRowSql QUESTIONS = MultiRowSql.of(COLUMNS + "WHERE order_id IN ((…))", "?");
    private static final String SAMPLE =
            COLUMNS + "FORCE INDEX (k_due) WHERE route = ? AND state = {balance.differs} LIMIT " + SAMPLE_MAX;
    private static final String LASTING_ERROR = """
        SELECT error, error_sentence FROM balance_probe FORCE INDEX (k_due)
         WHERE route = ? AND state = {balance.failing} AND since <= UTC_TIMESTAMP(3) - INTERVAL 90 SECOND LIMIT 1
        """;
    private static final String INCOMPARABLE = """
        SELECT COUNT(*) FROM (SELECT 1 FROM balance_probe WHERE route = ? AND state = {balance.incomparable} LIMIT %d) found
        """.formatted(COUNT_MAX);
    private static final MultiRowSql REPORTS = MultiRowSql.of(DiscrepancySql.COLUMNS + " WHERE id IN ((…))", "?");

    /** A scan of any other index would lock rows that a commit of deliveries is about to write. */
    private static final MultiRowSql FORGET = MultiRowSql.of(
            "DELETE b FROM balance_probe b FORCE INDEX (PRIMARY) WHERE route = ? AND version = ? AND discrepancy_id = ?"
                    + " AND order_id IN ((…))",
            "?");

    private static final String LOCK =
            "SELECT discrepancy_id FROM balance_probe WHERE order_id = ? AND route = ? FOR UPDATE";

    /** If the version has changed, a movement has made the order due meanwhile. */
    private static final String KEEP = """
        INSERT INTO balance_probe (order_id, route, state, since, asked, ledger_minor, shop_minor, error, error_sentence, discrepancy_id, version, due_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, IF(?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, NULL))
            ON DUPLICATE KEY UPDATE
               due_at = IF(version = VALUES(version), VALUES(due_at), due_at), asked = IF(version = VALUES(version), VALUES(asked), asked),
               state = VALUES(state), since = VALUES(since), ledger_minor = VALUES(ledger_minor), shop_minor = VALUES(shop_minor),
               error = VALUES(error), error_sentence = VALUES(error_sentence),
                    discrepancy_id = GREATEST(discrepancy_id, VALUES(discrepancy_id))
        """;

    private static final String ASK_AGAIN = """
        UPDATE balance_probe FORCE INDEX (k_due) SET due_at = UTC_TIMESTAMP(3)
         WHERE route = ? AND state IN ({balance.differs}, {balance.failing})
        """;
    private static final String LEFT_BY_QUERY = """
        SELECT source, reference FROM discrepancy
         WHERE biz_id = ? AND kind = 'effect-missing' AND statement = 'probe' AND status <> {discrepancy.resolved}
        """;
    private static final String OF_DELIVERIES = """
        SELECT task_id FROM task_probe FORCE INDEX (k_due) WHERE route = ? AND answer = {answer.open} LIMIT ?
        """;

    private static final String STANDING =
            "SELECT route, gives_balances, has_said_yes, recent_orders, recent_uncompared, uncompared_reason FROM"
                    + " probe_query WHERE digest = ?";

    /** Halving lets the older orders fade. */
    private static final String COUNT = """
        UPDATE probe_query
           SET recent_uncompared = recent_uncompared DIV IF(recent_orders > 100, 2, 1) + ?,
               recent_orders = recent_orders DIV IF(recent_orders > 100, 2, 1) + ?,
               uncompared_reason = COALESCE(NULLIF(?, ''), uncompared_reason)
         WHERE route = ? AND digest = ?
        """;

    private static final String ENTRIES = """
        SELECT e.occurred_at, e.effect_key, e.order_id,
               e.order_id <> '' AND NOT EXISTS (
                   SELECT 1 FROM ledger_entry l FORCE INDEX (k_order)
                    WHERE l.order_id = e.order_id AND l.occurred_at >= e.occurred_at AND l.occurred_at < ?
                      AND (l.occurred_at > e.occurred_at OR l.effect_key > e.effect_key)) AS is_latest
          FROM (SELECT occurred_at, effect_key, order_id FROM ledger_entry FORCE INDEX (PRIMARY)
                 WHERE occurred_at >= ? AND (occurred_at < ? OR (occurred_at = ? AND effect_key < ?))
                 ORDER BY occurred_at DESC, effect_key DESC LIMIT ?) e
         ORDER BY e.occurred_at DESC, e.effect_key DESC
        """;

    private static final String NO_BALANCE = "UPDATE probe_query SET gives_balances = FALSE WHERE digest = ?";
    private static final String RECORD = """
        INSERT INTO probe_query (route, digest, gives_balances) VALUES (?, ?, TRUE)
            ON DUPLICATE KEY UPDATE gives_balances = TRUE
        """;

    /** The ordinals are stored. */
    public enum State {
        /** It has not been asked yet, or the order's money is not at rest. */
        WAITING,
        DIFFERS,
        FAILING,
        /** An operator has accepted the difference. */
        ACCEPTED,
        INCOMPARABLE,
        /** See {@link BalanceResult#REFUND_UNNOTIFIED}. */
        REFUNDED
    }

    /**
     * What the last round has found out about an order.
     *
     * @param since when it got this state
     * @param asked the rounds since the order's last movement
     */
    public record Progress(State state, Instant since, int asked, long ledgerMinor, long shopMinor, Sentence error) {}

    /**
     * One stored question.
     *
     * @param discrepancy the id of the discrepancy that was opened for the order; 0 for none
     */
    public record Question(String route, int version, Progress progress, long discrepancy) {}

    /**
     * @param key the order as it is stored, which for a long one is a digest
     * @param questions at most one for each route; the first speaks for all
     * @param report that question's {@code shop-differs}
     * @param now by the database's clock
     */
    public record Order(
            String key, OrderRecords records, List<Question> questions, Optional<DiscrepancyRow> report, Instant now) {}

    /**
     * How far a probe can be trusted. Its differences are reported only once it {@code hasAgreed}.
     *
     * @param givesBalances its latest answers about orders had balances
     * @param hasAgreed it has once given the ledger's sum, and that was not 0
     * @param routes all that have ever had the probe
     */
    public record Standing(boolean givesBalances, boolean hasAgreed, Set<String> routes, Recent recent) {}

    /**
     * Counts a probe's last hundred or so orders.
     *
     * @param uncompared how many of them cannot be compared
     * @param reason that of the latest such order
     */
    public record Recent(int orders, int uncompared, Optional<BalanceResult> reason) {
        public static final Recent NONE = new Recent(0, 0, Optional.empty());

        public Recent plus(Recent other) {
            return new Recent(orders + other.orders, uncompared + other.uncompared, other.reason.or(() -> reason));
        }

        /** Why, if more than one in so many orders go uncompared. Two orders show nothing. */
        Optional<BalanceResult> reasonIfOneIn(int share) {
            return reason.filter(_ -> uncompared > 2 && share * uncompared > orders);
        }
    }

    /** @param next empty after the period's oldest entry */
    public record Keys(List<String> orders, Optional<LedgerStore.Cursor> next) {}

    private final Transactor database;
    private final BegunRefunds refunds;

    public BalanceStore(Transactor database, BegunRefunds refunds) {
        this.database = database;
        this.refunds = refunds;
    }

    /** A key is in the form of its column already. */
    private static byte[] column(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the keys of the due orders.
     *
     * @param again when they become due again unless this node records a result
     */
    public List<String> claim(String route, int limit, Duration again) {
        return database.transaction("take balance probes", session -> {
            List<String> keys = session.prepare(DUE, route, limit).list(row -> row.text("order_id"));
            Batches.updateAll(
                    session, CLAIM, keys.stream().map(BalanceStore::column).toList(), again, route);
            return keys;
        });
    }

    /** @param orders their numbers or keys */
    public List<Order> read(Set<String> routes, Collection<String> orders, boolean withTests) {
        List<String> keys = orders.stream()
                .map(order -> IdColumns.isDigest(order) ? order : IdColumns.text(order))
                .distinct()
                .toList();
        return keys.isEmpty()
                ? List.of()
                : database.read("read probed orders", session -> read(session, routes, keys, withTests));
    }

    /** Reads the questions first, so that a movement which the records lack has changed their versions. */
    private static List<Order> read(JdbcSession session, Set<String> routes, List<String> keys, boolean withTests)
            throws SQLException {
        Map<String, List<Question>> questions = new HashMap<>();
        Batches.forEach(
                session, QUESTIONS, keys.stream().map(BalanceStore::column).toList(), row -> {
                    if (routes.contains(row.getString("route"))) {
                        questions
                                .computeIfAbsent(row.text("order_id"), _ -> new ArrayList<>())
                                .add(new Question(
                                        row.getString("route"),
                                        row.getInt("version"),
                                        progress(row),
                                        row.getLong("discrepancy_id")));
                    }
                });
        List<Long> ids = questions.values().stream()
                .flatMap(List::stream)
                .map(Question::discrepancy)
                .filter(id -> id != 0)
                .toList();
        Map<Long, DiscrepancyRow> reports = new HashMap<>();
        Batches.list(session, REPORTS, ids, DiscrepancyRows::row).forEach(report -> reports.put(report.id(), report));
        Map<String, OrderRecords> records = OrderRecordReader.read(session, keys, withTests);
        Instant now = session.prepare("SELECT UTC_TIMESTAMP(3) AS now").one(row -> row.instant("now"));
        List<Order> orders = new ArrayList<>();
        records.forEach((key, own) -> {
            List<Question> sorted = questions.getOrDefault(key, List.of()).stream()
                    .sorted(Comparator.comparingLong(Question::discrepancy)
                            .reversed()
                            .thenComparing(Question::route))
                    .toList();
            Optional<DiscrepancyRow> report =
                    sorted.stream().findFirst().map(first -> reports.get(first.discrepancy()));
            orders.add(new Order(key, own, sorted, report, now));
        });
        return orders;
    }

    private static Progress progress(Row row) throws SQLException {
        return new Progress(
                State.values()[row.getInt("state")],
                row.instant("since"),
                row.getInt("asked"),
                row.getLong("ledger_minor"),
                row.getLong("shop_minor"),
                ErrorColumns.read(row, "error"));
    }

    public boolean hasPendingRefund(Order order) {
        return order.records().tasks().stream().anyMatch(task -> task.bizType().equals("refund"))
                && database.read(
                        "find pending refunds",
                        session -> !refunds.of(session, column(order.key())).isEmpty());
    }

    /** Deletes their questions, unless a movement or a report has come since they were read. */
    public void forget(Collection<Order> orders) {
        record Seen(String route, int version, long discrepancy) {}
        Map<Seen, List<byte[]>> keys = new HashMap<>();
        for (Order order : orders) {
            order.questions()
                    .forEach(question -> keys.computeIfAbsent(
                                    new Seen(question.route(), question.version(), question.discrepancy()),
                                    _ -> new ArrayList<>())
                            .add(column(order.key())));
        }
        keys.forEach((seen, own) -> database.autocommit(
                "forget balance probes",
                session -> Batches.updateAll(session, FORGET, own, seen.route(), seen.version(), seen.discrepancy())));
    }

    /** Closes the order's {@code shop-differs}, and any {@code effect-missing} that a query for a yes or no has left. */
    public void close(Order order, Sentence how, boolean includesMissing) {
        database.transaction("close a shop's difference", session -> {
            for (Question question : order.questions()) {
                Optional<DiscrepancyRow> report = MySqlDiscrepancyStore.find(session, question.discrepancy());
                if (report.isPresent()) {
                    DiscrepancyFinding finding = report.get().finding();
                    MySqlDiscrepancyStore.explain(session, finding.source(), finding.reference(), finding.kind(), how);
                }
            }
            if (includesMissing) {
                for (List<String> found : session.prepare(LEFT_BY_QUERY, column(order.key()))
                        .list(row -> List.of(row.text("source"), row.text("reference")))) {
                    MySqlDiscrepancyStore.explain(
                            session, found.getFirst(), found.getLast(), DiscrepancyKind.EFFECT_MISSING.code(), how);
                }
            }
            return order;
        });
    }

    /**
     * Stores the result of a comparison, and when to ask about the order again.
     *
     * @param route gets the question if there is none yet
     * @param delay empty to ask again only after the next movement
     * @param finding is opened or updated in the same transaction; if the order has got another report meanwhile,
     *     nothing is stored
     */
    public void keep(
            String route,
            Order order,
            Progress progress,
            Optional<Duration> delay,
            Optional<DiscrepancyFinding> finding) {
        Question first = order.questions().stream().findFirst().orElse(new Question(route, 0, progress, 0));
        database.transaction("keep a balance probe", session -> {
            if (finding.isPresent() && hasNewerReport(session, order, first)) {
                return order;
            }
            long discrepancy = finding.isPresent()
                    ? MySqlDiscrepancyStore.open(session, finding.get()).id()
                    : first.discrepancy();
            session.update(
                    KEEP,
                    column(order.key()),
                    first.route(),
                    progress.state().ordinal(),
                    progress.since(),
                    progress.asked(),
                    progress.ledgerMinor(),
                    progress.shopMinor(),
                    ErrorColumns.of(progress.error()).text(),
                    ErrorColumns.of(progress.error()).sentence(),
                    discrepancy,
                    first.version(),
                    delay.isPresent(),
                    delay.orElse(Duration.ZERO));
            for (Question other : order.questions().stream().skip(1).toList()) {
                // A question that has a report stays until that is closed.
                Batches.updateAll(session, FORGET, List.of(column(order.key())), other.route(), other.version(), 0);
            }
            return order;
        });
    }

    /** Whether a comparison that ran at the same time has opened one since the question was read. */
    private static boolean hasNewerReport(JdbcSession session, Order order, Question read) throws SQLException {
        return session.prepare(LOCK, column(order.key()), read.route())
                .first(row -> row.getLong("discrepancy_id"))
                .filter(stored -> stored > read.discrepancy())
                .isPresent();
    }

    /** Turns the questions that the route's earlier probe has left into questions about their orders. */
    public void takeOver(String route, int limit) {
        List<TaskId> tasks = database.list(
                "find questions about deliveries",
                row -> new TaskId(row.getLong("task_id")),
                OF_DELIVERIES,
                route,
                limit);
        if (!tasks.isEmpty()) {
            database.transaction("ask for balances instead", session -> {
                ProbeScheduler.scheduleBalances(session, tasks, Duration.ZERO);
                return Batches.updateAll(session, OrderProbeStore.FORGET, tasks);
            });
        }
    }

    /** @param digest see {@link BalanceProbe#digest} */
    public Standing standing(String digest) {
        List<Standing> routes = database.list(
                "read a probe's standing",
                row -> new Standing(
                        row.getBoolean("gives_balances"),
                        row.getBoolean("has_said_yes"),
                        Set.of(row.getString("route")),
                        new Recent(
                                row.getInt("recent_orders"),
                                row.getInt("recent_uncompared"),
                                BalanceResult.of(row.getString("uncompared_reason")))),
                STANDING,
                digest);
        return new Standing(
                routes.stream().anyMatch(Standing::givesBalances),
                routes.stream().anyMatch(Standing::hasAgreed),
                routes.stream().flatMap(one -> one.routes().stream()).collect(Collectors.toSet()),
                routes.stream().map(Standing::recent).reduce(Recent.NONE, Recent::plus));
    }

    public void count(String route, String digest, Recent more) {
        database.update(
                "count compared orders",
                COUNT,
                more.uncompared(),
                more.orders(),
                more.reason().map(BalanceResult::code).orElse(""),
                route,
                digest);
    }

    /** The orders of so many entries of a period, newest first. Each comes once, with its latest entry there. */
    public Keys ordersOf(Instant from, Instant until, Optional<LedgerStore.Cursor> after, int entries) {
        record Found(LedgerStore.Cursor place, String order, boolean isLatest) {}
        LedgerStore.Cursor start = after.orElse(new LedgerStore.Cursor(until, ""));
        List<Found> found = database.list(
                "list the orders of a period",
                row -> new Found(
                        new LedgerStore.Cursor(row.instant("occurred_at"), row.text("effect_key")),
                        row.text("order_id"),
                        row.getBoolean("is_latest")),
                ENTRIES,
                until,
                from,
                start.time(),
                start.time(),
                column(start.effectKey()),
                entries);
        return new Keys(
                found.stream().filter(Found::isLatest).map(Found::order).toList(),
                found.size() < entries
                        ? Optional.empty()
                        : Optional.of(found.getLast().place()));
    }

    /** At the probe's first agreement, the route's differing and failing orders become due. */
    public void recordBalance(String route, String digest, boolean hasAgreed) {
        database.transaction("record a balance", session -> {
            session.update(RECORD, route, digest);
            boolean isFirst = hasAgreed && session.update(OrderProbeStore.YES, route, digest) == 1;
            return isFirst ? session.update(ASK_AGAIN, route) : 0;
        });
    }

    /** For a URL that has stopped giving balances. */
    public void recordNoBalance(String digest) {
        database.update("record that a probe gives no balances", NO_BALANCE, digest);
    }

    /** For a probe that this node has not run yet. It may have been edited, so differing and failing orders become due. */
    public void register(String route, String digest) {
        database.update("register a probe", OrderProbeStore.REGISTER, route, digest);
        database.update("ask for balances again", ASK_AGAIN, route);
    }

    public List<Progress> someDifferences(String route) {
        return database.list("read some balance probes", BalanceStore::progress, SAMPLE, route);
    }

    /** The error of an order that has failed twice. */
    public Optional<Sentence> lastingError(String route) {
        return database.first(
                "find a failing balance probe", row -> ErrorColumns.read(row, "error"), LASTING_ERROR, route);
    }

    /** Stops counting at 10,000. */
    public long countIncomparable(String route) {
        return database.read(
                "count orders that cannot be compared",
                session -> session.prepare(INCOMPARABLE, route).number());
    }
}
