package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.Table;
import tallygate.gateway.reconcile.statement.Amounts;

/**
 * The options and the API call that the ledger's correction commands share, such as {@code ledger void}. It requests
 * the correction of a delivery's payment or, with {@code --dry-run}, shows the entries that this would add.
 */
final class CorrectionOptions {
    @Option(names = "--reason", paramLabel = "TEXT", descriptionKey = "ledger-reason")
    private Optional<String> reason = Optional.empty();

    @Option(names = "--dry-run", descriptionKey = "ledger-dry-run")
    boolean isDryRun;

    /** @param action as the API's path names it */
    int run(AdminApiMixin gateway, String delivery, String action, Optional<String> order) {
        var lookup = DeliveryLookup.ONLY_ENTRY;
        if (isDryRun) {
            String preview = AdminApiMixin.path("/correction", Map.of("action", Optional.of(action), "orderId", order));
            return gateway.run(api -> api.get(lookup.path(gateway, api, delivery) + preview), CorrectionOptions::table);
        }
        Map<String, String> body = new HashMap<>(Map.of("reason", reason(gateway)));
        order.ifPresent(named -> body.put("orderId", named));
        return gateway.request(api -> api.post(lookup.path(gateway, api, delivery) + "/" + action, body));
    }

    String reason(AdminApiMixin gateway) {
        return reason.orElseThrow(() -> gateway.usageError(message("ledger.reason-missing")));
    }

    static String table(JsonNode preview) {
        if (preview.path("entries").isEmpty()) {
            return message("ledger.no-entries");
        }
        Table table = new Table()
                .column("bizId", entry -> entry.path("orderId").asText())
                .fields("kind");
        table.column(
                "amount",
                entry -> Amounts.text(
                        entry.path("deltaMinor").asLong(),
                        entry.path("currency").asText()));
        return table.rows(preview.path("entries"));
    }
}
