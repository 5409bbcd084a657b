package tallygate.callback.provider.code;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import tallygate.callback.provider.read.JsonValue;

/** JSON helpers for reading events. */
final class JsonFields {
    private JsonFields() {}

    /** A copy without the named members, such as times and counters that differ between deliveries. */
    static JsonValue without(JsonValue tree, Set<String> names) {
        if (!(tree instanceof JsonValue.Fields fields)) {
            return tree;
        }
        SequencedMap<String, JsonValue> kept = new LinkedHashMap<>(fields.values());
        kept.keySet().removeAll(names);
        return new JsonValue.Fields(kept);
    }

    /** The first non-empty scalar at these pointers. */
    static String first(JsonValue tree, String... pointers) {
        for (String pointer : pointers) {
            String found = tree.scalarAt(pointer);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return "";
    }

    /** The named member, or JSON null if it is absent. */
    static JsonValue member(JsonValue tree, String name) {
        return tree.members().getOrDefault(name, new JsonValue.Nothing());
    }
}
