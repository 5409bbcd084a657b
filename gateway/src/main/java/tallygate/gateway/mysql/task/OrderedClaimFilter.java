package tallygate.gateway.mysql.task;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.Ordering;
import tallygate.gateway.task.RefusalOrder;
import tallygate.gateway.task.TaskId;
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
        MultiRowSql query = ordering.isByPayment() ? TaskOrderingSql.POSITION_BY_PAYMENT : TaskOrderingSql.POSITION;
        Map<Long, Position> positions = positions(session, query, locked, ordering);
        List<LeasedRows.Claimed> heads = new ArrayList<>();
        List<Long> young = new ArrayList<>();
        List<LeasedRows.Claimed> behind = new ArrayList<>();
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
                behind.add(row);
            } else if (settle > 0 && position.age() < settle) {
                young.add(id);
            } else {
                heads.add(row);
            }
        }
        Set<TaskId> attemptFirst = ordering.passesRefused() ? passRefused(session, behind, heads, ordering) : Set.of();
        if (ordering.isByPayment()) {
            List<LeasedRows.Claimed> early = heads.stream()
                    .filter(row -> heads.stream().anyMatch(other -> takesBack(row.task(), other.task())))
                    .toList();
            heads.removeAll(early);
            behind.addAll(early);
        }
        park(session, TaskOrderingSql.LET_SETTLE, settle, young);
        park(
                session,
                TaskOrderingSql.PARK,
                RECHECK_MICROS,
                behind.stream().map(row -> id(row).value()).toList());
        RefusedTasks.makeDue(session, attemptFirst);
        return heads;
    }

    /**
     * Moves to the heads what is behind only refused tasks and may pass them.
     *
     * @return the refused tasks that must be attempted again first
     */
    private static Set<TaskId> passRefused(
            JdbcSession session, List<LeasedRows.Claimed> behind, List<LeasedRows.Claimed> heads, Ordering ordering)
            throws SQLException {
        Map<Long, Position> positions = positions(session, TaskOrderingSql.POSITION_WITHOUT_REFUSED, behind, ordering);
        Set<TaskId> starting =
                heads.stream().map(OrderedClaimFilter::id).collect(Collectors.toCollection(HashSet::new));
        Set<TaskId> attemptFirst = new TreeSet<>();
        behind.sort(Comparator.comparing((LeasedRows.Claimed row) -> row.task().createdAt())
                .thenComparing(OrderedClaimFilter::id));
        for (LeasedRows.Claimed row : behind) {
            if (!Objects.requireNonNull(positions.get(id(row).value())).hasOlder()) {
                RefusalOrder.Decision decision = RefusedTasks.decide(session, row, starting);
                attemptFirst.addAll(decision.attemptFirst());
                if (decision.passes()) {
                    starting.add(id(row));
                    heads.add(row);
                }
            }
        }
        behind.removeIf(row -> starting.contains(id(row)));
        return attemptFirst;
    }

    /** A payment passes a refund or dispute that came first and was turned down, so both can be heads. They must not run together. */
    private static boolean takesBack(LeasedTask task, LeasedTask other) {
        return (task.bizType().equals("refund") || task.bizType().equals("dispute"))
                && other.bizType().equals("payment")
                && ((!task.bizId().isEmpty() && task.bizId().equals(other.bizId()))
                        || !Collections.disjoint(
                                task.payment().ids(), other.payment().ids()));
    }

    private static TaskId id(LeasedRows.Claimed row) {
        return row.task().lease().id();
    }

    private static Map<Long, Position> positions(
            JdbcSession session, MultiRowSql query, List<LeasedRows.Claimed> rows, Ordering ordering)
            throws SQLException {
        List<Long> ids = rows.stream()
                .map(row -> row.task().lease().id().value())
                .sorted()
                .toList();
        TaskStatus blocking = ordering.isFailureBlocking() ? TaskStatus.FAILED : TaskStatus.PROCESSING;
        Map<Long, Position> positions = new HashMap<>();
        Row.Handler collect = row ->
                positions.put(row.getLong("id"), new Position(row.getLong("age_micros"), row.getBoolean("has_older")));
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
