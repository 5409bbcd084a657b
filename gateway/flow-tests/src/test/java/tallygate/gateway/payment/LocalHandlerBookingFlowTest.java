package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.guard.EffectGuard;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.stepped.SteppedGateway;

/** A local handler also gets what no webhook brings: corrections, recovered payments, submitted tasks and resends. */
@Tag("slow")
@Tag("mysql")
class LocalHandlerBookingFlowTest {
    private static final String POINTS = "SELECT CONCAT(order_no, ' ', amount) FROM booked WHERE what = 'points'";

    @TempDir
    private Path folder;

    private final List<String> expected = new ArrayList<>();
    private SteppedGateway gateway;

    @BeforeEach
    void start() throws Exception {
        var database = TestDatabases.embedded();
        var root = database.root();
        String config = """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            statements: { shop: { format: stripe, recover: statement } }
            routes:
              orders:
                handler:
                  kind: local
                  class: tallygate.gateway.stepped.ScriptedHandler
                  database: { url: "%s", username: %s, password: "%s" }
            """.formatted(root.url(), root.username(), root.password());
        gateway = new SteppedGateway(folder, config, database);
        gateway.execute(EffectGuard.TABLE);
        gateway.execute("CREATE TABLE booked (order_no VARCHAR(64), what VARCHAR(9), amount BIGINT)");
    }

    @AfterEach
    void stop() throws SQLException {
        try (SteppedGateway running = gateway) {
            running.execute("DROP TABLE booked, applied_effect");
        }
    }

    @Test
    void everyKindOfDeliveryTakesEffectOnce() throws Exception {
        var shop = new StripeShop(gateway);
        shop.checkout("A", 4500);
        shop.checkout("V", 700);
        assertNewRows("A 4500", "V 700");
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        assertNewRows("A -4500", "B 4500");
        shop.approved("ledger", "void", shop.task("intent_V"));
        assertNewRows("V -700");

        gateway.advance(Duration.ofDays(4));
        String day = gateway.now().minus(Duration.ofDays(2)).toString().substring(0, 10);
        gateway.post("/api/v1/statements/shop?name=report.csv&day=" + day, """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]
            txn_L,%s 10:00:00,eur,12.00,1.00,11.00,charge,ch_L,pi_L,L
            """.formatted(day));
        gateway.post("/api/v1/statements/shop/" + day + "/run", "{}");
        assertNewRows("L 1200");
        shop.checkout("L", 1200);
        assertNewRows();
        assertThat(gateway.column("SELECT CONCAT(order_id, ' ', delta_minor) FROM ledger_entry"))
                .containsExactlyInAnyOrderElementsOf(expected);

        for (int i = 0; i < 2; i++) {
            gateway.post("/api/v1/tasks", """
                {"route": "orders", "eventId": "close-S", "bizType": "close", "bizId": "S", "payload": {}}
                """);
        }
        assertNewRows("S 0");

        long calls = completedCalls();
        for (String task :
                gateway.column("SELECT task_id FROM ledger_entry UNION SELECT id FROM async_task WHERE biz_id = 'S'")) {
            shop.approved("deliveries", "resend", task);
        }
        assertNewRows();
        assertThat(completedCalls() - calls).isEqualTo(expected.size());
    }

    private long completedCalls() {
        return gateway.metric("tallygate_work_total", "outcome=\"done\"");
    }

    private void assertNewRows(String... rows) throws SQLException {
        gateway.advance(Duration.ofMinutes(1));
        expected.addAll(List.of(rows));
        assertThat(gateway.column(POINTS)).containsExactlyInAnyOrderElementsOf(expected);
    }
}
