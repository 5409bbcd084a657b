package tallygate.gateway.saga;

/** What is known of one request of a saga ({@code saga_log.action_status}). */
public enum StepStatus {
    /** Committed before the call: it may arrive, may have arrived, or may be under way. */
    SENT(0),
    DONE(1),
    /** Certainly failed: the participant rejected it, or it never arrived. */
    FAILED(2),
    COMPENSATED(3),
    COMPENSATION_FAILED(4),
    /** No conclusive response. */
    UNKNOWN(5);

    private final int code;

    StepStatus(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** @throws IllegalArgumentException for an unknown code */
    public static StepStatus of(int code) {
        for (StepStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        throw new IllegalArgumentException("no step status has the code " + code);
    }

    /** True once the outcome is known. */
    public boolean isSettled() {
        return this != SENT && this != UNKNOWN;
    }
}
