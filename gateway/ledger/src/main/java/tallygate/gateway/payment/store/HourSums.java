package tallygate.gateway.payment.store;

import static tallygate.gateway.payment.store.LedgerHours.hourOf;
import static tallygate.gateway.payment.store.LedgerHours.startOf;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.EffectKind;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.SignedKind;
import tallygate.gateway.payment.store.LedgerStore.Sum;

/**
 * Table {@code ledger_hour_sum}, which caches the ledger's totals by hour, account, currency and kind. A total is read
 * from it for the hours that are marked as summed, and from {@code ledger_entry} for all others. A late entry removes
 * its hour's mark, so it counts at once. {@link #check} compares the cached sums with the entries. Hours are numbered
 * from 1970.
 */
public final class HourSums {
    private static final Logger log = LoggerFactory.getLogger(HourSums.class);

    private static final int HOURS_PER_CHECK = 24;

    /** Hours that are closer together than this are read with one statement. */
    private static final int HOURS_APART_MIN = 24;

    private static final String KEY = "hour_number, is_test, account, currency, kind, delta_sign";
    private static final String FROM_ENTRIES = """
        SELECT TIMESTAMPDIFF(HOUR, '1970-01-01', occurred_at) AS hour_number, is_test, account, currency, kind,
               SIGN(delta_minor) AS delta_sign, SUM(delta_minor) AS total, COUNT(*) AS entries
          FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < ?
         GROUP BY %s
        """.formatted(KEY);
    private static final String DELETE = "DELETE FROM ledger_hour_sum WHERE hour_number = ?";
    private static final String INSERT = "INSERT INTO ledger_hour_sum (" + KEY + ", total, entries) " + FROM_ENTRIES;
    private static final String DIFFERING = """
        SELECT DISTINCT hour_number
          FROM (SELECT %1$s, -total AS total, -entries AS entries FROM ledger_hour_sum WHERE hour_number >= ? AND hour_number < ?
                UNION ALL %2$s) both_copies
         GROUP BY %1$s
        HAVING SUM(total) <> 0 OR SUM(entries) <> 0
         ORDER BY hour_number
        """.formatted(KEY, FROM_ENTRIES);
    private static final String NEXT_WITH_CONTENT = """
        SELECT MIN(hour_number) AS hour_number
          FROM (SELECT MIN(hour_number) AS hour_number FROM ledger_hour_sum WHERE hour_number >= ?
                UNION ALL
                SELECT TIMESTAMPDIFF(HOUR, '1970-01-01', MIN(occurred_at)) FROM ledger_entry WHERE occurred_at >= ?) firsts
        """;
    private static final String UNSUMMED = """
        SELECT hour_number FROM ledger_hour FORCE INDEX (k_summed) WHERE is_summed = 0 AND hour_number >= ? AND hour_number < ?
        """;
    private static final String SUMMED = """
        SELECT hour_number, account, currency, kind, total, entries FROM ledger_hour_sum FORCE INDEX (PRIMARY)
         WHERE hour_number >= ? AND hour_number < ? AND is_test = ?
        """;
    private static final String AROUND_SUMMED = """
        SELECT account, currency, kind, SUM(delta_minor) AS total, COUNT(*) AS entries
          FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < ? AND (occurred_at < ? OR occurred_at >= ?) AND is_test = ?
         GROUP BY account, currency, kind
        """;
    private static final String WITH_KIND = """
        SELECT DISTINCT hour_number FROM ledger_hour_sum FORCE INDEX (k_kind)
         WHERE kind = ? AND delta_sign = ? AND is_test = ? AND hour_number < ?
         ORDER BY hour_number DESC
         LIMIT ?
        """;
    private static final String ENTERED_SINCE = """
        SELECT hour_number FROM ledger_hour FORCE INDEX (k_entered) WHERE last_entered_at >= ? AND hour_number >= ? AND hour_number < ?
        """;
    private static final String LAST_ENTERED =
            "SELECT MAX(last_entered_at) AS entered_at FROM ledger_hour WHERE hour_number >= ? AND hour_number <= ?";

    private final JdbcSession session;

    public HourSums(JdbcSession session) {
        this.session = session;
    }

    /** Call in the transaction that marks the hour as summed. */
    public void replace(long hour) throws SQLException {
        session.update(DELETE, hour);
        session.update(INSERT, startOf(hour), startOf(hour + 1));
    }

    /** @param periods in ascending order */
    Map<Period, List<Sum>> of(List<Period> periods, boolean isTest) throws SQLException {
        Map<Period, List<Sum>> sums = new LinkedHashMap<>();
        if (periods.isEmpty()) {
            return sums;
        }
        long first = hourOf(periods.getFirst().from());
        long end = Math.min(hourOf(periods.getLast().until()), LedgerHours.coveredUntil(session));
        NavigableSet<Long> unsummed = unsummed(first, end);
        NavigableMap<Long, List<Sum>> byHour = new TreeMap<>();
        session.prepare(SUMMED, first, end, isTest)
                .forEach(row -> byHour.computeIfAbsent(row.getLong("hour_number"), _ -> new ArrayList<>())
                        .add(sum(row)));
        for (Period period : periods) {
            // Its whole hours, up to the first that is not summed.
            long from = Math.max(0, hourOf(period.from().minusMillis(1)) + 1);
            long firstUnsummed = Optional.ofNullable(unsummed.ceiling(from)).orElse(end);
            long until = Math.max(from, Math.min(hourOf(period.until()), firstUnsummed));
            List<Sum> found = new ArrayList<>();
            byHour.subMap(from, until).values().forEach(found::addAll);
            if (!period.equals(new Period(startOf(from), startOf(until)))) {
                found.addAll(session.prepare(
                                AROUND_SUMMED, period.from(), period.until(), startOf(from), startOf(until), isTest)
                        .list(HourSums::sum));
            }
            sums.put(period, found);
        }
        return sums;
    }

    private static Sum sum(Row row) throws SQLException {
        return new Sum(
                row.text("account"),
                EffectKind.of(row.getString("kind")).orElseThrow(),
                new Money(row.getLong("total"), row.getString("currency")),
                row.getLong("entries"));
    }

    private NavigableSet<Long> unsummed(long from, long until) throws SQLException {
        return new TreeSet<>(session.prepare(UNSUMMED, from, until).list(HourSums::hour));
    }

    private static long hour(Row row) throws SQLException {
        return row.getLong("hour_number");
    }

    /** The latest hours before this one that may have an entry of one of these kinds and signs, newest first. */
    public List<Long> hoursWith(List<SignedKind> kinds, boolean isTest, long before, int limit) throws SQLException {
        NavigableSet<Long> hours = unsummed(0, before);
        for (SignedKind kind : kinds) {
            hours.addAll(session.prepare(WITH_KIND, kind.kind().code(), kind.sign(), isTest, before, limit)
                    .list(HourSums::hour));
        }
        return hours.stream().sorted(Comparator.reverseOrder()).limit(limit).toList();
    }

    /** The parts of a period that may have entries which were entered at or after this time, oldest first. */
    List<Period> partsEnteredSince(Period period, Instant since) throws SQLException {
        long first = hourOf(period.from());
        long covered = LedgerHours.coveredUntil(session);
        long end = Math.min(hourOf(period.until()) + 1, covered);
        NavigableSet<Long> hours = unsummed(first, end);
        hours.addAll(session.prepare(ENTERED_SINCE, since, first, end).list(HourSums::hour));
        List<Period> parts = new ArrayList<>();
        for (long hour : hours) {
            boolean isNear = !parts.isEmpty() && hour - hourOf(parts.getLast().until()) < HOURS_APART_MIN;
            parts.add(new Period(isNear ? parts.removeLast().from() : startOf(hour), startOf(hour + 1)));
        }
        parts.add(new Period(startOf(covered), period.until()));
        return parts.stream().flatMap(part -> part.within(period).stream()).toList();
    }

    /** A time after which the period has got no entry, also none that was lost since. Empty if that is not known. */
    Optional<Instant> lastEntered(Period period) throws SQLException {
        long first = hourOf(period.from());
        long last = hourOf(period.until());
        if (!unsummed(first, Math.min(last + 1, LedgerHours.coveredUntil(session)))
                .isEmpty()) {
            return Optional.empty();
        }
        Instant prompt = period.until().plus(LedgerHours.LATE_AFTER);
        return Optional.of(session.prepare(LAST_ENTERED, first, last)
                .one(row -> row.optionalInstant("entered_at"))
                .filter(prompt::isBefore)
                .orElse(prompt));
    }

    /**
     * Compares the period's first hours with their entries, which someone may have changed by SQL. An hour that differs
     * is read from its entries from now on, until it is summed again.
     *
     * @return what remains of the period
     */
    Optional<Period> check(Period period) throws SQLException {
        long first = Math.max(0, hourOf(period.from()));
        long end = Math.min(hourOf(period.until().minusMillis(1)) + 1, LedgerHours.coveredUntil(session));
        long from = session.prepare(NEXT_WITH_CONTENT, first, startOf(first))
                .one(row -> row.optionalLong("hour_number"))
                .orElse(end);
        long until = Math.min(from + HOURS_PER_CHECK, end);
        if (from >= until) {
            return Optional.empty();
        }
        List<Long> differing = new ArrayList<>(session.prepare(DIFFERING, from, until, startOf(from), startOf(until))
                .list(HourSums::hour));
        differing.removeAll(unsummed(from, until));
        if (!differing.isEmpty()) {
            log.warn(
                    "hours={} the stored sums differed from the ledger's entries, and are made again",
                    differing.stream().map(LedgerHours::startOf).toList());
            LedgerHours.summariseAgain(session, differing);
        }
        return new Period(startOf(until), period.until()).within(period);
    }
}
