package tallygate.gateway.mysql.task;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.Ordering;
import tallygate.gateway.task.QueuedTask;
import tallygate.gateway.task.RefusalOrder;
import tallygate.gateway.task.StripeEvents;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Passes only the oldest unfinished task of each business key and parks the rest. The caller locks the candidates.
 * Older tasks are read without locks, which is safe because after the settle time they can finish but no longer appear.
 */
final class OrderedClaimFilter {
    /** Minimum delay before a parked task is rechecked without a wake-up. Grows with its age. */
    private static final long RECHECK_MICROS = 30_000_000;

    private final JdbcSession session;
    private final Ordering ordering;
    private final KnownRefusals refusals;
    private final List<LeasedRows.Claimed> heads = new ArrayList<>();
    private final List<TaskId> young = new ArrayList<>();
    private final List<TaskId> behind = new ArrayList<>();

    /** Refused tasks that must be attempted again before another may pass them. */
    private final Set<TaskId> attemptFirst = new TreeSet<>();

    /** For one claim. */
    OrderedClaimFilter(JdbcSession session, Ordering ordering, KnownRefusals refusals) {
        this.session = session;
        this.ordering = ordering;
        this.refusals = refusals;
    }

    private record Position(Duration age, boolean hasOlder) {}

    List<LeasedRows.Claimed> heads(List<LeasedRows.Claimed> locked) throws SQLException {
        if (ordering.isByPayment()) {
            placeByPayment(locked);
        } else {
            placeByKey(locked);
        }
        park(TaskOrderingSql.LET_SETTLE, ordering.settle().toMillis() * 1000, young);
        park(TaskOrderingSql.PARK, RECHECK_MICROS, behind);
        RefusedTasks.makeDue(session, attemptFirst);
        return heads;
    }

    private void place(LeasedRows.Claimed row, Position position) {
        if (position.hasOlder()) {
            behind.add(id(row));
        } else if (ordering.settle().isPositive() && position.age().compareTo(ordering.settle()) < 0) {
            young.add(id(row));
        } else {
            heads.add(row);
        }
    }

    private void placeByKey(List<LeasedRows.Claimed> locked) throws SQLException {
        TaskStatus blocking = ordering.isFailureBlocking() ? TaskStatus.FAILED : TaskStatus.PROCESSING;
        Map<TaskId, Position> positions = new HashMap<>();
        Row.Handler collect = row -> positions.put(
                row.taskId("id"),
                new Position(Duration.ofMillis(row.getLong("age_micros") / 1000), row.getBoolean("has_older")));
        Batches.forEach(
                session,
                TaskOrderingSql.POSITION,
                locked.stream().map(OrderedClaimFilter::id).sorted().toList(),
                collect,
                blocking.code());
        for (LeasedRows.Claimed row : locked) {
            Position position = positions.get(id(row));
            if (position == null) {
                throw new IllegalStateException("task " + id(row) + " vanished under its lock");
            }
            if (row.task().bizId().isEmpty()) {
                heads.add(row);
            } else {
                place(row, position);
            }
        }
    }

    /**
     * Places the candidates oldest first. The first row that fits decides.
     *
     * <pre>
     * The candidate                                                        Goes
     * is blocked by no relative; an unwanted one blocks only its like      ahead
     * is blocked only by refused ones, and {@link RefusalOrder} lets it    ahead
     * is anything else                                                     behind
     * </pre>
     *
     * <p>Of those that go ahead, a refund or dispute then yields to its payment, and unwanted ones start last.
     */
    private void placeByPayment(List<LeasedRows.Claimed> locked) throws SQLException {
        Relatives relatives = Relatives.ofCandidates(
                session,
                locked.stream()
                        .collect(Collectors.toMap(
                                OrderedClaimFilter::id, row -> row.task().payment())),
                ordering.isFailureBlocking());
        List<LeasedRows.Claimed> byArrival = new ArrayList<>(locked);
        byArrival.sort(Comparator.comparing(row -> relatives.candidate(id(row)).arrival()));
        for (LeasedRows.Claimed row : byArrival) {
            QueuedTask task = relatives.candidate(id(row));
            List<QueuedTask> before = relatives.of(task).stream()
                    .filter(other -> blocks(other, task))
                    .toList();
            boolean mustWait = !before.isEmpty() && !passes(row, task, before);
            place(
                    isNoLateState(row.task(), task, relatives)
                            ? new LeasedRows.Claimed(row.task().inOrder(), row.due(), row.effectOf())
                            : row,
                    new Position(task.progress().age(), mustWait));
        }
        parkRefundsBehindTheirPayments(relatives);
        heads.sort(Comparator.comparing(row -> isUnwanted(relatives.candidate(id(row)))));
    }

    /** True spares the delivery its own search for newer events. Any event may have passed an unwanted one. */
    private boolean isNoLateState(LeasedTask leased, QueuedTask task, Relatives relatives) {
        return task.isPrompt() || (relatives.isNewest(task) && !isUnwanted(task) && !billsSubscription(leased));
    }

    private static boolean billsSubscription(LeasedTask task) {
        return StripeEvents.setsSubscription(task.eventType())
                && !StripeEvents.subscriptionOf(task.eventType(), task.content())
                        .isEmpty();
    }

    /** A payment passes a refund or dispute that came first and was turned down. They must not start together. */
    private void parkRefundsBehindTheirPayments(Relatives relatives) {
        List<LeasedRows.Claimed> early = heads.stream()
                .filter(row -> heads.stream()
                        .anyMatch(other ->
                                takesBack(row.task(), other.task()) && !isUnwanted(relatives.candidate(id(other)))))
                .toList();
        heads.removeAll(early);
        early.forEach(row -> behind.add(id(row)));
    }

    /** Unwanted events delay no others. Those that are due together keep their order, in case the shop is repaired. */
    private boolean blocks(QueuedTask other, QueuedTask task) {
        return other.blocks(task, ordering.isFailureBlocking())
                && (!isUnwanted(other) || (isUnwanted(task) && (other.isRunning() || other.awaitsTurn())));
    }

    private boolean isUnwanted(QueuedTask task) {
        return ordering.passesRefused() && refusals.isUnwanted(task.route(), task.type());
    }

    /** Whether the tasks before this one are all refused, and {@link RefusalOrder} lets it pass them. */
    private boolean passes(LeasedRows.Claimed row, QueuedTask task, List<QueuedTask> before) throws SQLException {
        if (!ordering.passesRefused()
                || before.stream()
                        .anyMatch(other -> !other.progress().isRefused() || isUnwanted(other) || isStarting(other))) {
            return false;
        }
        RefusalOrder.Decision decision = RefusedTasks.decide(session, row, task, before);
        attemptFirst.addAll(decision.attemptFirst());
        return decision.passes();
    }

    private boolean isStarting(QueuedTask task) {
        return heads.stream().anyMatch(head -> id(head).equals(task.id()));
    }

    /** Whether the task is a refund or dispute of the other's payment or order. */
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

    private void park(MultiRowSql statement, long micros, List<TaskId> ids) throws SQLException {
        int parked = Batches.updateAll(session, statement, ids.stream().sorted().toList(), micros);
        if (parked != ids.size()) {
            throw new IllegalStateException(
                    parked + " of " + ids.size() + " locked rows were parked: their state changed under the lock");
        }
    }
}
