package tallygate.gateway.stepped;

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
import tallygate.gateway.audit.Actor;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.stepped.SteppedGateway.Response;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** Erasing a payment reaches what else names its customer. */
@Tag("slow")
@Tag("mysql")
class ErasureFlowTest {
    private static final String KEY =
            "privacy: { keys: [{ id: k, key: \"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\" }] }\n";
    private static final String SHOP = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        sagas:
          participants: { shop: { url: "RECEIVER/steps" } }
          definitions:
            ship: { steps: [{ name: send, participant: shop, action: /send, pivot: true, timeout: 20s, timeout-floor: 20s }] }
        """;
    private static final String ALONE = "approvals: off\n";
    private static final String ADA = "Ada@Example.org";
    private static final String KEPT = "SELECT event_id FROM async_task WHERE payload IS NOT NULL ORDER BY event_id";
    private static final String REJECTED = "SELECT id FROM rejected_callback ORDER BY id";

    @TempDir
    Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private String event(String id, String type, String object) {
        return "{\"id\":\"%s\",\"type\":\"%s\",\"created\":%d,\"data\":{\"object\":%s}}"
                .formatted(id, type, gateway.now().getEpochSecond(), object);
    }

    private void send(String event) throws Exception {
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        gateway.advance(ofSeconds(1));
    }

    private String payment(String order, String address) {
        return event("paid-" + order, "payment_intent.succeeded", """
            {"id":"pi_%1$s","object":"payment_intent","metadata":{"order_id":"%1$s"},"customer":"cus_AdaLovelace01",\
            "receipt_email":"%2$s","amount_received":2490,"currency":"usd","status":"succeeded"}\
            """.formatted(order, address));
    }

    private String customer(String event, String id, String address) {
        return event(event, "customer.updated", "{\"id\":\"%s\",\"email\":\"%s\"}".formatted(id, address));
    }

    private void reject(String event) throws Exception {
        assertThat(gateway.stripe(gateway.node(), "shop", event, "whsec_b3RoZXI="))
                .isEqualTo(401);
        gateway.advance(ofSeconds(1));
    }

    private Response erase(String order, String more) throws Exception {
        long task = gateway.number("SELECT id FROM async_task WHERE event_id = 'paid-" + order + "'");
        return gateway.post("/api/v1/tasks/" + task + "/erase", "{\"reason\":\"she asked\"" + more + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", KEY})
    void reachesTheCustomersEventsWithoutAnOrderAndTheOrdersSagas(String keys) throws Exception {
        gateway = new SteppedGateway(folder, ALONE + SHOP + keys);
        gateway.receiver().respond("/steps", call -> Reply.json(call.body()));
        send(customer("by-address", "cus_Other00000001", "ada@example.org"));
        send(payment("A", ADA));
        send(payment("B", "b@example.org"));
        send(customer("by-id", "cus_AdaLovelace01", "new@example.org"));
        send(event("failed", "payment_intent.payment_failed", """
            {"id":"pi_F","object":"payment_intent","receipt_email":"%s","amount":100,"currency":"usd"}\
            """.formatted(ADA)));
        send(customer("namesake", "cus_Other00000002", "granada@example.org"));
        for (String order : List.of("A", "B")) {
            gateway.post("/api/v1/sagas", """
                {"saga":"ship","key":"%1$s","bizId":"%1$s","payload":{"street":"17 Example Street"}}
                """.formatted(order));
        }
        gateway.runUntilIdle();

        assertThat(erase("A", "").body()).contains("\"executed\":true");

        assertThat(gateway.column(KEPT)).containsExactly("namesake", "paid-B");
        assertThat(gateway.column("SELECT biz_id FROM saga_instance s JOIN saga_log l ON l.saga_id = s.saga_id"
                        + " WHERE LENGTH(s.payload) > 0 OR l.response IS NOT NULL"))
                .containsExactly("B");
    }

    @Test
    void waitsForAnUnfinishedEventOfTheCustomer() throws Exception {
        gateway = new SteppedGateway(folder, ALONE + SHOP);
        send(payment("A", ADA));
        gateway.receiver().respond("/orders", _ -> new Reply(500, Map.of(), ""));
        send(customer("waiting", "cus_Other00000001", ADA));

        assertThat(erase("A", "").body()).contains("cannot be erased yet");
        assertThat(gateway.column(KEPT)).containsExactly("paid-A", "waiting");
    }

    @Test
    void twoWaitingRequestsMayCoverTheSameEvent() throws Exception {
        gateway = new SteppedGateway(folder, SHOP);
        send(payment("A", ADA));
        send(payment("B", ADA));
        send(customer("both", "cus_AdaLovelace01", ADA));
        erase("A", "");
        erase("B", "");

        for (String approval : gateway.column("SELECT id FROM approval ORDER BY id")) {
            assertThat(gateway.stores()
                            .approvals()
                            .decide(Long.parseLong(approval), true, new Actor("lin", "test"), ""))
                    .isEqualTo(ApprovalStore.Outcome.DONE);
        }
        assertThat(gateway.column(KEPT)).isEmpty();
    }

    @Test
    void erasesOnlyTheRejectedRequestsThatTheOperatorConfirms() throws Exception {
        gateway = new SteppedGateway(folder, ALONE + SHOP + KEY);
        send(payment("A", ADA));
        reject(payment("genuine", ADA));
        reject(customer("forged", "cus_Other00000001", ADA));
        reject(customer("stranger", "cus_Other00000002", "b@example.org"));
        List<String> rejected = gateway.column(REJECTED);

        assertThat(erase("A", "").body())
                .contains("Rejected requests " + rejected.get(0) + ", " + rejected.get(1) + " name this customer");
        assertThat(erase("A", ",\"rejected\":[\"" + rejected.get(2) + "\"]").status())
                .isEqualTo(409);
        assertThat(gateway.column(KEPT)).containsExactly("paid-A");

        assertThat(erase("A", ",\"rejected\":[\"" + rejected.get(1) + "\"]").body())
                .contains("\"executed\":true");
        assertThat(gateway.column(REJECTED)).containsExactly(rejected.get(0), rejected.get(2));
        assertThat(gateway.column(KEPT)).isEmpty();
    }
}
