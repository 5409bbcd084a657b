package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.LocalizedText;

/** Reads approval requests. */
final class ApprovalRows {
    private static final String SELECT = """
        SELECT id, action, object_type, object_id, effect, requested_by, reason, requested_at, status, expires_at,
               decided_by, decided_at, note, IF(object_type = 'tasks', detail, '') AS task_lines, arguments
          FROM approval
        """;

    static final String BY_ID = SELECT + " WHERE id = ?";
    static final String NEWEST = SELECT + " ORDER BY id DESC LIMIT ?";

    private ApprovalRows() {}

    static Approval read(Row row) throws SQLException {
        String decidedBy = row.getString("decided_by");

        return new Approval(
                row.getLong("id"),
                new Approval.Action(row.getString("action"), row.getString("object_type"), row.getString("object_id")),
                LocalizedText.decode(row.getString("arguments"), row.getString("effect")),
                HeldTaskReleaser.tasks(row.getString("task_lines")),
                new Approval.Request(
                        row.getString("requested_by"), row.getString("reason"), row.instant("requested_at")),
                Approval.State.values()[row.getInt("status")],
                row.instant("expires_at"),
                row.optionalInstant("decided_at").map(at -> new Approval.Decided(decidedBy, at)),
                row.getString("note"));
    }
}
