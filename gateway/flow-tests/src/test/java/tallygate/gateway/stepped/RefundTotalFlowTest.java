package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.signature.HashAlgorithm;

/** Refund totals that the ledger cannot explain, and the adjustments that their discrepancies advise. */
@Tag("slow")
@Tag("mysql")
class RefundTotalFlowTest {
    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: midtrans, secrets: [SECRET], trust-unsigned-fields: true, route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """);
        Path config = gateway.configFile();
        String written = Files.readString(config);
        Files.writeString(config, written.replace("server: {", "server: { management: { approvals: 'off' },"));
        gateway.restart();
        // Commands add a management section of their own to this file.
        Files.writeString(config, written);
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            assertThat(closing.command("ledger", "verify").exit()).isZero();
        }
    }

    private void send(String status, String fields) {
        String json =
                "{'transaction_id':'t1','order_id':'A-1','status_code':'200','gross_amount':'100.00','transaction_status':'%s','signature_key':'%s'%s}"
                        .formatted(status, HashAlgorithm.SHA512.hex("A-1200100.00" + SteppedGateway.SECRET), fields);
        assertThat(gateway.webhook(
                                "/callbacks/shop",
                                Map.of("Content-Type", "application/json"),
                                json.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                        .status())
                .isEqualTo(200);
        gateway.advance(Duration.ofMinutes(2));
    }

    private void adjust(String kind, int amount) throws Exception {
        var result = gateway.command(
                ("ledger adjust --endpoint shop --order A-1 --payment t1 --currency IDR --reason advised --kind " + kind
                                + " --amount " + amount)
                        .split(" "));
        assertThat(result.exit()).as(result.err()).isZero();
        gateway.advance(Duration.ofMinutes(2));
    }

    private List<String> open() throws Exception {
        return gateway.column("SELECT detail FROM discrepancy WHERE resolved_at IS NULL");
    }

    @Test
    void onlyTheFirstTotalOfAnOlderPaymentIsReported() throws Exception {
        send("partial_refund", ",'refund_amount':'50.00'");
        adjust("refund-reversed", 30);
        send("partial_refund", ",'refund_amount':'60.00'");

        assertThat(open()).singleElement().asString().contains("A-1", "the whole total was booked");
        assertThat(gateway.column("SELECT cause FROM ledger_gap")).containsExactly("FIRST_TOTAL");
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", -3000L));
    }

    @Test
    void aRefundWithoutItsOwnNotificationIsReportedUntilItIsEntered() throws Exception {
        send("settlement", "");
        send(
                "partial_refund",
                ",'refund_amount':'12.00','refunds':[{'refund_key':'a','refund_amount':'5.00'},{'refund_key':'b','refund_amount':'7.00'}]");
        assertThat(open()).singleElement().asString().contains("A-1", "a higher total");

        adjust("refunded", 5);

        assertThat(open()).isEmpty();
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A-1", 8800L));
    }
}
