package tallygate.gateway.admin.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.database.ServerReads;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.identity.Role;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.stepped.SteppedGateway;

/** What an operator sees of the sagas that payments start, and how they repair them. */
@Tag("slow")
@Tag("mysql")
class SagaPagesTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { events: ["effect:paid"], handler: { kind: saga, saga: fulfil } } }
        sagas:
          participants: { shop: { url: "RECEIVER" } }
          definitions:
            fulfil:
              steps:
                - { name: stock, participant: shop, action: /stock, compensation: /undo/stock }
                - { name: coupon, participant: shop, action: /coupon, compensation: /undo/coupon }
                - { name: ship, participant: shop, action: /ship, pivot: true }
                - { name: mail, participant: shop, action: /mail }
        """;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SteppedGateway gateway;
    private AdminRig console;
    private Browser operator;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        console = new AdminRig("", gateway.database());
        operator = console.signIn("lin", Role.OPERATOR);
    }

    @AfterEach
    void stop() throws Exception {
        console.close();
        gateway.close();
    }

    private void pay(String... orders) throws Exception {
        for (String order : orders) {
            gateway.stripe("shop", gateway.payment(order, 5000));
        }
        gateway.advance(MINUTE);
    }

    private String page(String address) {
        var reply = operator.get(address);
        assertThat(reply.status()).as(address).isEqualTo(200);
        return AdminRig.body(reply);
    }

    private String ofOrder(String order, String pointer) {
        return gateway.get("/api/v1/order?orderId=" + order).json().at(pointer).asText();
    }

    private String sagaPage(String order) {
        return "/sagas/" + ofOrder(order, "/sagas/0/sagaId");
    }

    private String press(String page, String button) {
        String notice = operator.press(operator.form(page, button));
        gateway.advance(Duration.ofSeconds(5));
        return notice;
    }

    @Test
    void deadLettersShowTheirOrderAndAreSkippedOrRetriedTogether() throws Exception {
        gateway.receiver().respond("/ship", 409);
        gateway.receiver().respond("/undo", 500);
        pay("A", "B", "C");
        gateway.advance(Duration.ofMinutes(10)).advance(Duration.ofMinutes(10));
        assertThat(page("/dead-letters")).contains("/order?orderId=A", "Skip…", "Retry these 6");
        assertThat(page("/discrepancies/" + ofOrder("A", "/discrepancies/0/id")))
                .contains("Retry or skip its dead letters")
                .doesNotContain("/rerun");
        Browser viewer = console.signIn("vera", Role.VIEWER);
        assertThat(AdminRig.body(viewer.get(sagaPage("A")))).doesNotContain("/retry", "/skip");
        assertThat(page(sagaPage("A"))).containsPattern("Step coupon could not be undone: [^<]*HTTP 500");
        assertThat(viewer.post("/dead-letters/retry", Map.of()).status()).isEqualTo(403);

        gateway.receiver().respond("/undo", 200);
        int calls = gateway.receiver().requests("/undo").size();
        Browser.Form outdated = operator.form(sagaPage("A"), "Retry now");
        assertThat(press(sagaPage("A"), "Retry now")).contains("Another attempt is queued");
        assertThat(ofOrder("A", "/sagas/0/status")).isEqualTo("compensated");
        assertThat(operator.press(outdated)).isNotEmpty().doesNotContain("Another attempt is queued");
        assertThat(press(sagaPage("B"), "Skip the undoing of coupon")).contains("The request is skipped");
        assertThat(press("/dead-letters", "Retry these 3")).contains("2 of 2");

        assertThat(gateway.sagaStatuses())
                .containsExactly(SagaStatus.COMPENSATED, SagaStatus.COMPENSATED, SagaStatus.COMPENSATED);
        assertThat(gateway.receiver().requests("/undo")).hasSize(calls + 5);
        assertThat(gateway.number("SELECT COUNT(*) FROM audit_log WHERE action IN ('saga-retry', 'saga-skip')"))
                .isEqualTo(6);
        assertThat(page("/dead-letters")).contains("No open dead letter");
    }

    @Test
    void theAlertsOfAHeldAndARolledBackSagaLeadToThem() throws Exception {
        gateway.receiver().respond("/mail", 409);
        pay("held");
        gateway.receiver().respond("/stock", 500);
        pay("exhausted");
        gateway.advance(Duration.ofMinutes(2));

        assertThat(page("/alerts"))
                .contains(sagaPage("exhausted"), "/sagas?order=held")
                .doesNotContain("/sagas/fulfil");
        assertThat(page("/sagas?order=held"))
                .as("the link is named after the definition, not the id")
                .containsPattern(sagaPage("held") + "\"[^>]*>(<[^>]*>)*fulfil ");
        assertThat(page("/sagas"))
                .as("the order number leads to the steps too")
                .containsPattern(sagaPage("held") + "\"[^>]*>(<[^>]*>)*held<");
        assertThat(page(sagaPage("held"))).contains("/order?orderId=held");
        assertThat(page("/order?orderId=held")).contains("saga on hold").doesNotContain("say good");
        assertThat(page(sagaPage("held"))).as("its pivot is done").doesNotContain("/compensate");
        assertThat(page("/sagas?status=held")).contains(sagaPage("held")).doesNotContain(sagaPage("exhausted"));
        assertThat(page("/sagas?status=compensated"))
                .contains(sagaPage("exhausted"))
                .doesNotContain(sagaPage("held"));
        gateway.receiver().respond("/mail", 200);
        press(sagaPage("held"), "Retry now");
        assertThat(page("/order?orderId=held")).contains("saga completed", "say good");
    }

    @Test
    void sagasThatWereHeldWithoutADeadLetterAreResumedSinglyOrTogether() throws Exception {
        gateway.receiver().respond("/stock", 503);
        pay("A", "B", "C");
        gateway.execute("UPDATE saga_instance SET held = 1");
        gateway.receiver().respond("/stock", 200);

        press(sagaPage("A"), "Retry now");
        assertThat(press("/dead-letters", "Retry these 2")).contains("2 of 2");
        gateway.advance(MINUTE);

        assertThat(gateway.receiver().requests("/mail")).hasSize(3);
    }

    @Test
    void aRollbackAlertsWithinSeconds() throws Exception {
        gateway.reload(
                CONFIG.replace("action: /stock,", "action: /stock, retry: [],").replace("fulfil", "once"));
        gateway.receiver().respond("/stock", 500);
        for (String order : List.of("A", "B", "C")) {
            gateway.stripe("shop", gateway.payment(order, 5000));
            gateway.runUntilIdle().advance(Duration.ofSeconds(15));

            assertThat(page("/alerts")).contains(sagaPage(order));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {409, 500, 503})
    void anOperatorRollsBackAPivotThatFailedAfterAnUnknownOutcome(int status) throws Exception {
        gateway.receiver().respond("/ship", 500);
        pay("A");
        Browser.Form outdated = operator.form(sagaPage("A"), "Compensate");

        gateway.skip(Duration.ofHours(1)); // until the time limit, a 503 would be waited out
        gateway.receiver().respond("/ship", status);
        press(sagaPage("A"), "Retry now");
        for (int i = 0; i < 3; i++) {
            gateway.advance(Duration.ofMinutes(4));
        }
        assertThat(operator.press(outdated)).contains("Not rolled back");
        assertThat(page("/order?orderId=A")).contains("saga on hold");
        assertThat(page("/alerts")).contains("/sagas?order=A");
        assertThat(gateway.post("/api/v1" + sagaPage("A") + "/compensate", "{\"reason\": \"cancelled\"}")
                        .status())
                .isEqualTo(409);
        assertThat(gateway.receiver().requests("/undo")).isEmpty();

        press(sagaPage("A"), "Compensate");
        gateway.advance(MINUTE);

        assertThat(ofOrder("A", "/sagas/0/status")).isEqualTo("compensated");
        assertThat(gateway.receiver().requests("/undo")).hasSize(2);
        assertThat(ofOrder("A", "/discrepancies/0/kind")).isEqualTo("paid-but-undone");
        assertThat(page("/dead-letters")).contains("No open dead letter");
        assertThat(page("/alerts")).doesNotContain("/sagas?order=A");
    }

    @Test
    void theAlertsOfASagaEndEvenIfItIsRepairedAtOnce() throws Exception {
        gateway.runUntilIdle().receiver().respond("/mail", 409);
        gateway.stripe("shop", gateway.payment("A", 5000));
        gateway.runUntilIdle();
        assertThat(press(sagaPage("A"), "Skip mail")).contains("The request is skipped");

        gateway.advance(MINUTE);

        assertThat(page("/alerts")).doesNotContain("/sagas?order=A", sagaPage("A"));
    }

    @Test
    void pagesDoNotReadTheCartsOfOtherOrders() throws Exception {
        pay("A");
        gateway.execute("""
            INSERT INTO saga_instance (saga_id, saga_type, version, biz_id, payload, status, waits_until, next_retry_time)
            WITH RECURSIVE seq (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM seq WHERE n < 100)
            SELECT CONCAT(a.n, '-', b.n), 'checkout', 1, CONCAT(a.n, '-', b.n), '', IF(a.n > 50, 1, 4),
                   IF(a.n > 50, UTC_TIMESTAMP() + INTERVAL 1 DAY, NULL), UTC_TIMESTAMP() + INTERVAL 1 DAY
              FROM seq a, seq b
            """);
        for (String address : List.of("/", "/alerts", "/payments", "/order?orderId=A", "/sagas", "/dead-letters")) {
            long before = ServerReads.of(gateway.database());
            page(address);
            assertThat(ServerReads.of(gateway.database()) - before).as(address).isLessThan(1_000);
        }
    }

    @Test
    void undoneOrdersAreShownAsSuch() throws Exception {
        gateway.receiver().respond("/ship", 409);
        pay("undone", "refunded", "rerun", "renewed");
        gateway.receiver().respond("/ship", 200);
        gateway.stripe("shop", gateway.payment("renewed", 5000).replace("_renewed", "_june"));
        gateway.stripe("shop", """
            {"id":"evt_r","type":"refund.created","created":%d,"data":{"object":{"id":"re_1","object":"refund",
            "amount":5000,"currency":"usd","status":"succeeded","payment_intent":"pi_refunded"}}}
            """.formatted(gateway.now().getEpochSecond()));
        press("/discrepancies/" + ofOrder("rerun", "/discrepancies/0/id"), "Run again");
        pay("good");

        assertThat(List.of("undone", "renewed", "rerun", "good", "unknown"))
                .map(order -> ofOrder(order, "/sagaState"))
                .containsExactly("rolled-back", "rolled-back", "completed", "completed", "none");
        assertThat(sagaPage("undone")).isEqualTo("/sagas/" + ofOrder("undone", "/discrepancies/0/sagaId"));
        assertThat(gateway.command("payments", "show", "undone").out())
                .contains(
                        "paid · net USD 50.00 · saga rolled-back",
                        "(fulfil): compensated · step ship failed",
                        "(paid-but-undone): Order undone now holds USD 50.00");

        // What an earlier version leaves behind.
        gateway.execute("DELETE FROM saga_undone");
        gateway.execute("DELETE FROM discrepancy");
        gateway.restart().advance(Duration.ofMinutes(10));
        assertThat(gateway.discrepancyKinds()).doesNotContain(DiscrepancyKind.PAID_BUT_UNDONE);
        assertThat(page("/order?orderId=undone"))
                .contains("Paid · net USD 50.00 · saga rolled back")
                .doesNotContain("say good");
    }
}
