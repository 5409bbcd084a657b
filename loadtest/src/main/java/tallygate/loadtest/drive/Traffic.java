package tallygate.loadtest.drive;

/**
 * Decides what to send and when, and receives the results. Called by one loop thread. Times are monotonic nanoseconds.
 */
public interface Traffic {
    /** Returned by {@link #nextDue} if nothing is scheduled. */
    long NOTHING = Long.MAX_VALUE;

    /** When the next message is due (it may be in the past), or {@link #NOTHING}. */
    long nextDue(long now);

    /** Takes the next message. Called only once it is due. */
    int take(long now);

    /** @param status the HTTP status, or 0 after a connection error, timeout or malformed response */
    void answered(int message, int status, long now);

    /** True when latency counts from the time a message was due, false when from the time it was sent. */
    boolean countsFromDue();

    /** Whether no further message will become due, regardless of outstanding responses. */
    boolean isOver(long now);
}
