package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.FaultProxy;
import tallygate.gateway.database.FaultProxy.Cut;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.jdbc.DatabaseSettings;

/** One connection stops responding, or the database is slow. The pool's own timeout is longer than a test waits. */
@Tag("full")
class SilentConnectionFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: checkout }]
        routes: { checkout: { handler: { kind: saga, saga: checkout } } }
        sagas:
          participants: { store: { url: "RECEIVER" } }
          definitions:
            checkout:
              steps:
                - { name: stock, participant: store, action: /freeze, compensation: /unfreeze, retry: [] }
                - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: USD } }
                - { name: ship, participant: store, action: /ship, pivot: true }
        """;

    private FaultProxy proxy;
    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        TestDatabase database = TestDatabases.embedded();
        proxy = new FaultProxy(database.port());
        DatabaseSettings usual = database.through(proxy.port()).settings();
        var timeouts =
                new DatabaseSettings.Timeouts(Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofMinutes(10));
        var settings = new DatabaseSettings(usual.url(), usual.username(), usual.password(), timeouts, 10);
        gateway = new SteppedGateway(folder, CONFIG, new TestDatabase(settings, database.root()));
    }

    @AfterEach
    void stop() throws Exception {
        proxy.close();
        gateway.close();
    }

    private int checkOut(String order) {
        return gateway.post("/api/v1/sagas", """
            {"saga": "checkout", "key": "%1$s", "bizId": "%1$s", "payload": {"amountMinor": 5000}}
            """.formatted(order)).status();
    }

    private List<String> ordersAt(String path) {
        return gateway.receiver().requests(path).stream()
                .map(request -> request.json().path("bizId").asText())
                .toList();
    }

    private void payAndShip(String order) throws Exception {
        gateway.runUntilIdle().stripe("shop", gateway.payment(order, 5000));
        gateway.advance(Duration.ofSeconds(10));
        assertThat(ordersAt("/ship")).containsExactly(order);
    }

    @Test
    void anotherCustomerChecksOutWhileACommitIsLost() throws Exception {
        proxy.vanishBeforeCommitOf(":s1");
        checkOut("A");
        await().until(proxy::hasBroken);

        assertThat(checkOut("B")).isEqualTo(200);
        await().until(() -> ordersAt("/freeze").contains("B"));
    }

    @Test
    void aCommitWithoutAResponseUsesNoAttempt() throws Exception {
        proxy.breakAtCommitOf(Cut.UNANSWERED, ":s1");
        checkOut("A");

        payAndShip("A");
        assertThat(proxy.hasBroken()).isTrue();
        assertThat(ordersAt("/freeze")).containsExactly("A");
    }

    /** The search for refunds, and the claim of a saga. */
    @ParameterizedTest
    @ValueSource(strings = {"AS is_unbooked", "k_kind_due"})
    void aPaidOrderShipsAfterAReadWithoutAResponse(String statement) throws Exception {
        checkOut("A");
        proxy.breakAt(Cut.UNANSWERED, statement);

        payAndShip("A");
        assertThat(proxy.hasBroken()).isTrue();
    }

    @Test
    @Timeout(60)
    void aNodeKeepsItsLeaseAfterAHeartbeatWithoutAResponse() throws Exception {
        proxy.breakAt(
                Cut.UNANSWERED,
                gateway.node().gateway().configuration().effective().digest());
        gateway.advance(Duration.ofSeconds(40));

        assertThat(proxy.hasBroken()).isTrue();
        assertThat(gateway.log()).contains("job=node-heartbeat failures=1").doesNotContain("lease lost");
    }

    @Test
    void aDatabaseThatIsSlowerThanTheDeadlineStillRunsSagas() throws Exception {
        try (var root = gateway.database().connectAsRoot();
                var sql = root.createStatement()) {
            sql.execute("CREATE TRIGGER slow BEFORE INSERT ON saga_log FOR EACH ROW DO SLEEP(2.2)");
            try {
                checkOut("A");
                payAndShip("A");
            } finally {
                sql.execute("DROP TRIGGER slow");
            }
        }
        assertThat(ordersAt("/freeze")).containsExactly("A");
    }
}
