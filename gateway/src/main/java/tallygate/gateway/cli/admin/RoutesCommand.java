package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.admin.TaskCounts;

/** Shows, pauses, resumes and retries routes, which the API calls lanes. */
@Command(name = "routes", mixinStandardHelpOptions = true)
public final class RoutesCommand {

    private static Table table() {
        return new Table()
                .fields("route")
                .column("status", RoutesCommand::status)
                .column("running", lane -> sum(lane, "running"))
                .column("limit", lane -> sum(lane, "limit"))
                .column("waiting", lane -> sum(lane, "waiting"))
                .column("pending", RoutesCommand::pending)
                .column("detail", RoutesCommand::detail);
    }

    static String line(JsonNode lane) {
        return table().rows(List.of(lane))
                + (lane.path("nodes").isEmpty()
                        ? ""
                        : "\n\n"
                                + new Table()
                                        .fields("node", "running", "limit", "waiting", "breaker")
                                        .rows(lane.path("nodes")));
    }

    /** A route that delivers is always called active, because scripts look for that word. */
    static String status(JsonNode lane) {
        String status = lane.path("status").asText();
        return switch (status) {
            case "active" -> message("state.active");
            case "paused", "version-paused", "failing", "no-node", "at-limit", "throttled" ->
                message("route." + status);
            case "breaker-open" ->
                message(
                        lane.path("nodes").findValuesAsText("breaker").contains("open")
                                ? "route.breaker-open"
                                : "route.breaker-trials");
            default -> status; // from a gateway of a later version
        };
    }

    /** An internal route is listed only while it needs attention. */
    private static boolean isListed(JsonNode lane) {
        return !lane.path("route").asText().startsWith(InquiryTasks.ROUTE)
                || lane.path("pending").asInt() > 0
                || !List.of("active", "throttled", "no-node")
                        .contains(lane.path("status").asText());
    }

    private static String detail(JsonNode lane) {
        List<String> pauses = new ArrayList<>();
        if (lane.path("isPaused").asBoolean()) {
            pauses.add(message(
                    "route.paused-by",
                    lane.path("by").asText(),
                    lane.path("why").asText("")));
        }
        for (JsonNode version : lane.path("pausedVersions")) {
            pauses.add(message(
                    "route.version-paused-by",
                    version.path("version").asText(),
                    version.path("by").asText(),
                    version.path("since").asText(),
                    version.path("why").asText()));
        }
        return pauses.isEmpty() ? lane.path("lastError").asText("") : String.join("; ", pauses);
    }

    static String pending(JsonNode lane) {
        return lane.path("pending").asText("") + (lane.path("pending").asInt() < TaskCounts.COUNT_MAX ? "" : "+");
    }

    private static String sum(JsonNode lane, String field) {
        return Integer.toString(lane.path("nodes")
                .valueStream()
                .mapToInt(node -> node.path(field).asInt())
                .sum());
    }

    @Command(mixinStandardHelpOptions = true)
    int list(@Mixin AdminApiMixin gateway) {
        return gateway.run(
                api -> api.get("/api/v1/lanes"),
                page -> table().rows(page.path("items")
                        .valueStream()
                        .filter(RoutesCommand::isListed)
                        .toList()));
    }

    @Command(mixinStandardHelpOptions = true)
    int show(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "ROUTE", descriptionKey = "ROUTE") String route) {
        return gateway.run(api -> api.get(path(route)), RoutesCommand::line);
    }

    @Command(mixinStandardHelpOptions = true)
    int pause(
            @Mixin AdminApiMixin gateway,
            @Mixin DeliveriesCommand.ReasonOption why,
            @Parameters(paramLabel = "ROUTE", descriptionKey = "ROUTE") String route) {
        return change(gateway, why, route, "pause");
    }

    @Command(mixinStandardHelpOptions = true)
    int resume(
            @Mixin AdminApiMixin gateway,
            @Mixin DeliveriesCommand.ReasonOption why,
            @Parameters(paramLabel = "ROUTE", descriptionKey = "ROUTE") String route) {
        return change(gateway, why, route, "resume");
    }

    @Command(name = "retry-now", mixinStandardHelpOptions = true)
    int retryNow(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "") String reason,
            @Parameters(paramLabel = "ROUTE", descriptionKey = "ROUTE") String route) {
        return gateway.run(
                api -> api.post(path(route) + "/retry-now", Map.of("reason", reason)),
                result -> message("route.retried", route, result.path("tasks").asInt()));
    }

    private static int change(AdminApiMixin gateway, DeliveriesCommand.ReasonOption why, String route, String action) {
        return gateway.run(
                api -> api.post(path(route) + "/" + action, Map.of("reason", why.reason)), RoutesCommand::line);
    }

    private static String path(String route) {
        return "/api/v1/lanes/" + LocalUrls.encode(route);
    }
}
