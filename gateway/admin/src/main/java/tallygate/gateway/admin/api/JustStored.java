package tallygate.gateway.admin.api;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/**
 * A client that reads a task right after its ACK expects its effect key and carrier, which booking sets moments later.
 */
final class JustStored {
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int READS_MAX = 8;

    private JustStored() {}

    /** Repeats the read, for under a second, until the tasks that it first returned are booked. */
    static <T> T afterBooking(Supplier<T> read, Function<T, List<TaskRow>> tasks) {
        T result = read.get();
        Set<TaskId> waiting = unbooked(tasks.apply(result)).collect(Collectors.toSet());
        for (int reads = 1; reads < READS_MAX && unbooked(tasks.apply(result)).anyMatch(waiting::contains); reads++) {
            LockSupport.parkNanos(PAUSE.toNanos());
            result = read.get();
        }
        return result;
    }

    private static Stream<TaskId> unbooked(List<TaskRow> tasks) {
        return tasks.stream()
                .filter(task -> task.payment().booking().awaitsBooking()
                        && task.status() == TaskStatus.PENDING
                        && task.waitReason() == WaitReason.NONE
                        && task.lastError().isEmpty())
                .map(TaskRow::id);
    }
}
