package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.OperatorAction.ReleaseTasks;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.store.OperatorUpdates;

/**
 * Releases tasks that were stopped because they arrived under a revoked signing key and may be forged. A task is
 * released only if it still has the version ({@code status.epoch.retries}) that the requester saw.
 */
final class ReleaseTasksHandler extends ActionHandler<ReleaseTasks> {
    private static final String ONE = "task-release";
    private static final String SOME = "tasks-release";

    /** Task ids named in the summary. The detail lists all of them. */
    private static final int NAMED_MAX = 10;

    private static final String BEFORE = "on hold";
    private static final String AFTER = "due at once";

    ReleaseTasksHandler() {
        super(ReleaseTasks.class, List.of(ONE, SOME), Permission.OPERATE);
    }

    /** The detail is the version of a single task, or one line of id and version per task. */
    @Override
    public Proposal propose(JdbcSession session, ReleaseTasks action) throws SQLException {
        List<TaskRow> seen = action.seen();
        List<TaskId> ids = seen.stream().map(TaskRow::id).toList();
        Sentence amounts = TaskAmounts.summary(session, ids);
        String endpoints =
                seen.stream().map(TaskRow::endpoint).distinct().sorted().collect(Collectors.joining(", "));
        if (seen.size() == 1) {
            return new Proposal(
                    ActionHandler.onTask(ONE, ids.getFirst()),
                    version(seen.getFirst()),
                    Sentence.of("effect.release-one", ids.getFirst(), endpoints).append(amounts));
        }
        String named = ids.stream().limit(NAMED_MAX).map(TaskId::toString).collect(Collectors.joining(", "))
                + (ids.size() > NAMED_MAX ? ", …" : "");
        return new Proposal(
                new Approval.Action(SOME, "tasks", Integer.toString(seen.size())),
                seen.stream().map(task -> task.id() + " " + version(task)).collect(Collectors.joining("\n")),
                Sentence.of("effect.release-many", seen.size(), endpoints, named)
                        .append(amounts));
    }

    private static String version(TaskRow task) {
        return task.status().code() + "." + task.leaseEpoch() + "." + task.retryCount();
    }

    /** The task ids in the detail of a request about several tasks. */
    static List<String> tasks(String detail) {
        return detail.lines().map(line -> line.substring(0, line.indexOf(' '))).toList();
    }

    /** A request about several tasks is outdated only if all of them have changed. */
    @Override
    public Optional<Change> execute(JdbcSession session, Approved approved) throws SQLException {
        if (approved.target().name().equals(ONE)) {
            return release(session, approved.task(), approved.detail(), approved)
                    ? Optional.of(new Change(BEFORE, AFTER))
                    : Optional.empty();
        }
        List<String> lines = approved.detail().lines().toList();
        String after = "approval " + approved.id() + " asked by " + approved.requestedBy() + ": " + AFTER;
        int released = 0;
        for (String line : lines) {
            String[] task = line.split(" ", 2);
            if (release(session, TaskId.of(task[0]), task[1], approved)) {
                AuditSql.write(
                        session,
                        approved.by(),
                        new AuditSql.Entry(ONE, "task", task[0], BEFORE, after, approved.reason()));
                released++;
            }
        }
        String changed = released == lines.size() ? "" : ", " + (lines.size() - released) + " had changed meanwhile";
        return released == 0 ? Optional.empty() : Optional.of(new Change(BEFORE, released + " " + AFTER + changed));
    }

    private static boolean release(JdbcSession session, TaskId task, String version, Approved approved)
            throws SQLException {
        return OperatorUpdates.releaseSuspect(session, task, version, approved.by(), approved.reason());
    }
}
