package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code tallygate status} and the alert channel say what is wrong, and nothing else. */
@Tag("slow")
@Tag("mysql")
class StatusFlowTest {
    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            alerts: { channels: [{ name: ops, kind: webhook, url: "RECEIVER/alerts", severity: warning }] }
            """);
        pass(1);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void pass(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            gateway.advance(Duration.ofMinutes(1));
        }
    }

    private List<String> sent(String list) {
        return gateway.receiver().requests("/alerts").stream()
                .flatMap(message -> message.json().path(list).valueStream())
                .map(alert ->
                        alert.path("kind").asText() + ": " + alert.path("text").asText())
                .toList();
    }

    @Test
    void anOutageIsOneProblemUntilTheShopIsBack() throws Exception {
        var well = gateway.command("status");
        assertThat(well.out()).contains("All is well.", "Nodes: ", "No delivery waits.");
        assertThat(well.exit()).isZero();

        gateway.receiver().respond("/orders", 502);
        gateway.stripe("shop", gateway.payment("A", 4500));
        pass(3);
        var down = gateway.command("status");
        assertThat(down.out()).contains("Open problems: 1", "is down (1 order", "Waiting on route orders");
        assertThat(down.exit()).isOne();
        assertThat(gateway.command("status", "--json").out()).contains("\"well\":false", "\"kind\":\"not-delivered\"");

        gateway.receiver().respond("/orders", 204);
        gateway.command("routes", "retry-now", "orders");
        pass(1);
        assertThat(gateway.command("status").exit()).isZero();
    }

    @Test
    void anOpenProblemCountsTheOrdersThatStillWait() throws Exception {
        gateway.receiver().respond("/orders", 502);
        gateway.stripe("shop", gateway.payment("A", 4500));
        gateway.stripe("shop", gateway.payment("B", 1000));
        pass(3);
        assertThat(gateway.command("status").out()).contains("(2 orders");

        String task =
                gateway.column("SELECT id FROM async_task WHERE biz_id = 'B'").getFirst();
        assertThat(gateway.command("deliveries", "resolve", task, "--reason", "booked by hand")
                        .exit())
                .isZero();
        pass(2);

        assertThat(gateway.command("status").out()).contains("(1 order", "45.00");
    }

    @Test
    void noNodeIsSilentBecauseTheDatabasesClockHasJumpedAhead() throws Exception {
        pass(2);
        gateway.execute(
                "INSERT INTO node_run (id, host, started_at, seen_at) SELECT 7, 'other', started_at, seen_at FROM"
                        + " node_run");
        pass(1);

        gateway.execute(
                "UPDATE node_run SET started_at = started_at - INTERVAL 7 MINUTE, seen_at = seen_at - INTERVAL 7"
                        + " MINUTE");
        pass(1);

        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("node-down");
        pass(3);
        assertThat(sent("alerts"))
                .as("unless it stays silent")
                .singleElement()
                .asString()
                .contains("node-down");
    }

    @Test
    void aSilentNodeIsToldUntilAnotherTakesItsPlace() throws Exception {
        pass(2);
        gateway.execute(
                "INSERT INTO node_run (id, host, started_at, seen_at) SELECT 7, 'frozen', started_at, seen_at FROM"
                        + " node_run");
        pass(1);
        assertThat(sent("alerts")).isEmpty();
        pass(2);
        assertThat(sent("alerts")).singleElement().asString().contains("node-down", "host frozen has been silent");
        assertThat(gateway.command("status").out()).contains("node-down");

        gateway.restart();
        pass(4);
        assertThat(sent("resolved")).as("after a restart of the other node").isEmpty();

        gateway.execute(
                "INSERT INTO node_run (id, host, started_at, seen_at) SELECT 8, 'new', MAX(seen_at), MAX(seen_at) FROM"
                        + " node_run");
        pass(1);
        assertThat(sent("resolved")).hasSize(1);
        assertThat(sent("alerts")).hasSize(1);
    }

    @Test
    void aPauseIsNotBlamedOnTheReceiver() throws Exception {
        gateway.command("routes", "pause", "orders", "--reason", "maintenance");
        pass(1);
        for (String order : List.of("A", "B", "C")) {
            gateway.stripe("shop", gateway.payment(order, 4500));
        }
        pass(7);
        gateway.command("routes", "resume", "orders", "--reason", "done");
        pass(8);

        assertThat(gateway.receiver().requests("/orders")).hasSize(3);
        assertThat(sent("alerts"))
                .singleElement()
                .asString()
                .contains("because it was paused")
                .doesNotContain("slow");
        assertThat(sent("resolved")).hasSize(1);
    }

    @Test
    void aRejectedPaymentIsAProblemBeforeItsAlert() throws Exception {
        gateway.stripe("shop", gateway.payment("GOOD", 100));
        gateway.webhook(
                "/callbacks/shop",
                Map.of("Stripe-Signature", "t=" + gateway.now().getEpochSecond() + ",v1=" + "0".repeat(64)),
                gateway.payment("A", 4500).getBytes(StandardCharsets.UTF_8));
        pass(1);

        var status = gateway.command("status");
        assertThat(status.out()).contains("Rejected payments or refunds are still missing");
        assertThat(status.exit()).isOne();
    }
}
