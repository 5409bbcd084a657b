package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.cli.TestCommands;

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

    @Test
    void signSaysWhatBecameOfItsPayment(@TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """)) {
            String management = gateway.node().managementUrl().substring("http://".length());
            Path config = Files.writeString(
                    folder.resolve("sign.yaml"),
                    Files.readString(gateway.configFile())
                            .replace(
                                    "127.0.0.1:0",
                                    "127.0.0.1:" + gateway.node().gateway().callbackPort())
                            .replace("server: {", "server: { management: { bind: \"" + management + "\" },"));

            gateway.whileNodesWork(() -> assertThat(TestCommands.run(
                                    "sign",
                                    "--config=" + config,
                                    "--endpoint=shop",
                                    "--order=A",
                                    "--amount-minor=5000",
                                    "--currency=EUR",
                                    "--at=" + gateway.now(),
                                    "--send")
                            .out())
                    .startsWith("200")
                    .contains("Order A: paid (test)", "50.00", "delivered"));
        }
    }

    @Test
    void samplesAreNotSignedWithARevokedKey(@TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, """
            endpoints:
              - { name: shop, provider: stripe, secrets: [whsec_bGVha2Vk, SECRET], route: orders,
                  revoke-from: { "secrets[0]": "2020-01-01T00:00:00Z" } }
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """)) {
            String send = "--send=http://127.0.0.1:" + gateway.node().gateway().callbackPort() + "/callbacks/shop";

            assertThat(gateway.command("sign", "--endpoint=shop", "--at=" + gateway.now(), send)
                            .exit())
                    .isZero();
            assertThat(gateway.command("sign", "--endpoint=shop", "--lifecycle", "--at=" + gateway.now(), send)
                            .exit())
                    .isZero();
            assertThat(gateway.post("/api/v1/endpoints/shop/test", "{}").json().path("tasks"))
                    .hasSize(1);
        }
    }

    /** Paystack's event id is made of a number, so only the order can have the prefix of a test. */
    @ParameterizedTest
    @ValueSource(strings = {"", "order-field: /data/id,"})
    void theConsolesTestIsATestEvent(String orderField, @TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: paystack, %s secrets: [SECRET], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """.formatted(orderField))) {
            SteppedGateway.Response tested = gateway.post("/api/v1/endpoints/shop/test", "{\"deliver\":true}");
            gateway.runUntilIdle();

            assertThat(tested.json().path("tasks").size()).as(tested.body()).isOne();
            assertThat(gateway.column("SELECT IF(is_test, 'test', 'live') FROM ledger_entry"))
                    .containsExactly("test");
        }
    }

    /** Without a passphrase there is no sample mark, and without the mark a live endpoint would not hold the test. */
    @ParameterizedTest
    @CsvSource({"'environment: live,', 0", "'', 1"})
    void aSampleWithoutASecretIsATestOrIsNotSent(String environment, int sent, @TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, """
            endpoints: [{ name: shop, provider: payfast, %s secrets: [""], route: orders }]
            routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" } } }
            """.formatted(environment))) {
            String url = "http://127.0.0.1:" + gateway.node().gateway().callbackPort() + "/callbacks/shop";

            SteppedGateway.CommandResult result =
                    gateway.command("sign", "--endpoint=shop", "--order=A", "--send=" + url);
            gateway.runUntilIdle();

            assertThat(result.exit() == 0).as(result.err()).isEqualTo(sent == 1);
            assertThat(result.err().contains("has no secret")).isEqualTo(sent == 0);
            assertThat(gateway.number("SELECT COUNT(*) FROM async_task")).isEqualTo(sent);
            assertThat(gateway.receiver().requests("/orders"))
                    .hasSize(sent)
                    .allMatch(request -> request.json().path("test").asBoolean());
        }
    }
}
