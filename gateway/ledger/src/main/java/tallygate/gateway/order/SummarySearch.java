package tallygate.gateway.order;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;

/**
 * Finds the hours whose ledger entries may match a search text, so that {@link EntryScan} can skip all others. Each row
 * of {@code ledger_day} and {@code ledger_hour} lists the order numbers and amounts of its entries, and the days are
 * searched first. A row without such a list always counts as a possible match. Hours and days are numbered from 1970.
 */
final class SummarySearch {
    private static final int DAYS_PER_STATEMENT = 32;

    /** With a constant pattern, LIKE uses the Boyer-Moore algorithm. */
    private static final String MAY_MATCH =
            "(orders IS NULL OR IF(?, has_test, has_live) AND (? AND amounts LIKE ? OR orders LIKE ?))";

    /** No day's row covers these yet. */
    private static final String UNSUMMED_HOURS = "SELECT hour_number FROM ledger_hour FORCE INDEX (k_summed) WHERE "
            + MAY_MATCH + " AND is_summed = 0 AND hour_number < ? ORDER BY hour_number DESC LIMIT ?";

    private static final String DAYS = "SELECT day_number FROM ledger_day WHERE " + MAY_MATCH
            + " AND day_number <= ? ORDER BY day_number DESC LIMIT " + DAYS_PER_STATEMENT;
    private static final MultiRowSql HOURS_OF_DAYS = MultiRowSql.of(
            "SELECT hour_number FROM ledger_hour FORCE INDEX (PRIMARY) WHERE " + MAY_MATCH
                    + " AND ((…)) ORDER BY hour_number DESC LIMIT ?",
            "hour_number >= ? AND hour_number < ?",
            " OR ");

    private final JdbcSession session;
    private final SearchText text;
    private final boolean isTest;

    SummarySearch(JdbcSession session, SearchText text, boolean isTest) {
        this.session = session;
        this.text = text;
        this.isTest = isTest;
    }

    /** The latest hours before this one that may hold a match, newest first. */
    List<Long> hours(long before, int limit) throws SQLException {
        NavigableSet<Long> hours = new TreeSet<>(Comparator.reverseOrder());
        hours.addAll(matching(UNSUMMED_HOURS).addAll(before, limit).list(row -> row.getLong("hour_number")));
        // All hours from this one on have been searched.
        long searched = before;
        while (searched > 0 && hours.headSet(searched, true).size() < limit) {
            List<Long> days = matching(DAYS).add((searched - 1) / 24).list(row -> row.getLong("day_number"));
            for (List<Long> part : Batches.parts(days)) {
                Params query = matching(HOURS_OF_DAYS.exactly(part.size()));
                for (long day : part) {
                    query.addAll(day * 24, Math.min(day * 24 + 24, before));
                }
                hours.addAll(query.add(limit).list(row -> row.getLong("hour_number")));
            }
            searched = days.size() < DAYS_PER_STATEMENT ? 0 : days.getLast() * 24;
        }
        return hours.stream().limit(limit).toList();
    }

    private Params matching(String sql) throws SQLException {
        return session.prepare(sql, isTest, text.amount().isPresent())
                .addBlob(containing("\n" + text.amount().orElse("") + "\n"))
                .addBlob(containing(text.orderPart()));
    }

    /** A character that LIKE treats specially becomes its wildcard, which only adds candidates. */
    private static byte[] containing(String part) {
        return ("%" + part.replaceAll("[%\\\\]", "_") + "%").getBytes(StandardCharsets.UTF_8);
    }
}
