package tallygate.gateway.order;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.order.PaymentLineReader.Hit;
import tallygate.gateway.payment.query.SignedKind;
import tallygate.gateway.payment.store.HourSums;
import tallygate.gateway.payment.store.LedgerHours;
import tallygate.gateway.payment.store.LedgerStore.Cursor;
import tallygate.gateway.task.store.LongIds;

/**
 * Finds one page of matches for the payment list, by reading {@code ledger_entry} backwards in time. It stops at
 * {@code limit} matches or after about {@link #ENTRIES_MAX} rows, and then returns a cursor from which to go on. Recent
 * entries are read directly. For older hours, which have summaries, only the hours that may hold a match are read.
 */
final class EntryScan {
    private static final int ENTRIES_MAX = 10_000;
    private static final int FIRST_CHUNK = 128;
    private static final int CHUNK_MAX = 4096;
    private static final int HOURS_MAX = 31 * 24;
    static final Instant OLDEST = Instant.parse("1000-01-01T00:00:00Z");

    private static final String CHUNK = Hit.SELECT.formatted("PRIMARY") + """
         WHERE occurred_at >= ? AND occurred_at <= ? AND (occurred_at < ? OR effect_key < ?)
           AND (? = '' OR FIND_IN_SET(CONCAT(kind, SIGN(delta_minor)), ?))
         ORDER BY occurred_at DESC, effect_key DESC
         LIMIT ?
        """;

    /** @param next present if older entries remain to be searched */
    record Result(List<Hit> hits, Optional<Cursor> next) {}

    private final JdbcSession session;
    private final SearchText text;
    private final List<SignedKind> kinds;
    private final boolean isTest;
    private final int limit;
    private final List<Hit> hits = new ArrayList<>();
    private Cursor position;
    private int entries;

    EntryScan(JdbcSession session, SearchText text, List<SignedKind> kinds, boolean isTest, Cursor from, int limit) {
        this.session = session;
        this.kinds = kinds;
        this.text = text;
        this.isTest = isTest;
        this.position = from;
        this.limit = limit;
    }

    /** The result may hold older entries of the same hour. */
    Result backTo(Instant oldest) throws SQLException {
        return new Result(hits, readAll(oldest) ? Optional.empty() : Optional.of(position));
    }

    /** Returns true if nothing remains to be searched back to {@code oldest}. */
    private boolean readAll(Instant oldest) throws SQLException {
        long covered = LedgerHours.coveredUntil(session);
        if (!readBackTo(
                covered == 0 || oldest.isAfter(LedgerHours.startOf(covered)) ? oldest : LedgerHours.startOf(covered))) {
            return false;
        }
        long before = Math.min(covered, LedgerHours.hourOf(position.time()) + 1);
        int wanted = Math.min(HOURS_MAX, limit + 1);
        List<Long> hours = covered == 0 ? List.of() : candidates(before, wanted);
        for (long hour : hours) {
            if (!LedgerHours.startOf(hour + 1).isAfter(oldest)) {
                return true;
            }
            skipTo(LedgerHours.startOf(hour + 1));
            if (!readBackTo(LedgerHours.startOf(hour))) {
                return false;
            }
        }
        return hours.size() < wanted;
    }

    private List<Long> candidates(long before, int wanted) throws SQLException {
        return kinds.equals(SignedKind.ALL)
                ? new SummarySearch(session, text, isTest).hours(before, wanted)
                : new HourSums(session).hoursWith(kinds, isTest, before, wanted);
    }

    private void skipTo(Instant time) {
        if (!time.isAfter(position.time())) {
            position = new Cursor(time, "");
        }
    }

    /** @return false if the page was full or the row budget was spent before {@code start} was reached */
    private boolean readBackTo(Instant start) throws SQLException {
        while (hits.size() < limit && entries < ENTRIES_MAX) {
            int size = Math.clamp(entries, FIRST_CHUNK, CHUNK_MAX);
            if (readChunk(start, size) < size && hits.size() < limit) {
                skipTo(start);
                return true;
            }
        }
        return false;
    }

    private int readChunk(Instant start, int size) throws SQLException {
        int read = 0;
        String wanted = kinds.equals(SignedKind.ALL)
                ? ""
                : kinds.stream().map(kind -> kind.kind().code() + kind.sign()).collect(Collectors.joining(","));
        try (Row row = session.prepare(
                        CHUNK, start, position.time(), position.time(), IdColumns.column(position.effectKey()))
                .addAll(wanted, wanted, size)
                .rows()) {
            while (hits.size() < limit && row.next()) {
                read++;
                boolean matches = row.getBoolean("is_test") == isTest
                        && text.matches(
                                LongIds.text(row, "order_id"),
                                new Money(row.getLong("delta_minor"), row.getString("currency")));
                if (matches) {
                    hits.add(Hit.read(row));
                }
                if (matches || read == size) {
                    position = new Cursor(row.instant("occurred_at"), LongIds.text(row, "effect_key"));
                }
            }
        }
        entries += read;
        return read;
    }
}
