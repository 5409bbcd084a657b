package tallygate.gateway.task;

/**
 * How far the delivery of one event to one route has come: the column {@code async_task.status}. {@link TaskState} also
 * tells why a task waits, and {@link TaskEvent} lists the transitions.
 */
public enum TaskStatus {
    /** The task waits for its next attempt, or for an operator to release it. */
    PENDING(0),
    /** A node is making an attempt. If that node dies, another takes over at {@code next_retry_time}. */
    PROCESSING(1),
    /**
     * The receiver has what this task reports; users see "delivered". Either the task was sent, or it did not have to
     * be: of two events that report one payment of 50.00, only one is sent, and both tasks end with this status.
     */
    SUCCESS(2),
    /**
     * The gateway has stopped trying, because the retries are used up or the receiver has refused for good. An operator
     * retries or resolves the task. It also becomes {@link #SUCCESS} if the receiver later reports that it has booked.
     */
    FAILED(3),
    /**
     * The task was closed without a successful attempt; users see "resolved". For example, an operator has booked the
     * payment in the shop by hand, or has voided it, or the route does not select it. Nothing was undone at the
     * receiver. The name is the one that the table's documentation and the API use.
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
