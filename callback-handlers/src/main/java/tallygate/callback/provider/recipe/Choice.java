package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.read.UnreadableException;

/**
 * The places where a provider's YAML definition looks for one field of an event, in order. The first whose condition
 * matches and whose value is not empty supplies the field. For example, Stripe's order number is
 * {@code metadata.order_id}, or else {@code client_reference_id}.
 */
record Choice(List<Alternative> alternatives) {
    static final Choice NONE = new Choice(List.of());

    Choice {
        alternatives = List.copyOf(alternatives);
    }

    record Alternative(Condition when, Template value) {}

    /** @param position of the alternative that gave the text, from 1 */
    record Match(String text, int position) {}

    String text(Scope scope) throws UnreadableException {
        return match(scope).map(Match::text).orElse("");
    }

    Optional<Match> match(Scope scope) throws UnreadableException {
        for (int i = 0; i < alternatives.size(); i++) {
            Alternative alternative = alternatives.get(i);
            if (alternative.when().matches(scope)) {
                Optional<String> text = alternative.value().renderIfComplete(scope);
                if (text.isPresent()) {
                    return Optional.of(new Match(text.get(), i + 1));
                }
            }
        }
        return Optional.empty();
    }

    /** The values of all alternatives that apply. */
    List<String> all(Scope scope) throws UnreadableException {
        List<String> values = new ArrayList<>();
        for (Alternative alternative : alternatives) {
            if (alternative.when().matches(scope)) {
                alternative.value().renderIfComplete(scope).ifPresent(values::add);
            }
        }
        return values;
    }
}
