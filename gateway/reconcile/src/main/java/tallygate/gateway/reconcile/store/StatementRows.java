package tallygate.gateway.reconcile.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;
import tallygate.signature.HashAlgorithm;

/** Binds and maps statement rows. */
public final class StatementRows {
    /**
     * The size of the usual result with its task id. Rows that grew when they are matched would split every full page.
     */
    private static final int RESULT_BYTES = "matched".length() + Long.BYTES;

    private StatementRows() {}

    static void bind(Params to, String source, StoredStatementRow stored, byte[] key) throws SQLException {
        StatementRow row = stored.row();
        RowIds ids = row.ids();
        to.addAll(
                        stored.file(),
                        row.line(),
                        IdColumns.column(source),
                        stored.day(),
                        key,
                        row.kind().code(),
                        IdColumns.column(ids.transaction()),
                        IdColumns.column(ids.original()),
                        IdColumns.column(ids.order()),
                        IdColumns.column(ids.refund()))
                .addBytes(String.join("\n", ids.effects()))
                .addAll(
                        row.grossMinor(),
                        row.currency(),
                        row.fee().amount(),
                        row.fee().currency(),
                        TextColumns.truncate(row.status(), 64),
                        row.occurredAt(),
                        row.settlement().net(),
                        row.settlement().currency(),
                        IdColumns.column(row.settlement().payout()),
                        row.details().refundedMinor(),
                        IdColumns.column(row.details().movement()),
                        row.details().disputedMinor(),
                        row.details().isRecurring(),
                        row.details().isOfSubMerchant(),
                        row.settlement().balanceMinor(),
                        stored.result(),
                        stored.task(),
                        stored.bookedDay(),
                        new byte[stored.result().isEmpty() ? RESULT_BYTES : 0]);
    }

    /** Identifies a movement across files. The status is left out because it can change between exports. */
    static byte[] key(StatementRow row) {
        MessageDigest digest = HashAlgorithm.SHA256.newDigest();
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
        MessageDigest digest = HashAlgorithm.SHA256.newDigest();
        digest.update(key(row));
        return digest.digest(
                (row.occurredAt() + " " + row.signedMinor() + " " + row.ids().refund())
                        .getBytes(StandardCharsets.UTF_8));
    }

    public static StoredStatementRow stored(Row row) throws SQLException {
        String effects = row.text("effects");
        StatementRow read = new StatementRow(
                row.getLong("line"),
                RowKind.of(row.getInt("kind")),
                new RowIds(
                        row.text("txn"),
                        row.text("original"),
                        row.text("order_no"),
                        row.text("refund_no"),
                        effects.isEmpty() ? List.of() : List.of(effects.split("\n"))),
                row.getLong("gross_minor"),
                row.getString("currency"),
                new Fee(row.optionalDecimal("fee"), row.getString("fee_currency")),
                row.getString("word"),
                row.instant("occurred_at"),
                new Settlement(
                        row.optionalDecimal("net"),
                        row.getString("net_currency"),
                        row.text("payout"),
                        row.optionalLong("balance_minor")),
                new StatementRow.Details(
                        row.text("movement"),
                        row.getLong("refunded_minor"),
                        row.getLong("disputed_minor"),
                        row.getBoolean("is_recurring"),
                        row.getBoolean("is_sub_merchant")));
        return new StoredStatementRow(
                row.getLong("file_id"),
                optionalDay(row, "bill_day").orElseThrow(),
                read,
                row.getString("verdict"),
                row.optionalId("task_id", TaskId::new),
                booked(row, read),
                optionalDay(row, "booked_day"));
    }

    /** NULL stands for the row's own amount, and an empty currency for nothing. */
    private static Optional<Money> booked(Row row, StatementRow own) throws SQLException {
        Money booked = row.has("booked_currency")
                ? new Money(row.getLong("booked_minor"), row.getString("booked_currency"))
                : new Money(own.grossMinor(), own.currency());
        return Optional.of(booked).filter(money -> !money.currency().isEmpty());
    }

    static Optional<LocalDate> optionalDay(Row row, String column) throws SQLException {
        return Optional.ofNullable(row.results().getObject(column, LocalDate.class));
    }

    static StoredFile file(Row row) throws SQLException {
        int contents = row.getInt("contents");
        return new StoredFile(
                row.getLong("id"),
                HexFormat.of().formatHex(row.getBytes("sha256")),
                row.getString("format"),
                row.getString("file_name"),
                row.date("bill_day"),
                row.getInt("status") == ReconcileCodes.StatementFile.IMPORTED.ordinal(),
                row.getLong("rows_new"),
                row.getLong("rows_known"),
                row.getBoolean("covers_day"),
                row.optionalInstant("ended_at"),
                Stream.of(Contents.values())
                        .filter(part -> (contents & 1 << part.ordinal()) != 0)
                        .collect(Collectors.toUnmodifiableSet()));
    }
}
