package tallygate.gateway.payment.store;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.RebuildPreview;
import tallygate.gateway.payment.query.VerifyCursor;
import tallygate.gateway.task.store.LaneIds;

/** Checks a page of payments with a few plain reads. Only one that seems to differ is checked again, under its lock. */
public final class MySqlLedgerCheckStore implements LedgerCheckStore {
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

    private final Transactor database;
    private final DiscrepancyWriter discrepancies;

    public MySqlLedgerCheckStore(Transactor database, DiscrepancyWriter discrepancies) {
        this.database = database;
        this.discrepancies = discrepancies;
    }

    @Override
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

    @Override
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
                database.read("verify recovered payments", session -> SharedPayments.doubled(session, page.records)));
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

    @Override
    public Optional<Difference> check(String payment, String order) {
        return database.transaction("check payment", session -> {
            var ledger = new LockedLedger(session, payment, order);
            Optional<Difference> damage = ledger.check();
            return damage.isPresent() ? damage : ledger.checkShops(discrepancies);
        });
    }

    @Override
    public Optional<String> claim(Scan scan) {
        return database.autocommit(
                "claim ledger check",
                session -> session.update(CLAIM, scan.name()) == 1
                        ? session.prepare(CURSOR, scan.name()).first(row -> row.text("position"))
                        : Optional.empty());
    }

    @Override
    public void advance(Scan scan, String cursor, Duration pause) {
        database.update("advance ledger check", ADVANCE, cursor.getBytes(StandardCharsets.UTF_8), pause, scan.name());
    }

    @Override
    public RebuildPreview previewRebuild(String payment, String order) {
        return database.transaction("preview rebuild", session -> new LedgerRebuild(session, payment, order).preview());
    }

    @Override
    public Duration bookingDelay() {
        long seconds = database.read(
                "read booking delay", session -> session.prepare(BOOKING_DELAY).number());
        return Duration.ofSeconds(Math.max(0, seconds));
    }

    @Override
    public long awaitingBooking() {
        return database.read(
                "count unbooked events",
                session -> session.prepare(AWAITING_BOOKING).number());
    }
}
