package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.mysql.RootSql;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** A receiver or a participant responds 200 with a body that suggests an error. */
@Tag("slow")
class DoubtedSuccessFlowTest {
    private static final String CONFIG = """
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [plugin, told, healthy] }
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" } }
          plugin: { handler: { kind: http, url: "RECEIVER/plugin", format: original } }
          told: { handler: { kind: http, url: "RECEIVER/told", success-when: { status: 200 } } }
          healthy: { handler: { kind: http, url: "RECEIVER/healthy" } }
        """;

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void reportsTheRouteOnceAndRepeatsNoDelivery() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        gateway.receiver().respond("/", _ -> Reply.json("{\"code\":0,\"msg\":\"ok\"}"));
        pay("A");
        assertThat(reported()).isEmpty();

        for (String path : List.of("/orders", "/plugin", "/told")) {
            gateway.receiver().respond(path, _ -> Reply.json("{\"code\":500}"));
        }
        pay("B");
        pay("C");
        gateway.restart();
        pay("D");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(reported()).containsExactly("orders", "plugin");
        assertThat(gateway.column("SELECT detail FROM discrepancy WHERE kind = 'success-doubted'"))
                .allMatch(detail -> detail.contains("order D") && detail.contains("an error: code 500."));
        for (String path : List.of("/orders", "/plugin", "/told", "/healthy")) {
            assertThat(gateway.receiver().requests(path)).as(path).hasSize(4);
        }
    }

    @Test
    void reportsAStepOnceAndCompletesItsSagas() throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes:
              orders: { events: ["effect:paid"], handler: { kind: saga, saga: order } }
            sagas:
              participants:
                shop: { url: "RECEIVER/" }
                told: { url: "RECEIVER/", success-when: { status: 200 } }
              definitions:
                order:
                  steps:
                    - { name: stock, participant: shop, action: /stock, compensation: /stock/undo }
                    - { name: coupon, participant: told, action: /coupon, compensation: /coupon/undo }
                    - { name: ship, participant: shop, action: /ship, pivot: true }
            """);
        gateway.receiver().respond("/", _ -> Reply.json("{\"coupon\":{\"code\":500}}"));
        pay("A");
        assertThat(reported()).isEmpty();

        for (String path : List.of("/stock", "/coupon")) {
            gateway.receiver().respond(path, _ -> Reply.json("{\"success\":false}"));
        }
        pay("B");
        pay("C");

        assertThat(reported()).containsExactly("order/stock");
        assertThat(gateway.column("SELECT detail FROM discrepancy WHERE kind = 'success-doubted' AND biz_id = 'B'"))
                .singleElement()
                .asString()
                .contains("of step stock", "an error: success false.");
        assertThat(gateway.receiver().requests("/stock")).hasSize(3);
        assertThat(gateway.receiver().requests("/ship")).hasSize(3);
    }

    @Test
    void reportsAResultFromTheStatusPath() throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes:
              orders: { events: ["effect:paid"], handler: { kind: saga, saga: order } }
            sagas:
              participants: { shop: { url: "RECEIVER/" } }
              definitions:
                order: { steps: [{ name: ship, participant: shop, action: /ship, status: /state, pivot: true }] }
            """);
        gateway.receiver().respond("/ship", _ -> Reply.json("not JSON"));
        gateway.receiver().respond("/state", _ -> Reply.json("{\"state\":\"done\",\"result\":{\"success\":false}}"));
        pay("A");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().requests("/state")).hasSize(1);
        assertThat(reported()).containsExactly("order/ship");
    }

    @Test
    void reportsAtTheNextResponseWhatTheDatabaseRefused() throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [plugin, saga] }
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" } }
              plugin: { handler: { kind: http, url: "RECEIVER/plugin", format: original } }
              saga: { events: ["effect:paid"], handler: { kind: saga, saga: order } }
            sagas:
              participants: { shop: { url: "RECEIVER/" } }
              definitions:
                order: { steps: [{ name: ship, participant: shop, action: /ship, pivot: true }] }
            """);
        RootSql.execute(
                gateway.database(),
                "CREATE TRIGGER refuse BEFORE INSERT ON discrepancy FOR EACH ROW SIGNAL SQLSTATE '45000'");
        gateway.receiver().respond("/", _ -> Reply.json("{\"success\":false}"));
        pay("A");
        assertThat(reported()).isEmpty();

        RootSql.execute(gateway.database(), "DROP TRIGGER refuse");
        gateway.receiver().respond("/", _ -> Reply.json("{}"));
        pay("B");

        assertThat(reported()).containsExactly("order/ship", "orders", "plugin");
        assertThat(gateway.column("SELECT biz_id FROM discrepancy WHERE kind = 'success-doubted'"))
                .containsOnly("A");
        for (String path : List.of("/orders", "/plugin", "/ship")) {
            assertThat(gateway.receiver().requests(path)).as(path).hasSize(2);
        }
    }

    private void pay(String order) throws Exception {
        assertThat(gateway.stripe("shop", gateway.payment(order, 5000))).isEqualTo(200);
        gateway.runUntilIdle();
    }

    private List<String> reported() throws Exception {
        return gateway.column(
                "SELECT CONVERT(reference USING utf8mb4) FROM discrepancy WHERE kind = 'success-doubted' ORDER BY 1");
    }
}
