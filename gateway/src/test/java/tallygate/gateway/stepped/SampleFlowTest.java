package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Samples from {@code sign} never count as live money. */
class SampleFlowTest {
    @ParameterizedTest
    @CsvSource({"'environment: live,', 0", "'environment: test,', 1099", "'', 1099"})
    void aSampleIsATestEvent(String environment, long delivered, @TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, %s secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """.formatted(environment))) {
            String url = "http://127.0.0.1:" + gateway.node().gateway().callbackPort() + "/callbacks/shop";

            SteppedGateway.CommandResult sent = gateway.command(
                    "sign",
                    "--endpoint=shop",
                    "--lifecycle=checkout",
                    "--order=A",
                    "--at=" + gateway.now(),
                    "--send=" + url);
            gateway.runUntilIdle();

            assertThat(sent.exit()).as(sent.err()).isZero();
            assertThat(sent.err().contains("live endpoint")).isEqualTo(delivered == 0);
            assertThat(gateway.number("SELECT COUNT(*) FROM ledger_entry WHERE NOT is_test"))
                    .isZero();
            assertThat(gateway.receiver().orders("/orders").getOrDefault("A", 0L))
                    .isEqualTo(delivered);
            assertThat(gateway.receiver().requests("/orders"))
                    .allMatch(request -> request.json().path("test").asBoolean());
        }
    }
}
