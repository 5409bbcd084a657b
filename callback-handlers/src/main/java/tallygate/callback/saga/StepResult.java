package tallygate.callback.saga;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;

/**
 * A participant's message on the result queue: {@code {"requestId", "resultToken", "result",
 * "response", "reason"}}, or {@code {"heartbeat": NAME}}. The token identifies the attempt that it responds to.
 */
sealed interface StepResult {
    int BYTES_MAX = 64 * 1024;

    /**
     * A step or a compensation has ended.
     *
     * @param token as received with the message; empty: none
     */
    record Ended(String requestId, String token, Reply reply) implements StepResult {}

    record Heartbeat() implements StepResult {}

    record Unreadable(String why) implements StepResult {}

    /** Reads one message; never throws. */
    static StepResult of(byte[] message) {
        if (message.length > BYTES_MAX) {
            return new Unreadable("has " + message.length + " bytes, at most " + BYTES_MAX + " are allowed");
        }
        try {
            return read(JsonReader.read(new String(message, StandardCharsets.UTF_8)));
        } catch (UnreadableException _) {
            return new Unreadable("is not JSON");
        }
    }

    private static StepResult read(JsonValue json) {
        if (json.members().containsKey("heartbeat")) {
            return new Heartbeat();
        }
        String request = json.scalarAt("/requestId");
        if (!request.matches("[!-~]{1,64}")) {
            return new Unreadable("has no requestId");
        }
        String token = json.scalarAt("/" + ResultTokens.FIELD);
        JsonValue response = json.members().getOrDefault("response", new JsonValue.Fields(new LinkedHashMap<>()));
        String given = json.scalarAt(json.scalarAt("/reason").isEmpty() ? "/error" : "/reason");
        Sentence reason = given.isEmpty() ? Sentence.of("outcome.participant-silent") : ShopReason.shortened(given);
        return switch (json.scalarAt("/result")) {
            case "done" -> new Ended(request, token, new Reply.Done(JsonWriter.write(response)));
            case "failed" -> new Ended(request, token, new Reply.Failed(reason, JsonWriter.write(response)));
            case "unknown" -> new Ended(request, token, new Reply.Unknown(reason));
            // Another copy of the request may still take effect.
            case "retry" -> new Ended(request, token, Reply.Unknown.unavailable(reason));
            default -> new Unreadable("has a result other than done, failed, unknown or retry");
        };
    }
}
