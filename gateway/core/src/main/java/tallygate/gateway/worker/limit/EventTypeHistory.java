package tallygate.gateway.worker.limit;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tallygate.callback.FailedCall;
import tallygate.gateway.task.LeasedTask;

/**
 * Remembers which event types a route's receiver has accepted and refused on this node. A plugin often answers an event
 * type that it does not want with an error such as 400 or 500. Those errors must not open the circuit breaker, or keep
 * it open, and so shut out the payments. Guarded by the lock of {@code InFlightTasks}.
 */
public final class EventTypeHistory {
    /** Event types come from verified webhooks, but a provider may put ids into them. */
    private static final int TYPES_MAX = 1_000;

    private final Set<String> everAccepted = new HashSet<>();
    private final Set<String> lastRefused = new HashSet<>();

    /**
     * Records a call's result.
     *
     * @param failure the receiver's error response; null if there was none
     * @return the given signal, or {@code NONE} if the breaker and the concurrency limit should ignore the call
     */
    public ReceiverSignal record(
            LeasedTask task, ReceiverSignal signal, @Nullable FailedCall failure, boolean isBreakerClosed) {
        String type = task.eventType();
        if (signal == ReceiverSignal.RESPONDED) {
            // The receiver is healthy, even if it has refused this one task for good.
            if (failure == null) {
                add(everAccepted, type);
                lastRefused.remove(type);
            }
            return signal;
        }
        if (failure == null || !failure.isRefusal()) {
            return signal;
        }
        add(lastRefused, type);
        boolean isPlugin = task.payment().route().forwardsOriginal();
        return isPlugin && !looksBroken(task, signal, failure, isBreakerClosed) ? ReceiverSignal.NONE : signal;
    }

    private boolean looksBroken(LeasedTask task, ReceiverSignal signal, FailedCall failure, boolean isBreakerClosed) {
        boolean wantsType = everAccepted.contains(task.eventType());
        boolean blamesItself = failure.status() >= 500 || signal == ReceiverSignal.MISCONFIGURED;
        // The retries of one bad event must not open the breaker.
        boolean isMereRetry = task.attempts() != 1 && isBreakerClosed;
        return wantsType && blamesItself && !isMereRetry;
    }

    /** True if the receiver has accepted some events, but never one of this type, so it probably does not want them. */
    public boolean acceptsOnlyOthers(String type) {
        return !everAccepted.isEmpty() && !everAccepted.contains(type);
    }

    /**
     * How long the task should wait while an open breaker makes its trial calls. Those should go to the tasks that are
     * likeliest to succeed: first to types that were not refused last time, then to first attempts, then to retries.
     */
    public Duration probeDelay(LeasedTask task) {
        if (!lastRefused.contains(task.eventType())) {
            return Duration.ZERO;
        }
        return RouteLimiter.PROBE_CHOICE.multipliedBy(task.attempts() == 1 ? 1 : 2);
    }

    private static void add(Set<String> types, String type) {
        if (types.size() < TYPES_MAX) {
            types.add(type);
        }
    }
}
