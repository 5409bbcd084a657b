package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.blackbox.Manual;
import tallygate.gateway.stepped.SteppedGateway;

/** Runs the queries of "Check your shop" on tables with the columns and types of those shops. */
class ShopQueriesTest {
    /** Each has order 1 with 50.00 less a refund of 7.00, order 2 unpaid, and order 3 with 50.00 refunded in full. */
    private static final List<String> TABLES = List.of(
            "CREATE TABLE wp_wc_orders (id BIGINT UNSIGNED PRIMARY KEY, type VARCHAR(20), total_amount DECIMAL(26,8),"
                    + " parent_order_id BIGINT UNSIGNED)",
            "INSERT INTO wp_wc_orders VALUES (1, 'shop_order', 50, 0), (2, 'shop_order', 50, 0), (3, 'shop_order', 50,"
                    + " 0), (4, 'shop_order_refund', -7, 1), (5, 'shop_order_refund', -50, 3), (6, 'shop_subscription',"
                    + " 50, 1)",
            "CREATE TABLE wp_wc_order_operational_data (order_id BIGINT UNSIGNED UNIQUE, date_paid_gmt DATETIME)",
            "INSERT INTO wp_wc_order_operational_data VALUES (1, NOW()), (2, NULL), (3, NOW()), (4, NULL), (5, NULL)",
            "CREATE TABLE pay_order (no VARCHAR(64), price BIGINT, refund_price BIGINT, status TINYINT)",
            "INSERT INTO pay_order VALUES ('1', 5000, 700, 20), (NULL, 5000, 0, 0), ('3', 5000, 5000, 20)",
            "CREATE TABLE litemall_order (id INT, order_sn VARCHAR(63), actual_price DECIMAL(10,2), refund_amount"
                    + " DECIMAL(10,2), pay_time DATETIME)",
            "INSERT INTO litemall_order VALUES (11, '1', 50, NULL, NOW()), (12, '2', 50, NULL, NULL), (13, '3', 50,"
                    + " 50, NOW())",
            "CREATE TABLE litemall_aftersale (order_id INT, amount DECIMAL(10,2), status SMALLINT)",
            "INSERT INTO litemall_aftersale VALUES (11, 7, 3), (11, 20, 4)",
            "CREATE TABLE subscription_payments (order_no VARCHAR(64), minor BIGINT, booked_at DATETIME)",
            "INSERT INTO subscription_payments VALUES ('1', 900, '2020-01-01'), ('1', 5000, '2100-01-01'), ('1', -700,"
                + " '2100-01-01'), ('2', 900, '2020-01-01'), ('3', 5000, '2100-01-01'), ('3', -5000, '2100-01-01')");

    @Test
    void eachAgreesWithRefundsAndFindsALostPayment(@TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """)) {
            for (String statement : TABLES) {
                gateway.execute(statement);
            }
            for (String order : List.of("1", "2", "3")) {
                gateway.stripe("shop", gateway.payment(order, 5000));
            }
            refund(gateway, "1", 700);
            refund(gateway, "3", 5000);
            gateway.runUntilIdle();
            var database = gateway.database().settings();
            Path password = Files.writeString(folder.resolve("reader"), database.password());

            assertThat(Stream.of("wp_wc_orders", "pay_order", "litemall_order", "subscription_payments"))
                    .allSatisfy(table -> assertThat(gateway.command(
                                            "reconcile",
                                            "shop",
                                            "--route",
                                            "orders",
                                            "--dry-run",
                                            "--database",
                                            database.url(),
                                            "--username",
                                            database.username(),
                                            "--password-file",
                                            password.toString(),
                                            "--sql",
                                            Manual.block("check-your-shop.md", "sql", table))
                                    .out())
                            .containsPattern("order 2: ledger ... 50.00, shop ... 0.00")
                            .contains("Orders that agree: 2. That differ: 1. Skipped: 0."));
        }
    }

    private static void refund(SteppedGateway gateway, String order, long minor) throws Exception {
        String currency = gateway.payment(order, 1).replaceFirst("(?s).*\"currency\": ?\"(...)\".*", "$1");
        String event =
                "{'id':'evt_re%1$s','type':'refund.created','livemode':true,'created':%2$d,'data':{'object':{'id':'re_%1$s','object':'refund','payment_intent':'pi_%1$s','amount':%3$d,'currency':'%4$s','status':'succeeded'}}}"
                        .formatted(order, gateway.now().getEpochSecond(), minor, currency);
        assertThat(gateway.stripe("shop", event.replace('\'', '"'))).isEqualTo(200);
    }
}
