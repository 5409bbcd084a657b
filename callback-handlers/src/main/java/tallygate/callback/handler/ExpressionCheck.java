package tallygate.callback.handler;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import software.amazon.smithy.jmespath.ExpressionProblem;
import software.amazon.smithy.jmespath.JmespathException;
import software.amazon.smithy.jmespath.JmespathExpression;
import software.amazon.smithy.jmespath.ast.BinaryExpression;
import software.amazon.smithy.jmespath.ast.CurrentExpression;
import software.amazon.smithy.jmespath.ast.ExpressionTypeExpression;
import software.amazon.smithy.jmespath.ast.FieldExpression;
import software.amazon.smithy.jmespath.ast.FilterProjectionExpression;
import software.amazon.smithy.jmespath.ast.FlattenExpression;
import software.amazon.smithy.jmespath.ast.FunctionExpression;
import software.amazon.smithy.jmespath.ast.MultiSelectHashExpression;
import software.amazon.smithy.jmespath.ast.MultiSelectListExpression;
import software.amazon.smithy.jmespath.ast.NotExpression;
import software.amazon.smithy.jmespath.ast.ProjectionExpression;
import software.amazon.smithy.jmespath.ast.Subexpression;

/**
 * Checks an expression's functions, depth and field names. The library's linter cannot do this for a whole expression:
 * it evaluates it without a budget, and rejects lists whose elements have an unknown type.
 */
final class ExpressionCheck {
    private static final int DEPTH_MAX = 300;

    /** What a part of the expression is applied to. */
    private enum Scope {
        ENVELOPE,
        EFFECT,
        PAYLOAD,
        UNKNOWN
    }

    private final Set<String> unknownFields = new LinkedHashSet<>();
    private final Set<String> envelopeFields = new LinkedHashSet<>();

    private ExpressionCheck() {}

    /**
     * @return the fields that the expression reads and no envelope has
     * @throws JmespathException if the expression cannot be evaluated
     */
    static List<String> unknownFields(JmespathExpression expression) {
        var check = new ExpressionCheck();
        check.visit(expression, Scope.ENVELOPE, 0);
        return List.copyOf(check.unknownFields);
    }

    /** The top-level fields that the expression reads, and those of the payload as in {@code payload.type}. */
    static List<String> envelopeFields(JmespathExpression expression) {
        var check = new ExpressionCheck();
        check.visit(expression, Scope.ENVELOPE, 0);
        return List.copyOf(check.envelopeFields);
    }

    private Scope visit(JmespathExpression expression, Scope scope, int depth) {
        if (depth > DEPTH_MAX) {
            throw new JmespathException("it is nested more than " + DEPTH_MAX + " levels deep");
        }
        int next = depth + 1;
        switch (expression) {
            case CurrentExpression _ -> {
                return scope;
            }
            case FieldExpression field -> {
                return field(field.getName(), scope);
            }
            case Subexpression path -> {
                return visit(path.getRight(), visit(path.getLeft(), scope, next), next);
            }
            case ProjectionExpression projection -> {
                visit(projection.getLeft(), scope, next);
                visit(projection.getRight(), Scope.UNKNOWN, next);
            }
            case FilterProjectionExpression filter -> {
                visit(filter.getLeft(), scope, next);
                visit(filter.getComparison(), Scope.UNKNOWN, next);
                visit(filter.getRight(), Scope.UNKNOWN, next);
            }
            case BinaryExpression operator -> {
                visit(operator.getLeft(), scope, next);
                visit(operator.getRight(), scope, next);
            }
            case FunctionExpression function -> {
                checkSignature(function);
                function.getArguments().forEach(argument -> visit(argument, scope, next));
            }
            case NotExpression negation -> visit(negation.getExpression(), scope, next);
            case FlattenExpression flatten -> visit(flatten.getExpression(), scope, next);
            case ExpressionTypeExpression reference -> visit(reference.getExpression(), Scope.UNKNOWN, next);
            case MultiSelectListExpression list -> list.getExpressions().forEach(item -> visit(item, scope, next));
            case MultiSelectHashExpression hash ->
                hash.getExpressions().values().forEach(item -> visit(item, scope, next));
            default -> {}
        }
        return Scope.UNKNOWN;
    }

    private Scope field(String name, Scope scope) {
        if (scope == Scope.ENVELOPE) {
            envelopeFields.add(name);
        } else if (scope == Scope.PAYLOAD) {
            envelopeFields.add("payload." + name);
        }
        if (scope == Scope.ENVELOPE && !EnvelopeJson.FIELDS.contains(name)) {
            unknownFields.add(name);
        } else if (scope == Scope.EFFECT && !EnvelopeJson.EFFECT_FIELDS.contains(name)) {
            unknownFields.add("effect." + name);
        }
        return switch (scope == Scope.ENVELOPE ? name : "") {
            case "effect" -> Scope.EFFECT;
            case "payload" -> Scope.PAYLOAD;
            default -> Scope.UNKNOWN;
        };
    }

    private static void checkSignature(FunctionExpression function) {
        List<JmespathExpression> anyArguments =
                Collections.nCopies(function.getArguments().size(), new CurrentExpression());
        for (ExpressionProblem problem :
                new FunctionExpression(function.getName(), anyArguments).lint().getProblems()) {
            if (problem.severity == ExpressionProblem.Severity.ERROR) {
                throw new JmespathException(problem.message + " at column " + function.getColumn());
            }
        }
    }
}
