package tallygate.gateway.ingest.commit;

/** Why a request gets a retry response instead of an ACK. */
public enum ShedReason {
    /** The commit queue is full. */
    QUEUE_FULL("queue-full", 1),
    /** The database is known to be unavailable. */
    DATABASE("database", 5),
    /** The database has not answered for so long that this request would not be stored in time. */
    STALLED("stalled", 5),
    /** The response deadline passed before the commit. */
    DEADLINE("deadline", 2),
    /** The commit's outcome is unknown. If it succeeded, the next delivery is acknowledged as a duplicate. */
    UNKNOWN_COMMIT("unknown-commit", 2),
    /** The database rejects the row even in quarantined form. */
    ROW_REFUSED("row-refused", 60),
    /** The rate limit for unsigned notifications is exceeded. */
    HINTS("hints", 5),
    /** Too many requests wait for a verification thread. */
    VERIFY_QUEUE_FULL("verify-queue-full", 1),
    /** An internal error. Fails closed. */
    FAULT("fault", 5),
    /** The node is shutting down. */
    DRAINING("draining", 1);

    private final String code;
    private final int retryAfterSeconds;

    ShedReason(String code, int retryAfterSeconds) {
        this.code = code;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    public String code() {
        return code;
    }

    public int retryAfterSeconds() {
        return retryAfterSeconds;
    }
}
