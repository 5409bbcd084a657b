package tallygate.gateway.admin.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.signature.LetterCase;

/**
 * A value of the {@code status} filter of task lists, and the tasks that it selects.
 *
 * <p>Several task states share one stored status. A word such as {@code held} selects only its state. A word that names
 * a stored status selects all states of that status, as it did before the others had names: {@code pending} includes
 * held tasks, and {@code resolved} includes cancelled, rejected and withdrawn ones.
 */
record StatusWord(TaskState state) {

    /** The last two are earlier names. */
    static final List<String> ALL = Stream.concat(
                    Stream.of(TaskState.values()).map(TaskState::word), Stream.of("success", "compensated"))
            .toList();

    /** @param word one of {@link #ALL} */
    static StatusWord of(String word) {
        return new StatusWord(TaskState.valueOf(LetterCase.upper(TaskView.statusName(word))));
    }

    TaskStatus status() {
        return state.status();
    }

    /** Empty if the word selects its whole stored status. */
    Optional<TaskState> narrowedTo() {
        return switch (state) {
            case PENDING, PROCESSING, DELIVERED, FAILED, RESOLVED -> Optional.empty();
            case HELD, SUPPRESSED, CANCELLED, REJECTED, WITHDRAWN, IGNORED -> Optional.of(state);
        };
    }

    /**
     * Whether {@code GET /api/v1/tasks} lists the task for this word. The query has already selected by the stored
     * statuses of all requested words. A sibling that is not sent counts under its own status, not its carrier's.
     */
    boolean selects(TaskRow task) {
        if (state != TaskState.IGNORED && narrowedTo().isPresent()) {
            return task.state() == state;
        }
        return task.carrierStatus().isPresent()
                ? task.status() == status()
                : TaskView.statusName(task.displayStatus()).equals(state.word());
    }
}
