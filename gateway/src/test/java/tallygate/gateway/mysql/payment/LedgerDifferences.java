package tallygate.gateway.mysql.payment;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;

/** Runs the ledger check on a test's own connection, so that it works without a gateway too. */
public final class LedgerDifferences {
    /** For a test that deletes tasks in place of retention: run it first, and the check takes them as expired. */
    public static final String ALLOW_EXPIRY = """
        UPDATE retention_mark SET reached_id = GREATEST(reached_id, (SELECT COALESCE(MAX(id), 0) FROM async_task)) WHERE name = 'rows'
        """;

    private LedgerDifferences() {}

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
            return new MySqlLedgerCheckStore(database)
                    .checkAll().stream()
                            .map(found -> found.payment() + ": "
                                    + Sentence.clauses(found.details()).english())
                            .toList();
        }
    }
}
