package tallygate.callback.handler;

import java.util.List;
import software.amazon.smithy.jmespath.JmespathException;
import software.amazon.smithy.jmespath.JmespathExpression;
import software.amazon.smithy.jmespath.ast.AndExpression;
import software.amazon.smithy.jmespath.ast.ComparatorExpression;
import software.amazon.smithy.jmespath.ast.ExpressionTypeExpression;
import software.amazon.smithy.jmespath.ast.FunctionExpression;
import software.amazon.smithy.jmespath.ast.LiteralExpression;
import software.amazon.smithy.jmespath.ast.NotExpression;
import software.amazon.smithy.jmespath.ast.OrExpression;
import tallygate.callback.Delivery;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/**
 * A route's {@code select}: a JMESPath condition on the envelope that decides which payments the route gets. As in SQL,
 * a test of a missing field is unknown rather than true or false. Otherwise {@code site != 'b'} would select a payment
 * of site b through any of its events that does not name the site.
 */
public final class SelectExpression {
    /**
     * The value of the condition for one event. The ledger combines the values of a payment's events. If none is
     * {@code TRUE} or {@code FALSE}, an {@code UNKNOWN_TRUE} can select the payment by default.
     */
    public enum Result {
        TRUE,
        FALSE,
        /** A field is missing or empty, and plain JMESPath gives true. */
        UNKNOWN_TRUE,
        /** A field is missing or empty, and plain JMESPath gives false or rejects the null. */
        UNKNOWN_FALSE
    }

    /** In this order, {@code &&} is the minimum and {@code ||} the maximum. */
    private enum Truth {
        FALSE,
        UNKNOWN,
        TRUE
    }

    /** All parts of one test share the runtime, and so its budget. */
    private record Input(JsonValue value, JsonValueRuntime runtime) {}

    private final JmespathExpression expression;

    private SelectExpression(JmespathExpression expression) {
        this.expression = expression;
    }

    /** @throws IllegalArgumentException with the place of a syntax error or an unknown function */
    public static SelectExpression compile(String text) {
        return new SelectExpression(EnvelopeQueries.compile("select", text));
    }

    /** The fields that the expression reads and no envelope has. */
    public List<String> unknownFields() {
        return ExpressionCheck.unknownFields(expression);
    }

    /**
     * The fields that the expression reads and that differ between the events of one payment.
     *
     * @param typeFields the payload's top-level fields that hold the event's type
     */
    public List<String> fieldsOfOneEvent(List<String> typeFields) {
        return ExpressionCheck.envelopeFields(expression).stream()
                .filter(field -> List.of("eventType", "bizType").contains(field)
                        || typeFields.stream().anyMatch(name -> field.equals("payload." + name)))
                .toList();
    }

    /** @throws IllegalArgumentException if the expression fails */
    public Result test(Delivery delivery) {
        try {
            var envelope = new Input(EnvelopeQueries.input(delivery), new JsonValueRuntime());
            return switch (truth(expression, envelope)) {
                case TRUE -> Result.TRUE;
                case FALSE -> Result.FALSE;
                case UNKNOWN -> isPlainlyTrue(envelope) ? Result.UNKNOWN_TRUE : Result.UNKNOWN_FALSE;
            };
        } catch (UnreadableException | RuntimeException e) {
            throw new IllegalArgumentException("the select expression failed: " + e.getMessage(), e);
        }
    }

    private boolean isPlainlyTrue(Input envelope) {
        try {
            return isTruthy(expression, envelope);
        } catch (JmespathException _) {
            return false;
        }
    }

    private static Truth truth(JmespathExpression condition, Input envelope) {
        return switch (condition) {
            case AndExpression and -> {
                Truth left = truth(and.getLeft(), envelope);
                yield left == Truth.FALSE ? left : min(left, truth(and.getRight(), envelope));
            }
            case OrExpression or -> {
                Truth left = truth(or.getLeft(), envelope);
                yield left == Truth.TRUE ? left : not(min(not(left), not(truth(or.getRight(), envelope))));
            }
            case NotExpression negation -> not(truth(negation.getExpression(), envelope));
            default ->
                isMissing(condition, envelope)
                        ? Truth.UNKNOWN
                        : isTruthy(condition, envelope) ? Truth.TRUE : Truth.FALSE;
        };
    }

    private static Truth min(Truth one, Truth other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    private static Truth not(Truth truth) {
        return switch (truth) {
            case TRUE -> Truth.FALSE;
            case FALSE -> Truth.TRUE;
            case UNKNOWN -> Truth.UNKNOWN;
        };
    }

    private static boolean isMissing(JmespathExpression operand, Input envelope) {
        return switch (operand) {
            case LiteralExpression _, ExpressionTypeExpression _ -> false;
            case ComparatorExpression comparison ->
                anyMissing(List.of(comparison.getLeft(), comparison.getRight()), envelope);
            case FunctionExpression function
            when !function.getName().equals("not_null") -> anyMissing(function.getArguments(), envelope);
            default -> {
                JsonValue value = value(operand, envelope);
                yield value instanceof JsonValue.Nothing || value.equals(new JsonValue.Text(""));
            }
        };
    }

    private static boolean anyMissing(List<JmespathExpression> operands, Input envelope) {
        return operands.stream().anyMatch(operand -> isMissing(operand, envelope));
    }

    private static JsonValue value(JmespathExpression expression, Input envelope) {
        return expression.evaluate(envelope.value(), envelope.runtime());
    }

    private static boolean isTruthy(JmespathExpression expression, Input envelope) {
        return envelope.runtime().isTruthy(value(expression, envelope));
    }
}
