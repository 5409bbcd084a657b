package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.list;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestApprovals;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.OperatorAction.AssignOrder;
import tallygate.gateway.operations.OperatorAction.DeliverMissing;
import tallygate.gateway.operations.OperatorAction.VoidEvent;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.statement.CsvMapping;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.IntakeStore;

/** A month from its file to its certificates and payouts, with payments that are booked in the ledger. */
@Tag("slow")
@Tag("mysql")
@Tag("running-clock")
class MonthEndTest extends ReconcileRig {
    private static final Period MONTH = new Period(LocalDate.parse("2026-05-01"), LocalDate.parse("2026-05-08"));
    private static final String HEADER =
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id],automatic_payout_id\n";
    private static final Actor OPERATOR = new Actor("ops", "test");
    private static final Account STRIPE = account(ProviderFormat.STRIPE, Account.RecoveryMode.STATEMENT);

    private static Account account(StatementFormat format, Account.RecoveryMode mode) {
        return SampleAccounts.account(
                "shop",
                format,
                ZoneOffset.UTC,
                Set.of(),
                SampleAccounts.rules("", 3, mode, 100),
                List.of(SampleAccounts.target("shop", "stripe")));
    }

    private static String charge(int payment) {
        return "txn_%1$d,2026-05-0%2$d 09:00:00,eur,%3$d.00,1.00,%4$d.00,charge,ch_%1$d,pi_%1$d,A-%1$d,po_1\n"
                .formatted(payment, payment + 1, 10 + payment, 9 + payment);
    }

    /** Five payments, a refund, a chargeback and their payout of 45.00. */
    private static List<String> rows() {
        List<String> rows = new ArrayList<>(
                IntStream.rangeClosed(1, 5).mapToObj(MonthEndTest::charge).toList());
        rows.add("txn_6,2026-05-05 10:00:00,eur,-3.00,0.00,-3.00,refund,re_1,pi_1,A-1,po_1\n");
        rows.add("txn_7,2026-05-06 10:00:00,eur,-12.00,0.00,-12.00,dispute,du_2,pi_2,A-2,po_1\n");
        rows.add("txn_8,2026-05-07 10:00:00,eur,-45.00,0.00,-45.00,payout,po_1,,,\n");
        return rows;
    }

    private void book(IntakeStore intake, String kind, String id, int payment, long minor, String time) {
        book(intake, "evt_" + id, kind, id, payment, minor, time);
    }

    private void book(IntakeStore intake, String event, String kind, String id, int payment, long minor, String time) {
        book(intake, event, kind, id, payment, "A-" + payment, minor, time);
    }

    private void bookTheMonth() {
        IntakeStore intake = intake("webhooks");
        for (int payment = 1; payment <= 5; payment++) {
            book(
                    intake,
                    "paid",
                    "pi_" + payment,
                    payment,
                    1000 + 100L * payment,
                    "2026-05-0" + (payment + 1) + "T09:00:00Z");
        }
        book(intake, "refunded", "re_1", 1, 300, "2026-05-05T10:00:00Z");
        book(intake, "charged-back", "du_2", 2, 1200, "2026-05-06T10:00:00Z");
    }

    private PeriodReport close(Reconciliation reconciliation, Account account, String content) throws Exception {
        Path file = Files.writeString(folder.resolve("month.csv"), content);
        importer()
                .importFile(
                        account,
                        new StatementImport.Request(
                                file, Optional.empty(), "", "test", "balance_2026-05-01_to_2026-05-08.csv", true),
                        false);
        reconciliation.run(account, MONTH, false, Progress.NONE);
        return report(account);
    }

    @AutoClose
    private Connections operators;

    @BeforeAll
    void openOperatorsStores() {
        operators = rig().database().open();
    }

    @Test
    void closesAMonthWithQuietDaysAndExplainsItsPayout() throws Exception {
        bookTheMonth();

        PeriodReport report = close(reconciliation(), STRIPE, HEADER + String.join("", rows()));

        assertThat(report.days()).allSatisfy(day -> assertThat(day.reasons()).isEmpty());
        PeriodReport.Figures eur = report.currencies().getFirst();
        assertThat(Category.booked())
                .map(eur::ledger)
                .map(BigDecimal::toPlainString)
                .containsExactly("65.00", "-3.00", "-12.00");
        assertThat(Category.booked()).map(eur::difference).allMatch(difference -> difference.signum() == 0);
        assertThat(eur.net()).isEqualByComparingTo("45");
        assertThat(report.payouts()).extracting(Payout::status).containsExactly(Payout.Status.EXPLAINED);
    }

    @Test
    void aChangedRowNeverGivesAWrongCompleteOrASecondBooking() throws Exception {
        bookTheMonth();
        Reconciliation reconciliation = reconciliation();
        SplittableRandom random = new SplittableRandom(31);
        int rounds = Math.clamp(Integer.getInteger("sim.histories", 300) / 25, 6, 120);
        for (int round = 0; round < rounds; round++) {
            List<String> rows = rows();
            String victim = rows.remove(random.nextInt(rows.size() - 1));
            List<List<String>> changes = List.of(
                    List.of(victim, victim),
                    List.of(victim.replaceFirst("05-0\\d", "05-0" + random.nextInt(1, 9))),
                    List.of(),
                    List.of(victim.replace(".00", ".50")
                            .replace(",1.50,", ",1.00,")
                            .replace(",0.50,", ",0.00,")),
                    List.of(victim.replace("eur", "usd")),
                    List.of(victim, victim.replace(":00:00", ":30:00")));
            int change = round % changes.size();
            rows.addAll(changes.get(change));
            Collections.shuffle(rows, random);

            PeriodReport report = close(reconciliation, STRIPE, HEADER + String.join("", rows));

            // An exact repetition counts once, and a provider may list a movement on another day.
            assertThat(report.isComplete()).as("%s %s", rows, report.days()).isEqualTo(change < 2);
            assertThat(rig().number("SELECT COUNT(*) FROM ledger_entry")).isEqualTo(7);
        }
    }

    @Test
    void aPayoutWithoutItsRowIsUncheckedUntilItsAmountIsEntered() throws Exception {
        bookTheMonth();
        String content = HEADER + String.join("", rows().subList(0, 7));
        assertThat(close(reconciliation(), STRIPE, content).payouts())
                .extracting(Payout::status)
                .containsExactly(Payout.Status.UNCHECKED);

        stores().reports()
                .enterBankAmount(
                        "shop",
                        new PayoutRecord("po_1", "EUR", Optional.empty(), "", false),
                        1500,
                        new Actor("test", "test"));
        assertThat(close(reconciliation(), STRIPE, content).payouts())
                .as("it may have rows of earlier days")
                .extracting(Payout::status)
                .containsExactly(Payout.Status.UNCHECKED);

        stores().reports().savePayouts("shop", List.of(new PayoutRecord("po_1", "EUR", Optional.empty(), "", true)));
        PeriodReport report = close(reconciliation(), STRIPE, content);
        assertThat(report.isComplete()).isFalse();
        assertThat(report.payouts().getLast().sentence().english())
                .isEqualTo("Payout po_1: EUR 15.00 was paid out, but its rows add up to EUR 45.00. EUR 30.00 is not"
                        + " explained.");
    }

    @Test
    void explainsAPayPalWithdrawalByTheBalance() throws Exception {
        Account payPal = account(ProviderFormat.PAYPAL, Account.RecoveryMode.NEVER);
        String content = """
            Date,Time,TimeZone,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Balance
            2026-05-02,10:00:00,GMT,Express Checkout Payment,Completed,USD,50.00,-2.00,48.00,A1,48.00
            2026-05-02,10:00:01,GMT,General Currency Conversion,Completed,USD,-48.00,0.00,-48.00,A2,0.00
            2026-05-02,10:00:01,GMT,General Currency Conversion,Completed,EUR,44.00,0.00,44.00,A3,54.00
            2026-05-04,10:00:00,GMT,General Withdrawal,Completed,EUR,-50.00,0.00,-50.00,W1,%s
            """;
        assertThat(close(reconciliation(), payPal, content.formatted("4.00")).payouts())
                .extracting(Payout::status)
                .containsExactly(Payout.Status.EXPLAINED);
        assertThat(report(payPal).payouts().getFirst().sentence().english())
                .contains("EUR 50.00 was taken from the balance");

        assertThat(close(reconciliation(), payPal, content.formatted("34.00"))
                        .settled()
                        .getFirst()
                        .balance()
                        .difference())
                .contains(new BigDecimal("30.00"));
        assertThat(discrepancies()).contains("balance-gap balance:2026-05-04:opening:column:EUR");
    }

    @Test
    void deliversAMissingPaymentOnceItIsApproved() throws Exception {
        Account manual = account(ProviderFormat.STRIPE, Account.RecoveryMode.NEVER);
        close(reconciliation(), manual, HEADER + charge(1));
        long id = rig().number("SELECT id FROM discrepancy WHERE kind = 'callback-missing'");
        ApprovalStore approvals = TestApprovals.required(operators);
        long request = approvals.request(
                new DeliverMissing(id, 1100, Sentence.verbatim("deliver")), new Actor("fin", "test"), "paid");
        reconciliation().run(manual, MONTH, false, Progress.NONE);
        assertThat(rig().number("SELECT COUNT(*) FROM ledger_entry")).isZero();

        approvals.decide(request, true, new Actor("ops", "test"), "");
        reconciliation().run(manual, MONTH, false, Progress.NONE);
        book(intake("webhooks"), "paid", "pi_1", 1, 1100, "2026-05-02T09:00:00Z");

        assertThat(rig().number("SELECT SUM(delta_minor) FROM ledger_entry")).isEqualTo(1100);
        assertThat(discrepancies()).isEmpty();
    }

    @Test
    void leavesAPaymentOfAnImportedTaskToAnOperator() throws Exception {
        rig().execute("INSERT INTO async_task (source, route, biz_type, biz_id, event_id, payload, status) VALUES"
                + " ('shop', 'orders', 'payment', 'A-1', 'old', '{}', 2)");

        close(reconciliation(), STRIPE, HEADER + charge(1) + charge(2));

        assertThat(discrepancies()).containsExactly("callback-missing paid:pi_1");
        assertThat(rig().number("SELECT SUM(delta_minor) FROM ledger_entry")).isEqualTo(1200);
    }

    /** One row of every kind, with the balance after it. */
    private static List<String> everyKindOfRow(boolean isPayPal) {
        return new ArrayList<>(
                isPayPal
                        ? Stream.of(
                                        "02,Express Checkout Payment,11.00,-1.00,10.00,110.00,pi_1,",
                                        "03,Express Checkout Payment,12.00,-1.00,11.00,121.00,pi_2,",
                                        "04,Partner Fee,-2.00,0.00,-2.00,119.00,F1,",
                                        "04,General PayPal Debit Card Transaction,-9.00,0.00,-9.00,110.00,C1,",
                                        "05,Payment Refund,-3.00,0.00,-3.00,107.00,re_1,pi_1",
                                        "06,Debit Card Cash Back Bonus,4.00,0.00,4.00,111.00,B1,",
                                        "07,General Withdrawal,-50.00,0.00,-50.00,61.00,W1,")
                                .map(row -> "2026-05-%s,10:00:00,GMT,EUR%s\n"
                                        .formatted(row.substring(0, 2), row.substring(2)))
                                .toList()
                        : List.of(
                                charge(1),
                                charge(2),
                                "txn_3,2026-05-05 10:00:00,eur,-3.00,0.00,-3.00,refund,re_1,pi_1,A-1,\n",
                                "txn_4,2026-05-06 11:00:00,eur,3.00,0.00,3.00,refund_failure,re_1,pi_1,A-1,\n",
                                "txn_5,2026-05-06 10:00:00,eur,-12.00,15.00,-27.00,dispute,du_2,pi_2,A-2,\n",
                                "txn_6,2026-05-07 10:00:00,eur,12.00,0.00,12.00,dispute_reversal,du_2,pi_2,A-2,\n",
                                "txn_7,2026-05-04 10:00:00,eur,-2.00,0.00,-2.00,fee,,,,\n",
                                "txn_8,2026-05-04 11:00:00,eur,-4.00,0.00,-4.00,risk_reserved_funds,,,,\n",
                                "txn_9,2026-05-07 12:00:00,eur,-39.00,0.00,-39.00,payout,po_9,,,\n"));
    }

    private void bookEveryKind(boolean isPayPal) {
        IntakeStore intake = intake("webhooks");
        book(intake, "paid", "pi_1", 1, 1100, "2026-05-02T09:00:00Z");
        book(intake, "paid", "pi_2", 2, 1200, "2026-05-03T09:00:00Z");
        book(intake, "refunded", "re_1", 1, 300, "2026-05-05T10:00:00Z");
        if (!isPayPal) {
            book(intake, "evt_failed", "refund-reversed", "re_1", 1, 300, "2026-05-06T11:00:00Z");
            book(intake, "charged-back", "du_2", 2, 1200, "2026-05-06T10:00:00Z");
            book(intake, "evt_won", "chargeback-reversed", "du_2", 2, 1200, "2026-05-07T10:00:00Z");
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"$1T23:30:00", "2026-05-08T10:00:00", "2026-05-01T10:00:00"})
    void aMovementOfAnyKindThatIsListedTwiceKeepsTheMonthOpen(String secondTime) throws Exception {
        bookEveryKind(false);
        List<String> movements = everyKindOfRow(false).subList(0, 6);
        String statement = HEADER + String.join("", movements);
        Reconciliation reconciliation = reconciliation();
        List<String> sums = List.of("Payments", "Refunds", "Failed refunds", "Chargebacks", "Reversed chargebacks");

        for (int i = 0; i < sums.size(); i++) {
            String again = movements.get(i + 1).replaceFirst("(2026-05-0\\d) [\\d:]+", secondTime.replace('T', ' '));
            String sum = sums.get(i) + ": the statement has";
            assertThat(close(reconciliation, STRIPE, statement + again).days())
                    .as(again)
                    .flatMap(PeriodReport.Day::reasons)
                    .map(Sentence::english)
                    .anyMatch(reason -> reason.startsWith(sum));
        }
        assertThat(close(reconciliation, STRIPE, statement).isComplete()).isTrue();
        assertThat(rig().number("SELECT COUNT(*) FROM ledger_entry")).isEqualTo(6);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMonthWithKnownBalancesNeverClosesWithARowOfAnyKindDroppedRepeatedOrAltered(boolean isPayPal)
            throws Exception {
        bookEveryKind(isPayPal);
        Account account = account(isPayPal ? ProviderFormat.PAYPAL : ProviderFormat.STRIPE, Account.RecoveryMode.NEVER);
        String header = isPayPal
                ? "Date,Time,Time Zone,Currency,Description,Gross,Fee,Net,Balance,Transaction ID,Reference Txn ID\n"
                : HEADER;
        stores().reports()
                .saveBalances(
                        "shop",
                        0,
                        List.of(
                                new StatedBalance(MONTH.first(), false, StatedBalance.Origin.ENTERED, "EUR", 10000),
                                new StatedBalance(MONTH.last(), true, StatedBalance.Origin.ENTERED, "EUR", 6100)));
        Reconciliation reconciliation = reconciliation();
        SplittableRandom random = new SplittableRandom(41);
        int kinds = everyKindOfRow(isPayPal).size();

        for (int round = 0; round < kinds * 4; round++) {
            List<String> rows = everyKindOfRow(isPayPal);
            String victim = rows.remove(round / 4);
            String[] cells = victim.split(",", -1);
            BigDecimal error = BigDecimal.valueOf(random.nextInt(1, 200) * (random.nextBoolean() ? 1L : -1L), 2);
            for (int column : isPayPal ? List.of(5, 7) : List.of(3, 5)) {
                cells[column] = new BigDecimal(cells[column]).add(error).toPlainString();
            }
            String underAnotherId = isPayPal
                    ? victim.replaceFirst("(,\\w+)(,\\w*\n)", "$1X$2").replace("10:00:00", "09:00:00")
                    : victim.replace("txn_", "txn_x").replace(":00:00", ":30:00");
            rows.addAll(List.of(
                            List.of(victim, victim),
                            List.<String>of(),
                            List.of(String.join(",", cells)),
                            List.of(victim, underAnotherId))
                    .get(round % 4));
            Collections.shuffle(rows, random);

            PeriodReport report = close(reconciliation, account, header + String.join("", rows));

            // An exact repetition counts once. Whatever closes has the true totals.
            assertThat(report.isComplete() || round % 4 != 0)
                    .as("%s %s", rows, report.days())
                    .isTrue();
            if (report.isComplete()) {
                assertThat(report.settled().getFirst().lines().values())
                        .as("%s", rows)
                        .map(amount -> amount.orElseThrow().intValueExact())
                        .containsExactlyElementsOf(
                                isPayPal
                                        ? List.of(100, 23, -3, 0, -4, -5, 11, -50, 61)
                                        : List.of(100, 23, 0, 0, -19, -4, 0, -39, 61));
                assertThat(round % 4).as("%s", rows).isIn(0, 3);
            }
        }
    }

    @Test
    void aPayPalRowOfUnknownTypeIsMatchedByItsIdOrReportedIfItRefersToASale() throws Exception {
        IntakeStore intake = intake("webhooks");
        book(intake, "paid", "pi_1", 1, 1100, "2026-05-02T09:00:00Z");
        book(intake, "refunded", "re_1", 1, 300, "2026-05-05T10:00:00Z");

        PeriodReport report =
                close(reconciliation(), account(ProviderFormat.PAYPAL, Account.RecoveryMode.STATEMENT), """
                    Date,Time,TimeZone,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Reference Txn ID,Balance
                    2026-05-02,09:00:00,GMT,Płatność,Zakończone,EUR,11.00,0.00,11.00,pi_1,,11.00
                    2026-05-03,09:00:00,GMT,Autoryzacja,Zakończone,EUR,-5.00,0.00,-5.00,A1,,11.00
                    2026-05-05,10:00:00,GMT,Zwrot,Zakończone,EUR,-3.00,0.00,-3.00,re_1,pi_1,8.00
                    2026-05-06,10:00:00,GMT,Zwrot,Zakończone,EUR,-2.00,0.00,-2.00,re_2,pi_1,6.00
                    2026-05-07,10:00:00,GMT,Karta,Zakończone,EUR,-1.00,0.00,-1.00,C1,,5.00
                    """);

        assertThat(discrepancies()).containsExactly("not-understood refunded:re_2");
        assertThat(report.settled().getFirst().lines().values())
                .map(amount -> amount.orElseThrow().intValueExact())
                .containsExactly(0, 11, -3, 0, 0, -3, 5, 0, 5);
    }

    @Test
    void aCustomTableIsCheckedByItsBalanceColumn() throws Exception {
        var mapping = new CsvMapping(
                Map.of("transaction", "Id", "time", "Time", "amount", "Amount", "kind", "Kind", "balance", "Balance"),
                Map.of("Fee", RowKind.FEE),
                CsvMapping.Unit.MAJOR,
                "EUR",
                StandardCharsets.UTF_8,
                ',',
                "",
                ZoneOffset.UTC);

        close(reconciliation(), account(new StatementFormat.Mapped(mapping), Account.RecoveryMode.NEVER), """
            Id,Time,Kind,Amount,Balance
            F1,2026-05-02T10:00:00Z,Fee,-1.00,99.00
            F3,2026-05-02T12:00:00Z,Fee,-1.00,90.00
            """);

        assertThat(discrepancies()).containsExactly("balance-gap balance:2026-05-02:closing:column:EUR");
    }

    @Test
    void aConvertedChargebackWithOnlyItsSettledAmountIsMatchedByItsCharge() throws Exception {
        IntakeStore intake = intake("webhooks");
        book(intake, "paid", "pi_1", 1, 1100, "2026-05-02T09:00:00Z");
        book(intake, "charged-back", "du_1", 1, 1100, "2026-05-06T10:00:00Z");

        PeriodReport report = close(reconciliation(), STRIPE, """
            id,Type,Source,Amount,Fee,Net,Currency,Created (UTC),Available On (UTC),Description,Customer Facing Amount,Customer Facing Currency,Transfer
            txn_1,charge,ch_1,9.50,0.50,9.00,gbp,2026-05-02 09:00,2026-05-04 00:00,,11.00,eur,
            txn_2,adjustment,ch_1,-9.60,15.00,-24.60,gbp,2026-05-06 10:00,2026-05-06 10:00,Chargeback withdrawal,,,
            """);

        assertThat(report.isComplete()).isTrue();
        assertThat(report.currencies().getFirst().difference(Category.DISPUTED)).isZero();
        assertThat(report.settled().getFirst().figure(Category.DISPUTED)).contains(new BigDecimal("-9.60"));
    }

    private PeriodReport closeMonth() throws Exception {
        return close(reconciliation(), STRIPE, HEADER + String.join("", rows()));
    }

    private PeriodReport report(Account account) {
        return new PeriodReports(stores(), new LedgerStore(rig().connections().pool())).refresh(account, MONTH);
    }

    private TaskId carrier(String effect) {
        return new TaskId(rig().number("SELECT id FROM async_task WHERE effect_key = 'shop:" + effect + "'"));
    }

    /** Books an operator's corrections and delivers them. */
    private void bookCorrections() {
        PaymentStore payments = rig().payments(BookingContext.NONE, ids::next);
        payments.book(payments.due(Duration.ofDays(1)));
        rig().execute("UPDATE async_task SET status = 2 WHERE status = 0");
    }

    private void voidEvent(TaskId task) {
        TestApprovals.off(operators).request(new VoidEvent(task), OPERATOR, "forged");
        bookCorrections();
    }

    @Test
    void entriesMatchAfterTheirTasksHaveExpired() throws Exception {
        bookTheMonth();
        rig().execute("DELETE FROM async_task");

        assertThat(closeMonth().isComplete()).isTrue();
        assertThat(rig().number("SELECT COUNT(*) FROM async_task"))
                .as("nothing is recovered")
                .isZero();
    }

    @Test
    void anUnlistedEntryIsMissedAfterItsTaskHasExpired() throws Exception {
        bookTheMonth();
        book(intake("late"), "paid", "pi_9", 9, 900, "2026-05-02T12:00:00Z");
        rig().execute("DELETE FROM async_task");

        assertThat(closeMonth().days().get(1).reasons())
                .map(Sentence::english)
                .anyMatch(reason -> reason.contains("EUR 20.00"));
        assertThat(discrepancies()).containsExactly("bank-miss paid:pi_9");
    }

    @Test
    void voidingAnUnlistedEventResolvesItsDiscrepancy() throws Exception {
        bookTheMonth();
        book(intake("forged"), "paid", "pi_9", 9, 900, "2026-05-02T12:00:00Z");
        assertThat(closeMonth().isComplete()).isFalse();

        voidEvent(carrier("paid:pi_9"));

        assertThat(closeMonth().isComplete()).isTrue();
        assertThat(discrepancies()).isEmpty();
    }

    @Test
    void aVoidedPaymentThatTheStatementListsIsReportedUntilTheVoidIsUndone() throws Exception {
        bookTheMonth();
        assertThat(closeMonth().isComplete()).isTrue();
        TaskId event = carrier("paid:pi_3");

        voidEvent(event);

        assertThat(report(STRIPE).days().get(3).reasons())
                .map(Sentence::english)
                .containsExactly(
                        "The ledger has changed since the day was reconciled. It is usually reconciled again within"
                                + " minutes, or you can do so now.");
        assertThat(closeMonth().isComplete()).isFalse();
        assertThat(discrepancies()).containsExactly("callback-missing paid:pi_3");
        assertThat(rig().number("SELECT MAX(delivery) FROM discrepancy"))
                .as("a delivery would be voided too")
                .isZero();
        assertThat(rig().number("SELECT SUM(delta_minor) FROM ledger_entry WHERE order_id = 'A-3'"))
                .isZero();

        TestApprovals.off(operators).request(new OperatorAction.UndoVoid(event), OPERATOR, "it was genuine");
        bookCorrections();

        assertThat(closeMonth().days())
                .flatMap(PeriodReport.Day::reasons)
                .map(Sentence::english)
                .isEmpty();
        assertThat(rig().number("SELECT SUM(delta_minor) FROM ledger_entry WHERE order_id = 'A-3'"))
                .isEqualTo(1300);
    }

    @Test
    void aPaymentThatWasMovedToAnotherOrderStillMatches() throws Exception {
        bookTheMonth();
        TestApprovals.off(operators).request(new AssignOrder(carrier("paid:pi_1"), "B-1"), OPERATOR, "wrong order");
        bookCorrections();

        assertThat(closeMonth().isComplete()).isTrue();
        assertThat(new MySqlStatementStore(rig().connections().pool()).byOrders("shop", List.of("A-1", "B-1")))
                .containsOnlyKeys("B-1")
                .extractingByKey("B-1", list(LocalPayment.class))
                .map(LocalPayment::effect)
                .containsExactly("paid:pi_1", "refunded:re_1");
        assertThat(new OrderStore(rig().connections().pool(), _ -> Map.of()).elsewhere("other", List.of("A-1", "B-1")))
                .containsOnlyKeys("B-1");
    }

    @Test
    void aCorrectionWhoseDeliveryFailedKeepsItsDayOpen() throws Exception {
        bookTheMonth();
        TestApprovals.off(operators).request(new AssignOrder(carrier("paid:pi_3"), "B-3"), OPERATOR, "wrong order");
        bookCorrections();
        rig().execute("UPDATE async_task SET status = 3 WHERE biz_id = 'B-3' AND effect_key LIKE '%-correction-2'");

        assertThat(closeMonth().isComplete()).isFalse();
        assertThat(discrepancies()).containsExactly("task-failed paid:pi_3");
    }

    @Test
    void aCorrectedAmountIsComparedAsItStands() throws Exception {
        bookTheMonth();
        voidEvent(carrier("paid:pi_3"));
        book(intake("genuine"), "evt_genuine", "paid", "pi_3", 3, 1350, "2026-05-04T09:00:00Z");

        closeMonth();

        assertThat(discrepancies()).containsExactly("amount-short paid:pi_3");
        assertThat(rig().number("SELECT COUNT(*) FROM discrepancy WHERE detail LIKE '%EUR 13.00%EUR 13.50%'"))
                .isOne();
    }

    @Test
    void aDamagedPaymentDoesNotStopTheRun() throws Exception {
        bookTheMonth();
        rig().execute("UPDATE payment SET state = '{}' WHERE payment_key = 'shop:pi_3'");

        assertThat(closeMonth().completeDays()).isEqualTo(7);
        assertThat(discrepancies()).containsExactly("callback-missing paid:pi_3");
        assertThat(rig().number("SELECT COUNT(*) FROM async_task"))
                .as("nothing is recovered")
                .isEqualTo(7);
    }

    @Test
    void aCurrencyThatIsConvertedAtOnceHasABalanceOfZero() throws Exception {
        PeriodReport report = close(reconciliation(), account(ProviderFormat.PAYPAL, Account.RecoveryMode.NEVER), """
            Date,Time,TimeZone,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Balance
            2026-05-02,10:00:00,GMT,General Currency Conversion,Completed,USD,-48.00,0.00,-48.00,A2,0.00
            2026-05-02,10:00:00,GMT,Express Checkout Payment,Completed,USD,50.00,-2.00,48.00,A1,48.00
            """);
        assertThat(report.settled().getFirst().balance().difference()).contains(new BigDecimal("0.00"));
        assertThat(report.totals()).containsEntry("USD settled.closing", new BigDecimal("0.00"));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void aDisputeOrReversalUnderTwoIdsCanBeAccepted(int repeated) throws Exception {
        bookEveryKind(false);
        List<String> rows = everyKindOfRow(false).subList(0, 6);
        close(
                reconciliation(),
                STRIPE,
                HEADER + String.join("", rows) + rows.get(repeated).replace("txn_", "txn_x"));
        assertThat(discrepancies()).singleElement().asString().startsWith("contradiction");

        DiscrepancyStore store = stores().discrepancies();
        store.list(DiscrepancyQuery.unsettled(1))
                .forEach(row ->
                        store.move(row.id(), row.version(), new DiscrepancyMove.Resolve("listed twice"), OPERATOR));
        reconciliation().run(STRIPE, MONTH, false, Progress.NONE);
        assertThat(report(STRIPE).days()).flatMap(PeriodReport.Day::reasons).isEmpty();
    }
}
