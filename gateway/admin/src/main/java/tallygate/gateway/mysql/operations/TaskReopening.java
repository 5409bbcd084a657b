package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.task.AdminSql;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** Makes a failed or delivered task pending again, as one step of a larger action. */
public final class TaskReopening {
    private TaskReopening() {}

    /** The caller has locked the task and read its status. */
    public static void reopen(JdbcSession session, TaskId task, TaskStatus before, Actor actor, String reason)
            throws SQLException {
        int pending = TaskStatus.PENDING.code();
        if (session.update(AdminSql.CHANGE, pending, pending, task, before.code()) != 1) {
            throw new IllegalStateException("task " + task + " changed under its lock");
        }
        String action = before == TaskStatus.SUCCESS ? "task-force" : "task-reopen";
        AuditSql.write(
                session,
                actor,
                new AuditSql.Entry(action, "task", task.toString(), "status=" + before, "status=PENDING", reason));
    }
}
