package tallygate.gateway.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.config.LocalHandlerConfig;

/**
 * Runs a route's calls on platform threads. The operating system preempts those, whereas user code that spins on
 * virtual threads would stop every other route. A call keeps its slot until its thread returns, also after its timeout.
 */
final class LocalHandler implements NonBlockingHandler {
    private static final Logger log = LoggerFactory.getLogger(LocalHandler.class);
    /** Keeps the retries of one delivery that always hangs from taking every slot. */
    private static final int STUCK_PER_DELIVERY_MAX = 2;
    /** How long an interrupted call may take to return before it is reported. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(5);

    private final String route;
    private final LocalHandlerConfig config;
    private final int concurrency;
    private final LongSupplier nanos;
    private final HandlerInstance instance;
    private final Semaphore slots;
    private final ExecutorService threads;
    private final Set<HandlerCall> calls = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Outcome> opened = new CompletableFuture<>();
    /** Each configuration that uses the handler closes it once. */
    private final AtomicInteger users = new AtomicInteger(1);

    LocalHandler(
            String route, LocalHandlerConfig config, Optional<String> formerName, int concurrency, LongSupplier nanos) {
        this.route = route;
        this.config = config;
        this.concurrency = concurrency;
        this.nanos = nanos;
        this.instance = new HandlerInstance(route, config, formerName);
        this.slots = new Semaphore(concurrency, true);
        this.threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("handler-" + route + "-", 1).factory());
    }

    String route() {
        return route;
    }

    void setHasNeighbours(boolean hasNeighbours) {
        instance.setHasNeighbours(hasNeighbours);
    }

    /** Opens the user's object in the background. If that fails, each delivery tries again. */
    void open() {
        slots.acquireUninterruptibly();
        start("", _ -> {}, instance::open).outcome().thenAccept(outcome -> {
            opened.complete(outcome);
            switch (outcome) {
                case Outcome.Misconfigured(Sentence error) ->
                    log.error("route={} {}; each delivery tries again", route, error);
                case Outcome.Retry(Sentence error, var _) ->
                    log.warn("route={} {}; each delivery tries again", route, error);
                default -> log.info("route={} class={} the handler is open", route, config.className());
            }
        });
    }

    /**
     * Why the user's object cannot be opened; empty if it is open, takes longer than this, or waits for its database.
     */
    Optional<String> awaitOpenFailure(Duration wait) {
        return opened.thenApply(outcome -> outcome instanceof Outcome.Misconfigured(Sentence error)
                        ? Optional.of(error.english())
                        : Optional.<String>empty())
                .completeOnTimeout(Optional.empty(), wait.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Keeps the handler for a reloaded configuration, unless that changes it. */
    boolean retainFor(String otherRoute, LocalHandlerConfig otherConfig, int otherConcurrency) {
        return route.equals(otherRoute)
                && config.equals(otherConfig)
                && concurrency == otherConcurrency
                && users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    @Override
    public CompletionStage<Optional<Outcome>> tryHandle(
            Delivery delivery, CompletionStage<?> cancelled, Consumer<FailedCall> onFailedCall) {
        if (delivery.attempt() > 1 || slots.hasQueuedThreads() || !slots.tryAcquire()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        HandlerCall call = start(delivery.idempotencyKey(), onFailedCall, one -> instance.deliver(delivery, one));
        // The worker cancels under its lock, and an outcome calls back into the worker.
        cancelled.thenRunAsync(() -> cancel(call), Thread::startVirtualThread);
        return call.outcome().thenApply(Optional::of);
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        String key = delivery.idempotencyKey();
        List<HandlerCall> stuck =
                calls.stream().filter(HandlerCall::isAbandoned).toList();
        if (stuck.stream().filter(call -> call.key().equals(key)).count() >= STUCK_PER_DELIVERY_MAX) {
            return new Outcome.Retry(Sentence.of("outcome.still-running"), Optional.empty());
        }
        if (!slots.tryAcquire(
                stuck.size() >= concurrency ? 1_000 : config.timeout().toMillis(), TimeUnit.MILLISECONDS)) {
            return new Outcome.Retry(Sentence.of("outcome.no-slot"), Optional.empty());
        }
        HandlerCall call = start(key, FailedCall.LISTENER.orElse(_ -> {}), one -> instance.deliver(delivery, one));
        try {
            return call.outcome().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            cancel(call);
        }
    }

    private static void cancel(HandlerCall call) {
        call.abandon(Sentence.of("outcome.interrupted"));
    }

    /** The caller has taken a slot. */
    private HandlerCall start(String key, Consumer<FailedCall> onFailedCall, Function<HandlerCall, Outcome> work) {
        long started = nanos.getAsLong();
        var call = new HandlerCall(
                key,
                started,
                failure -> onFailedCall.accept(
                        new FailureText(config).details(failure, Duration.ofNanos(nanos.getAsLong() - started))));
        calls.add(call);
        try {
            threads.execute(() -> {
                Outcome outcome = new Outcome.Unknown(Sentence.of("outcome.indescribable"));
                try {
                    outcome = work.apply(call);
                } finally {
                    end(call, outcome);
                }
            });
        } catch (RuntimeException | Error e) {
            end(
                    call,
                    new Outcome.Retry(
                            Sentence.of("outcome.no-thread", e.getClass().getName()), Optional.empty()));
        }
        return call;
    }

    private void end(HandlerCall call, Outcome outcome) {
        boolean isAwaited = call.leave();
        calls.remove(call);
        slots.release();
        if (isAwaited) {
            call.outcome().complete(outcome);
        }
    }

    /**
     * Abandons the calls that are past their timeout.
     *
     * @return where each call is that has ignored its interrupt
     */
    List<String> abandonOverdue() {
        long now = nanos.getAsLong();
        List<String> stuck = new ArrayList<>();
        for (HandlerCall call : calls) {
            Duration overdue = call.age(now).minus(config.timeout());
            if (overdue.isPositive() && !call.isAbandoned()) {
                call.abandon(Sentence.of("outcome.handler-timeout.quote", config.timeout(), place(call)));
            } else if (overdue.compareTo(STUCK_AFTER) > 0) {
                stuck.add(place(call));
            }
        }
        return stuck;
    }

    private String place(HandlerCall call) {
        return new HandlerClass(config.className())
                .ownFrame(call.stack())
                .map(Object::toString)
                .orElse(config.className());
    }

    /** Whether the user's object is being opened ahead of its first delivery. */
    boolean isOpening() {
        return calls.stream().anyMatch(call -> call.key().isEmpty() && !call.isAbandoned());
    }

    /** Does not wait for the user's code, since the caller also renews the leases of all routes. */
    @Override
    public void close() {
        if (users.decrementAndGet() == 0) {
            threads.execute(instance::close);
            threads.shutdown();
        }
    }

    /** Whether it is closed, and all its threads have returned. */
    boolean hasEnded(Duration wait) throws InterruptedException {
        return threads.awaitTermination(wait.toNanos(), TimeUnit.NANOSECONDS);
    }
}
