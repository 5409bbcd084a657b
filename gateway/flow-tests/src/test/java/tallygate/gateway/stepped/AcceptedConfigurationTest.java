package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.source.Problems;
import tallygate.config.source.YamlReader;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.bootstrap.factory.SagaDefinitionFactory;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.json.PlainJson;
import tallygate.project.TestPorts;

/**
 * What {@code check-config} accepts, {@code serve} can build. Each seed walks the configuration's schema, and gives each
 * key a bound of its range or an awkward text, as long as the file stays valid. Extend it with {@code -Dconfig.seeds=N}.
 */
@Tag("slow")
class AcceptedConfigurationTest {
    /** Every kind of handler, participant and channel. Nothing listens at CLOSED. */
    private static final String BASE = """
        {"mode": "development",
         "server": {"callbacks": {"bind": "127.0.0.1:0"}, "drain": {"delay": "0s"}, "management": {"oidc": {
           "issuer": "https://CLOSED/", "client-id": "a", "redirect-uri": "https://CLOSED/login/oidc/callback", "admin-groups": ["a"]}}},
         "endpoints": [{"name": "NAME", "provider": "stripe", "secrets": ["whsec_1"], "route": "NAME"}],
         "routes": {
           "NAME": {"handler": {"kind": "http", "url": "http://CLOSED/"}, "probe": {"url": "http://CLOSED/"}, "biz-types": {"refund": {"scan": "1s"}}},
           "amqp": {"handler": {"kind": "amqp", "url": "amqp://CLOSED/", "queue": "q"}},
           "redis": {"handler": {"kind": "redis", "url": "redis://CLOSED/0", "queue": "q"}},
           "kafka": {"handler": {"kind": "kafka", "servers": "CLOSED", "topic": "t"}},
           "local": {"handler": {"kind": "local", "class": "tallygate.gateway.stepped.ScriptedHandler"}},
           "saga": {"handler": {"kind": "saga", "saga": "NAME"}}},
         "statements": {"NAME": {"format": "csv", "csv": {"transaction": "a", "time": "b", "amount": "c", "currency": "EUR"}}},
         "alerts": {"channels": [{"name": "hook", "kind": "webhook", "url": "http://CLOSED/"}]},
         "privacy": {"keys": [{"id": "first", "key": "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY="}]},
         "tracing": {"endpoint": "http://CLOSED/"},
         "sagas": {
           "participants": {
             "NAME": {"url": "http://CLOSED/"},
             "amqp": {"kind": "amqp", "broker": "amqp://CLOSED/", "queue": "q"},
             "kafka": {"kind": "kafka", "servers": "CLOSED", "topic": "t"}},
           "definitions": {"NAME": {"steps": [
             {"name": "NAME", "participant": "NAME", "action": "/a", "compensation": "/b"},
             {"name": "second", "participant": "amqp", "action": "a", "compensation": "b"},
             {"name": "pay", "await-payment": {"within": "1m", "amount": "1", "currency": "CNY"}},
             {"name": "last", "participant": "kafka", "action": "a", "compensation": "b"}]}}}}
        """;

    private static final List<String> NAMES = List.of("orderCreate", "Order.v2", "X".repeat(64), "0", "a_-.");
    private static final List<String> TEXTS =
            List.of(" ", "订单 1", "a=/~", "/a b/{c}", "%", "*", "x".repeat(200), "127.0.0.0/8", "100%", "00:00");
    /** Keys that name a host, a file or an account. The delay of a drain is real time. */
    private static final Pattern FIXED = Pattern.compile(
            ".*(url|uri|bind|dir|folder|properties|file)|servers|host|broker|proxy|endpoint|issuer|class|mode|delay|username|password");

    private final Set<String> drawn = new TreeSet<>();
    private Random random;
    private List<String> preferred;
    private ObjectNode root;
    private Path file;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("config.seeds", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theGatewayIsBuiltFromAnyAcceptedValues(int seed, @TempDir Path folder) throws Exception {
        random = new Random(new SplittableRandom(seed).nextLong());
        // Every other seed gives one awkward text to all the keys that take it.
        preferred = seed % 2 == 0 ? List.of() : List.of(TEXTS.get(seed / 2 % TEXTS.size()));
        file = folder.resolve("tallygate.yaml");
        var database = TestDatabases.embedded().settings();
        root = (ObjectNode) PlainJson.MAPPER.readTree(BASE.replace("NAME", NAMES.get(seed % NAMES.size()))
                .replace("CLOSED", "127.0.0.1:" + TestPorts.next()));
        root.put("data-dir", folder.toString())
                .putObject("database")
                .put("url", database.url())
                .put("username", database.username())
                .put("password", database.password());
        assertThat(problems()).isEmpty();

        var schema = GatewayConfig.class.getDeclaredField("GROUP");
        schema.setAccessible(true);
        var sections = (Group) schema.get(null);
        draw(sections, root, "");
        Files.writeString(file, root.toPrettyString());
        LoggerFactory.getLogger(getClass()).warn("seed {}: {}", seed, root);

        assertThat(drawn)
                .containsAll(
                        sections.branches().stream().map(Group.Branch::name).toList());
        assertThat(TestCommands.run("check-config", file.toString()).exit()).isZero();
        try (var clock = new SteppedClock(Instant.now())) {
            GatewayConfig config = ((Loading.Loaded) GatewayConfig.load(file, Map.of())).config();
            assertThat(DatabaseSource.external(config)).isPresent();
            var node = new SteppedNode(file, clock.drive(database), clock, seed);
            try {
                node.managementUrl();
                assertThat(node.gateway().health().ready()).isTrue();
                assertThat(node.stores().definitions().all().values())
                        .containsExactlyElementsOf(config.sagas().definitions().values().stream()
                                .map(SagaDefinitionFactory::of)
                                .toList());
            } finally {
                node.stop(false);
            }
        }
    }

    private List<?> problems() {
        return switch (GatewayConfig.parse(root.toString(), file.getParent(), Map.of())) {
            case Loading.Broken broken -> broken.problems();
            case Loading.Loaded loaded ->
                Stream.concat(
                                ClientOptionsLoader.problems(loaded.config()).stream(),
                                EndpointBindings.of(
                                        loaded.config().endpoints(),
                                        ProviderLoader.beside(file).providers())
                                        .allProblems()
                                        .stream())
                        .toList();
        };
    }

    private void draw(Group group, ObjectNode node, String section) {
        for (Key<?> key : group.keys()) {
            if (!FIXED.matcher(key.name()).matches()
                    && values(key).stream().limit(3).anyMatch(value -> trySet(node, key.name(), value))) {
                drawn.add(section);
            }
        }
        for (Group.Branch branch : group.branches()) {
            if (!node.has(branch.name())
                    && (branch.name().equals("database") || !trySet(node, branch.name(), node.objectNode()))) {
                continue;
            }
            JsonNode below = node.get(branch.name());
            boolean isOne = branch.shape() == Group.Shape.ONE || branch.shape() == Group.Shape.VARIANT;
            for (JsonNode child : isOne ? List.of(below) : below.valueStream().toList()) {
                Group variant = branch.groups().stream()
                        .filter(one -> one.name().equals(child.path("kind").asText()))
                        .findFirst()
                        .orElse(branch.groups().getFirst());
                draw(variant, (ObjectNode) child, section.isEmpty() ? branch.name() : section);
            }
        }
    }

    /** The values of the key's own type, shuffled. Its description names the bounds and the choices. */
    private List<JsonNode> values(Key<?> key) {
        List<JsonNode> values = new ArrayList<>();
        List<String> texts = new ArrayList<>(NAMES);
        texts.addAll(TEXTS);
        if (!fits(key, root.textNode("订单 1"))) {
            texts.addAll(List.of(key.kind().allowed().english().split("[ ,;]+|\\.\\.")));
        }
        for (String text : texts) {
            values.addAll(List.of(root.textNode(text), root.arrayNode().add(text)));
        }
        values.add(root.arrayNode());
        Collections.shuffle(values, random);
        preferred.forEach(text ->
                values.addAll(0, List.of(root.textNode(text), root.arrayNode().add(text))));
        values.removeIf(value -> !fits(key, value));
        return values;
    }

    private static boolean fits(Key<?> key, JsonNode value) {
        var problems = new Problems();
        return key.kind()
                .read(YamlReader.read(value.toString(), problems), key.name(), problems)
                .isPresent();
    }

    private boolean trySet(ObjectNode node, String name, JsonNode value) {
        JsonNode before = node.replace(name, value);
        if (problems().isEmpty()) {
            return true;
        }
        if (before == null) {
            node.remove(name);
        } else {
            node.set(name, before);
        }
        return false;
    }
}
