package tallygate.gateway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tallygate.deploy.BalancerTls;
import tallygate.project.Repository;

/** Every YAML example in the documentation passes {@code check-config}, once what a fragment leaves out is filled in. */
class DocumentedConfigurationTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern YAML_BLOCK = Pattern.compile("(?s)```ya?ml\n(.*?)```");
    private static final String SECRET = "whsec_" + "QUJD".repeat(8);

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

    private static String withSampleValues(String yaml, BalancerTls tls) {
        return yaml.replaceAll("\\$\\{(?:env|file):[^}]+}", SECRET)
                .replaceAll("\\b(certificate|ca): \"?[\\w/.-]+\"?", "$1: " + tls.certificate())
                .replaceAll("\\bkey: \"?[\\w/.-]+\\.(?:key|pem)\"?", "key: " + tls.key())
                .replace("\"…\"", "\"1234567890\"")
                .replace("\"KEY\"", "\"secrets[0]\"")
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
        } else if (example.has("handler")) {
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
