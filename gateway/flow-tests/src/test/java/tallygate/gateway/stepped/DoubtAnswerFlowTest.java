package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Role;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.badday.Console;

/** An operator says what a doubted response means. */
@Tag("slow")
class DoubtAnswerFlowTest {
    private static final String ROUTE = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { retry: { schedule: [1m, 1h] }, handler: { kind: http, url: "RECEIVER/orders" } } }
        """;
    private static final String SAGA = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { events: ["effect:paid"], handler: { kind: saga, saga: order } } }
        sagas:
          participants: { shop: { url: "RECEIVER/" } }
          definitions:
            order: { steps: [{ name: ship, participant: shop, action: /orders, pivot: true }] }
        """;
    private static final String GOOD = "{\"code\":0}";
    private static final String BAD = "{\"code\":9999,\"msg\":\"no order for ann@example.com\"}";

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void showsBothFormsAMaskedSampleAndTheMoney() throws Exception {
        start(ROUTE);
        pay(GOOD, "A");
        pay(BAD, "B", "C");

        assertThat(open())
                .singleElement()
                .satisfies(doubt -> assertThat(doubt.path("detail").asText())
                        .contains(
                                "form JSON code=9999",
                                "success is JSON code=0",
                                ": 2, with USD 100.00 for orders B, C"));
        JsonNode shown = responses();
        assertThat(shown.path("sample").asText()).isEqualTo("{\"code\":9999,\"msg\":\"no order for ••••\"}");
        assertThat(shown.path("affected").findValuesAsText("deltaMinor")).containsExactly("5000", "5000");
        assertThat(gateway.command("reconcile", "answer", id()).out())
                .contains("form: JSON code=9999 (doubted)", "success: JSON code=0", "••••", "USD 50.00");
        assertThat(gateway.command("check-receiver").out())
                .contains("orders: The gateway has learned that its success has the form JSON code=0")
                .contains("response to the test has the form JSON code=9999");
        assertThat(gateway.log()).doesNotContain("no order for");
    }

    @Test
    void theConsoleShowsTheFormsAndTakesTheAnswers() throws Exception {
        start(ROUTE);
        pay(GOOD, "A");
        pay("<xml><code>7</code><script>x</script></xml>", "B");
        String page = "/discrepancies/" + id();
        var viewer = new Console(gateway, "vera", Role.VIEWER);
        viewer.signIn();
        var operator = new Console(gateway, "otto", Role.OPERATOR);
        operator.signIn();

        assertThat(viewer.get("/lanes/orders").body()).contains("success has the form JSON code=0.");
        assertThat(viewer.get(page).body())
                .contains("XML code=7", "JSON code=0", "USD 50.00")
                .doesNotContain("script>x", "It is a success");
        assertThat(operator.get(page).body()).contains("&lt;script", "The first form is the failure");
        assertThat(gateway.column("SELECT actor FROM audit_log WHERE action = 'payload-read'"))
                .containsExactly("otto");

        gateway.receiver().respond("/", _ -> Reply.json(GOOD));
        operator.press(page, "It is a failure: resend", "reason=repaired");
        gateway.advance(Duration.ofSeconds(5));
        assertThat(sent()).containsExactly("A", "B", "B");
        assertThat(open()).isEmpty();

        operator.press(page, "It is a success", "reason=mistaken");
        assertThat(gateway.get("/api/v1/lanes/orders/responses").json().findValuesAsText("verdict"))
                .containsExactly("success", "success");
    }

    @Test
    void aRouteListsTheVerdictOfEachResponse() throws Exception {
        start(ROUTE);
        pay(GOOD, "A");
        pay(BAD, "B");

        answer("failure");
        assertThat(gateway.get("/api/v1/lanes/orders/responses").json().findValuesAsText("verdict"))
                .containsExactly("success", "failure");
    }

    @Test
    void theRoutesPageSaysIfASuccessStatesNoResult() throws Exception {
        start(ROUTE);
        pay("{\"head\":{\"code\":0}}", "A");
        var viewer = new Console(gateway, "vera", Role.VIEWER);
        viewer.signIn();

        assertThat(viewer.get("/lanes/orders").body()).contains("form JSON.", "states no result");
    }

    @Test
    void aSuccessIsRememberedAndSendsNothingAgain() throws Exception {
        start(ROUTE);
        pay(GOOD, "A");
        pay(BAD, "B");

        answer("success");
        pay(BAD, "C");
        gateway.restart();
        pay(BAD, "D");

        assertThat(open()).isEmpty();
        assertThat(sent()).containsExactly("A", "B", "C", "D");
    }

    @Test
    void aMistakenSuccessCanBeCorrected() throws Exception {
        start(ROUTE);
        pay(GOOD, "A");
        pay(BAD, "B");
        String id = id();
        answer("success");
        pay(BAD, "C");

        gateway.command("reconcile", "answer", id, "failure", "--reason", "mistaken");

        assertThat(id()).isEqualTo(id);
        assertThat(orders()).containsExactly("B", "C");
    }

    @Test
    void aFailureIsRetriedOnEveryNodeAndItsDeliveriesAreSentAgainUnderTheirKeys() throws Exception {
        start(ROUTE);
        pay(GOOD, "A");
        pay(BAD, "B");
        SteppedNode other = gateway.addNode();
        gateway.runUntilIdle();

        answer("failure");
        gateway.stripe(other, "shop", gateway.payment("C", 5000), SteppedGateway.SECRET);
        gateway.runUntilIdle();
        assertThat(gateway.column("SELECT last_error FROM async_task WHERE biz_id = 'C'"))
                .containsExactly("HTTP 200, whose body an operator has called a failure");
        assertThat(orders()).containsExactly("B");

        gateway.receiver().respond("/", _ -> Reply.json(GOOD));
        answer("failure", "--resend");
        gateway.advance(Duration.ofMinutes(2));

        assertThat(open()).isEmpty();
        assertThat(sent()).containsExactly("A", "B", "C", "B", "C");
        assertThat(gateway.receiver().requests("/").stream()
                        .map(StubReceiver.Request::key)
                        .distinct())
                .hasSize(3);
    }

    @Test
    void aPlainResolveDecidesNothing() throws Exception {
        start(ROUTE);
        pay(GOOD, "A");
        pay(BAD, "B");
        String id = id();

        gateway.post("/api/v1/discrepancies/" + id + "/resolve", "{\"version\":" + version() + ",\"reason\":\"seen\"}");
        gateway.restart().advance(Duration.ofMinutes(1));
        assertThat(open()).isEmpty();

        pay(BAD, "C");
        assertThat(id()).isEqualTo(id);
        assertThat(orders()).containsExactly("B", "C");
    }

    @Test
    void theFirstFormCanBeTheFailure() throws Exception {
        start(ROUTE);
        pay(BAD, "A", "B");
        pay(GOOD, "C");

        answer("first-failure");
        gateway.advance(Duration.ofSeconds(1));
        assertThat(responses().at("/form/form").asText()).isEqualTo("JSON code=9999");
        assertThat(orders()).containsExactly("A", "B");

        answer("failure", "--resend");
        gateway.advance(Duration.ofSeconds(5));
        pay(BAD, "D");
        pay(GOOD, "E");
        gateway.advance(Duration.ofMinutes(2));

        assertThat(open()).isEmpty();
        assertThat(sent()).containsExactlyInAnyOrder("A", "B", "C", "A", "B", "D", "E", "D");
    }

    @Test
    void formsBeyondTheTenthShareADiscrepancyWhoseSuccessEndsTheDoubts() throws Exception {
        start(ROUTE);
        for (int code = 0; code < 14; code++) {
            pay("{\"code\":" + code + "}", "A" + code);
        }
        assertThat(open()).hasSize(10);
        assertThat(orders()).containsExactly("A10", "A11", "A12", "A13");

        answer("success");
        pay("{\"code\":77}", "B");
        pay("{\"code\":9}", "C");

        assertThat(open()).hasSize(9);
        assertThat(orders()).containsExactly("A9");
    }

    @Test
    void aFailedStepIsRetriedAndItsSagasAreListed() throws Exception {
        start(SAGA);
        pay(GOOD, "A");
        pay(BAD, "B");

        assertThat(gateway.command("reconcile", "answer", id(), "failure", "--resend", "--reason", "x")
                        .err())
                .contains("must be carried out by hand");
        answer("failure");
        pay(BAD, "C");
        gateway.receiver().respond("/", _ -> Reply.json(GOOD));
        gateway.advance(Duration.ofMinutes(1));

        assertThat(sent().stream().distinct()).containsExactly("A", "B", "C");
        assertThat(sent()).containsOnlyOnce("A", "B").endsWith("C", "C");
        assertThat(orders()).containsExactly("B");
        assertThat(responses().at("/affected/0/sagaId").asText())
                .isEqualTo(gateway.column("SELECT saga_id FROM saga_instance WHERE biz_id = 'B'")
                        .getFirst());
        assertThat(open().getFirst().path("detail").asText()).contains("USD 50.00", "by hand");
    }

    @Test
    void theFirstFormOfAStepCanBeTheFailure() throws Exception {
        start(SAGA);
        pay(BAD, "A", "B");
        pay(GOOD, "C");

        answer("first-failure");

        assertThat(orders()).containsExactly("A", "B");
    }

    @Test
    void anAnswerWaitsForItsApprovalAndIsOutdatedByAnother() throws Exception {
        gateway = new SteppedGateway(folder, ROUTE);
        pay(GOOD, "A");
        pay(BAD, "B");
        long resend =
                request("\"failure\",\"resend\":true").json().path("approval").asLong();
        long success = request("\"success\"").json().path("approval").asLong();
        assertThat(gateway.get("/api/v1/approvals/" + resend)
                        .json()
                        .path("effect")
                        .asText())
                .contains("JSON code=9999", "USD 50.00 for orders B");
        pay(BAD, "C");
        gateway.receiver().respond("/", _ -> Reply.json(GOOD));
        assertThat(sent()).containsExactly("A", "B", "C");

        var approver = new Actor("ann", "test");
        ApprovalStore approvals = gateway.stores().approvals();
        assertThat(approvals.decide(resend, true, approver, "")).isEqualTo(ApprovalStore.Outcome.DONE);
        assertThat(approvals.decide(success, true, approver, "")).isEqualTo(ApprovalStore.Outcome.OVERTAKEN);
        gateway.advance(Duration.ofSeconds(5));

        assertThat(sent()).containsExactlyInAnyOrder("A", "B", "C", "B", "C");
    }

    @Test
    void refusesAnAnswerThatDoesNotApply() throws Exception {
        start(ROUTE);
        pay("{\"success\":false}", "A");

        assertThat(request("\"maybe\"").status()).isEqualTo(400);
        assertThat(request("\"success\",\"resend\":true").status()).isEqualTo(400);
        assertThat(request("\"first-failure\"").status()).isEqualTo(409);
        // As version 0.11.0 opens it.
        gateway.execute("UPDATE discrepancy SET reference = 'orders'");
        assertThat(request("\"success\"").body()).contains("Resolve it instead");
        assertThat(open()).hasSize(1);
    }

    @Test
    void erasureAndRetentionRemoveTheSample() throws Exception {
        start(ROUTE + "retention: { payloads: 30d }\n");
        pay(GOOD, "A");
        pay(BAD, "B", "C");

        gateway.post(
                "/api/v1/tasks/" + responses().at("/affected/0/taskId").asText() + "/erase", "{\"reason\":\"asked\"}");
        assertThat(gateway.column("SELECT LEFT(sample, 1) FROM doubted_response ORDER BY task_id"))
                .containsExactly("", "{");

        gateway.skip(Duration.ofDays(32)).advance(Duration.ofMinutes(5));
        assertThat(responses().path("sample").asText()).isEmpty();
    }

    private void start(String config) throws Exception {
        gateway = new SteppedGateway(folder, "approvals: off\n" + config);
    }

    private void pay(String body, String... orders) throws Exception {
        gateway.receiver().respond("/", _ -> Reply.json(body));
        for (String order : orders) {
            assertThat(gateway.stripe("shop", gateway.payment(order, 5000))).isEqualTo(200);
            gateway.runUntilIdle().advance(Duration.ofSeconds(1));
        }
    }

    /** Answers the newest open discrepancy with the command. */
    private void answer(String... words) throws Exception {
        var command = new ArrayList<>(List.of("reconcile", "answer", id(), "--reason", "looked it up"));
        command.addAll(List.of(words));
        var result = gateway.command(command.toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
    }

    private SteppedGateway.Response request(String answer) {
        return gateway.post(
                "/api/v1/discrepancies/" + id() + "/answer",
                "{\"version\":%d,\"reason\":\"looked it up\",\"answer\":%s}".formatted(version(), answer));
    }

    /** Newest first. */
    private List<JsonNode> open() {
        return gateway.get("/api/v1/discrepancies?status=open")
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private String id() {
        return open().getFirst().path("id").asText();
    }

    private int version() {
        return open().getFirst().path("version").asInt();
    }

    private JsonNode responses() {
        return gateway.get("/api/v1/discrepancies/" + id() + "/responses").json();
    }

    private List<String> orders() {
        return responses().path("affected").findValuesAsText("bizId");
    }

    private List<String> sent() {
        return gateway.receiver().requests("/orders").stream()
                .map(request -> request.json().findValue("bizId").asText())
                .toList();
    }
}
