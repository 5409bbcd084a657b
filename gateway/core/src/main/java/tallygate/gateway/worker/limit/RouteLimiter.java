package tallygate.gateway.worker.limit;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import tallygate.config.BreakerConfig;
import tallygate.gateway.runtime.MonotonicClock;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * Adapts a route's load to its receiver with a concurrency limit, a rate limit and a circuit breaker.
 * Guarded by the lock of {@code InFlightTasks}.
 */
public final class RouteLimiter {
    /** How long each round of probes looks for promising tasks. */
    static final Duration PROBE_CHOICE = Duration.ofSeconds(1);

    private final BreakerConfig rules;
    private final Optional<CircuitBreaker> breaker;
    private final AdaptiveLimit limit;
    private final RateWindow window;
    private final LongSupplier nanos;
    private int trips;
    private long openUntilNanos;
    private OptionalLong choiceEndsNanos = OptionalLong.empty();

    /** The breaker counts throwables. */
    private static final class Failed extends Exception {
        private static final long serialVersionUID = 1L;

        Failed() {
            super("the call failed", null, false, false);
        }
    }

    /** A change of the breaker's state. */
    public enum BreakerChange {
        NONE,
        OPENED,
        /** Its probes have failed. */
        REOPENED,
        CLOSED
    }

    public RouteLimiter(WorkRoute route, LongSupplier nanos) {
        this.rules = route.rules().breaker().orElse(RouteRules.DEFAULT_BREAKER);
        this.nanos = nanos;
        this.limit =
                new AdaptiveLimit(route.rules().minConcurrency(), route.limits().concurrency());
        this.window = new RateWindow(route.limits().rate(), nanos.getAsLong());
        this.breaker = route.rules().breaker().map(_ -> CircuitBreaker.of(route.name(), config()));
    }

    private CircuitBreakerConfig config() {
        return CircuitBreakerConfig.custom()
                .clock(new MonotonicClock(nanos))
                .slidingWindow(
                        Math.toIntExact(rules.window().toSeconds()),
                        rules.calls(),
                        CircuitBreakerConfig.SlidingWindowType.TIME_BASED)
                .failureRateThreshold(rules.percent())
                .permittedNumberOfCallsInHalfOpenState(rules.probes())
                .waitIntervalFunctionInOpenState(trip -> rules.openFor(trip).toMillis())
                .maxWaitDurationInHalfOpenState(Duration.ZERO)
                .writableStackTraceEnabled(false)
                .build();
    }

    /** True while the breaker is open; see {@link #openFor}. */
    public boolean isBlocked() {
        return state() == State.OPEN && nanos.getAsLong() - openUntilNanos < 0;
    }

    public Duration openFor() {
        return isBlocked() ? Duration.ofNanos(openUntilNanos - nanos.getAsLong()) : Duration.ZERO;
    }

    /** Ends an open breaker's wait. It closes or opens again by the results of its probes. */
    public void probeNow() {
        if (state() == State.OPEN) {
            breaker.ifPresent(CircuitBreaker::transitionToHalfOpenState);
            choiceEndsNanos = OptionalLong.of(nanos.getAsLong());
        }
    }

    /** True for {@link #PROBE_CHOICE}, from the first call after an open period. */
    public boolean choosesProbes() {
        if (isClosed() || isBlocked()) {
            return false;
        }
        long now = nanos.getAsLong();
        choiceEndsNanos = OptionalLong.of(choiceEndsNanos.orElse(now + PROBE_CHOICE.toNanos()));
        return now - choiceEndsNanos.getAsLong() < 0;
    }

    public boolean isClosed() {
        return state() == State.CLOSED;
    }

    private State state() {
        return breaker.map(CircuitBreaker::getState).orElse(State.CLOSED);
    }

    /** The current concurrency limit. */
    public int calls() {
        return isClosed() ? limit.current() : isBlocked() ? 0 : rules.probes();
    }

    /** Acquires a permit for one call. Report its result to {@link #onResult}. */
    public boolean tryAcquire(int running) {
        long now = nanos.getAsLong();
        if (isBlocked() || running >= calls() || !window.hasRoom(now)) {
            return false;
        }
        boolean isPermitted = breaker.map(CircuitBreaker::tryAcquirePermission).orElse(true);
        if (isPermitted) {
            window.record(now);
        }
        return isPermitted;
    }

    /**
     * Records the result of a permitted call.
     *
     * @param running calls in progress, including this one
     */
    public BreakerChange onResult(ReceiverSignal signal, long startedNanos, int running) {
        long now = nanos.getAsLong();
        long took = Math.max(0, now - startedNanos);
        switch (signal) {
            case RESPONDED -> limit.onSuccess(took, running, now);
            case BEHIND, OVERLOADED -> limit.onFailure(startedNanos, now);
            case MISCONFIGURED, NONE -> {}
        }
        if (breaker.isEmpty()) {
            return BreakerChange.NONE;
        }
        State before = breaker.get().getState();
        switch (signal) {
            case RESPONDED -> breaker.get().onSuccess(took, TimeUnit.NANOSECONDS);
            case OVERLOADED, MISCONFIGURED -> breaker.get().onError(took, TimeUnit.NANOSECONDS, new Failed());
            case BEHIND -> {
                // Enough for a probe, but no success that would outweigh the failures of a consumer that has stopped.
                if (before == State.HALF_OPEN) {
                    breaker.get().onSuccess(took, TimeUnit.NANOSECONDS);
                }
            }
            case NONE -> breaker.get().releasePermission();
        }
        return breakerChange(before, breaker.get().getState(), now);
    }

    private BreakerChange breakerChange(State before, State after, long now) {
        if (before == after) {
            return BreakerChange.NONE;
        }
        if (after == State.OPEN) {
            trips = before == State.CLOSED ? 1 : trips + 1;
            openUntilNanos = now + rules.openFor(trips).toNanos();
            choiceEndsNanos = OptionalLong.empty();
            return before == State.CLOSED ? BreakerChange.OPENED : BreakerChange.REOPENED;
        }
        limit.restart();
        return BreakerChange.CLOSED;
    }
}
