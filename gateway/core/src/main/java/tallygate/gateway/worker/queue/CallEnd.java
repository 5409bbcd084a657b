package tallygate.gateway.worker.queue;

import tallygate.gateway.worker.limit.RouteLimiter;

/**
 * The effect of a finished handler call.
 *
 * @param breakerChange the resulting change of the route's circuit breaker
 */
public record CallEnd(Disposition disposition, RouteLimiter.BreakerChange breakerChange) {
    /** What happens to the outcome. */
    public enum Disposition {
        /** The outcome is written. */
        WRITE,
        /** The lease was lost meanwhile: the outcome is dropped. */
        LOST,
        /** The call exceeded its run limit and was already recorded as unknown. */
        TOO_LATE
    }
}
