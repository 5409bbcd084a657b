package tallygate.gateway.operations;

import java.time.Instant;
import java.util.List;

/** Key revocations and their progress in holding affected tasks. */
public interface RevocationStore {
    /**
     * A revocation's progress.
     *
     * @param seen tasks checked
     * @param held tasks put on hold; the others were finished or running
     */
    record Row(
            long id,
            String endpoint,
            String key,
            Instant from,
            long seen,
            long held,
            boolean isDone,
            String askedBy,
            Instant askedAt) {}

    /** Newest first. */
    List<Row> list(int limit);

    /**
     * Processes the next batch of a running revocation. A row lock serialises nodes.
     *
     * @return false when there is nothing to do
     */
    boolean step(int rows);
}
