package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.RelativeTime;
import tallygate.gateway.cli.support.Table;

/** Plans and controls bulk retries. */
@Command(name = "jobs", mixinStandardHelpOptions = true)
public final class JobsCommand extends BaseCommand {
    private static Table table() {
        return new Table().fields("id", "state", "total", "toGo", "sent", "done", "failed", "skipped", "cause");
    }

    static String line(JsonNode job) {
        String note = job.path("note").asText();
        return table().rows(List.of(job)) + (note.isEmpty() ? "" : "\n" + note) + AdminApiMixin.approvalNote(job);
    }

    @Command(mixinStandardHelpOptions = true)
    int causes(@Mixin AdminApiMixin gateway) {
        return gateway.run(
                api -> api.get("/api/v1/causes"), new Table().fields("key", "tasks", "route", "message")::page);
    }

    @Command(mixinStandardHelpOptions = true)
    int list(@Mixin AdminApiMixin gateway) {
        return gateway.run(api -> api.get("/api/v1/jobs"), table()::page);
    }

    @Command(mixinStandardHelpOptions = true)
    int show(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "JOB", descriptionKey = "JOB") long job) {
        return gateway.run(api -> api.get("/api/v1/jobs/" + job), JobsCommand::line);
    }

    @Command(mixinStandardHelpOptions = true)
    int plan(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--cause", paramLabel = "CAUSE") Optional<String> cause,
            @Option(names = "--task", split = ",", paramLabel = "ID") List<String> tasks,
            @Option(names = "--route", paramLabel = "ROUTE") Optional<String> route,
            @Option(names = "--endpoint", paramLabel = "ENDPOINT") Optional<String> endpoint,
            @Option(names = "--error", paramLabel = "TEXT") Optional<String> error,
            @Option(names = "--from", paramLabel = "TIME", converter = RelativeTime.class) Optional<String> from,
            @Option(names = "--to", paramLabel = "TIME", converter = RelativeTime.class) Optional<String> to,
            @Option(names = "--all") boolean isAll) {
        Map<String, Object> selection = new HashMap<>();
        cause.ifPresent(key -> selection.put("cause", key));
        Optional.ofNullable(tasks).filter(some -> !some.isEmpty()).ifPresent(some -> selection.put("tasks", some));
        route.ifPresent(name -> selection.put("route", name));
        endpoint.ifPresent(name -> selection.put("endpoint", name));
        error.ifPresent(text -> selection.put("error", text));
        from.ifPresent(at -> selection.put("from", at));
        to.ifPresent(at -> selection.put("to", at));
        if (selection.isEmpty() && !isAll) {
            throw usageError(message("jobs.no-selection"));
        }
        selection.put("all", isAll);
        return gateway.run(api -> api.post("/api/v1/jobs", selection), job -> {
            String id = job.path("id").asText();
            String start = gateway.command("jobs", "start", id, "--count", job.path("total"), "--reason", "bulk retry");
            return line(job) + "\n" + message("jobs.planned", start);
        });
    }

    @Command(mixinStandardHelpOptions = true)
    int start(
            @Mixin AdminApiMixin gateway,
            @Mixin DeliveriesCommand.ReasonOption why,
            @Parameters(paramLabel = "JOB", descriptionKey = "JOB") long job,
            @Option(names = "--count", required = true, paramLabel = "N") int count,
            @Option(names = "--pace", paramLabel = "N") Optional<Integer> pace,
            @Option(names = "--no-canary") boolean skipsCanary) {
        Map<String, Object> begin = new HashMap<>(Map.of("count", count, "reason", why.reason, "canary", !skipsCanary));
        pace.ifPresent(perSecond -> begin.put("pace", perSecond));
        return gateway.run(api -> api.post("/api/v1/jobs/" + job + "/start", begin), JobsCommand::line);
    }

    @Command(mixinStandardHelpOptions = true)
    int pause(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "JOB", descriptionKey = "JOB") long job) {
        return move(gateway, job, "pause");
    }

    @Command(mixinStandardHelpOptions = true)
    int resume(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "JOB", descriptionKey = "JOB") long job) {
        return move(gateway, job, "resume");
    }

    @Command(mixinStandardHelpOptions = true)
    int stop(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "JOB", descriptionKey = "JOB") long job) {
        return move(gateway, job, "stop");
    }

    private static int move(AdminApiMixin gateway, long job, String action) {
        return gateway.run(api -> api.post("/api/v1/jobs/" + job + "/" + action, Map.of()), JobsCommand::line);
    }
}
