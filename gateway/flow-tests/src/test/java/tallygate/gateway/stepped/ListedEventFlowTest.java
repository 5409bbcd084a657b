package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** Events that the gap check finds in Stripe's list, for a plugin and a receiver of envelopes side by side. */
@Tag("slow")
@Tag("mysql")
class ListedEventFlowTest {
    private static final String CONFIG = """
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], api-key: rk_live_1, api-url: RECEIVER, route: plugin,
              additional-routes: [books], public-url: "https://pay.example/callbacks/shop" }
        routes:
          plugin: { handler: { kind: http, url: "RECEIVER/plugin", format: original }, retry: { schedule: [1s] } }
          books: { handler: { kind: http, url: "RECEIVER/books" } }
        statements: { shop: { format: stripe } }
        """;
    private static final Duration NEXT_CHECK = Duration.ofMinutes(20);

    private record Listed(long created, String json) {}

    private final List<Listed> listed = new CopyOnWriteArrayList<>();
    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        gateway.receiver().respond("/v1/events", request -> {
            String[] range = URLDecoder.decode(request.target(), UTF_8).split("\\[(gte|lt)]=");
            long since = Long.parseLong(range[1].split("&")[0]);
            long until = Long.parseLong(range[2].split("&")[0]);
            return Reply.json("{\"data\":"
                    + listed.reversed().stream()
                            .filter(event -> event.created() >= since && event.created() < until)
                            .map(Listed::json)
                            .toList()
                    + "}");
        });
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            assertThat(closing.command("ledger", "verify").exit()).isZero();
        }
    }

    private void webhookLeadsTo(String host, String version) {
        gateway.receiver().respond("/v1/webhook_endpoints", _ -> Reply.json("""
            {"data":[{"url":"https://%s/callbacks/shop","status":"enabled","enabled_events":["*"],"api_version":%s}]}
            """.formatted(host, version)));
        gateway.advance(NEXT_CHECK);
    }

    /** The event happens, and only the list has it so far. */
    private String happen(String id, String type, String object) {
        gateway.advance(Duration.ofSeconds(1));
        String json = """
            {"id":"%s","type":"%s","api_version":"2020-08-27","created":%d,"data":{"object":%s}}\
            """.formatted(id, type, gateway.now().getEpochSecond(), object);
        listed.add(new Listed(gateway.now().getEpochSecond(), json));
        return json;
    }

    private String paid(String order) {
        return happen("paid" + order, "payment_intent.succeeded", """
            {"id":"pi_%1$s","amount_received":5000,"currency":"usd","status":"succeeded","metadata":{"order_id":"%1$s"}}\
            """.formatted(order));
    }

    private String subscription(String status) {
        return happen(status, "customer.subscription.updated", "{\"id\":\"sub_1\",\"status\":\"" + status + "\"}");
    }

    private void send(String event) throws Exception {
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        gateway.advance(Duration.ofSeconds(10));
    }

    private List<String> plugin() {
        return gateway.receiver().requests("/plugin").stream()
                .map(request -> request.json().path("id").asText())
                .toList();
    }

    private List<String> books() {
        return gateway.receiver().requests("/books").stream()
                .map(request -> request.json().path("eventId").asText())
                .toList();
    }

    private List<String> open() throws Exception {
        return gateway.column("SELECT CONCAT(kind, ' ', reference) FROM discrepancy WHERE resolved_at IS NULL");
    }

    @Test
    void aCopyInAnotherVersionIsBookedAndReportedUntilItsWebhookIsDelivered() throws Exception {
        webhookLeadsTo("pay.example", "\"2025-03-31.basil\"");
        String webhook = paid("A").replace("2020-08-27", "2025-03-31.basil");
        gateway.advance(NEXT_CHECK);
        assertThat(plugin()).isEmpty();
        assertThat(open()).containsExactly("webhook-missing paidA");
        assertThat(gateway.receiver().orders("/books")).isEqualTo(Map.of("A", 5000L));

        send(webhook);
        gateway.restart();
        send(webhook);
        gateway.advance(NEXT_CHECK);

        assertThat(gateway.receiver().requests("/plugin"))
                .extracting(StubReceiver.Request::body)
                .containsExactly(webhook);
        assertThat(books()).containsExactly("paidA");
        assertThat(open()).isEmpty();
        assertThat(gateway.ledgerSum()).isEqualTo(5000);
    }

    @Test
    void theShopsDatabaseVouchesOnlyForAnOrdersOnlyPayment() throws Exception {
        var database = gateway.database().settings();
        gateway.reload(CONFIG.replace(
                "retry:",
                "probe: { database: { url: '%s', username: '%s', password: '%s' }, sql: \"SELECT ? <> 'B'\" }, retry:"
                        .formatted(database.url(), database.username(), database.password())));
        webhookLeadsTo("pay.example", "\"2025-03-31.basil\"");
        paid("A");
        paid("B");
        paid("C");
        happen("refundA", "refund.created", """
            {"id":"re_1","object":"refund","amount":1000,"currency":"usd","status":"succeeded","payment_intent":"pi_A"}\
            """);
        happen("renewalC", "invoice.paid", """
            {"id":"in_7","object":"invoice","amount_paid":5000,"currency":"usd","status":"paid","payment_intent":"pi_C",\
            "billing_reason":"subscription_cycle","subscription":"sub_1","metadata":{"order_id":"C"}}\
            """);

        gateway.advance(NEXT_CHECK).advance(Duration.ofMinutes(2));

        assertThat(gateway.ledger()).containsEntry("A", 4000L).containsEntry("C", 5000L);
        assertThat(open())
                .contains("webhook-missing paidB", "webhook-missing paidC", "webhook-missing refundA")
                .doesNotContain("webhook-missing paidA");
        assertThat(plugin()).isEmpty();
    }

    @Test
    void aForwardedCopyStandsInForItsWebhookUnlessItsDeliveryFailed() throws Exception {
        webhookLeadsTo("pay.example", "null");
        String delivered = paid("A");
        gateway.advance(NEXT_CHECK);
        gateway.receiver().respond("/plugin", 502);
        String failed = paid("B");
        gateway.advance(NEXT_CHECK);
        gateway.receiver().respond("/plugin", 200);

        send(delivered);
        send(failed);

        assertThat(plugin()).containsExactly("paidA", "paidB", "paidB", "paidB");
        assertThat(books()).containsExactly("paidA", "paidB");
    }

    @Test
    void aReplacedStateIsWithheldAndALateWebhookDoesNotLeaveThePluginBehind() throws Exception {
        webhookLeadsTo("pay.example", "null");
        String oldest = subscription("past_due");
        send(subscription("active"));
        String newest = subscription("canceled");
        gateway.advance(NEXT_CHECK);
        assertThat(plugin()).containsExactly("active", "canceled");
        assertThat(books()).containsExactly("active", "canceled");
        assertThat(open()).isEmpty();

        send(oldest);
        send(newest);

        assertThat(plugin()).containsExactly("active", "canceled", "past_due", "canceled");
        assertThat(open()).singleElement().asString().startsWith("out-of-order");
    }

    @Test
    void aLostCreationThatAnUpdateHasReplacedIsReported() throws Exception {
        webhookLeadsTo("pay.example", "null");
        happen("created", "customer.subscription.created", "{\"id\":\"sub_1\"}");
        send(subscription("active"));
        gateway.advance(NEXT_CHECK);

        assertThat(plugin()).containsExactly("active");
        assertThat(open()).containsExactly("webhook-missing created");
    }

    @Test
    void aStateOfTheSameSecondAsADeliveredOneIsWithheldAndReported() throws Exception {
        webhookLeadsTo("pay.example", "null");
        String lost = subscription("active");
        send(lost.replace("active", "incomplete"));
        gateway.advance(NEXT_CHECK);

        assertThat(plugin()).containsExactly("incomplete");
        assertThat(open()).containsExactly("webhook-missing active");
    }

    @Test
    void aLostPaymentIsNotForwardedAfterItsRefundButBookedAndReported() throws Exception {
        webhookLeadsTo("pay.example", "null");
        paid("A");
        send(happen("refund", "refund.created", """
            {"id":"re_1","object":"refund","payment_intent":"pi_A","amount":1000,"currency":"usd","status":"succeeded"}\
            """));
        gateway.advance(NEXT_CHECK);

        assertThat(plugin()).containsExactly("refund");
        assertThat(open()).containsExactly("webhook-missing paidA");
        assertThat(gateway.receiver().orders("/books")).isEqualTo(Map.of("A", 4000L));
    }

    @Test
    void nothingIsRecoveredFromBeforeTheSwitch() throws Exception {
        webhookLeadsTo("other.example", "null");
        paid("A");
        gateway.advance(NEXT_CHECK);
        assertThat(gateway.get("/api/v1/alerts").body()).contains("has no webhook for this endpoint");
        paid("B");
        webhookLeadsTo("pay.example", "null");

        paid("C");
        gateway.advance(NEXT_CHECK);

        assertThat(plugin()).containsExactly("paidC");
        assertThat(books()).containsExactly("paidC");
        assertThat(skipped()).containsExactly("10000");
    }

    @Test
    void aFailedListingDoesNotCloseTheAlertAboutTheWebhook() throws Exception {
        webhookLeadsTo("other.example", "null");
        gateway.receiver().respond("/v1/webhook_endpoints", 500);
        gateway.advance(NEXT_CHECK);
        assertThat(gateway.get("/api/v1/alerts").body()).contains("has no webhook for this endpoint");

        webhookLeadsTo("pay.example", "null");
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("webhook-misconfigured");
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            gateway.skip(Duration.ofMinutes(5)).skip(Duration.ofMinutes(5));
        }
    }

    @Test
    void nodesShareOneCheckAndListAHealthyWebhookHourly() throws Exception {
        stateOpening(gateway.now());
        webhookLeadsTo("other.example", "null");
        gateway.skip(Duration.ofMinutes(3)).addNode();
        webhookLeadsTo("pay.example", "null");
        int lists = gateway.receiver().requests("/v1/webhook_endpoints").size();
        int pages = gateway.receiver().requests("/v1/events").size();

        rounds(6);

        assertThat(gateway.receiver().requests("/v1/webhook_endpoints")).hasSize(lists + 1);
        assertThat(gateway.receiver().requests("/v1/events")).hasSize(pages + 6);
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("webhook-misconfigured");
    }

    @Test
    void aMissingEventShowsAtOnceThatTheWebhookIsGone() {
        webhookLeadsTo("pay.example", "null");
        paid("A");
        webhookLeadsTo("other.example", "null");

        assertThat(gateway.get("/api/v1/alerts").body()).contains("has no webhook for this endpoint");
    }

    private List<String> skipped() throws Exception {
        return gateway.column(
                "SELECT theirs_minor FROM discrepancy WHERE kind = 'before-switch' AND resolved_at IS NULL");
    }

    private void stateOpening(Instant time) throws Exception {
        gateway.reload(CONFIG.replace(
                "route: plugin,", "route: plugin, opened: '" + time.truncatedTo(ChronoUnit.SECONDS) + "',"));
    }

    private void accept() {
        var store = gateway.stores().discrepancies();
        var row = store.list(DiscrepancyQuery.unsettled(1)).getFirst();
        store.move(
                row.id(),
                row.version(),
                new DiscrepancyMove.Resolve("the shop has them"),
                new Actor("operator", "cli"));
    }

    private void reconcile(Instant time, String... payments) throws Exception {
        var csv = new StringBuilder(
                "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]\n");
        for (String id : payments) {
            csv.append("txn_%1$s,%2$s,usd,50.00,0,50.00,charge,ch_%1$s,pi_%1$s,%1$s\n"
                    .formatted(id, time.toString().substring(0, 19).replace('T', ' ')));
        }
        Path file = Files.writeString(gateway.configFile().resolveSibling("balance.csv"), csv);
        var result = gateway.command("reconcile", "run", "--account", "shop", file.toString());
        assertThat(result.out()).as(result.err()).contains("shop");
    }

    @Test
    void aStatedOpeningDoesNotWaitForTheSwitch() throws Exception {
        stateOpening(gateway.now());
        paid("A");
        webhookLeadsTo("other.example", "null");
        gateway.advance(NEXT_CHECK);

        assertThat(books()).containsExactly("paidA");
        assertThat(skipped()).isEmpty();
    }

    @Test
    void skippedMoneyIsReportedWithoutAListOfWebhooksUntilItComesOrTheOpeningIsStated() throws Exception {
        gateway.receiver().respond("/v1/webhook_endpoints", 403);
        paid("A");
        String late = paid("B");
        Instant lostSince = gateway.now();
        paid("C");
        happen(
                "sibling",
                "charge.succeeded",
                "{\"id\":\"ch_C\",\"payment_intent\":\"pi_C\",\"captured\":true,\"amount\":5000,\"currency\":\"usd\"}");
        gateway.advance(NEXT_CHECK.multipliedBy(2));
        assertThat(gateway.column("SELECT detail FROM discrepancy"))
                .singleElement()
                .asString()
                .contains("USD 150.00", "A, B, C", "opened");
        assertThat(books()).isEmpty();

        send(late);
        gateway.restart().advance(NEXT_CHECK);
        assertThat(skipped()).containsExactly("10000");

        gateway.pass(Duration.ofHours(5));
        gateway.advance(NEXT_CHECK);
        stateOpening(lostSince);
        gateway.advance(NEXT_CHECK);
        assertThat(gateway.receiver().orders("/books")).isEqualTo(Map.of("B", 5000L, "C", 5000L));
        assertThat(skipped()).isEmpty();
    }

    @Test
    void anAcceptedReportWithoutItsArgumentsReopensOnlyForMoreMovements() throws Exception {
        webhookLeadsTo("other.example", "null");
        paid("A");
        Instant time = gateway.now();
        gateway.advance(NEXT_CHECK);
        webhookLeadsTo("pay.example", "null");
        String[] longOrders = Stream.of("A", "B", "C", "D", "E")
                .map(id -> id.equals("A") ? id : id.repeat(150))
                .toArray(String[]::new);
        reconcile(time, longOrders);
        // Earlier releases stored a long text without its arguments.
        gateway.execute("UPDATE discrepancy SET sentence = NULL");
        assertThat(gateway.column("SELECT statement FROM discrepancy WHERE kind = 'before-switch'"))
                .containsExactly("5 in the event list and statements");

        accept();
        reconcile(time, longOrders);
        assertThat(skipped()).isEmpty();
        reconcile(time, Stream.concat(Stream.of(longOrders), Stream.of("F")).toArray(String[]::new));
        assertThat(skipped()).containsExactly("30000");
    }

    @Test
    void statementAndListShareOneSumAndAcceptedMoneyIsNotDelivered() throws Exception {
        webhookLeadsTo("other.example", "null");
        paid("A");
        Instant time = gateway.now();
        gateway.advance(NEXT_CHECK);
        accept();
        paid("B");
        gateway.advance(NEXT_CHECK);
        assertThat(skipped()).isEmpty();
        webhookLeadsTo("pay.example", "null");
        assertThat(skipped()).containsExactly("10000");

        reconcile(time.minus(Duration.ofDays(2)), "older");
        reconcile(time, "A", "B", "unlisted");
        assertThat(skipped()).containsExactly("15000");

        accept();
        stateOpening(time);
        gateway.advance(NEXT_CHECK);
        reconcile(time, "A", "B", "unlisted");
        gateway.advance(NEXT_CHECK);
        assertThat(skipped()).isEmpty();
        assertThat(books()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatAnEarlierVersionSkippedIsReportedAndNotDelivered(boolean isStated) throws Exception {
        Instant start = gateway.now();
        gateway.execute("UPDATE tallygate_schema SET installed_on = '"
                + start.toString().substring(0, 19) + "' WHERE version = '41'");
        paid("A");
        Listed unseen = listed.removeFirst();
        webhookLeadsTo("other.example", "null");
        webhookLeadsTo("pay.example", "null");
        gateway.execute("UPDATE event_gap_mark SET started_at = NULL, skipped_listed_until = NULL");
        listed.add(unseen);
        if (isStated) {
            stateOpening(start);
        }

        gateway.advance(NEXT_CHECK.multipliedBy(2));

        assertThat(skipped()).containsExactly("5000");
        assertThat(books()).isEmpty();
    }

    @Test
    void aRefusedListOfWebhooksIsReportedAndSwallowsNoWebhook() throws Exception {
        gateway.receiver().respond("/v1/webhook_endpoints", 403);
        send(paid("A"));
        String firstOfItsType = happen("dispute", "charge.dispute.funds_withdrawn", """
            {"id":"dp_1","object":"dispute","payment_intent":"pi_A","amount":5000,"currency":"usd"}\
            """);
        gateway.advance(NEXT_CHECK.multipliedBy(2));
        assertThat(gateway.get("/api/v1/alerts").body()).contains("may not list the account's webhooks");
        assertThat(gateway.ledgerSum()).isZero();

        send(firstOfItsType);

        assertThat(plugin()).containsExactly("paidA", "dispute");
    }
}
