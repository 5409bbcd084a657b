package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects all errors in a definition file, to report them together, and the keys that the reader has asked for. */
final class DefinitionErrors {
    private final String file;
    private final List<String> found = new ArrayList<>();
    private final Map<String, List<String>> keys = new LinkedHashMap<>();

    DefinitionErrors(String file) {
        this.file = file;
    }

    void add(int line, String path, String message) {
        found.add(file + ":" + line + ": " + (path.isEmpty() ? "" : path + ": ") + message);
    }

    /** @param words the values that the key takes; empty if they are not a fixed set */
    void noteKey(String path, List<String> words) {
        keys.merge(path, words, (known, other) -> known.isEmpty() ? other : known);
    }

    Map<String, List<String>> keys() {
        return keys;
    }

    List<String> all() {
        return List.copyOf(found);
    }
}
