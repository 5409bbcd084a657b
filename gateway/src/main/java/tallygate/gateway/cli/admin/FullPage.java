package tallygate.gateway.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;

/** A search of the API may end before its page is full. A command follows the cursor until it is, or nothing is left. */
final class FullPage {
    @FunctionalInterface
    interface Call {
        ApiAccess.Response at(String path) throws ApiAccess.Unreachable;
    }

    private FullPage() {}

    /** @param path without {@code after} and {@code limit} */
    static ApiAccess.Response of(String path, Optional<String> after, int limit, Call call)
            throws ApiAccess.Unreachable {
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        Optional<String> next = after;
        JsonNode page;
        do {
            page = AdminApiMixin.body(call.at(
                    AdminApiMixin.path(path, Map.of("after", next, "limit", Optional.of(limit - items.size())))));
            page.path("items").forEach(items::add);
            next = Optional.ofNullable(page.path("next").textValue());
        } while (next.isPresent() && items.size() < limit);
        return new ApiAccess.Response(200, page.<ObjectNode>deepCopy().set("items", items));
    }
}
