package tallygate.callback.saga;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import tallygate.callback.Sentence;

/**
 * The replies about a request that a broker has. Its status URL names the queue, so when its result is overdue, the saga
 * asks the participant why before it uses a retry.
 */
public final class QueuedStep {
    private static final String SCHEME = "queue:";

    private QueuedStep() {}

    static Reply published(String queue, StepCall call, Duration resultWithin) {
        return new Reply.Accepted(SCHEME + queue, Collections.max(List.of(call.timeout(), resultWithin)));
    }

    static Reply.Unknown unanswered(String queue) {
        return new Reply.Unknown(Sentence.of("saga-error.no-result", queue));
    }

    /** Whether a request with this status URL was published. */
    public static boolean isQueue(String statusUrl) {
        return statusUrl.startsWith(SCHEME);
    }
}
