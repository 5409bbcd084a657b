package tallygate.gateway.operations;

import java.time.Duration;

/**
 * Removes the payloads, and later the rows, of finished tasks in small steps shared among nodes. Uses the database's
 * clock.
 */
public interface RetentionStore {
    /** What a pass removes. */
    enum Pass {
        /** Request and content, with every copy of them. The row keeps its keys and amounts. */
        PAYLOADS,
        /** The whole row, which ends deduplication of its event id. */
        ROWS,
        /** Statement rows. The record of the import remains. */
        STATEMENTS,
        /** The payloads and step responses of finished sagas. */
        SAGAS
    }

    /** The committed result of a step. */
    sealed interface Step {
        /**
         * A range of rows was scanned.
         *
         * @param changed rows emptied or deleted
         */
        record Done(int seen, int changed) implements Step {}

        /** Nothing else has expired. The next pass starts in a day. */
        record PassEnded() implements Step {}

        /** Another node is running a step, or the pause has not elapsed. */
        record NotNow() implements Step {}
    }

    /**
     * Runs one step. Only successful and manually resolved tasks are affected.
     *
     * @param age how long after its end, or for rows after its creation and its end, or for statements after their bill
     *     day
     * @param rowsMax how many rows are looked at
     * @param pause until the next step of any node
     */
    Step step(Pass pass, Duration age, int rowsMax, Duration pause);
}
