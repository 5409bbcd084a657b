package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.support.Exit;
import tallygate.project.Repository;

class InitCommandTest {
    private static final String RECEIVER = "http://127.0.0.1:9000/events";

    @TempDir
    private Path folder;

    private String run(int expectedExit, String... arguments) {
        String[] all = Stream.concat(
                        Stream.of(arguments),
                        Stream.of("--config", folder.resolve("tallygate.yaml").toString()))
                .toArray(String[]::new);
        TestCommands.Result result = TestCommands.run(all);
        String output = result.out() + result.err();
        assertThat(result.exit()).as("%s", output).isEqualTo(expectedExit);
        return output;
    }

    @Test
    void writesAValidConfigurationWithPrivateSecrets() throws IOException {
        String output = run(
                0,
                "init",
                "--provider",
                "stripe",
                "--forward-to",
                RECEIVER,
                "--public-url",
                "https://pay.example.com/");
        Path secret = folder.resolve("secrets/stripe.secrets");
        assertThat(output)
                .contains("https://pay.example.com/callbacks/stripe", "checkout.session.completed", "GRANT SELECT")
                .doesNotContain(Files.readString(secret));
        assertThat(Files.getPosixFilePermissions(secret)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(run(0, "check-config")).doesNotContain("warning");
        assertThat(Repository.text(Path.of("docs/en/database.md"))).contains(StarterConfig.GRANT);
    }

    @Test
    void namesTheCredentialsThatItCannotGenerate() {
        assertThat(run(0, "init", "--provider=unionpay", "--provider=mollie-legacy", "--forward-to", RECEIVER))
                .contains("Add root-certificate", "api-key");
    }

    static Set<String> providers() {
        return Providers.builtIn().names();
    }

    @ParameterizedTest
    @MethodSource("providers")
    @Tag("full")
    void everyProviderGetsAWorkingConfiguration(String provider) throws IOException {
        String output = run(0, "init", "--provider", provider, "--forward-to", RECEIVER, "--format", "original");

        run(0, "check-config");
        if (output.contains("--send")) {
            Path request = Files.writeString(folder.resolve("request.json"), run(0, "sign", "--endpoint", provider));
            assertThat(run(0, "verify", "--endpoint", provider, request.toString()))
                    .contains("GENUINE");
        } else {
            // These are unsigned, except UnionPay, which needs a certificate chain.
            assertThat(provider).isIn("toss", "linepay", "gmo-pg", "mollie-legacy", "paypal-ipn", "unionpay");
        }
    }

    @Test
    void overwritesNothingAndLeavesNothingBehind() throws IOException {
        Path existing = Files.writeString(
                Files.createDirectory(folder.resolve("secrets")).resolve("stripe.secrets"), "real");
        assertThat(run(Exit.CANNOT_CREATE, "init", "--provider", "stripe", "--forward-to", RECEIVER))
                .contains("already exists");
        assertThat(existing).hasContent("real");
        try (var files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(existing);
        }
    }

    @Test
    void addsAProviderAndKeepsEveryLine() throws IOException {
        run(0, "init", "--provider", "stripe", "--forward-to", RECEIVER);
        Path file = folder.resolve("tallygate.yaml");
        Files.writeString(file, Files.readString(file).replace("routes:", "# ours\nroutes:  # too"));
        List<String> before = Files.readAllLines(file);

        assertThat(run(0, "init", "--provider", "alipay", "--forward-to", RECEIVER))
                .contains("Added to", "Reconcile this account");

        assertThat(Files.readAllLines(file)).containsSubsequence(before);
        GatewayConfig config = ((Loading.Loaded) GatewayConfig.load(file, Map.of())).config();
        assertThat(config.routes()).containsOnlyKeys("stripe", "alipay");
        assertThat(config.statements()).containsOnlyKeys("stripe", "alipay");
        run(0, "check-config");
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoints: []\n", "routes:\n    stripe: { handler: { kind: log } }\n"})
    void leavesAFileAloneThatCannotTakeTheProvider(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("tallygate.yaml"), yaml);

        assertThat(run(Exit.CANNOT_CREATE, "init", "--provider", "stripe", "--forward-to", RECEIVER))
                .contains("unchanged");
        assertThat(file).hasContent(yaml);
        assertThat(folder.resolve("secrets")).isEmptyDirectory();
    }

    @Test
    void rejectsBadOptionsBeforeWriting() {
        assertThat(run(Exit.USAGE, "init", "--provider", "strip", "--forward-to", RECEIVER))
                .contains("unknown provider", "stripe");
        assertThat(run(Exit.USAGE, "init", "--provider", "stripe", "--forward-to", "localhost:9000"))
                .contains("--forward-to");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void signsAWholeLifecycleThatVerifies() throws IOException {
        run(0, "init", "--provider", "stripe", "--forward-to", RECEIVER);
        Path batch = Files.write(
                folder.resolve("batch"),
                run(
                                0,
                                "sign",
                                "--endpoint",
                                "stripe",
                                "--lifecycle",
                                "--order",
                                "订单\"${x}",
                                "--amount-minor",
                                "4000",
                                "--currency",
                                "ISK")
                        .lines()
                        .map(line -> "{\"request\":" + line + "}")
                        .toList());
        List<String> results = run(0, "verify", "--endpoint", "stripe", "--batch", batch.toString())
                .lines()
                .toList();
        assertThat(results).hasSize(7).allMatch(line -> line.contains("\"valid\":true"));
        assertThat(results.get(2)).contains("paid", "\"amountMinor\":4000,", "${x}");
        assertThat(results.get(3)).contains("refunded", "\"amountMinor\":1000,");
        assertThat(results.get(6)).contains("charged-back", "\"amountMinor\":3000,");
        assertThat(run(Exit.USAGE, "sign", "--endpoint", "stripe", "--lifecycle", "--refund-minor", "5000"))
                .contains("must not exceed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"adyen", "iyzico", "paddle", "razorpay", "square", "wechatpay-v2", "paypal", "wechatpay-v3-sm"})
    void theSampleOfANewEndpointVerifies(String provider) throws IOException {
        run(0, "init", "--provider", provider, "--forward-to", RECEIVER);
        Path request = Files.writeString(folder.resolve("request.json"), run(0, "sign", "--endpoint", provider));
        assertThat(run(0, "verify", "--endpoint", provider, request.toString())).contains("GENUINE");
    }
}
