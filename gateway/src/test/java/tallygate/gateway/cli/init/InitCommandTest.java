package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.HttpHandlerConfig;
import tallygate.config.Loading;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.RouteConfig;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.support.Exit;
import tallygate.project.Repository;

@Tag("slow")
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
                .contains("https://pay.example.com/callbacks/stripe", "checkout.session.completed")
                .containsSubsequence("Back up", "1. Start your receiver", "2. Start the gateway", "3. Send a sample")
                .doesNotContain("GRANT", "callback-missing", "4. ")
                .doesNotContain(Files.readString(secret));
        assertThat(Files.getPosixFilePermissions(secret)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(run(0, "check-config")).doesNotContain("warning");
        assertThat(Repository.text(Path.of("docs/en/database.md")))
                .contains(Files.readAllLines(folder.resolve(StarterConfig.DATABASE_SCRIPT))
                        .getLast());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHandlerGetsTheEmbeddedSchemaOnlyOnTheEmbeddedDatabase(boolean isProduction) {
        String handler = "--handler=com.example.Shop$Orders";
        String first = run(
                0,
                "init",
                "--provider=stripe",
                "--provider=paddle",
                handler,
                "--alerts=none",
                "--production=" + isProduction);
        String added = run(0, "init", "--provider=razorpay", handler);

        assertThat(List.of(first, added))
                .allSatisfy(output -> assertThat(output)
                        .contains("lib/ext", "check-config", isProduction ? "applied_effect" : "open method"));
        assertThat(folder.resolve(StarterConfig.RECEIVER_SECRET)).doesNotExist();
        GatewayConfig config =
                ((Loading.Loaded) GatewayConfig.load(folder.resolve("tallygate.yaml"), Map.of())).config();
        assertThat(config.routes().values()).hasSize(3).allSatisfy(route -> {
            var local = (LocalHandlerConfig) route.handler();
            assertThat(local.className()).isEqualTo("com.example.Shop$Orders");
            assertThat(local.database().orElseThrow().url().isPresent()).isEqualTo(isProduction);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "shop.Orders, --shadow, cannot be combined",
        "shop.Orders, --format=original, cannot be combined",
        "shop.Orders, --forward-to=" + RECEIVER + ", cannot be combined",
        "target/shop.jar, --production, not the name of a Java class"
    })
    void refusesAHandlerThatCannotWork(String handler, String option, String error) {
        assertThat(run(Exit.USAGE, "init", "--provider=stripe", "--handler", handler, option))
                .contains(error);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void writesThePublicUrlAndAStoredHeartbeatUrl() throws IOException {
        Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(folder.resolve("secrets/heartbeat-url"), "https://hc.example/ping/4f1c\n");
        String first =
                run(0, "init", "--provider=stripe", "--forward-to", RECEIVER, "--public-url=https://u:p@pay.example");
        String added =
                run(0, "init", "--provider=alipay", "--forward-to", RECEIVER, "--public-url=https://pay.example");
        assertThat(run(0, "init", "--provider=paddle", "--forward-to", RECEIVER))
                .contains("https://pay.example/callbacks/paddle");

        Path file = folder.resolve("tallygate.yaml");
        GatewayConfig config = ((Loading.Loaded) GatewayConfig.load(file, Map.of())).config();
        assertThat(config.server().callbacks().publicUrl().orElseThrow()).hasToString("https://pay.example");
        assertThat(config.alerts().heartbeatUrl().orElseThrow().reveal()).isEqualTo("https://hc.example/ping/4f1c");
        assertThat(first + added + Files.readString(file) + run(0, "check-config"))
                .doesNotContain("4f1c", "add public-url");
    }

    @Test
    void saysHowAnExistingConfigurationGetsThePublicUrl() {
        run(0, "init", "--provider=stripe", "--forward-to", RECEIVER);

        assertThat(run(0, "init", "--provider=alipay", "--forward-to", RECEIVER, "--public-url=https://pay.example"))
                .contains("add public-url: \"https://pay.example\" under server.callbacks");
    }

    @Test
    void alertsLinkToTheConsoleAndNotToThePublicUrl() {
        run(0, "init", "--provider=stripe", "--forward-to", RECEIVER, "--public-url=https://pay.example.com");

        GatewayConfig config =
                ((Loading.Loaded) GatewayConfig.load(folder.resolve("tallygate.yaml"), Map.of())).config();
        assertThat(config.alerts().consoleUrl().orElseThrow())
                .hasToString("http://" + config.server().management().bind());
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, stripe",
        "adyen, adyen",
        "paypal, paypal",
        "paypal-ipn, paypal",
        "square, square",
        "mollie, mollie",
        "mollie-legacy, mollie",
        "razorpay, razorpay",
        "alipay, alipay",
        "unionpay, unionpay",
        "wechatpay-v2, wechat",
        "wechatpay-v3, wechat",
        "wechatpay-v3-sm, wechat"
    })
    void usesTheBuiltInStatementFormat(String provider, String format) {
        run(0, "init", "--provider", provider, "--forward-to", RECEIVER);

        assertThat(folder.resolve("tallygate.yaml"))
                .content()
                .contains("\nstatements:\n  " + provider + ": { format: " + format + " }");
    }

    @Test
    void namesTheCredentialsThatItCannotGenerate() {
        assertThat(run(0, "init", "--provider=unionpay", "--provider=mollie-legacy", "--forward-to", RECEIVER))
                .contains("Add root-certificate", "api-key");
    }

    @Test
    void saysWhatSquareNeedsToListItsEvents() {
        assertThat(run(0, "init", "--provider", "square", "--forward-to", RECEIVER))
                .contains("PUT /v2/events/enable", "personal access token");
    }

    static Set<String> providers() {
        return Providers.builtIn().names();
    }

    @ParameterizedTest
    @MethodSource("providers")
    @Tag("nightly")
    void everyProviderGetsAWorkingConfiguration(String provider) throws IOException {
        // These are unsigned, except UnionPay, which needs a certificate chain.
        var withoutSamples = Set.of("toss", "linepay", "gmo-pg", "mollie-legacy", "paypal-ipn", "unionpay");

        run(0, "init", "--provider", provider, "--forward-to", RECEIVER, "--format", "original");

        run(0, "check-config");
        if (!withoutSamples.contains(provider)) {
            Path request = Files.writeString(folder.resolve("request.json"), run(0, "sign", "--endpoint", provider));
            assertThat(run(0, "verify", "--endpoint", provider, request.toString()))
                    .contains("GENUINE");
        }
    }

    private Path store(String name, String value) throws IOException {
        return Files.writeString(
                Files.createDirectories(folder.resolve("secrets")).resolve(name), value);
    }

    private GatewayConfig written() {
        return ((Loading.Loaded) GatewayConfig.load(folder.resolve("tallygate.yaml"), Map.of())).config();
    }

    @Test
    void whateverTheJitterRetriesAreCloseForTenMinutesAndLastThreeDays() {
        run(0, "init", "--provider", "stripe", "--forward-to", RECEIVER);
        var retry = written().routes().values().iterator().next().retry();
        assertThat(folder.resolve("tallygate.yaml")).content().doesNotContain("retry", "html-page");

        Duration earliest = Duration.ZERO;
        for (int n = 0; n < retry.backoff().retriesMax(); n++) {
            Duration longest = retry.longest(retry.backoff(), n);
            if (earliest.toMinutes() <= 10) {
                assertThat(longest).isLessThan(Duration.ofSeconds(90));
            }
            earliest = earliest.plus(longest.multipliedBy(80).dividedBy(120));
        }
        assertThat(earliest).isGreaterThan(Duration.ofDays(3));
    }

    @Test
    void payPalsCertificateIsDownloadedAndNotAskedFor() {
        String output = run(
                0,
                "init",
                "--provider=paypal",
                "--format=original",
                "--production",
                "--alerts=none",
                "--set=webhook-id=WH1",
                "--forward-to",
                RECEIVER);

        assertThat(output).contains("client-secret").doesNotContain("certificate", "key-validity", "revoke-from");
        assertThat(folder.resolve("tallygate.yaml"))
                .content()
                .contains("certificate-download: on")
                .doesNotContain(" certificate:");
        assertThat(run(0, "check-config")).doesNotContain("warning");
    }

    @Test
    void usesAStoredSecretAndNeverOverwritesIt() throws IOException {
        Path existing = store("stripe.secrets", "whsec_real");
        assertThat(run(
                        Exit.USAGE,
                        "init",
                        "--provider",
                        "stripe",
                        "--forward-to",
                        RECEIVER,
                        "--set",
                        "secrets=whsec_other"))
                .contains("never overwritten");
        try (var files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(existing);
        }

        assertThat(run(0, "init", "--provider", "stripe", "--forward-to", RECEIVER))
                .doesNotContain("Replace");
        assertThat(existing).hasContent("whsec_real");
        assertThat(written().routes().values())
                .extracting(RouteConfig::effects)
                .containsExactly(RouteConfig.Effects.ONCE);
    }

    @Test
    void optionsGiveAProductionConfigurationWithoutWarnings() throws IOException {
        store("alert-url", "http://127.0.0.1:9000/alerts");
        String output = run(
                0,
                "init",
                "--production",
                "--provider=adyen",
                "--provider=stripe",
                "--forward-to",
                RECEIVER,
                "--set=capture=automatic",
                "--data-dir=" + folder.resolve("state"),
                "--alerts=wecom",
                "--approvals=required");

        assertThat(output).doesNotContain("--send", "Warning").contains("1. Run", "database.sql");
        assertThat(run(0, "check-config")).doesNotContain("warning");
        assertThat(written().dataDir()).isEqualTo(folder.resolve("state"));
        assertThat(written().privacy().keys()).hasSize(1);
        assertThat(written().alerts().channels()).hasSize(1);
        assertThat(Files.readString(folder.resolve("tallygate.yaml")))
                .contains("\ndatabase:", "capture: automatic", "approvals: required", "trusted-proxies")
                .doesNotContain("environment:", "is required");
    }

    @ParameterizedTest
    @CsvSource({
        "--set=captur=automatic, not a key",
        "--set=capture=sometimes, capture",
        "--alerts=slack, alert-url",
        "--shadow, --shadow"
    })
    void refusesAnOptionThatCannotWork(String option, String cause) {
        assertThat(run(Exit.USAGE, "init", "--provider=adyen", "--forward-to", RECEIVER, option)
                        .lines()
                        .findFirst()
                        .orElseThrow())
                .contains(cause);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void adoptsTheShopsEndpointAndWithholdsTheEventsThatItAdds() throws IOException {
        HttpServer stripe = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stripe.createContext("/v1/webhook_endpoints", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("""
                {"object":"list","has_more":false,"data":[
                 {"id":"we_1","object":"webhook_endpoint","status":"enabled","url":"https://crm.example/hook","enabled_events":["*"]},
                 {"id":"we_2","object":"webhook_endpoint","status":"enabled","url":"https://shop.example/?wc-api=wc_stripe",
                  "enabled_events":["payment_intent.succeeded","charge.succeeded","charge.refunded"]}]}
                """.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        stripe.start();
        store("stripe.api-key", "rk_test_0123456789");
        String output;
        try {
            output = run(
                    0,
                    "init",
                    "--provider=stripe",
                    "--format=original",
                    "--forward-to=http://127.0.0.1:9000/?wc-api=wc_stripe",
                    "--set=api-url=http://127.0.0.1:" + stripe.getAddress().getPort());
        } finally {
            stripe.stop(0);
        }

        assertThat(output)
                .contains(
                        "change the URL of the existing endpoint",
                        "The endpoint is https://shop.example/",
                        "refund.created",
                        "check-receiver")
                .doesNotContain("payment_intent.succeeded", "Add endpoint", "--send");
        assertThat(written().routes().values())
                .flatExtracting(RouteConfig::events)
                .contains("!refund.created")
                .doesNotContain("!charge.succeeded");
        assertThat(run(0, "check-config")).doesNotContain("warning");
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
        assertThat(run(0, "verify", "--endpoint", provider, request.toString())).contains("GENUINE", "test=true");
    }

    @Test
    void aSpoiledSampleIsMarkedToo() {
        run(0, "init", "--provider", "stripe", "--forward-to", RECEIVER);
        assertThat(run(0, "sign", "--endpoint", "stripe", "--spoil", "replay")).contains("Tallygate-Sample");
    }

    @Test
    void onlyTheEndpointsSecretMakesAWebhookASample() throws IOException {
        run(0, "init", "--provider", "stripe", "--forward-to", RECEIVER);
        String sample = run(0, "sign", "--endpoint", "stripe");
        Path request = Files.writeString(
                folder.resolve("request.json"), sample.replaceFirst("(Tallygate-Sample\\W+)[0-9a-f]{8}", "$100000000"));
        assertThat(run(0, "verify", "--endpoint", "stripe", request.toString()))
                .contains("GENUINE")
                .doesNotContain("test=true");
    }

    @ParameterizedTest
    @CsvSource({"/?wc-api=wc_stripe, false", "/wc-api/wc_stripe/, false", "/payments-webhook, true"})
    void onlyWooCommerceRefusesWith204(String path, boolean isSuccess) throws Exception {
        run(0, "init", "--provider=stripe", "--format=original", "--forward-to=http://127.0.0.1:9000" + path);

        var handler = (HttpHandlerConfig) written().routes().get("stripe").handler();
        assertThat(handler.success().status().contains(204)).isEqualTo(isSuccess);
    }

    @Test
    void writesWhereTheDatabaseAndTheProxyAre() throws IOException {
        String url = "jdbc:mysql://db.example:3307/pay-gateway?sslMode=REQUIRED";
        run(
                0,
                "init",
                "--production",
                "--alerts=none",
                "--provider=stripe",
                "--forward-to",
                RECEIVER,
                "--set=database.url=" + url,
                "--set=server.callbacks.trusted-proxies=172.30.1.0/24, fd00::/8",
                "--set=server.callbacks.proxy-protocol=optional");

        assertThat(DatabaseSource.external(written()).orElseThrow().url()).isEqualTo(url);
        assertThat(written().server().callbacks().trustedProxies()).hasSize(2);
        assertThat(folder.resolve("tallygate.yaml"))
                .content()
                .contains("proxy-protocol: \"optional\"")
                .doesNotContain("127.0.0.1/32");
        assertThat(folder.resolve(StarterConfig.DATABASE_SCRIPT))
                .content()
                .contains("CREATE DATABASE `pay-gateway` ", "ON `pay-gateway`.*");
        assertThat(run(Exit.USAGE, "init", "--provider=alipay", "--forward-to", RECEIVER, "--set=database.url=" + url))
                .contains("apply to a new configuration");
    }

    @ParameterizedTest
    @CsvSource({
        "--set=database.url=postgres://db/pay, database.url",
        "--set=server.callbacks.trusted-proxies=haproxy, trusted-proxies",
        "--set=server.callbacks.proxy-protocol=v2, proxy-protocol",
        "--set=server.management.bind=0.0.0.0:1, not a key",
        "--public-url=https://pay.example/callbacks/stripe, before /callbacks/"
    })
    void refusesAnInstallationThatCannotWork(String option, String error) {
        assertThat(run(
                        Exit.USAGE,
                        "init",
                        "--production",
                        "--alerts=none",
                        "--provider=stripe",
                        "--forward-to",
                        RECEIVER,
                        option))
                .contains(error);
        assertThat(folder).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"alert-url", "heartbeat-url"})
    void refusesAStoredUrlThatIsNone(String name) throws IOException {
        store("alert-url", "https://chat.example/hook");
        store(name, "paste it here");

        assertThat(run(Exit.USAGE, "init", "--provider=stripe", "--forward-to", RECEIVER, "--alerts=slack"))
                .contains(name + " must hold")
                .doesNotContain("paste it");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--forward-to=" + RECEIVER,
                "--forward-to=" + RECEIVER + " --format=original",
                "--forward-to=" + RECEIVER + " --production --alerts=none",
                "--handler=Payments",
                "--shadow"
            })
    void everyNewFileHasAPayloadKeyThatMustBeBackedUp(String options) {
        assertThat(run(0, ("init --provider=stripe " + options).split(" ")))
                .contains("Back up " + folder.resolve(StarterConfig.PAYLOAD_KEY));

        var loaded = (Loading.Loaded) GatewayConfig.load(folder.resolve("tallygate.yaml"), Map.of());
        assertThat(loaded.config().privacy().keys()).hasSize(1);
    }

    @Test
    void anExistingFileGetsNoPayloadKey() throws IOException {
        Files.writeString(folder.resolve("tallygate.yaml"), "data-dir: data\n");

        assertThat(run(0, "init", "--provider=stripe", "--forward-to", RECEIVER))
                .doesNotContain("payload-key");
        assertThat(folder.resolve("tallygate.yaml")).content().doesNotContain("privacy");
        assertThat(folder.resolve(StarterConfig.PAYLOAD_KEY)).doesNotExist();
    }

    @Test
    void productionNeedsAPlaceForAlertsOnlyInANewFile() {
        assertThat(run(Exit.USAGE, "init", "--production", "--provider=stripe", "--forward-to", RECEIVER))
                .contains("--alerts none");
        assertThat(folder).isEmptyDirectory();

        run(0, "init", "--production", "--provider=stripe", "--forward-to", RECEIVER, "--alerts=none");
        run(0, "init", "--production", "--provider=stripe", "--name=second", "--forward-to", RECEIVER);
        assertThat(folder.resolve("tallygate.yaml")).content().contains("# channels:");
    }

    @Test
    void aStoredDatabasePasswordNeedsNoScript() throws IOException {
        store("database-password", "known");

        assertThat(run(0, "init", "--production", "--alerts=none", "--provider=stripe", "--forward-to", RECEIVER))
                .contains("payload-key")
                .doesNotContain("database.sql");
    }

    @Test
    void saysInWordsWhyItCannotWrite() throws IOException {
        Files.createFile(folder.resolve("secrets"));

        assertThat(run(Exit.CANNOT_CREATE, "init", "--provider=stripe", "--forward-to", RECEIVER))
                .contains("secrets")
                .doesNotContain("Exception");
    }

    @Test
    void warnsOfATestEndpointBesideLiveOnes() throws IOException {
        run(0, "init", "--provider", "stripe", "--forward-to", RECEIVER);
        assertThat(run(0, "init", "--provider", "paddle", "--forward-to", RECEIVER))
                .doesNotContain("has live endpoints");
        Path file = folder.resolve("tallygate.yaml");
        Files.writeString(file, Files.readString(file).replaceFirst("environment: \"?test\"?", "environment: live"));

        assertThat(run(0, "init", "--provider", "alipay", "--forward-to", RECEIVER))
                .contains("has live endpoints", "--production");
    }
}
