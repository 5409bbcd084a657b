package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.stepped.badday.Console;
import tallygate.project.Repository;
import tallygate.signature.HashAlgorithm;

/** A month from its webhooks and files to its closing, through the API. */
@Tag("slow")
@Tag("mysql-ci")
class MonthCloseFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders %s }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        statements: { shop: { format: stripe, journal: { sales: "4400" }, %s } }
        """;
    private static final String ACTIVITY =
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,"
                    + "customer_facing_amount,customer_facing_currency,payment_intent_id,payment_metadata[order_id],"
                    + "automatic_payout_id,automatic_payout_effective_at_utc\n";
    private static final String PAYOUTS =
            "payout_id,effective_at_utc,currency,gross,fee,net,reporting_category,balance_transaction_id,"
                    + "description,payout_expected_arrival_date,payout_status,trace_id\n";

    private SteppedGateway gateway;
    private LocalDate first;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG.formatted("", "recover: never"));
        gateway.assumeSwitched();
        first = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(5);
        gateway.skip(
                Duration.between(gateway.now(), first.plusDays(4).atTime(1, 0).toInstant(ZoneOffset.UTC)));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private LocalDate day(int offset) {
        return first.plusDays(offset);
    }

    @Test
    void anOlderRowIsRecoveredOnlyOnceTheStatedOpeningCoversIt() throws Exception {
        first = first.minusDays(30);
        gateway.reload(CONFIG.formatted("", "recover: statement"));
        upload(
                "Itemized_balance_change_from_activity",
                ACTIVITY + charge("A", 50, "50.00,eur", 0) + charge("B", 20, "20.00,eur", 2));
        assertThat(gateway.receiver().requests("/orders")).isEmpty();
        assertThat(open()).isEmpty();
        assertThat(month().path("inTransit").findValuesAsText("amount")).containsExactly("70.00");

        gateway.reload(CONFIG.formatted(", opened: " + day(1), "recover: statement"));
        run();

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("B", 2000L));
    }

    private String books(String page) {
        return "/api/v1/books/shop" + page + "?from=" + first + "&through=" + day(3);
    }

    private static JsonNode json(SteppedGateway.Response response) throws IOException {
        assertThat(response.status()).as(response.body()).isBetween(200, 204);
        return PlainJson.MAPPER.readTree(response.body());
    }

    private JsonNode month() throws IOException {
        return json(gateway.get(books("")));
    }

    private void pay(String order, int minor, String currency, int day) throws Exception {
        assertThat(gateway.stripe("shop", """
            {"id":"evt_%1$s","type":"payment_intent.succeeded","livemode":true,"created":%4$d,"data":{"object":{"id":"pi_%1$s",\
            "object":"payment_intent","amount_received":%2$d,"currency":"%3$s","status":"succeeded","metadata":{"order_id":"%1$s"}}}}\
            """.formatted(
                                order, minor, currency, day(day).atTime(10, 0).toEpochSecond(ZoneOffset.UTC))))
                .isEqualTo(200);
        gateway.runUntilIdle();
    }

    /** A charge with a fee of 1.00, of the payout on the last day. */
    private String charge(String order, int euros, String paid, int day) {
        return "txn_%1$s,%2$s 10:00:00,eur,%3$d.00,1.00,%4$d.00,charge,ch_%1$s,%5$s,pi_%1$s,%1$s,po_1,%6$s 00:00:00\n"
                .formatted(order, day(day), euros, euros - 1, paid, day(3));
    }

    private String payout(int euros) {
        return PAYOUTS
                + "po_1,%1$s 00:00:00,eur,%2$d.00,0.00,%2$d.00,payout,txn_po,STRIPE PAYOUT,%1$s 00:00:00,paid,TRACE7\n"
                        .formatted(day(3), euros);
    }

    private static String summary(LocalDate from, int opening, LocalDate through, int closing) {
        return """
            "category","description","net_amount","currency"
            "starting_balance","Starting balance (%s)","%d.00","eur"
            "ending_balance","Ending balance (%s)","%d.00","eur"
            """.formatted(from, opening, through, closing);
    }

    private void upload(String report, String content) throws IOException {
        uploadAs("%s_EUR_%s_to_%s_UTC.csv".formatted(report, first, day(3)), content);
    }

    private void uploadAs(String name, String content) throws IOException {
        json(gateway.post("/api/v1/statements/shop?name=" + name, content));
        run();
    }

    private void run() throws IOException {
        json(gateway.post("/api/v1/statements/shop/" + first + "/run?through=" + day(3), "{}"));
        gateway.runUntilIdle();
    }

    private List<JsonNode> open() throws IOException {
        return json(gateway.get("/api/v1/discrepancies?status=open"))
                .path("items")
                .valueStream()
                .toList();
    }

    private List<String> openKinds() throws IOException {
        return open().stream().map(one -> one.path("kind").asText()).toList();
    }

    private void acceptAll() throws IOException {
        for (JsonNode one : open()) {
            json(gateway.post(
                    "/api/v1/discrepancies/" + one.path("id").asText() + "/resolve",
                    "{\"version\":" + one.path("version") + ",\"reason\":\"booked by hand\"}"));
        }
    }

    private List<String> sheet(String code) {
        return gateway.get(books("/export") + "&format=csv&sheet=" + code)
                .body()
                .lines()
                .skip(1)
                .toList();
    }

    @Test
    void closesATwoCurrencyMonthWithAnAcceptedDifferenceAndListsWhatCameLater() throws Exception {
        pay("A", 4500, "eur", 0);
        pay("B", 2000, "usd", 1);
        upload(
                "activity",
                ACTIVITY
                        + charge("A", 45, "45.00,eur", 0)
                        + charge("B", 18, "20.00,usd", 1)
                        + charge("C", 7, "7.00,eur", 2));
        assertThat(month().at("/currencies/0/statement").has("payouts"))
                .as("unknown is not zero")
                .isFalse();
        assertThat(gateway.post(books("/close"), "{}").status()).isEqualTo(409);

        acceptAll();
        assertThat(month().path("complete").asBoolean())
                .as("without running the day again")
                .isTrue();
        upload("payouts", payout(67));
        upload("summary", summary(first, 10, day(3), 10));

        JsonNode month = json(gateway.post(books("/close"), "{}"));
        assertThat(month.at("/settled/0/figures").toString().replace("\"", ""))
                .isEqualTo(
                        "{opening:10.00,collected:70.00,refunded:0.00,disputed:0.00,fees:-3.00,other:0.00,net:67.00,payouts:-67.00,closing:10.00}");
        assertThat(month.at("/payouts/0/bankReference").asText()).isEqualTo("TRACE7");
        assertThat(sheet("accepted")).singleElement().asString().contains(",C,,7.00,EUR,", "booked by hand");
        assertThat(sheet("in-transit")).singleElement().asString().contains(",C,Collected,7.00,EUR,");
        assertThat(sheet("sources")).hasSize(3);
        assertThat(sheet("journal"))
                .map(line -> String.join(",", List.of(line.split(",", -1)).subList(1, 4)))
                .containsExactly(
                        "Balance at shop,67.00,",
                        "4400,,70.00",
                        "Payment fees,3.00,",
                        "Bank,67.00,",
                        "Balance at shop,,67.00");

        pay("D", 500, "eur", 1);
        assertThat(month().at("/closing/totals").path("EUR ledger.collected").asText())
                .isEqualTo("45.00");
        assertThat(month().at("/closing/laterEntries/0/order").asText()).isEqualTo("D");
        assertThat(sheet("later").getFirst()).contains("EUR,45.00,50.00");
    }

    @Test
    void aClosedPeriodListsABankAmountThatWasEnteredLater() throws Exception {
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        upload("payouts", payout(44));
        var console = new Console(gateway);
        console.signIn();
        String page = books("").replace("/api/v1", "");
        assertThat(console.get(page).body()).contains("Close this period").doesNotContain("Close the month");
        json(gateway.post(books("/close"), "{}"));

        console.submit("/books/shop/payouts/po_1", "Check the payout", "amount=40.00");

        assertThat(sheet("later")).anyMatch(line -> line.contains("EUR,0.00,-4.00"));
        assertThat(console.get(page).body()).contains("Totals have changed since");
    }

    @Test
    void theOverviewOfTheBooksSaysThatAClosedMonthOrACompleteDayHasChanged() throws Exception {
        YearMonth month = YearMonth.from(day(4));
        gateway.skip(Duration.between(
                gateway.now(), month.plusMonths(1).atDay(2).atTime(1, 0).toInstant(ZoneOffset.UTC)));
        first = month.atEndOfMonth().minusDays(3);
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        uploadAs(
                "Itemized_balance_change_from_activity_EUR_%s_to_%s_UTC.csv"
                        .formatted(month.atDay(1), month.atEndOfMonth()),
                ACTIVITY + charge("A", 45, "45.00,eur", 0));
        json(gateway.post("/api/v1/statements/shop/" + month.atDay(1) + "/run?through=" + day(3), "{}"));
        gateway.runUntilIdle();
        json(gateway.post("/api/v1/books/shop/close?month=" + month, "{}"));
        var console = new Console(gateway);
        console.signIn();
        assertThat(Console.text(console.get("/books").body()))
                .contains(day(1) + " complete")
                .doesNotContain("changed since");

        pay("D", 500, "eur", 1);

        assertThat(Console.text(console.get("/books").body()))
                .contains("closed, but changed since", day(1) + " incomplete");
    }

    @Test
    void twoFilesThatGiveARecoveredPaymentDifferentOrdersAreReportedUntilItIsMoved() throws Exception {
        gateway.reload(CONFIG.formatted("", "recover: statement"));
        pay("A", 4500, "eur", 0);
        String rows = ACTIVITY + charge("A", 45, "45.00,eur", 0) + charge("B", 20, "20.00,eur", 1);
        upload("copy", rows.replace("pi_B,B", "pi_B,456").replace("pi_A,A", "pi_A,a"));
        assertThat(gateway.receiver().orders("/orders")).containsEntry("456", 2000L);

        upload("original", rows.replace("pi_B,B", "pi_B,000456"));

        assertThat(open())
                .singleElement()
                .satisfies(found -> assertThat(found.path("detail").asText()).contains("order 456", "order 000456"));
        String task =
                gateway.column("SELECT id FROM async_task WHERE biz_id = '456'").getFirst();
        var console = new Console(gateway);
        console.signIn();
        console.confirm();
        json(gateway.post("/api/v1/tasks/" + task + "/assign-order", "{\"orderId\":\"000456\",\"reason\":\"zeros\"}"));
        console.submit("/approvals/" + gateway.number("SELECT MAX(id) FROM approval"), "Approve and execute", "");
        gateway.advance(Duration.ofMinutes(1));
        assertThat(open()).isEmpty();
    }

    @Test
    void aPaidOrderWhoseSagaRolledBackHoldsNoDayOrMonthOpen() throws Exception {
        gateway.reload(
                CONFIG.formatted("", "recover: never").replace("http, url: \"RECEIVER/orders\"", "saga, saga: fulfil")
                        + """
                        sagas:
                          participants: { shop: { url: "RECEIVER" } }
                          definitions: { fulfil: { steps: [{ name: ship, participant: shop, action: /ship, pivot: true }] } }
                        """);
        gateway.receiver().respond("/ship", 409);
        pay("A", 4500, "eur", 0);
        gateway.advance(Duration.ofMinutes(1));
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));

        assertThat(gateway.stores().statements().certificates(first))
                .singleElement()
                .matches(day -> day.isComplete());
        assertThat(month().path("complete").asBoolean()).isTrue();
        assertThat(gateway.post(books("/close"), "{}").status()).isEqualTo(200);
        assertThat(openKinds()).containsExactly("paid-but-undone");
    }

    @Test
    void anAcceptedPaymentIsNeverRecoveredAndAChangedAmountIsOpenAgain() throws Exception {
        upload("activity", ACTIVITY + charge("C", 7, "7.00,eur", 2));
        acceptAll();
        gateway.reload(CONFIG.formatted("", "recover: statement"));
        run();
        assertThat(gateway.receiver().orders("/orders")).isEmpty();
        assertThat(openKinds()).isEmpty();

        json(gateway.post(
                "/api/v1/statements/shop/" + first + "?replace=true&through=" + day(3),
                ACTIVITY + charge("C", 700, "700.00,eur", 2)));
        run();

        assertThat(openKinds()).containsExactly("callback-missing");
        assertThat(month().path("complete").asBoolean()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 120})
    void aDayCompletesByItselfOnceItsRecoveredPaymentIsDelivered(int daysLater) throws Exception {
        gateway.advance(Duration.ofDays(daysLater));
        gateway.reload(CONFIG.formatted("", "recover: statement"));
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        gateway.advance(Duration.ofMinutes(1));

        assertThat(month().path("complete").asBoolean()).isTrue();
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 4500L));
    }

    @Test
    void aDayCompletesByItselfAfterALateWebhook() throws Exception {
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        gateway.advance(Duration.ofMinutes(1));
        assertThat(openKinds()).containsExactly("callback-missing");

        pay("A", 4500, "eur", 0);
        gateway.advance(Duration.ofMinutes(1));

        assertThat(month().path("complete").asBoolean()).isTrue();
    }

    @Test
    void aWaitingDayRecoversNoMoreThanItsLimit() throws Exception {
        gateway.reload(CONFIG.formatted("", "recover: statement, recover-max: 1"));
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0) + charge("B", 20, "20.00,eur", 0));
        gateway.advance(Duration.ofMinutes(5));

        assertThat(gateway.receiver().orders("/orders")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6})
    void aFileOfSeveralDaysRecoversNoMoreThanTheLimit(int rows) throws Exception {
        gateway.reload(CONFIG.formatted("", "recover: statement, recover-max: 3"));
        var file = new StringBuilder(ACTIVITY);
        for (int i = 0; i < rows; i++) {
            file.append(charge("A" + i, 45, "45.00,eur", i < 2 ? 0 : 1));
        }
        upload("activity", file.toString());
        gateway.advance(Duration.ofMinutes(5));

        assertThat(gateway.receiver().orders("/orders")).hasSize(3);
    }

    @Test
    void aDayThatReachedTheLimitFollowsLateWebhooks() throws Exception {
        gateway.reload(CONFIG.formatted("", "recover: statement, recover-max: 1"));
        upload(
                "activity",
                ACTIVITY
                        + charge("A", 45, "45.00,eur", 0)
                        + charge("B", 20, "20.00,eur", 0)
                        + charge("C", 7, "7.00,eur", 0));
        gateway.advance(Duration.ofMinutes(5));

        pay("B", 2000, "eur", 0);
        gateway.advance(Duration.ofMinutes(5));
        assertThat(gateway.receiver().orders("/orders")).containsOnlyKeys("A", "B");
        assertThat(gateway.column("SELECT verdict FROM statement_row WHERE bill_day = '" + first + "'"))
                .containsExactlyInAnyOrder("matched", "matched", "callback-missing");

        run();
        gateway.advance(Duration.ofMinutes(5));
        assertThat(month().path("complete").asBoolean()).isTrue();
    }

    private SteppedGateway.Response remove(String content, String more) {
        return gateway.post(
                "/api/v1/statement-files/shop/" + HexFormat.of().formatHex(HashAlgorithm.SHA256.of(content))
                        + "/remove",
                "{\"reason\":\"wrong file\"" + more + "}");
    }

    private String paidOrder(String order) {
        return "orderId,status,paidAt\n" + order + ",paid," + first + " 10:00:00\n";
    }

    @Test
    void removingFilesTakesBackAllThatTheyBrought() throws Exception {
        pay("A", 4500, "eur", 0);
        List<String> files = List.of(
                ACTIVITY + charge("X", 7, "7.00,eur", 2), payout(6), summary(first, 10, day(3), 99), paidOrder("Y"));
        for (String file : files) {
            upload("report", file);
        }
        assertThat(openKinds()).contains("callback-missing", "bank-miss", "balance-gap", "order-unpaid");

        for (String file : files) {
            json(remove(file, ""));
        }

        assertThat(openKinds()).isEmpty();
        for (String table : List.of(
                "statement_row",
                "statement_payout",
                "statement_balance",
                "statement_pool",
                "told_order",
                "unverified_order")) {
            assertThat(gateway.number("SELECT COUNT(*) FROM " + table))
                    .as(table)
                    .isZero();
        }
        assertThat(gateway.column("SELECT reason FROM audit_log WHERE action = 'statement-removed'"))
                .hasSize(4)
                .containsOnly("wrong file");
        assertThat(remove(files.getFirst(), "").status()).isEqualTo(404);
    }

    @Test
    void aClosedMonthLosesAFileOnlyWhenThatIsConfirmed() throws Exception {
        pay("A", 4500, "eur", 0);
        String file = ACTIVITY + charge("A", 45, "45.00,eur", 0);
        upload("activity", file);
        json(gateway.post(books("/close"), "{}"));

        assertThat(remove(file, "").status()).isEqualTo(409);
        assertThat(month().path("complete").asBoolean()).isTrue();

        json(remove(file, ",\"changeClosed\":true"));
        assertThat(month().path("complete").asBoolean()).isFalse();
        assertThat(sheet("later")).anyMatch(line -> line.contains("45.00"));
    }

    @Test
    void aFileThatSharedRowsWithARemovedOneMustBeImportedAgain() throws Exception {
        String shorter = ACTIVITY + charge("A", 45, "45.00,eur", 0);
        String longer = shorter + charge("B", 20, "20.00,eur", 0);
        pay("B", 2000, "eur", 0);
        upload("activity", shorter);
        upload("activity", longer);

        json(remove(shorter, ""));
        assertThat(month().path("complete").asBoolean()).isFalse();

        upload("activity", longer);
        assertThat(gateway.number("SELECT COUNT(*) FROM statement_row")).isEqualTo(2);
        assertThat(openKinds()).containsExactly("callback-missing");
    }

    @Test
    void removingAForeignSummaryKeepsTheOwn() throws Exception {
        String foreign = summary(first, 1, day(3), 2).replace("eur", "gbp");
        upload("activity", ACTIVITY);
        upload("summary", summary(first, 10, day(3), 10));
        upload("summary", foreign);

        json(remove(foreign, ""));

        assertThat(openKinds()).isEmpty();
        assertThat(month().path("settled").findValuesAsText("status")).containsExactly("agrees");
    }

    @Test
    void theOrdersAndBalancesOfAnEarlierVersionCanBeRemovedToo() throws Exception {
        List<String> files = List.of(summary(first, 10, day(3), 99), paidOrder("Y"));
        for (String file : files) {
            upload("report", file);
        }
        gateway.execute("ALTER TABLE told_order DROP COLUMN file_id");
        gateway.execute("ALTER TABLE statement_balance DROP COLUMN file_id");
        for (String sql : Files.readString(
                        Repository.path("gateway/platform/src/main/resources/db/migration/V44__file_origins.sql"))
                .split(";\n")) {
            gateway.execute(sql);
        }

        for (String file : files) {
            json(remove(file, ""));
        }

        assertThat(gateway.number("SELECT COUNT(*) FROM unverified_order")).isZero();
        assertThat(gateway.number("SELECT COUNT(*) FROM statement_balance")).isZero();
    }

    @Test
    void anOrderExportReplacesOnlyOrders() throws Exception {
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        uploadAs("wrong.csv", paidOrder("#A"));
        assertThat(openKinds()).containsExactly("order-unpaid");

        uploadAs("right.csv&replace=true", paidOrder("A"));

        assertThat(month().path("complete").asBoolean()).isTrue();
    }

    @Test
    void anAcceptedEntryThatNoStatementListsClosesItsDay() throws Exception {
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY);
        assertThat(openKinds()).containsExactly("bank-miss");
        assertThat(json(gateway.get("/api/v1/discrepancies?kind=ledger-only")).findValuesAsText("kind"))
                .containsExactly("bank-miss");
        assertThat(sheet("discrepancies"))
                .singleElement()
                .asString()
                .endsWith(",the ledger has money that the provider does not confirm");

        acceptAll();

        assertThat(month().path("complete").asBoolean()).isTrue();
        assertThat(month().at("/inTransit/0/amount").asText()).isEqualTo("-45.00");
    }

    @Test
    void aMovementThatIsListedAfterTheMonthIsInTransit() throws Exception {
        pay("A", 4500, "eur", 3);
        upload("activity", ACTIVITY);
        json(gateway.post("/api/v1/statements/shop/" + day(4), ACTIVITY + charge("A", 45, "45.00,eur", 4)));
        run();

        assertThat(sheet("in-transit"))
                .singleElement()
                .asString()
                .contains(",A,Collected,-45.00,", "lists it on " + day(4));
    }

    @Test
    void typedBalancesRevealAMissingPayoutUntilItsAmountIsEntered() throws Exception {
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        assertThat(gateway.post(books("/balances"), "{\"currency\":\"EUR\",\"opening\":\"1,5\"}")
                        .status())
                .isEqualTo(400);

        json(gateway.post(books("/balances"), "{\"currency\":\"EUR\",\"opening\":\"5\",\"closing\":\"5.00\"}"));
        assertThat(open()).singleElement().asString().contains("balance-gap", "EUR 44.00 is not explained");

        json(gateway.post("/api/v1/books/shop/payouts/po_1", "{\"amount\":\"44.00\"}"));
        assertThat(openKinds()).isEmpty();
        assertThat(month().at("/settled/0/status").asText()).isEqualTo("agrees");
    }

    @Test
    void theRowsOfAPayoutCoverNoDayButCheckItsAmount() throws Exception {
        pay("A", 4500, "eur", 0);
        pay("B", 3000, "eur", 1);
        upload("Itemized_payout_reconciliation", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        upload("payouts", payout(50));

        assertThat(month().path("days").findValuesAsText("status")).doesNotContain("complete");
        assertThat(openKinds()).containsExactly("payout-gap");
    }

    @Test
    void aReportInAnotherZoneLeavesItsFirstDayOpen() throws Exception {
        gateway.reload(CONFIG.formatted("", "zone: Asia/Karachi"));
        upload("activity", ACTIVITY);

        assertThat(month().path("days").findValuesAsText("status"))
                .containsExactly("incomplete", "complete", "complete", "complete");
        assertThat(gateway.post(
                                "/api/v1/statements/shop?name=s_" + first + "_to_" + day(3) + "_UTC.csv",
                                summary(first, 1, day(3), 1))
                        .body())
                .contains("download the summary for that zone");
    }

    @Test
    void aPaidOrderWithoutAPaymentIsADiscrepancyUntilThePaymentComes() throws Exception {
        pay("A", 4500, "eur", 0);
        pay("B", 1000, "eur", 0);
        json(gateway.post("/api/v1/orders", "{\"orderId\":\"C\",\"status\":\"paid\"}"));
        uploadAs("orders.csv", """
            Order Number,Order Status,Order Date,Order Total,Currency
            A,completed,%1$s 10:00,45.00,EUR
            B,processing,%1$s 10:00,30.00,EUR
            D,pending,%1$s 10:00,9.00,EUR
            E,completed,%1$s 10:00,0.00,EUR
            """.formatted(first));
        assertThat(open())
                .map(one -> one.path("kind").asText() + " " + one.path("bizId").asText())
                .containsExactlyInAnyOrder("order-unpaid B", "order-unpaid C");

        pay("C", 100, "eur", 2);
        run();

        assertThat(open())
                .singleElement()
                .asString()
                .contains("calls its EUR 30.00 paid, but payments cover EUR 10.00");
    }

    @Test
    void theFirstMonthRaisesAndDeliversNothingFromBeforeTheOpening() throws Exception {
        gateway.reload(CONFIG.formatted("", "recover: statement"));
        pay("A", 4500, "eur", 0);
        json(gateway.post(
                "/api/v1/statements/shop?name=all.csv",
                ACTIVITY
                        + charge("OLD", 9, "9.00,eur", -8)
                        + charge("LOST", 8, "8.00,eur", -2)
                        + charge("A", 45, "45.00,eur", 0)));
        json(gateway.post("/api/v1/statements/shop/" + day(-8) + "/run?through=" + first, "{}"));
        gateway.runUntilIdle();

        assertThat(openKinds()).isEmpty();
        assertThat(gateway.receiver().orders("/orders")).containsOnlyKeys("A", "LOST");
    }

    @Test
    void aBalanceThatAgreedAtClosingHadNothingUnexplained() throws Exception {
        pay("A", 5000, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 50, "50.00,eur", 0));
        upload("payouts", payout(49));
        json(gateway.post(books("/balances"), "{\"currency\":\"EUR\",\"opening\":\"5\",\"closing\":\"5\"}"));
        run();
        json(gateway.post(books("/close"), "{}"));

        json(gateway.post(books("/balances"), "{\"currency\":\"EUR\",\"opening\":\"5\",\"closing\":\"1\"}"));

        assertThat(sheet("later"))
                .filteredOn(line -> line.contains("Not explained"))
                .singleElement()
                .asString()
                .contains("EUR,0.00,");
    }

    @Test
    void noPageAsksForTheStatementOfADayBeforeTheOpening() throws Exception {
        gateway.reload(CONFIG.formatted(", opened: " + first, "recover: never"));
        String earlier = "/books/shop?from=" + day(-60) + "&through=" + day(-50);

        assertThat(gateway.get(earlier).body())
                .contains("This period is before the account")
                .doesNotContain("0 of 11 days", "has been imported", "/close");
        assertThat(gateway.get("/books").body())
                .containsPattern(rowOf(day(-1)) + "before the opening")
                .containsPattern(rowOf(first) + "not reconciled");

        assertThat(gateway.post("/api/v1/statements/shop/" + day(-2) + "/run", "{}")
                        .status())
                .isBetween(200, 202);
        gateway.advance(Duration.ofSeconds(5));
        assertThat(gateway.get("/books").body()).containsPattern(rowOf(day(-2)) + "before the opening");

        pay("LATE", 900, "eur", -1);

        assertThat(gateway.get("/books").body()).containsPattern(rowOf(day(-1)) + "not reconciled");
    }

    private static String rowOf(LocalDate day) {
        return "(?s)day=" + day + "((?!</tr>).)*";
    }

    @Test
    void alertsUntilThePaymentsOfAnAccountWithoutAutomaticChecksAreReconciled() throws Exception {
        pay("A", 4500, "eur", 0);
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.get("/api/v1/alerts").body()).contains("not-reconciled");
        assertThat(json(gateway.get("/api/v1/books")).at("/items/0/detection").asText())
                .isEqualTo("none");

        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        gateway.advance(Duration.ofMinutes(2));

        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("not-reconciled");
        assertThat(json(gateway.get("/api/v1/books"))
                        .at("/items/0/lastCompleteDay")
                        .asText())
                .isEqualTo(day(3).toString());
    }

    @Test
    void aCompleteDayDoesNotHideAnEarlierOneThatIsNotReconciled() throws Exception {
        pay("A", 4500, "eur", 0);
        pay("B", 2000, "eur", 1);
        upload("activity", ACTIVITY + charge("A", 46, "46.00,eur", 0) + charge("B", 20, "20.00,eur", 1));
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.get("/api/v1/alerts").body())
                .contains("not-reconciled", "The payments of " + day(0) + " are not reconciled");

        JsonNode difference = open().getFirst();
        json(gateway.post(
                "/api/v1/discrepancies/" + difference.path("id").asText() + "/resolve",
                "{\"version\":" + difference.path("version") + ",\"reason\":\"a tip\"}"));
        gateway.advance(Duration.ofMinutes(2));

        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("not-reconciled");
    }

    @Test
    void noPaymentIsOverdueWhileHistoryIsLoading() throws Exception {
        gateway.node().gateway().setLoadingHistory(true);
        pay("A", 4500, "eur", 0);
        gateway.advance(Duration.ofMinutes(5));
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("not-reconciled");

        gateway.node().gateway().setLoadingHistory(false);
        gateway.advance(Duration.ofMinutes(2));

        assertThat(gateway.get("/api/v1/alerts").body()).contains("not-reconciled");
    }

    @Test
    void aFetchedStripeDayNeedsNoUploadAndNoTyping() throws Exception {
        pay("A", 4500, "eur", 3);
        String row = "txn_A,%s 10:00:00,eur,45.00,1.00,44.00,charge,ch_A,pi_A\n".formatted(day(3));
        String header =
                "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id\n";
        Map<String, String> reports = Map.of(
                "balance_change_from_activity",
                header + row,
                "payouts",
                payout(44),
                "balance",
                summary(day(3), 2, day(4), 2),
                "payout_reconciliation",
                "automatic_payout_id," + header + "po_1," + row);
        StubReceiver stripe = gateway.receiver();
        stripe.respond(
                "/v1/events", _ -> StubReceiver.Reply.json("{\"object\":\"list\",\"data\":[],\"has_more\":false}"));
        stripe.respond(
                "/v1/reporting/report_runs",
                request -> StubReceiver.Reply.json(
                        "{\"id\":\"frr_1\",\"status\":\"succeeded\",\"result\":{\"url\":\"%s/v1/files/%s\"}}"
                                .formatted(stripe.url(), request.body().split("[=.]", -1)[1])));
        stripe.respond(
                "/v1/files/",
                request -> new StubReceiver.Reply(
                        200, Map.of(), reports.getOrDefault(request.target().substring("/v1/files/".length()), "")));
        gateway.advance(Duration.ofHours(12));

        gateway.reload(CONFIG.formatted(", api-key: rk_live_1, api-url: \"RECEIVER\"", "fetch: \"on\", fetch-days: 1"));
        gateway.advance(Duration.ofMinutes(5));

        JsonNode day = json(gateway.get("/api/v1/books/shop?from=" + day(3)));
        assertThat(day.path("complete").asBoolean()).as("%s", day).isTrue();
        assertThat(day.at("/settled/0/status").asText()).isEqualTo("agrees");
        assertThat(day.at("/payouts/0/status").asText()).isEqualTo("explained");
    }

    @Test
    void ordersOfUnknownStatusAreCountedAndTheOthersChecked() throws Exception {
        JsonNode imported = json(gateway.post("/api/v1/statements/shop?name=orders.csv", """
            Order Number,Order Status,Order Date,Order Total
            A,checkout-draft,%1$s 10:00,45.00
            B,completed,%1$s 10:00,30.00
            """.formatted(first)));
        run();
        assertThat(imported.findPath("skippedOrders").asInt()).isOne();
        assertThat(open()).map(one -> one.path("bizId").asText()).containsExactly("B");
    }

    @Test
    void anAgreeingBalanceExplainsAPayoutWithAReleasedReserve() throws Exception {
        pay("A", 4500, "eur", 0);
        pay("B", 2000, "eur", 1);
        upload(
                "activity",
                ACTIVITY + charge("A", 45, "45.00,eur", 0).replace("po_1", "po_9") + charge("B", 20, "20.00,eur", 1));
        upload("payouts", payout(24));
        assertThat(month().at("/payouts/0/status").asText()).isEqualTo("unchecked");
        assertThat(sheet("journal")).isNotEmpty().allMatch(line -> line.contains("Provisional"));

        upload("summary", summary(first, 5, day(3), 44));
        assertThat(openKinds()).isEmpty();
        assertThat(month().at("/payouts/0/status").asText()).isEqualTo("explained");
        assertThat(month().at("/payouts/0/parts/carried").asText()).isEqualTo("5.00");
    }

    @Test
    void theJournalPostsWhatTheBankReceived() throws Exception {
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        upload("payouts", payout(44));

        json(gateway.post("/api/v1/books/shop/payouts/po_1", "{\"amount\":\"42.50\"}"));

        assertThat(sheet("journal"))
                .filteredOn(line -> line.contains("po_1"))
                .map(line -> String.join(",", List.of(line.split(",", -1)).subList(1, 4)))
                .containsExactly("Bank,44.00,", "Balance at shop,,44.00", "Bank,,1.50", "Other movements,1.50,");
    }

    @Test
    void theJournalHasEachPayoutAndAnAcceptedGap() throws Exception {
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        upload(
                "payouts",
                payout(44)
                        + "po_0,%1$s 00:00:00,eur,6.00,0.00,6.00,payout,txn_p0,,%1$s 00:00:00,paid,TRACE6\n"
                                .formatted(day(1)));
        upload("summary", summary(first, 10, day(3), 2));
        acceptAll();

        assertThat(sheet("journal"))
                .noneMatch(line -> line.contains("Provisional"))
                .map(line -> line.replaceFirst(",EUR,\".*\"", ""))
                .containsExactly(
                        day(3) + ",Balance at shop,42.00,,,",
                        day(3) + ",4400,,45.00,,",
                        day(3) + ",Payment fees,1.00,,,",
                        day(3) + ",Other movements,2.00,,,",
                        day(1) + ",Bank,6.00,,po_0,TRACE6",
                        day(1) + ",Balance at shop,,6.00,po_0,TRACE6",
                        day(3) + ",Bank,44.00,,po_1,TRACE7",
                        day(3) + ",Balance at shop,,44.00,po_1,TRACE7");
    }

    @Test
    void aPaymentsExportLeavesRefundsUnknown() throws Exception {
        upload("unified_payments", """
            id,Created date (UTC),Amount,Amount Refunded,Currency,Fee,Status
            ch_A,%s 10:00:00,170.00,170.00,eur,2.80,Refunded
            """.formatted(first));
        assertThat(month().at("/settled/0/figures").toString())
                .isEqualTo("{\"collected\":\"170.00\",\"fees\":\"-2.80\"}");
    }

    @Test
    void aPageThatIsOutOfDateDoesNotCloseTheMonth() throws Exception {
        pay("A", 4500, "eur", 0);
        upload("activity", ACTIVITY + charge("A", 45, "45.00,eur", 0));
        String close = books("/close").replace("/api/v1", "");

        assertThat(gateway.post(close, "version=earlier").body()).contains("since the page was loaded");
        assertThat(gateway.number("SELECT COUNT(*) FROM audit_log WHERE action = 'period-closed'"))
                .isZero();
    }
}
