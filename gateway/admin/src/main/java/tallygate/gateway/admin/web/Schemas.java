package tallygate.gateway.admin.web;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;

/** JSON Schema of records, as {@link Json} writes them. */
final class Schemas {
    private static final Map<String, Object> ANY_JSON =
            Map.of("type", List.of("object", "array", "string", "number", "boolean"));

    /** Generated clients depend on schema names, so these classes keep the names that the schemas were released with. */
    private static final Map<String, String> RELEASED_NAMES = Map.of(
            "ApprovalsApi",
            "DecisionsApi",
            "DiscrepanciesApi",
            "DifferencesApi",
            "SagaAdminStore",
            "SagaDesk",
            "EnvelopeJson",
            "Envelope");

    private static final ResourceBundle ANNOTATIONS = ResourceBundle.getBundle("tallygate.openapi", Locale.ROOT);

    private final Map<String, Map<String, Object>> named = new TreeMap<>();

    Map<String, Map<String, Object>> all() {
        return named;
    }

    /** A reference to the schema of a record, or the schema itself of anything else. */
    Map<String, Object> of(Type type) {
        if (type instanceof ParameterizedType generic) {
            return generic(generic);
        }
        if (!(type instanceof Class<?> c)) {
            return Map.of();
        }
        if (c.isRecord() && c != Sentence.class) {
            return record(c);
        }
        if (c.isEnum()) {
            return Map.of(
                    "type",
                    "string",
                    "enum",
                    Arrays.stream(c.getEnumConstants()).map(Object::toString).toList());
        }
        return plain(c);
    }

    private static Map<String, Object> plain(Class<?> c) {
        if (c == long.class || c == Long.class || c == OptionalLong.class) {
            return Map.of("type", "integer", "format", "int64");
        }
        if (c == int.class || c == Integer.class || c == OptionalInt.class) {
            return Map.of("type", "integer", "format", "int32");
        }
        if (c == boolean.class || c == Boolean.class) {
            return Map.of("type", "boolean");
        }
        if (c == double.class || c == Double.class) {
            return Map.of("type", "number");
        }
        if (c == Instant.class) {
            return Map.of("type", "string", "format", "date-time");
        }
        if (c == LocalDate.class) {
            return Map.of("type", "string", "format", "date");
        }
        if (c == TokenBuffer.class) {
            // Any JSON value. Strings are named so that generated clients can keep sending them.
            return Map.of("anyOf", List.of(Map.of("type", "string"), Map.of()));
        }
        return c == String.class || c == GivenTime.class || c == Sentence.class ? Map.of("type", "string") : Map.of();
    }

    private Map<String, Object> generic(ParameterizedType type) {
        Class<?> raw = (Class<?>) type.getRawType();
        Type[] inside = type.getActualTypeArguments();
        if (raw == Optional.class) {
            return of(inside[0]);
        }
        if (Collection.class.isAssignableFrom(raw)) {
            return Map.of("type", "array", "items", of(inside[0]));
        }
        if (Map.class.isAssignableFrom(raw)) {
            return Map.of("type", "object", "additionalProperties", of(inside[1]));
        }
        return Map.of();
    }

    private Map<String, Object> record(Class<?> c) {
        Class<?> outer = c.getEnclosingClass();
        String prefix = outer == null ? "" : outer.getSimpleName();
        String name = RELEASED_NAMES.getOrDefault(prefix, prefix)
                + RELEASED_NAMES.getOrDefault(c.getSimpleName(), c.getSimpleName());
        if (!named.containsKey(name)) {
            named.put(name, Map.of());
            Map<String, Object> properties = new LinkedHashMap<>();
            List<String> required = new ArrayList<>();
            for (RecordComponent component : c.getRecordComponents()) {
                // A raw value is text in Java, but any JSON in the response.
                boolean isRaw = component.getAccessor().isAnnotationPresent(JsonRawValue.class);
                properties.put(
                        component.getName(),
                        annotated(name, component.getName(), isRaw ? ANY_JSON : of(component.getGenericType())));
                if (!component.getType().getName().startsWith("java.util.Optional")) {
                    required.add(component.getName());
                }
            }
            Map<String, Object> schema = new LinkedHashMap<>();
            annotation(name + ".title").ifPresent(title -> schema.put("title", title));
            schema.put("type", "object");
            schema.put("properties", properties);
            schema.put("required", required);
            named.put(name, schema);
        }
        return Map.of("$ref", "#/components/schemas/" + name);
    }

    private static Map<String, Object> annotated(String schema, String field, Map<String, Object> type) {
        String key = schema + "." + field;
        Map<String, Object> property = new LinkedHashMap<>(type);
        // SCHEMA.title names the schema, not a field.
        annotation(field.equals("title") ? field : key)
                .or(() -> annotation(field))
                .ifPresent(text -> property.put("description", text));
        annotation(key + ".enum").ifPresent(values -> property.put("enum", List.of(values.split(" "))));
        annotation(field + ".example")
                .filter(_ -> "string".equals(type.get("type")))
                .ifPresent(example -> property.put("examples", List.of(example)));
        if (key.equals("Envelope.amountMinor")) {
            // The API omits absent values; the envelope sends this one as null.
            property.put("type", List.of("integer", "null"));
        }
        return property;
    }

    /** The annotations whose keys have this prefix, by the rest of their keys. */
    static Map<String, String> annotations(String prefix) {
        return ANNOTATIONS.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .collect(Collectors.toMap(key -> key.substring(prefix.length()), ANNOTATIONS::getString));
    }

    private static Optional<String> annotation(String key) {
        return ANNOTATIONS.containsKey(key) ? Optional.of(ANNOTATIONS.getString(key)) : Optional.empty();
    }
}
