package tallygate.gateway.mysql.reconcile;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.mysql.jdbc.Params;

/** Maps {@code discrepancy} rows in the column order of {@link DiscrepancySql}. */
public final class DiscrepancyRows {
    private DiscrepancyRows() {}

    static List<DiscrepancyRow> read(Params params) throws SQLException {
        List<DiscrepancyRow> found = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                found.add(row(rows));
            }
        }
        return found;
    }

    private static DiscrepancyRow row(ResultSet row) throws SQLException {
        return new DiscrepancyRow(
                row.getLong(1),
                row.getInt(2),
                new DiscrepancyFinding(
                        row.getString(3),
                        text(row, 4),
                        text(row, 5),
                        row.getString(6),
                        optional(row, 7),
                        text(row, 8),
                        optional(row, 9),
                        optional(row, 10),
                        row.getString(11),
                        row.getString(12),
                        Optional.ofNullable(row.getString("bill_day")).map(LocalDate::parse),
                        sentence(row),
                        DiscrepancyFinding.Delivery.values()[row.getInt("delivery")]),
                DiscrepancyStatus.of(row.getInt(13)),
                row.getString(14),
                row.getString(15),
                row.getString(16),
                row.getString(17),
                Params.instant(row, 18),
                Params.instant(row, 19),
                Params.instant(row, 20),
                instant(row, 21));
    }

    /** A node of an older version updates only the English detail, which then prevails. */
    private static Sentence sentence(ResultSet row) throws SQLException {
        String detail = row.getString("detail");
        Sentence stored = Sentence.fromJson(Objects.requireNonNullElse(row.getString("sentence"), "{}"), detail);
        return stored.english().startsWith(detail) ? stored : Sentence.verbatim(detail);
    }

    static String text(ResultSet row, String column) throws SQLException {
        return new String(row.getBytes(column), StandardCharsets.UTF_8);
    }

    static OptionalLong optional(ResultSet row, String column) throws SQLException {
        return optional(row, row.findColumn(column));
    }

    /** Text of a VARBINARY column that is not null. */
    public static String text(ResultSet row, int column) throws SQLException {
        return new String(row.getBytes(column), StandardCharsets.UTF_8);
    }

    static OptionalLong optional(ResultSet row, int column) throws SQLException {
        long value = row.getLong(column);
        return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(value);
    }

    static Optional<Instant> instant(ResultSet row, int column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, LocalDateTime.class))
                .map(time -> time.toInstant(ZoneOffset.UTC));
    }
}
