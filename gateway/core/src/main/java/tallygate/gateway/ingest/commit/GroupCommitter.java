package tallygate.gateway.ingest.commit;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;

/**
 * Commits queued events in batches and handles each way a commit can fail. A step makes at most one store call and
 * never blocks otherwise, so that a simulation can interleave several committers.
 *
 * <p>There is no batching timer. The next commit starts when the previous one returns and holds whatever arrived
 * meanwhile: one row when idle, hundreds under load.
 */
public final class GroupCommitter {
    /** Nothing to do until something arrives. */
    static final long IDLE = InDoubtInserts.NEVER;

    private static final Logger log = LoggerFactory.getLogger(GroupCommitter.class);
    private static final long INITIAL_BACKOFF = Duration.ofMillis(1).toNanos();
    private static final long MAX_BACKOFF = Duration.ofMillis(100).toNanos();
    private static final long NOT_BUSY = Long.MIN_VALUE;

    private final IntakeStore store;
    private final DedupCache cache;
    private final StoreBreaker breaker;
    private final Supplier<Optional<NodeIdentity>> identity;
    private final IngestMetrics metrics;
    private final LongSupplier nanos;
    private final RandomGenerator random;
    private final IngestLimits limits;
    private final IntakeQueue queue;
    private final QueueBound bound;
    private final BatchBuilder batchBuilder;
    private final PostCommitHandler postCommit;
    private final InDoubtInsertReleaser inDoubt;
    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private final FastestCommit fastestCommit = new FastestCommit();
    private int consecutiveUnknown;

    /** When the first store call since the last success was sent; read by event loops. */
    private volatile long busySince = NOT_BUSY;

    public GroupCommitter(
            IntakeStore store,
            HandOver handOver,
            DedupCache cache,
            StoreBreaker breaker,
            Supplier<Optional<NodeIdentity>> identity,
            IngestMetrics metrics,
            InstantSource clock,
            LongSupplier nanos,
            RandomGenerator random,
            DuplicateCounter duplicateCounter,
            IngestLimits limits) {
        this.store = store;
        this.cache = cache;
        this.breaker = breaker;
        this.identity = identity;
        this.metrics = metrics;
        this.nanos = nanos;
        this.random = random;
        this.limits = limits;
        queue = new IntakeQueue(limits.queueRows(), limits.queueBytes());
        bound = new QueueBound(limits.batchRows(), limits.queueRows());
        batchBuilder = new BatchBuilder(limits, handOver, store::preferredBatchSize);
        postCommit = new PostCommitHandler(handOver, cache, clock, nanos, duplicateCounter, queue);
        inDoubt = new InDoubtInsertReleaser(store, breaker, metrics, nanos, new InDoubtInserts(limits.lease()));
    }

    /**
     * Called by event loops.
     *
     * @return why the event is shed; empty if it was queued and will be completed
     */
    Optional<ShedReason> offer(PendingEvent pending, long now) {
        if (identity.get().isEmpty()) {
            return Optional.of(ShedReason.DATABASE);
        }
        // A new event would have to wait for the current call and then for its own.
        if (busyFor(now) > limits.responseTimeout().toNanos() / 2) {
            return Optional.of(ShedReason.STALLED);
        }
        if (!breaker.admits(now)) {
            return Optional.of(ShedReason.DATABASE);
        }
        return queue.offer(pending) ? Optional.empty() : Optional.of(ShedReason.QUEUE_FULL);
    }

    /**
     * @return nanoseconds until the next step has something to do, 0 for at once, {@link #IDLE} for when a row arrives
     */
    public long step() {
        long now = nanos.getAsLong();
        if (batches.isEmpty()) {
            long lateIn = inDoubt.dueIn(now);
            if (lateIn == 0 && resolveInDoubtInserts(now)) {
                return 0;
            }
            buildBatch(now);
            if (batches.isEmpty()) {
                busySince = NOT_BUSY;
                return Math.max(1, lateIn);
            }
        }
        Batch batch = batches.getFirst();
        shedExpired(batch, now);
        if (batch.rows().isEmpty()) {
            batches.removeFirst();
            busySince = NOT_BUSY;
            return 0;
        }
        long wait = batch.notBefore() - now;
        if (wait > 0) {
            return wait;
        }
        commit(batch, now);
        return 0;
    }

    /** Sends a retry response to every waiting request. */
    void shedAll(ShedReason why) {
        for (Batch batch : batches) {
            ShedReason reason = batch.isInDoubt() ? ShedReason.UNKNOWN_COMMIT : why;
            for (BatchRow batchRow : batch.rows()) {
                batchRow.waiting().forEach(pending -> postCommit.shed(pending, reason));
                discard(batch, batchRow);
            }
        }
        batches.clear();
        queue.drainTo(batchBuilder.ready());
        batchBuilder.ready().forEach(pending -> postCommit.shed(pending, why));
        batchBuilder.ready().clear();
        busySince = NOT_BUSY;
    }

    /** True while there is no batch and no queued event. */
    boolean isIdle() {
        return batches.isEmpty() && queue.isEmpty();
    }

    /** True while a batch waits for its next attempt. New events queue behind it. */
    boolean isBackingOff() {
        return !batches.isEmpty();
    }

    /** What the round trip and the disk sync alone take, in nanoseconds. */
    long fastestCommit() {
        return fastestCommit.nanos();
    }

    IntakeQueue queue() {
        return queue;
    }

    /** How long it has been since the first store call after the last success, in nanoseconds; 0 when there is none. */
    long busyFor(long now) {
        long since = busySince;
        return since == NOT_BUSY ? 0 : now - since;
    }

    private void buildBatch(long now) {
        queue.drainTo(batchBuilder.ready());
        queue.bound(bound.rows(batchBuilder.ready().size(), now));
        if (batchBuilder.ready().isEmpty()) {
            return;
        }
        Optional<NodeIdentity> node = identity.get();
        if (node.isEmpty()) {
            shedAll(ShedReason.DATABASE);
            return;
        }
        batches.addLast(new Batch(batchBuilder.next(node.get()), node.get().owner(), now));
    }

    private boolean resolveInDoubtInserts(long now) {
        busySince = now;
        boolean queried = inDoubt.resolve(now);
        busySince = NOT_BUSY;
        return queried;
    }

    private void shedExpired(Batch batch, long now) {
        ShedReason why = batch.isInDoubt() ? ShedReason.UNKNOWN_COMMIT : ShedReason.DEADLINE;
        batch.rows().removeIf(batchRow -> {
            batchRow.removeExpired(now).forEach(pending -> postCommit.shed(pending, why));
            if (!batchRow.waiting().isEmpty()) {
                return false;
            }
            discard(batch, batchRow);
            return true;
        });
    }

    private void commit(Batch batch, long now) {
        if (busySince == NOT_BUSY) {
            busySince = now;
        }
        int generation = cache.generation();
        batch.recordAttempt(now);
        List<Insertion> committed;
        try {
            committed = insert(batch);
        } catch (StoreException e) {
            handleStoreFailure(batch, e);
            return;
        } catch (RuntimeException e) {
            handleUnexpectedError(batch, e);
            return;
        }
        batches.removeFirst();
        busySince = NOT_BUSY;
        consecutiveUnknown = 0;
        breaker.succeeded();
        bound.committed(committed.size());
        long took = nanos.getAsLong() - now;
        fastestCommit.record(committed.size(), took);
        metrics.committed(committed, took);
        postCommit.committed(batch, committed, generation);
    }

    private List<Insertion> insert(Batch batch) {
        List<Insertion> committed = batch.isForQuarantine()
                ? List.of(store.quarantine(batch.rows().getFirst().task, batch.quarantineReason()))
                : store.insert(batch.tasks(), batch.owner(), limits.lease());
        if (committed.size() != batch.rows().size()) {
            throw new IllegalStateException(
                    committed.size() + " results for " + batch.rows().size() + " rows");
        }
        return committed;
    }

    private void handleStoreFailure(Batch batch, StoreException e) {
        long now = nanos.getAsLong();
        breaker.recordError(e.sentence());
        switch (e.kind()) {
            case TRANSIENT -> {
                metrics.insertRetries().increment();
                batch.retryAt(now + backoffNanos(batch));
            }
            case UNKNOWN -> {
                metrics.unknownCommits().increment();
                consecutiveUnknown++;
                // One broken connection is not an outage. A second failure, on a new connection, opens the breaker.
                if (consecutiveUnknown > 1) {
                    breaker.failed(now, why(e));
                }
                batch.markInDoubt();
                batch.retryAt(now + backoffNanos(batch) + (consecutiveUnknown > 1 ? MAX_BACKOFF : 0));
            }
            case UNAVAILABLE -> {
                breaker.failed(now, why(e));
                shedAll(ShedReason.DATABASE);
            }
            case REFUSED -> isolateRejectedRow(batch, why(e));
        }
    }

    /**
     * Handles an undeclared exception, which may be caused by one row and may have followed the commit. Bisects the
     * batch, and sheds a failing single row at once so that it does not block the queue.
     */
    private void handleUnexpectedError(Batch batch, RuntimeException e) {
        breaker.recordError(Sentence.of("outcome.database.bug"));
        if (!batch.isInDoubt()) {
            log.error(
                    "rows={} unexpected store error; splitting the batch. Please report this bug",
                    batch.rows().size(),
                    e);
        }
        batch.markInDoubt();
        if (batch.rows().size() > 1) {
            split(batch);
        } else {
            shedBatch(batch, ShedReason.FAULT);
        }
    }

    private void isolateRejectedRow(Batch batch, String why) {
        if (batch.rows().size() > 1) {
            split(batch);
            return;
        }
        if (!batch.isForQuarantine()) {
            batches.removeFirst();
            batches.addFirst(batch.forQuarantine(why));
            return;
        }
        log.error(
                "endpoint={} the database rejects a row even in quarantined form; not acknowledged: {}",
                batch.rows().getFirst().task.endpoint(),
                why);
        shedBatch(batch, ShedReason.ROW_REFUSED);
    }

    private void shedBatch(Batch batch, ShedReason why) {
        batches.removeFirst();
        busySince = NOT_BUSY;
        for (BatchRow batchRow : batch.rows()) {
            batchRow.waiting().forEach(pending -> postCommit.shed(pending, why));
            discard(batch, batchRow);
        }
    }

    private void split(Batch batch) {
        batches.removeFirst();
        batch.halves().reversed().forEach(batches::addFirst);
    }

    /** Drops a row that no request waits for. If it may have committed, it is tracked as in doubt. */
    private void discard(Batch batch, BatchRow batchRow) {
        postCommit.release(batchRow);
        if (batch.isInDoubt()) {
            inDoubt.track(batch, batchRow);
        }
    }

    private static String why(StoreException e) {
        return Objects.requireNonNullElse(e.getMessage(), "no message");
    }

    private long backoffNanos(Batch batch) {
        long ceiling = Math.min(MAX_BACKOFF, INITIAL_BACKOFF << Math.min(batch.attempts(), 20));
        return 1 + random.nextLong(ceiling);
    }
}
