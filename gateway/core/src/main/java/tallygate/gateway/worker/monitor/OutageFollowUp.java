package tallygate.gateway.worker.monitor;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.task.store.BackoffStore;

/**
 * Sends the tasks that an outage left in backoff once their route succeeds again. Each batch is twice the last and
 * waits for a further success, so a receiver that fails again gets no more.
 */
public final class OutageFollowUp {
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Logger log = LoggerFactory.getLogger(OutageFollowUp.class);
    private static final int FIRST_BATCH = 10;
    private static final int BATCH_MAX = 500;

    private record Progress(BackoffStore.Outage outage, int batch) {}

    private final BackoffStore store;
    private final Supplier<Set<String>> routes;
    private final Map<String, Instant> seenSuccesses = new HashMap<>();
    private final Map<String, Progress> underWay = new HashMap<>();

    /** @param routes those with a receiver that responds at once; a queue's tasks may be waiting for their results */
    public OutageFollowUp(BackoffStore store, Supplier<Set<String>> routes) {
        this.store = store;
        this.routes = routes;
    }

    public void run() {
        for (String route : routes.get()) {
            Optional<Instant> success = store.lastSuccess(route);
            if (success.isPresent() && !success.get().equals(seenSuccesses.get(route))) {
                advance(route);
                seenSuccesses.put(route, success.get());
            }
        }
    }

    private void advance(String route) {
        Progress current = underWay.remove(route);
        if (current == null || !send(current)) {
            store.endedOutage(route).ifPresent(outage -> send(new Progress(outage, FIRST_BATCH)));
        }
    }

    private boolean send(Progress progress) {
        String route = progress.outage().route();
        int sent = store.followUp(progress.outage(), progress.batch());
        if (sent > 0) {
            log.info("route={} tasks={} are due early because the receiver has recovered", route, sent);
            underWay.put(route, new Progress(progress.outage(), Math.min(BATCH_MAX, 2 * progress.batch())));
        }
        return sent > 0;
    }
}
