package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Terminal;

/** Answers "is all well?" from the running gateway's routes, incidents and alerts. */
@Command(name = "status", mixinStandardHelpOptions = true)
public final class StatusCommand extends BaseCommand implements Callable<Integer> {
    private static final String DISCREPANCIES = AlertKind.DISCREPANCIES_OPEN.code();

    @Mixin
    private AdminApiMixin gateway;

    @Override
    public Integer call() {
        return gateway.run(
                api -> new ApiAccess.Response(200, read(api)),
                StatusCommand::describe,
                status -> status.path("well").asBoolean());
    }

    private static JsonNode items(ApiAccess api, String list) throws ApiAccess.Unreachable {
        return AdminApiMixin.body(api.get("/api/v1/" + list)).path("items");
    }

    private static JsonNode read(ApiAccess api) throws ApiAccess.Unreachable {
        JsonNode routes = items(api, "lanes");
        JsonNode alerts = items(api, "alerts");
        ArrayNode problems = problems(items(api, "incidents"), alerts);
        // These wait for a person before any alert is due.
        if (!items(api, "discrepancies?status=open&limit=1").isEmpty()
                && !alerts.findValuesAsText("kind").contains(DISCREPANCIES)) {
            add(problems, DISCREPANCIES, "warning", message("status.discrepancies"));
        }
        if (!items(api, "rejected/payments?limit=1").isEmpty()) {
            add(problems, "rejected-payments", "warning", message("status.rejected"));
        }

        ObjectNode status = JsonNodeFactory.instance.objectNode().put("well", problems.isEmpty());
        routes.findValuesAsText("node").stream().distinct().sorted().forEach(status.putArray("nodes")::add);
        status.set("problems", problems);
        ArrayNode waiting = status.putArray("waiting");
        routes.valueStream()
                .filter(route -> route.path("pending").asInt() > 0
                        || route.path("isPaused").asBoolean())
                .forEach(route -> waiting.add(((ObjectNode) route).retain("route", "status", "pending", "nodes")));
        return status;
    }

    /** The open incidents, and the alerts that are no evidence of one. */
    private static ArrayNode problems(JsonNode incidents, JsonNode alerts) {
        ArrayNode problems = JsonNodeFactory.instance.arrayNode();
        Set<String> evidence = new HashSet<>();
        for (JsonNode incident : incidents) {
            if (!incident.hasNonNull("until")) {
                add(
                        problems,
                        incident.path("kind").asText(),
                        incident.path("severity").asText(),
                        incident.path("title").asText());
                incident.path("evidence").forEach(alert -> evidence.add(key(alert)));
            }
        }
        for (JsonNode alert : alerts) {
            if (!evidence.contains(key(alert)) && !alert.path("facts").has(Incidents.CAUSE)) {
                add(
                        problems,
                        alert.path("kind").asText(),
                        alert.path("severity").asText(),
                        textOf(alert));
            }
        }
        return problems;
    }

    private static String key(JsonNode alert) {
        return alert.path("kind").asText() + " " + alert.path("subject").asText();
    }

    private static String textOf(JsonNode alert) {
        Map<String, String> facts = alert.path("facts")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, fact -> fact.getValue().asText()));
        return new AlertWording(Terminal.language())
                .describe(
                        alert.path("kind").asText(),
                        alert.path("subject").asText(),
                        alert.path("summary").asText(),
                        facts);
    }

    private static void add(ArrayNode problems, String kind, String severity, String text) {
        problems.addObject().put("kind", kind).put("severity", severity).put("text", text);
    }

    private static String describe(JsonNode status) {
        List<String> lines = new ArrayList<>();
        lines.add(
                status.path("well").asBoolean()
                        ? message("status.well")
                        : message("status.problems", status.path("problems").size()));
        for (JsonNode problem : status.path("problems")) {
            lines.add("  [%s] %s: %s"
                    .formatted(
                            problem.path("severity").asText(),
                            problem.path("kind").asText(),
                            problem.path("text").asText()));
        }
        lines.add(message(
                "status.nodes",
                status.path("nodes").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "))));
        if (status.path("waiting").isEmpty()) {
            lines.add(message("status.nothing-waits"));
        }
        for (JsonNode route : status.path("waiting")) {
            lines.add(message(
                    "status.waiting",
                    route.path("route").asText(),
                    RoutesCommand.status(route),
                    RoutesCommand.pending(route)));
        }
        return String.join("\n", lines);
    }
}
