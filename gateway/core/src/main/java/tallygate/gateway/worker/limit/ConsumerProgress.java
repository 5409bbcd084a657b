package tallygate.gateway.worker.limit;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import tallygate.callback.Outcome;
import tallygate.gateway.runtime.StoreException;

/**
 * Tells a slow consumer from an absent one, on a route that publishes to a broker and waits for the consumer's result.
 * Behind a backlog every attempt ends without its result, although the consumer keeps completing earlier messages. Such
 * an attempt signals {@code BEHIND}, which only lowers the route's concurrency. After 30 seconds without a success on
 * any node it signals {@code OVERLOADED}, which also counts towards opening the circuit breaker. Thread-safe.
 */
public final class ConsumerProgress {
    private static final long SILENCE_MAX_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Function<String, Optional<Duration>> sinceLastSuccess;
    private final LongSupplier nanos;
    /** By route, since when a message has waited and none is known to have been answered. */
    private final Map<String, Long> silentSince = new ConcurrentHashMap<>();

    /** @param sinceLastSuccess by route, on any node */
    public ConsumerProgress(Function<String, Optional<Duration>> sinceLastSuccess, LongSupplier nanos) {
        this.sinceLastSuccess = sinceLastSuccess;
        this.nanos = nanos;
    }

    /** What an attempt's outcome says about the route's consumer. May query the store. */
    public ReceiverSignal signal(String route, Outcome outcome, long startedNanos) {
        if (outcome instanceof Outcome.Unknown unanswered
                && unanswered.notBefore().isPositive()) {
            return isSilent(route, startedNanos) ? ReceiverSignal.OVERLOADED : ReceiverSignal.BEHIND;
        }
        ReceiverSignal signal = ReceiverSignal.of(outcome);
        if (signal == ReceiverSignal.RESPONDED) {
            silentSince.remove(route);
        }
        return signal;
    }

    private boolean isSilent(String route, long startedNanos) {
        long now = nanos.getAsLong();
        long silence = now - silentSince.computeIfAbsent(route, _ -> startedNanos);
        if (silence >= SILENCE_MAX_NANOS) {
            try {
                long sinceSuccess =
                        sinceLastSuccess.apply(route).map(Duration::toNanos).orElse(silence);
                if (sinceSuccess < silence) {
                    // The route may have been idle since that success.
                    silence = Math.min(sinceSuccess, now - startedNanos);
                    silentSince.put(route, now - silence);
                }
            } catch (StoreException _) {
                return false; // no result can be stored either
            }
        }
        return silence >= SILENCE_MAX_NANOS;
    }
}
