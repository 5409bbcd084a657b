package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;

/**
 * The table {@code payment_check}: a queue of payments for the ledger's check. A payment with a log, such as a
 * corrected one, is queued by each booking and checked ten seconds later. It is checked again every two minutes while a
 * delivery of it is unfinished, because that delivery can end without another booking.
 */
final class DueChecks {
    /** The delay lets the booking's deliveries end, so that most payments are checked once. */
    private static final MultiRowSql ADD = MultiRowSql.fineGrained(
            "INSERT INTO payment_check (payment_key, due_at) VALUES (…) ON DUPLICATE KEY UPDATE due_at ="
                    + " VALUES(due_at)",
            "(?, UTC_TIMESTAMP(3) + INTERVAL 10 SECOND)");

    private static final String DUE = """
        SELECT payment_key, UTC_TIMESTAMP(3) AS now FROM payment_check WHERE due_at <= UTC_TIMESTAMP(3) ORDER BY due_at LIMIT 1024
        """;

    /** This statement and {@code DELETE} skip a row that a booking has queued again meanwhile. */
    private static final MultiRowSql POSTPONE = MultiRowSql.of("""
        UPDATE payment_check FORCE INDEX (PRIMARY) SET due_at = UTC_TIMESTAMP(3) + INTERVAL 2 MINUTE
         WHERE due_at <= ? AND payment_key IN ((…))
        """, "?");

    private static final MultiRowSql DELETE = MultiRowSql.of(
            "DELETE c FROM payment_check c FORCE INDEX (PRIMARY) WHERE c.due_at <= ? AND c.payment_key IN ((…))", "?");

    private record Due(String key, Instant now) {}

    private final List<Due> due;

    /** Reads the checks that are due. */
    DueChecks(JdbcSession session) throws SQLException {
        this.due = session.prepare(DUE).list(row -> new Due(row.text("payment_key"), row.instant("now")));
    }

    static void add(JdbcSession session, SortedSet<String> payments) throws SQLException {
        Batches.update(session, ADD, List.copyOf(payments), (to, key) -> to.addBlob(PaymentRows.bytes(key)));
    }

    List<String> payments() {
        return due.stream().map(Due::key).toList();
    }

    /**
     * Call it once the payments have been checked. Postpones those with an unfinished delivery, and removes the rest.
     */
    int finish(JdbcSession session, Set<String> underWay) throws SQLException {
        Map<Boolean, List<String>> keys =
                payments().stream().sorted().collect(Collectors.partitioningBy(underWay::contains));
        return update(session, POSTPONE, keys.getOrDefault(true, List.of()))
                + update(session, DELETE, keys.getOrDefault(false, List.of()));
    }

    private int update(JdbcSession session, MultiRowSql sql, List<String> keys) throws SQLException {
        int changed = 0;
        for (List<String> part : Batches.parts(keys)) {
            Params params =
                    session.prepare(sql.exactly(part.size()), due.getFirst().now());
            for (String key : part) {
                params.addBlob(PaymentRows.bytes(key));
            }
            changed += params.update();
        }
        return changed;
    }
}
