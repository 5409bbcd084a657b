package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wrong secret rejects more webhooks than are kept. */
@Tag("mysql")
@Tag("slow")
class RejectionCountFlowTest {
    private static final String RIGHT_SECRET = "whsec_cmlnaHRyaWdodHJpZ2h0cmlnaHQ";
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [%s], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
        """;

    @Test
    void theRepairSaysWhatItLeft(@TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, CONFIG.formatted("SECRET"))) {
            for (int i = 0; i < 50; i++) {
                gateway.stripe(gateway.node(), "shop", gateway.payment("A" + i, 100), RIGHT_SECRET);
                if (i == 24) {
                    // The sender is now over its quota, so the rest is not even queued.
                    gateway.runUntilIdle();
                }
            }
            gateway.advance(Duration.ofSeconds(2));
            gateway.writeConfig(CONFIG.formatted(RIGHT_SECRET));
            gateway.crashAndRestart().runUntilIdle();

            assertThat(gateway.command("rejected", "verify", "--endpoint", "shop", "--limit", "5")
                            .out())
                    .contains(
                            "5 re-verified, 5 accepted", "Not reached within the limit: 15.", "35 days: 30.", "resend");
            assertThat(gateway.command("rejected", "verify", "--endpoint", "shop", "--json")
                            .out())
                    .containsIgnoringWhitespaces("\"taken\":15", "\"beyondLimit\":0", "\"notKept\":30");

            gateway.execute("UPDATE rejected_tally SET day = day - INTERVAL 36 DAY");
            assertThat(gateway.command("rejected", "verify", "--endpoint", "shop")
                            .out())
                    .isEqualToIgnoringWhitespace("0 re-verified, 0 accepted");
        }
    }

    @Test
    void onlyAReloadWithOtherKeysEndsTheAlert(@TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, CONFIG.formatted("SECRET"))) {
            for (int i = 0; i < 10; i++) {
                gateway.pass(Duration.ofSeconds(40));
                gateway.stripe(gateway.node(), "shop", gateway.payment("A" + i, 100), RIGHT_SECRET);
            }
            gateway.runUntilIdle().reload(CONFIG.formatted("SECRET").replace("/orders", "/moved"));
            assertThat(gateway.metric("tallygate_endpoint_refusing", "shop")).isOne();

            gateway.reload(CONFIG.formatted(RIGHT_SECRET));
            assertThat(gateway.metric("tallygate_endpoint_refusing", "shop")).isZero();
        }
    }
}
