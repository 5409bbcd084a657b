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

/** Lets JMESPath work on {@link JsonValue}, so that numbers keep their digits and members their order. */
final class JsonValueRuntime implements JmespathRuntime<JsonValue> {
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
        return new JsonValue.Text(value);
    }

    @Override
    public String asString(JsonValue value) {
        return scalar(value, RuntimeType.STRING);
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
        return new BigDecimal(scalar(value, RuntimeType.NUMBER));
    }

    private String scalar(JsonValue value, RuntimeType expected) {
        if (typeOf(value) != expected) {
            throw new IllegalArgumentException("expected " + expected + " but found " + typeOf(value));
        }
        return value.scalar();
    }

    @Override
    public ArrayBuilder<JsonValue> arrayBuilder() {
        return new ListArrayBuilder<>(this, JsonValue.Items::new);
    }

    @Override
    public JsonValue element(JsonValue array, int index) {
        return index >= 0 && index < array.elements().size() ? array.elements().get(index) : createNull();
    }

    @Override
    public ObjectBuilder<JsonValue> objectBuilder() {
        SequencedMap<String, JsonValue> members = new LinkedHashMap<>();
        return new ObjectBuilder<>() {
            @Override
            public void put(JsonValue name, JsonValue value) {
                members.put(asString(name), value);
            }

            @Override
            public void putAll(JsonValue object) {
                if (!(object instanceof JsonValue.Fields)) {
                    throw new IllegalArgumentException("expected object but found " + typeOf(object));
                }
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
        return object.members().getOrDefault(asString(name), createNull());
    }

    @Override
    public int length(JsonValue value) {
        return switch (value) {
            case JsonValue.Items items -> items.values().size();
            case JsonValue.Fields fields -> fields.values().size();
            default -> EvaluationUtils.codePointCount(asString(value));
        };
    }

    @Override
    public Iterable<? extends JsonValue> asIterable(JsonValue value) {
        return switch (value) {
            case JsonValue.Items items -> items.values();
            case JsonValue.Fields fields ->
                fields.values().keySet().stream().map(JsonValue.Text::new).toList();
            default -> throw new IllegalArgumentException("expected array or object but found " + typeOf(value));
        };
    }
}
