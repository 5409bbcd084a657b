package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.admin.ApiTest.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.EffectKind;
import tallygate.gateway.http.codec.HttpReply;

/** The OpenAPI document is consistent and matches the responses. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenApiTest {
    /** The schemas in which every field needs a description. */
    private static final Pattern FULLY_DESCRIBED = Pattern.compile("""
        (Accounts|Audit|Conflicts|Decisions|Differences|Endpoints|Jobs|Lanes|Orders|Privacy)Api.*
        | (Rejected|Releases|Sagas|Search|Shop|Tasks)Api.* | KeysApi(?!Suspect).* | StatementsApi(?!Job|PeriodRun).*
        | (Envelope|Problem|SagaDesk|SagaId|SystemPages|TaskPages|TaskView).*
        """, Pattern.COMMENTS);

    private static final Pattern NAME = Pattern.compile("\\{([^}]*)}");
    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete");
    private static final Map<String, String> REQUIRED_QUERIES = Map.of(
            "/api/v1/certificates", "?day=2026-03-01",
            "/api/v1/order", "?orderId=A-1",
            "/api/v1/orders/totals", "?orderId=A-1",
            "/api/v1/replay", "?from=2020-01-02",
            "/api/v1/statements", "?day=2026-03-01");

    private final AdminRig rig = new AdminRig();
    private final JsonNode document = json(rig.send("GET", "/api/v1/openapi.json", ""));
    private final SchemaCheck shapes = new SchemaCheck(document);

    @AfterAll
    void close() {
        rig.close();
    }

    private static Set<String> names(String path) {
        Set<String> names = new TreeSet<>();
        Matcher matcher = NAME.matcher(path);
        while (matcher.find()) {
            names.add(matcher.group(1));
        }
        return names;
    }

    @Test
    void everyOperationHasAUniqueIdParametersAndResponses() {
        Set<String> ids = new TreeSet<>();
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(operation -> {
                    String place = operation.getKey() + " " + path.getKey();
                    JsonNode what = operation.getValue();
                    assertThat(METHODS).as(place).contains(operation.getKey());
                    assertThat(ids.add(what.path("operationId").asText()))
                            .as(place)
                            .isTrue();
                    assertThat(what.path("summary").asText()).as(place).isNotBlank();
                    Set<String> inPath = new TreeSet<>();
                    what.path("parameters").forEach(parameter -> {
                        assertThat(parameter.path("schema").isMissingNode())
                                .as(place)
                                .isFalse();
                        boolean isInPath = parameter.path("in").asText().equals("path");
                        assertThat(parameter.path("required").asBoolean())
                                .as(place)
                                .isEqualTo(isInPath);
                        if (isInPath) {

                            inPath.add(parameter.path("name").asText());
                        }
                    });
                    assertThat(inPath).as(place).isEqualTo(names(path.getKey()));
                    what.path("responses")
                            .properties()
                            .forEach(response -> assertThat(response.getValue()
                                            .path("description")
                                            .asText())
                                    .as(place)
                                    .isNotBlank());
                    assertThat(what.path("responses").has("default")).as(place).isTrue();
                }));
        assertThat(ids).hasSizeGreaterThan(60);
    }

    @Test
    void everyReferenceLeadsToASchema() {
        List<String> broken = new ArrayList<>();
        document.findValuesAsText("$ref").forEach(reference -> {
            if (document.at(reference.substring(1)).isMissingNode()) {
                broken.add(reference);
            }
        });
        assertThat(broken).isEmpty();
    }

    @Test
    void responsesMatchTheirSchemas() {
        rig.failed("evt-1", "422 from orders");
        rig.api("POST", "/api/v1/jobs", "{\"all\":true}");
        rig.api("POST", "/api/v1/tokens", "{\"name\":\"ci\",\"permissions\":[\"read\"]}");
        List<String> wrong = new ArrayList<>();
        document.path("paths").properties().forEach(path -> {
            JsonNode get = path.getValue().path("get");
            if (!get.isMissingNode() && !path.getKey().contains("{")) {
                rig.advanceClock(Duration.ofSeconds(1));
                String target = path.getKey() + REQUIRED_QUERIES.getOrDefault(path.getKey(), "");
                check(target, 200, get.at("/responses/2XX/content"), wrong);
                if (REQUIRED_QUERIES.containsKey(path.getKey())) {
                    check(path.getKey(), 400, get.at("/responses/default/content"), wrong);
                }
            }
        });
        assertThat(wrong).isEmpty();
    }

    private void check(String target, int status, JsonNode content, List<String> wrong) {
        HttpReply reply = rig.get(target);
        String type = reply.contentType().split(";", 2)[0];
        if (reply.status() != status) {
            wrong.add(target + " answers " + reply.status() + ": " + AdminRig.body(reply));
        } else if (target.equals("/api/v1/openapi.json")) {
            assertThat(json(reply)).isEqualTo(document);
        } else if (!content.path(type).has("schema")) {
            wrong.add(target + " has no schema for " + type);
        } else if (type.endsWith("json")) {
            shapes.fits(target, json(reply), content.path(type).path("schema"), wrong);
        }
    }

    @Test
    void describesEveryFieldOfTheMainSchemasAndTheEnvelope() {
        List<String> undescribed = new ArrayList<>();
        document.at("/components/schemas").properties().stream()
                .map(Map.Entry::getKey)
                .filter(FULLY_DESCRIBED.asMatchPredicate())
                .forEach(schema -> document.at("/components/schemas/" + schema + "/properties").properties().stream()
                        .filter(field -> !field.getValue().has("description"))
                        .forEach(field -> undescribed.add(schema + "." + field.getKey())));
        assertThat(undescribed).isEmpty();
        assertThat(document.at("/components/schemas/EnvelopeEffect/properties/kind/enum"))
                .extracting(JsonNode::asText)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(EffectKind.values()).map(EffectKind::code).toList());
    }

    @Test
    void theEnvelopeSchemaHasTheFieldsThatAreSent() throws IOException {
        JsonNode request = json(rig.get("/api/v1/tasks/" + rig.task("evt-sent") + "/request"));
        JsonNode sent = new ObjectMapper().readTree(request.path("body").asText());
        JsonNode schema = document.at("/components/schemas/Envelope");

        assertThat(sent.path("eventId").asText()).isEqualTo("evt-sent");
        assertThat(schema.path("properties").fieldNames())
                .toIterable()
                .containsAll(sent.properties().stream().map(Map.Entry::getKey).toList());
        assertThat(schema.path("required")).isNotEmpty().allMatch(name -> sent.has(name.asText()));
    }
}
