package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.reconcile.store.SeededMonth.DAYS;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.books.Journal;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.books.ResultSum;
import tallygate.gateway.reconcile.books.Settled;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.store.SeededMonth.Merchant;
import tallygate.gateway.reconcile.store.SeededMonth.Trade;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.project.Seeds;

/** Every row of a seeded month is in one shown sum, and the month agrees only if nothing is missing or changed. */
@Tag("slow")
@Tag("mysql")
@Tag("running-clock")
class MonthPropertyTest extends ReconcileRig {

    private static final int SEEDS = Math.clamp(Integer.getInteger("sim.histories", 300) / 300, 1, 10);

    private enum Fault {
        WEBHOOK,
        SECOND_PAYMENTS_WEBHOOK,
        ADJUSTED_ORDER,
        TRADE_ROW,
        TRADE_AMOUNT,
        TRADE_DAY,
        TRADE_FILE,
        BALANCE_FILE,
        FUND_ROW,
        LAST_FUND_ROW,
        FUND_AMOUNT,
        FIRST_FUND_DAY,
        FUND_DAY,
        LAST_FUND_DAY
    }

    private Optional<IntakeStore> webhooks = Optional.empty();

    @ParameterizedTest
    @EnumSource
    void anUnspoiledMonthAgreesLineByLine(Merchant merchant) throws Exception {
        Seeds.playAll(0, SEEDS, seed -> {
            var month = new SeededMonth(merchant, new SplittableRandom(100L * seed + merchant.ordinal()));

            PeriodReport report = play(month);

            assertThat(discrepancies()).as("seed %d", seed).isEmpty();
            assertThat(agrees(report))
                    .as("seed %d: %s %s", seed, report.days(), report.settled())
                    .isTrue();
            assertThat(lines(report)).as("seed %d", seed).isEqualTo(month.lines);
            assertEveryRowIsShown(month, report, "seed " + seed);
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void aSpoiledMonthIsRepairedOrDoesNotAgree(Merchant merchant) throws Exception {
        Seeds.playAll(0, SEEDS, seed -> {
            for (Fault fault : Fault.values()) {
                if (merchant == Merchant.STRIPE && fault.name().contains("FUND")) {
                    continue;
                }
                var random = new SplittableRandom(10_000L * seed + 100L * fault.ordinal() + merchant.ordinal());
                var month = new SeededMonth(merchant, random);
                long booked = month.webhooks.stream().mapToLong(Trade::minor).sum();
                spoil(month, fault, random);
                String which = fault + ", seed " + seed;

                PeriodReport report = play(month);

                if (agrees(report)) {
                    assertThat(fault).as(which).isEqualTo(Fault.WEBHOOK);
                }
                if (fault == Fault.SECOND_PAYMENTS_WEBHOOK) {
                    assertThat(discrepancies())
                            .as(which)
                            .singleElement()
                            .asString()
                            .startsWith("callback-missing");
                    rig().execute("UPDATE discrepancy SET delivery = %d WHERE delivery = %d"
                            .formatted(
                                    DiscrepancyFinding.Delivery.APPROVED.ordinal(),
                                    DiscrepancyFinding.Delivery.AVAILABLE.ordinal()));
                    report = reconcile(month);
                    assertThat(agrees(report)).as(which).isFalse();
                }
                if (fault == Fault.ADJUSTED_ORDER || fault == Fault.SECOND_PAYMENTS_WEBHOOK) {
                    assertThat(discrepancies())
                            .as(which)
                            .singleElement()
                            .asString()
                            .startsWith(fault == Fault.ADJUSTED_ORDER ? "order-conflict" : "paid-twice");
                }
                if (agrees(report) || fault == Fault.SECOND_PAYMENTS_WEBHOOK) {
                    assertThat(rig().number("SELECT SUM(delta_minor) FROM ledger_entry WHERE NOT is_test"))
                            .as(which)
                            .isEqualTo(booked);
                }
                if (fault.name().endsWith("FUND_DAY") || fault == Fault.BALANCE_FILE) {
                    assertThat(report.settled().getFirst().balance().status())
                            .as(which)
                            .isEqualTo(Balance.Status.UNCHECKED);
                }
                assertEveryRowIsShown(month, report, which);
            }
        });
    }

    @Test
    void alipaysReturnedFeeIsPairedWithItsRefund() throws Exception {
        var month = new SeededMonth(Merchant.ALIPAY, new SplittableRandom(6), 0, 2);

        Settled settled = play(month).settled().getFirst();

        assertThat(settled.fundItems())
                .extracting(PeriodReports.InTransit::order)
                .as("only the last sale, not the refunded order, waits for its fund rows")
                .filteredOn(order -> !order.isEmpty())
                .containsExactly(month.trades.get(month.trades.size() - 4).order());
    }

    @Test
    void aFundBillThatLacksItsLastRowAReturnedFeeDoesNotAgree() throws Exception {
        var month = new SeededMonth(Merchant.ALIPAY, new SplittableRandom(6), 0, 2);
        assertThat(agrees(play(month))).isTrue();
        assertThat(month.funds.removeLast().type()).isEqualTo("退费");

        assertThat(agrees(play(month))).isFalse();
    }

    /** @param arrivals which of three refunds are notified, in that order */
    @ParameterizedTest
    @ValueSource(strings = {"213", "321", "23", "3", "2"})
    void refundsAgreeAsFarAsARunningTotalIncludesThem(String arrivals) throws Exception {
        SeededMonth month = withTotals(arrivals);

        PeriodReport report = play(month);

        assertThat(discrepancies()).isEmpty();
        assertThat(agrees(report)).as("%s", report.days()).isTrue();
        assertThat(rig().number("SELECT SUM(delta_minor) FROM ledger_entry WHERE kind = 'refunded'"))
                .as("a refund after the last total is recovered")
                .isEqualTo(-900);
        assertThat(lines(report)).isEqualTo(month.lines);
        assertEveryRowIsShown(month, report, arrivals);
    }

    @Test
    void theStatementOfARunningTotalExplainsTheRefundsOfEarlierDays() throws Exception {
        SeededMonth month = withTotals("3");
        Trade last = month.trades.removeLast();
        month.funds.clear();
        play(month);
        assertThat(discrepancies()).hasSize(2).allMatch(one -> one.startsWith("refund-unknown"));

        month.trades.add(last);
        upload(month, month.tradeFile());
        reconciliation().run(account(month), DAYS.last(), false);

        assertThat(discrepancies()).isEmpty();
    }

    private static SeededMonth withTotals(String arrivals) {
        var month = new SeededMonth(Merchant.ALIPAY, new SplittableRandom(Long.parseLong(arrivals)), 0, 2);
        List<Trade> refunds = month.webhooks.stream()
                .filter(trade -> trade.refund() > 0)
                .sorted(Comparator.comparing(Trade::time))
                .toList();
        month.webhooks.removeAll(refunds);
        arrivals.chars()
                .map(digit -> digit - '1')
                .forEach(earlier -> month.totals.add(refunds.get(earlier).plus(-300L * earlier)));
        return month;
    }

    @Test
    void aMonthClosedWithOneLineForTheFundBillKeepsIt() throws Exception {
        var month = new SeededMonth(Merchant.WECHAT, new SplittableRandom(1));
        Map<String, BigDecimal> totals = play(month).totals();
        for (String line : List.of("in-transit", "fund-only")) {
            totals.merge("CNY settled.funds", totals.remove("CNY settled." + line), BigDecimal::add);
        }
        reports().store().close("shop", DAYS, totals, new Actor("finance", "test"));

        assertThat(reconcile(month).totals()).isEqualTo(totals);
    }

    @Test
    void importingAFundBillAgainAddsOnlyTheRowsThatWereTakenForKnown() throws Exception {
        var month = new SeededMonth(Merchant.WECHAT_SHARED_FLOWS, new SplittableRandom(2));
        play(month);
        rig().execute("DELETE r FROM fund_row r JOIN fund_row e ON e.flow = r.flow AND e.line < r.line");
        rig().execute("""
            UPDATE statement_file f SET rows_known = rows_new - (SELECT COUNT(*) FROM fund_row WHERE file_id = f.id),
                   rows_new = rows_new - rows_known WHERE format = 'wechat-fund'
            """);
        assertThat(agrees(reconcile(month))).isFalse();
        assertThat(discrepancies()).contains("fund-fee fund:paid:pi_3");

        assertThat(upload(month, month.balanceFile()).wasKnown()).isFalse();
        assertThat(upload(month, month.balanceFile()).wasKnown()).isTrue();
        assertThat(upload(month, month.balanceFile().replace("\r", "")).rowsNew())
                .isZero();

        assertThat(lines(reconcile(month))).isEqualTo(month.lines);
        assertThat(discrepancies()).isEmpty();
    }

    @Test
    void aSandboxPaymentIsMissedOnlyUntilTheAccountHasLiveOnes() throws Exception {
        var month = new SeededMonth(Merchant.STRIPE, new SplittableRandom(3));
        Trade sale = month.webhooks.getFirst();
        month.webhooks.clear();
        month.trades.removeIf(trade -> trade.payment() != 1);
        month.funds.clear();
        play(month);
        assertThat(discrepancies()).containsExactly("bank-miss paid:pi_900");

        send(month, sale, PaymentFacts.Mode.UNKNOWN);
        reconcile(month);

        assertThat(discrepancies()).containsExactly("bank-miss paid:" + month.id(sale));
    }

    @ParameterizedTest
    @CsvSource({"PENDING, HELD", "PENDING, EARLY", "PENDING, NONE", "FAILED, NONE"})
    void anUndeliveredTestEventKeepsNoDayOpen(TaskStatus status, WaitReason reason) throws Exception {
        var month = new SeededMonth(Merchant.STRIPE, new SplittableRandom(4));
        play(month);
        rig().execute("UPDATE async_task SET status = " + status.code() + ", wait_reason = " + reason.code()
                + " WHERE event_id = 'evt_pi_900'");

        assertThat(reconciliation().run(account(month), DAYS.first(), false).certificates())
                .singleElement()
                .matches(CompletenessCertificate::isComplete);
    }

    @ParameterizedTest
    @EnumSource(names = {"WECHAT", "WECHAT_FEE_ACCOUNT"})
    @Tag("full")
    void aDayWithMorePaymentsThanAreKeptInMemoryHasTheSameLines(Merchant merchant) throws Exception {
        var month = new SeededMonth(merchant, new SplittableRandom(5), 55_000);
        upload(month, month.tradeFile());
        upload(month, month.balanceFile());

        Map<String, Long> lines = lines(reports().refresh(account(month), DAYS));

        for (Settled.FundLine line : Settled.FundLine.values()) {
            assertThat(lines.get(Settled.code(line)))
                    .as(Settled.code(line))
                    .isEqualTo(month.lines.get(Settled.code(line)));
        }
    }

    private static void spoil(SeededMonth month, Fault fault, SplittableRandom random) {
        Trade trade = month.webhooks.get(random.nextInt(month.webhooks.size()));
        int index = random.nextInt(month.funds.size());
        SeededMonth.Fund fund = month.funds.get(index);
        switch (fault) {
            case WEBHOOK -> month.webhooks.remove(trade);
            case SECOND_PAYMENTS_WEBHOOK -> {
                Trade second = month.webhooks.stream()
                        .filter(sale -> sale.refund() == 0)
                        .toList()
                        .getLast();
                month.webhooks.remove(second);
                month.trades.set(
                        month.trades.indexOf(second),
                        second.on(month.webhooks.getFirst().order()));
            }
            case ADJUSTED_ORDER ->
                month.adjustments.add(month.webhooks.remove(1).on("PG-typo"));
            case TRADE_ROW -> month.trades.remove(trade);
            case TRADE_AMOUNT -> month.trades.set(month.trades.indexOf(trade), trade.plus(7));
            case TRADE_DAY ->
                month.trades.removeIf(
                        row -> row.time().toLocalDate().equals(trade.time().toLocalDate()));
            case TRADE_FILE -> month.trades.clear();
            case BALANCE_FILE -> month.funds.clear();
            case FUND_ROW -> month.funds.remove(index);
            case LAST_FUND_ROW -> month.funds.removeLast();
            case FUND_AMOUNT -> month.funds.set(index, fund.with(fund.minor() - 7, fund.balance()));
            case FIRST_FUND_DAY ->
                month.funds.removeIf(row -> row.time().toLocalDate().equals(DAYS.first()));
            case FUND_DAY ->
                month.funds.removeIf(
                        row -> row.time().toLocalDate().equals(fund.time().toLocalDate()));
            case LAST_FUND_DAY ->
                month.funds.removeIf(row -> row.time().toLocalDate().equals(DAYS.last()));
        }
    }

    private void assertEveryRowIsShown(SeededMonth month, PeriodReport report, String which) {
        long certified = 0;
        for (StoredCertificate stored : reports().store().certificates("shop", DAYS)) {
            JsonNode certificate = CompletenessCertificate.parse(stored.body());
            certified += Stream.concat(
                            certificate.path("sums").findValues("theirsMinor").stream(),
                            certificate.path("setAside").findValues("sumMinor").stream())
                    .mapToLong(JsonNode::asLong)
                    .sum();
        }
        assertThat(certified)
                .as(which)
                .isEqualTo(month.trades.stream()
                        .mapToLong(trade -> Math.abs(trade.minor()))
                        .sum());
        assertThat(report.results().stream().mapToLong(ResultSum::rows).sum())
                .as(which)
                .isEqualTo(month.trades.size());
        assertThat(sum(report.results().stream().map(ResultSum::amount)))
                .as(which)
                .isEqualTo(month.trades.stream().mapToLong(Trade::minor).sum());
        for (int limit : List.of(1, 1000)) {
            List<PeriodReports.InTransit> items = reports().inTransit(report, limit);
            for (Category figure : Category.booked()) {
                assertThat(sum(items.stream()
                                .filter(item -> item.figure() == figure)
                                .map(PeriodReports.InTransit::amount)))
                        .as("%s: %s", which, items)
                        .isEqualTo(sum(report.currencies().stream().map(one -> one.difference(figure))));
            }
        }
        Settled settled = report.settled().getFirst();
        if (settled.reachesClosingBalance()) {
            assertThat(sum(Journal.of(settled, DAYS.last()).stream()
                            .filter(line -> line.role().equals("balance"))
                            .map(Journal.Line::debit)))
                    .as(which)
                    .isEqualTo(settled.balance().closing().orElseThrow().minor()
                            - settled.balance().opening().orElseThrow().minor());
        }
    }

    private static long sum(Stream<BigDecimal> amounts) {
        return amounts.mapToLong(amount -> amount.movePointRight(2).longValueExact())
                .sum();
    }

    private static Map<String, Long> lines(PeriodReport report) {
        Map<String, Long> lines = new HashMap<>();
        report.settled().getFirst().lines().forEach((code, amount) -> lines.put(code, sum(amount.stream())));
        lines.values().removeIf(minor -> minor == 0);
        return lines;
    }

    private static boolean agrees(PeriodReport report) {
        return report.isComplete() && report.settled().getFirst().balance().status() == Balance.Status.AGREES;
    }

    private PeriodReport play(SeededMonth month) throws Exception {
        empty();
        webhooks = webhooks.or(() -> Optional.of(intake("webhooks")));
        rig().execute("UPDATE event_gap_mark SET configured_at = '"
                + SeededMonth.OPENED.minusSeconds(month.zone().getTotalSeconds()) + ":00'");
        // The test payment names an order that a customer pays later.
        send(
                month,
                new Trade(900, 0, "PG-3", SeededMonth.OPENED.plusMinutes(5), 5_000, 0, false),
                PaymentFacts.Mode.TEST);
        month.webhooks.forEach(trade -> send(month, trade, PaymentFacts.Mode.UNKNOWN));
        month.totals.forEach(
                trade -> send(month, trade, PaymentFacts.Mode.UNKNOWN, "evt_", PaymentFacts.Basis.RUNNING_TOTAL));
        month.adjustments.forEach(trade -> send(
                month, trade, PaymentFacts.Mode.UNKNOWN, Fact.ADJUSTMENT_PREFIX, PaymentFacts.Basis.CAPTURED_FUNDS));
        if (!month.trades.isEmpty()) {
            upload(month, month.tradeFile());
        }
        if (!month.funds.isEmpty()) {
            upload(month, month.balanceFile());
        }
        return reconcile(month);
    }

    private void send(SeededMonth month, Trade trade, PaymentFacts.Mode mode) {
        send(month, trade, mode, "evt_", PaymentFacts.Basis.INCREMENT);
    }

    private void send(SeededMonth month, Trade trade, PaymentFacts.Mode mode, String prefix, PaymentFacts.Basis basis) {
        String id = month.id(trade);
        book(
                webhooks.orElseThrow(),
                prefix + id,
                trade.refund() == 0 ? "paid" : "refunded",
                id,
                trade.payment(),
                trade.order(),
                new Money(Math.abs(trade.minor()), "CNY"),
                trade.time().toInstant(month.zone()),
                mode,
                basis);
    }

    private StatementImport.Imported upload(SeededMonth month, String text) throws Exception {
        Path file = Files.writeString(folder.resolve("month.csv"), text);
        return importer()
                .importFile(
                        account(month),
                        new StatementImport.Request(file, Optional.of(DAYS), "", "test", "month.csv", false),
                        false);
    }

    private PeriodReport reconcile(SeededMonth month) throws Exception {
        reconciliation().run(account(month), DAYS, false, Progress.NONE);
        if (rig().number("SELECT COUNT(*) FROM async_task WHERE status = 0") > 0) {
            rig().execute("UPDATE async_task SET status = 2, attempts = 1, lease_epoch = 1 WHERE status = 0");
            reconciliation().run(account(month), DAYS, false, Progress.NONE);
        }
        return reports().refresh(account(month), DAYS);
    }

    private PeriodReports reports() {
        return new PeriodReports(stores(), new LedgerStore(rig().connections().pool()));
    }

    private static Account account(SeededMonth month) {
        return SampleAccounts.account(
                "shop",
                month.format(),
                month.zone(),
                Set.of(),
                SampleAccounts.rules("PG-", 3, Account.RecoveryMode.STATEMENT, 100),
                List.of(SampleAccounts.target("shop", "stripe")));
    }
}
