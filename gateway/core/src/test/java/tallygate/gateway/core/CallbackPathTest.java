package tallygate.gateway.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import tallygate.callback.handler.HandlerTools;
import tallygate.callback.handler.Handlers;
import tallygate.callback.handler.HttpConfig;
import tallygate.config.Backoff;
import tallygate.config.value.Jitter;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.http.RawClient;
import tallygate.gateway.http.TestListener;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.StripeSample;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.ingest.store.MySqlDuplicateStore;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.intake.MySqlRejectedStore;
import tallygate.gateway.task.store.KeyOrder;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.signature.Hmac;

/** The core alone, on a real socket and database: a signed webhook is committed, acknowledged, retried and delivered. */
class CallbackPathTest {

    private static final String EVENT = """
        {"id":"evt_1","object":"event","created":1790000000,"livemode":true,"type":"customer.created",\
        "data":{"object":{"id":"cus_1","object":"customer"}}}\
        """;

    private final Clock clock = Clock.systemUTC();
    private final RuntimeContext runtime =
            new RuntimeContext(clock, System::nanoTime, new SecureRandom(), new SimpleMeterRegistry());
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void aSignedWebhookIsStoredOnceAndDeliveredAfterARetry() throws Exception {
        DatabaseSettings root = database.root();
        var settings = new DatabaseSettings(
                root.url(),
                root.username(),
                root.password(),
                DatabaseSettings.Timeouts.within(Duration.ofSeconds(10)),
                4);
        HttpServer receiver = receiverThatFailsOnce();
        try (var connections = new Connections(settings, WrappingKeys.NONE, System::nanoTime)) {

            Worker worker = Worker.of(
                    connections.work(new KeyOrder(), (_, _) -> {}),
                    new WorkConfig(1, WorkConfig.LEASE_DEFAULT, List.of(routeTo(receiver))),
                    runtime);
            CallbackIntake intake = intake(connections, worker);
            worker.start();
            intake.start();
            try (var listener = TestListener.with(_ -> {}, intake)) {
                assertThat(post(listener, "whsec_another")).isEqualTo(401);
                assertThat(tasks("event_id")).isEmpty();

                assertThat(post(listener, StripeSample.SECRET)).isEqualTo(200);
                assertThat(tasks("event_id"))
                        .as("committed before the response")
                        .containsExactly("evt_1");
                assertThat(post(listener, StripeSample.SECRET))
                        .as("the provider's retry")
                        .isEqualTo(200);

                await().untilAsserted(() -> assertThat(tasks("CONCAT('status ', status, ', attempts ', attempts)"))
                        .containsExactly("status " + TaskStatus.SUCCESS.code() + ", attempts 2"));
                assertThat(received)
                        .hasSize(2)
                        .allSatisfy(body -> assertThat(body).contains("evt_1", "cus_1"));
            } finally {
                intake.drain(Duration.ofSeconds(5));
                worker.drain(Duration.ofSeconds(5));
            }
        } finally {
            receiver.stop(0);
        }
    }

    private CallbackIntake intake(Connections connections, Worker worker) {
        var ids = new TaskIds(1, 0, clock);
        return new CallbackIntake(
                () -> connections.webhookIntake("writer", ids::next),
                new MySqlRejectedStore(connections.pool(), connections.cipher()),
                new MySqlDuplicateStore(connections.pool()),
                worker.handOver(),
                () -> Optional.of(new NodeIdentity(ids, 1)),
                CertificateRequests.NONE,
                runtime,
                IngestLimits.standard(),
                RejectionLimits.standard(),
                StripeSample.table());
    }

    private WorkRoute routeTo(HttpServer receiver) {
        URI url = URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + "/orders");
        return new WorkRoute(
                "orders",
                Handlers.of(HttpConfig.of(url), new HandlerTools(clock, System::nanoTime, new SecureRandom())),
                RetryPolicy.of(new Backoff.Fixed(Duration.ofMillis(20), 1), new Jitter.Share(0)),
                WorkRoute.Limits.DEFAULT);
    }

    private HttpServer receiverThatFailsOnce() throws Exception {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/orders", exchange -> {
            try (exchange) {
                received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(received.size() == 1 ? 500 : 204, -1);
            }
        });
        receiver.start();
        return receiver;
    }

    private int post(TestListener listener, String secret) {
        long now = clock.instant().getEpochSecond();
        byte[] signature = Hmac.Hash.SHA256.keyed(secret.getBytes(UTF_8)).of((now + "." + EVENT).getBytes(UTF_8));
        try (RawClient client = listener.connect()) {
            return client.send(String.join(
                            "\r\n",
                            "POST /callbacks/shop HTTP/1.1",
                            "Host: pay.example.com",
                            "Content-Type: application/json",
                            "Stripe-Signature: t=" + now + ",v1="
                                    + HexFormat.of().formatHex(signature),
                            "Content-Length: " + EVENT.length(),
                            "",
                            EVENT))
                    .response()
                    .status();
        }
    }

    private List<String> tasks(String column) throws SQLException {
        return sql("SELECT " + column + " FROM async_task");
    }

    private List<String> sql(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            if (statement.execute(text)) {
                var rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }
}
