package tallygate.gateway.operations;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import tallygate.gateway.runtime.NextRun;

/**
 * Stops the deliveries that arrived under a signing key which has leaked, since they may be forged.
 *
 * <p>After an operator has revoked the key, those tasks are marked as <em>suspects</em>, and a claim holds a suspect
 * instead of running it. The unfinished tasks are marked first, because they are about to go out. The history follows in
 * batches, on one node at a time. A task that a node has leased already passes no claim, so every node gives its queued
 * tasks of that endpoint back.
 */
public final class RevocationJob {
    public static final Duration INTERVAL = Duration.ofMillis(500);

    private static final int BATCH_SIZE = 500;

    /** How often the unfinished tasks are marked again, for webhooks that were in flight and deliveries that are resent. */
    private static final Duration UNFINISHED_INTERVAL = Duration.ofSeconds(4);

    private final RevocationStore store;
    private final Consumer<Set<String>> releaseQueued;
    private final LongSupplier nanos;
    private Set<String> lastEndpoints = Set.of();
    private long unfinishedMarkedAt;

    /** @param releaseQueued gives back this node's queued tasks of these endpoints */
    public RevocationJob(RevocationStore store, Consumer<Set<String>> releaseQueued, LongSupplier nanos) {
        this.nanos = nanos;
        this.store = store;
        this.releaseQueued = releaseQueued;
    }

    public NextRun run() {
        Set<String> running = store.runningEndpoints();
        boolean hasNewRevocation = !lastEndpoints.containsAll(running);
        boolean isDueAgain = nanos.getAsLong() - unfinishedMarkedAt >= UNFINISHED_INTERVAL.toNanos();
        if (hasNewRevocation || (!running.isEmpty() && isDueAgain)) {
            store.stopUnfinished();
            unfinishedMarkedAt = nanos.getAsLong();
        }
        boolean hasWorked = !running.isEmpty() && store.step(BATCH_SIZE);
        // Another node may have marked the last tasks and ended the revocation since the previous run.
        Set<String> endpoints = new HashSet<>(lastEndpoints);
        endpoints.addAll(running);
        lastEndpoints = running;
        if (!endpoints.isEmpty()) {
            releaseQueued.accept(endpoints);
        }
        return NextRun.after(hasWorked ? INTERVAL.dividedBy(4) : INTERVAL);
    }
}
