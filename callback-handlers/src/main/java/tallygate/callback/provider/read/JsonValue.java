package tallygate.callback.provider.read;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** A JSON value whose numbers keep their text: {@code 72.00} stays {@code 72.00} and a 19-digit id stays exact. */
public sealed interface JsonValue {
    /** A JSON string. */
    record Text(String value) implements JsonValue {}

    /**
     * A JSON number.
     *
     * @param literal exactly as written
     */
    record Numeral(String literal) implements JsonValue {}

    /** A JSON boolean. */
    record Truth(boolean value) implements JsonValue {}

    /** JSON null. */
    record Nothing() implements JsonValue {}

    /** A JSON array. */
    record Items(List<JsonValue> values) implements JsonValue {
        public Items {
            values = List.copyOf(values);
        }
    }

    /**
     * A JSON object.
     *
     * @param values in document order; not copied, so the caller must not modify it
     */
    record Fields(SequencedMap<String, JsonValue> values) implements JsonValue {
        public Fields {
            values = Collections.unmodifiableSequencedMap(values);
        }
    }

    /** The value at a path; empty when the path leads nowhere. */
    default Optional<JsonValue> at(JsonPath path) {
        return path.in(this);
    }

    /** The text of a scalar as written on the wire (numbers and booleans too); empty for null, lists and objects. */
    default String scalar() {
        return switch (this) {
            case Text text -> text.value();
            case Numeral numeral -> numeral.literal();
            case Truth truth -> Boolean.toString(truth.value());
            case Nothing _, Items _, Fields _ -> "";
        };
    }

    /**
     * The scalar at a path written as in RFC 6901, empty when there is none. For places that are not on the hot path.
     */
    default String scalarAt(String pointer) {
        return JsonPath.of(pointer).in(this).map(JsonValue::scalar).orElse("");
    }

    /** Like {@link #scalarAt(String)}, with a fallback for an empty result. */
    default String scalarAt(String pointer, String fallback) {
        String found = scalarAt(pointer);
        return found.isEmpty() ? fallback : found;
    }

    /** The first non-empty scalar at these pointers; empty if there is none. */
    default String firstScalar(String... pointers) {
        return Stream.of(pointers)
                .map(this::scalarAt)
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The named member of an object, or JSON null if it is absent. */
    default JsonValue member(String name) {
        return members().getOrDefault(name, new Nothing());
    }

    /** A copy without the named members, such as times and counters that differ between deliveries. */
    default JsonValue without(Set<String> names) {
        var kept = new LinkedHashMap<>(members());
        return kept.keySet().removeAll(names) ? new Fields(kept) : this;
    }

    /** The members of an object; none for anything else. */
    default Map<String, JsonValue> members() {
        return this instanceof Fields fields ? fields.values() : Map.of();
    }

    /** The elements of a list; none for anything else. */
    default List<JsonValue> elements() {
        return this instanceof Items items ? items.values() : List.of();
    }
}
