package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One cause sends one message on two nodes, and only its end sends the resolution. */
@Tag("slow")
class OneMessageFlowTest {
    private static final String CONFIG = """
        endpoints:
          - { name: one, provider: stripe, secrets: [SECRET], route: one }
          - { name: two, provider: stripe, secrets: [SECRET], route: two }
          - { name: carts, provider: stripe, secrets: [SECRET], route: checkout }
        routes:
          one: { handler: { kind: http, url: "RECEIVER/orders/one" }, retry: { schedule: four-days } }
          two: { handler: { kind: http, url: "RECEIVER/orders/two" }, retry: { schedule: four-days } }
          checkout: { handler: { kind: saga, saga: checkout } }
        sagas:
          report-at: %s
          participants: { store: { url: "RECEIVER" } }
          definitions:
            checkout:
              steps:
                - { name: stock, participant: store, action: /freeze, compensation: /unfreeze }
                - { name: coupon, participant: store, action: /use, compensation: /unuse }
                - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: USD } }
                - { name: ship, participant: store, action: /ship, pivot: true }
        alerts: { channels: [{ name: ops, kind: webhook, url: "RECEIVER/alerts" }] }
        """.formatted(SteppedGateway.reportInTwelveHours());

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        gateway.addNode();
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void pay(String endpoint, String order) throws Exception {
        gateway.stripe(endpoint, gateway.payment(order, 5000));
        gateway.runUntilIdle();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds / 10; i++) {
            gateway.pass(Duration.ofSeconds(10));
            gateway.runDueJobs();
        }
    }

    private List<JsonNode> sent(String list) {
        return gateway.receiver().requests("/alerts").stream()
                .flatMap(message -> message.json().path(list).valueStream())
                .toList();
    }

    private List<String> kinds(String list) {
        return sent(list).stream().map(alert -> alert.path("kind").asText()).toList();
    }

    @Test
    void aShopThatRefusesEveryOrderIsOneMessageThatNamesTheFirstOrder() throws Exception {
        gateway.receiver().respond("/orders", 400);
        for (int i = 1; i <= 6; i++) {
            pay("one", "A-" + i);
            pass(i == 1 ? 10 : 40);
        }
        gateway.restart().restart();
        pass(180);

        assertThat(kinds("alerts")).containsExactly("failed-task-ratio");
        assertThat(sent("alerts").toString()).contains("\"A-1\"");
        assertThat(sent("resolved")).isEmpty();

        gateway.receiver().respond("/orders", 204);
        for (int i = 1; i <= 6; i++) {
            gateway.command("deliveries", "retry", "A-" + i, "--reason", "fixed");
        }
        pass(340);
        assertThat(kinds("resolved")).containsExactly("failed-task-ratio");
    }

    @Test
    void theMessageAboutOneReceiverNamesTheMoneyOfAllItsRoutes() throws Exception {
        gateway.receiver().respond("/orders", 403);
        pay("one", "A-1");
        gateway.stripe("two", gateway.payment("B-1", 700));
        gateway.runUntilIdle();
        pass(180);

        assertThat(sent("alerts"))
                .singleElement()
                .satisfies(
                        alert -> assertThat(alert.path("text").asText()).contains("Orders affected: 2.", "USD 57.00"));
    }

    @Test
    void routesToOneReceiverAreOneIncidentUntilTheLastHasRecovered() throws Exception {
        gateway.receiver().respond("/orders", 403);
        pay("one", "A-1");
        pass(40);
        pay("two", "B-1");
        pass(180);
        assertThat(sent("alerts")).singleElement().satisfies(alert -> {
            assertThat(alert.path("subject").asText()).isEqualTo("one");
            assertThat(alert.at("/facts/biz_id").asText()).isEqualTo("A-1");
        });

        gateway.receiver().respond("/orders/one", 204);
        gateway.post("/api/v1/lanes/one/retry-now", "{}");
        gateway.restart();
        pass(180);
        assertThat(gateway.get("/api/v1/tasks?status=pending").json().path("items"))
                .hasSize(1);
        assertThat(sent("resolved")).isEmpty();

        gateway.receiver().respond("/orders/two", 204);
        gateway.post("/api/v1/lanes/two/retry-now", "{}");
        pass(340);
        assertThat(sent("alerts")).hasSize(1);
        assertThat(sent("resolved"))
                .extracting(alert -> alert.path("subject").asText())
                .containsExactly("one");
    }

    @Test
    void aHeldSagaIsOneMessageThroughARestart() throws Exception {
        gateway.receiver().respond("/ship", 409);
        gateway.receiver().respond("/unfreeze", 422);
        gateway.receiver().respond("/unuse", 422);
        gateway.post("/api/v1/sagas", """
            {"saga": "checkout", "key": "C-1", "bizId": "C-1", "payload": {"amountMinor": 5000}}
            """);
        pay("carts", "C-1");
        pass(120);
        gateway.restart().crashAndRestart();
        pass(720);

        assertThat(gateway.get("/api/v1/alerts").body()).contains("saga-dead-letter");
        assertThat(sent("alerts")).singleElement().asString().contains("C-1");
        assertThat(sent("resolved")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRolloutIsToldEarlyOnlyIfANodeRejectsWebhooks(boolean lacksSecret) throws Exception {
        gateway.writeConfig(CONFIG.replace("/orders/two", "/orders/new"));
        SteppedNode other = gateway.addNode();
        for (int minute = 0; minute < 7; minute++) {
            pay("one", "A-" + minute);
            if (lacksSecret) {
                gateway.stripe(other, "one", gateway.payment("A-" + minute, 5000), "whsec_rolled");
            }
            pass(60);
        }
        assertThat(kinds("alerts")).isEqualTo(lacksSecret ? List.of("config-drift") : List.of());

        pass(9 * 60);
        assertThat(kinds("alerts")).containsExactly("config-drift");
        assertThat(sent("alerts").toString().contains("rejects webhooks")).isEqualTo(lacksSecret);
    }
}
