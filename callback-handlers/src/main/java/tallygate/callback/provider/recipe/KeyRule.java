package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.provider.Credentials;

/**
 * Says which of an endpoint's configured keys belong to one signing scheme ({@link Mode}) of a provider's YAML
 * definition, and how they are decoded. For example, Svix's HMAC takes the {@code secrets} that lack the prefix
 * {@code whpk_}.
 *
 * @param slots the names of the settings that hold the keys
 * @param prefix a required prefix, which is stripped; empty for none
 * @param notPrefix a prefix that excludes an entry; empty for none
 * @param decodings all are tried, because sources disagree for some providers
 * @param id the location of the key id in the request; empty to try all keys
 */
record KeyRule(
        List<String> slots, String prefix, String notPrefix, List<SecretDecoding> decodings, Optional<Template> id) {
    KeyRule {
        slots = List.copyOf(slots);
        decodings = List.copyOf(decodings);
    }

    /**
     * A configured key. Its slot is its place, such as {@code secrets[0]}; its id is empty unless one is configured.
     */
    record Entry(String slot, String id, String text) {
        @Override
        public String toString() {
            return "Entry[" + slot + "]";
        }
    }

    /** The entries of this mode. */
    List<Entry> entries(Credentials credentials) {
        List<Entry> entries = new ArrayList<>();
        for (String slot : slots) {
            Map<String, String> byId = credentials.byId(slot);
            byId.forEach((keyId, text) -> add(entries, slot + "[" + keyId + "]", keyId, text));
            if (byId.isEmpty()) {
                List<String> texts = credentials.texts(slot);
                for (int i = 0; i < texts.size(); i++) {
                    add(entries, slot + "[" + i + "]", "", texts.get(i));
                }
            }
        }
        return entries;
    }

    private void add(List<Entry> entries, String slot, String id, String text) {
        if (text.startsWith(prefix) && (notPrefix.isEmpty() || !text.startsWith(notPrefix))) {
            entries.add(new Entry(slot, id, text.substring(prefix.length())));
        }
    }
}
