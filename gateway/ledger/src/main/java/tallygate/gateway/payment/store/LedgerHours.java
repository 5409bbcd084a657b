package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;

/**
 * Tracks which hourly summaries of the ledger can be trusted. Table {@code ledger_hour} summarises each past hour's
 * entries, so that searches and totals need not read them. An entry is dated by its provider, so it can be booked into
 * an hour that is already summarised. That discards the summary, and a job makes it again. Hours are numbered from
 * 1970.
 */
public final class LedgerHours {
    /** No summary is trusted for an hour this recent, so an ordinary entry costs no write. */
    public static final Duration LATE_AFTER = Duration.ofHours(1);

    /** Leaves time for transactions in flight, and for clocks that differ. */
    private static final Duration SETTLED_AFTER = LATE_AFTER.plusMinutes(30);

    private static final int SECONDS = 3600;

    /** The first hour that may still get entries without a write to its summary. */
    public static final String FIRST_OPEN = "TIMESTAMPDIFF(HOUR, '1970-01-01', UTC_TIMESTAMP() - INTERVAL %d MINUTE)"
            .formatted(SETTLED_AFTER.toMinutes());

    private static final String COVERED_UNTIL =
            "SELECT LEAST(last_id, %s) AS hour_number FROM retention_mark WHERE name = 'ledger-hours'"
                    .formatted(FIRST_OPEN);

    private static final MultiRowSql DISCARD = MultiRowSql.of("""
        INSERT INTO ledger_hour (hour_number, last_entered_at) VALUES (…)
            ON DUPLICATE KEY UPDATE changes = changes + 1, orders = NULL, amounts = NULL, is_summed = FALSE,
                                    refresh_at = UTC_TIMESTAMP(3),
                                    last_entered_at = GREATEST(last_entered_at, VALUES(last_entered_at))
        """, "(?, IF(?, UTC_TIMESTAMP(3), '1970-01-01'))");

    private LedgerHours() {}

    public static long hourOf(Instant time) {
        return Math.floorDiv(time.getEpochSecond(), SECONDS);
    }

    public static Instant startOf(long hour) {
        return Instant.ofEpochSecond(hour * SECONDS);
    }

    /** The first hour about which the summaries say nothing reliable. Each earlier one with entries has a row. */
    public static long coveredUntil(JdbcSession session) throws SQLException {
        return session.prepare(COVERED_UNTIL)
                .first(row -> row.getLong("hour_number"))
                .orElse(0L);
    }

    /** Discards the summaries of the hours in which entries of these times were written, and has them made again. */
    static void discard(JdbcSession session, Collection<Instant> times) throws SQLException {
        discard(
                session,
                times.stream().map(LedgerHours::hourOf).distinct().sorted().toList(),
                true);
    }

    public static void summariseAgain(JdbcSession session, List<Long> hours) throws SQLException {
        discard(session, hours, false);
    }

    private static void discard(JdbcSession session, List<Long> hours, boolean hasNewEntry) throws SQLException {
        Batches.update(session, DISCARD, hours, (to, hour) -> to.addAll(hour, hasNewEntry));
    }
}
