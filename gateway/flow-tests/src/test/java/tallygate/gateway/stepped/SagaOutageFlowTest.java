package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checkouts whose participant is away or broken, or whose nodes crashed. */
@Tag("slow")
class SagaOutageFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: checkout }]
        routes: { checkout: { handler: { kind: saga, saga: checkout } } }
        sagas:
          report-at: %s
          participants: { store: { url: "RECEIVER" } }
          definitions:
            checkout:
              time-limit: 10m
              steps:
                - { name: stock, participant: store, action: /freeze, compensation: /unfreeze }
                - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: USD } }
                - { name: ship, participant: store, action: /ship, pivot: true }
        """.formatted(SteppedGateway.reportInTwelveHours());

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void checkOut(String order) {
        gateway.post("/api/v1/sagas", """
            {"saga": "checkout", "key": "%1$s", "bizId": "%1$s", "payload": {"amountMinor": 5000}}
            """.formatted(order));
        gateway.advance(Duration.ofSeconds(1));
    }

    private JsonNode saga(String order) {
        return gateway.get("/api/v1/sagas?bizId=" + order).json().at("/items/0");
    }

    private List<String> statuses(String... orders) {
        return Stream.of(orders)
                .map(order -> saga(order).path("status").asText())
                .toList();
    }

    private int act(String order, String action) {
        String path = "/api/v1/sagas/" + saga(order).path("sagaId").asText() + "/" + action;
        return gateway.post(path, "{\"reason\": \"asked for\"}").status();
    }

    private Stream<JsonNode> alerts() {
        return gateway.get("/api/v1/alerts").json().path("items").valueStream();
    }

    /** The open alerts that are no symptom of another. */
    private List<String> causes() {
        return alerts().filter(alert -> !alert.path("facts").has("cause"))
                .map(alert -> alert.path("kind").asText() + " "
                        + alert.path("subject").asText())
                .toList();
    }

    @Test
    void aDeploymentNeedsNoOperator() throws Exception {
        checkOut("cancelled");
        checkOut("paid");
        gateway.pass(Duration.ofMinutes(25));
        gateway.receiver().respond("/", 502);
        checkOut("new");
        act("cancelled", "compensate");
        gateway.stripe("shop", gateway.payment("paid", 5000));
        gateway.advance(Duration.ofSeconds(50));
        gateway.receiver().respond("/", 504);
        gateway.advance(Duration.ofSeconds(50));
        assertThat(causes()).containsExactly("participant-failing store");

        gateway.receiver().respond("/", 200);
        gateway.advance(Duration.ofMinutes(1));
        assertThat(statuses("cancelled", "paid", "new")).containsExactly("compensated", "completed", "running");
        assertThat(alerts()).isEmpty();
    }

    @Test
    void anUnpaidCheckoutThatRunsOutOfTimeIsCompensatedAndLeavesNoAlert() {
        gateway.receiver().respond("/freeze", 502);
        checkOut("A");
        gateway.advance(Duration.ofMinutes(9));
        assertThat(statuses("A")).containsExactly("running");

        gateway.advance(Duration.ofMinutes(2));
        assertThat(statuses("A")).containsExactly("compensated");
        assertThat(gateway.receiver().requests("/unfreeze")).hasSize(1);
        // The saga may have ended in the last step, after the alerts were updated.
        gateway.advance(Duration.ofSeconds(15));
        assertThat(alerts()).isEmpty();
        assertThat(gateway.log()).doesNotContain("saga-rolled-back");
    }

    @Test
    void deadLettersOfOneParticipantAreOneIncidentUntilItHasStoppedFailing() {
        gateway.receiver().respond("/unfreeze", 500);
        for (String order : List.of("A", "B")) {
            checkOut(order);
            act(order, "compensate");
            gateway.advance(Duration.ofSeconds(10)).advance(Duration.ofSeconds(20));
            assertThat(statuses(order)).containsExactly("compensation-failed");
            assertThat(causes())
                    .singleElement()
                    .asString()
                    .startsWith(order.equals("A") ? "saga-dead-letter" : "participant-failing");
        }
        assertThat(gateway.receiver().requests("/unfreeze")).hasSize(8);

        gateway.skip(Duration.ofMinutes(61)).advance(Duration.ofSeconds(30));
        assertThat(causes()).hasSize(2).allMatch(alert -> alert.startsWith("saga-dead-letter"));
    }

    @Test
    void aRefusalAfterAnUnknownOutcomeHoldsTheSagaWithOneAlert() throws Exception {
        gateway.receiver().respond("/ship", 504);
        checkOut("A");
        gateway.stripe("shop", gateway.payment("A", 5000));
        gateway.advance(Duration.ofSeconds(2));
        gateway.receiver().respond("/ship", 409);
        gateway.advance(Duration.ofSeconds(20));

        assertThat(saga("A").path("isHeld").asBoolean()).isTrue();
        assertThat(alerts()).hasSize(2);
        assertThat(causes()).singleElement().asString().startsWith("saga-dead-letter");
    }

    @Test
    void sagasGoOnByThemselvesAfterALockedDatabase() throws Exception {
        gateway.receiver().respond("/", 503);
        checkOut("running");
        gateway.execute("""
            INSERT INTO saga_instance (saga_id, saga_type, version, biz_id, payload)
            SELECT 'sgnew', saga_type, version, 'created', payload FROM saga_instance LIMIT 1\
            """);
        gateway.receiver().respond("/", 200);
        gateway.pass(Duration.ofSeconds(5));
        SagaLogLock.holdForTwoMinutes(gateway);
        assertThat(statuses("created")).containsExactly("created");

        gateway.stripe("shop", gateway.payment("running", 5000));
        gateway.stripe("shop", gateway.payment("created", 5000));
        gateway.advance(Duration.ofMinutes(1));
        assertThat(statuses("created", "running")).containsOnly("completed");
        assertThat(gateway.log()).doesNotContain("saga-held");
    }

    @Test
    void aSagaWhoseNodesCrashedIsHeldAndCanBeResumedInAnyStatus() throws Exception {
        checkOut("running");
        checkOut("compensating");
        gateway.execute("""
            INSERT INTO saga_instance (saga_id, saga_type, version, biz_id, payload)
            SELECT 'sgnew', saga_type, version, 'created', payload FROM saga_instance LIMIT 1\
            """);
        gateway.execute("""
            UPDATE saga_instance SET status = IF(biz_id = 'compensating', 3, status), crashes = 2, lease_owner = 7,
                                     next_retry_time = UTC_TIMESTAMP(3)\
            """);
        gateway.advance(Duration.ofSeconds(12));
        assertThat(causes()).hasSize(3).allMatch(alert -> alert.startsWith("saga-held"));
        gateway.stripe("shop", gateway.payment("running", 5000));
        gateway.stripe("shop", gateway.payment("created", 5000));

        assertThat(Stream.of("created", "running", "compensating").map(order -> act(order, "retry")))
                .containsOnly(200);
        gateway.advance(Duration.ofSeconds(20));
        assertThat(statuses("created", "running", "compensating"))
                .containsExactly("completed", "completed", "compensated");
        assertThat(alerts()).isEmpty();
        assertThat(act("running", "retry")).isEqualTo(409);
    }
}
