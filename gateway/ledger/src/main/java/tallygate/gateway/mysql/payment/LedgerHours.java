package tallygate.gateway.mysql.payment;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;

/** What writers of entries know about table {@code ledger_hour}: a late entry discards the summary of its hour. */
public final class LedgerHours {
    /** No summary is trusted for an hour this recent, so an ordinary entry costs no write. */
    public static final Duration LATE_AFTER = Duration.ofHours(1);

    /** Nodes of versions before 0.4.0 add entries without discarding summaries. */
    public static final String OLDER_NODE = "SELECT 1 FROM node WHERE hours_incarnation <> incarnation";

    /** The first hour about which the table says nothing reliable. */
    public static final String COVERED_UNTIL = "SELECT IF(EXISTS (" + OLDER_NODE
            + "), 0, last_id) AS hour_number FROM retention_mark WHERE name = 'ledger-hours'";

    private static final String ABSORB = """
        UPDATE node SET hours_incarnation = incarnation WHERE hours_incarnation <> incarnation AND lease_until <= UTC_TIMESTAMP(3)
        """;
    private static final String UNCOVER = "UPDATE retention_mark SET last_id = 0 WHERE name = 'ledger-hours'";

    private static final int SECONDS = 3600;
    private static final MultiRowSql DISCARD = MultiRowSql.of("""
        INSERT INTO ledger_hour (hour_number) VALUES (…)
            ON DUPLICATE KEY UPDATE changes = changes + 1, orders = NULL, amounts = NULL, sums = NULL, refresh_at = UTC_TIMESTAMP(3)
        """, "(?)");

    private LedgerHours() {}

    public static long hourOf(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), SECONDS);
    }

    public static Instant startOf(long hour) {
        return Instant.ofEpochSecond(hour * SECONDS);
    }

    /** Starts again from the first hour if a node of an earlier version has ended. Call it in a transaction. */
    public static void restartAfterOlderNodes(JdbcSession session) throws SQLException {
        if (session.update(ABSORB) > 0) {
            session.update(UNCOVER);
        }
    }

    /** Discards the summaries of the hours of these times, and has them made again. */
    public static void discard(JdbcSession session, Collection<Instant> times) throws SQLException {
        Batches.updateAll(
                session,
                DISCARD,
                times.stream().map(LedgerHours::hourOf).distinct().sorted().toList());
    }
}
