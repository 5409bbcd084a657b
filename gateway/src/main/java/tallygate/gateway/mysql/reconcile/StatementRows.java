package tallygate.gateway.mysql.reconcile;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;

/** Binds and maps statement rows. */
final class StatementRows {
    private StatementRows() {}

    static void bind(Params to, String source, StoredStatementRow stored, byte[] key) throws SQLException {
        StatementRow row = stored.row();
        RowIds ids = row.ids();
        to.add(stored.file())
                .add(row.line())
                .add(IdColumns.column(source))
                .add(stored.day().toString())
                .add(key)
                .add(row.kind().code())
                .add(IdColumns.column(ids.transaction()))
                .add(IdColumns.column(ids.original()))
                .add(IdColumns.column(ids.order()))
                .add(IdColumns.column(ids.refund()))
                .addBytes(String.join("\n", ids.effects()))
                .add(row.grossMinor())
                .add(row.currency())
                .addOrNull(row.fee().amount().map(BigDecimal::toPlainString).orElse(null))
                .add(row.fee().currency())
                .add(TextColumns.truncate(row.status(), 64))
                .add(row.occurredAt())
                .addOrNull(row.settlement().net().map(BigDecimal::toPlainString).orElse(null))
                .add(row.settlement().currency())
                .add(IdColumns.column(row.settlement().payout()))
                .add(row.details().refundedMinor())
                .add(IdColumns.column(row.details().movement()))
                .add(row.details().disputedMinor())
                .add(row.details().isRecurring() ? 1 : 0)
                .add(row.settlement().balanceMinor())
                .add(stored.result())
                .add(stored.task().stream().mapToLong(TaskId::value).findAny());
    }

    /** Identifies a movement across files. The status is left out because it can change between exports. */
    static byte[] key(StatementRow row) {
        MessageDigest digest = IdColumns.sha256();
        digest.update((byte) row.kind().code());
        String id = row.details().movement().isEmpty()
                ? row.ids().transaction()
                : row.details().movement();
        for (String part : new String[] {id, row.currency()}) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            digest.update(ByteBuffer.allocate(4).putInt(bytes.length).flip());
            digest.update(bytes);
        }
        if (row.kind() == RowKind.UNKNOWN) {
            digest.update(row.status().getBytes(StandardCharsets.UTF_8));
        }
        digest.update(ByteBuffer.allocate(8).putLong(row.grossMinor()).flip());
        return digest.digest();
    }

    /** For a row that has the key of another movement. */
    static byte[] distinctKey(StatementRow row) {
        MessageDigest digest = IdColumns.sha256();
        digest.update(key(row));
        return digest.digest(
                (row.occurredAt() + " " + row.signedMinor() + " " + row.ids().refund())
                        .getBytes(StandardCharsets.UTF_8));
    }

    static List<StoredStatementRow> read(Params params) throws SQLException {
        List<StoredStatementRow> found = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                found.add(stored(rows));
            }
        }
        return found;
    }

    static StoredStatementRow stored(ResultSet row) throws SQLException {
        String effects = DiscrepancyRows.text(row, "effects");
        StatementRow read = new StatementRow(
                row.getLong("line"),
                RowKind.of(row.getInt("kind")),
                new RowIds(
                        DiscrepancyRows.text(row, "txn"),
                        DiscrepancyRows.text(row, "original"),
                        DiscrepancyRows.text(row, "order_no"),
                        DiscrepancyRows.text(row, "refund_no"),
                        effects.isEmpty() ? List.of() : List.of(effects.split("\n"))),
                row.getLong("gross_minor"),
                row.getString("currency"),
                new Fee(Optional.ofNullable(row.getBigDecimal("fee")), row.getString("fee_currency")),
                row.getString("word"),
                Params.instant(row, row.findColumn("occurred_at")),
                new Settlement(
                        Optional.ofNullable(row.getBigDecimal("net")),
                        row.getString("net_currency"),
                        DiscrepancyRows.text(row, "payout"),
                        DiscrepancyRows.optional(row, "balance_minor")),
                new StatementRow.Details(
                        DiscrepancyRows.text(row, "movement"),
                        row.getLong("refunded_minor"),
                        row.getLong("disputed_minor"),
                        row.getBoolean("is_recurring")));
        return new StoredStatementRow(
                row.getLong("file_id"),
                LocalDate.parse(row.getString("bill_day")),
                read,
                row.getString("verdict"),
                DiscrepancyRows.optional(row, "task_id").stream()
                        .mapToObj(TaskId::new)
                        .findAny());
    }

    static List<StoredFile> files(Params params) throws SQLException {
        List<StoredFile> found = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                found.add(new StoredFile(
                        rows.getLong(1),
                        rows.getString(2),
                        rows.getString(3),
                        LocalDate.parse(rows.getString(4)),
                        rows.getInt(5) == 1,
                        rows.getLong(6),
                        rows.getLong(7),
                        rows.getLong(8),
                        rows.getBoolean("covers_day"),
                        DiscrepancyRows.instant(rows, rows.findColumn("ended_at"))));
            }
        }
        return found;
    }
}
