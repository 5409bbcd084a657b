package tallygate.gateway.stepped.movein;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.stepped.movein.Provider.Order;

/** The gateway compares an unchanged shop's balances with the ledger, on the configuration that {@code init} writes. */
@Tag("slow")
@Tag("mysql")
class PluginBalanceFlowTest extends MovedInShop {
    @ParameterizedTest
    @MethodSource("tallygate.gateway.stepped.movein.DatabaseProbeFlowTest#providers")
    void aLostRefundIsReportedAndHoldsItsDay(Provider chosen) throws Exception {
        moveIn(chosen, yaml -> yaml);
        gateway.execute("CREATE TABLE shop_orders (order_no VARCHAR(64) PRIMARY KEY, paid DECIMAL(9, 2))");
        var database = gateway.database().settings();
        gateway.reload(shop.config()
                .replace(
                        "\n    handler:",
                        "\n    probe: { database: { url: '%s', username: '%s', password: '%s' }, balance-sql: '%s' }\n    handler:"
                                .formatted(
                                        database.url(),
                                        database.username(),
                                        database.password(),
                                        "SELECT paid * 100 FROM shop_orders WHERE order_no = ?")));
        sell();
        for (Order refunded : List.of(sell(), sell())) {
            send(provider.refund(refunded, 3000, gateway.now()));
        }
        gateway.execute("INSERT INTO shop_orders VALUES ('A-1', 100), ('A-2', 70), ('A-3', 100)");
        settle();
        assertThat(gateway.command("check-receiver").out())
                .contains("The shop differs for order A-3", "Orders that agree: 2.");
        assertThat(gateway.command("check-receiver", "--order", "A-3").out())
                .contains("The balance of order A-3 is 10000.");
        gateway.skip(Duration.ofMinutes(10));
        settle();
        assertThat(reports()).singleElement().asString().contains("shop-differs", "100.00 for order A-3", "70.00");
        if (provider instanceof Alipay) {
            importBill(day);
            assertThat(reconcile(day)).isFalse();
        }

        gateway.execute("UPDATE shop_orders SET paid = 70 WHERE order_no = 'A-3'");
        gateway.skip(Duration.ofHours(6));
        assertThat(reports()).isEmpty();
        assertThat(gateway.number("SELECT COUNT(*) FROM balance_probe")).isZero();
        if (provider instanceof Alipay) {
            assertThat(reconcile(day)).isTrue();
        }
    }
}
