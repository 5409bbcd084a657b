package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.store.LongIds;

/** Collects the new and changed rows of {@code ledger_entry} of one transaction. */
final class EntryWriter {
    private static final String INTO = """
        INSERT INTO ledger_entry (occurred_at, effect_key, account, provider, kind, delta_minor, currency, order_id,
                                  payment_id, corrects, task_id, is_test, is_unverified, overlong, entered_at)
        VALUES (…)
        """;
    private static final String ROW = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3))";
    private static final MultiRowSql INSERT = MultiRowSql.fineGrained(INTO, ROW);
    private static final MultiRowSql UPDATE = MultiRowSql.fineGrained(
            INTO
                    + " ON DUPLICATE KEY UPDATE order_id = VALUES(order_id), task_id = VALUES(task_id), overlong ="
                    + " VALUES(overlong)",
            ROW);

    private record Row(StoredEntry entry, String provider) {}

    private final List<Row> inserts = new ArrayList<>();
    private final List<Row> updates = new ArrayList<>();

    void add(Payment before, Payment after, String provider) {
        List<StoredEntry> stored = StoredEntry.of(before);
        List<StoredEntry> wanted = StoredEntry.of(after);
        for (int i = 0; i < wanted.size(); i++) {
            if (i >= stored.size()) {
                insert(wanted.get(i), provider);
            } else if (!wanted.get(i).equals(stored.get(i))) {
                updates.add(new Row(wanted.get(i), provider));
            }
        }
    }

    void insert(StoredEntry entry, String provider) {
        inserts.add(new Row(entry, provider));
    }

    /** @param lateBefore an older entry may be in an hour that has a summary */
    void write(JdbcSession session, Instant lateBefore) throws SQLException {
        Batches.update(session, INSERT, inserts, EntryWriter::bind);
        Batches.update(session, UPDATE, updates, EntryWriter::bind);
        LedgerHours.discard(
                session,
                Stream.concat(inserts.stream(), updates.stream())
                        .map(row -> row.entry().time())
                        .filter(lateBefore::isAfter)
                        .toList());
    }

    private static void bind(Params to, Row row) throws SQLException {
        StoredEntry entry = row.entry();
        var overlong = new LongIds();
        to.add(entry.time())
                .addBlob(overlong.column("effect_key", entry.effectKey()))
                .addBlob(overlong.column("account", entry.account()))
                .add(row.provider())
                .add(entry.kind())
                .add(entry.amount().minor())
                .add(entry.amount().currency())
                .addBlob(overlong.column("order_id", entry.order()))
                .addBlob(overlong.column("payment_id", entry.paymentId()))
                .addBlob(entry.corrects().isEmpty() ? null : IdColumns.column(entry.corrects()))
                .add(entry.task())
                .add(entry.isTest() ? 1 : 0)
                .add(entry.isUnverified() ? 1 : 0)
                .addBlob(overlong.bytes());
    }
}
