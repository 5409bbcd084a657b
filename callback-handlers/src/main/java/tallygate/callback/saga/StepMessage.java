package tallygate.callback.saga;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import tallygate.callback.handler.ResultTokens;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.signature.Header;

/** The JSON sent to participants over any transport. Fields may be added but never removed. */
final class StepMessage {
    private StepMessage() {}

    static String of(StepCall call) {
        return of(call, "");
    }

    /** @param token to be echoed in the result; empty for synchronous calls */
    static String of(StepCall call, String token) {
        StepCall.Request request = call.request();
        SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
        fields.put("sagaId", text(request.sagaId()));
        fields.put("sagaType", text(request.sagaType()));
        fields.put("version", number(request.version()));
        fields.put("step", text(request.step()));
        fields.put("requestId", text(request.requestId()));
        fields.put("compensates", text(request.compensates()));
        fields.put("sequence", number(request.mark()));
        fields.put("attempt", number(request.attempt()));
        fields.put("bizId", text(request.bizId()));
        fields.put("operation", text(call.operation()));
        if (!token.isEmpty()) {
            fields.put(ResultTokens.FIELD, text(token));
        }
        // The input is JSON already, and most of the message.
        String head = JsonWriter.write(new JsonValue.Fields(fields));
        return head.substring(0, head.length() - 1) + ",\"input\":" + call.input() + "}";
    }

    static List<Header> headers(StepCall call) {
        StepCall.Request request = call.request();
        List<Header> headers = new ArrayList<>();
        headers.add(new Header("Idempotency-Key", request.requestId()));
        headers.add(new Header("Tallygate-Saga", request.sagaId()));
        headers.add(new Header("Tallygate-Sequence", Integer.toString(request.mark())));
        if (request.isCompensation()) {
            headers.add(new Header("Tallygate-Compensates", request.compensates()));
        }
        call.trace().ifPresent(headers::add);
        return headers;
    }

    private static JsonValue text(String value) {
        return new JsonValue.Text(value);
    }

    private static JsonValue number(int value) {
        return new JsonValue.Numeral(Integer.toString(value));
    }
}
