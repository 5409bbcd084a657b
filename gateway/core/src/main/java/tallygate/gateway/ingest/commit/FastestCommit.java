package tallygate.gateway.ingest.commit;

/**
 * The fastest recent commit, which tells how far away the database is. It forgets, because a failover may move the
 * database to another zone. Only small commits make it forget: large ones are slow on a nearby database too.
 */
final class FastestCommit {
    /** In small commits. A slower database is noticed after one to two windows, and a faster one at once. */
    static final int WINDOW = 256;

    private static final int SMALL_ROWS = 16;

    private long fastestInWindow = Long.MAX_VALUE;
    private int smallCommits;

    /** Written by the commit thread, and read by event loops. */
    private volatile long nanos = -1;

    void record(int rows, long tookNanos) {
        fastestInWindow = Math.min(fastestInWindow, tookNanos);
        if (rows <= SMALL_ROWS && ++smallCommits == WINDOW) {
            nanos = fastestInWindow;
            fastestInWindow = Long.MAX_VALUE;
            smallCommits = 0;
        } else if (nanos < 0 || tookNanos < nanos) {
            nanos = tookNanos;
        }
    }

    /** Negative before the first commit. */
    long nanos() {
        return nanos;
    }
}
