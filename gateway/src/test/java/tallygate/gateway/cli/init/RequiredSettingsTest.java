package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.catalog.BookingSettings;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.support.Exit;

/** Production does not start without the settings on which a provider's money depends. */
@Tag("slow")
class RequiredSettingsTest {
    private static final String DATABASE =
            "database: { url: \"jdbc:mysql://127.0.0.1:3306/tallygate\", username: tallygate, password: any }\n";

    /** For an endpoint with the trial keys that {@code init} generates. Other providers need nothing. */
    private static final Map<String, List<String>> REQUIRED = """
        adyen capture
        alipay merchant-id
        allinpay merchant-id
        antom book-captures
        authorizenet api-login-id currency
        chargebee trust-unsigned-fields
        flutterwave currency trust-unsigned-fields
        gmo-pg shop-id
        gocardless access-token
        google-play certificate-download service-account-key
        huifu merchant-id
        lakala merchant-id
        linepay channel-id
        mercadopago access-token
        midtrans trust-unsigned-fields
        mollie-legacy api-key
        novalnet trust-unsigned-fields
        nuvei trust-unsigned-fields
        payjp trust-unsigned-fields
        paypal-ipn merchant-id
        payu-india confirm-refunds pre-authorize
        revolut api-key
        skrill merchant-email trust-unsigned-fields
        toss api-secret-key
        tpay merchant-id
        volt currency
        xendit trust-unsigned-fields
        zen trust-unsigned-fields
        """.lines()
            .map(line -> List.of(line.split(" ")))
            .collect(Collectors.toMap(List::getFirst, words -> words.subList(1, words.size())));

    @TempDir
    private Path folder;

    static Stream<String> providers() {
        return Providers.builtIn().names().stream();
    }

    private Path file() {
        return folder.resolve("tallygate.yaml");
    }

    private TestCommands.Result init(String provider, String... options) {
        List<String> words = new ArrayList<>(
                List.of("init", "--provider=" + provider, "--forward-to=http://127.0.0.1:9/", "--config=" + file()));
        words.addAll(List.of(options));
        if (!Files.exists(file())) {
            words.add("--alerts=none");
        }
        return TestCommands.run(words.toArray(String[]::new));
    }

    private TestCommands.Result check(String yaml) throws IOException {
        Files.writeString(file(), yaml);
        return TestCommands.run("check-config", file().toString());
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("providers")
    void checkConfigGivesTheLinesToAddAndNoneDeclinesThem(String provider) throws IOException {
        List<String> keys = REQUIRED.getOrDefault(provider, List.of());
        assertThat(init(provider).exit()).isZero();
        String trial = Files.readString(file());
        TestCommands.Result development = check(trial);
        TestCommands.Result production = check(trial + DATABASE);
        TestCommands.Result declined = check(trial.replace(
                        "    route: ",
                        keys.stream().map(key -> "    " + key + ": none\n").collect(Collectors.joining())
                                + "    route: ")
                + DATABASE);

        for (TestCommands.Result result : List.of(development, production)) {
            assertThat(found("is required in production: .* Add \"([a-z-]+): \\S+\"", result.out()))
                    .containsExactlyInAnyOrderElementsOf(keys);
        }
        assertThat(production.exit()).isEqualTo(keys.isEmpty() ? development.exit() : Exit.CONFIG);
        assertThat(declined.exit()).as(declined.out()).isEqualTo(development.exit());
        assertThat(declined.out()).doesNotContain("is required");
        // No value is right for every shop, so a line that was pasted without a choice must not pass.
        for (String line : found("Add \"([a-z-]+: [A-Z-]+)\"", production.out())) {
            assertThat(check(trial.replace("    route: ", "    " + line + "\n    route: "))
                            .exit())
                    .as(line)
                    .isEqualTo(Exit.CONFIG);
        }
        assertThat(production.out()).doesNotContainPattern("Add \"(capture|book-captures|pre-authorize): [a-z]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--production", "--set=database.url=jdbc:mysql://127.0.0.1:3306/tallygate"})
    void initRefusesAndNamesTheFlag(String option) {
        TestCommands.Result refused = init("payu-india", option);

        assertThat(refused.exit()).isEqualTo(Exit.USAGE);
        assertThat(refused.err()).contains("--set confirm-refunds=true", "--set pre-authorize=none");
        assertThat(folder).isEmptyDirectory();

        assertThat(init("payu-india", option, "--set=confirm-refunds=true", "--set=pre-authorize=none")
                        .exit())
                .isZero();
        assertThat(TestCommands.run("check-config", file().toString()).exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "epay, secrets, ''",
        "epay, public-key, merchant-id",
        "alipay, public-key app-id, ''",
        "tpay, public-key secrets, ''",
        "midtrans, public-key, ''",
        "phonepe, username password, trust-unsigned-fields",
        "phonepe, salt-keys, ''",
        "unionpay, root-certificate, merchant-id",
        "unionpay, secure-key, ''"
    })
    void whatIsRequiredDependsOnTheOtherKeys(String provider, String keys, String required) {
        var credentials = new Credentials(
                Stream.of(keys.split(" ")).collect(Collectors.toMap(key -> key, Credentials.Value.Text::new)));

        assertThat(Providers.builtIn().missingSettings(provider, credentials).stream()
                        .map(BookingSettings.Required::key)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(required);
    }

    @Test
    void initAddsNoEndpointThatWouldStopAProductionGateway() throws IOException {
        init("stripe", "--production");
        String before = Files.readString(file());

        assertThat(init("adyen").err()).contains("--set capture=MODE");
        assertThat(file()).hasContent(before);
    }

    @Test
    void aDeclinedKeyIsNeitherAMerchantNorACredential() {
        init("alipay", "--production", "--set=merchant-id=none");
        init("revolut", "--production", "--set=api-key=none");

        assertThat(bindings().bound().get("alipay").merchantIds()).isEmpty();
        assertThat(bindings().bound().get("revolut").stateQuery()).isEmpty();
        assertThat(folder.resolve("secrets/revolut.api-key")).doesNotExist();
    }

    @Test
    void anEndpointIsLiveInProductionUnlessItSaysOtherwise() throws IOException {
        String yaml = """
            endpoints:
              - { name: unset, provider: stripe, secrets: whsec_1, route: log }
              - { name: staging, provider: stripe, secrets: whsec_2, route: log, environment: test }
            routes: { log: { handler: { kind: log } } }
            """;
        Files.writeString(file(), yaml + DATABASE);
        assertThat(bindings().bound().get("unset").environment()).isEqualTo(EndpointOptions.Environment.LIVE);
        assertThat(bindings().bound().get("staging").environment()).isEqualTo(EndpointOptions.Environment.TEST);

        Files.writeString(file(), yaml);
        assertThat(bindings().bound().get("unset").environment()).isEqualTo(EndpointOptions.Environment.ANY);
    }

    private EndpointBindings bindings() {
        GatewayConfig config = ((Loading.Loaded) GatewayConfig.load(file(), Map.of())).config();
        EndpointBindings bindings = EndpointBindings.of(config.endpoints(), Providers.builtIn());
        assertThat(bindings.allProblems()).isEmpty();
        return bindings;
    }
}
