package tallygate.gateway.saga;

import java.util.stream.Stream;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;

/**
 * Why a restored saga is held. The database lacks the last minutes before the restore, so only the shop knows how the
 * saga ended in them.
 *
 * <p>The stored cause is all that forbids a rollback.
 */
public enum RestoreDoubt {
    /** Rolling back could cancel an order that has left. */
    MONEY_WENT_BACK(Sentence.of("saga-error.restored-money-back").causedBy(Cause.RESTORED_MONEY_BACK)),
    /** Going on could ship an order that was cancelled, or that an operator has run again. */
    PAID_LATE(Sentence.of("saga-error.restored-paid-late").causedBy(Cause.RESTORED_PAID_LATE));

    @SuppressWarnings("ImmutableEnumChecker")
    private final Sentence error;

    RestoreDoubt(Sentence error) {
        this.error = error;
    }

    public Reply reply() {
        return new Reply.Failed(error, "");
    }

    static boolean hasFailed(SagaLogEntry entry) {
        return entry.status() == StepStatus.FAILED
                && Stream.of(values()).anyMatch(doubt -> entry.error().is(doubt.error.cause()));
    }
}
