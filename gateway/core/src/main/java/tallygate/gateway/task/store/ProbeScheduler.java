package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.ProbeStore.Cause;
import tallygate.gateway.task.work.TaskTransition;

/**
 * Schedules an <em>outcome probe</em>, a later question to the receiver, in the transaction that completes the task.
 * The probe asks whether the delivery took effect ({@code task_probe}), or for its order's balance
 * ({@code balance_probe}).
 */
public final class ProbeScheduler {

    private ProbeScheduler() {}

    static boolean needsProbe(TaskTransition transition) {
        return switch (transition) {
            case TaskTransition.Done done -> done.probeAfter().isPositive();
            case TaskTransition.Fail fail -> fail.isProbed();
            case TaskTransition.Retry _, TaskTransition.Park _, TaskTransition.Release _, TaskTransition.Lost _ ->
                false;
        };
    }

    /** One statement for all tasks that ended alike, which on one route are most. */
    static void schedule(JdbcSession session, List<TaskTransition> probed, Set<Lease> lost) throws SQLException {
        Map<Probe, List<TaskId>> tasks = new LinkedHashMap<>();
        for (TaskTransition transition : probed) {
            if (!lost.contains(transition.lease())) {
                tasks.computeIfAbsent(Probe.after(transition), _ -> new ArrayList<>())
                        .add(transition.lease().id());
            }
        }
        for (var alike : tasks.entrySet()) {
            Probe probe = alike.getKey();
            if (probe.isOfBalance()) {
                scheduleBalances(session, alike.getValue(), probe.delay());
                continue;
            }
            Batches.updateAll(
                    session,
                    ProbeSql.SCHEDULE,
                    alike.getValue(),
                    probe.cause().code(),
                    probe.delay(),
                    probe.response(),
                    probe.status().code());
        }
    }

    /** Has each task's route ask for the balance of its order. */
    public static void scheduleBalances(JdbcSession session, List<TaskId> tasks, Duration after) throws SQLException {
        Batches.updateAll(session, ProbeSql.SCHEDULE_BALANCES, tasks, after);
    }

    /** Makes the order's questions due now, on every route. */
    public static void askForBalanceNow(JdbcSession session, String order) throws SQLException {
        session.update(ProbeSql.BALANCE_NOW, IdColumns.column(order));
    }

    /** Has the route ask for the order's balance, for a movement that no attempt has delivered. */
    public static void scheduleBalance(JdbcSession session, String route, String order, Duration after)
            throws SQLException {
        session.update(ProbeSql.SCHEDULE_BALANCE, IdColumns.column(order), route, after);
    }

    private record Probe(Cause cause, Duration delay, String response, TaskStatus status, boolean isOfBalance) {
        static Probe after(TaskTransition transition) {
            return transition instanceof TaskTransition.Done done
                    ? new Probe(
                            Cause.DONE,
                            done.probeAfter(),
                            TextColumns.error(done.response()),
                            done.target(),
                            done.probesBalance())
                    : new Probe(Cause.FAILED, Duration.ZERO, "", transition.target(), false);
        }
    }

    /**
     * Whether a failed task's probe is still open, so that an operator may not resolve the task yet. The caller's lock
     * on the task prevents new probes. One that finishes concurrently only causes a harmless refusal.
     */
    public static boolean isPending(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(ProbeSql.IS_OPEN, task).exists();
    }
}
