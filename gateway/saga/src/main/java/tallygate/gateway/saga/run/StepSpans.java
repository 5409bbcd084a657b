package tallygate.gateway.saga.run;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;
import tallygate.callback.TraceContext;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.trace.Attribute;
import tallygate.gateway.trace.Span;
import tallygate.gateway.trace.Spans;

/** Records step calls in the trace of the task that started the saga, or otherwise in the saga's own. */
final class StepSpans {
    private final Spans spans;
    private final LongSupplier nanos;

    StepSpans(Spans spans, LongSupplier nanos) {
        this.spans = spans;
        this.nanos = nanos;
    }

    boolean isOn() {
        return spans.isOn();
    }

    boolean isSampled(TraceContext trace) {
        return spans.isSampled(trace);
    }

    static TraceContext trace(SagaSnapshot saga) {
        try {
            String task = JsonReader.read(saga.payload()).scalarAt("/event/taskId");
            return task.isEmpty() ? TraceContext.ofSaga(saga.id().value()) : TraceContext.ofTask(Long.parseLong(task));
        } catch (UnreadableException | NumberFormatException _) {
            return TraceContext.ofSaga(saga.id().value());
        }
    }

    /** A deterministic span id for a send or status query. */
    static String id(TraceContext trace, PlannedCall call) {
        SagaLogEntry entry = call.entry();
        return trace.span(call.kind() + " " + entry.requestId() + " " + entry.attempts() + " " + entry.sequence());
    }

    void record(SagaSnapshot saga, TraceContext trace, PlannedCall call, Reply reply, long startNanos) {
        Map<Attribute, String> attributes = new EnumMap<>(Attribute.class);
        attributes.put(Attribute.SAGA, saga.id().value());
        attributes.put(Attribute.SAGA_TYPE, saga.type());
        attributes.put(Attribute.STEP, call.step().name());
        attributes.put(Attribute.DIRECTION, call.entry().direction() == Direction.FORWARD ? "forward" : "compensation");
        attributes.put(Attribute.ATTEMPT, Integer.toString(call.entry().attempts()));
        attributes.put(Attribute.OUTCOME, SagaExecutionState.outcome(reply));
        spans.record(new Span(
                trace,
                id(trace, call),
                trace.root(),
                Span.Kind.CLIENT,
                "saga step",
                startNanos,
                nanos.getAsLong(),
                attributes,
                "",
                !(reply instanceof Reply.Done)));
    }
}
