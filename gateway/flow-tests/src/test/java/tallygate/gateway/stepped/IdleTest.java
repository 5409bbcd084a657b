package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.imitation.StripeEvents;

/** A node without work leaves the database alone, and still notices work within half a second. */
@Tag("slow")
class IdleTest {
    private SteppedGateway gateway;

    @BeforeEach
    void startAndGoIdle(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" }, retry: { schedule: [47s], jitter: 0% } }
            """);
        gateway.stripe("shop", gateway.payment("first", 100));
        gateway.runUntilIdle().advance(Duration.ofMinutes(2));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void pass(Duration time) {
        Duration tick = Duration.ofMillis(250);
        for (long i = time.dividedBy(tick); i > 0; i--) {
            gateway.clock().pass(tick);
            gateway.runDueJobs();
        }
    }

    private int deliveries() {
        return gateway.receiver().requests("/orders").size();
    }

    @Test
    void itsOwnWebhookIsDeliveredWithoutAnyTimePassing() throws Exception {
        gateway.stripe("shop", gateway.payment("second", 100));
        gateway.runDueJobs();

        assertThat(deliveries()).isEqualTo(2);
    }

    @Test
    void aTaskThatTheShopInsertsIsDeliveredWithinASecond() throws Exception {
        gateway.execute("INSERT INTO async_task (id, route, event_id, payload) VALUES (1, 'orders', 'own-1', '{}')");
        pass(Duration.ofSeconds(1));

        assertThat(deliveries()).isEqualTo(2);
    }

    @Test
    void anOperatorsActionIsSealedWithinASecondAndTheNodeStaysLive() throws Exception {
        pass(Duration.ofSeconds(1));
        assertThat(gateway.get("/livez").body()).doesNotContain("stalled");

        gateway.post("/api/v1/lanes/orders/pause", "{\"reason\":\"maintenance\"}");
        pass(Duration.ofSeconds(1));
        gateway.stripe("shop", gateway.payment("second", 100));

        assertThat(gateway.runUntilIdle().column("SELECT chain_seq IS NOT NULL FROM audit_log"))
                .containsOnly("1");
        assertThat(deliveries()).isEqualTo(1);
    }

    @Test
    void aRetryKeepsItsTime() throws Exception {
        gateway.receiver().respond("/orders", 500);
        gateway.stripe("shop", gateway.payment("second", 100));
        gateway.runUntilIdle().advance(Duration.ofSeconds(45));
        assertThat(deliveries()).isEqualTo(2);

        pass(Duration.ofMillis(1_500));

        assertThat(deliveries()).isEqualTo(3);
    }

    @Test
    void anEventThatWaitedForItsOrderDoesNotMakeTheNodePollFaster() throws Exception {
        gateway.stripe("shop", StripeEvents.event("evt_1", "payment_intent.succeeded", gateway.now(), """
            "id":"pi_1","object":"payment_intent","amount_received":100,"currency":"usd","status":"succeeded"\
            \
            """));
        pass(Duration.ofSeconds(1));
        gateway.stripe("shop", StripeEvents.event("evt_2", "checkout.session.completed", gateway.now(), """
            "id":"cs_1","object":"checkout.session","payment_intent":"pi_1","client_reference_id":"A",
             "mode":"payment","payment_status":"paid","amount_total":100,"currency":"usd"\
            \
            """));
        gateway.runDueJobs();
        assertThat(deliveries()).isEqualTo(2);
        long before = polls();

        for (int tick = 0; tick < 100; tick++) {
            gateway.clock().pass(Duration.ofMillis(5));
            gateway.runDueJobs();
        }

        assertThat(polls() - before).isBetween(1L, 4L);
    }

    private long polls() {
        return (long) gateway.node()
                .meters()
                .get("tallygate.job.successes")
                .tag("name", "work-claimer")
                .functionCounter()
                .count();
    }

    @Test
    @Tag("full")
    void anIdleMinuteCostsAtMost300Statements() throws Exception {
        Map<String, Integer> statements = new LinkedHashMap<>();
        try (Connection root = gateway.database().connectAsRoot();
                Statement sql = root.createStatement()) {
            sql.execute("TRUNCATE mysql.general_log");
            sql.execute("SET GLOBAL log_output = 'TABLE', general_log = 1");
            try {
                pass(Duration.ofMinutes(2));
            } finally {
                sql.execute("SET GLOBAL general_log = 0");
            }
            try (ResultSet rows = sql.executeQuery("""
                SELECT LEFT(REGEXP_REPLACE(argument, '\\\\s+', ' '), 90) AS text, COUNT(*) AS n FROM mysql.general_log
                 WHERE command_type IN ('Query', 'Execute') AND argument NOT LIKE 'SET timestamp%' AND thread_id IN
                       (SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID())
                   AND argument <> 'DO 0' /* KeepAlive follows real time, not the stepped clock */
                 GROUP BY text ORDER BY n DESC
                """)) {
                while (rows.next()) {
                    statements.put(rows.getString("text"), rows.getInt("n"));
                }
            }
        }
        assertThat(statements.values().stream().mapToInt(Integer::intValue).sum() / 2)
                .as("%s", statements)
                .isBetween(100, 300);
    }
}
