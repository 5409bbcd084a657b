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

    private static final int SECONDS = 3600;
    private static final MultiRowSql DISCARD = MultiRowSql.of("""
        INSERT INTO ledger_hour (hour_number) VALUES (…)
            ON DUPLICATE KEY UPDATE changes = changes + 1, orders = NULL, amounts = NULL, refresh_at = UTC_TIMESTAMP(3)
        """, "(?)");

    private LedgerHours() {}

    public static long hourOf(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), SECONDS);
    }

    public static Instant startOf(long hour) {
        return Instant.ofEpochSecond(hour * SECONDS);
    }

    /** Discards the summaries of the hours of these times, and has them made again. */
    public static void discard(JdbcSession session, Collection<Instant> times) throws SQLException {
        Batches.updateAll(
                session,
                DISCARD,
                times.stream().map(LedgerHours::hourOf).distinct().sorted().toList());
    }
}
