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
        return follow(
                "items",
                after,
                limit,
                (next, size) -> call.at(AdminApiMixin.path(path, Map.of("after", next, "limit", Optional.of(size)))));
    }

    /** @param field the list, which ends only with the cursor */
    static ApiAccess.Response all(String path, String field, Call call) throws ApiAccess.Unreachable {
        return follow(
                field,
                Optional.empty(),
                Integer.MAX_VALUE,
                (next, _) -> call.at(AdminApiMixin.path(path, Map.of("after", next))));
    }

    private interface Part {
        ApiAccess.Response after(Optional<String> cursor, int size) throws ApiAccess.Unreachable;
    }

    private static ApiAccess.Response follow(String field, Optional<String> after, int limit, Part part)
            throws ApiAccess.Unreachable {
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        Optional<String> next = after;
        JsonNode page;
        do {
            page = AdminApiMixin.body(part.after(next, limit - items.size()));
            page.path(field).forEach(items::add);
            next = Optional.ofNullable(page.path("next").textValue());
        } while (next.isPresent() && items.size() < limit);
        return new ApiAccess.Response(200, page.<ObjectNode>deepCopy().set(field, items));
    }
}
