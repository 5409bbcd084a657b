package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.RejectedApi;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.cli.verify.VerdictText;

/** Lists, explains and re-verifies rejected webhooks. */
@Command(name = "rejected", mixinStandardHelpOptions = true)
public final class RejectedCommand extends BaseCommand {
    @Command(mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--endpoint", paramLabel = "ENDPOINT") Optional<String> endpoint,
            @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit) {
        String path = AdminApiMixin.path("/api/v1/rejected", Map.of("limit", Optional.of(limit), "endpoint", endpoint));
        return gateway.run(call -> call.get(path), RejectedCommand::lines);
    }

    @Command(mixinStandardHelpOptions = true)
    int show(@Mixin AdminApiMixin gateway, @Parameters(paramLabel = "ID", descriptionKey = "ID") long id) {
        return gateway.run(call -> call.get("/api/v1/rejected/" + id), RejectedCommand::explained);
    }

    /** Omits the original explanation if the current keys give the same one. */
    static String explained(JsonNode response) {
        JsonNode request = response.path("request");
        JsonNode verdict = response.path("verdict");
        boolean isSame = request.path("reason").equals(verdict.path("reason"))
                && request.path("detail").asText().equals(VerdictText.detail(verdict));
        return line(request, isSame ? "" : request.path("detail").asText()) + "\n"
                + VerdictText.of(message("rejected.current-keys"), verdict);
    }

    @Command(mixinStandardHelpOptions = true)
    int verify(
            @Mixin AdminApiMixin gateway,
            @Parameters(paramLabel = "ID", arity = "0..1", descriptionKey = "ID") Optional<Long> id,
            @Option(names = "--endpoint", paramLabel = "ENDPOINT") Optional<String> endpoint,
            @Option(
                            names = {"--rejected-for", "--reason"},
                            paramLabel = "CODE")
                    Optional<String> reason,
            @Option(names = "--limit", defaultValue = "1000", paramLabel = "N") int limit) {
        if (id.isPresent() == endpoint.isPresent()) {
            throw usageError(message("rejected.no-selection"));
        }
        if (id.isPresent()) {
            return gateway.run(
                    call -> call.post("/api/v1/rejected/" + id.get() + "/verify", Map.of()),
                    response -> outcome(response) + advice(response),
                    RejectedCommand::isAccepted);
        }
        Map<String, Object> selection = new HashMap<>(Map.of("endpoint", endpoint.orElseThrow(), "limit", limit));
        reason.ifPresent(code -> selection.put("reason", code));
        return gateway.run(
                call -> call.post("/api/v1/rejected/verify", selection),
                RejectedCommand::outcomes,
                response -> response.path("results").valueStream().allMatch(RejectedCommand::isAccepted));
    }

    private static boolean isAccepted(JsonNode verified) {
        return verified.path("outcome").asText().startsWith("taken");
    }

    private static String lines(JsonNode page) {
        return new Table()
                .fields("id", "arrivedAt", "endpoint", "remoteAddress", "reason", "result")
                .column("detail", item -> detail(item.path("reason").asText(), item))
                .rows(page.path("items"));
    }

    /** The stored detail is English, so Chinese gets the reason's own sentence. */
    private static String detail(String reason, JsonNode item) {
        String translated = Terminal.label("rejection", reason);
        return translated.equals(reason) ? item.path("detail").asText() : translated;
    }

    private static String line(JsonNode item, String detail) {
        String result = item.path("result").asText();
        return item.path("id").asText() + "  " + item.path("arrivedAt").asText() + "  "
                + item.path("endpoint").asText() + "  "
                + item.path("remoteAddress").asText() + "  "
                + item.path("reason").asText() + (detail.isEmpty() ? "" : ": " + detail)
                + (result.isEmpty() ? "" : "  " + message("rejected.result", result));
    }

    private static String outcomes(JsonNode response) {
        StringBuilder out = new StringBuilder();
        response.path("results").forEach(result -> out.append(outcome(result)).append('\n'));
        out.append(message(
                "rejected.verified",
                response.path("verified").asInt(),
                response.path("taken").asInt()));
        long beyondLimit = response.path("beyondLimit").asLong();
        if (beyondLimit > 0) {
            out.append('\n').append(message("rejected.beyond-limit", beyondLimit));
        }
        long notKept = response.path("notKept").asLong();
        if (notKept > 0) {
            out.append('\n').append(message("rejected.not-kept", notKept));
        }
        return out + advice(response);
    }

    /** Once for all results, in the reader's language if this version knows it. */
    private static String advice(JsonNode response) {
        Sentence known = RejectedApi.RAISE_TOLERANCE;
        return response.findValuesAsText("advice").stream()
                .filter(advice -> !advice.isEmpty())
                .distinct()
                .map(advice -> "\n" + (advice.equals(known.english()) ? known.in(Terminal.language()) : advice))
                .collect(Collectors.joining());
    }

    private static String outcome(JsonNode verified) {
        StringBuilder out = new StringBuilder(verified.path("id").asText())
                .append("  ")
                .append(verified.path("outcome").asText());
        verified.path("tasks").forEach(task -> out.append("  delivery ").append(task.asText()));
        String detail = detail(verified.path("detail").asText().replaceFirst("(?s):.*", ""), verified);
        return detail.isEmpty()
                ? out.toString()
                : out.append("  ").append(detail).toString();
    }
}
