package tallygate.gateway.saga.plan;

import java.time.Duration;
import tallygate.callback.Sentence;
import tallygate.callback.saga.QueuedStep;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.StepStatus;

/**
 * Turns a participant's reply into the next state of a saga's request: settled, or due again after a delay. It also
 * decides whether the send uses an attempt of the retry schedule. A timeout does. A 503 to a step's first send does
 * not, so the saga waits out an outage until its time limit. Has no side effects.
 */
public final class ReplyClassifier {
    private static final Duration MIN_WAIT = Duration.ofMillis(100);
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private ReplyClassifier() {}

    /** @param sagaAge the part of the saga's age that counts towards {@code timeLimit} */
    public static SagaLogEntry after(PlannedCall call, Reply reply, Duration sagaAge, Duration timeLimit) {
        SagaLogEntry entry = call.entry();
        if (call.step().awaitsPayment() && reply instanceof Reply.Accepted(String url, Duration wait)) {
            return entry.accepted(wait, url);
        }
        RetryDelays delays = call.step().rules().delays(entry.direction());
        return switch (call.kind()) {
            case SEND -> afterSend(entry, reply, delays, sagaAge, timeLimit);
            case ASK ->
                QueuedStep.isQueue(entry.statusUrl()) && reply instanceof Reply.Unknown why
                        ? overdue(entry.queried(Duration.ZERO), why, sagaAge, timeLeft(entry, sagaAge, timeLimit))
                        : afterQuery(entry.queried(Duration.ZERO), reply, delays);
        };
    }

    private static SagaLogEntry afterSend(
            SagaLogEntry entry, Reply reply, RetryDelays delays, Duration sagaAge, Duration timeLimit) {
        return switch (reply) {
            case Reply.Done(String response) -> done(entry, response);
            case Reply.Failed(Sentence reason, String response) -> failed(entry, reason, response, delays);
            case Reply.Later later when SendDelay.is(later) -> entry.parked(later.notBefore(), later.why());
            case Reply.Later later -> unavailable(entry, later, delays, sagaAge, timeLimit);
            case Reply.Unknown unknown
            when unknown.isUnavailable() -> unanswered(entry, unknown.why(), delays, sagaAge, timeLimit);
            case Reply.Unknown(Sentence error) ->
                entry.unknown(delays.beforeRetry(entry.spentAttempts(), Duration.ZERO), error);
            case Reply.Accepted(String url, Duration retryAfter) -> entry.accepted(retryAfter, url);
            case Reply.NotSeen _ ->
                entry.unknown(
                        delays.beforeRetry(entry.spentAttempts(), Duration.ZERO),
                        Sentence.of("outcome.unexpected-not-seen"));
        };
    }

    /**
     * A step that responds 202 is asked again with backoff, without spending attempts, until the time limit. A
     * compensation may only begin then, so it gets as long again. After that the retry schedule applies.
     */
    public static SagaLogEntry stillRunning(
            PlannedCall call, String statusUrl, Duration retryAfter, Duration sagaAge, Duration timeLimit) {
        SagaLogEntry entry = call.entry();
        RetryDelays delays = call.step().rules().delays(entry.direction());
        Duration left = timeLeft(entry, sagaAge, timeLimit);
        if (!left.isPositive()) {
            return entry.accepted(delays.delay(entry.spentAttempts(), retryAfter), statusUrl);
        }
        if (statusUrl.isEmpty() && call.step().operations().status().isEmpty()) {
            return entry.uncounted().accepted(backoff(sagaAge, delays.delay(1, retryAfter), left), "");
        }
        // The status queries have their own backoff. The send stays on record unless it would be the last one allowed.
        return (entry.attempts() == 1 && delays.allows(1) ? entry : entry.uncounted())
                .accepted(backoff(Duration.ZERO, retryAfter, left), statusUrl);
    }

    private static Duration timeLeft(SagaLogEntry entry, Duration sagaAge, Duration timeLimit) {
        return timeLimit
                .multipliedBy(entry.direction() == Direction.FORWARD ? 1 : 2)
                .minus(sagaAge);
    }

    /**
     * Handles a request that was published to a broker and has no result in time. While no consumer can take it, it
     * waits as long as after a 202, and uses no attempt. Otherwise it is sent again at once, if an attempt is left.
     *
     * @param entry already counts this query
     */
    private static SagaLogEntry overdue(SagaLogEntry entry, Reply.Unknown why, Duration sagaAge, Duration left) {
        if (entry.status() != StepStatus.SENT) {
            return entry; // the last send has failed, and its error says more
        }
        if (why.isUnavailable() && left.isPositive()) {
            return (entry.queries() == 1 ? entry.uncounted() : entry)
                    .queryAgain(backoff(sagaAge, Duration.ZERO, left), why.why());
        }
        return entry.unknown(Duration.ZERO, why.why());
    }

    /** A quarter of the saga's age, but no further than just past the time that is left. */
    private static Duration backoff(Duration sagaAge, Duration atLeast, Duration left) {
        long backoff = Math.clamp(sagaAge.toMillis() / 4, MIN_WAIT.toMillis(), MAX_WAIT.toMillis());
        return Duration.ofMillis(Math.min(Math.max(backoff, atLeast.toMillis()), left.toMillis() + 1));
    }

    /**
     * The participant was unavailable and did nothing. A step that has met only this outage waits until the time limit
     * without using attempts. Other requests get {@link SagaLogEntry#FREE_MISSES} sends that use none.
     */
    private static SagaLogEntry unavailable(
            SagaLogEntry entry, Reply.Later reply, RetryDelays delays, Duration sagaAge, Duration timeLimit) {
        SagaLogEntry missed = entry.missed(Duration.ZERO, reply.why());
        if (entry.direction() == Direction.FORWARD && entry.isFirstAttempt() && sagaAge.compareTo(timeLimit) < 0) {
            return entry.parked(
                    backoff(sagaAge, delays.delay(1, reply.notBefore()), timeLimit.minus(sagaAge)), reply.why());
        }
        return delays.allows(missed.spentAttempts())
                ? entry.missed(delays.delay(entry.attempts(), reply.notBefore()), reply.why())
                : missed;
    }

    /** Like {@link #unavailable}, but the send may have taken effect, as after a 502, so a rollback compensates it. */
    private static SagaLogEntry unanswered(
            SagaLogEntry entry, Sentence error, RetryDelays delays, Duration sagaAge, Duration timeLimit) {
        if (entry.direction() == Direction.FORWARD && entry.isFirstAttempt()) {
            Duration first = delays.delay(1, Duration.ZERO);
            if (sagaAge.compareTo(timeLimit) < 0) {
                return entry.uncounted().unknown(backoff(sagaAge, first, timeLimit.minus(sagaAge)), error);
            }
            if (!entry.missed(Duration.ZERO, error).mayHaveRun()) {
                return entry.uncounted().unknown(first, error);
            }
        }
        // From here on an earlier send already marks the step as one that may have run.
        return unavailable(entry, new Reply.Later(error, Duration.ZERO), delays, sagaAge, timeLimit);
    }

    /** @param entry already counts this query */
    private static SagaLogEntry afterQuery(SagaLogEntry entry, Reply reply, RetryDelays delays) {
        return switch (reply) {
            case Reply.Done(String response) -> done(entry, response);
            case Reply.Failed(Sentence reason, String response) -> failed(entry, reason, response, delays);
            case Reply.Accepted(String url, Duration retryAfter) ->
                entry.accepted(delays.delay(entry.queries(), retryAfter), url);
            case Reply.NotSeen _ ->
                entry.unknown(
                        Duration.ZERO, entry.error().isEmpty() ? Sentence.of("saga-error.not-seen") : entry.error());
            case Reply.Later(Sentence error, Duration retryAfter) ->
                entry.unknown(delays.beforeRetry(entry.spentAttempts(), retryAfter), error);
            // No send is left, so the request would be given up only because its participant is away.
            case Reply.Unknown unknown
            when unknown.isUnavailable() && !delays.allows(entry.spentAttempts()) ->
                entry.queryAgain(delays.delay(entry.queries(), Duration.ZERO), unknown.why());
            case Reply.Unknown(Sentence error) ->
                entry.unknown(delays.beforeRetry(entry.spentAttempts(), Duration.ZERO), error);
        };
    }

    private static SagaLogEntry done(SagaLogEntry entry, String response) {
        return switch (entry.direction()) {
            case FORWARD -> entry.settled(StepStatus.DONE, response, Sentence.EMPTY);
            case COMPENSATION -> entry.settled(StepStatus.COMPENSATED, response, Sentence.EMPTY);
        };
    }

    /** A rejected compensation is retried, because only an operator may abandon it. */
    private static SagaLogEntry failed(SagaLogEntry entry, Sentence reason, String response, RetryDelays delays) {
        return switch (entry.direction()) {
            case FORWARD -> entry.settled(StepStatus.FAILED, response, reason);
            case COMPENSATION ->
                entry.unknown(
                        delays.beforeRetry(entry.spentAttempts(), Duration.ZERO),
                        Sentence.of("saga-error.refused", reason));
        };
    }
}
