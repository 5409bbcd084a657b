package tallygate.gateway.saga;

import java.time.Duration;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

/**
 * The state of one request, which runs one saga step or compensates it: a row of {@code saga_log}. A request may be
 * sent many times. Its counters decide whether a retry is left, and whether a rollback must compensate the step.
 * Example: with 3 attempts and 2 misses, one send counts against the retry schedule, and it may have taken effect.
 *
 * @param seq the step's position in the saga definition, from 1
 * @param attempts committed sends since the last manual retry
 * @param misses sends that found the participant unavailable. It stays below {@code attempts} if a send of the step may
 *     have run, so it is -1 after a manual retry or an uncounted send
 * @param uncountedSends sends since the last manual retry that may have run, and are not in {@code attempts}
 * @param queries status queries since the last send
 * @param sequence position of the last send among all sends of the saga
 * @param due time until the next action; zero or negative means now
 * @param statusUrl the Location of a 202 response; empty for none
 * @param response the participant's result as JSON; empty for none
 */
public record SagaLogEntry(
        String requestId,
        int seq,
        Direction direction,
        StepStatus status,
        int attempts,
        int misses,
        int uncountedSends,
        int queries,
        int sequence,
        Duration due,
        String statusUrl,
        String response,
        Sentence error) {
    /**
     * How many sends to an unavailable participant do not count as attempts, for a compensation or for a step that has
     * used an attempt: about five minutes on the default schedule. Money may be in limbo, so these do not wait for the
     * saga's whole time limit.
     */
    public static final int FREE_MISSES = 20;

    public static SagaLogEntry sent(SagaId saga, Direction direction, int seq, int sequence, Duration due) {
        return new SagaLogEntry(
                saga.request(direction, seq),
                seq,
                direction,
                StepStatus.SENT,
                1,
                0,
                0,
                0,
                sequence,
                due,
                "",
                "",
                Sentence.EMPTY);
    }

    /** The number sent to the participant, to which 1 means that no earlier send has run or an operator retries. */
    public int attemptNumber() {
        return attempts + uncountedSends;
    }

    /** The sends that count against the retry schedule. */
    public int spentAttempts() {
        return attempts - Math.clamp(misses, 0, FREE_MISSES);
    }

    /** True if no send before the last one has used an attempt, or none can have taken effect. */
    public boolean isFirstAttempt() {
        return attempts == 1 || attempts - misses == 1;
    }

    /**
     * Uncounts the last send, which had no effect, and skips the status query, since there is no outcome to ask for.
     */
    public SagaLogEntry parked(Duration nextDue, Sentence why) {
        return withCounts(attempts - 1, misses, uncountedSends, 1, sequence).unknown(nextDue, why);
    }

    /** Uncounts a send that may have run. Misses stay below attempts, so {@link #mayHaveRun} remains true. */
    public SagaLogEntry uncounted() {
        return withCounts(attempts - 1, Math.min(misses, attempts - 2), uncountedSends + 1, queries, sequence);
    }

    public boolean isDue() {
        return !due.isPositive();
    }

    /** True if any send may have taken effect or may still do so. */
    public boolean mayHaveRun() {
        return switch (status) {
            case DONE -> true;
            case SENT, UNKNOWN -> attempts > misses;
            // A rejection covers only its own send; another may still be in flight.
            case FAILED -> attempts - misses > 1;
            case COMPENSATED, COMPENSATION_FAILED -> true;
        };
    }

    /** True if the participant has asked for an operator, who has not retried or skipped the request since. */
    public boolean awaitsOperator() {
        return status == StepStatus.UNKNOWN && attempts > 0 && error.is(Cause.BOOKED_APART);
    }

    public SagaLogEntry sentAgain(int nextSequence, Duration nextDue) {
        return withCounts(attempts + 1, misses, uncountedSends, 0, nextSequence)
                .withState(StepStatus.SENT, nextDue, statusUrl, response, error);
    }

    public SagaLogEntry queried(Duration nextDue) {
        return withCounts(attempts, misses, uncountedSends, queries + 1, sequence)
                .withState(status, nextDue, statusUrl, response, error);
    }

    public SagaLogEntry settled(StepStatus to, String answer, Sentence why) {
        return withState(to, Duration.ZERO, statusUrl, answer, why);
    }

    public SagaLogEntry unknown(Duration nextDue, Sentence why) {
        return withState(StepStatus.UNKNOWN, nextDue, statusUrl, response, why);
    }

    public SagaLogEntry missed(Duration nextDue, Sentence why) {
        return withCounts(attempts, misses + 1, uncountedSends, queries, sequence)
                .unknown(nextDue, why);
    }

    public SagaLogEntry queryAgain(Duration nextDue, Sentence why) {
        return withState(StepStatus.SENT, nextDue, statusUrl, response, why);
    }

    public SagaLogEntry accepted(Duration nextDue, String url) {
        return withState(StepStatus.SENT, nextDue, url.isEmpty() ? statusUrl : url, response, error);
    }

    SagaLogEntry advancedBy(Duration elapsed) {
        return withState(status, due.minus(elapsed), statusUrl, response, error);
    }

    private SagaLogEntry withCounts(int sent, int missed, int uncounted, int queried, int position) {
        return new SagaLogEntry(
                requestId, seq, direction, status, sent, missed, uncounted, queried, position, due, statusUrl, response,
                error);
    }

    private SagaLogEntry withState(StepStatus to, Duration nextDue, String url, String answer, Sentence why) {
        return new SagaLogEntry(
                requestId,
                seq,
                direction,
                to,
                attempts,
                misses,
                uncountedSends,
                queries,
                sequence,
                nextDue,
                url,
                answer,
                why);
    }

    /** Omits the response, which may contain personal data. */
    @Override
    public String toString() {
        return requestId + "[" + status + " tries=" + attempts + " misses=" + misses + " asks=" + queries + " due="
                + due + "]";
    }

    /** How long a payment step has waited; empty unless it ended with its payment. */
    public Optional<Duration> waited() {
        String millis = StepInput.read(response).scalarAt("/waitedMillis");
        return millis.isEmpty() ? Optional.empty() : Optional.of(Duration.ofMillis(Long.parseLong(millis)));
    }
}
