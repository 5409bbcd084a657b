package tallygate.gateway.worker.queue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.text.ErrorText;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * Detects a handler that permanently rejects every task, as after a bad release, before it fails thousands of them.
 * Thread-safe.
 */
public final class BadHandlerDetector {
    private final Map<HandlerVersion, Integer> consecutive = new HashMap<>();
    private final Map<HandlerVersion, Detection> toPause = new HashMap<>();
    private final Set<HandlerVersion> reported = new HashSet<>();

    /** One version of a route's handler. */
    public record HandlerVersion(String route, String version) {
        static HandlerVersion of(WorkRoute route) {
            return new HandlerVersion(route.name(), route.version());
        }
    }

    /** A handler that reached the limit of consecutive permanent failures. */
    public record Detection(HandlerVersion handler, int consecutive, Sentence error) {}

    /** @return true if the handler must be paused; once per series of failures */
    public synchronized boolean recordOutcome(WorkRoute route, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Permanent(Sentence error) -> recordPermanentFailure(route, error);
            case Outcome.Done _ -> {
                if (!consecutive.isEmpty()) {
                    reset(route.name());
                }
                yield false;
            }
            case Outcome.Park _, Outcome.Retry _, Outcome.Unknown _, Outcome.Misconfigured _ -> false;
        };
    }

    private boolean recordPermanentFailure(WorkRoute route, Sentence error) {
        int limit = route.rules().poison();
        HandlerVersion handler = HandlerVersion.of(route);
        int count = consecutive.merge(handler, 1, Integer::sum);
        if (limit == 0 || count < limit || !reported.add(handler)) {
            return false;
        }
        toPause.put(handler, new Detection(handler, count, ErrorText.of(error)));
        return true;
    }

    /** Detections whose pause is not yet stored. */
    public synchronized List<Detection> toPause() {
        return List.copyOf(toPause.values());
    }

    public synchronized void markPaused(HandlerVersion handler) {
        toPause.remove(handler);
    }

    /** Resets a route after a success, a resume or its removal. */
    public synchronized void reset(String route) {
        consecutive.keySet().removeIf(handler -> handler.route().equals(route));
        reported.removeIf(handler -> handler.route().equals(route));
        toPause.keySet().removeIf(handler -> handler.route().equals(route));
    }
}
