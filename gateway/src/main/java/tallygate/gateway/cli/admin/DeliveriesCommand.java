package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.config.text.Language;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.AdminApiMixin.ApiCall;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.RelativeTime;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.privacy.DisplayText;

/** Lists deliveries and changes their status through the management API. */
@Command(name = "deliveries", mixinStandardHelpOptions = true)
public final class DeliveriesCommand {
    static String rows(Stream<JsonNode> tasks) {
        return new Table()
                .fields("id", "status", "endpoint", "route", "bizId", "eventType")
                .amount(Money::text)
                .fields("createdAt", "lastError")
                .rows(tasks.<JsonNode>map(DeliveriesCommand::worded).toList());
    }

    private static ObjectNode worded(JsonNode task) {
        ObjectNode copy = withStatusName(task);
        String status = copy.path("status").asText();
        copy.put("status", statusWord(task.path("endReason").asText(task.hasNonNull("holdReason") ? "held" : status)));
        copy.put(
                "lastError",
                status.equals("delivered") ? "" : task.path("lastError").asText(""));

        long delta = task.path("deltaMinor").asLong();
        return delta == 0 ? copy.putNull("amountMinor") : copy.put("amountMinor", delta);
    }

    static String statusWord(String name) {
        return Terminal.language() == Language.CHINESE ? Terminal.label("status", TaskView.statusCode(name)) : name;
    }

    static ObjectNode withStatusName(JsonNode task) {
        return task.<ObjectNode>deepCopy()
                .put("status", TaskView.statusName(task.path("status").asText()));
    }

    @Command(mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--status", paramLabel = "STATUS") Optional<String> status,
            @Option(names = "--route", paramLabel = "ROUTE") Optional<String> route,
            @Option(names = "--endpoint", paramLabel = "ENDPOINT") Optional<String> endpoint,
            @Option(names = "--error", paramLabel = "TEXT") Optional<String> error,
            @Option(names = "--from", paramLabel = "TIME", converter = RelativeTime.class) Optional<String> from,
            @Option(names = "--to", paramLabel = "TIME", converter = RelativeTime.class) Optional<String> to,
            @Option(names = "--order", paramLabel = "ORDER") Optional<String> order,
            @Option(names = "--order-prefix", paramLabel = "PREFIX") Optional<String> orderPrefix,
            @Option(names = "--event-type", paramLabel = "TYPE") Optional<String> eventType,
            @Option(names = "--limit", defaultValue = "50", paramLabel = "N") int limit,
            @Option(names = "--after", paramLabel = "CURSOR") Optional<String> after) {
        if (!order.orElse("").isBlank()
                && Stream.of(status, route, endpoint, error, orderPrefix, eventType)
                        .anyMatch(Optional::isPresent)) {
            gateway.warn(message("delivery.order-alone"));
        }
        Map<String, Optional<?>> parameters = new LinkedHashMap<>();
        parameters.put("q", order);
        parameters.put("orderPrefix", orderPrefix);
        parameters.put("eventType", eventType);
        parameters.put("status", status.map(TaskView::statusCode));
        parameters.put("route", route);
        parameters.put("endpoint", endpoint);
        parameters.put("error", error);
        parameters.put("from", from);
        parameters.put("to", to);
        parameters.put("deliveriesOnly", Optional.of(true));
        return gateway.run(
                api -> FullPage.of(AdminApiMixin.path("/api/v1/search", parameters), after, limit, api::get),
                page -> rows(page.path("items").valueStream()) + Table.more(page));
    }

    @Command(mixinStandardHelpOptions = true)
    int show(@Mixin Target target) {
        return target.gateway.run(target.get(""), DeliveriesCommand::details);
    }

    private static String details(JsonNode task) {
        ObjectNode shown = worded(task).put("lastError", task.path("lastError").asText(""));
        if (!task.path("status").asText().equals("pending") || task.hasNonNull("holdReason")) {
            shown.remove("nextAt");
        }
        JsonNode duplicates = task.path("copies");
        return new Table()
                .fields("id", "status", "holdReason", "waits", "bizId")
                .amount(Money::text)
                // A delivery that was resolved or not sent books no amount, but its event still names one.
                .column("eventAmount", _ -> Table.amountOf(task, Money::text))
                .fields("source", "endpoint", "route", "eventType", "eventId", "paymentId", "effectKey", "effectOf")
                .fields("createdAt", "attempts", "nextAt", "lastError")
                .column("duplicates", _ -> duplicates.path("count").asText(""))
                .column("lastDuplicateFrom", _ -> duplicates.path("lastAddress").asText(""))
                .flag("test", "test", message("list.yes"), "")
                .flag("suspect", "suspect", message("list.yes"), "")
                .lines(shown);
    }

    @Command(mixinStandardHelpOptions = true)
    int timeline(@Mixin Target target) {
        return target.gateway.run(
                api -> api.get(DeliveryLookup.ANY.path(target.gateway, api, target.given) + "/timeline"),
                new Table()
                        .fields("at", "subject")
                        .column(
                                "happened",
                                line -> Terminal.words(
                                        "event", line.path("kind").asText()))
                        .fields("text")::page);
    }

    @Command(mixinStandardHelpOptions = true)
    int attempts(@Mixin Target target) {
        return target.gateway.run(
                target.get("/attempts"),
                page -> page.path("items")
                        .valueStream()
                        .map(new Table()
                                .fields("attempt", "url", "status", "durationMillis", "body")
                                .flag("truncated", "truncated", message("list.yes"), "")::lines)
                        .reduce((a, b) -> a + "\n\n" + b)
                        .orElse(message("delivery.no-failed-attempts")));
    }

    @Command(mixinStandardHelpOptions = true)
    int retry(
            @Mixin Target target,
            @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "no reason given") String reason) {
        return target.gateway.run(
                target.post(DeliveryLookup.ONLY_UNFINISHED, "/retry", reason), DeliveriesCommand::changed);
    }

    @Command(mixinStandardHelpOptions = true)
    int resolve(@Mixin Target target, @Mixin ReasonOption why) {
        return target.gateway.run(
                target.post(DeliveryLookup.ONLY_DELIVERY, "/settle", why.reason), DeliveriesCommand::changed);
    }

    @Command(mixinStandardHelpOptions = true)
    int release(
            @Mixin AdminApiMixin gateway,
            @Mixin ReasonOption why,
            @Parameters(paramLabel = "DELIVERY", arity = "1..*", descriptionKey = "TASK") List<String> given) {
        List<String> answered = new ArrayList<>();
        ApiCall release = api -> {
            List<String> ids = new ArrayList<>();
            for (String each : given) {
                ids.add(DeliveryLookup.ONLY_DELIVERY.id(gateway, api, each));
            }
            answered.addAll(questions(api, ids));
            return ids.size() == 1
                    ? api.post("/api/v1/tasks/" + ids.getFirst() + "/release", Map.of("reason", why.reason))
                    : api.post("/api/v1/tasks/release", Map.of("tasks", ids, "reason", why.reason));
        };
        return gateway.run(release, response -> {
            if (!AdminApiMixin.approvalNote(response).isEmpty()) {
                return given.size() == 1 ? changed(response) : released(response);
            }
            // The last error still says why the delivery was held.
            String result = given.size() == 1
                    ? changed(response.<ObjectNode>deepCopy().put("lastError", ""))
                    : released(response);
            return result + String.join("", answered);
        });
    }

    /** One line for each open question about a hand booking that releasing these deliveries answers. */
    private static List<String> questions(ApiAccess api, List<String> ids) throws ApiAccess.Unreachable {
        return api.get("/api/v1/discrepancies?kind=booked-by-hand&status=open&status=in_work&limit=200&lang="
                        + Terminal.language().locale().getLanguage())
                .body()
                .path("items")
                .valueStream()
                .filter(question -> ids.contains(question.path("taskId").asText()))
                .map(question -> "\n"
                        + DisplayText.text(message(
                                "tasks.answered",
                                question.path("id").asText(),
                                question.path("detail").asText())))
                .toList();
    }

    private static String released(JsonNode response) {
        return message(
                        "tasks.released",
                        response.path("due").asText(),
                        response.path("waiting").asText(),
                        response.path("unchanged").size())
                + AdminApiMixin.approvalNote(response);
    }

    @Command(mixinStandardHelpOptions = true)
    int resend(@Mixin Target target, @Mixin ReasonOption why, @Option(names = "--shop-lacks-it") boolean shopLacksIt) {
        return target.gateway.request(target.post(
                DeliveryLookup.ONLY_DELIVERY, shopLacksIt ? "/force?shopLacksIt=true" : "/force", why.reason));
    }

    private static String changed(JsonNode delivery) {
        return rows(Stream.of(delivery)) + AdminApiMixin.approvalNote(delivery);
    }

    /** One delivery of one gateway. */
    static final class Target {
        @Mixin
        AdminApiMixin gateway;

        @Parameters(paramLabel = "DELIVERY", descriptionKey = "TASK")
        String given = "";

        ApiCall get(String below) {
            return api -> api.get(DeliveryLookup.ONLY_DELIVERY.path(gateway, api, given) + below);
        }

        ApiCall post(DeliveryLookup lookup, String below, String reason) {
            return api -> api.post(lookup.path(gateway, api, given) + below, Map.of("reason", reason));
        }
    }

    /** The audit note of a manual change. */
    static final class ReasonOption {
        @Option(names = "--reason", required = true, paramLabel = "TEXT")
        String reason;
    }

    @Command(mixinStandardHelpOptions = true)
    int request(
            @Mixin Target target,
            @Option(names = "--body", paramLabel = "EXPRESSION", defaultValue = "") String expression,
            @Option(names = "--curl") boolean asCurl) {
        return target.gateway.run(
                target.get("/request?body=" + LocalUrls.encode(expression)),
                request -> request.path(asCurl ? "curl" : "body").asText());
    }

    @Command(mixinStandardHelpOptions = true)
    int selection(
            @Mixin Target target,
            @Option(names = "--select", paramLabel = "EXPRESSION", defaultValue = "") String expression) {
        return target.gateway.run(
                target.get("/selection?select=" + LocalUrls.encode(expression)),
                DeliveriesCommand::selectionText,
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
