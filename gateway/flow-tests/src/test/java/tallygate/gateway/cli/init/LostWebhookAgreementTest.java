package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.support.KeyPairs;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.project.Repository;

/**
 * For every provider, the endpoint's page, Reconciliation and the manual's table say the same about a lost
 * webhook. The table comes from what the provider's API is declared to offer, and the others from the clients that its
 * keys really create.
 */
@Tag("slow")
@Tag("mysql")
class LostWebhookAgreementTest {
    private static final Providers PROVIDERS = Providers.builtIn();
    private static final Set<String> NOT_NEEDED =
            Set.of("event-types", "sub-merchant-ids", "app-certificate", "certificate-download");

    private static final Credentials EVERY_KIND_OF_KEY =
            new Credentials(Stream.of("secrets", "public-key", "root-certificate")
                    .collect(Collectors.toMap(key -> key, Credentials.Value.Text::new)));

    private final SecureRandom random = new SecureRandom();
    private final String rsaKey = KeyPairs.keyPair(random, "RSA", 2048).privateKey();

    @Test
    void allPlacesAgreeForEveryProvider(@TempDir Path folder) throws Exception {
        var endpoints = new StringBuilder("endpoints:\n");
        var routes = new StringBuilder("routes:\n");
        var statements = new StringBuilder("statements:\n");
        try (var api = new StubReceiver()) {
            for (String provider : new TreeSet<>(PROVIDERS.names())) {
                Path file = folder.resolve(provider).resolve("tallygate.yaml");
                init(provider, file, api.url());
                String yaml = Files.readString(file).replace("${file:", "${file:" + file.getParent() + "/");
                endpoints.append(section(yaml, "endpoints"));
                routes.append(section(yaml, "routes"));
                statements.append(section(yaml, "statements"));
            }
            String table = Repository.text(Path.of("docs/en/providers/README.md"));
            try (var gateway = new SteppedGateway(folder, "" + endpoints + routes + statements)) {
                String accounts = gateway.get("/books").body();
                assertThat(accounts)
                        .contains(
                                "A lost webhook of adyen is found on the next day, by the statement.",
                                "A lost webhook of app-store, gocardless, paypal, square, stripe is found within"
                                        + " minutes, by the event list.",
                                "A lost webhook of alipay, wechatpay-v3, wechatpay-v3-sm is found within minutes if it"
                                        + " pays an order that");
                PROVIDERS.names().forEach(provider -> {
                    String when = find(table, "(?m)^\\| \\[`" + provider + "`](?:[^|]*\\|){4} (.*?) \\|");
                    gateway.pass(Duration.ofMillis(100)); // for the API's rate limit
                    String page = gateway.get("/endpoints/" + provider)
                            .body()
                            .replace("&#34;", "\"")
                            .replace("&#39;", "'");
                    List<String> sentences = List.of(
                            find(page, "(?s)id=\"lost\".*?<p>(.*?)</p></div>").split("</p><p>"));

                    assertThat(sentences.getFirst()).as(provider).isEqualTo("A lost webhook is found " + when + ".");
                    assertThat(accounts).as(provider).contains(" is found " + when + ".");
                    assertThat(find(accounts, "(?s)<tr[^>]*data-id=\"" + provider + "\"(.*?)</tr>"))
                            .as(provider)
                            .contains(">" + when + "<");
                });
            }
        }
    }

    /** With every key of the provider's API, which is a local stub. */
    private void init(String provider, Path file, String apiUrl) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(
                "init",
                "--production",
                "--alerts=none",
                "--provider=" + provider,
                "--forward-to=" + apiUrl,
                "--config=" + file));
        for (CredentialKey key : ApiQueries.keys(provider)) {
            if (!NOT_NEEDED.contains(key.name())) {
                arguments.add("--set=" + key.name() + "="
                        + (key.name().equals("api-url") ? apiUrl : value(provider, key.name())));
            }
        }
        if (provider.startsWith("wechatpay-v3")) {
            arguments.add("--set=merchant-id=1900000109");
        } else if (provider.equals("tpay")) {
            arguments.add("--set=merchant-id=12345");
        } else if (provider.equals("alipay")) {
            arguments.add("--set=app-id=2021000000000001");
        } else if (provider.equals("unionpay")) {
            arguments.add("--set=root-certificate="
                    + KeyPairs.selfSigned(random, "Root", Instant.now()).publicKey());
        }
        for (var required : PROVIDERS.missingSettings(provider, EVERY_KIND_OF_KEY)) {
            if (arguments.stream().noneMatch(word -> word.startsWith("--set=" + required.key() + "="))) {
                arguments.add("--set=" + required.key() + "=none");
            }
        }
        TestCommands.Result result = TestCommands.run(arguments.toArray(String[]::new));
        assertThat(result.exit()).as(provider + ": " + result.err()).isZero();
    }

    private String value(String provider, String key) throws Exception {
        if (key.equals("service-account-key")) {
            return new JsonMapper()
                    .writeValueAsString(Map.of("client_email", "gateway@example.org", "private_key", rsaKey));
        }
        if (!key.endsWith("private-key")) {
            return "1000000001";
        }
        return switch (provider) {
            case "app-store" -> KeyPairs.keyPair(random, "EC", 256).privateKey();
            case "wechatpay-v3-sm" -> KeyPairs.sm2KeyPair(random).privateKey();
            default -> rsaKey;
        };
    }

    private static String section(String yaml, String name) {
        return find(yaml, "(?m)^(?:# )?" + name + ":\n((?: .*\n)*)");
    }

    private static String find(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("nothing matches " + regex))
                .group(1);
    }
}
