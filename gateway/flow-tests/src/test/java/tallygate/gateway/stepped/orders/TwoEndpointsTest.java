package tallygate.gateway.stepped.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.stepped.movein.PayPal;
import tallygate.gateway.stepped.movein.Provider;
import tallygate.imitation.StripeEvents;

/** One merchant's webhooks reach the endpoints {@code old} and {@code new}, which name no common account. */
@Tag("slow")
@Tag("mysql")
class TwoEndpointsTest {
    private static final String CONFIG = """
        approvals: off
        endpoints:
          - { name: old, %s }
          - { name: new, %s }
        routes:
          orders: { events: ["effect:*"], handler: { kind: http, url: RECEIVER/orders } }
          alias: { handler: { kind: http, url: RECEIVER/orders, timeout: 9s } }
          other: { handler: { kind: http, url: RECEIVER/other } }
          plugin: { handler: { kind: http, url: RECEIVER/plugin, format: original } }
        """;
    private static final String STRIPE = "provider: stripe, secrets: [SECRET], environment: live, route: ";
    private static final Map<String, String> FORM = Map.of("Content-Type", "application/x-www-form-urlencoded");

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    private void start(String ofOld, String ofNew) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG.formatted(ofOld, ofNew));
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            var verified = closing.command("ledger", "verify");
            assertThat(verified.exit()).as(verified.out()).isZero();
        }
    }

    private String event(String id, String type, String fields) {
        return StripeEvents.liveEvent(id, type, gateway.now(), fields);
    }

    private String payment(String order, long minor) {
        return "{\"livemode\":true," + gateway.payment(order, minor).substring(1);
    }

    private String refund(String id, long minor) {
        return event("evt_" + id, "refund.created", StripeEvents.moneyBack(id, "refund", "A", minor, "succeeded"));
    }

    private void send(String json, String... endpoints) throws Exception {
        for (String endpoint : endpoints) {
            assertThat(gateway.stripe(endpoint, json)).isEqualTo(200);
            gateway.advance(ofSeconds(10));
        }
    }

    /** Counts each delivered effect, whatever its idempotency key. */
    private long delivered(String path) {
        return gateway.receiver().requests(path).stream()
                .mapToLong(request -> request.json().at("/effect/deltaMinor").asLong())
                .sum();
    }

    private void assertBooked(long minor, boolean feedsOther) throws Exception {
        gateway.advance(ofMinutes(2));
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", minor));
        assertThat(delivered("/orders")).isEqualTo(minor);
        assertThat(delivered("/other")).isEqualTo(feedsOther ? minor : 0);
        assertThat(gateway.discrepancyKinds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"orders, old, new", "alias, new, old", "other, old, new", "other, new, old"})
    void eachReceiverGetsEachMovementOnceWhicheverEndpointIsFirst(String route, String first, String second)
            throws Exception {
        start(STRIPE + "orders", STRIPE + route);

        send(payment("A", 5000), first, second);
        send(refund("re_1", 1000), second, first);
        send(refund("re_2", 200), second, first);
        gateway.restart();
        send(refund("re_3", 30), first, second);
        send(
                event(
                        "evt_du",
                        "charge.dispute.funds_withdrawn",
                        StripeEvents.moneyBack("du_1", "dispute", "A", 700, "needs_response")),
                second,
                first);

        assertBooked(3070, route.equals("other"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "other"})
    void twoNodesBookItOnceAtTheSameTime(String route) throws Exception {
        start(STRIPE + "orders", STRIPE + route);
        var second = gateway.addNode();
        gateway.runUntilIdle();

        gateway.whileNodesWork(() -> {
            for (int order = 0; order < 30; order++) {
                String json = payment("A" + order, 100);
                List.of("old", "new").parallelStream().forEach(endpoint -> {
                    try {
                        gateway.stripe(
                                endpoint.equals("old") ? gateway.node() : second,
                                endpoint,
                                json,
                                SteppedGateway.SECRET);
                    } catch (GeneralSecurityException e) {
                        throw new IllegalStateException(e);
                    }
                });
            }
        });
        gateway.advance(ofMinutes(2));

        assertThat(gateway.ledger().values()).hasSize(30).containsOnly(100L);
        assertThat(delivered("/orders")).isEqualTo(3000);
        assertThat(delivered("/other")).isEqualTo(route.equals("other") ? 3000 : 0);
    }

    @Test
    void anUnchangedShopGetsEveryWebhook() throws Exception {
        start(STRIPE + "plugin", STRIPE + "plugin");

        send(payment("A", 5000), "old", "new");
        send(refund("re_1", 1000), "new", "old");

        assertThat(gateway.receiver().requests("/plugin")).hasSize(4);
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 4000L));
    }

    @Test
    void aTestNeverJoinsALivePayment() throws Exception {
        String unstated = "provider: stripe, secrets: [SECRET], route: orders";
        start(unstated, unstated);

        send("{\"livemode\":false," + gateway.payment("A", 5000).substring(1), "old");
        send(payment("A", 5000), "new");

        assertThat(gateway.column("SELECT CONCAT(account, ' ', is_test + 0, ' ', delta_minor) FROM ledger_entry"))
                .containsExactlyInAnyOrder("old 1 5000", "new 0 5000");
    }

    @Test
    void aPaymentFromBeforeTheSecondAccountIsJoinedAndOneAccountStoresNoFurtherKey() throws Exception {
        start(STRIPE + "orders", STRIPE + "orders, account: old");
        send(payment("A", 5000), "old");
        assertThat(gateway.column("SELECT payment_key FROM payment")).containsExactly("old:pi_A");
        gateway.reload(CONFIG.formatted(STRIPE + "orders", STRIPE + "orders"));

        send(payment("A", 5000), "new");
        send(refund("re_1", 1000), "new", "old");

        assertBooked(4000, false);
    }

    @Test
    void aVoidAndARebuildCoverBothReceivers() throws Exception {
        start(STRIPE + "orders", STRIPE + "other");
        send(payment("A", 5000), "old", "new");
        gateway.execute("UPDATE payment SET state = 'x' WHERE state IS NOT NULL");
        var rebuilt = gateway.command("ledger", "rebuild", "old:pi_A", "--reason", "damaged");
        assertThat(rebuilt.exit()).as(rebuilt.out() + rebuilt.err()).isZero();
        send(refund("re_1", 1000), "new", "old");
        assertBooked(4000, true);

        String task = gateway.column("SELECT MAX(id) FROM async_task WHERE source = 'new'")
                .getFirst();
        assertThat(gateway.command("ledger", "void", task, "--reason", "checked")
                        .exit())
                .isZero();

        assertBooked(5000, true);
    }

    private void renew(int period, String... endpoints) throws Exception {
        send(event("evt_in" + period, "invoice.paid", """
            "id":"in_%1$d","object":"invoice","subscription":"sub_1","payment_intent":"pi_%1$d","amount_paid":900,\
            "currency":"usd","status":"paid","metadata":{"order_id":"A"}\
            """.formatted(period)), endpoints);
        send(event("evt_pi" + period, "payment_intent.succeeded", """
            "id":"pi_%1$d","object":"payment_intent","invoice":"in_%1$d","amount_received":900,"currency":"usd","status":"succeeded"\
            """.formatted(period)), endpoints);
    }

    @Test
    void aSubscriptionThatWasBookedAtBothAccountsRenewsOnceAtEachReceiver() throws Exception {
        start(STRIPE + "orders", STRIPE + "other");
        renew(1, "old");
        gateway.execute("DELETE FROM payment WHERE payment_key LIKE '*%'");
        gateway.execute("UPDATE payment SET payment_key = CONCAT('hidden ', payment_key)");
        renew(1, "new");
        gateway.execute("DELETE FROM payment WHERE payment_key LIKE '*%'");
        gateway.execute("UPDATE payment SET payment_key = REPLACE(payment_key, 'hidden ', '')");

        renew(2, "old", "new");
        renew(3, "new", "old");
        gateway.advance(ofMinutes(2));

        assertThat(delivered("/orders")).isEqualTo(2700);
        assertThat(delivered("/other")).isEqualTo(2700);
        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 3600L));
    }

    @Test
    void bothMolliesBookOnce() throws Exception {
        start(
                "provider: mollie-legacy, api-key: live_%s, api-url: RECEIVER/api, environment: live, route: orders"
                        .formatted("k".repeat(30)),
                "provider: mollie, secrets: [SECRET], environment: live, route: orders");
        String payment = """
            {"resource":"payment","id":"tr_1","mode":"live","status":"paid","paidAt":"%s",\
            "amount":{"value":"50.00","currency":"EUR"},"metadata":{"order_id":"A"}}\
            """.formatted(gateway.now());
        gateway.receiver().respond("/api", _ -> StubReceiver.Reply.json(payment));
        byte[] event = """
            {"resource":"event","id":"event_1","type":"payment.paid","entityId":"tr_1","createdAt":"%s","_embedded":{"entity":%s}}\
            """.formatted(gateway.now(), payment).getBytes(UTF_8);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SteppedGateway.SECRET.getBytes(UTF_8), "HmacSHA256"));

        gateway.webhook("/callbacks/old", FORM, "id=tr_1".getBytes(UTF_8));
        gateway.webhook(
                "/callbacks/new",
                Map.of(
                        "Content-Type",
                        "application/json",
                        "X-Mollie-Signature",
                        "sha256=" + HexFormat.of().formatHex(mac.doFinal(event))),
                event);

        assertBooked(5000, false);
        assertThat(gateway.column("SELECT source FROM async_task WHERE amount_minor = 5000"))
                .containsOnly("old", "new");
    }

    @Test
    void payPalAndItsIpnBookOnce() throws Exception {
        var paypal = new PayPal();
        var keys = new TreeMap<>(paypal.keys());
        keys.keySet().removeIf(key -> key.startsWith("client-"));
        start(
                "provider: paypal-ipn, api-url: RECEIVER/api, merchant-id: 645WT4RL28AL2, environment: live, route:"
                        + " orders",
                "provider: paypal, environment: live, route: orders, "
                        + PlainJson.MAPPER.writeValueAsString(keys).replaceAll("[{}]", ""));
        gateway.receiver().respond("/api", _ -> new StubReceiver.Reply(200, Map.of(), "VERIFIED"));
        var order = new Provider.Order(1, "A", 5000, gateway.now());

        String capture = send(paypal.pay(order, gateway.now()).getLast());
        sendIpn("payment_status=Completed&mc_gross=50.00&txn_id=" + capture);
        String refund = send(paypal.refund(order, 1000, gateway.now()).getLast());
        sendIpn("payment_status=Refunded&mc_gross=-10.00&txn_id=%s&parent_txn_id=%s".formatted(refund, capture));

        assertBooked(4000, false);
        assertThat(gateway.column("SELECT source FROM async_task WHERE amount_minor = 1000"))
                .containsOnly("old", "new");
    }

    /** Returns the id of the capture or refund. */
    private String send(Provider.Webhook webhook) throws Exception {
        gateway.webhook("/callbacks/new", webhook.headers(), webhook.body().getBytes(UTF_8));
        return PlainJson.MAPPER.readTree(webhook.body()).at("/resource/id").asText();
    }

    private void sendIpn(String fields) {
        gateway.webhook(
                "/callbacks/old",
                FORM,
                (fields + "&receiver_id=645WT4RL28AL2&mc_currency=USD&custom=A").getBytes(UTF_8));
        gateway.advance(ofSeconds(10));
    }
}
