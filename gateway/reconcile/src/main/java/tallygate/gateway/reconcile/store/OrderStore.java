package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.provider.AskableAccounts;
import tallygate.gateway.provider.OrderQuestions;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.statement.OrderRow;
import tallygate.gateway.task.TaskId;

/**
 * Stores what the shop says about its orders, through the API or in imported lists ({@code told_order}), and reads an
 * order's payments across all accounts. Reconciliation compares the two, to find orders that are unpaid or paid twice.
 *
 * <p>An order that the shop calls paid is <em>unverified</em> until a run has found its money. A report of an open
 * order starts the queries that ask providers whether it has been paid.
 */
public final class OrderStore {
    private static final String SAVE = """
        INSERT INTO told_order (order_no, status, closed_at, amount_minor, currency, pay_until, file_id, total, is_total_minor, account)
        VALUES (?, ?, CAST(? AS DATETIME(3)), ?, ?, CAST(? AS DATETIME(3)), ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE status = VALUES(status), closed_at = VALUES(closed_at),
                                    amount_minor = VALUES(amount_minor), currency = VALUES(currency),
                                    total = VALUES(total), is_total_minor = VALUES(is_total_minor),
                                    pay_until = VALUES(pay_until), file_id = VALUES(file_id), told_at = UTC_TIMESTAMP(3),
            accounts_differ = accounts_differ OR (account <> '' AND VALUES(account) NOT IN ('', account)),
            account = IF(account = '', VALUES(account), account)
        """;

    /** An imported list is no report. */
    private static final String EARLIER = "SELECT status, may_ask FROM told_order WHERE order_no = ? AND file_id = 0";

    private static final String MAY_ASK = "UPDATE told_order SET may_ask = ? WHERE order_no = ?";

    private static final MultiRowSql FIND = MultiRowSql.of("""
        SELECT order_no, status, closed_at, amount_minor, currency, pay_until, total, is_total_minor,
               (SELECT MAX(f.bill_day) FROM statement_file own
                  JOIN statement_file f FORCE INDEX (uk_day_content) ON f.source = own.source AND f.sha256 = own.sha256
                 WHERE own.id = told_order.file_id) AS last_day
          FROM told_order
         WHERE order_no IN ((…))
        """, "?");

    /**
     * The delivered payments that stand on an order. A reversal is on the same order as what it reverses. The index has
     * the effect key, whose prefix rules out the account's own entries without reading them.
     */
    private static final MultiRowSql ELSEWHERE = MultiRowSql.of("""
        SELECT e.order_id, e.account, SUBSTRING(COALESCE(e.corrects, e.effect_key), LENGTH(e.account) + 2) AS effect,
               COALESCE(MAX(IF(e.delta_minor > 0, t.provider_txn_id, NULL)), MIN(e.payment_id)) AS txn,
               MIN(NULLIF(e.task_id, 0)) AS first_task, MAX(e.currency) AS currency, SUM(e.delta_minor) AS collected
          FROM ledger_entry e FORCE INDEX (k_order) LEFT JOIN async_task t ON t.id = e.task_id
         WHERE LOCATE(?, e.effect_key) <> 1 AND e.account <> ? AND e.order_id IN ((…))
         GROUP BY e.order_id, e.account, effect
        HAVING SUM(e.delta_minor) > 0 AND (effect LIKE 'paid:%' OR effect LIKE 'captured:%')
           AND MAX(e.delta_minor > 0 AND (t.id IS NULL OR t.status = {task.success}))
        """, "?");

    private static final MultiRowSql HOLDING_ACCOUNTS = MultiRowSql.of("""
        SELECT order_id, account FROM ledger_entry FORCE INDEX (k_order)
        WHERE order_id IN ((…)) AND kind NOT IN ('charged-back', 'chargeback-reversed')
        GROUP BY order_id, account, currency
        HAVING SUM(delta_minor) > 0
        """, "?");

    private static final String ADD_UNVERIFIED = """
        INSERT INTO unverified_order (order_no, source, paid_at)
        VALUES (?, ?, COALESCE(CAST(? AS DATETIME(3)), UTC_TIMESTAMP(3)))
            ON DUPLICATE KEY UPDATE source = IF(source = '', VALUES(source), source), paid_at = LEAST(paid_at, VALUES(paid_at))
        """;
    private static final MultiRowSql DELETE_UNVERIFIED =
            MultiRowSql.of("DELETE FROM unverified_order WHERE order_no IN ((…))", "?");
    private static final String UNVERIFIED = "SELECT order_no, source, paid_at FROM unverified_order"
            + " WHERE source IN ('', ?) AND order_no > ? ORDER BY order_no LIMIT ?";
    private static final String CLAIM = "UPDATE unverified_order SET source = ? WHERE order_no = ? AND source = ''";
    private static final MultiRowSql COLLECTED = MultiRowSql.of("""
        SELECT order_id, currency, SUM(delta_minor) AS collected
          FROM ledger_entry FORCE INDEX (k_order)
         WHERE order_id IN ((…)) AND kind IN ('paid', 'captured', 'payment-reversed') AND NOT is_test
         GROUP BY order_id, currency
        HAVING collected > 0
        """, "?");

    /**
     * A delivered payment of the order through another account.
     *
     * @param task its task id; ids grow with time
     * @param collected by currency, with the order's later payments through other accounts
     */
    public record Elsewhere(String source, String transaction, long task, Map<String, Long> collected) {
        /** The earlier of the two, with the money of both. */
        public Elsewhere plus(Elsewhere other) {
            Map<String, Long> both = new HashMap<>(collected);
            other.collected.forEach((currency, minor) -> both.merge(currency, minor, Long::sum));
            Elsewhere first = other.task < task ? other : this;
            return new Elsewhere(first.source, first.transaction, first.task, both);
        }

        /** True also if this account has no task. */
        public boolean isBefore(Optional<TaskId> local) {
            return local.isEmpty() || task < local.get().value();
        }
    }

    /**
     * @param account that is to have its payment; empty for any
     * @param paidAt empty for now
     * @param file that lists it; 0 for none
     */
    public record Report(String order, ShopOrder state, String account, Optional<Instant> paidAt, long file) {}

    /**
     * An order that the shop calls paid.
     *
     * @param collected by currency, what the ledger has collected for it through any account, before refunds
     */
    public record Unverified(String order, boolean namesAccount, Instant paidAt, Map<String, Long> collected) {}

    /** Why no provider is asked about a reported order. */
    public enum NotAsked {
        /** It is not reported as open. */
        NOT_OPEN,
        /** {@code asking.open-orders} is off. */
        OFF,
        /** The account that is named cannot be asked, no account can, or the number is too long. */
        NOT_ASKABLE,
        /** Too many accounts can be asked, and none is named. */
        ACCOUNT_NEEDED,
        /** It was reported as open before the upgrade, or its queries have ended. */
        REPORTED_EARLIER;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Whether providers are asked about a reported order. */
    public sealed interface Asking {
        record At(List<String> accounts) implements Asking {}

        record None(NotAsked why) implements Asking {}
    }

    /** Answers {@link #sagaTotals}, since this module does not know the tables of sagas. */
    @FunctionalInterface
    public interface SagaTotals {
        Map<String, Map<String, Long>> of(Collection<String> orders);
    }

    private record Earlier(ShopOrder.State state, boolean mayAsk) {}

    private final Transactor transactor;
    private final SagaTotals sagaTotals;

    public OrderStore(Transactor transactor, SagaTotals sagaTotals) {
        this.transactor = transactor;
        this.sagaTotals = sagaTotals;
    }

    /** Stores the orders' states. The latest report wins. A paid order stays unverified until {@link #markVerified}. */
    public void save(List<Report> reports) {
        transactor.transaction("save orders", session -> {
            for (Report report : reports) {
                save(session, report);
            }
            return reports.size();
        });
    }

    private static void save(JdbcSession session, Report report) throws SQLException {
        ShopOrder reported = report.state();
        byte[] order = IdColumns.column(report.order());
        session.update(
                SAVE,
                order,
                reported.state().ordinal(),
                reported.closedAt(),
                reported.due().map(ShopOrder.Due::amountMinor),
                reported.due().map(ShopOrder.Due::currency).orElse(""),
                reported.due().flatMap(ShopOrder.Due::until),
                report.file(),
                reported.totalWithoutCurrency().map(OrderRow.Total::amount),
                reported.totalWithoutCurrency().filter(OrderRow.Total::isMinor).isPresent(),
                IdColumns.column(report.file() == 0 ? report.account() : ""));
        if (reported.state() == ShopOrder.State.PAID) {
            session.update(ADD_UNVERIFIED, order, IdColumns.column(report.account()), report.paidAt());
        } else {
            Batches.updateAll(session, DELETE_UNVERIFIED, List.of(order));
        }
    }

    /**
     * Like {@link #save}, for a report through the API. It also starts or ends the provider queries about the order.
     *
     * @return the accounts that will be asked about the order, or why none will
     */
    public Asking report(Report report, AskableAccounts askable) {
        byte[] order = IdColumns.column(report.order());
        return transactor.transaction("report order", session -> {
            Optional<Earlier> earlier = session.prepare(EARLIER, order)
                    .first(row ->
                            new Earlier(ShopOrder.State.values()[row.getInt("status")], row.getBoolean("may_ask")));
            save(session, report);
            OrderCheckStore.reported(
                    session,
                    report.order(),
                    earlier.filter(one ->
                                    one.state() == ShopOrder.State.CLOSED || one.state() == ShopOrder.State.FAILED)
                            .isPresent());
            var questions = OrderQuestions.read(session, order, askable);
            ShopOrder.State state = report.state().state();
            Optional<Earlier> same = earlier.filter(one -> one.state() == state);
            if (state == ShopOrder.State.OPEN) {
                // Repeating a report does not restart its queries, unless the earlier report could start none.
                if (same.filter(one -> !one.mayAsk()).isPresent() && askable.isOn() && !questions.isReported()) {
                    return new Asking.None(NotAsked.REPORTED_EARLIER);
                }
                Asking asking = open(questions, report, askable, earlier.isPresent() && same.isEmpty());
                session.update(MAY_ASK, asking instanceof Asking.None && !questions.isReported(), order);
                return asking;
            }
            if (state == ShopOrder.State.PAID) {
                questions.reportPaid(report.account());
            } else {
                questions.reportClosed(report.account(), same.isPresent());
            }
            return new Asking.None(NotAsked.NOT_OPEN);
        });
    }

    private static Asking open(OrderQuestions questions, Report report, AskableAccounts askable, boolean reopens)
            throws SQLException {
        if (askable.delays().isEmpty()) {
            return new Asking.None(NotAsked.OFF);
        }
        if (!askable.isOn()
                || !IdColumns.fitsVerbatim(report.order())
                || !(report.account().isEmpty() || askable.endpoints().containsKey(report.account()))) {
            return new Asking.None(NotAsked.NOT_ASKABLE);
        }
        List<String> accounts = questions.reportOpen(
                report.account(),
                report.state().due().map(due -> new Money(due.amountMinor(), due.currency())),
                reopens);
        if (accounts.isEmpty()) {
            return new Asking.None(questions.isReported() ? NotAsked.REPORTED_EARLIER : NotAsked.ACCOUNT_NEEDED);
        }
        return new Asking.At(accounts);
    }

    /** A page of those that name this account or none, by order number. */
    public List<Unverified> unverified(String source, String afterOrder, int limit) {
        return transactor.read("unverified orders", session -> {
            List<Unverified> page = session.prepare(
                            UNVERIFIED, IdColumns.column(source), IdColumns.column(afterOrder), limit)
                    .list(row -> new Unverified(
                            row.text("order_no"),
                            !row.text("source").isEmpty(),
                            row.instant("paid_at"),
                            new HashMap<>()));
            Map<String, Map<String, Long>> byOrder =
                    page.stream().collect(Collectors.toMap(Unverified::order, Unverified::collected));
            Batches.forEach(
                    session,
                    COLLECTED,
                    IdColumns.columns(byOrder.keySet()),
                    row -> byOrder.getOrDefault(row.text("order_id"), new HashMap<>())
                            .put(row.getString("currency"), row.getLong("collected")));
            return page;
        });
    }

    public void markVerified(Collection<String> orders) {
        transactor.autocommit(
                "verify orders", session -> Batches.updateAll(session, DELETE_UNVERIFIED, IdColumns.columns(orders)));
    }

    /** Gives an unverified order to this account, so that no other reports it too. False if another was first. */
    public boolean claim(String order, String source) {
        return transactor.update("claim order", CLAIM, IdColumns.column(source), IdColumns.column(order)) == 1;
    }

    /** By order number. The account's days decide when a list ends. */
    public Map<String, ShopOrder> find(Account account, Collection<String> orders) {
        return transactor.read("find orders", session -> {
            Map<String, ShopOrder> found = new HashMap<>();
            Batches.forEach(
                    session,
                    FIND,
                    IdColumns.columns(orders),
                    row -> found.put(row.text("order_no"), order(account, row)));
            return found;
        });
    }

    private static ShopOrder order(Account account, Row row) throws SQLException {
        Optional<LocalDate> lastDay = StatementRows.optionalDay(row, "last_day");
        boolean isMinor = row.getBoolean("is_total_minor");
        return new ShopOrder(
                ShopOrder.State.values()[row.getInt("status")],
                row.optionalInstant("closed_at"),
                due(row),
                // An old row may have kept a list's total after a report through the API.
                row.optionalDecimal("total")
                        .filter(_ -> lastDay.isPresent())
                        .map(total -> new OrderRow.Total(total, isMinor)),
                lastDay.map(day -> account.day(day).to()));
    }

    static Optional<ShopOrder.Due> due(Row row) throws SQLException {
        long amount = row.getLong("amount_minor");
        return amount < 1
                ? Optional.empty()
                : Optional.of(new ShopOrder.Due(amount, row.getString("currency"), row.optionalInstant("pay_until")));
    }

    /** The first payment of each order through any other account. */
    public Map<String, Elsewhere> elsewhere(String source, Collection<String> orders) {
        return transactor.read("orders paid elsewhere", session -> {
            Map<String, Elsewhere> found = new HashMap<>();
            Row.Handler keepEarliest = row -> found.merge(
                    row.text("order_id"),
                    new Elsewhere(
                            row.text("account"),
                            row.text("txn"),
                            row.getLong("first_task"),
                            Map.of(row.getString("currency"), row.getLong("collected"))),
                    Elsewhere::plus);
            Batches.forEach(
                    session,
                    ELSEWHERE,
                    IdColumns.columns(orders),
                    keepEarliest,
                    IdColumns.column(source + ":"),
                    IdColumns.column(source));
            return found;
        });
    }

    /** Those of the orders on which another account has collected more than it has refunded. */
    public Set<String> heldElsewhere(Account account, Collection<String> orders) {
        return transactor.read("orders with money elsewhere", session -> {
            Set<String> held = new HashSet<>();
            Batches.forEach(session, HOLDING_ACCOUNTS, IdColumns.columns(orders), row -> {
                String holder = row.text("account");
                if (!holder.equals(account.source()) && !account.formerNames().contains(holder)) {
                    held.add(row.text("order_id"));
                }
            });
            return held;
        });
    }

    /** By order number and then currency, the amounts that the order's sagas have awaited and received. */
    public Map<String, Map<String, Long>> sagaTotals(Collection<String> orders) {
        return sagaTotals.of(orders);
    }
}
