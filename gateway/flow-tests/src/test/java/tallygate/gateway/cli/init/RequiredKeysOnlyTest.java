package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.callback.provider.recipe.ProviderNotes;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.key.Setting;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.support.KeyPairs;
import tallygate.gateway.cli.support.TrialCredentials;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * A production configuration with only the required keys treats money as the one that {@code init} writes does, for
 * every provider that books.
 */
@Tag("slow")
@Tag("mysql")
class RequiredKeysOnlyTest {
    private static final Providers PROVIDERS = Providers.builtIn();
    private static final List<String> BOOKING = PROVIDERS.names().stream()
            .filter(name -> PROVIDERS.notes(name).orElseThrow().support() != ProviderNotes.Support.SIGNATURE_ONLY)
            .toList();

    /** The other required settings are declined. */
    private static final Map<String, String> ANSWERS = Map.of(
            "capture", "automatic",
            "book-captures", "false",
            "currency", "USD",
            "merchant-email", "shop@example.com",
            "pre-authorize", "false",
            "trust-unsigned-fields", "true");

    private static final Map<String, String> STATEMENTS = Map.ofEntries(
            Map.entry("adyen", "adyen"),
            Map.entry("alipay", "alipay"),
            Map.entry("mollie", "mollie"),
            Map.entry("mollie-legacy", "mollie"),
            Map.entry("paypal", "paypal"),
            Map.entry("paypal-ipn", "paypal"),
            Map.entry("razorpay", "razorpay"),
            Map.entry("square", "square"),
            Map.entry("stripe", "stripe"),
            Map.entry("unionpay", "unionpay"),
            Map.entry("wechatpay-v2", "wechat"),
            Map.entry("wechatpay-v3", "wechat"),
            Map.entry("wechatpay-v3-sm", "wechat"));

    private static final String SHOP = "http://127.0.0.1:9/shop";
    private static final StubReceiver.Reply LOGIN_PAGE = new StubReceiver.Reply(
            200, Map.of("Content-Type", "text/html"), "<!DOCTYPE html><html><body>Sign in</body></html>");

    private final SecureRandom random = new SecureRandom();

    @TempDir
    private Path folder;

    /** @param received by order, what the shop has booked */
    private record Result(
            Map<String, String> settings, List<String> fetched, Map<String, Long> ledger, Map<String, Long> received) {}

    @Test
    void treatsMoneyAsTheConfigurationOfInitDoes() throws Exception {
        try (var api = new StubReceiver()) {
            api.respond("/", 503);
            String byHand = requiredKeysOnly(api.url());
            Result written = play("init", writtenByInit());
            Result least = play("least", byHand);

            assertThat(least).usingRecursiveComparison().isEqualTo(written);
            assertThat(least.fetched()).containsExactly("alipay");
            assertThat(least.received()).isEqualTo(least.ledger()).doesNotContainKey("TEST");
            assertThat(BOOKING.stream().filter(name -> !least.received().containsKey(order(name))))
                    .as("their samples are no payments, or need a query")
                    .containsExactlyInAnyOrder(
                            "gmo-pg gocardless google-play linepay mercadopago mollie mollie-legacy nuvei paypal-ipn revolut shopify toss"
                                    .split(" "));
        }
    }

    /** Also stores the keys where {@code init} finds them. */
    private String requiredKeysOnly(String apiUrl) throws IOException {
        Files.createDirectories(folder.resolve("secrets"));
        var endpoints = new StringBuilder("endpoints:\n");
        var routes = new StringBuilder("routes:\n");
        for (String name : BOOKING) {
            endpoints.append("  - name: %1$s\n    provider: %1$s\n    route: %1$s\n".formatted(name));
            for (var key : keys(name, apiUrl).entrySet()) {
                String file = store(name + "." + key.getKey().name(), key.getValue());
                endpoints.append("    %s: %s\n"
                        .formatted(
                                key.getKey().name(),
                                key.getKey().kind().isById()
                                        ? "{ " + TrialCredentials.KEY_ID + ": " + file + " }"
                                        : file));
            }
            routes.append("  %s: { handler: { kind: http, url: \"%s\", secret: %s } }\n"
                    .formatted(name, SHOP, store("receiver", "whsec_" + "A".repeat(32))));
        }
        return endpoints + "" + routes + "statements:\n"
                + STATEMENTS.entrySet().stream()
                        .map(account -> "  %s: { format: %s }\n".formatted(account.getKey(), account.getValue()))
                        .collect(Collectors.joining());
    }

    private Map<CredentialKey, String> keys(String provider, String apiUrl) {
        var definition = PROVIDERS.named(provider).orElseThrow();
        Map<CredentialKey, String> keys = new LinkedHashMap<>(
                TrialCredentials.generate(PROVIDERS, definition, random).values());
        Map<String, String> more = new HashMap<>();
        if (provider.equals("alipay")) {
            more.put("app-id", "2021000000000001");
            more.put("app-private-key", KeyPairs.keyPair(random, "RSA", 2048).privateKey());
        } else if (provider.equals("unionpay")) {
            more.put("secure-key", "0123456789abcdef");
        } else if (provider.equals("paypal")) {
            more.put("certificate-download", "off");
        }
        if (!ApiQueries.keys(provider).isEmpty()) {
            more.put("api-url", apiUrl);
        }
        PROVIDERS
                .missingSettings(provider, TrialCredentials.credentials(keys, Map.of()))
                .forEach(required -> more.put(required.key(), ANSWERS.getOrDefault(required.key(), "none")));
        Providers.endpointKeys(definition).stream()
                .filter(key -> more.containsKey(key.name()))
                .forEach(key -> keys.put(key, more.get(key.name())));
        return keys;
    }

    private String store(String name, String value) throws IOException {
        return "\"${file:" + Files.writeString(folder.resolve("secrets").resolve(name), value) + "}\"";
    }

    private String writtenByInit() throws IOException {
        Path file = folder.resolve("tallygate.yaml");
        List<String> words = new ArrayList<>(
                List.of("init", "--production", "--alerts=none", "--forward-to=" + SHOP, "--config=" + file));
        BOOKING.forEach(name -> words.add("--provider=" + name));
        TestCommands.Result init = TestCommands.run(words.toArray(String[]::new));
        assertThat(init.exit()).as(init.err()).isZero();
        String yaml = Files.readString(file).replace("${file:", "${file:" + folder + "/");
        return yaml.substring(yaml.indexOf("\nendpoints:"), yaml.indexOf("\nalerts:"));
    }

    private static String order(String provider) {
        return String.valueOf(10_000_000 + BOOKING.indexOf(provider));
    }

    /** Stripe reports a test payment, and each provider a real one. The shop shows a login page at first. */
    private Result play(String name, String yaml) throws Exception {
        try (var gateway = new SteppedGateway(
                folder.resolve(name), SteppedGateway.PRODUCTION + yaml.replace(SHOP, "RECEIVER/shop") + "\n")) {
            var loaded = (Loading.Loaded) GatewayConfig.load(gateway.configFile(), Map.of());
            var bindings = EndpointBindings.of(loaded.config().endpoints(), PROVIDERS);
            gateway.receiver().respond("/shop", _ -> LOGIN_PAGE);
            String inTestMode =
                    "{\"livemode\":false," + gateway.payment("TEST", 700).substring(1);
            String secret = Files.readString(folder.resolve("secrets/stripe.secrets"));
            assertThat(gateway.stripe(gateway.node(), "stripe", inTestMode, secret))
                    .isEqualTo(200);
            for (String provider : BOOKING) {
                var payment = new SampleEvent(
                        "", "1" + order(provider), 1, order(provider), order(provider), OptionalLong.of(5000), "");
                String url = "http://127.0.0.1:" + gateway.node().gateway().callbackPort() + "/callbacks/" + provider;
                bindings.bound()
                        .get(provider)
                        .maker()
                        .ifPresent(maker -> send(gateway, maker.genuine(payment, url, gateway.now())));
            }
            gateway.runUntilIdle().advance(Duration.ofSeconds(30));
            Map<String, Long> received = new ConcurrentHashMap<>();
            gateway.receiver().respond("/shop", request -> {
                JsonNode envelope = request.json();
                if (envelope.has("effect")) {
                    received.merge(
                            envelope.path("bizId").asText(),
                            envelope.at("/effect/deltaMinor").asLong(),
                            Long::sum);
                }
                return StubReceiver.Reply.of(200);
            });
            gateway.advance(Duration.ofMinutes(5));

            Map<String, String> settings = loaded.effective().settings().stream()
                    .filter(setting -> setting.path().matches("(endpoints|routes|statements)\\..*")
                            && !setting.path().endsWith(".handler.url"))
                    .collect(Collectors.toMap(Setting::path, Setting::shown, (first, _) -> first, TreeMap::new));
            List<String> fetched = new ConfiguredAccounts(loaded::config, () -> bindings)
                    .feeds().stream().map(feed -> feed.account().source()).toList();
            return new Result(settings, fetched, gateway.ledger(), received);
        }
    }

    private static void send(SteppedGateway gateway, RawRequest request) {
        gateway.webhook(
                request.target(),
                request.headers().stream()
                        .filter(header -> !header.isNamed("Host") && !header.isNamed("Content-Length"))
                        .collect(Collectors.toMap(Header::name, Header::value)),
                request.body());
    }
}
