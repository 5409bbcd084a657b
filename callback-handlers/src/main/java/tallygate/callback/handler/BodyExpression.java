package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import software.amazon.smithy.jmespath.ExpressionProblem;
import software.amazon.smithy.jmespath.JmespathException;
import software.amazon.smithy.jmespath.JmespathExpression;
import tallygate.callback.Delivery;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlElement;
import tallygate.callback.provider.read.XmlReader;

/** A JMESPath expression that turns the envelope into the body that an existing endpoint expects. */
public final class BodyExpression {
    private static final JsonValueRuntime RUNTIME = new JsonValueRuntime();

    /** JMESPath has no loops, but each stage of a pipe can double the result. */
    private static final int VALUES_MAX = 1_000_000;

    private final JmespathExpression expression;

    private BodyExpression(JmespathExpression expression) {
        this.expression = expression;
    }

    /** @throws IllegalArgumentException with the place of a syntax error or an unknown function */
    public static BodyExpression compile(String text) {
        try {
            JmespathExpression expression = JmespathExpression.parse(text);
            for (ExpressionProblem problem : expression.lint().getProblems()) {
                if (problem.severity == ExpressionProblem.Severity.ERROR) {
                    throw new JmespathException(problem.message + " at column " + problem.column);
                }
            }
            return new BodyExpression(expression);
        } catch (JmespathException e) {
            throw new IllegalArgumentException("body is not a valid JMESPath expression: " + e.getMessage(), e);
        }
    }

    /** @throws IllegalArgumentException if the expression fails or gives null */
    public byte[] apply(Delivery delivery) {
        JsonValue result;
        try {
            SequencedMap<String, JsonValue> input =
                    new LinkedHashMap<>(JsonReader.read(Envelope.of(delivery)).members());
            if (input.get("payload") instanceof JsonValue.Text(String text)) {
                input.put("payload", fields(text));
            }
            result = expression.evaluate(new JsonValue.Fields(input), RUNTIME);
        } catch (UnreadableException | RuntimeException e) {
            throw new IllegalArgumentException("the body expression failed: " + e.getMessage(), e);
        }
        if (result instanceof JsonValue.Nothing) {
            throw new IllegalArgumentException("the body expression gave null");
        }
        if (count(result, VALUES_MAX) < 0) {
            throw new IllegalArgumentException("the body expression gave more than " + VALUES_MAX + " values");
        }
        return JsonWriter.write(result).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns what is left of the budget; stops as soon as it is negative. */
    private static int count(JsonValue value, int budget) {
        int left = budget - 1;
        for (JsonValue inner :
                value instanceof JsonValue.Fields ? value.members().values() : value.elements()) {
            if (left < 0) {
                break;
            }
            left = count(inner, left);
        }
        return left;
    }

    /** A form or XML payload as an object; anything else stays a string. */
    private static JsonValue fields(String payload) {
        byte[] bytes = payload.getBytes(StandardCharsets.UTF_8);
        try {
            if (payload.stripLeading().startsWith("<")) {
                return fields(XmlReader.read(bytes));
            }
            SequencedMap<String, JsonValue> form = new LinkedHashMap<>();
            FormFields.decode(bytes, StandardCharsets.UTF_8)
                    .fields()
                    .forEach(field -> form.putIfAbsent(field.name(), new JsonValue.Text(field.value())));
            return payload.contains("=") ? new JsonValue.Fields(form) : new JsonValue.Text(payload);
        } catch (UnreadableException _) {
            return new JsonValue.Text(payload);
        }
    }

    private static JsonValue fields(XmlElement element) {
        SequencedMap<String, JsonValue> children = new LinkedHashMap<>();
        element.children().forEach(child -> children.putIfAbsent(child.name(), fields(child)));
        return children.isEmpty() ? new JsonValue.Text(element.text()) : new JsonValue.Fields(children);
    }
}
