package tallygate.gateway.cli.admin;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;

/** Prints test payments, labelled, for as long as there are no live ones. JSON has only what was asked for. */
final class TestFallback {
    private final AdminApiMixin gateway;
    private boolean isTest;

    /** @param isTest the user has asked for test payments */
    TestFallback(AdminApiMixin gateway, boolean isTest) {
        this.gateway = gateway;
        this.isTest = isTest;
    }

    int print(String path, Function<JsonNode, String> text) {
        return print(path, ApiAccess::get, text);
    }

    @FunctionalInterface
    interface Fetch {
        ApiAccess.Response from(ApiAccess api, String path) throws ApiAccess.Unreachable;
    }

    int print(String path, Fetch fetch, Function<JsonNode, String> text) {
        boolean isAsked = isTest;
        return gateway.run(
                api -> {
                    isTest = isAsked || (!api.isJson() && hasNone(api, false) && !hasNone(api, true));
                    return fetch.from(api, AdminApiMixin.path(path, Map.of("test", Optional.of(isTest))));
                },
                body -> (isTest && !isAsked ? message("ledger.test-only") + "\n" : "") + text.apply(body));
    }

    private static boolean hasNone(ApiAccess api, boolean isTest) throws ApiAccess.Unreachable {
        JsonNode page = AdminApiMixin.body(api.get("/api/v1/payments?limit=1&test=" + isTest));
        return page.path("items").isEmpty() && !page.hasNonNull("next");
    }
}
