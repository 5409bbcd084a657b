package tallygate.gateway.payment.store;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.check.PaymentCheck;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.query.VerifyCursor;
import tallygate.gateway.task.store.LaneIds;

/**
 * Runs {@link PaymentCheck} over stored payments. Every method may throw {@link tallygate.gateway.runtime.StoreException}.
 *
 * <p>Checks a page of payments with a few plain reads. Only one that seems to differ is checked again, under its lock.
 */
public final class LedgerCheckStore {
    private static final int VERIFY_PAGE_SIZE = 1_024;
    private static final int PAGE_SIZE = 128;

    /** Starting from a period's rows and tasks checks most payments twice, so a long period starts from the payments. */
    private static final Duration SHORT_PERIOD = Duration.ofDays(32);

    private static final String PAGE_END =
            "SELECT id FROM payment WHERE id > ? AND part_of IS NULL ORDER BY id LIMIT 1 OFFSET ?";
    private static final String CLAIM = """
        UPDATE ledger_check SET next_step_time = UTC_TIMESTAMP(3) + INTERVAL 60 SECOND
         WHERE name = ? AND next_step_time <= UTC_TIMESTAMP(3)
        """;
    private static final String CURSOR = "SELECT position FROM ledger_check WHERE name = ?";
    private static final String ADVANCE = """
        UPDATE ledger_check SET position = ?, next_step_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND WHERE name = ?
        """;
    /** Held events are inserted with a placeholder in {@code link_due}, so the time of their last change counts. */
    private static final String BOOKING_DELAY = """
        SELECT COALESCE(TIMESTAMPDIFF(SECOND, MIN(since), UTC_TIMESTAMP(3)), 0)
          FROM ((SELECT next_retry_time AS since FROM async_task
                  WHERE status = {task.pending} AND lane = %d ORDER BY next_retry_time LIMIT 1)
                UNION ALL
                (SELECT GREATEST(link_due, updated_at) FROM async_task
                  WHERE link_due <= UTC_TIMESTAMP(3) ORDER BY link_due LIMIT 1)) waiting
        """.formatted(LaneIds.BOOKING);

    private static final String AWAITING_BOOKING = """
        SELECT COUNT(DISTINCT event_id)
          FROM (SELECT event_id FROM async_task WHERE status = {task.pending} AND lane = %d LIMIT 10000) waiting
        """.formatted(LaneIds.BOOKING);

    /** The ways to come upon payments. The names are stored. */
    public enum Scan {
        /** Those with new tasks, oldest first, and those with a log that have changed. */
        CHANGED,
        /** All, in the order of their arrival. */
        PAYMENTS,
        /** Those that a row of {@code ledger_entry} names, which finds rows that no payment has. */
        ROWS,
        /** Those that a task names, which finds booked events that no payment has. */
        TASKS;

        /** Together these find every difference. */
        public static final List<Scan> COMPLETE = List.of(PAYMENTS, ROWS, TASKS);
    }

    /**
     * A payment that does not add up.
     *
     * @param payment its key, {@code account:id}
     * @param order an order under which it has rows; may be empty
     */
    public record Difference(String payment, String order, List<Sentence> details) {
        /** The key of a detail that names a {@code correction-undelivered} discrepancy. */
        public static final String SHOP_DIFFERS = "check.shop-differs";

        /** The key of a detail that names a possibly forged event, which was rejected on one route but still counts. */
        public static final String HALF_REJECTED = "check.half-rejected";

        /** False if the payment adds up, so that a rebuild would change nothing. */
        public boolean isDamage() {
            return details.stream()
                    .anyMatch(detail -> !List.of(SHOP_DIFFERS, HALF_REJECTED).contains(detail.key()));
        }
    }

    /** @param cursor where the next page starts */
    public record Page(List<Difference> differences, String cursor, boolean isLast) {}

    /** @param next empty at the end */
    public record Verified(int payments, int entries, List<Difference> differences, Optional<VerifyCursor> next) {}

    private final Transactor database;
    private final DiscrepancyWriter discrepancies;

    public LedgerCheckStore(Transactor database, DiscrepancyWriter discrepancies) {
        this.database = database;
        this.discrepancies = discrepancies;
    }

    /**
     * Checks one page and repairs nothing. Like every check, it stores only the discrepancies about corrections that a
     * plugin's shop has missed, and the first log record of a payment that an earlier release has corrected.
     *
     * @param cursor empty for the first page
     * @throws IllegalArgumentException if the cursor is none of this scan
     */
    public Page check(Scan scan, String cursor, Period period) {
        LedgerScreen page = database.read("check ledger", session -> {
            var screen = new LedgerScreen(session, cursor, period, PAGE_SIZE, Instant.EPOCH);
            return switch (scan) {
                case CHANGED -> screen.changed();
                case PAYMENTS -> screen.payments();
                case ROWS -> screen.rows();
                case TASKS -> screen.tasks();
            };
        });
        List<Difference> differences = differences(page);
        if (scan == Scan.CHANGED) {
            differences.addAll(checkDue());
        }
        return new Page(differences, page.position, page.isLast);
    }

    private List<Difference> checkDue() {
        DueChecks due = database.read("find due checks", DueChecks::new);
        if (due.payments().isEmpty()) {
            return List.of();
        }
        LedgerScreen page = database.read(
                "check corrected payments",
                session -> new LedgerScreen(session, "", Period.ALWAYS, PAGE_SIZE, Instant.EPOCH).due(due.payments()));
        List<Difference> differences = differences(page);
        database.autocommit("finish due checks", session -> due.finish(session, page.underWay));
        return differences;
    }

    /** Checks the next part of the whole ledger. The parts find what {@link Scan#COMPLETE} does, with fewer reads. */
    public Verified verify(VerifyCursor cursor, Period period) {
        if (cursor.step() == VerifyCursor.Step.HOUR_SUMS) {
            return verifySums(cursor, period);
        }
        Instant end = period.until().isBefore(cursor.cutoff()) ? period.until() : cursor.cutoff();
        LedgerScreen page = period.from().plus(SHORT_PERIOD).isBefore(end)
                ? screenWithChecksums(cursor, period)
                : screenShortPeriod(cursor, period);
        VerifyCursor next = cursor.plus(page.rowSum, page.taskSum, page.position);
        List<Difference> differences = differences(page);
        differences.addAll(
                database.read("verify recovered payments", session -> DoubledEntries.find(session, page.records)));
        if (cursor.step() == VerifyCursor.Step.PAYMENTS && page.isLast) {
            differences.addAll(
                    database.read("verify acceptances", session -> new HandBookings(session).lostAcceptances(period)));
            differences.addAll(database.read("verify rejections", session -> HalfRejectedEvents.find(session, period)));
        }
        return new Verified(
                page.payments, page.entries, differences, page.isLast ? next.nextStep() : Optional.of(next));
    }

    private Verified verifySums(VerifyCursor cursor, Period period) {
        var rest = new Period(Instant.ofEpochMilli(LedgerScreen.idAt(cursor.position())), period.until());
        Optional<VerifyCursor> next = rest.within(period)
                .flatMap(part -> database.autocommit("check ledger sums", session -> new HourSums(session).check(part)))
                .map(part -> cursor.plus(0, 0, Long.toString(part.from().toEpochMilli())));
        return new Verified(0, 0, List.of(), next);
    }

    /** No checksum covers anything here, since every row and task of the period is traced. */
    private LedgerScreen screenShortPeriod(VerifyCursor cursor, Period period) {
        return database.read("verify period", session -> {
            var screen = new LedgerScreen(session, cursor.position(), period, VERIFY_PAGE_SIZE, Instant.EPOCH);
            return switch (cursor.step()) {
                case PAYMENTS, ROW_SUM, TASK_SUM, HOUR_SUMS -> screen.nothing();
                case ROWS -> screen.paymentsOfRows();
                case TASKS -> screen.paymentsOfTasks();
            };
        });
    }

    /** Payments cost the most, so two pages of them are checked at once. */
    private LedgerScreen screenWithChecksums(VerifyCursor cursor, Period period) {
        List<String> starts = new ArrayList<>(List.of(cursor.position()));
        if (cursor.step() == VerifyCursor.Step.PAYMENTS) {
            database.first(
                            "split ledger check",
                            row -> row.getString("id"),
                            PAGE_END,
                            LedgerScreen.idAt(cursor.position()),
                            VERIFY_PAGE_SIZE - 1)
                    .ifPresent(starts::add);
        }
        List<LedgerScreen> pages = starts.stream()
                .gather(Gatherers.mapConcurrent(2, start -> screen(cursor, start, period)))
                .toList();
        LedgerScreen page = pages.getFirst();
        // A booking may have moved the end of the first page meanwhile.
        if (pages.size() > 1 && page.position.equals(starts.getLast())) {
            page.append(pages.getLast());
        }
        return page;
    }

    private LedgerScreen screen(VerifyCursor cursor, String start, Period period) {
        return database.read("verify ledger", session -> {
            var screen = new LedgerScreen(session, start, period, VERIFY_PAGE_SIZE, cursor.cutoff());
            return switch (cursor.step()) {
                case PAYMENTS -> screen.payments();
                case ROW_SUM -> screen.subtractRows();
                case ROWS -> screen.rows();
                case TASK_SUM -> screen.subtractTasks();
                case HOUR_SUMS -> screen.nothing();
                case TASKS -> screen.tasks();
            };
        });
    }

    private List<Difference> differences(LedgerScreen page) {
        List<Difference> differences = new ArrayList<>();
        page.suspects.forEach((payment, order) -> check(payment, order).ifPresent(differences::add));
        return differences;
    }

    /** Checks one payment again; empty if it adds up. */
    public Optional<Difference> check(String payment, String order) {
        return database.transaction("check payment", session -> {
            var ledger = new LockedLedger(session, payment, order);
            Optional<Difference> damage = ledger.check();
            return damage.isPresent() ? damage : ledger.checkShops(discrepancies);
        });
    }

    /**
     * The cursor of a background scan whose next page is due. Other nodes get none until {@link #advance} or a timeout.
     */
    public Optional<String> claim(Scan scan) {
        return database.autocommit(
                "claim ledger check",
                session -> session.update(CLAIM, scan.name()) == 1
                        ? session.prepare(CURSOR, scan.name()).first(row -> row.text("position"))
                        : Optional.empty());
    }

    public void advance(Scan scan, String cursor, Duration pause) {
        database.update("advance ledger check", ADVANCE, cursor.getBytes(StandardCharsets.UTF_8), pause, scan.name());
    }

    /**
     * Stores nothing.
     *
     * @param order an order under which the payment may have further rows; may be empty
     * @throws tallygate.gateway.runtime.StoreException REFUSED if nothing is stored under the key
     */
    public RebuildPreview previewRebuild(String payment, String order) {
        return database.transaction("preview rebuild", session -> new LedgerRebuild(session, payment, order).preview());
    }

    /** How long the longest-waiting event has been due for booking; zero if none is. */
    public Duration bookingDelay() {
        long seconds = database.read(
                "read booking delay", session -> session.prepare(BOOKING_DELAY).number());
        return Duration.ofSeconds(Math.max(0, seconds));
    }

    /** The stored events that wait for booking. Reads at most 10,000 tasks. */
    public long awaitingBooking() {
        return database.read(
                "count unbooked events",
                session -> session.prepare(AWAITING_BOOKING).number());
    }
}
