package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.task.TaskId;

/** However a receiver says that the order does not exist yet, the ledger knows that it has booked nothing. */
@Tag("slow")
@Tag("mysql")
class EarlyOrderFlowTest {
    private static final Reply ACCEPTED = new Reply(202, Map.of("Location", "/status", "Retry-After", "60"), "");
    /** Unlike a dropped call, the stub does not book it. */
    private static final Reply UNKNOWN = Reply.of(500);

    /** A response, and whether the result "early" follows it through the API. */
    enum Way {
        STATUS(Reply.of(425), false),
        HEADER(new Reply(404, Map.of("Tallygate-Wait", "early"), ""), false),
        RESULT_OF_ACCEPTED(ACCEPTED, true),
        RESULT_OF_UNKNOWN(UNKNOWN, true),
        RESULT_THAT_REPEATS_THE_STATUS(Reply.of(425), true);

        @SuppressWarnings("ImmutableEnumChecker")
        final Reply reply;

        final boolean isReported;

        Way(Reply reply, boolean isReported) {
            this.reply = reply;
            this.isReported = isReported;
        }
    }

    /** A local handler that knows only order B. */
    public static final class Shop implements CallbackHandler {
        static final List<String> BOOKED = new CopyOnWriteArrayList<>();

        @Override
        public boolean handle(Envelope event, HandlerContext context) {
            return event.bizId().equals("B") && BOOKED.add(event.bizId() + " " + event.deltaMinor());
        }
    }

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, api-key: rk_live_1, api-url: RECEIVER }]
            routes:
              orders:
                retry: { schedule: [1m, 1m, 1m, 1m, 1m, 1m], jitter: 0% }
                breaker: { calls: 0 }
                handler: { kind: http, url: "RECEIVER/orders" }
            """);
        gateway.receiver().respond("/v1/", _ -> Reply.json("{\"data\":[]}"));
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            assertThat(closing.command("ledger", "verify").exit()).isZero();
        }
    }

    /** The receiver knows only order B. */
    private void respondToOthers(Reply reply) {
        gateway.receiver()
                .respond("/orders", call -> call.json().path("bizId").asText().equals("B") ? Reply.of(204) : reply);
    }

    private void providerKnowsTheOrder() {
        gateway.receiver()
                .respond(
                        "/v1/payment_intents/", _ -> Reply.json("{\"id\":\"pi_A\",\"metadata\":{\"order_id\":\"B\"}}"));
    }

    private String paymentWithoutOrder() {
        return gateway.payment("A", 500).replace("\"order_id\":\"A\"", "");
    }

    private TaskId task() throws Exception {
        return new TaskId(gateway.number("SELECT id FROM async_task WHERE event_id = 'evt_A'"));
    }

    private void send(String event, Way way) throws Exception {
        respondToOthers(way.reply);
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        advanceToAttempt(1);
        if (way.isReported) {
            reportEarly();
        }
    }

    private void advanceToAttempt(int number) {
        for (int step = 0; step < 200 && gateway.receiver().requests("/orders").size() < number; step++) {
            gateway.advance(Duration.ofSeconds(1));
        }
        assertThat(gateway.receiver().requests("/orders")).hasSize(number);
    }

    private void reportEarly() throws Exception {
        String result = "{\"outcome\":\"early\",\"error\":\"no such order\",\"retryAfterSeconds\":30}";
        assertThat(gateway.post("/api/v1/tasks/" + task() + "/result", result).status())
                .isEqualTo(204);
    }

    private void request(OperatorAction action) {
        gateway.stores().approvals(false).request(action, new Actor("operator", "cli"), "mistyped");
        gateway.advance(Duration.ofSeconds(5));
    }

    private void assertOnlyTheNewOrderGetsAnAssignedPayment() throws Exception {
        request(new OperatorAction.AssignOrder(task(), "B"));
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().requests("/orders"))
                .extracting(call ->
                        call.json().path("bizId").asText() + " " + call.json().at("/effect/deltaMinor"))
                .containsExactly("A 500", "B 500");
        var calls = gateway.receiver().requests("/orders");
        assertThat(calls.getFirst().headers().getFirst("webhook-id"))
                .isEqualTo("msg_" + calls.getFirst().json().path("taskId").asText());
        assertThat(calls.stream()
                        .map(call -> call.headers().getFirst("webhook-id"))
                        .distinct())
                .as("a webhook-id for each idempotency key")
                .hasSameSizeAs(
                        calls.stream().map(StubReceiver.Request::key).distinct().toList());
        assertThat(gateway.column("SELECT biz_id FROM async_task WHERE status IN (0, 1)"))
                .as("still waiting")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anAssignedPaymentLeavesNothingWaitingOnTheOldOrder(Way way) throws Exception {
        send(gateway.payment("A", 500), way);

        assertOnlyTheNewOrderGetsAnAssignedPayment();
    }

    @ParameterizedTest
    @EnumSource
    void aMissingOrderIsLookedUp(Way way) throws Exception {
        providerKnowsTheOrder();
        send(paymentWithoutOrder(), way);
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("B", 500L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "too early: HTTP 425 (empty)",
                "too early: the order does not exist yet",
                "the order does not exist yet: HTTP 404 (empty)"
            })
    void theWordingsOfEarlierVersionsAreUnderstood(String stored) throws Exception {
        send(gateway.payment("A", 500), Way.STATUS);
        gateway.execute("UPDATE task_attempt SET error = '" + stored + "'");
        gateway.execute("UPDATE async_task SET last_error_sentence = NULL, last_error = '" + stored + "'");

        assertOnlyTheNewOrderGetsAnAssignedPayment();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLocalHandlerGetsTheOrderThatIsAssignedOrLookedUp(boolean isAssigned) throws Exception {
        Shop.BOOKED.clear();
        gateway.reload("""
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, api-key: rk_live_1, api-url: RECEIVER }]
            routes: { orders: { handler: { kind: local, class: "%s" } } }
            """.formatted(Shop.class.getName()));
        providerKnowsTheOrder();
        assertThat(gateway.stripe("shop", isAssigned ? gateway.payment("A", 500) : paymentWithoutOrder()))
                .isEqualTo(200);
        gateway.advance(Duration.ofMinutes(3));
        if (isAssigned) {
            request(new OperatorAction.AssignOrder(task(), "B"));
        }

        assertThat(Shop.BOOKED).containsExactly("B 500");
        assertThat(gateway.column("SELECT biz_id FROM async_task WHERE status IN (0, 1)"))
                .isEmpty();
    }

    @Test
    void aRepeatedResultDoesNotAnswerALaterAttempt() throws Exception {
        send(gateway.payment("A", 500), Way.RESULT_THAT_REPEATS_THE_STATUS);
        respondToOthers(Reply.DROP);
        advanceToAttempt(2);
        respondToOthers(Reply.of(503));
        advanceToAttempt(3);

        request(new OperatorAction.AssignOrder(task(), "B"));
        respondToOthers(Reply.of(204));
        gateway.advance(Duration.ofMinutes(5));

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("B", 500L));
    }

    @Test
    void aReversalThatWasPlannedBeforeTheResultDoesNotGoOutAlone() throws Exception {
        respondToOthers(UNKNOWN);
        assertThat(gateway.stripe("shop", gateway.payment("A", 500))).isEqualTo(200);
        advanceToAttempt(1);
        request(new OperatorAction.VoidEvent(task()));
        reportEarly();
        gateway.execute("UPDATE async_task SET link_due = UTC_TIMESTAMP(3) WHERE event_id = 'evt_A'");
        gateway.advance(Duration.ofSeconds(10));

        respondToOthers(Reply.of(204));
        gateway.advance(Duration.ofMinutes(5));

        assertThat(gateway.receiver().orders("/orders")).isEmpty();
    }
}
