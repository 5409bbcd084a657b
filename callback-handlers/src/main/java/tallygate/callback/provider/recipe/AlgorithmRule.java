package tallygate.callback.provider.recipe;

import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Selects the signature algorithm for a request.
 *
 * @param byDefault the default
 * @param selector where the request or the configuration selects another algorithm
 * @param allowed the selectable algorithms, by the provider's name for them; anything else is rejected
 */
record AlgorithmRule(Algorithm byDefault, Optional<Template> selector, Map<String, Algorithm> allowed) {
    AlgorithmRule {
        allowed = Map.copyOf(allowed);
    }

    static AlgorithmRule always(Algorithm algorithm) {
        return new AlgorithmRule(algorithm, Optional.empty(), Map.of());
    }

    String expectation() {
        return selector.map(Template::written).orElse("it") + " must be "
                + String.join(" or ", new TreeSet<>(allowed.keySet()));
    }

    /** The algorithm; empty when the one named is not allowed. */
    Optional<Algorithm> of(Scope scope) throws UnreadableException {
        if (selector.isEmpty()) {
            return Optional.of(byDefault);
        }
        String named = selector.get().text(scope);
        return named.isEmpty() ? Optional.of(byDefault) : Optional.ofNullable(allowed.get(named));
    }
}
