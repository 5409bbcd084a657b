package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.Ordering;

/** On an ordered route, lets only the oldest unfinished task of each business key (order number) run. */
public final class KeyOrder implements ClaimOrder {
    private record Position(Duration age, boolean hasOlder) {}

    @Override
    public List<LeasedRows.Claimed> heads(JdbcSession session, Ordering ordering, List<LeasedRows.Claimed> locked)
            throws SQLException {
        TaskStatus blocking = ordering.isFailureBlocking() ? TaskStatus.FAILED : TaskStatus.PROCESSING;
        Map<TaskId, Position> positions = new HashMap<>();
        Row.Handler collect = row -> positions.put(
                new TaskId(row.getLong("id")),
                new Position(Duration.ofMillis(row.getLong("age_micros") / 1000), row.getBoolean("has_older")));
        Batches.forEach(
                session,
                TaskOrderingSql.POSITION,
                locked.stream().map(LeasedRows.Claimed::id).sorted().toList(),
                collect,
                blocking.code());
        var turns = new ClaimTurns(ordering);
        for (LeasedRows.Claimed row : locked) {
            Position position = positions.get(row.id());
            if (position == null) {
                throw new IllegalStateException("task " + row.id() + " vanished under its lock");
            }
            if (row.task().bizId().isEmpty()) {
                turns.runNow(row);
            } else {
                turns.place(row, position.age(), position.hasOlder());
            }
        }
        turns.parkOthers(session);
        return turns.heads();
    }

    /** The worker wakes a key's next task by that key. */
    @Override
    public Set<TaskId> nextAfter(JdbcSession session, List<TaskId> ended) {
        return Set.of();
    }
}
