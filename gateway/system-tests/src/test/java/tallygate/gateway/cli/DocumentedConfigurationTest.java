package tallygate.gateway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tallygate.deploy.BalancerTls;
import tallygate.gateway.stepped.ScriptedHandler;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/** Every YAML example in the documentation passes {@code check-config}, once what a fragment leaves out is filled in. */
@Tag("slow")
class DocumentedConfigurationTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern YAML_BLOCK = Pattern.compile("(?s)```ya?ml\n(.*?)```");
    private static final String SECRET = "whsec_" + "QUJD".repeat(8);
    private static final String PAYLOAD_KEY = "QUJD".repeat(10) + "QUI=";
    private static final int CLOSED_PORT = TestPorts.next();

    @TempDir
    private static Path folder;

    @TestFactory
    Stream<DynamicTest> examplesPassCheckConfig() {
        BalancerTls tls = BalancerTls.make(folder);
        List<DynamicTest> examples = new ArrayList<>();
        for (Path page : Repository.files(".md")) {
            YAML_BLOCK
                    .matcher(Repository.text(page))
                    .results()
                    .map(block -> block.group(1))
                    // Neither prometheus-adapter's rules nor a provider's test samples are a configuration.
                    .filter(yaml -> !yaml.startsWith("externalRules:") && !yaml.contains("expect: \"paid:"))
                    .forEach(yaml -> examples.add(
                            DynamicTest.dynamicTest(page.toString(), () -> check(withSampleValues(yaml, tls)))));
        }
        assertThat(examples).hasSizeGreaterThan(40);
        return examples.stream();
    }

    @Test
    void theGoLivePagesKeyFilesConfigureWechatPayAndAlipay(@TempDir Path home) throws Exception {
        String page = Repository.text(Path.of("docs/en/go-live.md"));
        List<String> names = Pattern.compile("`((?:alipay|wechatpay-v3)\\.[^`]+)`")
                .matcher(page)
                .results()
                .map(name -> name.group(1).replace("…", "0119"))
                .toList();
        Path config = home.resolve("tallygate.yaml");
        bash(home, """
            mkdir secrets && cd secrets
            openssl genpkey -algorithm RSA | openssl pkey -pubout | grep -v ^- | tr -d '\\n' > %s
            openssl genpkey -algorithm RSA | grep -v ^- | tr -d '\\n' > %s
            openssl genpkey -algorithm RSA | openssl pkey -pubout -out %s
            openssl genpkey -algorithm RSA -out %s
            # What init would ask for.
            echo 1900000109 > wechatpay-v3.merchant-id
            openssl rand -hex 16 > wechatpay-v3.api-v3-key
            openssl rand -hex 20 > wechatpay-v3.merchant-serial
            echo 2021000000000001 > alipay.app-id
            """.formatted(names.toArray()));

        TestCommands.Result written = TestCommands.run(
                "init",
                "--production",
                "--alerts=none",
                "--provider=alipay",
                "--provider=wechatpay-v3",
                "--forward-to=http://127.0.0.1:9000/",
                "--config=" + config);

        assertThat(written.exit()).as(written.err()).isZero();
        assertThat(written.out()).doesNotContain("Replace", "Add ");
        TestCommands.Result checked = TestCommands.run("check-config", config.toString());
        assertThat(checked.exit()).as("%s%s", checked.out(), checked.err()).isZero();
        assertThat(checked.out() + checked.err()).doesNotContain("warning");
        assertThat(config).content().contains("\"PUB_KEY_ID_0119\":", "format: wechat }", "format: alipay }");
    }

    private static void bash(Path directory, String script) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("bash", "-euc", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static String withSampleValues(String yaml, BalancerTls tls) {
        return yaml.replace("${file:secrets/heartbeat-url}", "https://hc.example/ping/4f1c")
                .replaceAll("(keys: .*\\bkey: \")\\$\\{[^}]+}", "$1" + PAYLOAD_KEY)
                .replaceAll("\\$\\{(?:env|file):[^}]+}", SECRET)
                .replaceAll("\\b(certificate|ca): \"?[\\w/.-]+\"?", "$1: " + tls.certificate())
                .replaceAll("\\bkey: \"?[\\w/.-]+\\.(?:key|pem)\"?", "key: " + tls.key())
                .replace("\"…\"", "\"1234567890\"")
                .replace("\"KEY\"", "\"secrets[0]\"")
                // check-config loads a local handler's class, and connects to its database.
                .replace("com.example.Payments", ScriptedHandler.class.getName())
                .replace(":3306/shop", ":" + CLOSED_PORT + "/shop")
                .replace("ENDPOINT", "shop");
    }

    private static void check(String yaml) throws IOException {
        Path file = Files.createTempDirectory(folder, "example").resolve("tallygate.yaml");
        ObjectNode example = JSON.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
        if (example.has("verify")) {
            Path providers = Files.createDirectory(file.resolveSibling("providers"));
            Files.writeString(providers.resolve(example.path("name").asText() + ".yaml"), yaml);
        }
        Files.writeString(file, withEndpointsAndRoutes(atItsPlace(example)).toString());

        TestCommands.Result result = TestCommands.run("check-config", file.toString());

        assertThat(result.exit())
                .as("%s%s%n%s", result.out(), result.err(), yaml)
                .isZero();
        assertThat(result.out()).doesNotContain("has no effect");
    }

    /** An example is a provider definition, Helm values, a retry policy, a route, or the top of a configuration file. */
    private static ObjectNode atItsPlace(ObjectNode example) {
        ObjectNode config = JSON.createObjectNode();
        if (example.has("verify")) {
            config.withArray("/endpoints")
                    .addObject()
                    .put("name", "shop")
                    .put("provider", example.path("name").asText())
                    .putArray("secrets")
                    .add(SECRET);
        } else if (example.has("config")) {
            config.setAll(example.withObject("/config"));
        } else if (Stream.of("schedule", "fixed", "exponential").anyMatch(example::has)) {
            config.withObject("/routes/orders/retry").setAll(example);
        } else if (example.has("handler") || example.has("probe")) {
            config.withObject("/routes/orders").setAll(example);
        } else {
            config.setAll(example);
        }
        return config;
    }

    private static ObjectNode withEndpointsAndRoutes(ObjectNode config) {
        for (JsonNode node : config.path("endpoints")) {
            ObjectNode endpoint = (ObjectNode) node;
            if (!endpoint.has("provider")) {
                endpoint.put("provider", "stripe")
                        .putIfAbsent("secrets", JSON.createArrayNode().add(SECRET));
            }
            endpoint.putIfAbsent("route", TextNode.valueOf("orders"));
            config.withObject("/routes/" + endpoint.path("route").asText());
        }
        for (JsonNode route : config.path("routes")) {
            ((ObjectNode) route).putIfAbsent("handler", JSON.createObjectNode().put("kind", "log"));
        }
        return config;
    }
}
