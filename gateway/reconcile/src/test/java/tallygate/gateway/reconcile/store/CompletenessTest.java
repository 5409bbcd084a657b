package tallygate.gateway.reconcile.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.RowAccounting;
import tallygate.gateway.reconcile.SampleAccounts;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.run.RunReport;
import tallygate.gateway.reconcile.statement.Notation;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.ReadOptions;
import tallygate.gateway.reconcile.statement.StatementFixtures;

/** A day is complete only if every row is accounted for, and recovery delivers only what is certain. */
@Tag("slow")
@Tag("mysql")
class CompletenessTest extends ReconcileRig {
    private static final String HEADER =
            "created_utc,currency,gross,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]\n";
    private static final String BALANCE =
            "id,Type,Source,Amount,Currency,Created (UTC)\ntxn_1,charge,ch_1,45.00,eur,2026-05-02 09:00\n";
    private static final Account MANUAL = stripe(Account.RecoveryMode.NEVER, "PG-");
    private static final Account RECOVERING = stripe(Account.RecoveryMode.STATEMENT, "");

    private static Account stripe(Account.RecoveryMode recovering, String prefix, String... nonPaymentKinds) {
        return new Account(
                "shop",
                ProviderFormat.STRIPE,
                ZoneOffset.UTC,
                Set.of(),
                SampleAccounts.rules(prefix, 3, recovering, 100),
                List.of(SampleAccounts.target("shop", "stripe")),
                new ReadOptions(
                        Optional.empty(), Notation.AUTO, List.of(), "", List.of(nonPaymentKinds), "", Optional.empty()),
                Map.of());
    }

    private static String row(int payment, String amount, String category, String source) {
        return "2026-05-02 09:00:00,eur,%s,%s,%s,pi_%d,PG-%d\n".formatted(amount, category, source, payment, payment);
    }

    private static String charge(int payment) {
        return row(payment, "45.00", "charge", "ch_" + payment);
    }

    private void callback(String kind, String id, int payment, long minor) {
        book(intake("webhooks"), "evt_" + kind + id, kind, id, payment, "PG-" + payment, minor, "2026-05-02T09:00:00Z");
    }

    private void paidCallback(int payment) {
        callback("paid", "pi_" + payment, payment, 4500);
    }

    private RunReport reconcile(Account account, LocalDate day, byte[] content, boolean replace) throws Exception {
        Path file = Files.write(folder.resolve("statement"), content);
        importer()
                .importFile(
                        account,
                        new StatementImport.Request(file, Optional.of(Period.of(day)), "", "test", "may.csv", replace),
                        false);
        return reconciliation().run(account, day, false);
    }

    private RunReport reconcile(Account account, String content) throws Exception {
        return reconcile(account, DAY, utf8(content), true);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static RowAccounting accounting(RunReport report) throws IOException {
        ObjectMapper json = new ObjectMapper();
        return json.convertValue(
                json.readTree(report.certificates().getFirst().json()).at("/statement/accounting/0"),
                RowAccounting.class);
    }

    @Test
    void neverCertifiesAStatementWithADroppedOrAlteredPayment() throws Exception {
        IntStream.range(0, 6).forEach(this::paidCallback);
        SplittableRandom random = new SplittableRandom(21);
        // Five mutations with six alterations each.
        for (int round = 0; round < 30; round++) {
            List<String> rows = new ArrayList<>(
                    IntStream.range(0, 6).mapToObj(CompletenessTest::charge).toList());
            String victim = rows.remove(random.nextInt(rows.size()));
            String altered = switch (round / 5) {
                case 0 ->
                    victim.replace(
                            "45.00",
                            BigDecimal.valueOf(4500L + (random.nextBoolean() ? 1 : -1) * random.nextLong(1, 4500), 2)
                                    .toString());
                case 1 -> victim.replace("45.00", "-45.00");
                case 2 -> victim.replace("eur", "usd");
                case 3 -> victim.replace("pi_", "pi_x").replace("ch_", "ch_x");
                case 4 -> victim.replace("pi_", "pi_x").replace("ch_", "ch_x").replaceAll("PG-\\d", "");
                default ->
                    victim.replace(
                            "charge",
                            List.of("refund", "chrage", "dispute", "charge_failure")
                                    .get(round % 4));
            };
            List<List<String>> mutations = List.of(
                    List.of(victim, victim),
                    List.of(),
                    List.of(altered),
                    List.of(victim, altered),
                    List.of(rows.getFirst()));
            int mutation = round % mutations.size();
            rows.addAll(mutations.get(mutation));
            Collections.shuffle(rows, random);

            RunReport report = reconcile(MANUAL, HEADER + String.join("", rows));

            // An exact repetition is the same payment and counts once.
            assertThat(report.isComplete()).as("%s", rows).isEqualTo(mutation == 0);
            assertThat(accounting(report).rows()).isEqualTo(rows.size());
            assertThat(accounting(report).duplicates())
                    .isEqualTo(rows.size() - Set.copyOf(rows).size());
        }
    }

    @Test
    void accountsForEveryFileOfAnArchive() throws Exception {
        paidCallback(1);
        paidCallback(2);
        byte[] zip = StatementFixtures.zip(
                StatementFixtures.GBK,
                "a.csv",
                utf8(HEADER + charge(1) + row(0, "-1", "fee", "")),
                "b.csv",
                utf8(HEADER + charge(2) + row(0, "3", "bonus", "")),
                "c.pdf",
                utf8("%PDF-1.7"));
        RunReport report = reconcile(MANUAL, DAY, zip, false);
        assertThat(report.isComplete()).isFalse();
        assertThat(accounting(report)).isEqualTo(new RowAccounting("may.csv", 5, 2, 0, 0, 1, 2, 0));

        assertThat(reconciliation()
                        .run(stripe(Account.RecoveryMode.NEVER, "", "Bonus", "*.pdf"), DAY, false)
                        .isComplete())
                .isTrue();
        assertThat(discrepancies()).isEmpty();
    }

    @Test
    void movesRowsOfALongerExportToTheirOwnDay() throws Exception {
        paidCallback(1);
        // The second date shows how to read the first.
        byte[] month = utf8(HEADER
                + charge(1).replace("2026-05-02", "05/02/2026")
                + charge(2).replace("2026-05-02", "04/28/2026"));
        assertThat(reconcile(MANUAL, DAY, month, false).isComplete()).isFalse();
        assertThat(reconcile(MANUAL, DAY.minusDays(4), month, false).rows()).isEqualTo(Map.of("callback-missing", 1L));
        assertThat(reconciliation().run(MANUAL, DAY, false).isComplete()).isTrue();
    }

    @Test
    void unfinishedImportBlocksTheDayAndRecoversNothing() throws Exception {
        reconcile(MANUAL, HEADER + charge(1));
        rig().execute("UPDATE statement_file SET status = 0");
        RunReport report = reconcile(RECOVERING, DAY, utf8(HEADER), false);
        assertThat(report.isComplete()).isFalse();
        assertThat(report.recovered()).isZero();
    }

    @Test
    void countsAPaymentOnceWhenItFeedsSeveralRoutes() throws Exception {
        paidCallback(1);
        rig().execute("""
            INSERT INTO async_task (source, endpoint, route, biz_id, event_id, provider_txn_id, amount_minor, currency,
                   occurred_at, effect_key, status, payment_flags)
            SELECT 'shop@analytics', endpoint, 'analytics', biz_id, event_id, provider_txn_id, amount_minor, currency,
                   occurred_at, 'shop@analytics:paid:pi_1', status, payment_flags
              FROM async_task
            """);
        assertThat(reconcile(MANUAL, HEADER + charge(1)).isComplete()).isTrue();
    }

    @Test
    void matchesEachTaskOnceWhenTheExportNamesOnlyTheCharge() throws Exception {
        paidCallback(1);
        callback("refunded", "re_1", 1, 1000);
        String refund = "txn_2,refund,ch_1,-10.00,eur,2026-05-02 10:00\n";
        assertThat(reconcile(RECOVERING, BALANCE + refund).isComplete()).isTrue();
        assertThat(reconcile(RECOVERING, BALANCE + refund + refund.replace("txn_2", "txn_3"))
                        .rows())
                .isEqualTo(Map.of("matched", 2L, "refund-unknown", 1L));
    }

    @Test
    void paymentsExportRevealsARefundWithoutCallback() throws Exception {
        paidCallback(1);
        String export = """
            id,Created date (UTC),Amount,Amount Refunded,Currency,Captured,Status
            ch_0,2026-05-02 08:59:00,45.00,0.00,eur,false,Failed
            ch_1,2026-05-02 09:00:00,45.00,%s,eur,true,Paid
            """;
        assertThat(reconcile(RECOVERING, export.formatted("0.00")).rows())
                .isEqualTo(Map.of("noted", 1L, "matched", 1L));
        assertThat(reconcile(RECOVERING, export.formatted("10.00")).rows())
                .isEqualTo(Map.of("noted", 1L, "refund-unknown", 1L));
    }

    @Test
    void failedRefundIsCompleteOnlyWithItsReversal() throws Exception {
        paidCallback(1);
        callback("refunded", "re_1", 1, 1000);
        String file = HEADER + charge(1) + row(1, "-10", "refund", "re_1") + row(1, "10", "refund_failure", "re_1");
        assertThat(reconcile(MANUAL, file).isComplete()).isFalse();
        callback("refund-reversed", "re_1", 1, 1000);
        assertThat(reconcile(MANUAL, file).isComplete()).isTrue();
    }

    @Test
    void doesNotRecoverUncertainOrFailedPayments() throws Exception {
        reconcile(RECOVERING, BALANCE);
        reconcile(RECOVERING, HEADER + charge(1) + row(1, "-45", "charge_failure", "pyr_1"));
        reconcile(
                stripe(Account.RecoveryMode.STATEMENT, "PG-"),
                HEADER + charge(1).replace("PG-1", ""));
        importStatement(
                DAY,
                List.of(StatementFixtures.wechatRefund("2026-05-02 18:30:20", "420000", "503001", "PG-0", "30.00")),
                "1",
                "0",
                "30",
                "0",
                "-0.01",
                "0",
                "30");
        assertThat(run(DAY, Account.RecoveryMode.STATEMENT).rows()).containsOnlyKeys("refund-under-way");
        assertThat(rig().number("SELECT COUNT(*) FROM async_task")).isZero();
    }

    @Test
    void recoversTheCapturedAmountAndItsRefundDespiteAProcessingNotice() throws Exception {
        rig().execute("INSERT INTO async_task (source, endpoint, route, biz_id, event_id, provider_txn_id, status)"
                + " VALUES ('shop', 'shop', 'orders', 'PG-1', 'evt_processing', 'pi_1', 2)");

        reconcile(
                RECOVERING,
                HEADER
                        + charge(1)
                        + row(1, "-5", "partial_capture_reversal", "re_0")
                        + row(1, "-10", "refund", "re_1"));
        assertThat(rig().number("SELECT amount_minor FROM async_task WHERE effect_key = 'shop:paid:pi_1'"))
                .isEqualTo(4000);
        assertThat(rig().number("SELECT amount_minor FROM async_task WHERE effect_key = 'shop:refunded:re_1'"))
                .isEqualTo(1000);
    }
}
