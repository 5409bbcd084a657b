package tallygate.gateway.task.work;

import java.time.Duration;
import java.util.Optional;
import tallygate.callback.FailedCall;
import tallygate.callback.Sentence;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/**
 * The update that ends an attempt. It is guarded by id, PROCESSING status and epoch, so a lost lease changes nothing.
 */
public sealed interface TaskTransition {
    Lease lease();

    /**
     * To SUCCESS.
     *
     * @param probeAfter delay before the outcome probe; zero for no probe
     * @param response the receiver's, which the probe keeps for its report
     * @param probesBalance the probe asks for the balance of the task's order, and not about the task
     */
    record Done(Lease lease, Duration probeAfter, String response, boolean probesBalance) implements TaskTransition {
        public Done(Lease lease, Duration probeAfter, String response) {
            this(lease, probeAfter, response, false);
        }

        public Done(Lease lease, Duration probeAfter) {
            this(lease, probeAfter, "");
        }

        public Done(Lease lease) {
            this(lease, Duration.ZERO);
        }
    }

    /** To PENDING, due after the delay. Increments retry_count. */
    record Retry(Lease lease, Duration delay, LastOutcome outcome, Sentence error, Optional<FailedCall> call)
            implements TaskTransition {
        public Retry(Lease lease, Duration delay, LastOutcome outcome, Sentence error) {
            this(lease, delay, outcome, error, Optional.empty());
        }
    }

    /**
     * To PENDING without using a retry. Waits for ordering, a paused lane or a breaker precede the call, so they also
     * undo the claim's increment of attempts.
     *
     * @param statusUrl where to poll for the result; empty to send the task again
     */
    record Park(
            Lease lease, Duration delay, WaitReason reason, Sentence error, String statusUrl, Optional<FailedCall> call)
            implements TaskTransition {

        public Park(Lease lease, Duration delay, WaitReason reason, Sentence error) {
            this(lease, delay, reason, error, "", Optional.empty());
        }
    }

    /**
     * To FAILED: retries are exhausted or the failure is permanent.
     *
     * @param isProbed whether the outcome probe checks if it took effect anyway
     */
    record Fail(Lease lease, LastOutcome outcome, Sentence error, boolean isProbed, Optional<FailedCall> call)
            implements TaskTransition {

        public Fail(Lease lease, LastOutcome outcome, Sentence error) {
            this(lease, outcome, error, false, Optional.empty());
        }
    }

    /** To PENDING, due now: the task was leased but never started. Decrements attempts. */
    record Release(Lease lease) implements TaskTransition {}

    /** To FAILED without a call: too many nodes crashed running it. Decrements attempts. */
    record Lost(Lease lease, Sentence error) implements TaskTransition {}

    default TaskStatus target() {
        return switch (this) {
            case Done _ -> TaskStatus.SUCCESS;
            case Retry _, Park _, Release _ -> TaskStatus.PENDING;
            case Fail _, Lost _ -> TaskStatus.FAILED;
        };
    }

    /** The HTTP exchange to store with the attempt. */
    default Optional<FailedCall> call() {
        return Optional.empty();
    }

    default TaskTransition withCall(FailedCall failed) {
        Optional<FailedCall> call = Optional.of(failed);
        return switch (this) {
            case Retry retry -> new Retry(lease(), retry.delay(), retry.outcome(), retry.error(), call);
            case Park park -> new Park(lease(), park.delay(), park.reason(), park.error(), park.statusUrl(), call);
            case Fail fail -> new Fail(lease(), fail.outcome(), fail.error(), fail.isProbed(), call);
            case Done _, Release _, Lost _ -> this;
        };
    }
}
