package tallygate.gateway.order;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.store.HourSums;
import tallygate.gateway.payment.store.LedgerHours;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.LongIds;

/**
 * Builds the summaries in table {@code ledger_hour}, which speed up the payment search. No index serves a part of an
 * order number, and one on amounts would cost every booking a write. So the orders and amounts of each past hour are
 * copied into one row, which a search reads many times faster than the entries. Table {@code ledger_day} joins the rows
 * of a quiet day in the same way.
 *
 * <p>An hour is <em>covered</em> once a mark in {@code retention_mark} has passed it. It then has a row if it has
 * entries, and that row is due until it is summarised. A late entry counts up the row's {@code changes} and makes it
 * due again.
 */
final class HourSummaries {
    private static final int HOURS_PER_STEP = 24;

    /** A larger hour gets no summary. */
    private static final int ENTRIES_MAX = 200_000;

    private static final int BYTES_MAX = 8 << 20;

    /** The hours of a larger day are so large that reading them one by one costs no more. */
    private static final int DAY_BYTES_MAX = 60_000;

    private static final String COVER =
            "UPDATE retention_mark SET last_id = ? WHERE name = 'ledger-hours' AND last_id = ?";

    /** Has an effect only after the database's clock was put back. */
    private static final String UNCOVER_OPEN =
            "UPDATE retention_mark SET last_id = %1$s WHERE name = 'ledger-hours' AND last_id > %1$s"
                    .formatted(LedgerHours.FIRST_OPEN);

    /**
     * Pauses the summaries while an event has waited ten minutes to be booked. Booking uses the time at which its
     * events were stored to judge whether an entry's hour has a summary to discard, so none may be far behind.
     */
    private static final String MUST_WAIT = """
        SELECT EXISTS (
               SELECT 1 FROM async_task FORCE INDEX (k_due)
                WHERE status = {task.pending} AND lane = %d AND next_retry_time < UTC_TIMESTAMP(3) - INTERVAL 10 MINUTE)
        """.formatted(LaneIds.BOOKING);

    private static final String NEXT_SETTLED = """
        SELECT occurred_at FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < TIMESTAMP '1970-01-01 00:00:00' + INTERVAL %s HOUR
         ORDER BY occurred_at
         LIMIT 1
        """.formatted(LedgerHours.FIRST_OPEN);
    private static final String DUE = """
        SELECT hour_number, changes FROM ledger_hour FORCE INDEX (k_refresh)
         WHERE refresh_at <= UTC_TIMESTAMP(3)
         ORDER BY refresh_at
         LIMIT ?
        """;
    private static final String ENTRIES = """
        SELECT order_id, delta_minor, currency, is_test, overlong FROM ledger_entry FORCE INDEX (PRIMARY)
         WHERE occurred_at >= ? AND occurred_at < ?
         LIMIT ?
        """;

    private static final String LAST_ENTERED = """
        SELECT MAX(entered_at) AS entered_at FROM ledger_entry FORCE INDEX (PRIMARY) WHERE occurred_at >= ? AND occurred_at < ?
        """;

    /** A summary is made again after a day and whenever its age has doubled, in case entries were changed by hand. */
    private static final String SAVE = """
        UPDATE ledger_hour
           SET orders = ?, amounts = ?, has_live = ?, has_test = ?, is_summed = TRUE,
               last_entered_at = GREATEST(last_entered_at, ?),
               refresh_at = UTC_TIMESTAMP(3) + INTERVAL GREATEST(24, TIMESTAMPDIFF(HOUR, ?, UTC_TIMESTAMP())) HOUR
         WHERE hour_number = ? AND changes = ?
        """;

    private static final String LOCK_DAY =
            "INSERT INTO ledger_day (day_number) VALUES (?) ON DUPLICATE KEY UPDATE day_number = day_number";
    private static final String HOURS_OF_DAY = """
        SELECT IF(LENGTH(orders) + LENGTH(amounts) <= ?, orders, NULL) AS orders, LEFT(amounts, ?) AS amounts, has_live, has_test
          FROM ledger_hour
         WHERE hour_number >= ? AND hour_number < ? AND is_summed
        """;
    private static final String SAVE_DAY =
            "UPDATE ledger_day SET orders = ?, amounts = ?, has_live = ?, has_test = ? WHERE day_number = ?";

    private final JdbcSession session;

    HourSummaries(JdbcSession session) {
        this.session = session;
    }

    /**
     * Covers some more hours and makes the summaries that are due.
     *
     * @return whether more may remain
     */
    static boolean step(Transactor database) {
        Map<Long, Long> due = database.autocommit("cover ledger hours", session -> new HourSummaries(session).cover());
        due.forEach((hour, changes) -> database.transaction(
                "summarise a ledger hour", session -> new HourSummaries(session).summarise(hour, changes)));
        return due.size() == HOURS_PER_STEP;
    }

    /** Returns the hours that are due, each with its number of changes. */
    private Map<Long, Long> cover() throws SQLException {
        session.update(UNCOVER_OPEN);
        if (session.prepare(MUST_WAIT).number() != 0) {
            return Map.of();
        }
        long covered = LedgerHours.coveredUntil(session);
        for (int i = 0; i < HOURS_PER_STEP; i++) {
            Optional<Instant> next = session.prepare(NEXT_SETTLED, LedgerHours.startOf(covered))
                    .first(row -> row.instant("occurred_at"));
            if (next.isEmpty()) {
                break;
            }
            LedgerHours.summariseAgain(session, List.of(LedgerHours.hourOf(next.get())));
            long until = LedgerHours.hourOf(next.get()) + 1;
            if (session.update(COVER, until, covered) == 0) {
                // Another node is at work.
                break;
            }
            covered = until;
        }
        return session.prepare(DUE, HOURS_PER_STEP)
                .map(row -> row.getLong("hour_number"), row -> row.getLong("changes"));
    }

    /** Saves nothing if an entry was added meanwhile; the hour then stays due. */
    private boolean summarise(long hour, long changes) throws SQLException {
        long day = Math.floorDiv(hour, 24);
        session.update(LOCK_DAY, day);
        var terms = new Terms();
        Instant start = LedgerHours.startOf(hour);
        session.prepare(ENTRIES, start, LedgerHours.startOf(hour + 1), ENTRIES_MAX + 1)
                .forEach(terms::add);
        Instant lastEntered = session.prepare(LAST_ENTERED, start, LedgerHours.startOf(hour + 1))
                .one(row -> row.optionalInstant("entered_at"))
                .orElse(Instant.EPOCH);
        boolean isSaved = session.prepare(SAVE)
                        .addBlob(terms.orders())
                        .addBlob(lines(terms.amounts))
                        .addAll(terms.hasLive, terms.hasTest, lastEntered, start, hour, changes)
                        .update()
                == 1;
        if (isSaved) {
            new HourSums(session).replace(hour);
            summariseDay(day);
        }
        return isSaved;
    }

    private void summariseDay(long day) throws SQLException {
        record Hour(byte[] orders, byte[] amounts, boolean hasLive, boolean hasTest) {}
        List<Hour> hours = session.prepare(HOURS_OF_DAY, DAY_BYTES_MAX, DAY_BYTES_MAX, day * 24, day * 24 + 24)
                .list(row -> new Hour(
                        row.bytes("orders"),
                        row.bytes("amounts"),
                        row.getBoolean("has_live"),
                        row.getBoolean("has_test")));
        var orders = new ByteArrayOutputStream();
        var amounts = new ByteArrayOutputStream();
        for (Hour hour : hours) {
            orders.writeBytes(hour.orders());
            amounts.writeBytes(hour.amounts());
        }
        boolean fits = orders.size() + amounts.size() <= DAY_BYTES_MAX
                && hours.stream().allMatch(hour -> hour.orders().length > 0);
        session.prepare(SAVE_DAY)
                .addBlob(fits ? orders.toByteArray() : null)
                .addBlob(fits ? amounts.toByteArray() : null)
                .addAll(hours.stream().anyMatch(Hour::hasLive), hours.stream().anyMatch(Hour::hasTest), day)
                .update();
    }

    private static byte[] lines(Set<String> terms) {
        return ("\n" + String.join("\n", terms) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static final class Terms {
        private final Set<String> orders = new LinkedHashSet<>();
        private final Set<String> amounts = new LinkedHashSet<>();
        private boolean hasLive;
        private boolean hasTest;
        private int entries;

        void add(Row row) throws SQLException {
            orders.add(SearchText.orderTerm(LongIds.text(row, "order_id")));
            amounts.add(SearchText.amountTerm(new Money(row.getLong("delta_minor"), row.getString("currency"))));
            hasTest |= row.getBoolean("is_test");
            hasLive |= !row.getBoolean("is_test");
            entries++;
        }

        byte @Nullable [] orders() {
            byte[] lines = lines(orders);
            return entries > ENTRIES_MAX || lines.length > BYTES_MAX ? null : lines;
        }
    }
}
