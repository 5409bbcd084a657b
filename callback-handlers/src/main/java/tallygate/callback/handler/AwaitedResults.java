package tallygate.callback.handler;

import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;

/**
 * Passes consumer results to waiting attempts, and late ones to the store. Results without a valid token are dropped.
 */
final class AwaitedResults {
    private static final Logger log = LoggerFactory.getLogger(AwaitedResults.class);

    private final Map<Long, PendingResult> waiting = new ConcurrentHashMap<>();
    private final LateResults late;
    private final ResultTokens tokens;
    private final LongSupplier nanos;
    private final AtomicLong lastMessageNanos;
    private final AtomicLong unreadable = new AtomicLong();

    AwaitedResults(HandlerTools tools) {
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

        private PendingResult(long taskId, int leaseEpoch) {
            this.taskId = taskId;
            this.leaseEpoch = leaseEpoch;
        }

        /** The consumer's result, or Unknown if none arrives in time. */
        Outcome orUnknown(Duration wait, Duration limit) throws InterruptedException {
            try {
                return result.get(wait.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                return new Outcome.Unknown(
                        "published, but the consumer has reported no result; republishing in " + limit.toSeconds()
                                + " s unless one arrives",
                        limit);
            } catch (ExecutionException e) {
                throw new IllegalStateException("a result must not complete exceptionally", e);
            }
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
        }
    }

    /** Call before publishing, because the result may arrive before the broker's confirm. */
    PendingResult await(Delivery delivery) {
        var awaited = new PendingResult(delivery.taskId(), delivery.handOut());
        waiting.put(delivery.taskId(), awaited);
        return awaited;
    }

    /** @return false when the message must be delivered again later */
    boolean accept(byte[] message) {
        lastMessageNanos.set(nanos.getAsLong());
        return switch (ConsumerResult.of(message)) {
            case ConsumerResult.Heartbeat _ -> true;
            case ConsumerResult.Unreadable(String why) -> {
                unreadable.incrementAndGet();
                log.warn("Dropped a result message that {}; its task will be retried", why);
                yield true;
            }
            case ConsumerResult.Ended ended -> acceptVerified(ended);
        };
    }

    private boolean acceptVerified(ConsumerResult.Ended ended) {
        return switch (tokens.check(ResultTokens.task(ended.taskId()), ended.token())) {
            case ResultTokens.Checked.Genuine(int leaseEpoch) -> settle(ended.taskId(), leaseEpoch, ended.outcome());
            case ResultTokens.Checked.Refused(ResultTokens.Why why) -> {
                logDropped(ended.taskId(), why);
                yield true;
            }
            case ResultTokens.Checked.NotNow _ -> false;
        };
    }

    private boolean settle(long taskId, int leaseEpoch, Outcome outcome) {
        PendingResult waiter = waiting.get(taskId);
        if (waiter != null && waiter.leaseEpoch == leaseEpoch && waiter.result.complete(outcome)) {
            return true;
        }
        return switch (late.settle(taskId, OptionalInt.of(leaseEpoch), outcome)) {
            case APPLIED -> {
                log.info("task={} applied a late consumer result", taskId);
                yield true;
            }
            case NOT_OURS -> {
                log.info("task={} dropped a consumer result because the task had already ended", taskId);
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
