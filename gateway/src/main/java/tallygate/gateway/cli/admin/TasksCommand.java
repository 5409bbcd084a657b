package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.Table;

/** Lists tasks and changes their status through the management API. */
@Command(name = "tasks", mixinStandardHelpOptions = true)
public final class TasksCommand {

    private static Table table() {
        return new Table()
                .fields("id", "status", "endpoint", "route", "bizId", "eventType")
                .amount()
                .fields("createdAt")
                .column(
                        "lastError",
                        task -> task.path("status").asText().equals("success")
                                ? ""
                                : task.path("lastError").asText(""));
    }

    @Command(mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--status", paramLabel = "STATUS") Optional<String> status,
            @Option(names = "--route", paramLabel = "ROUTE") Optional<String> route,
            @Option(names = "--endpoint", paramLabel = "ENDPOINT") Optional<String> endpoint,
            @Option(names = "--error", paramLabel = "TEXT") Optional<String> error,
            @Option(names = "--from", paramLabel = "TIME") Optional<String> from,
            @Option(names = "--to", paramLabel = "TIME") Optional<String> to,
            @Option(names = "--order", paramLabel = "ORDER") Optional<String> order,
            @Option(names = "--order-prefix", paramLabel = "PREFIX") Optional<String> orderPrefix,
            @Option(names = "--event-type", paramLabel = "TYPE") Optional<String> eventType,
            @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit,
            @Option(names = "--after", paramLabel = "CURSOR") Optional<String> after) {
        Map<String, Optional<?>> parameters = new LinkedHashMap<>();
        parameters.put("limit", Optional.of(limit));
        parameters.put("q", order);
        parameters.put("orderPrefix", orderPrefix);
        parameters.put("eventType", eventType);
        parameters.put("status", status);
        parameters.put("route", route);
        parameters.put("endpoint", endpoint);
        parameters.put("error", error);
        parameters.put("from", from);
        parameters.put("to", to);
        parameters.put("after", after);
        return gateway.run(api -> api.get(AdminApiMixin.path("/api/v1/search", parameters)), table()::page);
    }

    @Command(mixinStandardHelpOptions = true)
    int show(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return gateway.run(api -> api.get("/api/v1/tasks/" + task), AdminApiMixin::fields);
    }

    @Command(mixinStandardHelpOptions = true)
    int timeline(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return gateway.run(
                api -> api.get("/api/v1/tasks/" + task + "/timeline"),
                new Table().fields("at", "actor", "kind", "text")::page);
    }

    @Command(mixinStandardHelpOptions = true)
    int attempts(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return gateway.run(
                api -> api.get("/api/v1/tasks/" + task + "/attempts"),
                page -> AdminApiMixin.lines(page, attempt -> AdminApiMixin.fields(attempt) + "\n"));
    }

    @Command(mixinStandardHelpOptions = true)
    int retry(
            @Mixin AdminApiMixin gateway,
            @Mixin ReasonOption why,
            @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return change(gateway, task, "retry", why);
    }

    @Command(mixinStandardHelpOptions = true)
    int resolve(
            @Mixin AdminApiMixin gateway,
            @Mixin ReasonOption why,
            @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return change(gateway, task, "settle", why);
    }

    @Command(mixinStandardHelpOptions = true)
    int release(
            @Mixin AdminApiMixin gateway,
            @Mixin ReasonOption why,
            @Parameters(paramLabel = "TASK", arity = "1..*", descriptionKey = "TASK") List<Long> tasks) {
        return tasks.size() == 1
                ? change(gateway, tasks.getFirst(), "release", why)
                : gateway.run(
                        api -> api.post(
                                "/api/v1/tasks/release",
                                Map.of(
                                        "tasks",
                                        tasks.stream().map(String::valueOf).toList(),
                                        "reason",
                                        why.reason)),
                        TasksCommand::released);
    }

    private static String released(JsonNode response) {
        return message(
                        "tasks.released",
                        response.path("due").asText(),
                        response.path("waiting").asText(),
                        response.path("unchanged").size())
                + AdminApiMixin.approvalNote(response);
    }

    @Command(name = "run-again", aliases = "resend", mixinStandardHelpOptions = true)
    int runAgain(
            @Mixin AdminApiMixin gateway,
            @Mixin ReasonOption why,
            @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return gateway.run(
                api -> api.post("/api/v1/tasks/" + task + "/force", Map.of("reason", why.reason)),
                AdminApiMixin::approvalOrAccepted);
    }

    private static int change(AdminApiMixin gateway, long task, String action, ReasonOption why) {
        return gateway.run(
                api -> api.post("/api/v1/tasks/" + task + "/" + action, Map.of("reason", why.reason)),
                changed -> table().rows(List.of(changed)) + AdminApiMixin.approvalNote(changed));
    }

    /** The audit note that every manual change requires. */
    static final class ReasonOption {
        @Option(names = "--reason", required = true, paramLabel = "TEXT")
        String reason;
    }

    @Command(mixinStandardHelpOptions = true)
    int request(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--body", paramLabel = "EXPRESSION", defaultValue = "") String expression,
            @Option(names = "--curl") boolean asCurl,
            @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return gateway.run(
                api -> api.get("/api/v1/tasks/" + task + "/request?body=" + LocalUrls.encode(expression)),
                request -> request.path(asCurl ? "curl" : "body").asText());
    }

    @Command(mixinStandardHelpOptions = true)
    int selection(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--select", paramLabel = "EXPRESSION", defaultValue = "") String expression,
            @Parameters(paramLabel = "TASK", descriptionKey = "TASK") long task) {
        return gateway.run(
                api -> api.get("/api/v1/tasks/" + task + "/selection?select=" + LocalUrls.encode(expression)),
                TasksCommand::selectionText,
                preview -> !preview.path("result").asText().equals("failed"));
    }

    private static String selectionText(JsonNode preview) {
        var text = new StringBuilder();
        for (JsonNode event : preview.path("events")) {
            String line = "%-8s %s  %s  %s"
                    .formatted(
                            event.path("result").asText(),
                            event.path("eventId").asText(),
                            event.path("eventType").asText(),
                            event.path("error").asText(""));
            text.append(line.strip()).append('\n');
        }
        return text + message("tasks.selection." + preview.path("result").asText());
    }
}
