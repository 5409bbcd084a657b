package tallygate.gateway.stepped.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** GMO lets a shop change the amount of a paid trade, and then reports only the new one. */
@Tag("slow")
class ChangedAmountFlowTest {
    private OrderProvider gmo;
    private ReportingShop shop;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gmo = OrderProvider.of("gmo-pg", "till");
        shop = new ReportingShop(folder, List.of(gmo), "route: orders", "approvals: off");
        charge(5000);
    }

    @AfterEach
    void close() throws Exception {
        shop.close();
    }

    private void charge(long yen) {
        gmo.pay("A", yen);
        gmo.notifyPayment("A");
        shop.gateway.advance(Duration.ofMinutes(11));
    }

    private void returnAll() {
        gmo.refundInFull("A");
        gmo.notifyRefund("A");
        shop.gateway.advance(Duration.ofMinutes(11));
    }

    @Test
    void aReturnTakesBackARaisedAmountInFull() throws Exception {
        charge(6000);
        assertThat(shop.booked()).isEqualTo(Map.of("A", 6000L));

        returnAll();

        assertThat(shop.booked()).isEmpty();
        assertThat(shop.discrepancies()).isEmpty();
    }

    @Test
    void aLoweredAmountIsReportedUntilTheDifferenceIsEntered() throws Exception {
        charge(4000);
        assertThat(shop.discrepancies()).containsExactly("unbooked-event A");

        var entered = shop.gateway.post("/api/v1/ledger/adjust", """
            {"endpoint": "till", "orderId": "A", "kind": "refunded", "amountMinor": 1000, "currency": "JPY",
             "paymentId": "%s", "reason": "lowered"}
            """.formatted(
                shop.gateway.column("SELECT payment_id FROM ledger_entry").getFirst()));
        assertThat(entered.status()).as(entered.body()).isBetween(200, 202);
        shop.gateway.advance(Duration.ofMinutes(1));

        assertThat(shop.booked()).isEqualTo(Map.of("A", 4000L));
        assertThat(shop.discrepancies()).isEmpty();
    }
}
