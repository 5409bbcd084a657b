package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;

/** Answers "is all well?" from the running gateway's routes, incidents and alerts. */
@Command(name = "status", mixinStandardHelpOptions = true)
public final class StatusCommand extends BaseCommand implements Callable<Integer> {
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
        ArrayNode problems = problems(items(api, "incidents"), items(api, "alerts"));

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
                add(problems, incident, "title");
                incident.path("evidence").forEach(alert -> evidence.add(key(alert)));
            }
        }
        for (JsonNode alert : alerts) {
            if (!evidence.contains(key(alert)) && !alert.path("facts").has(Incidents.CAUSE)) {
                add(problems, alert, "summary");
            }
        }
        return problems;
    }

    private static String key(JsonNode alert) {
        return alert.path("kind").asText() + " " + alert.path("subject").asText();
    }

    private static void add(ArrayNode problems, JsonNode item, String textField) {
        problems.addObject()
                .put("kind", item.path("kind").asText())
                .put("severity", item.path("severity").asText())
                .put("since", item.path("since").asText())
                .put("text", item.path(textField).asText());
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
