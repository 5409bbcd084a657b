package tallygate.callback.provider.recipe;

import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/** Checks that a verified notification is for this endpoint's merchant, if the payload names one. */
record IdentityCheck(EventRule rule) {
    /** Describes the mismatch; empty if the identity matches. */
    Optional<String> mismatch(Scope scope) throws UnreadableException {
        EndpointOptions options = scope.endpoint().options();
        if (options.merchantId().isEmpty() && options.appId().isEmpty()) {
            return Optional.empty();
        }
        scope.innerFrom(rule.inner());
        if (rule.each().isEmpty()) {
            return mismatch(scope, options);
        }
        Optional<String> found = Optional.empty();
        for (JsonValue item : rule.each().get().in(scope.json()).orElseGet(List::of)) {
            scope.item(item);
            found = found.isPresent() ? found : mismatch(scope, options);
        }
        scope.item(null);
        return found;
    }

    private Optional<String> mismatch(Scope scope, EndpointOptions options) throws UnreadableException {
        Optional<String> merchant = differing("merchant", rule.identity().merchant(), options.merchantIds(), scope);
        return merchant.isPresent()
                ? merchant
                : differing("application", rule.identity().app(), options.appIds(), scope);
    }

    private static Optional<String> differing(String what, List<Template> values, List<String> accepted, Scope scope)
            throws UnreadableException {
        if (accepted.isEmpty()) {
            return Optional.empty();
        }
        for (Template value : values) {
            String named = value.text(scope);
            if (!named.isEmpty() && !accepted.contains(named)) {
                return Optional.of("validly signed, but for a different " + what + " than the endpoint's own");
            }
        }
        return Optional.empty();
    }
}
