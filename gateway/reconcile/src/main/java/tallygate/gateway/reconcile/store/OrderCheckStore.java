package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.store.DiscrepancyRows;
import tallygate.gateway.discrepancy.store.DiscrepancySql;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.order.Purchases;
import tallygate.gateway.payment.store.OrderChecks;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.UnwantedPayments;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.store.LaneIds;

/**
 * Opens and resolves the discrepancies about double and late payments of the orders that the shop has reported, without
 * waiting for a statement. {@link UnwantedPayments} has the rules.
 *
 * <p>An order is <em>doubtful</em> if the ledger has more than one incoming entry for it, or any while it is closed or
 * has failed. A doubtful order is queued in {@code order_check} after a report and after each of its tasks.
 * {@link #step} finds the new tasks with a cursor that all nodes share, and then checks the queued orders.
 */
public final class OrderCheckStore {
    /** With {@link #LATE_COMMITS}, it stays within the minute in which a payment is to be reported. */
    public static final Duration INTERVAL = Duration.ofSeconds(20);

    private static final int TASKS_AT_ONCE = 5_000;
    private static final int ORDERS_AT_ONCE = 100;

    /** A task gets its id before it is committed, so one may appear behind the cursor for about this long. */
    private static final Duration LATE_COMMITS = Duration.ofSeconds(20);

    private static final String IS_DOUBTFUL =
            """
            (o.file_id = 0 OR EXISTS (SELECT 1 FROM discrepancy d FORCE INDEX (k_order) WHERE d.biz_id = o.order_no AND d.status <> {discrepancy.resolved}))
            AND (SELECT COUNT(*) FROM ledger_entry e FORCE INDEX (k_order) WHERE e.order_id = o.order_no AND e.delta_minor > 0)
                > IF(o.status IN (%d, %d), 0, 1)
            """.formatted(ShopOrder.State.CLOSED.ordinal(), ShopOrder.State.FAILED.ordinal());

    private static final String DOUBTFUL = "SELECT 1 FROM told_order o WHERE o.order_no = ? AND " + IS_DOUBTFUL;

    /** One statement says whether there is anything to do, since most installations report no orders. */
    private static final String STATE = """
        SELECT last_id, UTC_TIMESTAMP(3) AS now, (SELECT MAX(id) FROM async_task) AS newest,
               EXISTS (SELECT 1 FROM told_order FORCE INDEX (k_file) WHERE file_id = 0) AS has_reports,
               EXISTS (SELECT 1 FROM order_check) AS has_checks
          FROM retention_mark WHERE name = 'order-checks'
        """;

    private static final String MOVE =
            "UPDATE retention_mark SET last_id = ? WHERE name = 'order-checks' AND last_id = ?";

    /** A task that is held or could not be booked is added by {@link OrderChecks} when its time comes. */
    private static final String WINDOW = """
        SELECT COALESCE(MAX(id), 0) AS last_id, COUNT(*) AS total, MIN(IF(is_unbooked, id, NULL)) AS first_unbooked
          FROM (SELECT id, lane = %d AND status = {task.pending} AND wait_reason = {wait.none} AND last_error IS NULL AS is_unbooked
                  FROM async_task FORCE INDEX (PRIMARY) WHERE id > ? AND id < ? ORDER BY id LIMIT %d) w
        """.formatted(LaneIds.BOOKING, TASKS_AT_ONCE);

    private static final String DOUBTFUL_OF_TASKS = """
        SELECT DISTINCT o.order_no
          FROM async_task t FORCE INDEX (PRIMARY) STRAIGHT_JOIN told_order o FORCE INDEX (PRIMARY) ON o.order_no = t.biz_id
         WHERE t.id > ? AND t.id <= ? AND t.payment_flags & {flag.ledger} <> 0 AND
        """ + IS_DOUBTFUL;

    private static final String DUE = "SELECT order_no FROM order_check LIMIT " + ORDERS_AT_ONCE;
    private static final String TAKE = "DELETE FROM order_check WHERE order_no = ?";

    private static final String REPORT = """
        SELECT status, closed_at, amount_minor, currency, pay_until, accounts_differ, file_id FROM told_order WHERE order_no = ?
        """;

    private static final String OPEN =
            DiscrepancySql.COLUMNS + " FORCE INDEX (k_order) WHERE biz_id = ? AND status <> {discrepancy.resolved}";

    private record State(long cursor, long settled, long newest, boolean hasReports, boolean hasChecks) {}

    private record Window(long lastId, boolean hasMore) {}

    /**
     * @param mayBeOfTwoShops reports have named several accounts for this order number, so its payments are not
     *     compared
     * @param isListed an imported list has replaced the report, so the check only ends discrepancies
     */
    private record Report(ShopOrder order, boolean mayBeOfTwoShops, boolean isListed) {}

    private final Transactor transactor;

    public OrderCheckStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** @param hadEnded the order was closed or had failed before this report */
    static void reported(JdbcSession session, String order, boolean hadEnded) throws SQLException {
        if (hadEnded || session.prepare(DOUBTFUL, IdColumns.column(order)).exists()) {
            OrderChecks.add(session, List.of(order));
        }
    }

    /** @return whether more is to be done at once */
    public boolean step() {
        State state = transactor
                .read(
                        "read order checks",
                        session -> session.prepare(STATE)
                                .first(row -> new State(
                                        row.getLong("last_id"),
                                        TaskIds.firstOf(row.instant("now").minus(LATE_COMMITS)),
                                        row.getLong("newest"),
                                        row.getBoolean("has_reports"),
                                        row.getBoolean("has_checks"))))
                .orElse(new State(0, 0, 0, false, false));
        boolean scans = state.newest() > state.cursor() && state.settled() - 1 > state.cursor();
        boolean hasMore = scans && transactor.transaction("find doubtful orders", session -> scan(session, state));
        if (!state.hasChecks() && !(scans && state.hasReports())) {
            return false;
        }
        List<String> due = transactor.list("find orders to check", row -> row.text("order_no"), DUE);
        for (String order : due) {
            transactor.transaction("check order", session -> check(session, order));
        }
        return hasMore || due.size() == ORDERS_AT_ONCE;
    }

    /** An order that is reported later is checked then, so tasks can be skipped while none is. */
    private static boolean scan(JdbcSession session, State state) throws SQLException {
        if (!state.hasReports()) {
            // If the row count is 0, another node has moved the cursor.
            session.update(MOVE, state.settled() - 1, state.cursor());
            return false;
        }
        Window window = session.prepare(WINDOW, state.cursor(), state.settled())
                .one(row -> row.has("first_unbooked")
                        ? new Window(row.getLong("first_unbooked") - 1, false)
                        : new Window(row.getLong("last_id"), row.getLong("total") == TASKS_AT_ONCE));
        // Of several nodes, only the one that moves the cursor reads the orders.
        if (window.lastId() <= state.cursor() || session.update(MOVE, window.lastId(), state.cursor()) != 1) {
            return false;
        }
        OrderChecks.add(
                session,
                session.prepare(DOUBTFUL_OF_TASKS, state.cursor(), window.lastId())
                        .list(row -> row.text("order_no")));
        return window.hasMore();
    }

    /** The deleted row stays locked, so a booking that adds it again waits, and gets a check of its own. */
    private static boolean check(JdbcSession session, String number) throws SQLException {
        byte[] order = IdColumns.column(number);
        if (session.update(TAKE, (Object) order) != 1) {
            return false;
        }
        Optional<Report> report = session.prepare(REPORT, order)
                .first(row -> new Report(
                        new ShopOrder(
                                ShopOrder.State.values()[row.getInt("status")],
                                row.optionalInstant("closed_at"),
                                OrderStore.due(row)),
                        row.getBoolean("accounts_differ"),
                        row.getLong("file_id") != 0));
        if (report.isEmpty()) {
            return false;
        }
        var payments = new UnwantedPayments(
                number,
                report.get().order(),
                report.get().mayBeOfTwoShops() ? List.of() : Purchases.of(session, order, false));
        List<DiscrepancyFinding> found = payments.findings();
        List<DiscrepancyFinding> open =
                session
                        .prepare(OPEN, order)
                        .list(row -> DiscrepancyRows.row(row).finding())
                        .stream()
                        .filter(one -> DiscrepancyKind.of(one.kind())
                                .filter(DiscrepancyKind.OF_UNWANTED_PAYMENT::contains)
                                .isPresent())
                        .toList();
        for (DiscrepancyFinding finding : found) {
            if (!report.get().isListed()
                    && open.stream()
                            .noneMatch(known ->
                                    UnwantedPayments.isSame(known, finding) && !UnwantedPayments.isOwn(known))) {
                MySqlDiscrepancyStore.open(session, finding);
            }
        }
        for (DiscrepancyFinding known : open) {
            if (found.stream().noneMatch(finding -> UnwantedPayments.isSame(known, finding))
                    && payments.hasEnded(known)) {
                MySqlDiscrepancyStore.explain(
                        session, known.source(), known.reference(), known.kind(), Sentence.of("note.order-agrees"));
            }
        }
        return true;
    }
}
