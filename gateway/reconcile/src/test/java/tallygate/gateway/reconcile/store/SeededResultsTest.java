package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.AgreedFee;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.run.RunReport;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;
import tallygate.project.Repository;

/**
 * Two days with every kind of result, shuffled so that related rows are on different pages. The expected results were recorded from a
 * run that read and wrote each row in turn. After a deliberate change of a rule, record them with {@code -Dresults.write=true}.
 */
@Tag("slow")
@Tag("mysql")
class SeededResultsTest extends ReconcileRig {
    private static final Path RECORDED = Repository.root()
            .resolve("gateway/reconcile/src/test/resources/tallygate/gateway/reconcile/store/seeded-results.txt");
    private static final Period DAYS = new Period(DAY, DAY.plusDays(1));
    private static final Instant NOON = Instant.parse("2026-05-02T12:00:00Z");
    private static final long FIRST_TASK = TaskIds.firstOf(NOON);
    private static final Fee AGREED = Fee.charged(new BigDecimal("0.30"), "EUR");

    /** Empty fee rows after each row, which spread the first day over three pages. */
    private static final int FILLERS = 4;

    private final Random random = new Random();
    private final List<StatementRow> rows = new ArrayList<>();
    private final List<String> tasks = new ArrayList<>();
    private final Set<String> results = new TreeSet<>();

    @BeforeEach
    void restart() {
        random.setSeed(1);
        rows.clear();
        tasks.clear();
    }

    @Test
    void everyRowHasItsRecordedResult() throws Exception {
        IntStream.range(0, 420).forEach(number -> new Sale(number).generate());
        Collections.shuffle(rows, random);
        new Sale(420).payTwiceAndElsewhere();
        new Sale(421).enterOnAnotherOrder();
        rig().execute("INSERT INTO async_task (id, source, biz_id, event_id, provider_txn_id, amount_minor,"
                + " currency, occurred_at, effect_key, status, payment_ref, endpoint, provider, route,"
                + " biz_type, payload) VALUES "
                + String.join(",", tasks));
        store(DAY, 1, rows.subList(0, 400));
        store(DAY, 2, rows.subList(380, 560));
        store(DAYS.last(), 3, rows.subList(550, rows.size()));

        List<String> first = reconcile(Account.RecoveryMode.NEVER, 3);
        List<String> lines = new ArrayList<>(first);
        lines.add("# What changes in a second run, which sees the kinds that the first has corrected");
        List<String> second = reconcile(Account.RecoveryMode.NEVER, 3);
        second.stream().filter(line -> !first.contains(line)).forEach(lines::add);
        // Earlier versions stored either no booked amounts, or also those that equal the row's own.
        rig().execute("UPDATE statement_row SET booked_minor = IF(line % 2, NULL, gross_minor), booked_currency ="
                + " IF(line % 2, NULL, currency)");
        assertThat(reconcile(Account.RecoveryMode.NEVER, 3))
                .as("after earlier versions")
                .isEqualTo(second);
        rig().execute("UPDATE async_task SET status = 2 WHERE status IN (0, 3)");
        lines.add("# What changes once all tasks are delivered and recovery is on");
        reconcile(Account.RecoveryMode.STATEMENT, 1).stream()
                .filter(line -> !second.contains(line))
                .forEach(lines::add);

        if (Boolean.getBoolean("results.write")) {
            Files.write(RECORDED, lines);
        }
        assertThat(RECORDED).hasContent(String.join("\n", lines));
        assertThat(results).hasSize((int) List.of(MatchResult.class.getDeclaredClasses()).stream()
                .filter(Class::isRecord)
                .count());
    }

    @Test
    void failsIfAPageCannotBeLoaded() {
        IntStream.range(0, 20).forEach(number -> new Sale(number).generate());
        store(DAY, 1, rows);
        rig().execute("RENAME TABLE told_order TO hidden_order");
        try {
            assertThatThrownBy(() -> reconcile(Account.RecoveryMode.NEVER, 3))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("find orders");
        } finally {
            rig().execute("RENAME TABLE hidden_order TO told_order");
        }
        assertThat(statements().certificates(DAY)).isEmpty();
    }

    /** One order, with what the provider lists and what the gateway has received. */
    private final class Sale {
        private final int number;
        private final String payment;
        private final String order;
        private final long minor = 1000L + random.nextInt(90_000);
        private final Instant time = NOON.plusSeconds(random.nextInt(3600));

        Sale(int number) {
            this.number = number;
            this.payment = "pi_" + number;
            this.order = (random.nextInt(20) == 0 ? "X-" : "A-") + number;
        }

        void generate() {
            receive("paid", payment, minor);
            var ids = RowIds.of(payment, "", order, "paid:" + payment, "paid:ch_" + number);
            switch (random.nextInt(30)) {
                case 0, 1 -> list(RowKind.FEE, RowIds.of("fee_" + number, "", ""), 30, "");
                case 2 -> list(RowKind.PAY, RowIds.of("ch_" + number, "", order, "paid:ch_" + number), minor, "");
                case 3 -> list(oneOf(RowKind.UNKNOWN, RowKind.OTHER), ids, minor, "new");
                case 4 -> rows.add(row(RowKind.PAY, ids, minor, "").at(0, time.minus(Duration.ofDays(200))));
                default -> list(RowKind.PAY, ids, minor, "");
            }
            switch (random.nextInt(24)) {
                case 0, 1, 2, 3, 4, 5, 6, 7 -> refund();
                case 8, 9 -> dispute();
                case 10, 11 -> list(RowKind.REVERSED, RowIds.of("rv_" + number, payment, order), minor, "");
                case 12 -> list(RowKind.PAY, ids, minor + 7, "");
                case 13 -> list(RowKind.PAY, RowIds.of(payment + "b", "", order, "paid:" + payment + "b"), minor, "");
                case 14 -> list(RowKind.NOT_CAPTURED, RowIds.of("nc_" + number, payment, order), 1, "");
                case 15 -> list(oneOf(RowKind.TEST, RowKind.UNKNOWN), RowIds.of("t_" + number, "", ""), minor, "new");
                case 16 ->
                    list(
                            RowKind.REFUND,
                            RowIds.of("re_" + number, "pi_0" + number, "", "refunded:re_" + number),
                            5,
                            "");
                case 17 -> task("own", "paid", "other_" + number, minor, "EUR", TaskStatus.SUCCESS);
                default ->
                    saveOrder(
                            order,
                            new ShopOrder(
                                    oneOf(ShopOrder.State.values()),
                                    Optional.empty(),
                                    Optional.of(new ShopOrder.Due(minor * oneOf(1, 1, 2), "EUR", Optional.empty()))));
            }
        }

        void payTwiceAndElsewhere() {
            task("own", "paid", "other_" + number, minor, "EUR", TaskStatus.SUCCESS);
            for (String id : List.of(payment, payment + "b")) {
                task("shop", "paid", id, minor, "EUR", TaskStatus.SUCCESS);
                list(RowKind.PAY, RowIds.of(id, "", order, "paid:" + id), minor, "");
            }
        }

        void enterOnAnotherOrder() {
            task("shop", "paid", payment, minor, "EUR", TaskStatus.SUCCESS);
            tasks.add(tasks.removeLast().replace("'e-", "'" + Fact.ADJUSTMENT_PREFIX));
            list(RowKind.PAY, RowIds.of(payment, "", order + "0", "paid:" + payment), minor, "");
        }

        private void refund() {
            String id = "re_" + number;
            long amount = random.nextInt(12) == 0 ? minor + 1 : minor / 2;
            receive("refunded", id, amount);
            if (random.nextInt(10) > 0) {
                list(
                        RowKind.REFUND,
                        RowIds.of(id, payment, order, "refunded:" + id),
                        amount,
                        oneOf("", "", "PROCESSING", "FAIL"));
            }
            if (random.nextInt(10) == 0) {
                list(
                        RowKind.REFUND_REVERSED,
                        RowIds.of("rr_" + number, id, order, "refund-reversed:" + id),
                        amount,
                        "");
            }
        }

        private void dispute() {
            String id = "du_" + number;
            receive("charged-back", id, minor);
            list(
                    oneOf(RowKind.CHARGEBACK, RowKind.CHARGEBACK, RowKind.REFUND),
                    oneOf(
                            RowIds.of(id, payment, order, "charged-back:" + id),
                            RowIds.of("txn_" + number, payment, order)),
                    minor,
                    "");
        }

        /** A fifth of the webhooks are lost, and some differ from their rows. */
        private void receive(String kind, String id, long amount) {
            if (random.nextInt(5) > 0) {
                task(
                        "shop",
                        kind,
                        id,
                        mostly(amount, oneOf(amount - 1, amount + 1, amount * 100)),
                        mostly("EUR", oneOf("EUR", "USD")),
                        mostly(TaskStatus.SUCCESS, oneOf(TaskStatus.PENDING, TaskStatus.FAILED)));
            }
        }

        private void task(String account, String kind, String id, long amount, String currency, TaskStatus status) {
            tasks.add(
                    "(%1$d, '%2$s', '%3$s', 'e-%5$s', '%5$s', %6$d, '%7$s', '%8$s', '%2$s:%4$s:%5$s', %9$d, '%2$s:%10$s', '%2$s', 'stripe', 'orders', 'payment', '{}')"
                            .formatted(
                                    FIRST_TASK + tasks.size(),
                                    account,
                                    order,
                                    kind,
                                    id,
                                    amount,
                                    currency,
                                    Params.text(time),
                                    status.code(),
                                    payment));
        }

        private void list(RowKind kind, RowIds ids, long amount, String status) {
            rows.add(row(kind, ids, amount, status));
        }

        private StatementRow row(RowKind kind, RowIds ids, long amount, String status) {
            Fee fee = mostly(AGREED, oneOf(Fee.NOT_STATED, Fee.charged(BigDecimal.ONE, "EUR")));
            return new StatementRow(0, kind, ids, amount, "EUR", fee, status, time, Settlement.NOT_STATED);
        }
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T mostly(T usual, T rare) {
        return random.nextInt(10) == 0 ? rare : usual;
    }

    private StatementStore statements() {
        return stores().statements();
    }

    private void store(LocalDate day, int name, List<StatementRow> part) {
        var file = statements()
                .beginImport(new StatementStore.NewFile(
                        "shop",
                        "stripe",
                        day,
                        "file" + name,
                        new byte[] {(byte) name},
                        "test",
                        Set.of(Contents.ACTIVITY)));
        List<StatementRow> numbered = new ArrayList<>();
        for (StatementRow row : part) {
            numbered.add(row.at(numbered.size() + 2L, row.occurredAt()));
            for (int i = 0; i < FILLERS; i++) {
                long line = numbered.size() + 2L;
                RowIds ids = RowIds.of("filler_" + name + "_" + line, "", "");
                numbered.add(new StatementRow(
                        line, RowKind.FEE, ids, 0, "EUR", Fee.NOT_STATED, "", NOON, Settlement.NOT_STATED));
            }
        }
        statements().add(file, "shop", numbered, _ -> true);
        statements().finishImport(Map.of(file.id(), true));
    }

    /** Returns a line for each stored row, pooled booking and total. */
    private List<String> reconcile(Account.RecoveryMode mode, int poolBills) throws Exception {
        var rules =
                new Account.Rules("A-", poolBills, mode, 100, 1000, Optional.of(new AgreedFee(BigDecimal.ZERO, 30)));
        Account account = SampleAccounts.account(
                "shop",
                ProviderFormat.STRIPE,
                ZoneOffset.UTC,
                Set.of(),
                rules,
                List.of(SampleAccounts.target("shop", "stripe")));
        List<String> lines = new ArrayList<>();
        for (RunReport report : reconciliation().run(account, DAYS, false, Progress.NONE)) {
            results.addAll(report.rows().keySet());
            DayTotals totals = statements().dayTotals("shop", report.day(), account.day(report.day()));
            Map<String, Long> sums = new TreeMap<>(report.rows());
            totals.listed()
                    .forEach(sum ->
                            sums.merge("booked " + sum.kind() + " " + sum.currency(), sum.sumMinor(), Long::sum));
            totals.rows()
                    .forEach(sum ->
                            sums.merge("listed " + sum.kind() + " " + sum.currency(), sum.sumMinor(), Long::sum));
            totals.tasks().forEach(sum -> sums.merge("tasks " + sum.state(), sum.count(), Long::sum));
            sums.forEach((name, sum) -> lines.add(report.day() + " " + name + " " + sum));
        }
        lines.addAll(query("""
            SELECT CONCAT_WS(' ', r.txn, r.kind, r.gross_minor, r.verdict, t.provider_txn_id, COALESCE(r.booked_minor, r.gross_minor),
                             NULLIF(COALESCE(r.booked_currency, r.currency), ''), r.booked_day)
              FROM statement_row r LEFT JOIN async_task t ON t.id = r.task_id
             WHERE r.txn NOT LIKE 'filler%'
             ORDER BY r.file_id, r.line
            """));
        lines.addAll(query("SELECT CONCAT('pooled ', effect) FROM statement_pool ORDER BY effect"));
        lines.addAll(query("SELECT CONCAT_WS(' ', 'discrepancies', kind, status, COUNT(*)) FROM discrepancy GROUP BY"
                + " kind, status ORDER BY kind, status"));
        return lines;
    }

    private List<String> query(String sql) throws SQLException {
        List<String> lines = new ArrayList<>();
        try (var connection = rig().database().connect();
                var statement = connection.createStatement();
                ResultSet found = statement.executeQuery(sql)) {
            while (found.next()) {
                lines.add(found.getString(1));
            }
        }
        return lines;
    }
}
