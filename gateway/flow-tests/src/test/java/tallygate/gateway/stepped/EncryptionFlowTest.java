package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.ShopReason;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** Puts a customer's name into every kind of input, and looks for it wherever the gateway writes. */
@Tag("slow")
@Tag("mysql-ci")
class EncryptionFlowTest {
    private static final String NAME = "Ottoline Quillfeather";
    private static final String MARKER = "Quillfeather";
    private static final String ADDRESS = MARKER + "@example.org";
    private static final String BODY = "{\"name\":\"" + NAME + "\"}";
    private static final String REASON = "{\"reason\":\"checked\"}";
    private static final String OLD_KEY = "{ id: old, key: \"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\" }";
    private static final String NEW_KEY = "{ id: new, key: \"Hx4dHBsaGRgXFhUUExIREA8ODQwLCgkIBwYFBAMCAQA=\" }";
    private static final String SHOP = """
        approvals: off
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [ship] }
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" } }
          mails: { handler: { kind: http, url: "RECEIVER/mails" } }
          ship: { handler: { kind: saga, saga: ship } }
        statements: { shop: { format: stripe } }
        sagas:
          participants: { shop: { url: "RECEIVER/steps" } }
          definitions:
            ship:
              steps:
                - { name: label, participant: shop, action: /label, compensation: /undo, timeout: 20s, timeout-floor: 20s }
                - { name: send, participant: shop, action: /send, pivot: true, timeout: 20s, timeout-floor: 20s }
            checkout:
              steps:
                - { name: label, participant: shop, action: /label, compensation: /undo, timeout: 20s, timeout-floor: 20s }
                - { name: send, participant: shop, action: /later, pivot: true, timeout: 20s, timeout-floor: 20s }
        """;

    private static final Set<String> CONTENT = Set.of(
            "async_task.content",
            "async_task.payload",
            "callback_conflict.request",
            "doubted_response.sample",
            "payload_history.content",
            "rejected_callback.request",
            "response_form.form",
            "saga_instance.payload",
            "saga_log.response",
            "task_attempt.response");

    @TempDir
    Path folder;

    private SteppedGateway gateway;
    private String reason;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private static String withKeys(String... keys) {
        return SHOP + "privacy: { keys: [" + String.join(", ", keys) + "] }\n";
    }

    private void useEveryFeature(String config) throws Exception {
        // Without a key, an error quotes the shop's reason for good, and only addresses are masked.
        reason = "no mailbox " + ADDRESS + (config.equals(SHOP) ? "" : " for " + NAME);
        String refusal = "{\"reason\":\"" + reason + "\",\"to\":" + BODY + "}";
        gateway = new SteppedGateway(folder, config);
        StubReceiver shop = gateway.receiver();
        shop.respond("/steps/label", _ -> Reply.json(BODY));
        shop.respond("/steps/later", 503);
        shop.respond(
                "/steps/send",
                call -> call.body().contains("refused") ? new Reply(409, Map.of(), refusal) : Reply.json("{}"));
        shop.respond("/orders", call -> switch (call.json().path("bizId").asText()) {
            case "json" -> Reply.json("{\"code\":9,\"msg\":\"cannot ship to " + NAME + "\"}");
            case "text" -> new Reply(200, Map.of(), "cannot ship to " + NAME);
            case "refused" -> new Reply(422, Map.of("Tallygate-Failure", "refused"), refusal);
            default -> Reply.of(204);
        });

        for (String order : List.of("paid", "json", "text", "refused")) {
            assertThat(gateway.stripe("shop", payment(order, 5000))).isEqualTo(200);
            gateway.advance(ofSeconds(2));
        }
        assertThat(gateway.stripe("shop", payment("paid", 6000))).isEqualTo(200);
        assertThat(gateway.stripe(gateway.node(), "shop", payment("forged", 1), "whsec_b3RoZXI="))
                .isEqualTo(401);
        post("/sagas", "{\"saga\":\"checkout\",\"key\":\"cart\",\"bizId\":\"cart\",\"payload\":" + BODY + "}");
        post("/tasks", "{\"route\":\"mails\",\"eventId\":\"by-api\",\"bizType\":\"mail\",\"payload\":" + BODY + "}");
        gateway.execute("INSERT INTO async_task (route, biz_type, biz_id, event_id, payload)"
                + " VALUES ('mails', 'mail', 'A', 'by-sql', '" + BODY + "')");
        post("/tasks/" + refusedTask() + "/content", "{\"content\":\"for " + NAME + "\",\"reason\":\"a typo\"}");
        importFailedTask();
        String statement = "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,"
                + "customer_name,description\ntxn_1,2026-05-02 09:00:00,eur,1.00,0,1.00,charge,ch_1,%1$s,%1$s\n"
                        .formatted(NAME);
        assertThat(gateway.command(
                                "reconcile",
                                "import",
                                "--account",
                                "shop",
                                Files.write(folder.resolve("report.csv"), statement.getBytes(UTF_8))
                                        .toString())
                        .err())
                .doesNotContain(MARKER);
        gateway.advance(ofMinutes(2));
        for (String doubt : gateway.column("SELECT id FROM discrepancy WHERE kind = 'success-doubted'")) {
            String path = "/discrepancies/" + doubt;
            JsonNode version = gateway.get("/api/v1" + path).json().findValue("version");
            post(path + "/answer", "{\"answer\":\"failure\",\"reason\":\"checked\",\"version\":" + version + "}");
        }
        gateway.advance(ofMinutes(1));
    }

    private String payment(String order, long amount) {
        return gateway.payment(order, amount).replace("\"currency\"", "\"shipping\":" + BODY + ",\"currency\"");
    }

    private void post(String path, String json) {
        var response = gateway.post("/api/v1" + path, json);
        assertThat(response.status()).as(response.body()).isBetween(200, 202);
    }

    private void importFailedTask() throws Exception {
        RootSql.execute(gateway.database(), """
            CREATE TABLE shop_task AS
            SELECT 1 AS id, 'mails' AS biz_type, 'A' AS biz_id, 'imported' AS event_id, '%s' AS payload, 3 AS status, 0 AS retry_count,
                   NOW() AS next_retry_time, 'down' AS last_error, NOW() AS created_at, NOW() AS updated_at
            """.formatted(BODY));
        try {
            var result = gateway.command("import-tasks", "--table", "shop_task");
            assertThat(result.exit()).as(result.err()).isZero();
        } finally {
            RootSql.execute(gateway.database(), "DROP TABLE shop_task");
        }
    }

    private boolean checklistPassesEncryption() throws Exception {
        String line = gateway.command("checklist")
                .out()
                .lines()
                .filter(one -> one.contains("Stored payloads are encrypted"))
                .findFirst()
                .orElseThrow();
        return line.contains("[passed]");
    }

    /** The waiting saga goes on with its input, and operators can read the rest. */
    private void assertContentIsIntact() throws Exception {
        gateway.receiver().respond("/steps/later", _ -> Reply.json("{}"));
        int before = gateway.receiver().requests("/steps/later").size();
        gateway.advance(ofMinutes(5));
        List<StubReceiver.Request> calls = gateway.receiver().requests("/steps/later");
        assertThat(calls).hasSize(before + 1);
        assertThat(calls.getLast().body()).contains(BODY);
        var saga = new SagaId(calls.getLast().json().path("sagaId").asText());
        assertThat(gateway.stores().sagaAdmin().timeline(saga))
                .anySatisfy(line -> assertThat(line.response()).startsWith("{\"name\":"));

        assertThat(gateway.receiver().requests("/mails"))
                .hasSize(2)
                .allSatisfy(call -> assertThat(call.body()).contains(NAME));
        assertThat(gateway.column("SELECT id FROM discrepancy WHERE kind = 'success-doubted'"))
                .map(id -> gateway.get("/api/v1/discrepancies/" + id + "/responses")
                        .json())
                .map(JsonNode::toString)
                .hasSize(2)
                .allSatisfy(report -> assertThat(report).contains("cannot ship to " + NAME));
        assertThat(gateway.stores().rejected().list("", Long.MAX_VALUE, 10))
                .singleElement()
                .satisfies(rejected -> assertThat(rejected.isIntact()).isTrue());
        assertThat(gateway.stores().vault().unreadable()).isZero();
        String refusedSaga = gateway.column("SELECT saga_id FROM saga_instance WHERE biz_id = 'refused'")
                .getFirst();
        for (String path : List.of("/api/v1/sagas/" + refusedSaga, "/api/v1/tasks/" + refusedTask())) {
            assertThat(gateway.get(path).body()).as(path).contains(reason.replace(ADDRESS, "••••") + "\",\"");
        }
    }

    private String refusedTask() throws Exception {
        return gateway.column("SELECT id FROM async_task WHERE route = 'orders' AND biz_id = 'refused'")
                .getFirst();
    }

    @Test
    void withAKeyNothingIsReadable() throws Exception {
        useEveryFeature(withKeys(OLD_KEY));

        assertThat(ReadableText.find(gateway, MARKER)).isEmpty();
        assertThat(checklistPassesEncryption()).isTrue();
        assertContentIsIntact();
    }

    @Test
    void theReasonsOfResultsThatArriveLaterAreEncryptedToo() throws Exception {
        gateway = new SteppedGateway(folder, withKeys(OLD_KEY));
        gateway.receiver().respond("/mails", 503);
        gateway.receiver().respond("/steps", 202);
        post("/tasks", "{\"route\":\"mails\",\"eventId\":\"A\",\"bizType\":\"mail\",\"payload\":{}}");
        post("/sagas", "{\"saga\":\"ship\",\"key\":\"A\",\"bizId\":\"A\",\"payload\":{}}");
        gateway.runUntilIdle();
        String task = gateway.column("SELECT id FROM async_task").getFirst();
        String saga = gateway.column("SELECT saga_id FROM saga_instance").getFirst();

        gateway.post("/api/v1/tasks/" + task + "/result", "{\"outcome\":\"failed\",\"error\":\"" + NAME + "\"}");
        gateway.stores()
                .sagas()
                .deliver(saga + ":s1", 0, new tallygate.callback.saga.Reply.Failed(ShopReason.of(NAME), ""));
        gateway.advance(ofMinutes(2));

        assertThat(ReadableText.find(gateway, MARKER)).isEmpty();
        assertThat(gateway.get("/api/v1/tasks/" + task).body()).contains(NAME);
        assertThat(gateway.get("/api/v1/sagas/" + saga).body()).contains(NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReasonIsErasedAndExpiresWithItsPayload(boolean isErased) throws Exception {
        gateway = new SteppedGateway(
                folder, withKeys(OLD_KEY).replace(", additional-routes: [ship]", "") + "retention: { payloads: 1d }\n");
        var refusal = new Reply(422, Map.of("Tallygate-Failure", "refused"), "{\"reason\":\"" + NAME + "\"}");
        gateway.receiver().respond("/orders", _ -> refusal);
        gateway.receiver().respond("/steps", _ -> refusal);
        gateway.stripe("shop", payment("refused", 5000));
        post("/sagas", "{\"saga\":\"ship\",\"key\":\"A\",\"bizId\":\"refused\",\"payload\":{}}");
        gateway.advance(ofSeconds(5));
        gateway.receiver().respond("/orders", 204);
        post("/tasks/" + refusedTask() + "/retry", REASON);
        gateway.advance(ofSeconds(5));
        assertThat(gateway.number("SELECT COUNT(*) FROM shop_reason")).isEqualTo(2);

        if (isErased) {

            post("/tasks/" + refusedTask() + "/erase", REASON);
        } else {
            gateway.skip(Duration.ofDays(2)).advance(ofMinutes(5));
        }

        assertThat(gateway.number("SELECT COUNT(*) FROM shop_reason")).isZero();
        assertThat(gateway.get("/api/v1/tasks/" + refusedTask()).body())
                .doesNotContain(NAME)
                .contains("no longer stored");
    }

    @Test
    void contentFromBeforeTheKeyIsEncryptedOnceEveryNodeHasIt() throws Exception {
        useEveryFeature(SHOP);
        assertThat(ReadableText.find(gateway, MARKER)).isEqualTo(CONTENT);
        assertThat(checklistPassesEncryption()).isFalse();

        gateway.writeConfig(withKeys(OLD_KEY));
        gateway.addNode();
        gateway.advance(ofMinutes(2));
        assertThat(ReadableText.find(gateway, MARKER))
                .as("the first node could no longer read it")
                .isEqualTo(CONTENT);
        assertThat(checklistPassesEncryption()).isFalse();

        gateway.stopNode();
        gateway.advance(ofMinutes(2));
        assertThat(ReadableText.find(gateway, MARKER)).isEmpty();
        assertThat(checklistPassesEncryption()).isTrue();
        assertContentIsIntact();
    }

    @Test
    void reencryptionLeavesNothingUnderTheOldKey() throws Exception {
        useEveryFeature(withKeys(OLD_KEY));
        gateway.writeConfig(withKeys(NEW_KEY, OLD_KEY));
        gateway.restart();

        post("/privacy/reencrypt", REASON);
        gateway.advance(ofMinutes(2));

        for (String table : gateway.column("SELECT table_name FROM information_schema.columns"
                + " WHERE table_schema = DATABASE() AND column_name = 'payload_key'")) {
            assertThat(gateway.number("SELECT COUNT(*) FROM " + table + " WHERE payload_key = 1"))
                    .as(table)
                    .isZero();
        }
        gateway.execute("DELETE FROM payload_key WHERE id = 1");
        gateway.writeConfig(withKeys(NEW_KEY));
        gateway.restart();
        assertContentIsIntact();
    }

    @Test
    void aSagaThatCannotBeDecryptedWaitsAndStopsNoOther() throws Exception {
        gateway = new SteppedGateway(folder, withKeys(OLD_KEY));
        gateway.receiver().respond("/steps", 503);
        for (String cart : List.of("A", "B")) {
            post("/sagas", "{\"saga\":\"ship\",\"key\":\"%1$s\",\"bizId\":\"%1$s\",\"payload\":{}}".formatted(cart));
        }
        gateway.runUntilIdle();
        gateway.execute("UPDATE saga_instance SET payload = REVERSE(payload) WHERE biz_id = 'A'");
        gateway.receiver().respond("/steps", _ -> Reply.json("{}"));
        String states = "SELECT CONCAT(biz_id, ' ', status, ' ', held) FROM saga_instance ORDER BY biz_id";

        gateway.advance(ofMinutes(5));
        assertThat(gateway.column(states)).containsExactly("A 1 0", "B 2 0");
        assertThat(gateway.column("SELECT kind FROM alert_open")).contains("payload-unreadable");

        gateway.execute("UPDATE saga_instance SET payload = REVERSE(payload) WHERE biz_id = 'A'");
        gateway.advance(ofMinutes(2));
        assertThat(gateway.column(states)).containsExactly("A 2 0", "B 2 0");
    }

    @Test
    void theRunbookEndsASagaWhoseKeyIsLost() throws Exception {
        gateway = new SteppedGateway(folder, withKeys(OLD_KEY));
        gateway.receiver().respond("/steps/label", _ -> Reply.json(BODY));
        gateway.receiver().respond("/steps/later", 503);
        post("/sagas", "{\"saga\":\"checkout\",\"key\":\"A\",\"bizId\":\"A\",\"payload\":{}}");
        gateway.writeConfig(withKeys(NEW_KEY));
        gateway.restart().advance(ofMinutes(2));

        String runbook = Files.readString(Path.of("../../docs/en/runbooks/integrity.md"));
        gateway.execute(runbook.split("```sql|;\n```")[1].replace("LOST-KEY-ID", "old"));
        post("/sagas/" + gateway.column("SELECT saga_id FROM saga_instance").getFirst() + "/settle", REASON);
        long failures = gateway.stores().vault().unreadable();
        gateway.advance(ofMinutes(5));

        assertThat(gateway.column("SELECT status FROM saga_instance")).containsExactly("4");
        assertThat(gateway.stores().vault().unreadable()).isEqualTo(failures);
    }
}
