package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.admin.ApiTest.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Role;
import tallygate.gateway.json.PlainJson;
import tallygate.project.Repository;
import tallygate.signature.Header;

/** Tries each kind of mistake on every parameter and field of every operation in the OpenAPI document. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApiMistakesTest {
    private static final Pattern FOR_PROGRAMMERS =
            Pattern.compile("\\{\\d[}|]|tallygate\\.gateway|java\\.|[Jj]ackson|deserialize|Exception|No enum");
    private static final String DAY = "2026-05-02";
    private static final Set<String> TIMES = Set.of("from", "since");
    private static final Set<String> BULK = Set.of("/api/v1/jobs", "/api/v1/replay", "/api/v1/rejected/verify");

    private final AdminRig rig = new AdminRig("statements: { stripe-eu: { format: stripe } }\n");
    private final JsonNode document = json(rig.get("/api/v1/openapi.json"));
    private final String task = rig.failed("evt-1", "422").toString();
    private final List<String> wrong = new ArrayList<>();

    /** An operation with a request that is well-formed. */
    private record Call(
            AdminRoute route,
            Map<String, JsonNode> parameters,
            JsonNode fields,
            Map<String, String> required,
            ObjectNode body) {
        String with(String field, String json) {
            return body.deepCopy().putRawValue(field, new RawValue(json)).toString();
        }
    }

    @AfterEach
    void nothingWasWrong() {
        List<String> found = List.copyOf(wrong);
        wrong.clear();
        assertThat(found).isEmpty();
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private List<Call> calls() {
        return rig.routes().stream().filter(AdminRoute::isApi).map(this::call).toList();
    }

    private List<Call> writes() {
        return calls().stream().filter(call -> call.route().isWrite()).toList();
    }

    private JsonNode operation(AdminRoute route) {
        return document.path("paths").path(route.pattern()).path(route.method().toLowerCase(Locale.ROOT));
    }

    private Call call(AdminRoute route) {
        JsonNode operation = operation(route);
        Map<String, JsonNode> parameters = new LinkedHashMap<>();
        Map<String, String> required = new LinkedHashMap<>();
        for (JsonNode parameter : operation.path("parameters")) {
            String name = parameter.path("name").asText();
            if (parameter.path("in").asText().equals("query")) {
                JsonNode schema = parameter.path("schema");
                parameters.put(name, schema.has("items") ? schema.path("items") : schema);
                if (parameter.path("description").asText().endsWith("(required)")
                        || (name.equals("from") && parameters.containsKey("month"))) {
                    required.put(name, schema.at("/enum/0").asText(DAY));
                }
            }
        }
        JsonNode schema = document.at(operation
                .at("/requestBody/content/application~1json/schema/$ref")
                .asText("#/none")
                .substring(1));
        ObjectNode body = PlainJson.MAPPER.createObjectNode();
        for (JsonNode field : schema.path("required")) {
            String name = field.asText();
            switch (schema.path("properties").path(name).path("type").asText()) {
                case "integer" -> body.put(name, 1);
                case "array" -> body.putArray(name);
                default -> body.put(name, sample(name));
            }
        }
        return new Call(route, parameters, schema.path("properties"), required, body);
    }

    /** Values that get a request past its action's first checks. */
    private static String sample(String name) {
        return switch (name) {
            case "account" -> "stripe-eu";
            case "endpoint" -> "shop-stripe";
            case "route" -> "orders";
            case "currency" -> "EUR";
            case "kind", "status" -> "paid";
            case "outcome", "result" -> "retry";
            case "role" -> "viewer";
            case "day" -> DAY;
            default -> TIMES.contains(name) ? DAY + "T00:00:00Z" : "x1";
        };
    }

    private HttpReply send(Call call, String query, String body) {
        return send(call, name -> name.equals("id") ? task : sample(name), query, body);
    }

    private HttpReply send(Call call, UnaryOperator<String> segments, String query, String body) {
        var target = new StringBuilder(Pattern.compile("\\{(\\w+)}")
                        .matcher(call.route().pattern())
                        .replaceAll(name -> segments.apply(name.group(1)))
                + "?" + query);
        call.required()
                .forEach((name, value) -> target.append(query.startsWith(name + "=") ? "" : "&" + name + "=" + value));
        rig.advanceClock(Duration.ofMillis(100)); // refills the rate limit
        HttpReply reply = rig.api(call.route().method(), target.toString(), body);
        expect(
                reply.status() < 400
                        || (reply.status() < 500
                                && !FOR_PROGRAMMERS
                                        .matcher(AdminRig.body(reply))
                                        .find()),
                call,
                target + " " + body,
                reply);
        if (reply.status() < 300 && reply.contentType().equals("application/json")) {
            JsonNode responses = operation(call.route()).path("responses");
            String status = Integer.toString(reply.status());
            JsonNode schema =
                    responses.path(responses.has(status) ? status : "2XX").at("/content/application~1json/schema");
            expect(!schema.isMissingNode(), call, "has no schema", reply);
            new SchemaCheck(document).fits(call.route().pattern(), json(reply), schema, wrong);
        }
        return reply;
    }

    private void expect(boolean isRight, Call call, String sent, HttpReply reply) {
        if (!isRight) {
            wrong.add("%n%s %s %.200s -> %d %.250s"
                    .formatted(
                            call.route().method(),
                            call.route().pattern(),
                            sent.replaceAll("(.)\\1{20,}", "$1…"),
                            reply.status(),
                            AdminRig.body(reply)));
        }
    }

    private static boolean isRefusalOf(String name, HttpReply reply) {
        return reply.status() == 400 && json(reply).path("detail").asText().startsWith(name + ": ");
    }

    private void refusesQuery(Call call, String query) {
        HttpReply reply = send(call, query, call.body().toString());
        expect(isRefusalOf(query.split("=", -1)[0], reply), call, query, reply);
    }

    private void refusesField(Call call, String name, String json) {
        HttpReply reply = send(call, "", call.with(name, json));
        expect(isRefusalOf(name, reply), call, name + ": " + json, reply);
    }

    private void accepts(Call call, String name, String query, String body) {
        HttpReply reply = send(call, query, body);
        expect(!isRefusalOf(name, reply), call, query + " " + body, reply);
    }

    private static String ignored(HttpReply reply) {
        return reply.headers().stream()
                .filter(header -> header.isNamed("Tallygate-Ignored"))
                .map(Header::value)
                .collect(Collectors.joining(", "));
    }

    @Test
    void noWriteIgnoresAPreview() {
        List<String> audited = rig.column("SELECT COUNT(*) FROM audit_log");
        for (Call call : writes()) {
            for (String name : List.of("dryRun", "dry-run", "dry_run", "DRYRUN", "dryRn", "preview", "isPreview")) {
                refusesQuery(call, name);
                refusesQuery(call, name + "=yes");
                refusesQuery(call, name + "=false&" + name + "=true");
                if (!call.parameters().containsKey(name)) {
                    refusesQuery(call, name + "=true");
                }
                if (!call.fields().has(name)) {
                    refusesField(call, name, "true");
                }
            }
            HttpReply form = send(call, "", "preview=true");
            expect(isRefusalOf("preview", form), call, "a form", form);
        }
        assertThat(rig.column("SELECT COUNT(*) FROM audit_log")).isEqualTo(audited);
    }

    @Test
    void aPreviewThatIsDeclinedIsNoMistake() {
        for (Call call : writes()) {
            accepts(
                    call,
                    "dry_run",
                    "dry_run=False&dry_run=0&dry_run=no",
                    call.body().toString());
            accepts(call, "dryRun", "dryRun=off", call.with("dryRun", "false"));
        }
    }

    @Test
    void aWriteRefusesItsOwnNamesMisspeltOrMisplaced() {
        for (Call call : writes()) {
            call.parameters()
                    .keySet()
                    .forEach(name -> misspelt(name).forEach(typed -> refusesQuery(call, typed + "=true")));
            call.fields().fieldNames().forEachRemaining(name -> {
                refusesQuery(call, name + "=7");
                misspelt(name).forEach(typed -> refusesQuery(call, typed + "=7"));
            });
            if (call.body().has("reason")) {
                accepts(call, "reason", "reason=x1", call.body().toString());
            }
            if (!call.parameters().containsKey("through") && !call.parameters().containsKey("until")) {
                refusesQuery(call, "through=" + DAY);
                refusesQuery(call, "to=" + DAY);
            }
        }
    }

    private static List<String> misspelt(String name) {
        String shouted = name.replaceAll("([A-Z])", "_$1").toUpperCase(Locale.ROOT);
        return name.length() < 4 ? List.of(shouted) : List.of(shouted, name.charAt(0) + name.substring(2));
    }

    @Test
    void anUnreadableParameterIsRefused() {
        Set<String> typed = new TreeSet<>();
        for (Call call : calls()) {
            call.parameters().forEach((name, schema) -> {
                String type = schema.path("type").asText();
                if (!type.equals("string") || schema.has("format") || schema.has("enum")) {
                    typed.add(name);
                    refusesQuery(call, name + "=maybe");
                    refusesQuery(call, name + "=2.5");
                }
                if (type.equals("boolean")) {
                    List.of("True", "FALSE", "0", "no", "off")
                            .forEach(flag -> accepts(call, name, name + "=" + flag, "{}"));
                }
                if (call.route().isWrite()) {
                    refusesQuery(
                            call,
                            schema.has("format")
                                    ? name + "=2026-05-03&" + name + "=2026-05-04"
                                    : name + "=true&" + name + "=false");
                }
                if (!name.equals("dryRun") && !call.required().containsKey(name)) {
                    HttpReply empty = send(call, name + "=", call.body().toString());
                    expect(
                            empty.status()
                                    == send(call, "", call.body().toString()).status(),
                            call,
                            name + "=",
                            empty);
                }
            });
        }
        assertThat(typed).contains("limit", "test", "dryRun", "replace", "async", "through", "status");
    }

    @Test
    void anUnreadableFieldIsRefused() {
        for (Call call : writes()) {
            call.fields().forEachEntry((name, schema) -> {
                String type = schema.path("type").asText();
                if (type.equals("boolean") || type.equals("integer")) {
                    refusesField(call, name, "\"maybe\"");
                    refusesField(call, name, "1e30");
                    if (!name.endsWith("Seconds")) {
                        List.of("49.99", "\"49.99\"", "1.000001").forEach(number -> refusesField(call, name, number));
                    }
                }
                if (Set.of("dryRun", "booked", "days").contains(name)
                        || (BULK.contains(call.route().pattern()) && type.equals("string"))) {
                    refusesField(call, name, "\"\"");
                    refusesField(call, name, "\" \"");
                }
            });
        }
    }

    @Test
    void otherParametersAreIgnoredAndNamed() {
        for (Call call : calls()) {
            HttpReply reply = send(call, "_=1&ts=2&%E5%8D%95%0A=3", call.body().toString());
            expect(
                    reply.status() < 300
                            ? ignored(reply).equals("_, ts, %E5%8D%95%0A")
                            : Stream.of("_", "ts").noneMatch(name -> isRefusalOf(name, reply)),
                    call,
                    ignored(reply),
                    reply);
        }
    }

    @Test
    void oneNameWorksEverywhere() {
        Map<String, String> common = Map.of(
                "bizId", "orderId", "order", "orderId", "source", "account", "through", "to", "until", "to", "to",
                "through");
        for (Call call : calls()) {
            common.forEach((own, name) -> {
                if (call.parameters().containsKey(own)) {
                    HttpReply reply = send(call, name + "=" + DAY, call.body().toString());
                    HttpReply expected = send(call, own + "=" + DAY, call.body().toString());
                    expect(
                            reply.status() == expected.status()
                                    && ignored(reply).isEmpty()
                                    && (call.route().isWrite()
                                            || !reply.contentType().contains("json")
                                            || json(reply).equals(json(expected))),
                            call,
                            name,
                            reply);
                }
                if (call.fields().has(own)) {
                    ObjectNode body = call.body().deepCopy().put(name, DAY);
                    accepts(call, name, "", body.without(own).toString());
                }
            });
        }
    }

    /** {@link #send} checks every response. */
    @Test
    void badInputGetsNeitherAServerErrorNorJavaNames() {
        List<String> texts = List.of(
                " ",
                "0",
                "-1",
                "1-1",
                "9".repeat(19),
                "9".repeat(18) + "-1",
                "x".repeat(3_000),
                "😀\0'",
                "0000-01-01",
                "9999-12-31",
                "9999-12-31T23:59:59-18:00",
                "0000-01-01T00:00:00+18:00",
                "+999999999-12-31T00:00:00Z");
        for (Call call : calls()) {
            for (String text : texts) {
                String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
                call.parameters()
                        .keySet()
                        .forEach(name ->
                                send(call, name + "=" + encoded, call.body().toString()));
                call.fields()
                        .fieldNames()
                        .forEachRemaining(name -> send(
                                call, "", call.body().deepCopy().put(name, text).toString()));
                Pattern.compile("\\{(\\w+)}")
                        .matcher(call.route().pattern())
                        .results()
                        .forEach(segment -> send(
                                call,
                                name -> name.equals(segment.group(1)) ? encoded : sample(name),
                                "",
                                call.body().toString()));
            }
            for (String json : List.of(
                    "null",
                    "{}",
                    "[]",
                    "[null]",
                    "[{}]",
                    "[\"x\"]",
                    "true",
                    "1e999999999",
                    "\"\"",
                    "{",
                    "[".repeat(2_000))) {
                call.fields().fieldNames().forEachRemaining(name -> send(call, "", call.with(name, json)));
                if (call.route().isWrite()) {
                    send(call, "", json);
                }
            }
        }
    }

    @Test
    void aBadFilterOfAConsolePageGetsNoServerError() {
        Browser browser = rig.signIn("vera", Role.ADMIN);
        List<String> pages = rig.routes().stream()
                .filter(route -> !route.isApi() && !route.isWrite())
                .map(route -> route.pattern().replace("{account}", "stripe-eu"))
                .filter(page -> !page.contains("{"))
                .toList();
        for (String page : pages) {
            for (String query : List.of(
                    "after=1-1",
                    "status=failed&after=1",
                    "after=" + "9".repeat(19),
                    "day=x",
                    "day=%2B999999999-12-31",
                    "from=-999999999-01-01",
                    "to=%2B999999999-12-31",
                    "until=2026-02-31",
                    "month=2026-13")) {
                rig.advanceClock(Duration.ofMillis(100));
                if (browser.get(page + "?" + query).status() == 500) {
                    wrong.add(page + "?" + query);
                }
            }
        }
    }

    @Test
    void actionsReadOnlyDeclaredParameters() {
        assertThat(Repository.files(".java"))
                .filteredOn(file -> file.toString().contains("src/main/java/tallygate/gateway/admin/api/"))
                .isNotEmpty()
                .filteredOn(file -> Pattern.compile("call(\\.|::)quer")
                        .matcher(Repository.text(file))
                        .find())
                .isEmpty();
    }
}
