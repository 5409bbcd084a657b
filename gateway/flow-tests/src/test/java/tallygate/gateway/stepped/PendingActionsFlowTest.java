package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.stepped.SteppedGateway.Response;
import tallygate.imitation.StripeEvents;

/** A job carries out some actions after they were accepted. Nothing that happens meanwhile cancels one in silence. */
@Tag("slow")
@Tag("mysql")
class PendingActionsFlowTest {
    private static final String STATEMENTS = "statements: { shop: { format: stripe, recover: never } }\n";
    private static final String CONFIG = """
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
          - { name: direct, provider: stripe, secrets: [SECRET], route: fulfil }
          - { name: both, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [fulfil] }
          - { name: cart, provider: stripe, secrets: [SECRET], route: checkout }
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" } }
          fulfil: { events: ["effect:paid"], order-wait: 0s, handler: { kind: saga, saga: fulfil } }
          checkout: { handler: { kind: saga, saga: checkout } }
        sagas:
          participants: { shop: { url: "RECEIVER" } }
          definitions:
            fulfil:
              steps: [{ name: ship, participant: shop, action: /ship, pivot: true }]
            checkout:
              steps:
                - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: /payload/currency } }
                - { name: ship, participant: shop, action: /ship, pivot: true }
        """;
    private static final String REASON = "{\"reason\": \"asked for\"}";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SteppedGateway gateway;
    private LocalDate day;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        restartWithoutApprovals(CONFIG + STATEMENTS);
        gateway.assumeSwitched();
    }

    private void restartWithoutApprovals(String config) throws Exception {
        gateway.writeConfig(config);
        Path file = gateway.configFile();
        Files.writeString(
                file, Files.readString(file).replace("server: {", "server: { management: { approvals: 'off' },"));
        gateway.stopNode();
        gateway.addNode();
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void erasureIsRefusedUntilPaidButUndoneHasEnded() throws Exception {
        payForARefusedSaga("direct");

        Response refusal = erase();
        gateway.advance(Duration.ofMinutes(10));

        assertThat(open("paid-but-undone")).hasSize(1);
        assertThat(refusal.status()).isEqualTo(409);
        assertThat(refusal.body()).contains("paid-but-undone", "refund");

        gateway.receiver().respond("/ship", 200);
        succeeds(rerun());
        gateway.advance(MINUTE);
        succeeds(erase());
        assertThat(sagaPayloads()).isZero();
    }

    @Test
    void erasureIsRefusedBeforeTheRollbackIsChecked() throws Exception {
        gateway.node().scheduler().suspend("undone-sagas");
        payForARefusedSaga("direct");
        assertThat(open("paid-but-undone")).isEmpty();

        assertThat(erase().status()).isEqualTo(409);
    }

    @Test
    void erasureIsAllowedAfterAnAcceptanceAndRefusedAfterItsReopening() throws Exception {
        payForARefusedSaga("direct");
        succeeds(act("paid-but-undone", "resolve"));
        gateway.advance(MINUTE);
        succeeds(act("paid-but-undone", "reopen"));
        assertThat(erase().status()).isEqualTo(409);

        succeeds(act("paid-but-undone", "resolve"));
        succeeds(erase());
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "both"})
    void aRefundThatFailsAfterTheErasureIsReported(String endpoint) throws Exception {
        payForARefusedSaga(endpoint);
        refund(endpoint, "refund.created", "succeeded");
        assertThat(open("paid-but-undone")).isEmpty();
        succeeds(erase());
        assertThat(sagaPayloads()).isZero();

        refund(endpoint, "refund.failed", "failed");
        gateway.skip(Duration.ofHours(13));

        assertThat(open("paid-but-undone"))
                .singleElement()
                .satisfies(found -> assertThat(found.path("oursMinor").asLong()).isEqualTo(5000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"A", ""})
    void erasureFindsTheSagaOfAPaymentThatHasGotAnotherOrder(String first) throws Exception {
        gateway.stripe("direct", gateway.payment("A", 5000).replace("\"order_id\":\"A", "\"order_id\":\"" + first));
        gateway.advance(Duration.ofMinutes(10));
        assertThat(sagaPayloads()).isOne();
        succeeds(gateway.post(firstTask() + "/assign-order", "{\"order\": \"B\", \"reason\": \"typo\"}"));
        gateway.advance(MINUTE);

        succeeds(erase());

        assertThat(sagaPayloads()).isZero();
    }

    @Test
    void paidButUndoneCannotBeAcceptedWhileItsSagaRunsAgain() throws Exception {
        gateway.receiver().respond("/ship", 409);
        succeeds(gateway.post("/api/v1/sagas", """
            {"saga": "checkout", "key": "k", "bizId": "A", "payload": {"amountMinor": 5000, "currency": "usd"}}
            """));
        gateway.stripe("cart", gateway.payment("A", 5000));
        gateway.advance(MINUTE);
        gateway.receiver().respond("/ship", 200);

        succeeds(rerun());
        Response refusal = act("paid-but-undone", "resolve");
        gateway.advance(Duration.ofHours(1));

        assertThat(gateway.receiver().requests("/ship")).hasSize(2);
        assertThat(refusal.status()).isEqualTo(409);
        assertThat(refusal.body()).contains("is running again");
        assertThat(open("paid-but-undone")).isEmpty();
    }

    @Test
    void aDiscrepancyCannotBeResolvedWhileItsDeliveryIsApproved() throws Exception {
        approveAMissingPayment();

        Response refusal = act("callback-missing", "resolve");
        succeeds(act("callback-missing", "assign"));
        gateway.advance(MINUTE);

        assertIsDeliveredOnce();
        assertThat(refusal.status()).isEqualTo(409);
        assertThat(refusal.body()).contains("is approved", "Wait");
    }

    @Test
    void twoNodesMakeAnApprovedDeliveryOnce() throws Exception {
        gateway.addNode();
        approveAMissingPayment();

        gateway.pass(Duration.ofSeconds(6));
        gateway.whileNodesWork(this::reconcile);
        gateway.advance(MINUTE);

        assertIsDeliveredOnce();
        assertThat(only("callback-missing").path("note").asText()).isEmpty();
    }

    @Test
    void anApprovedDeliveryIsMadeByARunThatAnotherOvertakes() throws Exception {
        approveAMissingPayment();

        whileAnotherRunDecidesEveryRow(() -> gateway.advance(MINUTE));

        assertIsDeliveredOnce();
    }

    @Test
    void aRunThatAnotherOvertakesLeavesAMissingPaymentReported() throws Exception {
        reportAMissingPayment();

        whileAnotherRunDecidesEveryRow(this::reconcile);

        assertThat(open("callback-missing")).hasSize(1);
    }

    /** The trigger stands for a run on another node, which stores its result between the two passes of this one. */
    private void whileAnotherRunDecidesEveryRow(Runnable action) throws Exception {
        RootSql.execute(
                gateway.database(),
                "CREATE TRIGGER overtaken BEFORE UPDATE ON statement_row FOR EACH ROW"
                        + " SET NEW.verdict = IF(NEW.verdict = '', 'callback-missing', NEW.verdict)");
        try {
            action.run();
        } finally {
            RootSql.execute(gateway.database(), "DROP TRIGGER overtaken");
        }
    }

    @Test
    void anApprovedDeliveryWhoseRowHasExpiredIsReported() throws Exception {
        approveAMissingPayment();
        succeeds(act("callback-missing", "assign"));
        gateway.execute("DELETE FROM statement_row");

        gateway.advance(MINUTE);

        assertWasNotDelivered("no row that can be delivered");
        assertThat(only("callback-missing").path("note").asText()).endsWith("asked for");
        succeeds(act("callback-missing", "resolve"));
    }

    @Test
    void anApprovedDeliveryOfAnAccountWithoutStatementsIsReported() throws Exception {
        approveAMissingPayment();
        restartWithoutApprovals(CONFIG.replaceFirst(".*name: shop.*\n", ""));

        gateway.advance(MINUTE);

        assertWasNotDelivered("account shop has no statement settings");
    }

    @Test
    void anApprovedDeliveryWhoseRunKeepsFailingIsReportedAndCanBeRequestedAgain() throws Exception {
        approveAMissingPayment();
        gateway.execute("RENAME TABLE statement_row TO hidden_row");
        try {
            gateway.advance(Duration.ofMinutes(10));
        } finally {
            gateway.execute("RENAME TABLE hidden_row TO statement_row");
        }
        assertWasNotDelivered("failed");

        succeeds(act("callback-missing", "deliver"));
        gateway.advance(MINUTE);

        assertIsDeliveredOnce();
    }

    @Test
    void removingTheStatementSaysThatTheApprovedDeliveryWasNotMade() throws Exception {
        approveAMissingPayment();
        String file =
                gateway.column("SELECT LOWER(HEX(sha256)) FROM statement_file").getFirst();

        succeeds(gateway.post("/api/v1/statement-files/shop/" + file + "/remove", REASON));
        gateway.advance(MINUTE);

        assertThat(gateway.ledger()).isEmpty();
        assertThat(only("callback-missing").path("resolution").asText())
                .isEqualTo("the statement of " + day + " was removed, so the approved delivery was not made");
    }

    @Test
    void retentionKeepsATaskUntilItsCorrectionIsBooked() throws Exception {
        gateway.stripe("shop", gateway.payment("A", 5000));
        gateway.advance(MINUTE).pass(Duration.ofDays(3));
        succeeds(gateway.post(firstTask() + "/void", REASON));

        gateway.execute("UPDATE retention_mark SET next_step_time = UTC_TIMESTAMP(3)");
        gateway.stores().retention().step(RetentionStore.Pass.ROWS, Duration.ofDays(2), 100, Duration.ZERO);
        gateway.advance(MINUTE);

        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 0L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLaterOfAVoidAndItsUndoCountsIfTheyNameDifferentEvents(boolean endsVoided) throws Exception {
        gateway.stripe("shop", gateway.payment("A", 5000));
        gateway.stripe("shop", gateway.payment("A", 5000).replace("evt_A", "evt_again"));
        gateway.advance(MINUTE);
        String sibling = "/api/v1/tasks/" + gateway.number("SELECT MAX(id) FROM async_task");
        succeeds(gateway.post(firstTask() + "/void", REASON));
        if (endsVoided) {
            gateway.advance(MINUTE);
        }

        succeeds(gateway.post(sibling + "/undo-void", REASON));
        if (endsVoided) {
            succeeds(gateway.post(firstTask() + "/void", REASON));
        }
        gateway.advance(MINUTE);

        assertThat(gateway.ledger()).isEqualTo(Map.of("A", endsVoided ? 0L : 5000L));
    }

    private void payForARefusedSaga(String endpoint) throws Exception {
        gateway.receiver().respond("/ship", 409);
        assertThat(gateway.stripe(endpoint, gateway.payment("A", 5000))).isEqualTo(200);
        gateway.advance(MINUTE);
    }

    private void refund(String endpoint, String type, String status) throws Exception {
        String refund = StripeEvents.moneyBack("re_1", "refund", "A", 5000, status);
        assertThat(gateway.stripe(endpoint, StripeEvents.event("evt_" + status, type, gateway.now(), refund)))
                .isEqualTo(200);
        gateway.advance(MINUTE);
    }

    private String firstTask() throws Exception {
        return "/api/v1/tasks/" + gateway.number("SELECT MIN(id) FROM async_task");
    }

    private Response erase() throws Exception {
        return gateway.post(firstTask() + "/erase", REASON);
    }

    private long sagaPayloads() throws Exception {
        return gateway.number("SELECT COUNT(*) FROM saga_instance WHERE LENGTH(payload) > 0");
    }

    private Response rerun() {
        return gateway.post(
                "/api/v1/sagas/" + only("paid-but-undone").path("sagaId").asText() + "/rerun", REASON);
    }

    /** No job has run since the approval. */
    private void approveAMissingPayment() {
        reportAMissingPayment();
        succeeds(act("callback-missing", "deliver"));
    }

    private void reportAMissingPayment() {
        day = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(2);
        gateway.skip(Duration.ofDays(4));
        succeeds(gateway.post("/api/v1/statements/shop/" + day, """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]
            txn_1,%s 10:00:00,usd,50.00,0,50.00,charge,ch_A,pi_A,A
            """.formatted(day)));
        reconcile();
    }

    private void reconcile() {
        succeeds(gateway.post("/api/v1/statements/shop/" + day + "/run", "{}"));
    }

    private void assertIsDeliveredOnce() throws Exception {
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 5000L));
        assertThat(gateway.receiver().requests("/orders")).hasSize(1);
        assertThat(open("callback-missing")).isEmpty();
    }

    private void assertWasNotDelivered(String why) throws Exception {
        assertThat(gateway.ledger()).isEmpty();
        assertThat(open("callback-missing")).hasSize(1);
        JsonNode discrepancy = only("callback-missing");
        assertThat(discrepancy.path("note").asText()).contains("The approved delivery was not made", why);
        assertThat(discrepancy.path("delivery").asText()).isEqualTo("available");
        assertThat(gateway.column("SELECT reason FROM audit_log WHERE action = 'discrepancy-not-delivered'"))
                .singleElement()
                .asString()
                .contains(why);
    }

    private List<JsonNode> discrepancies(String query) {
        return gateway.get("/api/v1/discrepancies?" + query)
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    private List<JsonNode> open(String kind) {
        return discrepancies("status=open&status=in_work&kind=" + kind);
    }

    private JsonNode only(String kind) {
        List<JsonNode> found = discrepancies("kind=" + kind);
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private Response act(String kind, String action) {
        JsonNode discrepancy = only(kind);
        return gateway.post(
                "/api/v1/discrepancies/" + discrepancy.path("id").asText() + "/" + action,
                "{\"version\": " + discrepancy.path("version") + ", \"reason\": \"asked for\"}");
    }

    private static void succeeds(Response response) {
        assertThat(response.status()).as(response.body()).isBetween(200, 202);
    }
}
