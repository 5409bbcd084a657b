package tallygate.gateway.reconcile;

import java.time.LocalDate;
import java.util.Optional;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;

/**
 * A statement row with its file and statement day.
 *
 * @param result of the last run; empty before the first
 * @param task the task that it is matched with
 * @param booked what the last run found booked and delivered for it
 * @param bookedDay the day of its ledger entry, if that is another day
 */
public record StoredStatementRow(
        long file,
        LocalDate day,
        StatementRow row,
        String result,
        Optional<TaskId> task,
        Optional<Money> booked,
        Optional<LocalDate> bookedDay) {
    public StoredStatementRow(long file, LocalDate day, StatementRow row) {
        this(file, day, row, "", Optional.empty(), Optional.empty(), Optional.empty());
    }

    public StoredStatementRow with(StatementRow other) {
        return new StoredStatementRow(file, day, other, result, task, booked, bookedDay);
    }
}
