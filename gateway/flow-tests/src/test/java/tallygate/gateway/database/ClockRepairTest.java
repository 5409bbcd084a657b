package tallygate.gateway.database;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;

/** Leases and jobs go on after the database's clock has gone back. */
@Tag("slow")
@Tag("mysql")
class ClockRepairTest {
    private static final Map<String, String> LEFT_ALONE = Map.of(
            "alert_teller.lease_until", "its own statement takes a lease from the future",
            "tallygate_migration.lease_until", "likewise, since no job runs before the migrations",
            "ledger_hour.refresh_at", "a summary stays right until it is refreshed",
            "saga_undone.check_at", "delays one recheck, and its delay is not stored",
            "checkout_check.check_at", "likewise",
            "task_probe.due_at", "delays one probe, and its delay is not stored",
            "balance_probe.due_at", "likewise");

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints:
              - { name: shop, provider: stripe, secrets: [SECRET], api-key: rk_live_1, api-url: RECEIVER, route: orders }
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" }, retry: { schedule: [5m] } } }
            sagas:
              participants: { store: { url: "RECEIVER" } }
              definitions: { checkout: { steps: [{ name: ship, participant: store, action: /ship, pivot: true }] } }
            """);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    @Test
    void everyLeaseAndDueTimeOfTheSchemaIsRepairedOrHasAReason() throws Exception {
        List<String> columns = gateway.column("""
            SELECT CONCAT(table_name, '.', column_name)
              FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
             WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE' AND data_type = 'datetime'
               AND column_name REGEXP 'lease|^next_|due|^(check|refresh)_at'
            """);
        List<String> repaired = Stream.concat(ClockRepair.ALWAYS.stream(), ClockRepair.AFTER_A_JUMP.stream())
                .map(repair -> repair.table() + "." + repair.column())
                .toList();

        assertThat(columns).filteredOn(column -> !repaired.contains(column)).hasSameElementsAs(LEFT_ALONE.keySet());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workGoesOn(boolean crashes) throws Exception {
        gateway.receiver().respond("/v1", _ -> StubReceiver.Reply.json("{\"data\":[]}"));
        gateway.stripe("shop", gateway.payment("first", 100));
        gateway.skip(ofHours(9)).skip(ofMinutes(10));
        gateway.receiver().respond("/orders", 500);
        gateway.receiver().respond("/ship", 503);
        gateway.stripe("shop", gateway.payment("retried", 100));
        assertThat(gateway.post(
                                "/api/v1/sagas",
                                "{\"saga\": \"checkout\", \"key\": \"S\", \"bizId\": \"S\", \"payload\": {}}")
                        .status())
                .isBetween(200, 202);
        gateway.runUntilIdle();
        gateway.receiver().respond("/orders", 200);
        gateway.receiver().respond("/ship", 200);
        int listings = gateway.receiver().requests("/v1/events").size();

        gateway.clock().shift(ofHours(-8));
        if (crashes) {
            gateway.crashAndRestart();
        }
        gateway.advance(ofMinutes(2));
        assertThat(gateway.receiver().requests("/orders"))
                .as("a retry keeps its delay")
                .hasSize(2);
        gateway.advance(ofMinutes(10));

        assertThat(gateway.receiver().requests("/orders")).hasSize(3);
        assertThat(gateway.get("/api/v1/sagas").json().at("/items/0/status").asText())
                .isEqualTo("completed");
        assertThat(gateway.receiver().requests("/v1/events")).hasSizeGreaterThan(listings);
        assertThat(gateway.number("SELECT COUNT(*) FROM node WHERE lease_until > UTC_TIMESTAMP()"))
                .isOne();
        assertThat(gateway.number(
                        "SELECT COUNT(*) FROM ledger_check WHERE next_step_time > UTC_TIMESTAMP() + INTERVAL 1 HOUR"))
                .isZero();
    }

    @Test
    void theLongLeaseOfACommandIsNoSignOfAJumpAndOutlastsOne() throws Exception {
        String leased = "SELECT COUNT(*) FROM node WHERE lease_until BETWEEN UTC_TIMESTAMP() + INTERVAL 50 MINUTE"
                + " AND UTC_TIMESTAMP() + INTERVAL 1 HOUR";
        gateway.stores().nodes().join(new NodeStore.Registration("command/1", "0", ""), ofHours(1));

        gateway.advance(ofMinutes(2));
        assertThat(gateway.number(leased)).isOne();

        gateway.clock().shift(ofHours(-8));
        gateway.advance(ofMinutes(2));
        assertThat(gateway.number(leased)).isOne();
    }
}
