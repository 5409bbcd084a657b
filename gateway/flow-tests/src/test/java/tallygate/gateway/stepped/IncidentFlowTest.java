package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator on call hears of an outage, and what the retry button does. */
@Tag("slow")
class IncidentFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes:
          orders:
            handler: { kind: http, url: "RECEIVER/orders" }
            breaker: { calls: 3, open: 30m, open-max: 30m }
        alerts:
          language: zh
          console-url: https://console.example
          channels: [{ name: ops, kind: webhook, url: "RECEIVER/alerts", severity: warning }]
        """;

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void pay(String id) throws Exception {
        gateway.stripe("shop", """
            {"id":"evt_%1$s","type":"payment_intent.succeeded","created":%2$d,"data":{"object":{"id":"pi_%1$s","object":"payment_intent",\
            "amount_received":4500,"currency":"eur","status":"succeeded","metadata":{"order_id":"%1$s"}}}}\
            """.formatted(id, gateway.now().getEpochSecond()));
        gateway.runUntilIdle();
    }

    /** In steps so short that the database never seems to be down. */
    private void pass(int minutes) {
        for (int i = 0; i < minutes; i++) {
            gateway.advance(Duration.ofMinutes(1));
        }
    }

    private List<JsonNode> sent(String list) {
        return gateway.receiver().requests("/alerts").stream()
                .flatMap(message -> message.json().path(list).valueStream())
                .filter(alert -> alert.path("subject").asText().equals("orders"))
                .toList();
    }

    @Test
    void aShopsBugOnTwoRoutesIsOneMessageWithItsOrdersMoneyAndCommands() throws Exception {
        gateway.reload("""
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
              - { name: app, provider: stripe, secrets: [SECRET], route: apps }
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" }, retry: { schedule: [10s, 10s, 10s, 1h], jitter: 0% } }
              apps: { handler: { kind: http, url: "RECEIVER/orders" }, retry: { schedule: [1h] } }
            """ + OnCall.CONFIG);
        var onCall = new OnCall(gateway);
        gateway.receiver()
                .respond(
                        "/orders",
                        request -> StubReceiver.Reply.of(request.body().contains("bad") ? 500 : 204));
        Instant began = gateway.now();
        pay("bad1");
        for (int i = 0; i < 20; i++) {
            onCall.waits(Duration.ofSeconds(5));
            pay(i == 8 ? "bad2" : "good" + i);
            gateway.stripe("app", gateway.payment(i == 9 ? "bad3" : "app" + i, 700));
        }
        JsonNode alert = onCall.first("delivery-failing");
        assertThat(alert.path("text").asText())
                .contains(
                        "Orders affected: 3.",
                        "EUR 90.00",
                        "USD 7.00",
                        "routes retry-now orders",
                        "routes retry-now apps");
        assertThat(Instant.parse(alert.path("since").asText())).isCloseTo(began, within(2, ChronoUnit.SECONDS));

        gateway.receiver().respond("/orders", 204);
        assertThat(gateway.command("routes", "retry-now", "orders").exit()).isZero();
        onCall.waitsForEnd(Duration.ofSeconds(30));
        assertThat(onCall.resolved()).as("while an order still waits").isEmpty();
        assertThat(gateway.command("routes", "retry-now", "apps").exit()).isZero();
        onCall.waitsForEnd(Duration.ofSeconds(30));
        assertThat(onCall.subjects("delivery-failing")).hasSize(1);
        assertThat(onCall.resolved()).containsExactly("delivery-failing");
    }

    @Test
    void anOutageCountsOnlyLiveOrdersAndNamesTheNewest() throws Exception {
        gateway.receiver().respond("/orders", 502);
        for (String order : List.of("A", "B", "C")) {
            pay(order);
        }
        gateway.stripe("shop", gateway.payment("T", 100).replaceFirst("\\{", "{\"livemode\":false,"));
        pass(5);

        assertThat(gateway.column("SELECT biz_id FROM async_task")).contains("T");
        assertThat(sent("alerts")).singleElement().satisfies(alert -> {
            assertThat(alert.at("/incident/count").asInt()).isEqualTo(3);
            assertThat(alert.at("/incident/newestOrder").asText()).isEqualTo("C");
        });
    }

    @Test
    void aShopIsNotDownWhileItsOtherRouteSucceeds() throws Exception {
        gateway.reload("""
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
              - { name: app, provider: stripe, secrets: [SECRET], route: apps }
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" } }
              apps: { handler: { kind: http, url: "RECEIVER/apps" } }
            """ + OnCall.CONFIG);
        var onCall = new OnCall(gateway);
        gateway.receiver().respond("/orders", 502);
        for (int i = 0; i < 12; i++) {
            pay("A" + i);
            gateway.stripe("app", gateway.payment("B" + i, 700));
            onCall.waits(Duration.ofSeconds(15));
        }

        JsonNode alert = onCall.first("route-failing");
        assertThat(alert.path("problem").asText()).isEqualTo("shop-refuses");
        assertThat(alert.at("/incident/title").asText()).startsWith("Orders have not reached 127.0.0.1:");
        assertThat(alert.at("/facts/succeeding").asText()).isEqualTo("apps");
    }

    @Test
    void anOpenDiscrepancyDoesNotSilenceThoseOfAnotherRoute() throws Exception {
        gateway.reload("""
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
              - { name: app, provider: stripe, secrets: [SECRET], route: apps, account: shop }
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" } }
              apps: { handler: { kind: http, url: "RECEIVER/apps" } }
            """ + OnCall.CONFIG);
        for (String path : List.of("/orders", "/apps")) {
            gateway.receiver().respond(path, _ -> StubReceiver.Reply.json("{\"success\":false}"));
        }
        gateway.stripe("app", gateway.payment("old", 700));
        pass(3);
        pay("A1");
        pay("A2");
        pass(3);

        List<JsonNode> told = gateway.receiver().requests("/alerts").stream()
                .flatMap(message -> message.json().path("alerts").valueStream())
                .toList();
        assertThat(told).map(alert -> alert.path("subject").asText()).containsExactly("reconcile", "reconcile");
        assertThat(told.getLast().at("/incident/title").asText())
                .startsWith("Decision needed for orders: a successful response may report an error")
                .endsWith("(2 orders, EUR 90.00)");
        assertThat(told.getLast().at("/incident/newestOrder").asText()).isEqualTo("A2");
        assertThat(told.getLast().path("text").asText())
                .startsWith("Open discrepancy 2 in the console and decide it. ");
        for (String page : List.of("/", "/alerts")) {
            assertThat(gateway.get(page).body())
                    .contains(
                            "Decision needed for orders: a successful response may report an error",
                            "Decision needed for apps: a successful response may report an error");
        }
    }

    @Test
    void failedTasksAreOneItemWithTheirMoney() throws Exception {
        gateway.receiver().respond("/orders", 400);
        pay("A");
        pay("B");
        gateway.receiver().respond("/orders", 204);
        gateway.advance(Duration.ofSeconds(1));
        pay("C");
        pass(1);

        assertThat(gateway.get("/api/v1/alerts").body()).contains("task-failed", "failed-task-ratio");
        assertThat(gateway.get("/").body())
                .containsOnlyOnce("/alerts/runbooks/")
                .containsOnlyOnce("<strong>Decision needed for orders: failed deliveries (2 orders, EUR 90.00)")
                .contains("Newest order: B")
                .doesNotContain("Failed deliveries: 2");
        assertThat(sent("alerts"))
                .anySatisfy(alert -> assertThat(alert.path("text").asText()).contains("未投递金额：EUR 90.00"));
    }

    @ParameterizedTest
    @CsvSource({"400", "500"})
    void aRetryIsNoSignOfAFailingReceiver(int status) throws Exception {
        gateway.receiver()
                .respond(
                        "/orders",
                        request ->
                                StubReceiver.Reply.of(request.json().toString().contains("pi_A") ? status : 204));
        pay("A");
        assertThat(gateway.command("routes", "show", "orders").out().contains("receiver failing"))
                .isEqualTo(status == 500);
        // The first success makes A due once more.
        pay("B");
        gateway.advance(Duration.ofSeconds(2));
        pay("C");
        assertThat(gateway.get("/").body()).doesNotContain("is failing");

        assertThat(gateway.command("deliveries", "retry", "A", "--reason", "fixed")
                        .out())
                .contains("pending");

        assertThat(gateway.get("/").body()).doesNotContain("is failing");
        String id =
                gateway.column("SELECT id FROM async_task WHERE biz_id = 'A'").getFirst();
        assertThat(gateway.get("/audit?object=delivery:" + id).body()).contains("/tasks/" + id);
    }

    @Test
    void oneFailingOrderNotifiesOnceAndHidesNoOutage() throws Exception {
        gateway.reload(
                CONFIG.replace("breaker: { calls: 3, open: 30m, open-max: 30m }", "retry: { schedule: four-days }"));
        gateway.receiver()
                .respond(
                        "/orders",
                        request -> StubReceiver.Reply.of(request.body().contains("pi_A") ? 500 : 204));
        pay("A");
        for (String order : List.of("B", "C", "D")) {
            pay(order);
            pass(3);
        }
        assertThat(sent("alerts"))
                .extracting(alert -> alert.path("kind").asText())
                .containsExactly("delivery-failing");
        assertThat(sent("resolved")).isEmpty();

        gateway.receiver().respond("/orders", 500);
        pay("E");
        pass(2);
        assertThat(sent("alerts"))
                .extracting(alert -> alert.path("kind").asText())
                .containsExactly("delivery-failing", "route-failing");
    }

    @ParameterizedTest
    @CsvSource({"401, 1, login", "404, 6, does not know the path"})
    void errorsThatComeWithStatus200AreOneIncidentThatNamesThem(int code, int payments, String cause) throws Exception {
        gateway.receiver()
                .respond("/orders", _ -> StubReceiver.Reply.json("{\"msg\":\"private\",\"code\":" + code + "}"));
        for (int i = 0; i < payments; i++) {
            pay("A" + i);
        }
        pass(6);

        assertThat(sent("alerts")).singleElement().satisfies(alert -> {
            assertThat(alert.path("kind").asText()).isEqualTo("route-failing");
            assertThat(alert.toString()).contains("error " + code, cause).doesNotContain("private");
        });
        assertThat(gateway.get("/alerts").body()).contains("error " + code);
    }

    /** So it is on a node whose backlog another node has delivered. */
    @Test
    void aBreakerThatLacksDeliveriesForItsProbesDoesNotCallAWorkingShopDown() throws Exception {
        gateway.reload(CONFIG.replace("calls: 3,", "calls: 3, window: 5m, percent: 50,"));
        gateway.receiver().respond("/orders", 503);
        pay("A");
        pass(4);
        assertThat(gateway.get("/api/v1/alerts").body()).contains("receiver-away");

        gateway.receiver().respond("/orders", 204);
        gateway.post("/api/v1/lanes/orders/retry-now", "{}");
        pass(10);
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("receiver-away");
        assertThat(sent("alerts")).hasSize(1);
        assertThat(sent("resolved")).hasSize(1);

        gateway.receiver().respond("/orders", 503);
        for (String order : List.of("D", "E", "F")) {
            pay(order);
        }
        pass(4);
        assertThat(gateway.get("/api/v1/alerts").body()).contains("receiver-away");
    }

    @Test
    void anOutageIsOneIncidentWithItsMoneyAndRetryNowEndsIt() throws Exception {
        gateway.receiver().respond("/orders", 500);
        for (String order : List.of("A", "B", "C", "D")) {
            pay(order);
        }
        pass(4);
        gateway.reload(CONFIG.replace("language: zh", "language: zh\n  remind: 5h"))
                .runUntilIdle();
        assertThat(gateway.get("/api/v1/alerts").body()).contains("receiver-away", "\"cause\":\"route-failing\"");
        assertThat(gateway.get("/alerts").body())
                .contains(
                        "Undelivered: EUR 180.00",
                        "href=\"/alerts/runbooks/route-failing\"",
                        "Evidence: ",
                        "Sent to: ops at")
                .doesNotContain("runbooks/receiver-away", "biz_id=");
        assertThat(gateway.get("/").body())
                .containsOnlyOnce("Deliveries on route orders keep failing")
                .containsOnlyOnce("/alerts/runbooks/")
                .containsPattern("127.0.0.1:\\d+ is down \\(4 orders, EUR 180.00\\)")
                .contains("Cause: HTTP 500", "Pending: 4. Failed: 0.");
        assertThat(gateway.command("routes", "list").out()).contains("circuit breaker open", "HTTP 500");
        assertThat(gateway.get("/nodes").body()).contains("Clock skew", "ms on average");
        assertThat(sent("alerts").getFirst().path("text").asText()).startsWith("接收方 127.0.0.1:");

        assertThat(gateway.get("/lanes").body())
                .containsPattern("http://127.0.0.1:\\d+/orders")
                .doesNotContain("tallygate:confirm");

        gateway.receiver().respond("/orders", 204);
        assertThat(gateway.post("/api/v1/lanes/orders/retry-now", "{}").status())
                .isEqualTo(200);
        gateway.advance(Duration.ofSeconds(3));
        assertThat(gateway.receiver().orders("/orders"))
                .as("long before the breaker's own probe")
                .hasSize(4);
        pass(2);
        assertThat(gateway.get("/api/v1/alerts").body()).contains("work-delay", "\"cause\":\"route-failing\"");

        assertThat(sent("alerts")).singleElement().satisfies(alert -> {
            assertThat(alert.path("kind").asText()).isEqualTo("route-failing");
            assertThat(alert.path("text").asText()).contains("持续失败", "EUR 180.00");
            assertThat(alert.path("runbook").asText())
                    .isEqualTo("https://console.example/alerts/runbooks/route-failing");
        });
        pass(4);
        assertThat(gateway.get("/alerts").body())
                .containsPattern(
                        "(?s)Ended incidents.*is down \\(waiting at one time: 4 orders, EUR 180.00\\).*Cause: HTTP"
                                + " 500.*Sent to: ops at");
        assertThat(gateway.get("/lanes/orders").body())
                .contains("is down (waiting at one time: 4 orders, EUR 180.00)", "/alerts#incident-");
        assertThat(gateway.get("/api/v1/lanes/orders/history").json().path("marks"))
                .hasSize(1);
        assertThat(gateway.get("/api/v1/incidents").json().path("items"))
                .singleElement()
                .satisfies(incident -> {
                    assertThat(incident.path("kind").asText()).isEqualTo("not-delivered");
                    assertThat(incident.path("cause").asText()).isEqualTo("http-500");
                    assertThat(incident.path("count").asInt()).isEqualTo(4);
                    assertThat(incident.path("money").asText()).isEqualTo("180.00 EUR");
                    assertThat(Duration.between(
                                    Instant.parse(incident.path("since").asText()),
                                    Instant.parse(incident.path("until").asText())))
                            .isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5));
                });
        assertThat(sent("resolved")).hasSize(1);
    }

    @Test
    void theConsoleTheApiAndTheCommandGiveOneStatusAfterAnOutage() throws Exception {
        gateway.receiver().respond("/orders", 503);
        for (String order : List.of("A", "B", "C", "D")) {
            pay(order);
        }
        pass(1);
        gateway.receiver().respond("/orders", 204);
        gateway.post("/api/v1/lanes/orders/retry-now", "{}");
        pass(1);

        assertThat(gateway.get("/lanes").body()).contains("throttled");
        assertThat(gateway.command("routes", "list").out())
                .containsPattern("orders +active \\(throttled\\)")
                .doesNotContain("tallygate:confirm");
        assertThat(gateway.get("/api/v1/lanes").body()).contains("\"status\":\"throttled\"", "tallygate:confirm");
    }

    @Test
    void theOverviewCountsAttemptsThatWillBeRetried() throws Exception {
        pay("A");
        gateway.receiver().respond("/orders", 500);
        pay("B");
        pass(1);

        assertThat(gateway.get("/").body()).containsPattern("Failure rate <strong>[5-9]\\d\\.\\d%<");
    }

    @Test
    void theOverviewShowsFailureRateAndDelayOfTheLastTenMinutes() throws Exception {
        gateway.receiver().respond("/orders", 400);
        pay("A");
        gateway.receiver().respond("/orders", 204);
        for (String order : List.of("B", "C", "D")) {
            pay(order);
        }
        pass(1);
        assertThat(gateway.get("/").body())
                .contains("Failure rate <strong>25.0%<", "3 delivered, 1 failed")
                .containsPattern("Mean delay <strong>[\\d,]+ ms<");

        pass(10);
        assertThat(gateway.get("/").body()).contains("Failure rate <strong>–<", "Mean delay <strong>–<");
    }
}
