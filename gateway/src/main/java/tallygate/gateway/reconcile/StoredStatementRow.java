package tallygate.gateway.reconcile;

import java.time.LocalDate;
import java.util.Optional;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;

/**
 * A statement row with its file and statement day.
 *
 * @param result of the last run; empty before the first
 * @param task the task that it is matched with
 */
public record StoredStatementRow(long file, LocalDate day, StatementRow row, String result, Optional<TaskId> task) {
    public StoredStatementRow(long file, LocalDate day, StatementRow row) {
        this(file, day, row, "", Optional.empty());
    }
}
