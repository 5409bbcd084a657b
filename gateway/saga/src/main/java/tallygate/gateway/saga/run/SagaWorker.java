package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.saga.Reply;
import tallygate.callback.saga.StepResults;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.runtime.BackgroundJob;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.monitor.StepTimeouts;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.task.Lease;
import tallygate.gateway.trace.Spans;

/**
 * Claims due sagas, executes them on virtual threads and releases them when they must wait. Each executing saga takes
 * one of {@code concurrency} <i>slots</i>. The worker also starts new sagas, and stores the step results that
 * participants send through a broker.
 */
public final class SagaWorker implements AutoCloseable, StepResults {
    private static final Logger log = LoggerFactory.getLogger(SagaWorker.class);
    private static final int CLAIM_MAX = 100;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    /** Waiting this long for a slot is cheaper than storing a saga without a lease and claiming it later. */
    private static final Duration START_WAIT = Duration.ofMillis(200);

    private final SagaStore store;
    private final Consumer<Alert> alerts;
    private final SagaMetrics metrics;
    private final LongSupplier nanos;
    private final long owner;
    private final Duration lease;
    private final int crashesMax;
    private final int concurrency;
    private final ParticipantInvoker invoker;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore slots;

    /** The share of the slots that new sagas may take, so that a flood of them leaves room for those that are due. */
    private final Semaphore startSlots;

    private final ParticipantUsage inUse = new ParticipantUsage();
    private final ParticipantShares shares;
    private final StepTimeouts timeouts;
    private final Set<SagaId> running = ConcurrentHashMap.newKeySet();
    private final BackgroundJob poller;
    private volatile SagaCatalog catalog;
    private volatile boolean isStopped;
    private volatile boolean isSuspended;
    /** Sagas may be due for which there was no capacity. */
    private volatile boolean hasBacklog;

    public SagaWorker(
            SagaStore store,
            Consumer<Alert> alerts,
            SagaMetrics metrics,
            LongSupplier nanos,
            long owner,
            Duration lease,
            int crashesMax,
            int concurrency,
            Spans spans,
            SagaCatalog catalog,
            StepTimeouts timeouts,
            JobScheduler jobs) {
        this.store = store;
        this.alerts = alerts;
        this.metrics = metrics;
        this.nanos = nanos;
        this.owner = owner;
        this.lease = lease;
        this.crashesMax = crashesMax;
        this.concurrency = concurrency;
        this.catalog = catalog;
        this.timeouts = timeouts;
        inUse.setConfigured(catalog);
        catalog.known().forEach(kind -> metrics.register(kind.type()));
        this.invoker = new ParticipantInvoker(timeouts, metrics, nanos, new StepSpans(spans, nanos));
        this.slots = new Semaphore(concurrency);
        this.startSlots = new Semaphore(concurrency - concurrency / 4, true);
        this.shares = new ParticipantShares(concurrency, nanos, this::wake);
        this.poller = jobs.define("saga-claimer", POLL_INTERVAL, this::claim);
    }

    public void start() {
        store.onDue(this::wake);
        poller.start();
    }

    /** Replaces the catalog. Running sagas keep their participants, which are closed afterwards. */
    public void catalog(SagaCatalog next) {
        catalog = next;
        inUse.setConfigured(next);
        next.known().forEach(kind -> metrics.register(kind.type()));
        wake();
    }

    public SagaCatalog catalog() {
        return catalog;
    }

    /** While suspended, nothing is claimed and new sagas are left to other nodes. Running sagas continue. */
    public void setSuspended(boolean suspended) {
        isSuspended = suspended;
        wake();
    }

    /** Polls for due sagas now. */
    public void wake() {
        poller.wake();
    }

    /**
     * Stores a saga, and executes it at once if this node has capacity.
     *
     * @param task completed in the same transaction
     * @throws StoreException if the saga may not be stored; retrying is safe
     */
    public StartResult begin(NewSaga saga, Optional<Lease> task) {
        boolean hasSlot = !isStopped && !isSuspended && takeStartSlot();
        long before = nanos.getAsLong();
        Optional<NewSaga.Holder> holder = hasSlot ? Optional.of(new NewSaga.Holder(owner, lease)) : Optional.empty();
        StartResult started = null;
        try {
            started = store.start(saga.heldBy(holder), task);
        } finally {
            if (hasSlot && !(started instanceof StartResult.Fresh)) {
                releaseStartSlot();
            }
        }
        if (started instanceof StartResult.Fresh(SagaSnapshot fresh)) {
            metrics.started(saga.kind().type());
            if (hasSlot) {
                threads.execute(() -> execute(fresh, before, this::releaseStartSlot));
            } else {
                markBacklog();
            }
        }
        return started;
    }

    private boolean takeStartSlot() {
        if (!awaitPermit(startSlots)) {
            return false;
        }
        if (awaitPermit(slots)) {
            return true;
        }
        startSlots.release();
        return false;
    }

    private static boolean awaitPermit(Semaphore permits) {
        try {
            return permits.tryAcquire(START_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void releaseStartSlot() {
        slots.release();
        startSlots.release();
    }

    /** Call after the commit, so that a claim that missed the saga cannot clear the flag. */
    private void markBacklog() {
        hasBacklog = true;
        if (slots.availablePermits() > 0) {
            wake();
        }
    }

    @Override
    public Taken take(String requestId, int sequence, Reply result) {
        SagaStore.DeliveryResult delivered;
        try {
            delivered = store.deliver(requestId, sequence, result);
        } catch (StoreException e) {
            log.warn("request={} kind={} could not store the step result; requesting redelivery", requestId, e.kind());
            return Taken.AGAIN_LATER;
        }
        return switch (delivered) {
            case SagaStore.DeliveryResult.Stored taken -> {
                wake();
                if (!(result instanceof Reply.Unknown)) {
                    recordLatency(requestId, taken);
                }
                yield Taken.APPLIED;
            }
            case SagaStore.DeliveryResult.AlreadySettled _, SagaStore.DeliveryResult.Unknown _ -> Taken.NOT_OURS;
        };
    }

    /** Only first attempts are measured: after a retry, the result may belong to any send. */
    private void recordLatency(String requestId, SagaStore.DeliveryResult.Stored taken) {
        SagaDefinition definition = catalog.definitions().get(taken.kind());
        if (definition != null && taken.tries() == 1) {
            Direction direction = requestId.contains(":c:") ? Direction.COMPENSATION : Direction.FORWARD;
            timeouts.recordLatency(definition.name(), definition.step(taken.seq()), direction, taken.waited());
        }
    }

    private void claim() {
        int limit = Math.min(CLAIM_MAX, slots.availablePermits());
        Set<NewSaga.Kind> known = catalog.known();
        hasBacklog = limit == 0;
        if (isSuspended || limit == 0 || known.isEmpty() || !slots.tryAcquire(limit)) {
            return;
        }
        int used = 0;
        List<Long> ready = shares.takeReady(limit);
        try {
            if (!ready.isEmpty()) {
                store.makeDue(ready);
            }
            long before = nanos.getAsLong();
            for (SagaSnapshot saga : store.claim(known, limit, owner, lease)) {
                used++;
                threads.execute(() -> execute(saga, before, slots::release));
            }
        } finally {
            if (used == limit) {
                hasBacklog = true;
            }
            slots.release(limit - used);
        }
        if (used > 0 || !ready.isEmpty()) {
            // More may be due by now. This also ends the rest of the jobs that follow up on these sagas.
            wake();
        }
    }

    /** The caller has acquired a slot. */
    private void execute(SagaSnapshot saga, long heldSince, Runnable releaseSlot) {
        SagaCatalog now = catalog;
        SagaDefinition definition = now.definitions().get(new NewSaga.Kind(saga.type(), saga.version()));
        if (definition == null) {
            log.error(
                    "saga={} type={} version={} is not known here, left to another node",
                    saga.id(),
                    saga.type(),
                    saga.version());
            releaseSlot.run();
            return;
        }
        // An execution that is still here is waiting for the database, and has not crashed.
        boolean isStillRunning = !running.add(saga.id());
        inUse.acquire(now);
        var run = new Run(definition, now, releaseSlot);
        run.proceed(new SagaExecution(
                new SagaExecutionState(
                                definition,
                                saga,
                                now.lease(definition, lease),
                                isStillRunning ? Integer.MAX_VALUE : crashesMax,
                                now::reportsProgress)
                        .withPauses(late -> now.payments()
                                .map(payments -> payments.pausedTime(definition, late))
                                .orElse(Duration.ZERO)),
                new MeteredSagaStore(store, alerts, metrics, definition.name(), saga.bizId()),
                run,
                nanos,
                heldSince,
                lease));
    }

    /** Serialises the replies of one execution. */
    private final class Run implements SagaExecution.Sender {
        private final SagaDefinition definition;
        private final SagaCatalog runCatalog;
        private final Runnable releaseSlot;
        private final ParticipantShares.Slot slot = shares.new Slot();
        private boolean isEnded;

        Run(SagaDefinition definition, SagaCatalog runCatalog, Runnable releaseSlot) {
            this.releaseSlot = releaseSlot;
            this.definition = definition;
            this.runCatalog = runCatalog;
        }

        private synchronized void proceed(SagaExecution execution) {
            if (isEnded) {
                return;
            }
            SagaExecution.Next next;
            try {
                next = execution.proceed();
            } catch (RuntimeException | Error e) {
                log.error(
                        "saga={} execution failed; it resumes after the lease expires",
                        execution.saga().id(),
                        e);
                next = SagaExecution.Next.FINISHED;
            }
            switch (next) {
                case AWAIT -> {}
                case RETRY ->
                    CompletableFuture.delayedExecutor(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS, threads)
                            .execute(() -> proceed(execution));
                case FINISHED -> {
                    isEnded = true;
                    running.remove(execution.saga().id());
                    inUse.release(runCatalog);
                    slot.release(execution.saga().lease().row());
                    releaseSlot.run();
                    // A released saga may be due again already.
                    if (hasBacklog || !execution.saga().status().isEnded()) {
                        wake();
                    }
                }
            }
        }

        /** The only participant need not leave room for others. */
        @Override
        public Optional<Duration> reserve(List<PlannedCall> calls, boolean mayWait) {
            return slot.reserve(calls, mayWait && runCatalog.participants().size() > 1);
        }

        @Override
        public void send(PlannedCall call, SagaExecution execution) {
            SagaSnapshot saga = execution.saga();
            slot.onSend(call);
            threads.execute(() -> {
                ParticipantInvoker.Result result = call.step().awaitsPayment()
                        ? new ParticipantInvoker.Result(
                                runCatalog.payments().orElseThrow().check(definition, saga, call.step()), Duration.ZERO)
                        : invoker.call(definition, runCatalog, saga, call);
                Reply reply = result.reply().mapError(error -> store.encryptReason(saga.id(), error));
                synchronized (this) {
                    slot.onReply(call, reply);
                    execution.onReply(call, reply, result.took());
                    proceed(execution);
                }
            });
        }
    }

    /** The number of sagas executing on this node. */
    public int running() {
        return running.size();
    }

    /** Like {@link #running}, but includes sagas whose thread has not started yet. */
    public int slotsInUse() {
        return concurrency - slots.availablePermits();
    }

    /** Stops claiming and waits for running sagas. Other nodes take over the rest when their leases expire. */
    public void drain(Duration wait) throws InterruptedException {
        isStopped = true;
        poller.stop();
        if (!slots.tryAcquire(concurrency, wait.toMillis(), TimeUnit.MILLISECONDS)) {
            log.info("sagas={} still running after the drain; other nodes will resume them", running.size());
        }
        close();
    }

    @Override
    public void close() {
        isStopped = true;
        poller.cancel();
        threads.shutdownNow();
        inUse.closeAll();
    }
}
