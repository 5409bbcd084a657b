package tallygate.gateway.task;

/** The five values of {@code async_task.status}. {@link TaskState} is finer, and {@link TaskEvent} has the transitions. */
public enum TaskStatus {
    /** Waits to be claimed at its due time, or is held. */
    PENDING(0),
    /** Leased until {@code next_retry_time}; after that another node may claim it. */
    PROCESSING(1),
    /**
     * The task was delivered, or it was <em>suppressed</em>: not sent, because another task delivers the same movement
     * to its route. Example: two events report one payment of 50.00. One task is delivered, and the other is
     * suppressed.
     */
    SUCCESS(2),
    /**
     * Retries are exhausted or the failure is permanent. The task needs an operator, or a late {@code done}: the
     * receiver's report of success, which comes when no attempt waits for it. Example: a queue's consumer reports
     * {@code done} after the last attempt has timed out, and the task becomes {@link #SUCCESS}.
     */
    FAILED(3),
    /**
     * The task has ended without a successful attempt. Despite the name, this is not a saga's compensation, and the
     * status does not mean that anything was undone at the receiver. Examples: an operator resolves a failed task,
     * booking withdraws a task whose entry was voided, or the route does not select the payment.
     */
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
