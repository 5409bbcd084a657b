package tallygate.callback.handler;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import software.amazon.smithy.jmespath.RuntimeType;
import software.amazon.smithy.jmespath.evaluation.EvaluationUtils;
import software.amazon.smithy.jmespath.evaluation.JmespathRuntime;
import software.amazon.smithy.jmespath.evaluation.ListArrayBuilder;
import software.amazon.smithy.jmespath.evaluation.NumberType;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;

/**
 * Lets JMESPath work on {@link JsonValue}, so that numbers keep their digits and members their order.
 *
 * <p>An instance serves one evaluation and holds its budget. JMESPath has no loops, but each stage of a pipe can double
 * the work.
 */
final class JsonValueRuntime implements JmespathRuntime<JsonValue> {
    /** In characters. A value that is read or built counts as {@link #VALUE_COST} of them. */
    private static final long BUDGET = 16_000_000;

    private static final int VALUE_COST = 8;
    private static final int DEPTH_MAX = 1_000;

    private long left = BUDGET;

    /**
     * The length of the string just read. {@code join} reads its separator once, just before its list, and then repeats
     * it for each element, so {@link #asIterable} charges this length for each.
     */
    private int stringJustRead;

    private void charge(long cost) {
        stringJustRead = 0;
        left -= cost;
        if (left < 0) {
            throw new IllegalArgumentException(
                    "it needs more than its budget of " + BUDGET / VALUE_COST + " values or " + BUDGET + " characters");
        }
    }

    /** A value can hold the same part many times, so its text can be far larger than what it cost to build. */
    private void chargeForWriting(JsonValue value, int depth) {
        if (depth > DEPTH_MAX) {
            throw new IllegalArgumentException("its result is nested more than " + DEPTH_MAX + " levels deep");
        }
        charge(VALUE_COST);
        switch (value) {
            case JsonValue.Items items -> items.values().forEach(item -> chargeForWriting(item, depth + 1));
            case JsonValue.Fields fields ->
                fields.values().forEach((name, member) -> {
                    charge(name.length());
                    chargeForWriting(member, depth + 1);
                });
            default -> charge(value.scalar().length());
        }
    }

    @Override
    public RuntimeType typeOf(JsonValue value) {
        return switch (value) {
            case JsonValue.Text _ -> RuntimeType.STRING;
            case JsonValue.Numeral _ -> RuntimeType.NUMBER;
            case JsonValue.Truth _ -> RuntimeType.BOOLEAN;
            case JsonValue.Nothing _ -> RuntimeType.NULL;
            case JsonValue.Items _ -> RuntimeType.ARRAY;
            case JsonValue.Fields _ -> RuntimeType.OBJECT;
        };
    }

    @Override
    public String toString(JsonValue value) {
        chargeForWriting(value, 0);
        return JsonWriter.write(value);
    }

    @Override
    public JsonValue createNull() {
        return new JsonValue.Nothing();
    }

    @Override
    public JsonValue createBoolean(boolean value) {
        return new JsonValue.Truth(value);
    }

    @Override
    public boolean asBoolean(JsonValue value) {
        return Boolean.parseBoolean(scalar(value, RuntimeType.BOOLEAN));
    }

    @Override
    public JsonValue createString(String value) {
        charge(VALUE_COST + (long) value.length());
        return new JsonValue.Text(value);
    }

    @Override
    public String asString(JsonValue value) {
        String text = scalar(value, RuntimeType.STRING);
        stringJustRead = text.length();
        return text;
    }

    /** The parser reads every literal as a double, but a receiver expects 1, not 1.0. */
    @Override
    public JsonValue createNumber(Number value) {
        var number = new BigDecimal(value.toString());
        return new JsonValue.Numeral(
                value instanceof Double ? number.stripTrailingZeros().toPlainString() : number.toString());
    }

    @Override
    public NumberType numberType(JsonValue value) {
        return EvaluationUtils.numberType(asNumber(value));
    }

    @Override
    public Number asNumber(JsonValue value) {
        var number = new BigDecimal(scalar(value, RuntimeType.NUMBER));
        // Arithmetic writes an exponent out in full, in more than linear time.
        charge(Math.min((long) number.scale() * number.scale(), BUDGET + 1));
        return number;
    }

    private String scalar(JsonValue value, RuntimeType expected) {
        if (typeOf(value) != expected) {
            throw new IllegalArgumentException("expected " + expected + " but found " + typeOf(value));
        }
        charge(value.scalar().length());
        return value.scalar();
    }

    @Override
    public ArrayBuilder<JsonValue> arrayBuilder() {
        charge(VALUE_COST);
        return new ListArrayBuilder<>(this, items -> {
            charge((long) VALUE_COST * items.size());
            return new JsonValue.Items(items);
        });
    }

    @Override
    public JsonValue element(JsonValue array, int index) {
        charge(VALUE_COST);
        return index >= 0 && index < array.elements().size() ? array.elements().get(index) : createNull();
    }

    @Override
    public ObjectBuilder<JsonValue> objectBuilder() {
        SequencedMap<String, JsonValue> members = new LinkedHashMap<>();
        return new ObjectBuilder<>() {
            @Override
            public void put(JsonValue name, JsonValue value) {
                members.put(scalar(name, RuntimeType.STRING), value);
                charge(VALUE_COST);
            }

            @Override
            public void putAll(JsonValue object) {
                if (!(object instanceof JsonValue.Fields)) {
                    throw new IllegalArgumentException("expected object but found " + typeOf(object));
                }
                charge((long) VALUE_COST * object.members().size());
                members.putAll(object.members());
            }

            @Override
            public JsonValue build() {
                return new JsonValue.Fields(members);
            }
        };
    }

    @Override
    public JsonValue value(JsonValue object, JsonValue name) {
        return object.members().getOrDefault(scalar(name, RuntimeType.STRING), createNull());
    }

    @Override
    public int length(JsonValue value) {
        return switch (value) {
            case JsonValue.Items items -> items.values().size();
            case JsonValue.Fields fields -> fields.values().size();
            default -> EvaluationUtils.codePointCount(scalar(value, RuntimeType.STRING));
        };
    }

    @Override
    public Iterable<? extends JsonValue> asIterable(JsonValue value) {
        charge((long) (VALUE_COST + stringJustRead)
                * (value.elements().size() + value.members().size()));
        return switch (value) {
            case JsonValue.Items items -> items.values();
            case JsonValue.Fields fields ->
                fields.values().keySet().stream().map(JsonValue.Text::new).toList();
            default -> throw new IllegalArgumentException("expected array or object but found " + typeOf(value));
        };
    }
}
