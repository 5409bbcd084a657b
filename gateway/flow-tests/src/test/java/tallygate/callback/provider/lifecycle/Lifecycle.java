package tallygate.callback.provider.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.code.PlainPayloads;
import tallygate.callback.provider.recipe.RecipeDefinition;
import tallygate.project.Repository;
import tallygate.project.SampleKey;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * The events of one or more orders in a provider's own format, from {@code lifecycles/*.yaml}.
 *
 * @param net what the merchant has collected for each order in the end, in minor units
 */
public record Lifecycle(String name, String provider, List<Step> steps, Map<String, Long> net) {
    private static final Path FOLDER = Path.of("src/test/resources/tallygate/callback/provider/lifecycles");
    private static final Providers PROVIDERS = Providers.builtIn();

    /**
     * One request.
     *
     * @param expected effect key and amount of each event
     * @param stored the start of the digest, and the event id, under which version 0.1.0 stored it; empty if it refused it
     *     or none was recorded
     */
    public record Step(List<PaymentEvent> events, String expected, String stored) {}

    public static List<Lifecycle> all() {
        List<Lifecycle> all = new ArrayList<>();
        var yaml = new Load(LoadSettings.builder().build());
        try (Stream<Path> files = Repository.filesIn(FOLDER)) {
            for (Path file : files.sorted().toList()) {
                new ObjectMapper()
                        .valueToTree(yaml.loadFromString(Files.readString(file)))
                        .forEach(node -> all.add(of(node)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    /** The events that a gateway stores and delivers, in the provider's order. */
    public List<PaymentEvent> events() {
        return steps.stream()
                .flatMap(step -> step.events().stream())
                .filter(event -> event.hold().isEmpty())
                .toList();
    }

    private static Lifecycle of(JsonNode node) {
        String provider = node.path("provider").asText();
        List<Step> steps = new ArrayList<>();
        for (JsonNode step : node.path("steps")) {
            steps.add(new Step(
                    read(provider, node.path("endpoint"), step).stream()
                            .map(event -> completed(event, step.path("api")))
                            .toList(),
                    step.path("expect").asText(),
                    step.path("stored").asText()));
        }
        Map<String, Long> net = new HashMap<>();
        node.path("net")
                .properties()
                .forEach(order -> net.put(order.getKey(), order.getValue().asLong()));
        return new Lifecycle(provider + ": " + node.path("name").asText(), provider, steps, net);
    }

    public static List<PaymentEvent> read(String provider, JsonNode endpoint, JsonNode step) {
        byte[] body = step.path("body").asText().getBytes(StandardCharsets.UTF_8);
        if (!(PROVIDERS.named(provider).orElseThrow() instanceof RecipeDefinition)) {
            Map<String, String> settings = new HashMap<>();
            endpoint.properties()
                    .forEach(key -> settings.put(key.getKey(), key.getValue().asText()));
            return PlainPayloads.read(provider, settings, step.path("type").asText(), body);
        }
        Map<String, Credentials.Value> keys = new HashMap<>();
        String secret = "00".repeat(32);
        for (CredentialKey key : PROVIDERS.named(provider).orElseThrow().keys()) {
            if ((key.kind() == CredentialKey.Kind.PUBLIC_KEY || key.kind() == CredentialKey.Kind.CERTIFICATE)
                    && key.isRequired()) {
                keys.put(key.name(), new Credentials.Value.Text(SampleKey.RSA_PUBLIC));
            } else if (key.isRequired() || key.name().startsWith("secrets")) {
                keys.put(
                        key.name(),
                        key.kind().isById()
                                ? new Credentials.Value.TextMap(Map.of("1", secret))
                                : new Credentials.Value.Text(secret));
            }
        }
        endpoint.properties()
                .forEach(key -> keys.put(
                        key.getKey(), new Credentials.Value.Text(key.getValue().asText())));
        List<Header> headers = step.path("headers").properties().stream()
                .map(header -> new Header(header.getKey(), header.getValue().asText()))
                .toList();
        return switch (PROVIDERS.bind(provider, "shop", new Credentials(keys))) {
            case Binding.Bound bound ->
                bound.provider().readProven(new RawRequest("POST", "https", "", "/", headers, body, ""));
            case Binding.Refused refused -> throw new AssertionError(provider + refused.problems());
        };
    }

    /** Adds the amount that the gateway would query for an event that has none. */
    public static PaymentEvent completed(PaymentEvent event, JsonNode api) {
        return api.isMissingNode()
                ? event
                : new PaymentEvent(
                        event.eventId(),
                        event.eventType(),
                        event.bizType(),
                        event.bizId(),
                        event.providerTxnId(),
                        api.path("amount").asText(),
                        OptionalLong.of(api.path("amount").asLong()),
                        api.path("currency").asText(),
                        event.status(),
                        event.occurredAt(),
                        event.effect(),
                        event.digest(),
                        event.content(),
                        event.hold(),
                        event.facts());
    }

    @Override
    public String toString() {
        return name;
    }
}
