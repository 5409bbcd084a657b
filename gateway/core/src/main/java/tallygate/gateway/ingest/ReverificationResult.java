package tallygate.gateway.ingest;

import java.util.List;
import tallygate.gateway.task.TaskId;
import tallygate.signature.Reason;

/** The result of verifying a rejected request again. */
public sealed interface ReverificationResult {
    /**
     * Whether only the request's timestamp was refused. The operator is then advised to raise the endpoint's
     * {@code tolerance}, because the stored arrival time stays wrong after the clock is corrected.
     */
    default boolean needsTolerance() {
        return this instanceof Refused(Reason reason, String _)
                && (reason == Reason.TIMESTAMP_EXPIRED || reason == Reason.TIMESTAMP_IN_FUTURE);
    }

    /**
     * The request is valid and all its events are committed.
     *
     * @param tasks empty if the request has no events
     */
    record Taken(List<TaskId> tasks) implements ReverificationResult {
        public Taken {
            tasks = List.copyOf(tasks);
        }
    }

    /**
     * An earlier reverification accepted the request; nothing was done.
     *
     * @param result the result recorded then
     */
    record TakenBefore(String result) implements ReverificationResult {}

    /**
     * Verification failed again.
     *
     * @param detail for operators
     */
    record Refused(Reason reason, String detail) implements ReverificationResult {}

    /** Not known to be committed. Nothing is recorded; retry later. */
    record NotStored(String why) implements ReverificationResult {}

    /** The request is missing or corrupt, or its endpoint no longer exists. */
    record Impossible(String why) implements ReverificationResult {}
}
