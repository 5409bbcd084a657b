package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import software.amazon.smithy.jmespath.JmespathException;
import software.amazon.smithy.jmespath.JmespathExpression;
import tallygate.callback.Delivery;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.provider.read.XmlReader;

/** Compiles JMESPath expressions and builds the envelope that they read. */
final class EnvelopeQueries {
    private EnvelopeQueries() {}

    /**
     * @param setting the expression's name in the error message
     * @throws IllegalArgumentException with the place of a syntax error or an unknown function
     */
    static JmespathExpression compile(String setting, String text) {
        try {
            JmespathExpression expression = JmespathExpression.parse(text);
            ExpressionCheck.unknownFields(expression);
            return expression;
        } catch (JmespathException e) {
            throw new IllegalArgumentException(setting + " is not a valid JMESPath expression: " + e.getMessage(), e);
        } catch (StackOverflowError _) {
            // The library's parser is recursive and has no limit of its own.
            throw new IllegalArgumentException(
                    setting + " is not a valid JMESPath expression: it is nested too deeply");
        }
    }

    static JsonValue input(Delivery delivery) throws UnreadableException {
        SequencedMap<String, JsonValue> input =
                new LinkedHashMap<>(JsonReader.read(EnvelopeJson.of(delivery)).members());
        if (input.get("payload") instanceof JsonValue.Text(String text)) {
            input.put("payload", fields(text));
        }
        return new JsonValue.Fields(input);
    }

    /** A form or XML payload as an object; anything else stays a string. */
    private static JsonValue fields(String payload) {
        byte[] bytes = payload.getBytes(StandardCharsets.UTF_8);
        try {
            if (payload.stripLeading().startsWith("<")) {
                return XmlReader.read(bytes).toJson();
            }
            return payload.contains("=")
                    ? FormFields.decode(bytes, StandardCharsets.UTF_8).toJson()
                    : new JsonValue.Text(payload);
        } catch (UnreadableException _) {
            return new JsonValue.Text(payload);
        }
    }
}
