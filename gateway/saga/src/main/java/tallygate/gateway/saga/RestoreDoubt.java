package tallygate.gateway.saga;

import java.util.stream.Stream;
import tallygate.callback.saga.Reply;

/**
 * Why a restored saga is held. The database lacks the last minutes before the restore, so only the shop knows how the
 * saga ended in them.
 *
 * <p>The stored error is all that forbids a rollback, so these texts never change. A new doubt stores a code, such as
 * {@code paid-twice}.
 */
public enum RestoreDoubt {
    /** Rolling back could cancel an order that has left. */
    MONEY_WENT_BACK("the money has gone back, but the goods may have left before the restore"),
    /** Going on could ship an order that was cancelled, or that an operator has run again. */
    PAID_LATE("it was paid after its deadline, and may have been rolled back before the restore");

    private final String error;

    RestoreDoubt(String error) {
        this.error = error;
    }

    public Reply reply() {
        return new Reply.Failed(error, "");
    }

    static boolean hasFailed(SagaLogEntry entry) {
        return entry.status() == StepStatus.FAILED
                && Stream.of(values()).anyMatch(doubt -> doubt.error.equals(entry.error()));
    }
}
