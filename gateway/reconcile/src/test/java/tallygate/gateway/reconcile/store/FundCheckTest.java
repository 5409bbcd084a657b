package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.books.Journal;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.books.Settled;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.StatementFixtures;

/** Fund statements against trade statements, on a real database. */
@Tag("slow")
@Tag("mysql")
class FundCheckTest extends ReconcileRig {
    private static final String[] NOTHING = {"0", "0.00", "0.00", "0.00", "0.00", "0.00", "0.00"};
    private static final String PAID =
            StatementFixtures.wechatMoved("2026-05-02 09:12:45", "420001", "F1", "交易", "收入", "88.00 1088.00");
    private static final String FEE =
            StatementFixtures.wechatMoved("2026-05-02 09:12:45", "420001", "F2", "扣除交易手续费", "支出", "0.06 1087.94");

    private void fund(LocalDate day, List<String> rows, String... sums) throws IOException {
        take(
                account(Account.RecoveryMode.NEVER),
                day,
                StatementFixtures.wechatFund(rows, sums).getBytes(StandardCharsets.UTF_8));
    }

    private void take(Account account, LocalDate day, byte[] text) throws IOException {
        Path file = Files.createTempFile(folder, "fund", ".csv");
        Files.write(file, text);
        importer().importFile(account, new StatementImport.Request(file, day, "", "test"), false);
    }

    private void onePaid() throws Exception {
        task("paid:420001", "PG-1", 8_800, 2, "2026-05-02 01:12:44");
        importStatement(DAY, List.of(paid("2026-05-02", "420001", "PG-1")), ONE_PAID);
    }

    private void run() throws Exception {
        run(DAY, Account.RecoveryMode.NEVER);
    }

    @Test
    void matchesTradeRowsWithBalanceMovements() throws Exception {
        onePaid();
        fund(DAY, List.of(PAID, FEE), "2", "1", "88.00", "1", "0.06");
        assertThat(run(DAY, Account.RecoveryMode.NEVER).rows()).isEqualTo(Map.of("matched", 1L, "fund-matched", 1L));
        assertThat(discrepancies()).isEmpty();
        assertThat(rig().number("SELECT COUNT(*) FROM fund_row")).isEqualTo(2);
        fund(DAY, List.of(PAID, FEE), "2", "1", "88.00", "1", "0.06");
        assertThat(rig().number("SELECT COUNT(*) FROM fund_row"))
                .as("the same file again changes nothing")
                .isEqualTo(2);
    }

    @Test
    void givesThePeriodItsBalances() throws Exception {
        onePaid();
        String withdrawal =
                StatementFixtures.wechatMoved("2026-05-02 10:00:00", "W1", "F3", "提现", "支出", "1000.00 87.94");
        fund(DAY, List.of(PAID, FEE, withdrawal), "3", "1", "88.00", "2", "1000.06");
        run();

        Settled settled = new PeriodReports(
                        stores(), new LedgerStore(rig().connections().pool()))
                .refresh(account(Account.RecoveryMode.NEVER), Period.of(DAY))
                .settled()
                .getFirst();

        assertThat(settled.lines().values())
                .map(amount -> amount.orElseThrow().toPlainString())
                .containsExactly("1000.00", "88.00", "0.00", "0.00", "-0.06", "0.00", "87.94", "-1000.00", "87.94");
    }

    @Test
    void namesTheMissingFundBillsUntilTheBalanceCanBeChecked() throws Exception {
        Period days = new Period(DAY.minusDays(1), DAY.plusDays(3));
        onePaid();
        importStatement(DAY.plusDays(1), List.of(paid("2026-05-03", "420002", "PG-2")), ONE_PAID);
        assertThat(reconciled(days).balance().sentence().english()).contains("Import the fund bills");

        fund(DAY, List.of(PAID, FEE), "2", "1", "88.00", "1", "0.06");
        Settled partial = reconciled(days);
        assertThat(partial.lines().get("payouts")).isEmpty();
        assertThat(partial.balance().sentence().english())
                .contains("Import the complete fund bill of 2026-05-03.", "2026-05-01; 2026-05-04 to 2026-05-05");

        Path last = Files.writeString(
                folder.resolve("last.csv"),
                StatementFixtures.wechatFund(
                        List.of(
                                StatementFixtures.wechatMoved(
                                        "2026-05-03 09:12:45", "420002", "F3", "交易", "收入", "88.00 1175.94"),
                                StatementFixtures.wechatMoved(
                                        "2026-05-03 09:12:45", "420002", "F4", "扣除交易手续费", "支出", "0.06 1175.88")),
                        "2",
                        "1",
                        "88.00",
                        "1",
                        "0.06"));
        Account account = account(Account.RecoveryMode.NEVER);
        importer()
                .importFile(
                        account,
                        new StatementImport.Request(last, Optional.empty(), "", "test", "last.csv", false),
                        false);
        assertThat(reconciled(days).balance().sentence().english())
                .contains("whole period")
                .doesNotContain("2026-05-03");

        importer()
                .importFile(
                        account,
                        new StatementImport.Request(last, Optional.of(days), "", "test", "last.csv", false),
                        false);
        Settled whole = reconciled(days);
        assertThat(whole.balance().status().code()).isEqualTo("agrees");
        assertThat(whole.lines().get("payouts").orElseThrow()).isZero();
        assertThat(whole.balance().sentence().english()).contains("No fund row is known for 2026-05-01; 2026-05-05.");
        assertThat(reconciled(Period.of(DAY)).balance().sentence().english())
                .isEqualTo("The opening balance and the rows give the closing balance.");
    }

    private Settled reconciled(Period days) throws Exception {
        Account account = account(Account.RecoveryMode.NEVER);
        reconciliation().run(account, days, false, Progress.NONE);
        return new PeriodReports(stores(), new LedgerStore(rig().connections().pool()))
                .refresh(account, days)
                .settled()
                .getFirst();
    }

    @Test
    void fundStatementDoesNotReplaceTheTradeStatement() throws Exception {
        task("paid:420001", "PG-1", 8_800, 2, "2026-05-02 01:12:44");
        fund(DAY, List.of(PAID, FEE), "2", "1", "88.00", "1", "0.06");
        assertThat(run(DAY, Account.RecoveryMode.NEVER)
                        .certificates()
                        .getFirst()
                        .json())
                .contains("No statement of this day has been imported.");
        assertThat(rig().number("SELECT COUNT(*) FROM statement_pool")).isZero();
    }

    @Test
    void reportsWrongAmountsAndFeesUntilCorrected() throws Exception {
        onePaid();
        fund(
                DAY,
                List.of(StatementFixtures.wechatMoved(
                        "2026-05-02 09:12:45", "420001", "F1", "交易", "收入", "80.00 80.00")),
                "1",
                "1",
                "80.00",
                "0",
                "0.00");
        run();
        assertThat(discrepancies()).containsExactly("fund-differs fund:paid:420001");
        fund(
                DAY,
                List.of(
                        StatementFixtures.wechatMoved("2026-05-02 09:12:46", "420001", "F1b", "交易", "收入", "8.00 88.00"),
                        StatementFixtures.wechatMoved(
                                "2026-05-02 09:12:46", "420001", "F2b", "扣除交易手续费", "支出", "0.50 87.50")),
                "2",
                "1",
                "8.00",
                "1",
                "0.50");
        run();
        assertThat(discrepancies()).containsExactly("fund-fee fund:paid:420001");
    }

    @ParameterizedTest
    @CsvSource({"87.00, 0.06, fund-differs", "88.00, 0.60, fund-fee"})
    void theDayOnWhichTheMoneyMovedDoesNotCloseItsDifference(String amount, String fee, String kind) throws Exception {
        onePaid();
        fund(DAY, List.of(), "0", "0", "0.00", "0", "0.00");
        importStatement(DAY.plusDays(1), List.of(), "0", "0.00", "0.00", "0.00", "0.00000", "0.00", "0.00");
        BigDecimal balance = new BigDecimal(amount).add(new BigDecimal("1000"));
        fund(
                DAY.plusDays(1),
                List.of(
                        StatementFixtures.wechatMoved(
                                "2026-05-03 00:00:01", "420001", "F1", "交易", "收入", amount + " " + balance),
                        StatementFixtures.wechatMoved(
                                "2026-05-03 00:00:01",
                                "420001",
                                "F2",
                                "扣除交易手续费",
                                "支出",
                                fee + " " + balance.subtract(new BigDecimal(fee)))),
                "2",
                "1",
                amount,
                "1",
                fee);
        run();
        assertThat(discrepancies()).containsExactly(kind + " fund:paid:420001");

        run(DAY.plusDays(1), Account.RecoveryMode.NEVER);

        assertThat(discrepancies()).containsExactly(kind + " fund:paid:420001");
    }

    @Test
    void reportsAnUnknownMovementOnceBothTradeStatementsExist() throws Exception {
        onePaid();
        String other = StatementFixtures.wechatMoved("2026-05-02 10:00:00", "429999", "F3", "交易", "收入", "5.00 1092.94");
        fund(DAY, List.of(PAID, FEE, other), "3", "2", "93.00", "1", "0.06");
        run();
        assertThat(discrepancies()).as("yesterday's trade bill may have it").isEmpty();
        importStatement(DAY.minusDays(1), List.of(), NOTHING);
        run();
        assertThat(discrepancies()).containsExactly("fund-unknown fund:paid:429999");
    }

    @Test
    void reportsAMissingMovementOnceTheNextFundStatementExists() throws Exception {
        onePaid();
        String out = StatementFixtures.wechatMoved("2026-05-02 10:00:00", "", "F4", "提现", "支出", "1.00 999.00");
        fund(DAY, List.of(out), "1", "0", "0.00", "1", "1.00");
        assertThat(run(DAY, Account.RecoveryMode.NEVER).rows()).containsEntry("fund-pending", 1L);
        assertThat(discrepancies()).isEmpty();
        String next = StatementFixtures.wechatMoved("2026-05-03 10:00:00", "", "F5", "提现", "支出", "1.00 998.00");
        fund(DAY.plusDays(1), List.of(next), "1", "0", "0.00", "1", "1.00");
        run();
        assertThat(discrepancies()).containsExactly("fund-missing fund:paid:420001");
        String late = StatementFixtures.wechatMoved("2026-05-03 11:00:00", "420001", "F6", "交易", "收入", "88.00 1086.00");
        String fee =
                StatementFixtures.wechatMoved("2026-05-03 11:00:00", "420001", "F7", "扣除交易手续费", "支出", "0.06 1085.94");
        fund(DAY.plusDays(1), List.of(next, late, fee), "3", "1", "88.00", "2", "1.06");
        run();
        assertThat(discrepancies()).as("it moved on the next day").isEmpty();
    }

    @Test
    void reportsBalanceGapsWithinAndBetweenDays() throws Exception {
        fund(DAY, List.of(PAID, FEE.replace("1087.94", "1080.00")), "2", "1", "88.00", "1", "0.06");
        run();
        assertThat(discrepancies()).containsExactly("fund-balance balance:2026-05-02:closing:column:CNY");
        String next = StatementFixtures.wechatMoved("2026-05-03 10:00:00", "", "F5", "提现", "支出", "1.00 1078.00");
        fund(DAY.plusDays(1), List.of(next), "1", "0", "0.00", "1", "1.00");
        run(DAY.plusDays(1), Account.RecoveryMode.NEVER);
        assertThat(discrepancies())
                .containsExactly(
                        "fund-balance balance:2026-05-02:closing:column:CNY",
                        "fund-balance balance:2026-05-03:opening:column:CNY");
    }

    @Test
    void aWithdrawalKeepsItsDayAndAMissingFundBillIsNamed() throws Exception {
        String first = StatementFixtures.wechatMoved("2026-05-02 10:00:00", "", "F4", "提现", "支出", "1.00 9.00");
        String last = StatementFixtures.wechatMoved("2026-05-04 10:00:00", "", "F5", "提现", "支出", "1.00 5.00");
        fund(DAY, List.of(first), "1", "0", "0.00", "1", "1.00");
        fund(DAY.plusDays(2), List.of(last), "1", "0", "0.00", "1", "1.00");
        run();
        run(DAY.plusDays(2), Account.RecoveryMode.NEVER);
        Account account = account(Account.RecoveryMode.NEVER);
        var reports =
                new PeriodReports(stores(), new LedgerStore(rig().connections().pool()));
        var arrived = new PayoutRecord("F4", "CNY", Optional.of(DAY.plusMonths(1)), "", false);
        reports.store().enterBankAmount(account.source(), arrived, 100, new Actor("finance", "test"));

        PeriodReport report = reports.refresh(account, new Period(DAY, DAY.plusDays(2)));

        assertThat(report.payouts())
                .map(payout -> payout.day() + " " + payout.status())
                .containsExactly("2026-05-02 EXPLAINED", "2026-05-04 EXPLAINED");
        assertThat(report.settled().getFirst().balance().sentence().english()).contains("2026-05-03");
    }

    @Test
    void matchesAlipayRefundsByPaymentWithOrWithoutFee() throws Exception {
        Account alipay = SampleAccounts.account(
                "alipay-shop",
                ProviderFormat.ALIPAY,
                ZoneOffset.ofHours(8),
                Set.of(),
                SampleAccounts.rules("", 3, Account.RecoveryMode.NEVER, 100),
                List.of(SampleAccounts.target("shop", "alipay")));
        take(
                alipay,
                DAY,
                StatementFixtures.alipay(List.of(
                                StatementFixtures.alipayRow(
                                        "2026T1", "PG-1", "交易", "2026-05-02 10:00:21", "59.90", " "),
                                StatementFixtures.alipayRow(
                                        "2026T1", "PG-1", "退款", "2026-05-02 15:00:21", "-20.00", "RF1"),
                                StatementFixtures.alipayRow(
                                        "2026T1", "PG-1", "退款", "2026-05-02 16:00:21", "-9.90", "RF2")))
                        .getBytes(StatementFixtures.GBK));
        String row = "%s\t,2026T1\t,PG-1\t,cup,2026-05-02 %s,*x\t,%s,%s,%s,支付宝,%s,";
        take(
                alipay,
                DAY,
                StatementFixtures.alipayFund(List.of(
                                row.formatted("7001", "10:00:21", "59.90", "0.00", "159.90", "在线支付"),
                                row.formatted("7002", "10:00:21", "0.00", "-0.05", "159.85", "收费"),
                                row.formatted("7003", "15:00:21", "0.00", "-20.00", "139.85", "退款"),
                                row.formatted("7004", "16:00:21", "0.00", "-9.90", "129.95", "退款")))
                        .getBytes(StatementFixtures.GBK));
        assertThat(reconciliation().run(alipay, DAY, false).rows()).containsEntry("fund-matched", 2L);
        assertThat(discrepancies()).noneMatch(found -> found.startsWith("fund"));
    }

    @Test
    void acceptsABalanceThatContinuesTheDayBeforeInAnyOrder() throws Exception {
        fund(DAY, List.of(PAID, FEE), "2", "1", "88.00", "1", "0.06");
        List<String> rows = List.of(
                withdrawal("03 10:00:00", "F4", "2.00 1084.94"),
                withdrawal("03 10:00:00", "F5", "3.00 1081.94"),
                withdrawal("03 10:00:00", "F3", "1.00 1086.94"));
        fund(DAY.plusDays(1), rows, "3", "0", "0.00", "3", "6.00");
        run();
        run(DAY.plusDays(1), Account.RecoveryMode.NEVER);
        assertThat(discrepancies()).isEmpty();
    }

    @Test
    void reportsAMovementMissingInMidDayOnceWithTheExpectedBalance() throws Exception {
        List<String> rows = List.of(
                withdrawal("02 10:00:00", "F1", "1.00 99.00"),
                withdrawal("02 12:00:00", "F3", "2.00 92.00"),
                withdrawal("02 13:00:00", "F4", "3.00 89.00"));
        fund(DAY, rows, "3", "0", "0.00", "3", "6.00");
        run();
        assertThat(rig().discrepancies().list(DiscrepancyQuery.unsettled(10)))
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.finding().kind()).isEqualTo("fund-balance");
                    assertThat(row.finding().oursMinor()).hasValue(9_400);
                    assertThat(row.finding().theirsMinor()).hasValue(8_900);
                });
    }

    private static String withdrawal(String dayAndTime, String flow, String amountAndBalance) {
        return StatementFixtures.wechatMoved("2026-05-" + dayAndTime, "", flow, "提现", "支出", amountAndBalance);
    }

    @Test
    void acceptsAnyOrderWithinOneSecond() throws Exception {
        fund(DAY, List.of(FEE, PAID), "2", "1", "88.00", "1", "0.06");
        run();
        assertThat(discrepancies()).isEmpty();
    }

    @Test
    void theJournalReachesTheClosingBalanceWithTransfersAndWithdrawals() throws Exception {
        onePaid();
        String transfer =
                StatementFixtures.wechatMoved("2026-05-02 10:00:00", "T1", "F3", "商家转账", "支出", "7.00 1080.94");
        String withdrawal =
                StatementFixtures.wechatMoved("2026-05-02 11:00:00", "W1", "F4", "提现", "支出", "1000.00 80.94");
        fund(DAY, List.of(PAID, FEE, transfer, withdrawal), "4", "1", "88.00", "3", "1007.06");
        run();

        var reports =
                new PeriodReports(stores(), new LedgerStore(rig().connections().pool()));
        Account account = account(Account.RecoveryMode.NEVER);
        assertThat(Journal.of(reports.refresh(account, Period.of(DAY)).settled().getFirst(), DAY))
                .map(line -> (line.role() + " " + line.debit() + " " + line.payout()).strip())
                .containsExactly(
                        "balance 80.94",
                        "sales -88.00",
                        "fees 0.06",
                        "other 7.00",
                        "bank 1000.00 F4",
                        "balance -1000.00 F4");
        assertThat(reports.refresh(account, Period.of(DAY)).payouts())
                .map(payout ->
                        payout.id() + " " + payout.day() + " " + payout.amount().orElseThrow() + " " + payout.status())
                .containsExactly("F4 2026-05-02 1000.00 EXPLAINED");
        assertThat(reports.payouts(account).transfers(Period.of(DAY)))
                .map(FundStore.Movement::flow)
                .containsExactly("F3", "F4");
    }
}
