package tallygate.callback.handler;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;

/**
 * Matches the results that a broker's consumers send back with the delivery attempts that wait for them. A result for
 * which no attempt on this node waits goes to the database, through {@link LateResults}. Results without a valid token
 * are dropped. All nodes share the result queue, so waiting attempts also poll for results that another node took.
 */
final class AwaitedResults implements ResultSink {
    private static final Logger log = LoggerFactory.getLogger(AwaitedResults.class);

    private static final Duration POLL_MIN = Duration.ofMillis(3);
    private static final Duration POLL_MAX = Duration.ofMillis(250);

    /** Storing another node's results takes a commit. Under load, a pause yields fewer and larger ones. */
    private static final Duration LINGER = Duration.ofMillis(8);

    /** Smaller batches indicate light load, or a route with few slots, which a pause would throttle. */
    private static final int LINGER_BATCH_MIN = 12;

    private static final int LINGER_BATCH_MAX = 64;

    private final AtomicBoolean isPolling = new AtomicBoolean();
    private final Map<Long, PendingResult> waiting = new ConcurrentHashMap<>();
    private final LateResults late;
    private final ResultTokens tokens;
    private final LongSupplier nanos;
    private final Supplier<Optional<Sentence>> obstacle;
    private final AtomicLong lastMessageNanos;
    private final AtomicLong activity = new AtomicLong();
    private final AtomicLong unreadable = new AtomicLong();
    private volatile Duration pollDelay = POLL_MAX;

    AwaitedResults(HandlerTools tools) {
        this(tools, Optional::empty);
    }

    /** @param obstacle the error of an attempt whose result this node could not have read */
    AwaitedResults(HandlerTools tools, Supplier<Optional<Sentence>> obstacle) {
        this.obstacle = obstacle;
        this.late = tools.lateResults();
        this.tokens = tools.tokens();
        this.nanos = tools.nanos();
        this.lastMessageNanos = new AtomicLong(nanos.getAsLong());
    }

    /** An attempt that is waiting for its result. Close it when the attempt ends. */
    final class PendingResult implements AutoCloseable {
        private final long taskId;
        private final int leaseEpoch;
        private final CompletableFuture<Outcome> result = new CompletableFuture<>();
        private boolean isReturned;

        private PendingResult(long taskId, int leaseEpoch) {
            this.taskId = taskId;
            this.leaseEpoch = leaseEpoch;
        }

        /** The consumer's result, or Unknown if none arrives in time. */
        Outcome orUnknown(Duration wait, Duration limit) throws InterruptedException {
            startPolling();
            try {
                result.get(wait.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                // From here on a result goes to the store.
                Sentence silent = Sentence.of("outcome.no-result", limit.toSeconds());
                result.complete(new Outcome.Unknown(obstacle.get().orElse(silent), limit));
            } catch (ExecutionException e) {
                throw new IllegalStateException("a result must not complete exceptionally", e);
            }
            isReturned = true;
            return result.join();
        }

        /** The outcome of a message that the broker has taken. */
        Outcome afterPublishing(DoneWhen doneWhen, String note) throws InterruptedException {
            return switch (doneWhen) {
                case DoneWhen.Published _ -> new Outcome.Done(note);
                case DoneWhen.Result(Duration longest, Duration within) -> orUnknown(longest, within);
            };
        }

        @Override
        public void close() {
            waiting.remove(taskId, this);
            if (!isReturned && !result.cancel(false)) {
                // The result came although the broker's confirm did not.
                var _ = late.settle(taskId, OptionalInt.of(leaseEpoch), result.join());
            }
        }
    }

    /** Call before publishing, because the result may arrive before the broker's confirm. */
    PendingResult await(Delivery delivery) {
        var awaited = new PendingResult(delivery.taskId(), delivery.handOut());
        waiting.put(delivery.taskId(), awaited);
        return awaited;
    }

    private void startPolling() {
        if (!isPolling.get() && isPolling.compareAndSet(false, true)) {
            Thread.ofVirtual().name("result-poller").start(() -> {
                try {
                    while (!waiting.isEmpty()) {
                        poll();
                    }
                } finally {
                    isPolling.set(false);
                }
                if (!waiting.isEmpty()) {
                    startPolling();
                }
            });
        }
    }

    /**
     * Sleeps for the poll delay, then looks up the stored results of the attempts that have waited throughout it. A
     * single node with a prompt consumer therefore never queries. The delay is short only while polls do find results.
     */
    private void poll() {
        List<PendingResult> attempts = new ArrayList<>(waiting.values());
        Duration delay = pollDelay;
        LockSupport.parkNanos(delay.toNanos());
        attempts.removeIf(attempt -> attempt.result.isDone());
        Map<Long, Integer> epochs = new HashMap<>();
        attempts.forEach(attempt -> epochs.put(attempt.taskId, attempt.leaseEpoch));
        Map<Long, Outcome> settled = epochs.isEmpty() ? Map.of() : late.findSettled(epochs);
        for (PendingResult attempt : attempts) {
            Outcome outcome = settled.get(attempt.taskId);
            if (outcome != null) {
                noteActivity();
                attempt.result.complete(outcome);
            }
        }
        if (settled.isEmpty()) {
            pollDelay = Collections.min(List.of(POLL_MAX, delay.plus(delay.dividedBy(4))));
        } else {
            pollDelay = settled.size() < LINGER_BATCH_MIN ? POLL_MIN : LINGER;
        }
    }

    @Override
    public boolean isPaused() {
        return late.isPaused();
    }

    @Override
    public BitSet acceptAll(List<byte[]> messages) {
        noteActivity();
        var again = new BitSet();
        Map<Integer, LateResults.Result> unawaited = new LinkedHashMap<>();
        for (int i = 0; i < messages.size(); i++) {
            int position = i;
            again.set(i, !accept(messages.get(i), result -> unawaited.put(position, result)));
        }
        if (!unawaited.isEmpty()) {
            Iterator<LateResults.Settlement> taken =
                    late.settleAll(List.copyOf(unawaited.values())).iterator();
            unawaited.forEach((position, result) -> again.set(position, !isFinal(result.taskId(), taken.next())));
            if (unawaited.size() >= LINGER_BATCH_MIN && unawaited.size() < LINGER_BATCH_MAX) {
                LockSupport.parkNanos(LINGER.toNanos());
            }
        }
        return again;
    }

    @Override
    public boolean acceptIfAwaited(byte[] message) {
        noteActivity();
        List<LateResults.Result> unawaited = new ArrayList<>();
        return ConsumerResult.of(message) instanceof ConsumerResult.Ended ended
                && waiting.containsKey(ended.taskId())
                && acceptVerified(ended, unawaited::add)
                && unawaited.isEmpty();
    }

    /** @return false when the message must be delivered again later */
    private boolean accept(byte[] message, Consumer<LateResults.Result> unawaited) {
        return switch (ConsumerResult.of(message)) {
            case ConsumerResult.Heartbeat _ -> true;
            case ConsumerResult.Unreadable(String why) -> {
                unreadable.incrementAndGet();
                log.warn("Dropped a result message that {}; its task will be retried", why);
                yield true;
            }
            case ConsumerResult.Ended ended -> acceptVerified(ended, unawaited);
        };
    }

    private boolean acceptVerified(ConsumerResult.Ended ended, Consumer<LateResults.Result> unawaited) {
        return switch (tokens.check(ResultTokens.task(ended.taskId()), ended.token())) {
            case ResultTokens.Checked.Genuine(int leaseEpoch) -> {
                PendingResult waiter = waiting.get(ended.taskId());
                if (waiter == null || waiter.leaseEpoch != leaseEpoch || !waiter.result.complete(ended.outcome())) {
                    unawaited.accept(
                            new LateResults.Result(ended.taskId(), OptionalInt.of(leaseEpoch), ended.outcome()));
                }
                yield true;
            }
            case ResultTokens.Checked.Refused(ResultTokens.Why why) -> {
                logDropped(ended.taskId(), why);
                yield true;
            }
            case ResultTokens.Checked.NotNow _ -> false;
        };
    }

    /** True if the result's message can be acknowledged, and false if it must be delivered again. */
    private boolean isFinal(long taskId, LateResults.Settlement taken) {
        return switch (taken) {
            case APPLIED -> true;
            case NOT_OURS -> {
                log.info("task={} had already ended when a consumer result came", taskId);
                yield true;
            }
            case SUPERSEDED -> {
                var _ = tokens.refused(ResultTokens.Why.SUPERSEDED);
                logDropped(taskId, ResultTokens.Why.SUPERSEDED);
                yield true;
            }
            case AGAIN_LATER -> false;
        };
    }

    private static void logDropped(long taskId, ResultTokens.Why why) {
        String meaning = switch (why) {
            case MISSING -> "resultToken is missing; the consumer must echo it from the message";
            case FORGED -> "resultToken is invalid for this task; check who can write to the result queue";
            case SUPERSEDED -> "the task has since been leased again";
        };
        log.warn(
                "event=RESULT_REFUSED task={} reason={} dropped a result: {}; the task will be retried",
                taskId,
                why.label(),
                meaning);
    }

    /** Notes a sign that a consumer is running. */
    void noteActivity() {
        lastMessageNanos.set(nanos.getAsLong());
        activity.incrementAndGet();
    }

    long activity() {
        return activity.get();
    }

    /** For metrics. */
    Map<String, Double> readings() {
        return Map.of(
                "awaiting.result",
                (double) waiting.size(),
                "consumer.silence.seconds",
                (nanos.getAsLong() - lastMessageNanos.get()) / 1e9,
                "unreadable.results",
                (double) unreadable.get());
    }
}
