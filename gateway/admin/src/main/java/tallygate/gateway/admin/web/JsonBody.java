package tallygate.gateway.admin.web;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.config.key.Suggestion;
import tallygate.gateway.json.PlainJson;

/** Reads a request body into its record. Jackson parses; each field's {@link ValueType} decides what a value means. */
final class JsonBody {
    private static final Map<Class<?>, ValueType<?>> TYPES = Map.of(
            String.class, ValueType.TEXT,
            Boolean.class, ValueType.FLAG,
            Integer.class, ValueType.WHOLE.map(Math::toIntExact),
            int.class, ValueType.WHOLE.map(Math::toIntExact),
            Long.class, ValueType.WHOLE,
            long.class, ValueType.WHOLE,
            OptionalLong.class, ValueType.WHOLE,
            Instant.class, ValueType.INSTANT,
            GivenTime.class, ValueType.TIME.filter(time -> !time.lacksOffset()));

    /** Reflection makes new components at each call, and would parse their types and annotations again. */
    private static final ClassValue<List<RecordComponent>> FIELDS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private JsonBody() {}

    static List<RecordComponent> fields(Class<?> type) {
        return FIELDS.get(type);
    }

    /**
     * A missing text or list that is not optional becomes null, which the action checks.
     *
     * @throws ProblemException 400 naming the invalid field
     */
    static <T> T read(byte[] body, Class<T> type) {
        try (JsonParser json = Json.parser(body)) {
            json.nextToken();
            T value = object(json, "body", type);
            if (json.nextToken() != null) {
                throw malformed(json.currentTokenLocation());
            }
            return value;
        } catch (IOException e) {
            throw malformed(e instanceof JsonProcessingException failure ? failure.getLocation() : null);
        }
    }

    private static ProblemException malformed(@Nullable JsonLocation at) {
        return at == null
                ? ProblemException.badRequest("body", "error.not-json")
                : ProblemException.badRequest("body", "error.malformed-json", at.getLineNr(), at.getColumnNr());
    }

    /** The texts of an object's simple fields, as far as the body is one. */
    static Map<String, List<String>> simpleFields(byte[] body) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        try (JsonParser json = PlainJson.MAPPER.createParser(body)) {
            json.nextToken();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                String text = json.getValueAsString();
                if (text != null) {
                    fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(text);
                }
                json.skipChildren();
            }
        } catch (IOException _) {
            // A route that needs its body reports this when it reads it.
        }
        return fields;
    }

    /**
     * Reads one JSON object into a record. A field may come under a synonym, such as {@code orderId} for {@code bizId},
     * but not with two different values. An unknown field is refused, unless it only declines a preview.
     */
    private static <T> T object(JsonParser json, String name, Class<T> type) throws IOException {
        if (!json.hasToken(JsonToken.START_OBJECT)) {
            throw ProblemException.badRequest(name, "error.not-an-object");
        }
        List<RecordComponent> fields = fields(type);
        Map<String, Object> values = new HashMap<>();
        for (String given = json.nextFieldName(); given != null; given = json.nextFieldName()) {
            json.nextToken();
            List<String> names = Synonyms.of(given);
            RecordComponent field = fields.stream()
                    .filter(one -> names.contains(one.getName()))
                    .findFirst()
                    .orElse(null);
            if (field == null) {
                if (!Previews.isName(given) || !Previews.isDeclined(json.getText())) {
                    throw unknown(given, fields);
                }
            } else if (!isAbsent(json, field)) {
                Object value = value(json, given, field, unwrapped(field));
                if (!value.equals(values.computeIfAbsent(field.getName(), _ -> value))) {
                    throw ProblemException.badRequest(given, "error.disagrees", String.join(", ", names));
                }
            }
        }
        try {
            return type.getConstructor(
                            fields.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(fields.stream()
                            .map(field -> argument(field, values.get(field.getName())))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot construct " + type, e);
        }
    }

    private static ProblemException unknown(String given, List<RecordComponent> fields) {
        List<String> names = fields.stream().map(RecordComponent::getName).toList();
        return ProblemException.badRequest(
                AdminRequest.truncate(given),
                Suggestion.nearest(given, names)
                        .map(near -> Sentence.of("error.misspelt-field", near))
                        .orElseGet(() -> Sentence.of("error.unknown-field", String.join(", ", names))));
    }

    private static boolean isAbsent(JsonParser json, RecordComponent field) throws IOException {
        return json.hasToken(JsonToken.VALUE_NULL)
                || (isFlagOrNumber(field) && mayBeEmpty(field) && json.getText().isBlank());
    }

    private static Object value(JsonParser json, String name, RecordComponent field, Type type) throws IOException {
        if (type.equals(TokenBuffer.class)) {
            var copy = new TokenBuffer(json);
            copy.copyCurrentStructure(json);
            return copy;
        }
        if (type instanceof ParameterizedType list) {
            if (!json.hasToken(JsonToken.START_ARRAY)) {
                throw ProblemException.badRequest(name, "error.not-a-list");
            }
            List<Object> items = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                items.add(value(json, name, field, list.getActualTypeArguments()[0]));
            }
            return items;
        }
        if (type instanceof Class<?> nested && nested.isRecord()) {
            return object(json, name, nested);
        }
        String text = json.getValueAsString();
        if (text == null) {
            throw ProblemException.badRequest(name, typeOf(field).expected());
        }
        if (text.isBlank() && !mayBeEmpty(field)) {
            throw ProblemException.badRequest(name, "error.empty");
        }
        if (name.equals("until")) {
            // A write's until is exclusive, so it is not clear whether a day would be included.
            var _ = ValueType.INSTANT.read(name, text);
        }
        return Synonyms.read(typeOf(field), name, text);
    }

    private static @Nullable Object argument(RecordComponent field, @Nullable Object value) {
        if (field.getType() == Optional.class) {
            return Optional.ofNullable(value);
        }
        if (field.getType() == OptionalLong.class) {
            return value instanceof Long number ? OptionalLong.of(number) : OptionalLong.empty();
        }
        if (value == null && field.getType() != String.class && field.getType() != List.class) {
            throw ProblemException.badRequest(field.getName(), "error.required");
        }
        return value;
    }

    /** A number's name ends with its unit, as in {@code amountMinor}. */
    static ValueType<?> typeOf(RecordComponent field) {
        Type type = unwrapped(field);
        if (field.getName().endsWith("Minor")) {
            return ValueType.MINOR_UNITS;
        }
        if (field.getName().endsWith("Seconds")) {
            return ValueType.SECONDS;
        }
        if (has(field, Input.Rule.EPOCH_SECONDS)) {
            return ValueType.INSTANT_OR_EPOCH;
        }
        return type.equals(GivenTime.class) && has(field, Input.Rule.FILTER)
                ? ValueType.TIME
                : TYPES.getOrDefault(type, ValueType.TEXT);
    }

    static boolean isFlagOrNumber(RecordComponent field) {
        return !"string".equals(typeOf(field).schema().get("type"));
    }

    static boolean mayBeEmpty(RecordComponent field) {
        return !has(field, Input.Rule.NOT_EMPTY) && !has(field, Input.Rule.FILTER);
    }

    static boolean has(RecordComponent field, Input.Rule rule) {
        Input input = field.getAnnotation(Input.class);
        return input != null && input.value() == rule;
    }

    private static Type unwrapped(RecordComponent field) {
        return field.getType() == Optional.class
                ? ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0]
                : field.getGenericType();
    }
}
