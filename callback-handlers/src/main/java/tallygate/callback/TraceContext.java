package tallygate.callback;

import java.util.HexFormat;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;

/**
 * The W3C trace of a task or saga. Trace and span ids are derived from its id, so any node can continue the trace
 * without storing it.
 *
 * @param traceId 32 hexadecimal digits
 */
public record TraceContext(String traceId) {
    private static final HexFormat HEX = HexFormat.of();
    private static final int TRACE_BYTES = 16;
    private static final int SPAN_BYTES = 8;

    public static TraceContext ofTask(long taskId) {
        return new TraceContext(derived("task " + taskId, TRACE_BYTES));
    }

    /** For a saga that no task has started. */
    public static TraceContext ofSaga(String sagaId) {
        return new TraceContext(derived("saga " + sagaId, TRACE_BYTES));
    }

    /** The root span: the callback that created the task. */
    public String root() {
        return span("root");
    }

    /** The span of one attempt. */
    public String attempt(int attempt) {
        return span("attempt " + attempt);
    }

    /** @param what a name that is unique within this trace */
    public String span(String what) {
        return derived(traceId + " " + what, SPAN_BYTES);
    }

    /** Whether this trace is sampled at the given ratio. Every node decides the same. */
    public boolean isOneOf(int many) {
        return many == 1 || Long.remainderUnsigned(HexFormat.fromHexDigitsToLong(traceId, 16, 32), many) == 0;
    }

    /**
     * The traceparent header for a receiver.
     *
     * @param isRecorded the sampled flag
     */
    public Header header(String span, boolean isRecorded) {
        return new Header("traceparent", "00-" + traceId + "-" + span + (isRecorded ? "-01" : "-00"));
    }

    /** An all-zero id is invalid, but a digest is practically never zero. */
    private static String derived(String text, int bytes) {
        return HEX.formatHex(HashAlgorithm.SHA256.of(text), 0, bytes);
    }
}
