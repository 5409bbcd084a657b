package tallygate.gateway.task.work;

import java.util.OptionalInt;
import tallygate.callback.Outcome;
import tallygate.gateway.task.TaskStatus;

/**
 * Decides what a receiver's asynchronous result, such as a queue consumer's, does to its task when no attempt on this
 * node waits for it. The result's <em>token</em> names the epoch of the delivery that it answers. Has no side effects.
 *
 * <p>A success of any delivery that is not superseded completes the task, even a failed one, unless a person holds or
 * has ended it. A failure with a token counts only if it answers the latest lease, since the task has otherwise moved
 * on.
 *
 * @param epoch of the task's latest lease
 * @param wasSent an attempt of this gateway may have reached the receiver
 * @param supersededUpTo the deliveries up to this epoch do not speak for the task any more. Example: it succeeded with
 *     epoch 2, and an operator has had it sent again
 * @param lastSent the epoch of the latest delivery, which a result without a token is taken to answer
 * @param isRepeat the result is a copy of the failure that ended the latest delivery, and must not use a second retry
 */
public record LateResultRule(
        TaskStatus status,
        boolean isHeld,
        int epoch,
        boolean wasSent,
        int supersededUpTo,
        int lastSent,
        boolean isRepeat) {
    public enum Verdict {
        /** The result becomes the task's outcome, as if an attempt had returned it. */
        APPLY,
        /** The receiver has done what a person ended or holds. The task stays as it is. */
        REPORT,
        /** The task has ended, and the result adds nothing. */
        ENDED,
        /** The task is unfinished, but the result is not about what it waits for. */
        SUPERSEDED
    }

    /** @param token the epoch in the result's token; empty if the caller may report on any task */
    public Verdict decide(OptionalInt token, Outcome outcome) {
        int answered = token.orElse(lastSent);
        boolean isCurrent = answered > supersededUpTo && answered <= epoch;
        boolean isDone = outcome instanceof Outcome.Done;
        boolean isFirstDone = isDone && isCurrent && (wasSent || token.isPresent());
        return switch (status) {
            case SUCCESS -> Verdict.ENDED;
            case FAILED -> isFirstDone ? Verdict.APPLY : Verdict.ENDED;
            case COMPENSATED -> isFirstDone ? Verdict.REPORT : Verdict.ENDED;
            case PENDING, PROCESSING -> {
                if (isFirstDone) {
                    yield isHeld ? Verdict.REPORT : Verdict.APPLY;
                }
                boolean applies = token.isEmpty()
                        ? !isDone || supersededUpTo == 0
                        : isCurrent && answered == epoch && !isHeld && !isRepeat;
                yield applies ? Verdict.APPLY : Verdict.SUPERSEDED;
            }
        };
    }
}
