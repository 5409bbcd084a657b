package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.imitation.StripeCallback;

/** The warm-up of the packaged gateway. */
@Tag("full")
class WarmUpIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final TestDatabase database = TestDatabases.embedded();

    @TempDir
    private Path folder;

    private RunningGateway start(Receiver receiver, String warmUp) throws IOException {
        String config = """
            database: { url: "%s", username: %s, password: "%s" }
            endpoints: [{ name: shop, provider: stripe, secrets: ["%s"], route: orders }]
            routes: { orders: { handler: { kind: http, url: "http://127.0.0.1:%d/" } } }
            """.formatted(
                        database.settings().url(),
                        database.settings().username(),
                        database.settings().password(),
                        Sender.SECRET,
                        receiver.port());
        Map<String, String> environment = new HashMap<>();
        environment.put("TALLYGATE__SERVER__WARM_UP", warmUp);
        return new RunningGateway(folder, config, environment);
    }

    @Test
    void storesDeliversAndCountsNothing() throws Exception {
        try (var receiver = new Receiver();
                var gateway = start(receiver, "5s").awaitReady()) {
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(gateway.wholeLog()).containsPattern("events=[1-9]\\d* warm-up finished"));
            assertThat(new Rows(database).byEvent()).isEmpty();
            assertThat(receiver.calls()).isEmpty();
            assertThat(gateway.metric("tallygate_ack_time_seconds_count")).isZero();
            assertThat(gateway.get("/metrics").body()).doesNotContain("warm-up");
        }
    }

    @Test
    void deliversARealWebhookThatArrivesBeforeTheNodeIsReady() throws Exception {
        try (var receiver = new Receiver();
                var gateway = start(receiver, "1m")) {
            await().atMost(TIMEOUT).until(() -> gateway.wholeLog().contains("listener=warm-up "));
            assertThat(gateway.get("/readyz").statusCode()).isEqualTo(503);

            StripeCallback webhook = StripeCallback.of("evt_early", Sender.SECRET);
            assertThat(gateway.callback("/callbacks/shop", webhook.body(), webhook.headers())
                            .statusCode())
                    .isEqualTo(200);

            gateway.awaitReady();
            // Left alone, the warm-up would have gone on to 50,000 events.
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(gateway.wholeLog()).containsPattern("events=[1-4]?\\d{1,4} warm-up finished"));
            await().atMost(TIMEOUT).until(() -> !receiver.calls().isEmpty());
            assertThat(receiver.calls()).extracting(Receiver.Call::event).containsExactly("evt_early");
            assertThat(new Rows(database).byEvent()).containsOnlyKeys("evt_early");
        }
    }
}
