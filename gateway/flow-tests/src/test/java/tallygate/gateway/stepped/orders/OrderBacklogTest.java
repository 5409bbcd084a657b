package tallygate.gateway.stepped.orders;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.stepped.orders.ReportingShop.PRICE;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.recovery.OrderQuestionStore;

/** An account with more abandoned orders than its pace can ask about. */
@Tag("slow")
@Tag("mysql")
class OrderBacklogTest {
    private static final int ABANDONED = 20_000;

    @TempDir
    Path folder;

    private OrderProvider provider;
    private ReportingShop shop;

    private void start(String name) throws Exception {
        provider = OrderProvider.of(name, "pay");
        shop = new ReportingShop(folder, List.of(provider), "route: orders", "");
    }

    @AfterEach
    void stop() throws Exception {
        shop.close();
    }

    private void abandon(int step) throws Exception {
        shop.gateway.execute("""
            INSERT INTO order_question (order_no, source, endpoint, is_reported, status, step, next_ask_time)
            WITH RECURSIVE n (i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 199)
            SELECT CONCAT('OLD-', a.i, '-', b.i), 'pay', 'pay', TRUE, 1, %d, UTC_TIMESTAMP(3) - INTERVAL 3600 + a.i SECOND
              FROM n a, n b WHERE b.i < %d
            """.formatted(step, ABANDONED / 200));
    }

    /** A payment in the first minute is left to its webhook, and must not queue again afterwards. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aNewOrdersLostPaymentIsFoundWithinMinutes(int stepOfTheOthers) throws Exception {
        start("alipay");
        abandon(stepOfTheOthers);
        shop.report("LOST-1", "open");
        provider.pay("LOST-1", PRICE);

        shop.waits(ofMinutes(2), ofSeconds(10));
        shop.gateway.runUntilIdle();

        assertThat(shop.booked()).isEqualTo(Map.of("LOST-1", PRICE));
    }

    @Test
    void aTurnReadsAFewRows() throws Exception {
        start("toss");
        abandon(3);
        try (var pool = new DedicatedConnection(
                "turn",
                new ConnectionFactory(
                        shop.gateway.clock().drive(shop.gateway.database().settings())),
                ofSeconds(30),
                System::nanoTime,
                () -> {})) {
            var store = new OrderQuestionStore(pool);
            long before = rowsRead(pool);

            assertThat(store.turns(Set.of("pay"), ofSeconds(30))).containsKey("pay");
            assertThat(store.takeTurn("pay", 1).orElseThrow().questions()).hasSize(10);

            assertThat(rowsRead(pool) - before).isLessThan(ABANDONED / 20);
        }
    }

    private static long rowsRead(Transactor connection) {
        return connection
                .list("rows read", row -> row.getLong("Value"), "SHOW SESSION STATUS LIKE 'Handler_read%'")
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void onlyOverdueFirstQueriesAlert(int step) throws Exception {
        start("toss");
        abandon(step);

        shop.waits(ofMinutes(9), ofMinutes(1));
        shop.assertQuiet();
        shop.waits(ofMinutes(3), ofMinutes(1));

        assertThat(shop.onCall.raised()).isEqualTo(step == 0 ? List.of("provider-not-asked warning") : List.of());
    }
}
