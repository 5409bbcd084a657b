package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import software.amazon.smithy.jmespath.JmespathExpression;
import tallygate.callback.Delivery;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;

/** A JMESPath expression that turns the envelope into the body that an existing endpoint expects. */
public final class BodyExpression {
    /** JMESPath has no loops, but each stage of a pipe can double the result. */
    private static final int VALUES_MAX = 1_000_000;

    private final JmespathExpression expression;

    private BodyExpression(JmespathExpression expression) {
        this.expression = expression;
    }

    /** @throws IllegalArgumentException with the place of a syntax error or an unknown function */
    public static BodyExpression compile(String text) {
        return new BodyExpression(EnvelopeQueries.compile("body", text));
    }

    /** @throws IllegalArgumentException if the expression fails or gives null */
    public byte[] apply(Delivery delivery) {
        JsonValue result;
        try {
            result = expression.evaluate(EnvelopeQueries.input(delivery), EnvelopeQueries.RUNTIME);
        } catch (UnreadableException | RuntimeException e) {
            throw new IllegalArgumentException("the body expression failed: " + e.getMessage(), e);
        }
        if (result instanceof JsonValue.Nothing) {
            throw new IllegalArgumentException("the body expression gave null");
        }
        if (remainingBudget(result, VALUES_MAX) < 0) {
            throw new IllegalArgumentException("the body expression gave more than " + VALUES_MAX + " values");
        }
        return JsonWriter.write(result).getBytes(StandardCharsets.UTF_8);
    }

    /** Subtracts the number of nested values from the budget, and stops as soon as that is negative. */
    private static int remainingBudget(JsonValue value, int budget) {
        int left = budget - 1;
        for (JsonValue inner :
                value instanceof JsonValue.Fields ? value.members().values() : value.elements()) {
            if (left < 0) {
                break;
            }
            left = remainingBudget(inner, left);
        }
        return left;
    }
}
