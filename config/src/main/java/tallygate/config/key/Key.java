package tallygate.config.key;

/**
 * A configuration key's definition, used both to parse it and to generate the reference.
 *
 * @param fallback what applies if the key is omitted
 * @param isOfNode whether nodes may differ in it without counting as drift
 * @param words its description
 */
public record Key<T>(
        String name, Kind<T> kind, Fallback fallback, Reload reload, boolean isOfNode, BilingualText words) {
    /** What applies if a key is omitted. */
    public sealed interface Fallback {
        /** Omitting the key is an error. */
        record Required() implements Fallback {}

        /** A default, in YAML notation. */
        record Value(String text) implements Fallback {}

        /** No value, or one derived from other keys. */
        record Absent(BilingualText note) implements Fallback {}
    }

    /**
     * Creates a required, reloadable key.
     *
     * @param message the key of its description in the {@code config} bundle; the part after the last dot is its name
     */
    public static <T> Key<T> of(String message, Kind<T> kind) {
        return of(message.substring(message.lastIndexOf('.') + 1), kind, BilingualText.of(message));
    }

    /** Creates an optional key. The bundle's {@code MESSAGE.default} says what applies without it. */
    public static <T> Key<T> optional(String message, Kind<T> kind) {
        return of(message, kind).orAbsent(BilingualText.of(message + ".default"));
    }

    /** Creates a required, reloadable key that shares its description with others. */
    public static <T> Key<T> of(String name, Kind<T> kind, BilingualText description) {
        return new Key<>(name, kind, new Fallback.Required(), Reload.LIVE, false, description);
    }

    /** Sets the default, in YAML notation. */
    public Key<T> or(String text) {
        return new Key<>(name, kind, new Fallback.Value(text), reload, isOfNode, words);
    }

    /** Makes the key optional, with a description of what applies without it. */
    public Key<T> orAbsent(BilingualText note) {
        return new Key<>(name, kind, new Fallback.Absent(note), reload, isOfNode, words);
    }

    public Key<T> atRestart() {
        return new Key<>(name, kind, fallback, Reload.RESTART, isOfNode, words);
    }

    public Key<T> ofNode() {
        return new Key<>(name, kind, fallback, reload, true, words);
    }
}
