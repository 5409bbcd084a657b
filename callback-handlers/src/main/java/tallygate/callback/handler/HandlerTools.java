package tallygate.callback.handler;

import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import tallygate.callback.Delivery;
import tallygate.callback.TraceContext;
import tallygate.callback.outbound.ClientOptions;
import tallygate.signature.Header;

/**
 * Services shared by all handlers.
 *
 * @param clock for signature timestamps and dates in responses
 * @param nanos a monotonic clock, for timeouts
 * @param dice a thread-safe random generator
 * @param lateResults receives results that no local attempt is waiting for
 * @param tokens ties results to their deliveries
 * @param tracedOneIn trace sampling ratio; 1 if tracing is off, so that receivers can sample their own
 * @param clientDefaults the proxy and authorities of HTTP handlers that set none
 */
public record HandlerTools(
        InstantSource clock,
        LongSupplier nanos,
        RandomGenerator dice,
        LateResults lateResults,
        ResultTokens tokens,
        int tracedOneIn,
        ClientOptions clientDefaults) {
    /** The traceparent header. All attempts of a task share a trace, with one span each. */
    Header trace(Delivery delivery) {
        TraceContext trace = TraceContext.ofTask(delivery.taskId());
        return trace.header(trace.attempt(delivery.attempt()), trace.isOneOf(tracedOneIn));
    }

    /** Ignores late results. */
    public HandlerTools(InstantSource clock, LongSupplier nanos, RandomGenerator dice) {
        this(
                clock,
                nanos,
                dice,
                (_, _, _) -> LateResults.Settlement.NOT_OURS,
                ResultTokens.ofThisProcess(),
                1,
                ClientOptions.DEFAULT);
    }

    /** The result token as a header; empty while the key is unavailable. */
    Optional<Header> tokenHeader(Delivery delivery) {
        return tokens.ifAvailable(ResultTokens.task(delivery.taskId()), delivery.handOut())
                .map(token -> new Header(ResultTokens.HEADER, token));
    }

    /** The result token for this delivery's lease epoch. */
    String token(Delivery delivery) {
        return tokens.of(ResultTokens.task(delivery.taskId()), delivery.handOut());
    }
}
