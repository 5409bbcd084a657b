package tallygate.gateway.mysql.task;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.ProbeStore.Cause;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskTransition;

/** Schedules an outcome probe in the transaction that completes the task. */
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

    static void schedule(JdbcSession session, List<TaskTransition> probed, Set<Lease> lost) throws SQLException {
        for (TaskTransition transition : probed) {
            if (!lost.contains(transition.lease())) {
                Cause cause = transition instanceof TaskTransition.Done ? Cause.DONE : Cause.FAILED;
                Duration delay = transition instanceof TaskTransition.Done done ? done.probeAfter() : Duration.ZERO;
                session.update(
                        ProbeSql.SCHEDULE,
                        cause.code(),
                        delay,
                        transition instanceof TaskTransition.Done done ? TextColumns.error(done.response()) : "",
                        transition.lease().id(),
                        transition.target().code());
            }
        }
    }

    /** The task's row lock prevents new probes. One that finishes concurrently only causes a harmless refusal. */
    public static boolean isPending(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(ProbeSql.IS_OPEN, task).exists();
    }
}
