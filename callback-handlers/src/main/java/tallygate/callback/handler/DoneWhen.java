package tallygate.callback.handler;

import java.time.Duration;
import tallygate.callback.outbound.TimeoutText;

/** The completion policy of a task that is published to a broker. */
public sealed interface DoneWhen {
    /**
     * When its consumer reports a result. A broker confirm does not mean that the effect is applied.
     *
     * @param longest how long an attempt blocks for the result
     * @param within the deadline after which the task is republished with the same idempotency key
     */
    record Result(Duration longest, Duration within) implements DoneWhen {
        public Result {
            if (longest.isNegative() || within.compareTo(longest) < 0) {
                throw new IllegalArgumentException("the result wait must be between 0 and " + TimeoutText.of(within)
                        + ", was " + TimeoutText.of(longest));
            }
        }
    }

    /** When the broker confirms it. For consumers that are trusted not to lose messages. */
    record Published() implements DoneWhen {}
}
