package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.runtime.NextRun;

/**
 * Carries out key revocations. One node at a time marks the suspects. Every node gives back the endpoint's tasks that
 * it has leased and not started, because only a claim sees the mark.
 */
final class RevocationJob {
    static final Duration INTERVAL = Duration.ofMillis(500);

    private static final int BATCH_SIZE = 500;

    private final RevocationStore store;
    private final Consumer<Set<String>> releaseQueued;
    private Set<String> wereRunning = Set.of();

    /** @param releaseQueued gives back this node's queued tasks of these endpoints */
    RevocationJob(RevocationStore store, Consumer<Set<String>> releaseQueued) {
        this.store = store;
        this.releaseQueued = releaseQueued;
    }

    NextRun run() {
        Set<String> running = store.runningEndpoints();
        boolean hasWorked = !running.isEmpty() && store.step(BATCH_SIZE);
        // Another node may have marked the last tasks and ended the revocation since the previous run.
        Set<String> endpoints = new HashSet<>(wereRunning);
        endpoints.addAll(running);
        wereRunning = running;
        if (!endpoints.isEmpty()) {
            releaseQueued.accept(endpoints);
        }
        return NextRun.after(hasWorked ? INTERVAL.dividedBy(4) : INTERVAL);
    }
}
