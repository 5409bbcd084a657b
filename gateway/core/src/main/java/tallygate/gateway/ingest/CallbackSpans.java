package tallygate.gateway.ingest;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import tallygate.callback.TraceContext;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.commit.Receipt;
import tallygate.gateway.trace.Attribute;
import tallygate.gateway.trace.Span;
import tallygate.gateway.trace.Spans;
import tallygate.signature.RawRequest;

/** Records the first spans of a task's trace: the callback and its commit. */
final class CallbackSpans {
    private CallbackSpans() {}

    /** Monotonic times of arrival, verification and acknowledgement. */
    record Times(long arrived, long verified, long acknowledged) {}

    static void record(
            Spans spans, ActiveEndpoint activeEndpoint, RawRequest request, List<Receipt> stored, Times times) {
        for (Receipt receipt : stored) {
            TraceContext trace = TraceContext.ofTask(receipt.task().value());
            if (!spans.isSampled(trace)) {
                continue;
            }
            Map<Attribute, String> attributes = new EnumMap<>(Attribute.class);
            attributes.put(Attribute.ENDPOINT, activeEndpoint.endpoint().name());
            attributes.put(Attribute.PROVIDER, activeEndpoint.endpoint().provider());
            attributes.put(Attribute.ROUTE, activeEndpoint.endpoint().route());
            attributes.put(Attribute.TASK, receipt.task().toString());
            attributes.put(Attribute.METHOD, request.method());
            attributes.put(Attribute.OUTCOME, receipt.isNew() ? "stored" : "duplicate");
            // A duplicate becomes a child span of the first delivery.
            String id = receipt.isNew() ? trace.root() : trace.span("again " + times.arrived);
            spans.record(new Span(
                    trace,
                    id,
                    receipt.isNew() ? "" : trace.root(),
                    Span.Kind.SERVER,
                    "callback",
                    times.arrived,
                    times.acknowledged,
                    attributes,
                    incomingTraceparent(request),
                    false));
            if (receipt.isNew()) {
                spans.record(new Span(
                        trace,
                        trace.span("commit"),
                        id,
                        Span.Kind.INTERNAL,
                        "commit",
                        times.verified,
                        times.acknowledged,
                        Map.of(Attribute.TASK, receipt.task().toString()),
                        "",
                        false));
            }
        }
    }

    /** An incoming traceparent is untrusted, so it is linked and never continued. */
    private static String incomingTraceparent(RawRequest request) {
        List<String> values = request.headerValues("traceparent");
        return values.size() == 1 ? values.getFirst() : "";
    }
}
