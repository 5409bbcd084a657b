package tallygate.callback.participant.sample;

/** The fault that a sample saga service simulates, if any. */
public enum Mode {
    OK,
    /** Rejects permanently (409). */
    REFUSE,
    /** Responds 500 and does nothing. */
    FAIL,
    /** Never responds and does nothing. */
    HANG,
    /** Does the work and responds after the caller's timeout. */
    LATE,
    /** Does the work and drops the response. */
    LOSE,
    /** Runs every request twice. */
    TWICE
}
