package tallygate.gateway.task;

/**
 * How a task's attempts have gone so far.
 *
 * @param retryCount recorded failures
 * @param attempts starts, a running one included
 * @param crashes leases lost in a row without a recorded outcome
 */
public record AttemptHistory(int retryCount, int attempts, int crashes, LastOutcome lastOutcome) {
    public static final AttemptHistory FIRST_ATTEMPT = new AttemptHistory(0, 1, 0, LastOutcome.NONE);

    /** Whether an earlier attempt is not counted as a failure, as after a resend or a retry outside the schedule. */
    public boolean isRestarted() {
        return attempts > retryCount + crashes + 1;
    }
}
