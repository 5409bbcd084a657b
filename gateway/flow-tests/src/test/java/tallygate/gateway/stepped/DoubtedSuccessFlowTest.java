package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.movein.Adyen;
import tallygate.gateway.stepped.movein.Provider;
import tallygate.gateway.task.TaskStatus;

/** A receiver or a participant responds 200 with a body that is unlike its success. */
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

    private static final String ONE_ROUTE = """
        approvals: off
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders", format: %s } } }
        """;
    private static final String PAGE = "<!DOCTYPE html><html><head><title>Sign in</title></head></html>";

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

        assertThat(reported()).containsExactly("orders#2", "plugin#2");
        assertThat(gateway.column("SELECT detail FROM discrepancy WHERE kind = 'success-doubted'"))
                .allMatch(detail -> detail.contains("orders B, C, D") && detail.contains("form JSON code=500."));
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

        assertThat(reported()).containsExactly("order/stock#2");
        assertThat(gateway.column("SELECT detail FROM discrepancy WHERE kind = 'success-doubted' AND biz_id = 'B'"))
                .singleElement()
                .asString()
                .contains("of step order/stock", "form JSON success=false.");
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
        assertThat(reported()).containsExactly("order/ship#1");
    }

    @Test
    void reportsAfterACrashWhatTheDatabaseRefused() throws Exception {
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

        gateway.crashAndRestart();
        RootSql.execute(gateway.database(), "DROP TRIGGER refuse");
        gateway.receiver().respond("/", _ -> Reply.json("{}"));
        pay("B");

        assertThat(reported()).containsExactly("order/ship#1", "orders#1", "plugin#1");
        assertThat(gateway.column("SELECT biz_id FROM discrepancy WHERE kind = 'success-doubted'"))
                .containsOnly("A");
        for (String path : List.of("/orders", "/plugin", "/ship")) {
            assertThat(gateway.receiver().requests(path)).as(path).hasSize(2);
        }
    }

    @Test
    void repeatsADeliveryWhoseDoubtCannotBeStored() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        pay("A");
        RootSql.execute(
                gateway.database(),
                "CREATE TRIGGER refuse BEFORE INSERT ON doubted_response FOR EACH ROW SIGNAL SQLSTATE '45000'");
        gateway.receiver().respond("/orders", _ -> Reply.json("{\"code\":7}"));
        pay("B");
        assertThat(gateway.column("SELECT last_error FROM async_task WHERE biz_id = 'B' AND route = 'orders'"))
                .singleElement()
                .asString()
                .startsWith("the response could not be recorded");

        RootSql.execute(gateway.database(), "DROP TRIGGER refuse");
        gateway.advance(Duration.ofMinutes(5));
        assertThat(reported()).containsExactly("orders#2");
    }

    @Test
    void repeatsNoDeliveryWhoseFirstFormCannotBeStored() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG).runUntilIdle();
        gateway.receiver().respond("/", 200);
        RootSql.execute(
                gateway.database(),
                "CREATE TRIGGER refuse BEFORE INSERT ON response_form FOR EACH ROW SIGNAL SQLSTATE '45000'");
        pay("A");
        RootSql.execute(gateway.database(), "DROP TRIGGER refuse");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().requests("/"))
                .extracting(StubReceiver.Request::target)
                .containsExactlyInAnyOrder("/orders", "/plugin", "/told", "/healthy");
    }

    @Test
    void ofTwoNodesWithDifferentFirstFormsOneIsDoubted() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        SteppedNode other = gateway.addNode();
        gateway.runUntilIdle();
        gateway.receiver()
                .respond(
                        "/orders",
                        request -> Reply.json(request.body().contains("pi_A") ? "{\"code\":0}" : "{\"code\":200}"));

        gateway.stripe("shop", gateway.payment("A", 5000));
        gateway.stripe(other, "shop", gateway.payment("B", 5000), SteppedGateway.SECRET);
        gateway.runUntilIdle().advance(Duration.ofSeconds(5));

        assertThat(reported()).containsExactly("orders#2");
        assertThat(gateway.receiver().requests("/orders")).hasSize(2);
    }

    @Test
    void neverDoubtsAPlainSuccessATestEventOrAnEventWithoutMoney() throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], route: plugin }
              - { name: sandbox, provider: stripe, secrets: [SECRET], route: plugin, environment: test }
            routes: { plugin: { handler: { kind: http, url: "RECEIVER/plugin", format: original } } }
            """);
        gateway.receiver().respond("/", _ -> Reply.json("ignored"));
        gateway.stripe(
                "shop", "{\"id\":\"e1\",\"type\":\"customer.created\",\"data\":{\"object\":{\"id\":\"cus_1\"}}}");
        gateway.stripe("sandbox", gateway.payment("T", 100).replaceFirst("\\{", "{\"livemode\":false,"));
        gateway.runUntilIdle();
        gateway.receiver().respond("/", _ -> Reply.json("{\"code\":0}"));
        pay("A");
        gateway.receiver().respond("/", _ -> Reply.json("OK"));
        pay("B");

        assertThat(gateway.receiver().requests("/")).hasSize(4);
        assertThat(reported()).isEmpty();
    }

    @Test
    void aChangedUrlKeepsItsFormsAndAnEarlierVersionsReportDecidesNothing() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        pay("A");
        gateway.execute("""
            INSERT INTO discrepancy (kind, source, reference, statement, status, resolved_by)
            VALUES ('success-doubted', 'shop', 'orders', 'delivery', 2, 'ann')
            """);
        gateway.reload(CONFIG.replace("RECEIVER/orders", "RECEIVER/login"));
        gateway.receiver().respond("/login", _ -> Reply.json("Please sign in"));
        pay("B");

        assertThat(reported()).containsExactly("orders", "orders#2");
    }

    @Test
    void aCompensationHasFormsOfItsOwn() throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes:
              orders: { events: ["effect:paid"], handler: { kind: saga, saga: order } }
            sagas:
              participants: { shop: { url: "RECEIVER/" } }
              definitions:
                order:
                  steps:
                    - { name: stock, participant: shop, action: /stock, compensation: /undo }
                    - { name: ship, participant: shop, action: /ship, pivot: true }
            """);
        gateway.receiver().respond("/stock", _ -> Reply.json("{\"code\":0}"));
        gateway.receiver().respond("/ship", 409);
        gateway.receiver().respond("/undo", _ -> Reply.json("{\"code\":200}"));
        pay("A");
        assertThat(reported()).isEmpty();

        gateway.receiver().respond("/undo", _ -> Reply.json("{\"status\":\"locked\"}"));
        pay("B");
        assertThat(reported()).containsExactly("order/stock/compensation#2");
    }

    @Test
    void aLoginPageIsRetriedUnlessTheRouteAcceptsPages() throws Exception {
        gateway = new SteppedGateway(
                folder, CONFIG.replace("/healthy\"", "/healthy\", success-when: { html-page: accept }"));
        gateway.receiver().respond("/", _ -> Reply.json(PAGE));

        pay("A");

        assertThat(deliveredRoutes()).containsExactly("healthy");
        gateway.receiver().respond("/", 200);
        gateway.advance(Duration.ofMinutes(1));
        assertThat(deliveredRoutes()).containsExactly("healthy", "orders", "plugin", "told");
        assertThat(reported()).isEmpty();
    }

    @Test
    void aRouteWithoutARetrySettingOutlastsAWeekend() throws Exception {
        gateway = new SteppedGateway(folder, ONE_ROUTE.formatted("envelope"));
        gateway.receiver().respond("/", 500);
        pay("A");
        for (int hours = 0; hours < 72; hours += 6) {
            gateway.advance(Duration.ofHours(6));
        }

        gateway.receiver().respond("/", 200);
        gateway.advance(Duration.ofHours(15));

        assertThat(deliveredRoutes()).containsExactly("orders");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        envelope | JSON code=1002003001 | {"code":1002003001}
        original | text "done"          | done
        envelope | HTML                 | <!DOCTYPE html><title>Thanks</title>
        original | HTML                 | <!DOCTYPE html><title>Thanks</title>
        """)
    void aFormThatAnEarlierVersionLearntIsAskedAboutOnceAndNotRetried(String format, String form, String body)
            throws Exception {
        gateway = new SteppedGateway(folder, ONE_ROUTE.formatted(format));
        pay("A");
        gateway.stopNode();
        gateway.execute("UPDATE response_form SET form = '" + form + "' WHERE is_first AND verdict = 1");
        gateway.addNode();
        SteppedNode other = gateway.addNode();
        gateway.receiver().respond("/", _ -> Reply.json(body));

        pay("B");
        gateway.stripe(other, "shop", gateway.payment("C", 5000), SteppedGateway.SECRET);
        gateway.runUntilIdle().advance(Duration.ofSeconds(5));

        assertThat(gateway.column("SELECT detail FROM discrepancy"))
                .singleElement()
                .asString()
                .contains("orders A, B, C");
        answer("success");
        pay("D");
        gateway.restart();
        pay("E");
        assertThat(gateway.number("SELECT COUNT(*) FROM discrepancy WHERE resolved_by = ''"))
                .isZero();
        assertThat(gateway.receiver().requests("/")).hasSize(5);
    }

    @Test
    void anUnknownFirstResponseIsDoubtedAndItsPaymentsCanBeSentAgain() throws Exception {
        gateway = new SteppedGateway(folder, ONE_ROUTE.formatted("envelope"));
        gateway.receiver().respond("/", _ -> Reply.json("{\"code\":1002003001}"));
        pay("A");
        pay("B");
        assertThat(reported()).containsExactly("orders#1");

        gateway.receiver().respond("/", _ -> Reply.json("{\"code\":0}"));
        answer("failure", "--resend");
        pay("C");

        assertThat(gateway.receiver().requests("/")).hasSize(5);
        assertThat(reported()).containsExactly("orders#1");
    }

    /** WooCommerce refuses a signature with 204. */
    @ParameterizedTest
    @CsvSource({"orders, false, 0", "orders, true, 2", "?wc-api=wc_stripe, true, 1"})
    void a204ThatAForgeryGetsTooCountsOnlyWhereItMayHaveBeenTheSuccess(String path, boolean hasLearnt, int delivered)
            throws Exception {
        gateway = new SteppedGateway(folder, ONE_ROUTE.formatted("original").replace("/orders", "/" + path));
        if (hasLearnt) {
            pay("A");
            gateway.restart();
        }
        gateway.receiver().respond("/", 204);

        pay("B");

        assertThat(deliveredRoutes()).hasSize(delivered);
    }

    /** FastAdmin's success is 1, and its failure 0. */
    @Test
    void aWellKnownCodeIsDoubtedWhileTheFirstFormMayBeTheSuccess() throws Exception {
        gateway = new SteppedGateway(folder, ONE_ROUTE.formatted("envelope"));
        gateway.receiver().respond("/", _ -> Reply.json("{\"code\":1}"));
        pay("A");
        gateway.receiver().respond("/", _ -> Reply.json("{\"code\":0}"));
        pay("B");
        assertThat(reported()).containsExactly("orders#1", "orders#2");

        answer("first-failure");

        assertThat(gateway.column("SELECT verdict FROM response_form ORDER BY number"))
                .containsExactly("2", "1");
    }

    @ParameterizedTest
    @CsvSource({"original, 0", "envelope, 1"})
    void theProvidersOwnSuccessIsKnownOnlyToAnUnchangedShop(String format, int doubts) throws Exception {
        var adyen = new Adyen(Adyen.Capture.AUTOMATIC);
        String keys = "adyen, capture: automatic, secrets: ['%s']"
                .formatted(adyen.keys().get("secrets"));
        gateway = new SteppedGateway(folder, ONE_ROUTE.formatted(format).replace("stripe, secrets: [SECRET]", keys));
        gateway.receiver().respond("/", _ -> Reply.json("[accepted]"));

        for (Provider.Webhook webhook : adyen.pay(new Provider.Order(1, 5000, gateway.now()), gateway.now())) {
            gateway.webhook("/callbacks/shop", webhook.headers(), webhook.body().getBytes(StandardCharsets.UTF_8));
        }
        gateway.runUntilIdle().advance(Duration.ofSeconds(5));

        assertThat(deliveredRoutes()).containsExactly("orders");
        assertThat(reported()).hasSize(doubts);
    }

    /** Answers the newest discrepancy. */
    private void answer(String... words) throws Exception {
        var command = new ArrayList<>(List.of("reconcile", "answer", "--reason", "looked it up"));
        command.add(Long.toString(gateway.number("SELECT MAX(id) FROM discrepancy")));
        command.addAll(List.of(words));
        var result = gateway.command(command.toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
        gateway.advance(Duration.ofSeconds(15));
    }

    private List<String> deliveredRoutes() throws Exception {
        return gateway.column(
                "SELECT route FROM async_task WHERE status = " + TaskStatus.SUCCESS.code() + " ORDER BY 1");
    }

    private void pay(String order) throws Exception {
        assertThat(gateway.stripe("shop", gateway.payment(order, 5000))).isEqualTo(200);
        gateway.runUntilIdle().advance(Duration.ofSeconds(5));
    }

    private List<String> reported() throws Exception {
        return gateway.column(
                "SELECT CONVERT(reference USING utf8mb4) FROM discrepancy WHERE kind = 'success-doubted' ORDER BY 1");
    }
}
