package tallygate.gateway.worker.limit;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tallygate.callback.FailedCall;
import tallygate.gateway.task.LeasedTask;

/**
 * Remembers which event types a route's receiver has accepted and refused on this node, so that events it does not want
 * cannot open the circuit breaker, or keep it open, and shut out the others. Guarded by the lock of
 * {@code InFlightTasks}.
 */
public final class EventTypeHistory {
    /** Event types come from verified webhooks, but a provider may put ids into them. */
    private static final int TYPES_MAX = 1_000;

    private final Set<String> everAccepted = new HashSet<>();
    private final Set<String> lastRefused = new HashSet<>();

    /**
     * Records a call's result. A plugin's refusal counts against its health only if it used to accept the type, and the
     * status is 5xx or says that the route is misconfigured. While the breaker is closed, only first attempts count.
     *
     * @return the given signal, or {@code NONE} if the breaker and the concurrency limit should ignore the call
     */
    public ReceiverSignal record(
            LeasedTask task, ReceiverSignal signal, @Nullable FailedCall failure, boolean isBreakerClosed) {
        String type = task.eventType();
        if (failure == null && signal == ReceiverSignal.RESPONDED) {
            add(everAccepted, type);
            lastRefused.remove(type);
        }
        if (failure == null || !failure.isRefusal() || signal == ReceiverSignal.RESPONDED) {
            return signal;
        }
        add(lastRefused, type);
        boolean looksBroken = everAccepted.contains(type)
                && (failure.status() >= 500 || signal == ReceiverSignal.MISCONFIGURED)
                && (task.attempts() == 1 || !isBreakerClosed);
        return looksBroken || !task.payment().route().forwardsOriginal() ? signal : ReceiverSignal.NONE;
    }

    public boolean acceptsOnlyOthers(String type) {
        return !everAccepted.isEmpty() && !everAccepted.contains(type);
    }

    /** How long the task should leave the breaker's probes to tasks that are likelier to succeed; zero for those. */
    public Duration probeDelay(LeasedTask task) {
        return lastRefused.contains(task.eventType())
                ? RouteLimiter.PROBE_CHOICE.multipliedBy(task.attempts() == 1 ? 1 : 2)
                : Duration.ZERO;
    }

    private static void add(Set<String> types, String type) {
        if (types.size() < TYPES_MAX) {
            types.add(type);
        }
    }
}
