package tallygate.gateway.worker.dispatch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.handler.Handler;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.InFlightTasks;

/** Closes the handlers that a reload replaced or removed, once no in-flight task uses them. */
public final class RetiredHandlers {
    private static final Logger log = LoggerFactory.getLogger(RetiredHandlers.class);

    private final InFlightTasks inFlightTasks;
    private final List<Handler> retired = new ArrayList<>();
    private List<Handler> current = List.of();

    public RetiredHandlers(InFlightTasks inFlightTasks) {
        this.inFlightTasks = inFlightTasks;
    }

    public synchronized void replaceBy(Collection<WorkRoute> routes) {
        retired.addAll(current);
        current = routes.stream().map(WorkRoute::handler).toList();
        retired.removeIf(byIdentity(current)::contains);
    }

    private static Set<Handler> byIdentity(Collection<Handler> handlers) {
        Set<Handler> set = Collections.newSetFromMap(new IdentityHashMap<>());
        set.addAll(handlers);
        return set;
    }

    public synchronized void closeUnused() {
        if (retired.isEmpty()) {
            return;
        }
        Set<Handler> used = byIdentity(inFlightTasks.handlersInUse());
        retired.removeIf(handler -> !used.contains(handler) && close(handler));
    }

    /** Closes all handlers at the end of a drain, without waiting for running calls. */
    public synchronized void closeAll() {
        retired.addAll(current);
        current = List.of();
        retired.forEach(RetiredHandlers::close);
        retired.clear();
    }

    private static boolean close(Handler handler) {
        try {
            handler.close();
        } catch (RuntimeException e) {
            log.warn("handler={} failed to close: {}", handler.getClass().getSimpleName(), e.toString());
        }
        return true;
    }
}
