package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.LateResultRule;
import tallygate.gateway.task.work.WorkStore.TakeOverResult;

/**
 * Takes over the leases of tasks for which a <em>late result</em> has come: a receiver's asynchronous report, such as a
 * queue consumer's, for which no attempt on this node waits. The new epoch fences any running attempt, and the caller
 * then writes the outcome. If a person has ended or holds the task, a success is only reported.
 */
public final class LateResultLease {
    private static final Actor RECEIVER = new Actor("receiver", "result");
    private static final String IS_REPORTED = """
        SELECT 1 FROM audit_log FORCE INDEX (k_object)
         WHERE object_type = 'task' AND object_id = ? AND action = 'task-result' AND after_state = 'reported'
        """;
    private static final String RECHECK = "UPDATE async_task SET " + WorkSql.RECHECK + " WHERE id = ?";

    /** Tells a person that the receiver has done a task that was resolved, cancelled or held. Runs under its lock. */
    @FunctionalInterface
    public interface Reporter {
        void report(JdbcSession session, TaskRow task) throws SQLException;
    }

    private final Transactor database;
    private final PayloadCipher cipher;
    private final Reporter reporter;

    public LateResultLease(Transactor database, PayloadCipher cipher, Reporter reporter) {
        this.cipher = cipher;
        this.database = database;
        this.reporter = reporter;
    }

    List<TakeOverResult> acquire(List<LateResults.Result> results, Set<String> routes, long owner, Duration lease) {
        Map<Long, LateResults.Result> byTask =
                results.stream().collect(Collectors.toMap(LateResults.Result::taskId, result -> result));
        return database.transaction("take over", session -> {
            Map<Long, TakeOverResult> taken = new HashMap<>();
            List<Long> running = new ArrayList<>();
            Batches.forEach(session, WorkSql.LOCK_FOR_RESULTS, byTask.keySet(), row -> {
                LateResults.Result result = Objects.requireNonNull(byTask.get(row.getLong("id")));
                if (answersRunningAttempt(result, row) && routes.contains(row.getString("route"))) {
                    running.add(result.taskId());
                    taken.put(result.taskId(), new TakeOverResult.Leased(leased(row), false));
                } else {
                    taken.put(result.taskId(), acquireLate(session, row, result, routes, owner, lease));
                }
            });
            requireChanged(running.size(), Batches.updateAll(session, WorkSql.TAKE_OVER_RUNNING, running, owner));
            return results.stream()
                    .map(result -> taken.getOrDefault(result.taskId(), new TakeOverResult.Ended()))
                    .toList();
        });
    }

    List<LeasedTask> completeRunning(List<Lease> attempts, Set<String> routes) {
        if (attempts.isEmpty() || routes.isEmpty()) {
            return List.of();
        }
        Set<Lease> answered = Set.copyOf(attempts);
        return database.transaction("complete running", session -> {
            List<LeasedTask> running = new ArrayList<>();
            Batches.forEach(session, WorkSql.LOCK_FOR_RESULTS, ids(attempts), row -> {
                if (row.getInt("status") == TaskStatus.PROCESSING.code()
                        && answered.contains(new Lease(new TaskId(row.getLong("id")), row.getInt("lease_epoch")))
                        && routes.contains(row.getString("route"))) {
                    running.add(leased(row));
                }
            });
            List<Lease> leases = running.stream().map(LeasedTask::lease).toList();
            requireChanged(leases.size(), Batches.updateAll(session, WorkSql.COMPLETE_RUNNING, ids(leases)));
            Batches.update(session, WorkSql.DONE_ATTEMPT, leases, (to, lease) -> to.addAll(lease.id(), lease.epoch()));
            return running;
        });
    }

    private static List<TaskId> ids(List<Lease> leases) {
        return leases.stream().map(Lease::id).toList();
    }

    /** Whether the result answers the attempt that holds the lease. All such tasks are taken over in one statement. */
    private static boolean answersRunningAttempt(LateResults.Result result, Row task) throws SQLException {
        return task.getInt("status") == TaskStatus.PROCESSING.code()
                && result.deliveryNumber().equals(OptionalInt.of(task.getInt("lease_epoch")));
    }

    private TakeOverResult acquireLate(
            JdbcSession session, Row row, LateResults.Result result, Set<String> routes, long owner, Duration lease)
            throws SQLException {
        TaskId id = new TaskId(row.getLong("id"));
        LateResultRule task = ResultHistory.rule(session, row, result.outcome());
        return switch (task.decide(result.deliveryNumber(), result.outcome())) {
            case ENDED -> new TakeOverResult.Ended();
            case SUPERSEDED -> new TakeOverResult.Superseded();
            case REPORT -> {
                reportOnce(session, id);
                yield task.isHeld() ? new TakeOverResult.Held() : new TakeOverResult.Ended();
            }
            case APPLY -> {
                if (!routes.contains(row.getString("route"))) {
                    yield new TakeOverResult.OtherRoute(row.getString("route"));
                }
                requireChanged(
                        1,
                        session.update(
                                WorkSql.TAKE_OVER,
                                owner,
                                lease,
                                id,
                                task.status().code(),
                                task.epoch()));
                if (task.status() == TaskStatus.FAILED) {
                    recordReopening(session, id);
                }
                yield new TakeOverResult.Leased(
                        leased(row), result.outcome() instanceof Outcome.Park && TaskStates.isAnswered(session, id));
            }
        };
    }

    private LeasedTask leased(Row row) throws SQLException {
        try {
            return LeasedRows.takenOver(row.results(), cipher);
        } catch (UnreadableException e) {
            throw new StoreException(StoreException.Kind.REFUSED, "task " + row.getLong("id") + ": " + e.getMessage());
        }
    }

    /** Leaves the same traces as an operator's retry, which the ledger and the integrity check rely on. */
    private static void recordReopening(JdbcSession session, TaskId id) throws SQLException {
        session.update(RECHECK, id);
        AuditSql.write(
                session,
                RECEIVER,
                new AuditSql.Entry(
                        "task-reopen",
                        "task",
                        id.toString(),
                        "status=FAILED",
                        "status=PROCESSING",
                        Sentence.of("outcome.late-done")));
    }

    private void reportOnce(JdbcSession session, TaskId id) throws SQLException {
        if (!session.prepare(IS_REPORTED, id.toString()).exists()) {
            AuditSql.write(
                    session,
                    RECEIVER,
                    new AuditSql.Entry("task-result", "task", id.toString(), "sent", "reported", "done"));
            reporter.report(
                    session, TaskRows.one(session.prepare(AdminSql.FIND, id)).orElseThrow());
        }
    }

    private static void requireChanged(int expected, int changed) {
        if (changed != expected) {
            throw new IllegalStateException(
                    changed + " of " + expected + " tasks were taken over: they changed under the lock");
        }
    }

    Map<Lease, Outcome> resultsAfter(List<Lease> leases) {
        return database.read("find results", session -> ResultHistory.resultsAfter(session, leases));
    }

    Optional<Duration> sinceLastSuccess(String route) {
        return database.read("last success", session -> ResultHistory.sinceLastSuccess(session, route));
    }
}
