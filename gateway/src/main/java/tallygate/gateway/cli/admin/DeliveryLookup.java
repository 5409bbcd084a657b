package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;

/**
 * Finds the delivery that a person names by its id or its order number. An existing id is never read as an order. An
 * order may have several deliveries, and each constant says when that is a usage error which lists the choices.
 */
enum DeliveryLookup {
    /** Takes the first, for what all deliveries of an order have in common. */
    ANY,
    /** The order must have exactly one delivery, not counting siblings. */
    ONLY_DELIVERY,
    /** For a retry: finished deliveries do not count if the order has a failed or pending one. */
    ONLY_UNFINISHED,
    /** For corrections: the order must also have only one ledger entry, since entries outlive deliveries. */
    ONLY_ENTRY;

    /** The delivery's path in the API. */
    String path(AdminApiMixin gateway, ApiAccess api, String given) throws ApiAccess.Unreachable {
        return "/api/v1/tasks/" + id(gateway, api, given);
    }

    String id(AdminApiMixin gateway, ApiAccess api, String given) throws ApiAccess.Unreachable {
        boolean isNumber = given.matches("-?\\d+") && new BigInteger(given).bitLength() < Long.SIZE;
        if (isNumber && api.get("/api/v1/tasks/" + given).status() != 404) {
            return given;
        }
        String order = LocalUrls.encode(given);
        JsonNode page = AdminApiMixin.body(api.get("/api/v1/tasks?limit=200&bizId=" + order));
        List<String> ids = page.findValuesAsText("id");
        List<JsonNode> found = page.path("items")
                .valueStream()
                .filter(task -> !given.isEmpty() && task.path("bizId").asText().equals(given))
                .filter(task -> !task.path("followsCarrier").asBoolean()
                        || !ids.contains(task.path("effectOf").asText()))
                .toList();
        if (found.isEmpty() && isNumber) {
            return given; // The API says that it does not exist.
        }
        if (found.isEmpty()) {
            throw gateway.usageError(message("delivery.unknown", given));
        }
        List<JsonNode> unfinished = found.stream()
                .filter(task -> task.path("status").asText().matches("failed|pending"))
                .toList();
        found = this == ONLY_UNFINISHED && !unfinished.isEmpty() ? unfinished : found;
        boolean isOnly = found.size() == 1 && !page.hasNonNull("next");
        if (isOnly && this == ONLY_ENTRY) {
            JsonNode ledger = AdminApiMixin.body(api.get("/api/v1/order?orderId=" + order));
            isOnly = ledger.path("complete").asBoolean()
                    && ledger.path("entries").size() == 1;
        }
        if (!isOnly && this != ANY) {
            String choices = DeliveriesCommand.rows(found.stream());
            throw gateway.usageError(message("delivery.ambiguous", given) + "\n" + choices);
        }
        return found.getFirst().path("id").asText();
    }
}
