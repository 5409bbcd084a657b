package tallygate.gateway.worker.outcome;

import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.MDC;
import tallygate.callback.Outcome;
import tallygate.callback.TraceContext;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.trace.Attribute;
import tallygate.gateway.trace.Span;

/** The trace span of one attempt. It also puts the trace ids into the logging context. */
public final class AttemptSpan {
    private static final String TRACE_ID = "trace_id";
    private static final String SPAN_ID = "span_id";

    private final RuntimeContext runtime;
    private final LeasedTask task;
    private final TraceContext trace;
    private final String id;
    private final long startNanos;

    private AttemptSpan(RuntimeContext runtime, LeasedTask task) {
        this.runtime = runtime;
        this.task = task;
        this.trace = TraceContext.ofTask(task.lease().id().value());
        this.id = trace.attempt(task.attempts());
        this.startNanos = runtime.nanos().getAsLong();
    }

    /** Call on the thread that runs the attempt. */
    public static AttemptSpan begin(RuntimeContext runtime, LeasedTask task) {
        AttemptSpan span = new AttemptSpan(runtime, task);
        MDC.put(TRACE_ID, span.trace.traceId());
        MDC.put(SPAN_ID, span.id);
        return span;
    }

    /** Runs logging code with the trace ids of a finished attempt. */
    static void withLogContext(RuntimeContext runtime, LeasedTask task, Runnable logging) {
        if (!runtime.spans().isOn()) {
            logging.run();
            return;
        }
        AttemptSpan span = begin(runtime, task);
        try {
            logging.run();
        } finally {
            span.clearLogContext();
        }
    }

    /** Records a latency with the current attempt as its exemplar. */
    public static void recordWithExemplar(RuntimeContext runtime, LeasedTask task, Timer timer, Duration took) {
        if (!runtime.spans().isOn()) {
            timer.record(took);
            return;
        }
        TraceContext trace = TraceContext.ofTask(task.lease().id().value());
        runtime.spans().withExemplar(trace, trace.attempt(task.attempts()), () -> timer.record(took));
    }

    public void end(Outcome outcome) {
        if (!runtime.spans().isSampled(trace)) {
            return;
        }
        Map<Attribute, String> attributes = new EnumMap<>(Attribute.class);
        attributes.put(Attribute.ROUTE, task.route());
        attributes.put(Attribute.TASK, task.lease().id().toString());
        attributes.put(Attribute.ATTEMPT, Integer.toString(task.attempts()));
        attributes.put(Attribute.OUTCOME, label(outcome));
        runtime.spans()
                .record(new Span(
                        trace,
                        id,
                        trace.root(),
                        Span.Kind.CLIENT,
                        "attempt",
                        startNanos,
                        runtime.nanos().getAsLong(),
                        attributes,
                        "",
                        !(outcome instanceof Outcome.Done || outcome instanceof Outcome.Park)));
    }

    private static String label(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Done _ -> "done";
            case Outcome.Retry _ -> "retry";
            case Outcome.Unknown _ -> "unknown";
            case Outcome.Park _ -> "park";
            case Outcome.Permanent _ -> "permanent";
            case Outcome.Misconfigured _ -> "misconfigured";
        };
    }

    /** Clears the logging context. */
    public void clearLogContext() {
        MDC.remove(TRACE_ID);
        MDC.remove(SPAN_ID);
    }
}
