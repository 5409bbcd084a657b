package tallygate.gateway.mysql.reconcile;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Objects;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.mysql.jdbc.Row;

/** Maps {@code discrepancy} rows. */
final class DiscrepancyRows {
    private DiscrepancyRows() {}

    static DiscrepancyRow row(Row row) throws SQLException {
        return new DiscrepancyRow(
                row.getLong("id"),
                row.getInt("version"),
                new DiscrepancyFinding(
                        row.getString("kind"),
                        row.text("source"),
                        row.text("reference"),
                        row.getString("statement"),
                        row.optionalLong("task_id"),
                        row.text("biz_id"),
                        row.optionalLong("ours_minor"),
                        row.optionalLong("theirs_minor"),
                        row.getString("currency"),
                        row.getString("detail"),
                        row.optionalString("bill_day").map(LocalDate::parse),
                        sentence(row),
                        DiscrepancyFinding.Delivery.values()[row.getInt("delivery")]),
                DiscrepancyStatus.of(row.getInt("status")),
                row.getString("owner"),
                row.getString("note"),
                DiscrepancyMove.Resolve.unescaped(row.getString("resolution")),
                row.getString("resolved_by"),
                row.instant("opened_at"),
                row.instant("updated_at"),
                row.instant("seen_at"),
                row.optionalInstant("resolved_at"));
    }

    /** A node of an older version updates only the English detail, which then prevails. */
    private static Sentence sentence(Row row) throws SQLException {
        String detail = row.getString("detail");
        Sentence stored = Sentence.fromJson(Objects.requireNonNullElse(row.getString("sentence"), "{}"), detail);
        return stored.english().startsWith(detail) ? stored : Sentence.verbatim(detail);
    }
}
