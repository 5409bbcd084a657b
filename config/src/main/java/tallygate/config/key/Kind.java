package tallygate.config.key;

import java.util.Map;
import java.util.Optional;
import tallygate.config.source.Node;
import tallygate.config.source.Problems;

/** The type of a key: how its value is read, shown and described. */
public interface Kind<T> {
    /** Adds to {@code problems} and returns empty if the value is invalid. */
    Optional<T> read(Node node, String path, Problems problems);

    /** The canonical form for display, with possible secrets masked. */
    String show(T value);

    /** The unmasked canonical form, for comparisons only. */
    default String whole(T value) {
        return show(value);
    }

    /** A description of the allowed values. */
    BilingualText allowed();

    /** The JSON Schema of the allowed values. */
    Map<String, Object> schema();

    /** True when the value must not be shown anywhere. */
    default boolean isSecret() {
        return false;
    }
}
