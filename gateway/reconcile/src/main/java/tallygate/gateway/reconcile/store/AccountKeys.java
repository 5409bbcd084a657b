package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;

/** Runs queries that bind an account and a list of its keys. */
public final class AccountKeys {
    private AccountKeys() {}

    /** The empty key is left out, because most rows have it. */
    static void forEach(
            JdbcSession session, MultiRowSql query, String source, Collection<String> keys, Row.Handler handler)
            throws SQLException {
        List<String> named = keys.stream().filter(key -> !key.isEmpty()).toList();
        Batches.forEach(session, query, IdColumns.columns(named), handler, IdColumns.column(source));
    }

    /** Returns the keys that the query finds in this column, in full even if they are stored as digests. */
    public static Set<String> known(
            JdbcSession session, MultiRowSql query, String column, String source, Collection<String> keys)
            throws SQLException {
        Set<String> stored = new HashSet<>();
        Batches.forEach(
                session, query, IdColumns.columns(keys), row -> stored.add(row.text(column)), IdColumns.column(source));
        return keys.stream().filter(key -> stored.contains(IdColumns.text(key))).collect(Collectors.toSet());
    }
}
