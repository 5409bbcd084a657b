package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.store.LongIds;

/** Reads rows of {@code ledger_entry} as they are stored, to compare them with their payments. */
final class EntryRows {
    private static final String COLUMNS = """
        SELECT occurred_at, effect_key, account, kind, delta_minor, currency, order_id, payment_id, corrects, task_id, is_test,
               is_unverified, overlong
        """;
    private static final String SELECT = COLUMNS + " FROM ledger_entry FORCE INDEX (%s) ";
    /** A join, because the server would test each row against a whole list of alternatives. */
    private static final MultiRowSql BY_KEY = MultiRowSql.of(
            COLUMNS + """
                  FROM ((…)) wanted
                  STRAIGHT_JOIN ledger_entry FORCE INDEX (PRIMARY) ON occurred_at = wanted_time AND effect_key = wanted_key
                """,
            "SELECT CAST(? AS DATETIME(3)) AS wanted_time, LEFT(CAST(? AS BINARY), 255) AS wanted_key",
            " UNION ALL ");

    private static final MultiRowSql OF_PAYMENT =
            MultiRowSql.of(SELECT.formatted("k_order") + " WHERE order_id = ? AND payment_id IN ((…))", "?");
    private static final MultiRowSql AT_TIME =
            MultiRowSql.of(SELECT.formatted("PRIMARY") + " WHERE occurred_at = ? AND payment_id IN ((…))", "?");
    private static final String OF_ORDER = SELECT.formatted("k_order") + " WHERE order_id = ? LIMIT ?";
    private static final MultiRowSql SEARCH =
            MultiRowSql.of(SELECT.formatted("PRIMARY") + " WHERE payment_id IN ((…))", "?");
    private static final String PAGE = SELECT.formatted("PRIMARY") + """
         WHERE (occurred_at > ? OR occurred_at = ? AND effect_key > ?) AND occurred_at < ?
         ORDER BY occurred_at, effect_key
         LIMIT ?
        """;
    private static final String DELETE = "DELETE FROM ledger_entry WHERE occurred_at = ? AND effect_key = ?";

    private EntryRows() {}

    /** The entries of some orders. */
    static MultiRowSql ofOrders(int limit, boolean withTests) {
        return MultiRowSql.of(
                SELECT.formatted("k_order") + " WHERE " + (withTests ? "" : "NOT is_test AND ")
                        + "order_id IN ((…)) LIMIT " + limit,
                "?");
    }

    /** The rows that have the primary keys of these. */
    static Set<StoredEntry> byKey(JdbcSession session, List<StoredEntry> expected) throws SQLException {
        Set<StoredEntry> rows = new LinkedHashSet<>();
        for (List<StoredEntry> part : Batches.parts(expected)) {
            Params params = session.prepare(BY_KEY.exactly(part.size()));
            for (StoredEntry row : part) {
                params.add(row.time()).addBlob(IdColumns.column(row.effectKey()));
            }
            rows.addAll(params.list(EntryRows::read));
        }
        return rows;
    }

    static List<StoredEntry> ofOrder(JdbcSession session, String order, Collection<String> paymentIds)
            throws SQLException {
        return Batches.list(
                session, OF_PAYMENT, IdColumns.columns(paymentIds), EntryRows::read, IdColumns.column(order));
    }

    static List<StoredEntry> atTime(JdbcSession session, Instant time, Collection<String> paymentIds)
            throws SQLException {
        return Batches.list(session, AT_TIME, IdColumns.columns(paymentIds), EntryRows::read, time);
    }

    static List<StoredEntry> firstOfOrder(JdbcSession session, String order, int limit) throws SQLException {
        return session.prepare(OF_ORDER, IdColumns.column(order), limit).list(EntryRows::read);
    }

    static List<StoredEntry> search(JdbcSession session, Collection<String> paymentIds) throws SQLException {
        return Batches.list(session, SEARCH, IdColumns.columns(paymentIds), EntryRows::read);
    }

    static List<StoredEntry> page(JdbcSession session, LedgerStore.Cursor after, Instant until, int limit)
            throws SQLException {
        return session.prepare(PAGE, after.time(), after.time(), IdColumns.column(after.effectKey()), until, limit)
                .list(EntryRows::read);
    }

    static void delete(JdbcSession session, StoredEntry row) throws SQLException {
        if (session.update(DELETE, row.time(), IdColumns.column(row.effectKey())) != 1) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "a row changed while its payment was rebuilt");
        }
    }

    static StoredEntry read(Row row) throws SQLException {
        String key = LongIds.text(row, "effect_key");
        String account = LongIds.text(row, "account");
        String corrects = row.text("corrects");
        if (IdColumns.isDigest(corrects)) {
            corrects = account + ":" + EntryRules.correctedEffect(EffectKey.parse(EffectKeys.effect(key)));
        }
        return new StoredEntry(
                row.instant("occurred_at"),
                key,
                account,
                row.getString("kind"),
                new Money(row.getLong("delta_minor"), row.getString("currency")),
                LongIds.text(row, "order_id"),
                LongIds.text(row, "payment_id"),
                corrects,
                row.getLong("task_id"),
                row.getBoolean("is_test"),
                row.getBoolean("is_unverified"));
    }
}
