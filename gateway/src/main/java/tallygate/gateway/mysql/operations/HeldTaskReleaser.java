package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.task.AdminSql;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.LocalizedText;
import tallygate.gateway.task.TaskRow;

/** Releases tasks that a revoked key may have signed, each only in the version that the requester saw. */
final class HeldTaskReleaser {
    static final String ONE = "task-release";
    static final String SOME = "tasks-release";

    /** Task ids named in the approval's summary. The detail lists all of them. */
    private static final int NAMED_MAX = 10;

    private static final String RELEASE =
            AdminSql.RELEASE + " AND CONCAT(status, '.', lease_epoch, '.', retry_count) = ?";
    private static final String BEFORE = "on hold";
    private static final String AFTER = "due at once";

    private final JdbcSession session;

    HeldTaskReleaser(JdbcSession session) {
        this.session = session;
    }

    static Approval.Action action(List<TaskRow> seen) {
        return seen.size() == 1
                ? new Approval.Action(ONE, "task", seen.getFirst().id().toString())
                : new Approval.Action(SOME, "tasks", Integer.toString(seen.size()));
    }

    /** The version of a single task, or one line of id and version per task. */
    static String detail(List<TaskRow> seen) {
        return seen.size() == 1
                ? ApprovedActionExecutor.version(seen.getFirst())
                : seen.stream()
                        .map(task -> task.id() + " " + ApprovedActionExecutor.version(task))
                        .collect(Collectors.joining("\n"));
    }

    static LocalizedText effect(List<TaskRow> seen) {
        String endpoints =
                seen.stream().map(TaskRow::endpoint).distinct().sorted().collect(Collectors.joining(", "));
        if (seen.size() == 1) {
            return LocalizedText.of("effect.release-one", seen.getFirst().id(), endpoints);
        }
        String named =
                seen.stream().limit(NAMED_MAX).map(task -> task.id().toString()).collect(Collectors.joining(", "));
        return LocalizedText.of(
                "effect.release-many", seen.size(), endpoints, named + (seen.size() > NAMED_MAX ? ", …" : ""));
    }

    /** The task ids in a selection's detail. */
    static List<String> tasks(String detail) {
        return detail.lines().map(line -> line.substring(0, line.indexOf(' '))).toList();
    }

    Optional<ApprovedActionExecutor.Change> releaseOne(long task, String version) throws SQLException {
        return release(task, version)
                ? Optional.of(new ApprovedActionExecutor.Change(BEFORE, AFTER))
                : Optional.empty();
    }

    private boolean release(long task, String version) throws SQLException {
        return session.update(RELEASE, task, version) == 1;
    }

    /** @return empty, with nothing done, if all tasks have changed since the request */
    Optional<ApprovedActionExecutor.Change> releaseAll(
            long approval, String detail, ApprovedActionExecutor.Approved approved) throws SQLException {
        List<String> changed = new ArrayList<>();
        for (String line : detail.lines().toList()) {
            String[] task = line.split(" ", 2);
            if (release(Long.parseLong(task[0]), task[1])) {
                audit(approval, task[0], approved);
            } else {
                changed.add(task[0]);
            }
        }
        long released = detail.lines().count() - changed.size();
        return released == 0
                ? Optional.empty()
                : Optional.of(new ApprovedActionExecutor.Change(
                        BEFORE,
                        released + " " + AFTER
                                + (changed.isEmpty() ? "" : ", " + changed.size() + " had changed meanwhile")));
    }

    private void audit(long approval, String task, ApprovedActionExecutor.Approved approved) throws SQLException {
        Actor actor = approved.by();
        String after = "approval " + approval + " asked by " + approved.requestedBy() + ": " + AFTER;
        AuditSql.write(session, actor, new AuditSql.Entry(ONE, "task", task, BEFORE, after, approved.reason()));
    }
}
