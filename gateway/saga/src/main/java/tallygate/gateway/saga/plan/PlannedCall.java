package tallygate.gateway.saga.plan;

import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.Step;

/**
 * A call to send once the transition that records it is committed.
 *
 * @param entry the request as committed
 */
public record PlannedCall(Kind kind, Step step, SagaLogEntry entry) {
    public enum Kind {
        /** Runs or compensates the step. */
        SEND,
        /** Queries the status of an earlier request. */
        ASK
    }
}
