package tallygate.gateway.saga.sql;

import tallygate.gateway.saga.store.TransitionResult;

/** Rolls a batch back because a statement has changed fewer rows than it named. It does not tell which. */
final class GuardFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What it means for a write that was alone in its batch. */
    final TransitionResult result;

    GuardFailed(TransitionResult result) {
        super("nothing written", null, false, false);
        this.result = result;
    }
}
