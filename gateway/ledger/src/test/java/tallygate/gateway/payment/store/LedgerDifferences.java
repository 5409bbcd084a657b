package tallygate.gateway.payment.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.store.LedgerCheckStore.Difference;
import tallygate.gateway.payment.store.LedgerCheckStore.Page;
import tallygate.gateway.payment.store.LedgerCheckStore.Scan;

/** Runs the whole ledger check, on a gateway's store or on a test's own connection. */
public final class LedgerDifferences {
    /** For a test that deletes tasks in place of retention: run it first, and the check takes them as expired. */
    public static final String ALLOW_EXPIRY = """
        UPDATE retention_mark SET reached_id = GREATEST(reached_id, (SELECT COALESCE(MAX(id), 0) FROM async_task)) WHERE name = 'rows'
        """;

    @FunctionalInterface
    public interface Sql {
        void execute(String statement) throws SQLException;
    }

    private LedgerDifferences() {}

    /** Leaves the payments as version 0.12.0 would have stored them. */
    public static void forgetLogs(Sql database) throws SQLException {
        database.execute("""
            UPDATE payment
               SET state = JSON_REMOVE(REGEXP_REPLACE(CONVERT(state USING utf8mb4), ',"decision":"[A-Z_]+"', ''), '$.log', '$.baselines')
             WHERE state IS NOT NULL
            """);
        database.execute("UPDATE payment SET state = REPLACE(REPLACE(state, '\": ', '\":'), ', \"', ',\"')");
        database.execute("DELETE FROM payment_log");
        database.execute("DELETE FROM payment_check");
    }

    /** One line per payment that does not add up. Closes the connection. */
    public static List<String> of(Connection connection) throws SQLException {
        try (var session = new JdbcSession(connection)) {
            Transactor database = new Transactor() {
                @Override
                public <T> T run(String what, Mode mode, Work<T> work) {
                    try {
                        return Transactor.inside(session, what, mode, work);
                    } catch (SQLException e) {
                        throw new IllegalStateException(what, e);
                    }
                }
            };
            return in(new LedgerCheckStore(database, MySqlDiscrepancyStore.WRITER)).stream()
                    .map(found -> found.payment() + ": "
                            + Sentence.clauses(found.details()).english())
                    .toList();
        }
    }

    /** Checks every payment, row and task, for as long as that takes. */
    public static List<Difference> in(LedgerCheckStore store) {
        Map<String, Difference> found = new LinkedHashMap<>();
        for (Scan scan : Scan.COMPLETE) {
            Page page = new Page(List.of(), "", false);
            while (!page.isLast()) {
                page = store.check(scan, page.cursor(), Period.ALWAYS);
                page.differences().forEach(difference -> found.putIfAbsent(difference.payment(), difference));
            }
        }
        return List.copyOf(found.values());
    }
}
