package tallygate.gateway.task;

/** What is known about the last attempt. The codes are stored in {@code async_task.last_outcome}. */
public enum LastOutcome {
    NONE(0),
    /** The receiver rejected it, so it had no effect. */
    REFUSED(1),
    /** No conclusive response, so it may have taken effect. Probed before compensation is offered. */
    UNKNOWN(2);

    private final int code;

    LastOutcome(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public static LastOutcome of(int code) {
        for (LastOutcome outcome : values()) {
            if (outcome.code == code) {
                return outcome;
            }
        }
        throw new IllegalArgumentException("last outcome must be 0..2, was " + code);
    }
}
