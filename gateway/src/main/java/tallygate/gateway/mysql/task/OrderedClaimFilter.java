package tallygate.gateway.mysql.task;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.task.Ordering;
import tallygate.gateway.task.TaskStatus;

/**
 * Passes only the oldest unfinished task of each business key and parks the rest. The caller locks the candidates.
 * Older tasks are read without locks, which is safe because after the settle time they can finish but no longer appear.
 */
final class OrderedClaimFilter {
    /** Minimum delay before a parked task is rechecked without a wake-up. Grows with its age. */
    private static final long RECHECK_MICROS = 30_000_000;

    private OrderedClaimFilter() {}

    /** @param age in microseconds */
    private record Position(long age, boolean hasOlder) {}

    static List<LeasedRows.Claimed> heads(JdbcSession session, List<LeasedRows.Claimed> locked, Ordering ordering)
            throws SQLException {
        Map<Long, Position> positions = positions(session, locked, ordering);
        List<LeasedRows.Claimed> heads = new ArrayList<>();
        List<Long> young = new ArrayList<>();
        List<Long> behind = new ArrayList<>();
        long settle = ordering.settle().toMillis() * 1000;
        for (LeasedRows.Claimed row : locked) {
            long id = row.task().lease().id().value();
            Position position = positions.get(id);
            if (position == null) {
                throw new IllegalStateException("task " + id + " vanished under its lock");
            }
            if (row.task().bizId().isEmpty() && !ordering.isByPayment()) {
                heads.add(row);
            } else if (position.hasOlder()) {
                behind.add(id);
            } else if (settle > 0 && position.age() < settle) {
                young.add(id);
            } else {
                heads.add(row);
            }
        }
        park(session, TaskOrderingSql.LET_SETTLE, settle, young);
        park(session, TaskOrderingSql.PARK, RECHECK_MICROS, behind);
        return heads;
    }

    private static Map<Long, Position> positions(JdbcSession session, List<LeasedRows.Claimed> rows, Ordering ordering)
            throws SQLException {
        List<Long> ids = rows.stream()
                .map(row -> row.task().lease().id().value())
                .sorted()
                .toList();
        TaskStatus blocking = ordering.isFailureBlocking() ? TaskStatus.FAILED : TaskStatus.PROCESSING;
        Map<Long, Position> positions = new HashMap<>();
        Row.Handler collect = row ->
                positions.put(row.getLong("id"), new Position(row.getLong("age_micros"), row.getBoolean("has_older")));
        MultiRowSql query = ordering.isByPayment() ? TaskOrderingSql.POSITION_BY_PAYMENT : TaskOrderingSql.POSITION;
        Batches.forEach(session, query, ids, collect, blocking.code());
        return positions;
    }

    private static void park(JdbcSession session, MultiRowSql statement, long micros, List<Long> ids)
            throws SQLException {
        int parked = Batches.updateAll(session, statement, ids.stream().sorted().toList(), micros);
        if (parked != ids.size()) {
            throw new IllegalStateException(
                    parked + " of " + ids.size() + " locked rows were parked: their state changed under the lock");
        }
    }
}
