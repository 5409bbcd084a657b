package tallygate.gateway.forwarding;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.forwarding.RefusalOrder.Refused;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.LeasedRows;
import tallygate.gateway.task.store.TaskOrderingSql;

/**
 * Reads from the attempt history what {@link RefusalOrder} needs to decide whether an event may pass older ones that
 * the shop has refused, with a status such as 400 or 500. Also makes due the retries that the decision asks for.
 */
final class RefusedTasks {
    /** Only this many of the latest refused tasks are read, since those have already passed the earlier ones. */
    private static final int OLDER_MAX = 32;

    /** A finished task's next_retry_time is when it finished. */
    private static final String SUCCESS = """
        SELECT next_retry_time
          FROM async_task FORCE INDEX (k_due)
         WHERE status = {task.success} AND lane = ? AND next_retry_time > ? AND attempts > 0
         ORDER BY next_retry_time
         LIMIT 1
        """;

    private static final MultiRowSql REFUSALS = MultiRowSql.of("""
        SELECT t.id, t.lane, t.attempts, t.next_retry_time, t.updated_at > a.ended_at AS is_requested, a.refusal_status, a.ended_at,
               (SELECT MIN(f.ended_at) FROM task_attempt f WHERE f.task_id = t.id AND f.refusal_status > 0) AS first_refused
          FROM async_task t FORCE INDEX (PRIMARY)
          STRAIGHT_JOIN task_attempt a ON a.task_id = t.id AND a.lease_epoch = t.lease_epoch
         WHERE t.status = {task.pending} AND a.refusal_status > 0 AND t.id IN ((…))
         ORDER BY t.created_at, t.id
        """, "?");

    /** A row that another node has locked is being claimed anyway. */
    private static final MultiRowSql LOCK = MultiRowSql.of("""
        SELECT id FROM async_task FORCE INDEX (PRIMARY) WHERE id IN ((…)) FOR UPDATE SKIP LOCKED
        """, "?");

    /**
     * A success shows a working shop only if it lies this far inside the time between a task's first and last refusal.
     * That leaves out calls that overlap the start or the end of an outage.
     */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private RefusedTasks() {}

    /** @param before the refused tasks that block the candidate, oldest first */
    static RefusalOrder.Decision decide(
            JdbcSession session, LeasedRows.Claimed candidate, QueuedTask task, List<QueuedTask> before)
            throws SQLException {
        // An event that happened before a refused one may be what the shop waits for.
        List<TaskId> earlier = before.reversed().stream()
                .filter(other -> !other.happenedAfter(task))
                .limit(OLDER_MAX)
                .map(QueuedTask::id)
                .toList();
        List<Refused> older = read(session, earlier);
        if (older.size() < earlier.size()) {
            return RefusalOrder.Decision.WAIT;
        }
        return RefusalOrder.decide(
                candidate.task().createdAt(),
                candidate.due(),
                task.progress().isRefused()
                        ? read(session, List.of(task.id())).stream().findFirst()
                        : Optional.empty(),
                older,
                candidate.task().createdAt().plus(candidate.task().age()));
    }

    private static List<Refused> read(JdbcSession session, List<TaskId> ids) throws SQLException {
        return Batches.list(session, REFUSALS, ids, row -> {
            Instant first = row.instant("first_refused");
            Instant last = row.instant("ended_at");
            int lane = row.getInt("lane");
            Optional<Instant> firstSuccess = successAfter(session, lane, first);
            boolean isByWorkingShop = firstSuccess.isPresent()
                    && successAfter(session, lane, first.plus(MARGIN))
                            .filter(last.minus(MARGIN)::isAfter)
                            .isPresent();
            return new Refused(
                    new TaskId(row.getLong("id")),
                    row.getInt("refusal_status"),
                    row.getInt("attempts"),
                    last,
                    row.instant("next_retry_time"),
                    firstSuccess,
                    isByWorkingShop,
                    row.getBoolean("is_requested"));
        });
    }

    private static Optional<Instant> successAfter(JdbcSession session, int lane, Instant after) throws SQLException {
        return session.prepare(SUCCESS, lane, after).first(row -> row.instant("next_retry_time"));
    }

    /** A task that has moved on meanwhile is left alone; its attempt wakes those behind it. */
    static void makeDue(JdbcSession session, Collection<TaskId> ids) throws SQLException {
        Batches.updateAll(
                session,
                TaskOrderingSql.ATTEMPT_EARLY,
                Batches.list(session, LOCK, List.copyOf(ids), row -> new TaskId(row.getLong("id"))));
    }
}
