package tallygate.callback.provider.recipe;

import java.util.List;
import java.util.Map;
import tallygate.callback.provider.CredentialKey;

/**
 * A parsed provider definition with compiled templates, not yet bound to keys.
 *
 * @param modes the signature schemes; each applicable one is tried until one verifies
 * @param probe conditions of which any marks the provider's self-test with a deliberately wrong signature
 * @param currencySpelling how the provider's payloads and reports write currency codes
 * @param samples templates for generating test callbacks
 * @param sources where each fact comes from
 * @param page the texts of the provider's manual page
 */
record Recipe(
        String name,
        String title,
        List<CredentialKey> keys,
        List<Mode> modes,
        List<Condition> probe,
        EventRule events,
        Responses responses,
        Spelling currencySpelling,
        List<Sample> samples,
        Map<String, String> page,
        List<String> sources) {
    Recipe {
        keys = List.copyOf(keys);
        modes = List.copyOf(modes);
        probe = List.copyOf(probe);
        samples = List.copyOf(samples);
        page = Map.copyOf(page);
        sources = List.copyOf(sources);
    }

    /** How a provider writes currency codes. */
    enum Spelling {
        UPPER,
        LOWER
    }
}
