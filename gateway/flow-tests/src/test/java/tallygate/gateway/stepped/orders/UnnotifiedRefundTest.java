package tallygate.gateway.stepped.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.stepped.SteppedGateway;

/** A shop that has less than the ledger is right if the provider has refunded the order without a webhook. */
@Tag("slow")
class UnnotifiedRefundTest {
    @ParameterizedTest
    @ValueSource(strings = {"alipay", "wechatpay-v3"})
    void onlyTheOrderThatTheProviderHasNotRefundedIsBlamedOnTheShop(String name, @TempDir Path folder)
            throws Exception {
        OrderProvider provider = OrderProvider.of(name, "pay");
        try (var gateway = new SteppedGateway(folder, config(provider, ""))) {
            provider.serve(gateway);
            gateway.advance(Duration.ofSeconds(2)).assumeSwitched();
            var database = gateway.database().settings();
            gateway.execute("CREATE TABLE shop_orders (order_no VARCHAR(64) PRIMARY KEY, minor BIGINT)");
            gateway.execute("INSERT INTO shop_orders VALUES ('RIGHT', 5000), ('REFUNDED', 0), ('LOST', 0)");
            gateway.reload(config(
                    provider,
                    "probe: { database: { url: '%s', username: '%s', password: '%s' }, balance-sql: 'SELECT minor FROM shop_orders WHERE order_no = ?' }"
                            .formatted(database.url(), database.username(), database.password())));
            for (String order : new String[] {"RIGHT", "REFUNDED", "LOST"}) {
                provider.pay(order, 5000);
                provider.notifyPayment(order);
            }
            provider.refundInFull("REFUNDED");
            gateway.runUntilIdle();
            String open = "SELECT CONCAT(kind, ' ', biz_id) FROM discrepancy WHERE status <> 2";

            assertThat(gateway.command("reconcile", "shop", "--dry-run").out()).contains("That differ: 2.");
            assertThat(provider.queries()).as("after a dry run").isEmpty();
            assertThat(gateway.command("reconcile", "shop").out())
                    .contains("order LOST", "1 skipped, because the provider shows a refund")
                    .doesNotContain("order REFUNDED");
            assertThat(gateway.column(open)).containsExactly("shop-differs LOST");

            gateway.skip(Duration.ofHours(49)).skip(Duration.ofMinutes(2));
            assertThat(gateway.column(open)).containsExactlyInAnyOrder("shop-differs LOST", "unbooked-event REFUNDED");

            provider.notifyRefund("REFUNDED");
            gateway.runUntilIdle().skip(Duration.ofMinutes(11)).skip(Duration.ofMinutes(2));
            assertThat(gateway.column(open)).containsExactly("shop-differs LOST");
        }
    }

    private static String config(OrderProvider provider, String probe) {
        return """
            endpoints: [%s]
            routes:
              orders:
                handler: { kind: http, url: "RECEIVER/orders" }
                %s
            """.formatted(provider.endpoint("route: orders"), probe);
    }
}
