package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.movein.Adyen;
import tallygate.gateway.stepped.movein.Provider;

/** One history gives the same totals whether its statement is fetched, uploaded, or both. */
@Tag("slow")
@Tag("mysql")
class FetchedStatementFlowTest {
    private static final String DAY = "2026-05-02";
    private static final String PAYPAL_KEYS =
            "webhook-id: w, client-id: c, client-secret: s, certificate-download: 'on'";

    /** One PayPal transaction, as each of its reports writes it. */
    private record Row(String id, String code, String type, boolean isPending, int dollars, String impact) {
        Row completed() {
            return new Row(id, code, type, false, dollars, dollars < 0 ? "Debit" : "Credit");
        }

        String searched() {
            return """
                {"transaction_info":{"transaction_id":"%s","transaction_event_code":"%s","transaction_status":"%s","custom_field":"%1$s",
                 "transaction_initiation_date":"2026-05-02T18:00:00+0000","transaction_amount":{"currency_code":"USD","value":"%s.00"}}}
                """.formatted(id, code, isPending ? "P" : "S", dollars);
        }

        String inActivity() {
            return "2026-05-02,11:00:00,PDT,%s,%s,USD,%3$s.00,0.00,%3$s.00,%4$s,%4$s,%5$s\n"
                    .formatted(type, isPending ? "Pending" : "Completed", dollars, id, impact);
        }

        String inDetailReport(String day) {
            return "SB,%s,%s,2026/05/02 11:00:00 -0700,%s,%s,%s00,USD,%s,%1$s\n"
                    .formatted(
                            id,
                            code,
                            isPending ? "" : day.replace('-', '/') + " 11:00:00 -0700",
                            dollars < 0 ? "DR" : "CR",
                            Math.abs(dollars),
                            isPending ? "P" : "S");
        }
    }

    private static final Row WITHDRAWAL = new Row("BANK", "T0400", "General Withdrawal", true, -10, "Debit");

    /** Their net is 75.00, of which 10.00 is withdrawn. */
    private static final List<Row> HISTORY = List.of(
            new Row("SALE", "T0006", "Express Checkout Payment", false, 100, "Credit"),
            new Row("HOLD", "T1501", "Account Hold for Open Authorization", true, -40, "Debit"),
            new Row("RELEASE", "T1105", "Reversal of General Account Hold", false, 40, "Credit"),
            new Row("UNCLAIMED", "T0001", "Mass Pay Payment", true, -25, "Debit"),
            WITHDRAWAL,
            new Row("ECHECK", "T0006", "Express Checkout Payment", true, 9, "Memo"));

    @TempDir
    private Path folder;

    private StubReceiver api;
    private SteppedGateway gateway;

    @BeforeEach
    void startApi() throws IOException {
        api = new StubReceiver();
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
        gateway.close();
    }

    private void start(String provider, String keys, String format) throws Exception {
        String endpoint = "provider: %s, environment: live, opened: 2020-01-01, api-url: '%s', route: orders, %s"
                .formatted(provider, api.url(), keys);
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: fetched, %1$s }, { name: uploaded, %1$s }]
            routes: { orders: { handler: { kind: http, url: RECEIVER/orders } } }
            statements: { fetched: { format: %2$s, recover: statement, fetch: "on", fetch-days: 1 }, uploaded: { format: %2$s, recover: never } }
            """.formatted(endpoint, format), Instant.parse("2026-05-04T00:00:00Z"));
        gateway.advance(Duration.ofMinutes(1));
    }

    private void fetch(String report) {
        gateway.stores().fetches().enqueueNow(new FetchStore.Item("fetched", LocalDate.parse(DAY), report));
        gateway.advance(Duration.ofMinutes(2));
    }

    private void upload(String account, String day, String file) {
        var response = gateway.post("/api/v1/statements/" + account + "/" + day + "?name=report.csv", file);
        assertThat(response.status()).as(response.body()).isBetween(200, 201);
    }

    private JsonNode totals(String account) {
        return gateway.get("/api/v1/books/%s?from=%s&through=%2$s".formatted(account, DAY))
                .json()
                .at("/settled/0/figures");
    }

    private void assertSameTotals(String file, String net) {
        upload("uploaded", DAY, file);
        assertThat(totals("fetched").path("net").asText()).isEqualTo(net);
        assertThat(totals("fetched")).isEqualTo(totals("uploaded"));
        upload("fetched", DAY, file);
        assertThat(totals("fetched")).isEqualTo(totals("uploaded"));
    }

    private void searchFinds(List<Row> rows) {
        searchFinds(rows.stream().map(Row::searched).collect(Collectors.joining(",")));
    }

    private void searchFinds(String details) {
        api.respond("/v1/oauth2/token", _ -> Reply.json("{\"access_token\":\"t\",\"expires_in\":3600}"));
        api.respond("/v1/reporting/transactions", _ -> Reply.json("""
            {"last_refreshed_datetime":"2026-05-03T23:00:00+0000","total_pages":1,"transaction_details":[%s]}
            """.formatted(details)));
    }

    private static String activity(List<Row> rows) {
        return "Date,Time,TimeZone,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Custom Number,Balance Impact\n"
                + rows.stream().map(Row::inActivity).collect(Collectors.joining());
    }

    private static String detailReport(String day, List<Row> rows) {
        return """
            CH,Transaction ID,Transaction Event Code,Transaction Initiation Date,Transaction Completion Date,\
            Transaction Debit or Credit,Gross Transaction Amount,Gross Transaction Currency,Transactional Status,Custom Field
            %sFF,%s
            """.formatted(
                        rows.stream().map(row -> row.inDetailReport(day)).collect(Collectors.joining()), rows.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pendingPayPalRowsThatMovedMoneyCountOnce(boolean isActivity) throws Exception {
        Function<List<Row>, String> file = rows -> isActivity ? activity(rows) : detailReport(DAY, rows);
        searchFinds(HISTORY);
        start("paypal", PAYPAL_KEYS, "paypal");

        assertSameTotals(file.apply(HISTORY), "75.00");
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("SALE", 10_000L));

        List<Row> completed = HISTORY.stream().map(Row::completed).toList();
        searchFinds(completed);
        fetch("");
        upload("uploaded", "2026-05-03", detailReport("2026-05-03", List.of(WITHDRAWAL.completed())));
        assertThat(totals("uploaded").path("payouts").asText()).isEqualTo("-10.00");
        assertSameTotals(file.apply(completed), "84.00");
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("SALE", 10_000L, "ECHECK", 900L));
    }

    /** PayPal's statements keep a failed withdrawal, and return its money in a second row with the same id. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeniedWithdrawalAndItsReversalCancelOutWheneverTheyAreFetched(boolean wasFetchedPending) throws Exception {
        String pending = WITHDRAWAL.searched() + "," + HISTORY.getLast().searched();
        var reversal = new Row("BANK", "T1101", "Reversal of ACH Withdrawal Transaction", false, 10, "Credit");
        String denied = pending.replace("\"P\"", "\"D\"") + "," + reversal.searched();
        searchFinds(wasFetchedPending ? pending : denied);
        start("paypal", PAYPAL_KEYS, "paypal");

        searchFinds(denied);
        fetch("");

        assertSameTotals(
                activity(List.of(WITHDRAWAL, HISTORY.getLast(), reversal)).replace("Pending", "Denied"), "10.00");
        assertThat(totals("fetched").path("payouts").asText()).isEqualTo("-10.00");
        assertThat(gateway.receiver().orders("/orders")).isEmpty();
    }

    @Test
    void aDeniedWithdrawalCountsInADetailReportAsInAFetchedStatement() throws Exception {
        var reversal = new Row("BANK", "T1101", "", false, 10, "Credit");
        searchFinds(WITHDRAWAL.searched().replace("\"P\"", "\"D\"") + "," + reversal.searched());
        start("paypal", PAYPAL_KEYS, "paypal");

        assertSameTotals(detailReport(DAY, List.of(WITHDRAWAL, reversal)).replace(",P,", ",D,"), "10.00");
        assertThat(totals("uploaded").path("payouts").asText()).isEqualTo("-10.00");
    }

    @Test
    void aFetchedRowCountsOnceIfAnUploadNamesItsTypeInUnknownWords() throws Exception {
        List<Row> rows = List.of(new Row("BONUS", "T0800", "Unheard Of", false, 10, "Credit"));
        searchFinds(rows);
        start("paypal", PAYPAL_KEYS, "paypal");

        assertSameTotals(activity(rows), "10.00");
    }

    @Test
    void anUnknownNameForAWithdrawalOrFeeCountsOnceInEitherOrder() throws Exception {
        List<Row> debits = List.of(
                new Row("BANK", "T0400", "Unheard Of", false, -60, "Debit"),
                new Row("COST", "T0100", "Unheard Of", false, -3, "Debit"));
        List<Row> all = List.of(debits.getFirst(), debits.getLast(), new Row("BANK", "T1101", "", false, 60, "Credit"));
        searchFinds(all);
        start("paypal", PAYPAL_KEYS, "paypal");

        upload("fetched", DAY, activity(debits));
        upload("uploaded", DAY, activity(debits));

        assertSameTotals(detailReport(DAY, all), "57.00");
    }

    @Test
    void fetchingADayAgainAddsTheRowsThatItLacked() throws Exception {
        searchFinds(HISTORY.stream().filter(row -> !row.isPending()).toList());
        start("paypal", PAYPAL_KEYS, "paypal");
        searchFinds(HISTORY);
        gateway.restart().advance(Duration.ofMinutes(2));
        assertThat(totals("fetched").path("net").asText()).isEqualTo("140.00");

        fetch("");

        assertSameTotals(activity(HISTORY), "75.00");
    }

    @Test
    void aRowThatGetsItsKindWhenItCompletesCountsOnceInEitherOrder() throws Exception {
        List<Row> pending = List.of(
                new Row("SALE", "T0006", "Express Checkout Payment", true, 100, "Credit"),
                new Row("REFUND", "T1107", "Payment Refund", true, -30, "Debit"),
                new Row("DISPUTE", "T1201", "Chargeback", true, -20, "Debit"));
        List<Row> completed = pending.stream().map(Row::completed).toList();
        searchFinds(completed);
        start("paypal", PAYPAL_KEYS, "paypal");

        upload("fetched", DAY, activity(pending));
        upload("uploaded", DAY, activity(pending));

        assertSameTotals(activity(completed), "50.00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"alipay", "wechatpay-v3", "wechatpay-v3-sm"})
    void aBillIsTheSame(String provider) throws Exception {
        var bills = new SigningApi(provider, SigningApi.KeyMode.PUBLIC_KEY);
        api.respond("/", bills::answer);
        start(provider, bills.settings(), bills.format());

        assertSameTotals(bills.bill(DAY), "10.00");
    }

    @Test
    void stripesReportIsTheSameAsItsBalanceExport() throws Exception {
        api.respond(
                "/v1/reporting",
                call -> Reply.json("{\"id\":\"frr_1\",\"status\":\"succeeded\",\"result\":{\"url\":\"%s/file/%s\"}}"
                        .formatted(api.url(), call.body().split("[=.]", -1)[1])));
        api.respond(
                "/file/payouts",
                _ -> new Reply(
                        200,
                        Map.of(),
                        "payout_id,effective_at_utc,currency,gross,fee,net,reporting_category,balance_transaction_id,payout_status\n"));
        api.respond("/file/balance_change_from_activity", _ -> new Reply(200, Map.of(), """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id
            txn_1,2026-05-02 09:00:00,usd,100.00,3.20,96.80,charge,ch_1
            txn_2,2026-05-02 10:00:00,usd,-40.00,0.00,-40.00,risk_reserved_funds,rtx_1
            """));
        start("stripe", "secrets: [SECRET], api-key: rk_1", "stripe");

        assertSameTotals("""
            id,Type,Source,Amount,Fee,Net,Currency,Created (UTC)
            txn_1,charge,ch_1,100.00,3.20,96.80,usd,2026-05-02 09:00
            txn_2,reserved_funds,rtx_1,-40.00,0.00,-40.00,usd,2026-05-02 10:00
            """, "56.80");
    }

    @Test
    void adyensReportIsTheSame() throws Exception {
        var adyen = new Adyen(Adyen.Capture.AUTOMATIC);
        Instant paid = Instant.parse("2026-04-30T10:00:00Z");
        adyen.pay(new Provider.Order(1, 10_000, paid), paid);
        String report = new String(adyen.statement(LocalDate.parse(DAY)), StandardCharsets.UTF_8);
        api.respond("/reports", _ -> new Reply(200, Map.of(), report));
        start(
                "adyen",
                "secrets: ['%s'], report-api-key: k, report-account: ShopECOM"
                        .formatted(adyen.keys().get("secrets")),
                "adyen");

        fetch("settlement_detail_report_batch_1.csv");

        assertSameTotals(report, "99.31");
    }
}
