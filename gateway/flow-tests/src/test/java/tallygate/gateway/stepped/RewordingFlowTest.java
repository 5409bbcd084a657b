package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.task.TaskId;
import tallygate.imitation.StripeEvents;

/** Faults, holds and incidents have the same results, whatever the English messages say. */
@Tag("slow")
@Tag("mysql")
@Isolated
@ParameterizedClass(name = "reworded: {0}")
@ValueSource(booleans = {false, true})
class RewordingFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes:
          orders:
            retry: { schedule: [20s, 20s, 20s, 20s, 20s, 20s, 20s, 20s, 20s, 20s, 20s, 20s, 20s, 20s, 1h], jitter: 0% }
            breaker: { calls: 0 }
            handler: { kind: http, url: "RECEIVER/orders" }
        """;
    private static final String SAGAS = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        sagas:
          participants: { store: { url: "RECEIVER" } }
          definitions:
            order:
              time-limit: 1h
              steps: [{ name: stock, participant: store, action: /freeze, compensation: /unfreeze }]
        """;
    private static final Reply BOOKED_APART = new Reply(500, Map.of("Tallygate-Failure", "booked-apart"), "");

    @Parameter
    boolean isReworded;

    @TempDir
    Path folder;

    private SteppedGateway gateway;

    @BeforeEach
    void reword() {
        Rewording.set(isReworded);
    }

    @AfterEach
    void stop() throws Exception {
        try {
            gateway.close();
        } finally {
            Rewording.set(false);
        }
    }

    private void pay(String order, Reply reply) throws Exception {
        gateway.receiver().respond("/orders", _ -> reply);
        assertThat(gateway.stripe("shop", gateway.payment(order, 500))).isEqualTo(200);
        gateway.advance(Duration.ofSeconds(1));
    }

    private void failFor3Minutes(Reply reply) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        pay("A", reply);
        gateway.advance(Duration.ofMinutes(3));
    }

    private JsonNode task(String order) throws Exception {
        long id = gateway.number("SELECT id FROM async_task WHERE event_id = 'evt_" + order + "'");
        return gateway.get("/api/v1/tasks/" + id).json();
    }

    private static String fields(JsonNode item, String... names) {
        return Stream.of(names).map(name -> item.path(name).asText("-")).collect(Collectors.joining(" "));
    }

    private List<String> list(String path, String... names) {
        return gateway.get(path)
                .json()
                .path("items")
                .valueStream()
                .map(item -> fields(item, names))
                .toList();
    }

    private List<String> incidents() {
        return list("/api/v1/incidents", "kind", "cause");
    }

    @Test
    void aMissingPathIsARefusal() throws Exception {
        failFor3Minutes(Reply.of(404));

        assertThat(task("A").path("lastError").asText())
                .isEqualTo(isReworded ? "»UGGC 404 (rzcgl)" : "HTTP 404 (empty)");
        assertThat(fields(task("A"), "status", "lastOutcome", "mayBeApplied")).isEqualTo("pending refused false");
        assertThat(incidents()).containsExactly("not-delivered http-404");
    }

    @Test
    void aDroppedConnectionIsAnOutage() throws Exception {
        failFor3Minutes(Reply.DROP);

        assertThat(fields(task("A"), "status", "lastOutcome", "mayBeApplied")).isEqualTo("pending unknown true");
        assertThat(incidents()).containsExactly("not-delivered unavailable");
    }

    @Test
    void aRefusalFromAnotherTimeBlamesTheClock() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        // The receiver's Date header has the real time.
        gateway.skip(Duration.ofHours(1));
        pay("A", Reply.of(401));
        gateway.advance(Duration.ofMinutes(3));

        assertThat(list("/api/v1/incidents", "cause")).containsExactly("clock");
    }

    @Test
    void aDeliveryThatWasTooEarlyIsWithdrawnWithoutAReversal() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        pay("A", Reply.of(425));
        assertThat(fields(task("A"), "status", "waits", "mayBeApplied")).isEqualTo("pending early false");

        gateway.receiver()
                .respond(
                        "/orders",
                        call -> Reply.of(call.json().path("bizId").asText().equals("B") ? 204 : 425));
        var move = new OperatorAction.AssignOrder(TaskId.of(task("A").path("id").asText()), "B");
        gateway.stores().approvals(false).request(move, new Actor("operator", "cli"), "mistyped");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(gateway.receiver().requests("/orders").stream()
                        .map(call -> call.json().path("bizId").asText() + " "
                                + call.json().at("/effect/deltaMinor"))
                        .distinct())
                .containsExactly("A 500", "B 500");
    }

    @Test
    void onlyTheHeaderSaysThatAFailureMayHaveBooked() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        pay("A", BOOKED_APART);
        pay("B", new Reply(202, Map.of("Location", "/status", "Retry-After", "60"), ""));
        gateway.post(
                "/api/v1/tasks/" + task("B").path("id").asText() + "/result",
                "{\"outcome\":\"failed\",\"error\":\"booked-apart: so I say\"}");
        gateway.runUntilIdle();

        assertThat(fields(task("A"), "status", "lastOutcome")).isEqualTo("failed unknown");
        assertThat(fields(task("B"), "status", "lastOutcome")).isEqualTo("failed refused");
    }

    @Test
    void aHoldKeepsItsReason() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        gateway.stripe("shop", StripeEvents.payment("A", 500, gateway.now().minus(Duration.ofDays(4_000))));
        pay("B", Reply.of(503));
        gateway.execute("UPDATE async_task SET suspect = 1 WHERE event_id = 'evt_B'");
        gateway.restart().advance(Duration.ofMinutes(1));

        assertThat(fields(task("A"), "status", "holdReason")).isEqualTo("pending too-old");
        assertThat(fields(task("B"), "status", "holdReason")).isEqualTo("pending revoked-key");
    }

    private List<String> sagas() {
        return list("/api/v1/sagas", "status", "isHeld");
    }

    private void startSaga(Reply reply) throws Exception {
        gateway = new SteppedGateway(folder, SAGAS);
        gateway.receiver().respond("/", _ -> reply);
        gateway.post("/api/v1/sagas", "{\"saga\": \"order\", \"key\": \"A\", \"bizId\": \"A\", \"payload\": {}}");
        for (int minute = 0; minute < 10; minute++) {
            gateway.advance(Duration.ofMinutes(1));
        }
    }

    @Test
    void aSagaWaitsForAParticipantThatIsAway() throws Exception {
        startSaga(Reply.of(502));

        assertThat(sagas()).containsExactly("running false");
        assertThat(list("/api/v1/incidents", "cause")).containsExactly("unavailable");
    }

    @Test
    void aStepThatMayHaveWrittenApartIsNeitherRepeatedNorUndone() throws Exception {
        startSaga(BOOKED_APART);

        assertThat(sagas()).containsExactly("running true");
        assertThat(gateway.receiver().requests("/freeze")).hasSize(1);
        assertThat(gateway.receiver().requests("/unfreeze")).isEmpty();
    }
}
