package tallygate.callback.handler;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Asks a receiver whether delivered effects were really applied, to detect false successes. */
public interface OutcomeProbe extends AutoCloseable {
    /** Maximum number of effects per call. */
    int BATCH_MAX = 500;

    /** The receiver's result for one effect. */
    enum Answer {
        APPLIED,
        NOT_APPLIED,
        /** No result for this effect. Never treated as "not applied". */
        UNKNOWN,
        /** The key is stored only under another receiver's name, which may be this one's former name. */
        OTHER_NAME
    }

    /**
     * Identifies an effect by the idempotency key of its deliveries.
     *
     * @param since the account's opening, from which a balance may be counted
     */
    record Question(long taskId, String idempotencyKey, String bizType, String bizId, String eventId, Instant since) {}

    /**
     * @param questions 1..{@link #BATCH_MAX}
     * @return results by task id; missing tasks are unknown. Empty if the call failed
     */
    Map<Long, Answer> ask(List<Question> questions) throws InterruptedException;

    @Override
    default void close() {}
}
