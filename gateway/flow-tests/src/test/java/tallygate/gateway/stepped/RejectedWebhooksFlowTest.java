package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.imitation.StripeCallback;

/** An endpoint rejects some of its provider's webhooks, and accepts the others. */
@Tag("slow")
@Tag("mysql")
class RejectedWebhooksFlowTest {
    private static final String KIND = "webhooks-rejected";

    @TempDir
    Path folder;

    private String provider;
    private SigningApi wechat;
    private SteppedGateway gateway;
    private int accepted;

    private void start(String name) throws Exception {
        provider = name;
        wechat = new SigningApi(provider, SigningApi.KeyMode.PUBLIC_KEY);
        gateway = new SteppedGateway(folder, config());
    }

    private String config() {
        return """
            endpoints:
              - { name: wx, account: china, provider: %s, %s, api-url: RECEIVER, route: orders }
              - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """.formatted(provider, wechat.settings());
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private String paid(String order) {
        String trade = """
            {"mchid":"1900000109","out_trade_no":"%1$s","transaction_id":"42%1$s","trade_state":"SUCCESS",\
            "success_time":"%2$s","amount":{"total":6600,"currency":"CNY"}}\
            """.formatted(order, gateway.now().truncatedTo(ChronoUnit.SECONDS));
        return """
            {"id":"id-%s","create_time":"%s","event_type":"TRANSACTION.SUCCESS","resource":%s}\
            """.formatted(
                order, gateway.now().truncatedTo(ChronoUnit.SECONDS), wechat.wechatResource("transaction", trade));
    }

    private int send(String body, Map<String, String> changedHeaders) {
        Map<String, String> headers =
                new HashMap<>(wechat.wechatHeaders(Long.toString(gateway.now().getEpochSecond()), body));
        headers.putAll(changedHeaders);
        return gateway.webhook("/callbacks/wx", headers, body.getBytes(UTF_8)).status();
    }

    private void accept(String body) {
        assertThat(send(body, Map.of())).isBetween(200, 204);
    }

    /** A valid webhook follows, so that the endpoint never rejects everything. */
    private void reject(String body, Map<String, String> changedHeaders) {
        assertThat(send(body, changedHeaders)).isGreaterThanOrEqualTo(400);
        accept(paid("OK" + ++accepted));
        gateway.advance(ofSeconds(5));
    }

    private void sendWithNewKey(String body) {
        reject(body, Map.of("Wechatpay-Serial", "PUB_KEY_ID_9"));
    }

    private List<Map<String, String>> factsAfter(Duration time) {
        gateway.skip(time).advance(ofSeconds(20));
        return RaisedAlerts.facts(gateway, KIND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wechatpay-v3", "wechatpay-v3-sm"})
    void threeEventsWithANewKeyAreAWarningUntilTheyAreStored(String name) throws Exception {
        start(name);
        List<String> bodies = List.of(paid("A"), paid("B"));
        bodies.forEach(this::sendWithNewKey);
        gateway.restart();
        bodies.forEach(this::sendWithNewKey);
        assertThat(factsAfter(ofMinutes(2))).isEmpty();

        String third = paid("C");
        sendWithNewKey(third);
        assertThat(factsAfter(ofMinutes(1)).getFirst())
                .containsAllEntriesOf(Map.of(
                        "account", "china",
                        "endpoint", "wx",
                        "reason", "key-unknown",
                        "orders", "3",
                        "amount", "198.00 CNY",
                        "biz_id", "C"));
        assertThat(gateway.get("/api/v1/alerts").body()).contains("uses a key that the endpoint lacks");

        bodies.forEach(this::accept);
        gateway.restart();
        assertThat(factsAfter(ofSeconds(1)).getFirst()).containsEntry("orders", "1");
        accept(third);
        assertThat(factsAfter(ofSeconds(1))).isEmpty();
    }

    @Test
    void aPaymentThatCouldNotBeDecryptedIsListedOnceTheKeyIsRight() throws Exception {
        start("wechatpay-v3");
        String right = config();
        gateway.reload(right.replaceFirst("api-v3-key: [^,]+", "api-v3-key: " + "x".repeat(32)));
        assertThat(send(paid("A"), Map.of())).isGreaterThanOrEqualTo(400);
        gateway.advance(ofSeconds(20));
        assertThat(gateway.get("/api/v1/rejected/payments").body()).doesNotContain("orderId");

        gateway.reload(right);
        sendWithNewKey(paid("B"));
        gateway.advance(ofSeconds(20));

        assertThat(gateway.get("/api/v1/rejected/payments").body()).contains("\"orderId\":\"A\"", "\"orderId\":\"B\"");
    }

    @Test
    void aRejectedRetryKeepsTheWarningOpenButOpensNone() throws Exception {
        start("wechatpay-v3");
        List<String> bodies = List.of(paid("A"), paid("B"), paid("C"));
        bodies.forEach(this::sendWithNewKey);
        assertThat(factsAfter(ofMinutes(20))).hasSize(1);
        sendWithNewKey(bodies.getFirst());
        assertThat(factsAfter(ofMinutes(25)).getFirst()).containsEntry("orders", "3");
        assertThat(factsAfter(ofMinutes(6))).isEmpty();

        bodies.forEach(this::sendWithNewKey);
        assertThat(factsAfter(ofMinutes(2))).isEmpty();
        gateway.skip(Duration.ofDays(8)).advance(ofMinutes(10));
        assertThat(gateway.number("SELECT COUNT(*) FROM missed_webhook")).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theResolutionSaysWhatIsStillMissing(int retried) throws Exception {
        start("wechatpay-v3");
        gateway.reload(config() + OnCall.CONFIG);
        var onCall = new OnCall(gateway);
        Instant began = gateway.now().truncatedTo(ChronoUnit.SECONDS);
        List<String> bodies = List.of(paid("A"), paid("B"), paid("C"));
        bodies.forEach(this::sendWithNewKey);
        gateway.advance(ofMinutes(3));
        assertThat(onCall.first(KIND).at("/incident/title").asText())
                .isEqualTo("Webhooks of account china are missing (3 orders, CNY 198.00)");
        assertThat(onCall.first(KIND).path("since").asText()).isEqualTo(began.toString());

        bodies.subList(0, retried).forEach(this::accept);
        gateway.advance(ofMinutes(40));

        JsonNode resolved =
                gateway.receiver().requests("/alerts").getLast().json().path("resolved");
        assertThat(resolved).hasSize(1);
        assertThat(resolved.toString().contains("still missing")).isEqualTo(retried < 3);
        assertThat(resolved.toString().contains("Orders affected: 2.")).isEqualTo(retried < 3);
    }

    @Test
    void aQuickRetryThatSucceedsRaisesNothing() throws Exception {
        start("wechatpay-v3");
        List<String> bodies = List.of(paid("A"), paid("B"), paid("C"));
        bodies.forEach(this::sendWithNewKey);
        gateway.advance(ofSeconds(30));
        bodies.forEach(this::accept);
        factsAfter(ofMinutes(2));
        assertThat(gateway.log()).doesNotContain("alert=" + KIND);
    }

    @Test
    void probesForgeriesAndReplaysAreNotCounted() throws Exception {
        start("wechatpay-v3");
        String stored = paid("STORED");
        accept(stored);
        reject(paid("PROBE"), Map.of("Wechatpay-Signature", "WECHATPAY/SIGNTEST/AAAA"));
        sendWithNewKey(paid("FORGED").replaceFirst("\"nonce\":\"....", "\"nonce\":\"else"));
        sendWithNewKey(stored.replace("id-STORED", "other-id"));
        sendWithNewKey(stored.replace("id-STORED", "other-type").replace("TRANSACTION.SUCCESS", "COMPLAINT.CREATE"));
        String old = paid("PURGED");
        gateway.skip(Duration.ofDays(2));
        sendWithNewKey(old);

        assertThat(gateway.column("SELECT event_id FROM missed_webhook")).isEmpty();
    }

    @Test
    void aSignedBodyThatDoesNotDecryptIsCounted() throws Exception {
        start("wechatpay-v3");
        for (String order : List.of("A", "B", "C")) {
            reject(paid(order).replaceFirst("\"nonce\":\"....", "\"nonce\":\"else"), Map.of());
        }
        assertThat(factsAfter(ofMinutes(1)).getFirst())
                .containsEntry("reason", "decrypt-failed")
                .containsEntry("orders", "3")
                .doesNotContainKeys("amount", "biz_id");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lateSignaturesCountUnlessTheyAreReplays(boolean isStored) throws Exception {
        start("wechatpay-v3");
        for (String order : List.of("A", "B", "C")) {
            String json = gateway.payment(order, 100);
            gateway.stripe("shop", isStored ? json : gateway.payment("other" + order, 100));
            StripeCallback late = StripeCallback.signed(
                    json, SteppedGateway.SECRET, gateway.now().minusSeconds(900));
            assertThat(gateway.webhook("/callbacks/shop", late.headers(), late.body())
                            .status())
                    .isGreaterThanOrEqualTo(400);
        }
        gateway.advance(ofSeconds(5));
        assertThat(factsAfter(ofMinutes(1)))
                .map(facts -> facts.get("reason"))
                .isEqualTo(isStored ? List.of() : List.of("timestamp-expired"));
    }
}
