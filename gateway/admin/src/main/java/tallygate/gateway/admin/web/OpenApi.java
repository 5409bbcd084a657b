package tallygate.gateway.admin.web;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.handler.EnvelopeJson;
import tallygate.config.text.Language;
import tallygate.gateway.identity.Permission;
import tallygate.signature.LetterCase;

/** Generates the OpenAPI 3.1 document from the routes, so that the two cannot diverge. */
public final class OpenApi {
    private final Schemas schemas = new Schemas();
    private final String version;

    private OpenApi(String version) {
        this.version = version;
    }

    /** @param version of the product */
    public static Map<String, Object> document(List<AdminRoute> routes, String version) {
        return new OpenApi(version).make(routes);
    }

    private Map<String, Object> make(List<AdminRoute> routes) {
        Map<String, Map<String, Object>> paths = new LinkedHashMap<>();
        routes.stream()
                .filter(AdminRoute::isApi)
                .sorted(Comparator.comparing(AdminRoute::pattern).thenComparing(AdminRoute::method))
                .forEach(route -> paths.computeIfAbsent(route.pattern(), _ -> new LinkedHashMap<>())
                        .put(LetterCase.lower(route.method()), operation(route)));
        schemas.of(Problem.class);
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("openapi", "3.1.0");
        document.put(
                "info",
                Map.of(
                        "title",
                        "Tallygate management API",
                        "version",
                        version,
                        "description",
                        "Everything the console does. Times are ISO 8601 in UTC and amounts are minor units. Writes"
                            + " accept an Idempotency-Key: the same key and body get the original response for 24"
                            + " hours. In requests, orderId also stands for bizId and order, account for source, and"
                            + " to for through and until."));
        document.put("servers", List.of(Map.of("url", "/")));
        document.put("security", List.of(Map.of("token", List.of())));
        document.put("paths", paths);
        document.put("webhooks", Map.of("delivery", Map.of("post", delivery())));
        document.put(
                "components",
                Map.of(
                        "schemas",
                        schemas.all(),
                        "securitySchemes",
                        Map.of("token", Map.of("type", "http", "scheme", "bearer"))));
        return document;
    }

    private Map<String, Object> operation(AdminRoute route) {
        Map<String, Object> operation = new LinkedHashMap<>();
        operation.put("summary", route.doc().summary(Language.ENGLISH));
        operation.put("operationId", operationId(route));
        operation.put("tags", List.of(route.pattern().split("/", -1)[3].replace("lanes", "routes")));
        route.access()
                .needs()
                .ifPresent(needs -> operation.put(
                        "description",
                        "Needs the permission "
                                + Stream.concat(Stream.of(needs), route.access().alternatives().stream())
                                        .map(Permission::word)
                                        .collect(Collectors.joining(" or "))
                                + "."));
        if (route.access().needs().isEmpty()) {
            operation.put("security", List.of());
        }
        operation.put("parameters", parameters(route));
        route.doc()
                .body()
                .ifPresent(type -> operation.put(
                        "requestBody",
                        Map.of("required", true, "content", content("application/json", schemas.of(type)))));
        if (route.isUpload()) {
            operation.put(
                    "requestBody",
                    Map.of(
                            "required",
                            true,
                            "description",
                            "The file's bytes.",
                            "content",
                            content("application/octet-stream", Map.of("type", "string", "format", "binary"))));
        }
        operation.put("responses", responses(route));
        return operation;
    }

    private Map<String, Object> delivery() {
        Map<String, Object> operation = new LinkedHashMap<>();
        operation.put("summary", "A delivery to a route's receiver");
        operation.put(
                "description", "Add effect.deltaMinor to the order named by bizId, once for each idempotency key.");
        operation.put("security", List.of());
        operation.put(
                "parameters",
                List.of(
                        parameter("Idempotency-Key", "header", true, "equals idempotencyKey"),
                        parameter("webhook-id", "header", true, "Standard Webhooks: the message id"),
                        parameter("webhook-timestamp", "header", true, "Standard Webhooks: seconds since the epoch"),
                        parameter(
                                "webhook-signature",
                                "header",
                                false,
                                "Standard Webhooks: present if the route has a secret")));
        operation.put(
                "requestBody",
                Map.of("required", true, "content", content("application/json", schemas.of(EnvelopeJson.class))));
        operation.put(
                "responses",
                new TreeMap<>(Map.of(
                        "2XX", Map.of("description", "Done."),
                        "425",
                                Map.of(
                                        "description",
                                        "The order does not exist yet; the task waits without using a retry."),
                        "4XX",
                                Map.of(
                                        "description",
                                        "The task fails, except that 401, 403, 404, 408 and 429 are retried."),
                        "5XX", Map.of("description", "Retried on schedule."))));
        return operation;
    }

    private static String operationId(AdminRoute route) {
        String words = route.pattern().replace("/api/v1/", "").replaceAll("[^A-Za-z0-9]+", "_");
        return (LetterCase.lower(route.method()) + "_" + words).replaceAll("_+$", "");
    }

    private static List<Map<String, Object>> parameters(AdminRoute route) {
        List<Map<String, Object>> parameters = new ArrayList<>();
        for (String name : route.names()) {
            parameters.add(parameter(name, "path", true, ""));
        }
        route.doc().query().values().forEach(declared -> parameters.add(parameter(declared)));
        if (route.isWrite()) {
            parameters.add(parameter(
                    "Idempotency-Key", "header", false, "1..128 visible characters; makes the request safe to retry"));
        }
        // Last, because generated clients pass parameters by position.
        for (Parameter<?> declared : route.doc().query().values()) {
            Synonyms.of(declared.name()).stream()
                    .skip(1)
                    .filter(List.of("orderId", "account", "to")::contains)
                    .forEach(name -> parameters.add(
                            parameter(Parameter.of(name, declared.type(), "the same as " + declared.name()))));
        }
        return parameters;
    }

    private static Map<String, Object> parameter(Parameter<?> declared) {
        // Released documents call every query parameter optional, and the signatures of generated clients depend on
        // that.
        String meaning = declared.meaning() + (declared.use() == Parameter.Use.REQUIRED ? " (required)" : "");
        Map<String, Object> parameter = parameter(declared.name(), "query", false, meaning);
        Map<String, Object> schema = declared.type().schema();
        parameter.put(
                "schema", declared.use() == Parameter.Use.REPEATED ? Map.of("type", "array", "items", schema) : schema);
        return parameter;
    }

    private static Map<String, Object> parameter(String name, String in, boolean isRequired, String meaning) {
        Map<String, Object> parameter = new LinkedHashMap<>();
        parameter.put("name", name);
        parameter.put("in", in);
        parameter.put("required", isRequired);
        if (!meaning.isEmpty()) {
            parameter.put("description", meaning);
        }
        parameter.put("schema", Map.of("type", "string"));
        return parameter;
    }

    private Map<String, Object> responses(AdminRoute route) {
        Map<String, Object> responses = new LinkedHashMap<>();
        Map<String, Object> done = new LinkedHashMap<>();
        done.put("description", "done");
        route.doc()
                .responseType()
                .ifPresent(type ->
                        done.put("content", responseContent(type, route.doc().isList())));
        Map<String, Object> headers = new TreeMap<>();
        headers.put(InputCheck.IGNORED, header("The query parameters that had no effect."));
        Schemas.annotations(operationId(route) + ".header.")
                .forEach((name, meaning) -> headers.put(name, header(meaning)));
        done.put("headers", headers);
        responses.put("2XX", done);
        route.doc().otherResponses().forEach((status, type) -> {
            Map<String, Object> schema = route.doc()
                    .responseType()
                    .filter(_ -> status == 200)
                    .map(usual -> Map.<String, Object>of("anyOf", List.of(schemas.of(usual), schemas.of(type))))
                    .orElseGet(() -> schemas.of(type));
            Map<String, Object> other = new LinkedHashMap<>(done);
            other.put("description", status == 202 ? "goes on in the background" : "done");
            other.put("content", content("application/json", schema));
            responses.put(status.toString(), other);
        });
        if (route.isShopCall()) {
            responses.put(
                    "429",
                    Map.of(
                            "description",
                            "Too many calls are in progress, and nothing was done. Repeat after Retry-After seconds.",
                            "content",
                            content("application/problem+json", schemas.of(Problem.class))));
        }
        Map<String, Object> problem = new LinkedHashMap<>();
        problem.put("description", "Error");
        Map<String, Object> errors = new TreeMap<>(content("application/problem+json", schemas.of(Problem.class)));
        route.doc()
                .responseType()
                .filter(AdminRoute.Text.class::equals)
                .ifPresent(text -> errors.putAll(responseContent(text, false)));
        problem.put("content", errors);
        responses.put("default", problem);
        return responses;
    }

    private static Map<String, Object> header(String meaning) {
        return Map.of("description", meaning, "schema", Map.of("type", "string"));
    }

    private Map<String, Object> responseContent(Class<?> type, boolean isList) {
        Map<String, Object> csv = content("text/csv", Map.of("type", "string"));
        if (type == AdminRoute.Text.class) {
            return content("text/plain", Map.of("type", "string"));
        }
        if (type == AdminRoute.Csv.class) {
            return csv;
        }
        if (type == AdminRoute.Workbook.class) {
            Map<String, Object> file = Map.of("type", "string", "format", "binary");
            Map<String, Object> formats = new TreeMap<>(csv);
            formats.putAll(content("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", file));
            formats.putAll(content("application/zip", file));
            return formats;
        }
        return content("application/json", isList ? page(schemas.of(type)) : schemas.of(type));
    }

    private static Map<String, Object> page(Map<String, Object> item) {
        return Map.of(
                "type",
                "object",
                "required",
                List.of("items"),
                "properties",
                Map.of("items", Map.of("type", "array", "items", item), "next", Map.of("type", "string")));
    }

    private static Map<String, Object> content(String mediaType, Map<String, Object> schema) {
        return Map.of(mediaType, Map.of("schema", schema));
    }
}
