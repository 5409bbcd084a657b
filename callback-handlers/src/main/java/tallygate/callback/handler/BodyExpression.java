package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.util.List;
import software.amazon.smithy.jmespath.JmespathExpression;
import tallygate.callback.Delivery;
import tallygate.callback.provider.read.UnreadableException;

/** A JMESPath expression that turns the envelope into the body that an existing endpoint expects. */
public final class BodyExpression {
    private final JmespathExpression expression;

    private BodyExpression(JmespathExpression expression) {
        this.expression = expression;
    }

    /** @throws IllegalArgumentException with the place of a syntax error or an unknown function */
    public static BodyExpression compile(String text) {
        return new BodyExpression(EnvelopeQueries.compile("body", text));
    }

    /** The fields that the expression reads and no envelope has. */
    public List<String> unknownFields() {
        return ExpressionCheck.unknownFields(expression);
    }

    /** @throws IllegalArgumentException if the expression fails or gives null */
    public byte[] apply(Delivery delivery) {
        String body;
        try {
            var runtime = new JsonValueRuntime();
            body = runtime.toString(expression.evaluate(EnvelopeQueries.input(delivery), runtime));
        } catch (UnreadableException | RuntimeException e) {
            throw new IllegalArgumentException("the body expression failed: " + e.getMessage(), e);
        }
        if (body.equals("null")) {
            throw new IllegalArgumentException("the body expression gave null");
        }
        return body.getBytes(StandardCharsets.UTF_8);
    }
}
