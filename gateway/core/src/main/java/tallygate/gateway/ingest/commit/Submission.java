package tallygate.gateway.ingest.commit;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tracks the events of one request. Completes exactly once: when the last is committed, or as soon as one fails. They
 * need not share a transaction, because those already stored are duplicates when the provider retries.
 */
public abstract class Submission {
    private static final int FAILED = -1;

    private final Receipt[] receipts;
    /** Number of outstanding events; stays negative after a failure. */
    private final AtomicInteger open;

    protected Submission(int events) {
        receipts = new Receipt[events];
        open = new AtomicInteger(events);
    }

    /**
     * Also waits for the rows of additional routes, which are numbered after the events. Called once, before the first
     * row is submitted.
     */
    public final void expectRows(int rows) {
        open.set(rows);
    }

    /** Called once for each event that is committed, by any thread. */
    public final void committed(int event, Receipt receipt) {
        if (event < receipts.length) {
            receipts[event] = receipt;
        }
        if (open.decrementAndGet() == 0) {
            stored(Arrays.asList(receipts));
        }
    }

    /** Called once for each event that is not, or not known to be, committed. */
    public final void notStored(ShedReason why) {
        if (open.getAndSet(FAILED) > 0) {
            unavailable(why);
        }
    }

    /** Every event is committed; the receipts are in the order of the events. */
    protected abstract void stored(List<Receipt> all);

    protected abstract void unavailable(ShedReason why);
}
