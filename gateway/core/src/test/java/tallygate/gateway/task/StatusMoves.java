package tallygate.gateway.task;

import java.util.Set;

/** The changes of status that workers and operators may make. It is written down apart from {@link TaskEvent}, to check it. */
public final class StatusMoves {
    private StatusMoves() {}

    public static boolean isLegal(TaskStatus from, TaskStatus to) {
        Set<TaskStatus> next = switch (from) {
            case PENDING -> Set.of(TaskStatus.PROCESSING, TaskStatus.COMPENSATED);
            case PROCESSING -> Set.of(TaskStatus.PROCESSING, TaskStatus.PENDING, TaskStatus.SUCCESS, TaskStatus.FAILED);
            case SUCCESS -> Set.of(TaskStatus.PENDING);
            case FAILED -> Set.of(TaskStatus.PENDING, TaskStatus.COMPENSATED);
            case COMPENSATED -> Set.of();
        };
        return next.contains(to);
    }

    static TaskStatus checked(TaskStatus from, TaskStatus to) {
        if (!isLegal(from, to)) {
            throw new IllegalStateException(from + " -> " + to + " is not a legal transition");
        }
        return to;
    }
}
