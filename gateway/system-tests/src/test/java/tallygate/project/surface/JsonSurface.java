package tallygate.project.surface;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tallygate.callback.provider.catalog.Providers;
import tallygate.gateway.json.PlainJson;
import tallygate.project.Repository;

/** Configuration keys, API calls and the envelope, from their JSON schemas. */
final class JsonSurface {
    private JsonSurface() {}

    /** {@code ReferenceTest} keeps the published schema equal to the keys that the loader reads. */
    static void addConfiguration(Surface surface) throws IOException {
        addSchema(
                surface,
                "key $",
                PlainJson.MAPPER.readTree(Repository.text(Path.of("docs/tallygate.schema.json"))),
                true);
    }

    /** An endpoint's other keys depend on its provider, so the schema leaves them open. */
    static void addProviders(Surface surface) {
        Providers providers = Providers.builtIn();
        for (String name : providers.names()) {
            String owner = "provider " + name;
            surface.add(owner);
            Providers.endpointKeys(providers.named(name).orElseThrow()).forEach(key -> {
                surface.add(owner, key.name());
                if (key.isRequired()) {
                    surface.require(owner, key.name());
                }
            });
        }
    }

    static void addApi(Surface surface, JsonNode document) {
        for (String section : List.of("paths", "webhooks")) {
            document.path(section)
                    .forEachEntry((path, methods) -> methods.forEachEntry(
                            (method, operation) -> addOperation(surface, "api " + path + " " + method, operation)));
        }
        List<String> requests = document.path("paths").findValues("requestBody").stream()
                .flatMap(body -> body.findValuesAsText("$ref").stream())
                .toList();
        document.at("/components/schemas")
                .forEachEntry((name, schema) ->
                        addSchema(surface, "field " + name, schema, requests.contains("#/components/schemas/" + name)));
    }

    private static void addOperation(Surface surface, String owner, JsonNode operation) {
        surface.add(owner);
        operation
                .path("parameters")
                .forEach(parameter -> surface.add(
                        owner,
                        parameter.path("in").asText(),
                        parameter.path("name").asText()));
        operation
                .at("/requestBody/content")
                .forEachEntry((type, body) -> addSchema(surface, owner + " takes " + type, body.path("schema"), true));
        operation
                .at("/responses/2XX/content")
                .forEachEntry(
                        (type, body) -> addSchema(surface, owner + " returns " + type, body.path("schema"), false));
    }

    /** A required field is a demand in what users write, and a promise in what they read. */
    private static void addSchema(Surface surface, String owner, JsonNode schema, boolean isInput) {
        JsonNode type = schema.path("type");
        if (schema.has("properties") || !(schema.has("type") || schema.has("anyOf") || schema.has("$ref"))) {
            surface.add(owner);
        }
        (type.isTextual() ? Stream.of(type) : type.valueStream())
                .forEach(one -> surface.add(owner, "is", one.asText()));
        if (schema.has("$ref")) {
            surface.add(owner, "is", schema.path("$ref").asText().replaceFirst(".*/", ""));
        }
        schema.path("enum").forEach(value -> surface.add(owner, "=", value.asText()));
        for (JsonNode name : schema.path("required")) {
            if (isInput) {
                surface.require(owner, name.asText());
            } else {
                surface.add(owner + "." + name.asText(), "is always present");
            }
        }
        schema.path("properties").forEachEntry((name, field) -> addSchema(surface, owner + "." + name, field, isInput));
        for (JsonNode variant : schema.path("anyOf")) {
            String kind = variant.at("/properties/kind/anyOf/0/enum/0").asText();
            addSchema(surface, kind.isEmpty() ? owner : owner + "(" + kind + ")", variant, isInput);
        }
        if (schema.has("items")) {
            addSchema(surface, owner + "[]", schema.path("items"), isInput);
        }
        if (schema.path("additionalProperties").isObject()) {
            addSchema(surface, owner + ".*", schema.path("additionalProperties"), isInput);
        }
    }
}
