package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;

/**
 * A message on the result queue: a JSON object with {@code taskId}, {@code resultToken} and {@code result}, or
 * {@code heartbeat}.
 */
sealed interface ConsumerResult {
    int BYTES_MAX = 16 * 1024;
    Duration RETRY_AFTER_MAX = Duration.ofHours(1);

    JsonFactory JSON = new JsonFactory();

    /**
     * The result of one task.
     *
     * @param token echoed from the message; may be empty
     */
    record Ended(long taskId, String token, Outcome outcome) implements ConsumerResult {}

    record Heartbeat(String consumer) implements ConsumerResult {}

    record Unreadable(String why) implements ConsumerResult {}

    /** Reads one message; never throws. */
    static ConsumerResult of(byte[] message) {
        if (message.length > BYTES_MAX) {
            return new Unreadable("has " + message.length + " bytes, at most " + BYTES_MAX + " are allowed");
        }
        Map<String, String> fields;
        try {
            fields = fields(message);
        } catch (IOException _) {
            return new Unreadable("is not a JSON object of simple fields");
        }
        if (fields.containsKey("heartbeat")) {
            return new Heartbeat(fields.get("heartbeat"));
        }
        Optional<Long> task = taskId(fields.getOrDefault("taskId", ""));
        if (task.isEmpty()) {
            return new Unreadable("has no taskId");
        }
        return outcome(fields)
                .<ConsumerResult>map(
                        outcome -> new Ended(task.get(), fields.getOrDefault(ResultTokens.FIELD, ""), outcome))
                .orElseGet(() -> new Unreadable("result must be done, retry, unknown, early or permanent"));
    }

    private static Optional<Long> taskId(String text) {
        try {
            return Optional.of(Long.parseLong(text)).filter(id -> id > 0);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Optional<Outcome> outcome(Map<String, String> fields) {
        Sentence error = Optional.ofNullable(fields.get("error"))
                .map(ShopReason::of)
                .orElse(Sentence.of("outcome.consumer-silent"));
        return switch (fields.getOrDefault("result", "")) {
            case "done" -> Optional.of(new Outcome.Done("reported by the consumer"));
            case "retry" -> Optional.of(new Outcome.Retry(error, retryAfter(fields)));
            case "unknown" -> Optional.of(new Outcome.Unknown(error));
            case "early" ->
                Optional.of(Outcome.Park.early(error, retryAfter(fields).orElse(Duration.ZERO)));
            case "permanent" -> Optional.of(new Outcome.Permanent(error));
            default -> Optional.empty();
        };
    }

    private static Optional<Duration> retryAfter(Map<String, String> fields) {
        try {
            long seconds = Long.parseLong(fields.getOrDefault("retryAfterSeconds", "0"));
            return seconds <= 0
                    ? Optional.empty()
                    : Optional.of(Duration.ofSeconds(Math.min(seconds, RETRY_AFTER_MAX.toSeconds())));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Map<String, String> fields(byte[] message) throws IOException {
        var fields = new HashMap<String, String>();
        try (JsonParser json = JSON.createParser(message)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (value.isScalarValue()) {
                    fields.put(name, json.getText());
                } else {
                    json.skipChildren();
                }
            }
            if (json.currentToken() != JsonToken.END_OBJECT || json.nextToken() != null) {
                throw new IOException("trailing content after the object");
            }
        }
        return fields;
    }
}
