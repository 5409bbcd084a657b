package tallygate.callback.provider.recipe;

import java.util.Map;
import java.util.SequencedMap;
import tallygate.callback.provider.read.Amounts;

/**
 * A template for generating a valid callback, with placeholders such as <code>${order}</code>. The signature is always
 * computed.
 *
 * @param mode name of the mode it is signed by
 * @param defaults default placeholder values, such as type and currency
 * @param query the query string; may be empty
 * @param headers by name
 * @param amounts how amounts are written
 */
record Sample(
        String mode,
        Map<String, String> defaults,
        String method,
        String query,
        SequencedMap<String, String> headers,
        String body,
        Amounts amounts) {
    Sample {
        defaults = Map.copyOf(defaults);
    }

    String contentType() {
        return headers.entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase("content-type"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    boolean isForm() {
        return contentType().startsWith("application/x-www-form-urlencoded");
    }
}
