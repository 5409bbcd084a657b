package tallygate.gateway.task;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a task stands. Several states share one stored {@link TaskStatus}, and {@link #of} alone tells them apart.
 * {@link TaskEvent} says what may happen in each.
 */
public enum TaskState {
    /** It runs when it is due: after booking, a retry delay, or a wait for its order, its turn or its route. */
    PENDING(TaskStatus.PENDING),
    /** It waits for an operator; {@link HoldReason} says why. */
    HELD(TaskStatus.PENDING),
    /** A node has leased it for one attempt. */
    PROCESSING(TaskStatus.PROCESSING),
    /** The receiver has accepted it. */
    DELIVERED(TaskStatus.SUCCESS),
    /** It was not sent, because another task delivers the same movement to its route. */
    SUPPRESSED(TaskStatus.SUCCESS),
    /** Its retries are used up, or the receiver has refused it for good. */
    FAILED(TaskStatus.FAILED),
    /** An operator has ended it after it failed, or has said that its money is booked by hand. Its entry stays. */
    RESOLVED(TaskStatus.COMPENSATED),
    /** An operator has ended it while it was pending. Its entry stays. */
    CANCELLED(TaskStatus.COMPENSATED),
    /** It was ended while it was held, so its event does not count. */
    REJECTED(TaskStatus.COMPENSATED),
    /** Booking has ended it, because its entry was voided or moved. */
    WITHDRAWN(TaskStatus.COMPENSATED),
    /** Its route does not select it. */
    IGNORED(TaskStatus.COMPENSATED);

    /** What {@code async_task.end_reason} holds, for the states that no other column tells apart. */
    public enum StoredEnd {
        RESOLVED(1),
        CANCELLED(2),
        /** Decides only for a task that the ledger does not book; see {@link TaskState#ended}. */
        REJECTED(3),
        WITHDRAWN(4);

        private final int code;

        StoredEnd(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        /** Empty for NULL, and for a code of a later version. */
        public static Optional<StoredEnd> of(int code) {
            return Stream.of(values()).filter(end -> end.code == code).findFirst();
        }
    }

    private final TaskStatus status;

    TaskState(TaskStatus status) {
        this.status = status;
    }

    /**
     * @param isUnsentSibling another task carries its effect, and it has never been leased
     * @param stored the task's {@code end_reason}, which old rows lack; they count as resolved
     */
    public static TaskState of(
            TaskStatus status,
            WaitReason wait,
            PaymentInfo payment,
            boolean isUnsentSibling,
            Optional<StoredEnd> stored) {
        return switch (status) {
            case PENDING -> wait == WaitReason.HELD ? HELD : PENDING;
            case PROCESSING -> PROCESSING;
            case SUCCESS -> isUnsentSibling ? SUPPRESSED : DELIVERED;
            case FAILED -> FAILED;
            case COMPENSATED -> ended(payment, stored.orElse(StoredEnd.RESOLVED));
        };
    }

    /**
     * Tells apart the five ways in which a task ends without an attempt having succeeded.
     *
     * <p>A held event is not booked yet. If it is ended then, it never will be, which is what rejected means. An operator
     * can undo that: the event is then booked, and its task, which stays ended, counts as cancelled although its
     * {@code end_reason} still says rejected. A task from before the ledger is never booked, so there only that column
     * shows a rejection.
     */
    private static TaskState ended(PaymentInfo payment, StoredEnd stored) {
        boolean endedBeforeBooking = payment.booking().awaitsBooking();
        if (endedBeforeBooking) {
            return REJECTED;
        }
        if (payment.route().isIgnored()) {
            return IGNORED;
        }
        boolean isBooked = !payment.booking().isFromEarlierVersion();
        return switch (stored) {
            case RESOLVED -> RESOLVED;
            case CANCELLED -> CANCELLED;
            case WITHDRAWN -> WITHDRAWN;
            case REJECTED -> isBooked ? CANCELLED : REJECTED;
        };
    }

    public TaskStatus status() {
        return status;
    }

    /** Whether it has ended other than by being delivered. The state is then the reason. */
    public boolean hasEndedUndelivered() {
        return status == TaskStatus.COMPENSATED || this == SUPPRESSED;
    }

    /** As the API and the manual name it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
