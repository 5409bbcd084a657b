package tallygate.gateway.task;

/** The five values of {@code async_task.status}. {@link TaskState} is finer, and {@link TaskEvent} has the transitions. */
public enum TaskStatus {
    /** Waits to be claimed at its due time, or is held. */
    PENDING(0),
    /** Leased until {@code next_retry_time}; after that another node may claim it. */
    PROCESSING(1),
    /** Delivered, or suppressed. */
    SUCCESS(2),
    /** Retries are exhausted or the failure is permanent. Needs an operator, or a late {@code done}. */
    FAILED(3),
    /** Ended without a successful attempt. */
    COMPENSATED(4);

    private final int code;

    TaskStatus(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** @throws IllegalArgumentException for an unknown code */
    public static TaskStatus of(int code) {
        for (TaskStatus status : values()) {
            if (status.code == code) {
                return status;
            }
        }
        throw new IllegalArgumentException("task status must be 0..4, was " + code);
    }
}
