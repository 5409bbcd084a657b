package tallygate.gateway.ingest.commit;

import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.task.NewTask;

/**
 * The rows that {@link GroupCommitter} inserts in one transaction, sorted by key, with their retry state. A batch is
 * <em>in doubt</em> once an attempt may have committed unnoticed. If the database refuses a batch, it is halved until
 * one row is left. That row is <em>quarantined</em>: stored in a reduced form as a failed task.
 */
final class Batch {
    private final List<BatchRow> rows;
    /** The node incarnation that leases the rows. */
    private final long owner;

    private final boolean isForQuarantine;
    /** The database error that sent the row to quarantine. */
    private final String quarantineReason;
    /** When the first attempt that may have committed was sent. No lease started earlier. */
    private long firstSentNanos;

    private boolean isInDoubt;
    private int attempts;
    private long notBefore;

    Batch(List<BatchRow> rows, long owner, long now) {
        this(rows, owner, false, "", now);
    }

    private Batch(List<BatchRow> rows, long owner, boolean isForQuarantine, String quarantineReason, long notBefore) {
        this.rows = rows;
        this.owner = owner;
        this.isForQuarantine = isForQuarantine;
        this.quarantineReason = quarantineReason;
        this.notBefore = notBefore;
    }

    List<BatchRow> rows() {
        return rows;
    }

    long owner() {
        return owner;
    }

    List<NewTask> tasks() {
        List<NewTask> tasks = new ArrayList<>(rows.size());
        for (BatchRow batchRow : rows) {
            tasks.add(batchRow.task);
        }
        return tasks;
    }

    boolean isForQuarantine() {
        return isForQuarantine;
    }

    String quarantineReason() {
        return quarantineReason;
    }

    boolean isInDoubt() {
        return isInDoubt;
    }

    long firstSentNanos() {
        return firstSentNanos;
    }

    int attempts() {
        return attempts;
    }

    long notBefore() {
        return notBefore;
    }

    void recordAttempt(long now) {
        if (!isInDoubt) {
            firstSentNanos = now;
        }
        attempts++;
    }

    void markInDoubt() {
        isInDoubt = true;
    }

    void retryAt(long notBefore) {
        this.notBefore = notBefore;
    }

    /** Splits the batch to isolate a row that the database rejects. */
    List<Batch> halves() {
        int middle = rows.size() / 2;
        return List.of(part(rows.subList(0, middle)), part(rows.subList(middle, rows.size())));
    }

    /** The same single-row batch, to be inserted in quarantined form. */
    Batch forQuarantine(String quarantineReason) {
        Batch batch = new Batch(rows, owner, true, quarantineReason, notBefore);
        batch.inherit(this);
        return batch;
    }

    private Batch part(List<BatchRow> some) {
        Batch batch = new Batch(new ArrayList<>(some), owner, isForQuarantine, quarantineReason, notBefore);
        batch.inherit(this);
        return batch;
    }

    private void inherit(Batch whole) {
        firstSentNanos = whole.firstSentNanos;
        isInDoubt = whole.isInDoubt;
    }
}
