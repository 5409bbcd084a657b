package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.callback.EffectKind;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.EffectKeys;

/** Lists, tests and revokes endpoint keys without revealing key material. */
@Command(name = "keys", mixinStandardHelpOptions = true)
public final class KeysCommand {

    @Command(mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--endpoint", required = true, paramLabel = "ENDPOINT") String endpoint) {
        return gateway.run(api -> api.get(path(endpoint)), KeysCommand::keys);
    }

    /** Tests the edited configuration's keys on recorded webhooks before a reload. Exits with 1 if that is unsafe. */
    @Command(name = "try", mixinStandardHelpOptions = true)
    int tryKeys(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--endpoint", required = true, paramLabel = "ENDPOINT") String endpoint,
            @Option(names = "--limit", defaultValue = "200", paramLabel = "N") int limit) {
        return gateway.run(
                api -> api.post(path(endpoint) + "/try?limit=" + limit, Map.of()),
                KeysCommand::trial,
                response -> response.path("isSafe").asBoolean());
    }

    @Command(mixinStandardHelpOptions = true)
    int signed(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--endpoint", required = true, paramLabel = "ENDPOINT") String endpoint,
            @Option(names = "--key", required = true, paramLabel = "KEY") String key) {
        String path = path(endpoint) + "/" + LocalUrls.encode(key) + "/signed";
        return gateway.run(api -> FullPage.all(path, "callbacks", api::get), KeysCommand::callbacks);
    }

    /** Holds what the endpoint has received since a key leaked. Those deliveries become <em>suspects</em>. */
    @Command(mixinStandardHelpOptions = true)
    int revoke(
            @Mixin AdminApiMixin gateway,
            @Option(names = "--endpoint", required = true, paramLabel = "ENDPOINT") String endpoint,
            @Option(names = "--key", required = true, paramLabel = "KEY") String key,
            @Option(names = "--from", required = true, paramLabel = "TIME") Instant from,
            @Option(names = "--reason", required = true, paramLabel = "TEXT") String reason) {
        return gateway.request(api -> {
            // Not refused, because a leaked key may have left the configuration already.
            JsonNode held = api.get(path(endpoint)).body().path("keys");
            List<String> slots = held.findValuesAsText("slot");
            if (!held.isEmpty()
                    && !slots.contains(key)
                    && !held.findValuesAsText("id").contains(key)) {
                gateway.warn(message("keys.not-held", endpoint, key, String.join(", ", slots)));
            }
            return api.post(
                    path(endpoint) + "/" + LocalUrls.encode(key) + "/revoke",
                    Map.of("from", from.toString(), "reason", reason));
        });
    }

    /** Wraps the keys that encrypt stored payloads with the first entry of {@code privacy.keys}. */
    @Command(mixinStandardHelpOptions = true)
    int rewrap(
            @Mixin AdminApiMixin gateway,
            @Mixin DeliveriesCommand.ReasonOption why,
            @Option(names = "--tasks") boolean withTasks) {
        return gateway.request(api ->
                api.post("/api/v1/privacy/" + (withTasks ? "reencrypt" : "rewrap"), Map.of("reason", why.reason)));
    }

    private static String path(String endpoint) {
        return "/api/v1/endpoints/" + LocalUrls.encode(endpoint) + "/keys";
    }

    private static String keys(JsonNode response) {
        return new Table().fields("slot", "id", "notBefore", "notAfter").rows(response.path("keys"));
    }

    private static String trial(JsonNode response) {
        List<String> lines = new ArrayList<>();
        lines.add(message(
                "keys.trial",
                response.path("isSafe").asBoolean() ? "SAFE" : "NOT SAFE",
                response.path("stored").asInt(),
                response.path("lost").size(),
                response.path("refused").asInt(),
                response.path("gained").size()));
        response.path("byKey")
                .properties()
                .forEach(key -> lines.add(
                        message("keys.trial-key", key.getKey(), key.getValue().asInt())));
        response.path("lost")
                .properties()
                .forEach(task -> lines.add(message(
                        "keys.trial-lost", task.getKey(), task.getValue().asText())));
        response.path("gained").forEach(id -> lines.add(message("keys.trial-gained", id.asText())));
        return String.join("\n  ", lines);
    }

    private static String suspects(JsonNode suspects) {
        List<String> lines = new ArrayList<>();
        if (!suspects.path("sagas").isEmpty()) {
            lines.add(message("keys.suspect-sagas"));
            lines.add(new Table().fields("saga", "sagaType", "bizId", "task").rows(suspects.path("sagas")) + "\n");
        }
        JsonNode deliveries = suspects.path("deliveries");
        lines.add(new Table()
                .column("task", task -> task.path("id").asText())
                .column("storedAt", task -> task.path("createdAt").asText())
                .fields("eventId", "bizId")
                .amount(Money::text)
                .column(
                        "kind",
                        task -> EffectKeys.kind(task.path("effectKey").asText(""))
                                .map(EffectKind::code)
                                .orElse(""))
                .fields("paymentId", "eventType", "route")
                .column(
                        "status",
                        task -> task.path("waits").asText().equals("held")
                                ? "held"
                                : TaskView.statusName(task.path("status").asText()))
                .rows(deliveries));
        lines.add(message(
                suspects.path("hasMore").asBoolean() ? "keys.suspects-more" : "keys.suspects", deliveries.size()));
        if (!suspects.path("isDone").asBoolean()) {
            lines.add(message("keys.suspects-running"));
        }
        return String.join("\n", lines);
    }

    /** Lists the webhooks that a key has signed or, after its revocation, the suspects that await a verdict. */
    private static String callbacks(JsonNode response) {
        if (response.hasNonNull("suspects")) {
            return suspects(response.path("suspects"));
        }
        return new Table()
                        .fields("task", "storedAt", "eventId", "bizId")
                        .amount(Money::text)
                        .flag("detail", "isProven", "", message("keys.uncertain"))
                        .rows(response.path("callbacks"))
                + "\n"
                + message(
                        "keys.signed",
                        response.path("callbacks").size(),
                        response.path("key").asText());
    }
}
