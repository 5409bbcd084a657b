package tallygate.gateway.stepped;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.StubReceiver.Request;
import tallygate.gateway.task.TaskId;
import tallygate.imitation.StripeEvents;

/** Webhooks and payment records that are large enough to be compressed, with a key and without. */
@Tag("slow")
@Tag("mysql-ci")
class CompressionFlowTest {
    private static final String SHOP = """
        approvals: off
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
          - { name: old, provider: stripe, secrets: [SECRET], route: old }
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" } }
          old: { handler: { kind: http, url: "RECEIVER/old", format: original } }
        retention: { payloads: 1d }
        """;
    private static final String KEY =
            "privacy: { keys: [{ id: k, key: \"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\" }] }\n";
    private static final String NOTE = "Zoë orders green tea, 绿茶. ".repeat(200);
    private static final String REASON = "{\"reason\":\"checked\"}";

    private static final Reply REFUSAL = new Reply(422, Map.of("Tallygate-Failure", "refused"), "");

    @TempDir
    Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void start(boolean hasKey) throws Exception {
        gateway = new SteppedGateway(folder, SHOP + (hasKey ? KEY : ""));
    }

    /** Sends a large webhook, and returns its body. */
    private String pay(String endpoint, String order) throws Exception {
        String body = gateway.payment(order, 5000)
                .replace(
                        "\"currency\"",
                        "\"description\":\"" + NOTE + "\",\"receipt_email\":\"zoe@example.org\",\"currency\"");
        assertThat(gateway.stripe(endpoint, body)).isEqualTo(200);
        gateway.runUntilIdle();
        return body;
    }

    private String task(String order) throws Exception {
        return gateway.column("SELECT MIN(id) FROM async_task WHERE biz_id = '" + order + "'")
                .getFirst();
    }

    private void post(String path, String json) {
        var response = gateway.post("/api/v1" + path, json);
        assertThat(response.status()).as(response.body()).isBetween(200, 202);
        gateway.advance(ofSeconds(5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWebhookTakesLessRoomAndIsForwardedUnchangedAfterARestart(boolean hasKey) throws Exception {
        start(hasKey);
        gateway.receiver().respond("/old", 503);
        String body = pay("old", "A");

        assertThat(gateway.number("SELECT LENGTH(CONCAT_WS('', payload, content, request_headers)) FROM async_task"))
                .isLessThan(body.length() / 4);
        gateway.receiver().respond("/old", 200);
        gateway.restart().advance(ofMinutes(5));
        List<Request> calls = gateway.receiver().requests("/old");
        assertThat(calls).hasSizeGreaterThan(1).extracting(Request::body).containsOnly(body);
        assertThat(gateway.column("SELECT status FROM async_task_view")).containsExactly("success");
    }

    @Test
    void aCompressedWebhookIsEncryptedOnceThereIsAKey() throws Exception {
        start(false);
        gateway.receiver().respond("/old", 503);
        String body = pay("old", "A");

        gateway.writeConfig(SHOP + KEY);
        gateway.restart().advance(ofMinutes(3));
        assertThat(gateway.column("SELECT CONCAT(payload_key, compression) FROM async_task"))
                .containsExactly("11");
        int before = gateway.receiver().requests("/old").size();
        gateway.receiver().respond("/old", 200);
        gateway.advance(ofMinutes(15));

        assertThat(gateway.receiver().requests("/old"))
                .hasSizeGreaterThan(before)
                .extracting(Request::body)
                .containsOnly(body);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCompressedPayloadCanBeEditedAndErased(boolean hasKey) throws Exception {
        start(hasKey);
        gateway.receiver().respond("/orders", _ -> REFUSAL);
        pay("shop", "A");
        gateway.receiver().respond("/orders", 204);

        post("/tasks/" + task("A") + "/content", "{\"content\":\"short\",\"reason\":\"a typo\"}");
        post("/tasks/" + task("A") + "/retry", REASON);
        assertThat(gateway.receiver()
                        .requests("/orders")
                        .getLast()
                        .json()
                        .path("payload")
                        .asText())
                .isEqualTo("short");

        post("/tasks/" + task("A") + "/erase", REASON);
        assertThat(gateway.number("SELECT COUNT(payload) FROM async_task")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void erasureFindsTheCustomerInACompressedEventWithoutAnOrder(boolean hasKey) throws Exception {
        start(hasKey);
        pay("shop", "A");
        String fields = "\"id\":\"cus_1\",\"object\":\"customer\",\"email\":\"zoe@example.org\",\"description\":\""
                + NOTE + "\"";
        gateway.stripe("shop", StripeEvents.event("evt_customer", "customer.updated", gateway.now(), fields));
        gateway.advance(ofMinutes(15));
        assertThat(gateway.number("SELECT SUM(compression) FROM async_task")).isEqualTo(2);

        post("/tasks/" + task("A") + "/erase", REASON);

        assertThat(gateway.number("SELECT COUNT(payload) FROM async_task")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aResolvedDeliveryIsTakenBackAfterItsCompressedPayloadHasExpired(boolean hasKey) throws Exception {
        start(hasKey);
        gateway.receiver().respond("/orders", _ -> REFUSAL);
        pay("shop", "A");
        assertThat(gateway.command("deliveries", "resolve", task("A"), "--reason", "the shop has it")
                        .exit())
                .isZero();
        gateway.skip(ofDays(2)).advance(ofMinutes(5));
        assertThat(gateway.number("SELECT COUNT(payload) FROM async_task")).isZero();
        gateway.receiver().respond("/orders", 204);

        post("/tasks/" + task("A") + "/force?shopLacksIt=true", REASON);

        assertThat(gateway.column("SELECT status FROM async_task_view")).containsExactly("success");
    }

    @Test
    void aShopsOwnTaskThatStartsLikeZstdIsNotDecompressed() throws Exception {
        start(false);
        // The zstd frame of "abc".
        gateway.execute("INSERT INTO async_task (route, biz_type, biz_id, event_id, payload)"
                + " VALUES ('orders', 'file', 'A', 'by-sql', X'28B52FFD2003190000616263')");
        gateway.advance(ofSeconds(5));

        assertThat(gateway.stores()
                        .admin()
                        .content(TaskId.of(task("A")))
                        .orElseThrow()
                        .content())
                .asHexString()
                .isEqualTo("28B52FFD2003190000616263");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "payload = LEFT(payload, 40)",
                "payload = ''",
                "payload = 'text'",
                "compression = 7",
                "payload = X'28B52FFD2003190000616263'",
                "payload = X'28B52FFDA0FFFFFF7F190000616263'"
            })
    void aDamagedPayloadIsNotSentAndStopsNoOtherDelivery(String damage) throws Exception {
        start(false);
        gateway.receiver().respond("/old", 503);
        pay("old", "A");
        String intact = pay("old", "B");
        gateway.execute("UPDATE async_task SET " + damage + " WHERE biz_id = 'A'");
        int before = gateway.receiver().requests("/old").size();
        gateway.receiver().respond("/old", 200);

        gateway.restart().advance(ofMinutes(5));

        assertThat(gateway.receiver().requests("/old").stream().skip(before))
                .extracting(Request::body)
                .containsExactly(intact);
        assertThat(gateway.column("SELECT last_error FROM async_task WHERE biz_id = 'A'")
                        .getFirst())
                .contains("its stored request cannot be read");
    }

    @Test
    void aPaymentRecordThatHasGrownIsCompressedAndStillBooked() throws Exception {
        start(true);
        pay("shop", "A");

        for (int refund = 1; refund <= 8; refund++) {
            String fields = StripeEvents.moneyBack("re_" + refund, "refund", "A", 100, "succeeded");
            gateway.stripe("shop", StripeEvents.event("evt_re" + refund, "refund.created", gateway.now(), fields));
            gateway.runUntilIdle();
        }

        assertThat(gateway.number("SELECT SUM(compression) FROM payment")).isOne();
        assertThat(gateway.ledger()).containsEntry("A", 4200L);
        assertThat(gateway.command("ledger", "verify").exit()).isZero();
        RootSql.execute(gateway.database(), "UPDATE payment SET state = LEFT(state, 60)");
        var damaged = gateway.command("ledger", "verify");
        assertThat(damaged.exit()).as(damaged.err()).isOne();
        assertThat(damaged.out()).contains("pi_A");
    }
}
