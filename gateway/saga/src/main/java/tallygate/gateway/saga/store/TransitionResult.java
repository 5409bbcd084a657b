package tallygate.gateway.saga.store;

/** The result of applying a transition. */
public enum TransitionResult {
    APPLIED,
    /** Another node has the saga. Nothing was written. */
    LOST,
    /** An asynchronous result arrived meanwhile. Nothing was written; reread and plan again. */
    STALE,
    /** Another saga holds the business id's lock. The lease was released for a later retry. */
    LOCKED
}
