package tallygate.gateway.payment.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Gap;
import tallygate.gateway.payment.OpenGap;
import tallygate.gateway.payment.plan.BookingResult;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.ThinEvents;

/**
 * Turns gaps into {@code unbooked-event} discrepancies, and resolves those when their gaps close. A <em>gap</em> is an
 * event that tells of money which no ledger entry explains, such as a notice of a refund whose own event has not come.
 * Booking inserts and deletes the rows of {@code ledger_gap}, and {@link #update} ties each row that lasts to a
 * discrepancy. Similar gaps share one.
 *
 * <p>A <em>thin event</em> only names its object, and is a gap until the full event is there. Its <em>inquiry</em> is
 * the task that fetches the full event.
 */
public final class GapReports {

    /** The event that books the money is usually a few seconds behind the one that announces it. */
    public static final Duration GRACE = Duration.ofSeconds(20);

    private static final int BATCH = 500;

    private static final String INSERT = """
        INSERT INTO ledger_gap (account, event_id, cause, endpoint, event_type, task_id, biz_id, amount_minor, currency)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
        ON DUPLICATE KEY UPDATE task_id = task_id
        """;

    private static final String DELETE = "DELETE FROM ledger_gap WHERE account = ? AND event_id = ?";
    private static final String TIE = "UPDATE ledger_gap SET discrepancy_id = ? WHERE account = ? AND event_id = ?";

    private static final String GAPS =
            "SELECT account, event_id, cause, endpoint, event_type, task_id, biz_id, amount_minor, currency FROM"
                    + " ledger_gap g ";

    /** The task that fetches the full form of a gap's thin event. */
    private static final String INQUIRY =
            "SELECT 1 FROM async_task i WHERE i.source = g.account AND i.event_id = CONCAT('" + InquiryTasks.ID_PREFIX
                    + "', g.event_id)";

    /**
     * The gaps to report now. A gap waits while a question about a hand booking is open on its order, because the event
     * that books the announced money may be held for it. A thin event's inquiry gets some time, unless an attempt has
     * failed.
     */
    private static final String DUE = GAPS + """
        WHERE discrepancy_id = 0 AND created_at <= UTC_TIMESTAMP(3) - INTERVAL ? SECOND
          AND NOT (cause IN ('MONEY_IN', 'MONEY_OUT') AND biz_id <> '' AND EXISTS (
                SELECT 1 FROM discrepancy d
                 WHERE d.biz_id = g.biz_id AND d.source = g.account AND d.kind = 'booked-by-hand'
                   AND d.status IN ({discrepancy.open}, {discrepancy.in_work})))
          AND NOT (cause = 'THIN_EVENT' AND created_at > UTC_TIMESTAMP(3) - INTERVAL ? SECOND AND EXISTS (
                %s AND i.status IN ({task.pending}, {task.processing}) AND i.last_outcome = {outcome.none}))
        ORDER BY created_at LIMIT ?
        """.formatted(INQUIRY);

    private static final String LATEST = GAPS + "WHERE discrepancy_id = ? ORDER BY created_at DESC LIMIT 1";

    private static final String REPORTS =
            "SELECT id, source, reference, statement, status, resolution FROM discrepancy d ";
    private static final String BY_KEY = REPORTS + "WHERE source = ? AND reference = ? AND kind = ?";
    private static final String LOCK = REPORTS + "WHERE id = ? FOR UPDATE";

    /**
     * The gap is a thin event's, and its inquiry has succeeded or the account has the full event anyway:
     * {@code charge.succeeded} for {@code v1.charge.succeeded}. For a success, any event that has booked the object
     * will do. An object can be updated many times, so an update from another time does not stand in for an inquiry.
     */
    private static final String HAS_FULL_EVENT = """
        g.cause = 'THIN_EVENT' AND (EXISTS (%1$s AND i.status = {task.success}) OR EXISTS (
            SELECT 1 FROM async_task t STRAIGHT_JOIN async_task f FORCE INDEX (k_txn) ON f.provider_txn_id = t.provider_txn_id
             WHERE t.id = g.task_id AND t.provider_txn_id <> '' AND f.source = g.account
               AND (t.event_type = CONCAT('v1.', f.event_type) OR t.event_type LIKE '%%.succeeded' AND f.effect_key IS NOT NULL)
               AND (t.event_type NOT LIKE '%%.updated' OR ABS(TIMESTAMPDIFF(SECOND, t.occurred_at, f.occurred_at)) <= 2
                    OR NOT EXISTS (%1$s))))
        """.formatted(INQUIRY);

    private static final String DELETE_IF_EXPLAINED =
            "DELETE g FROM ledger_gap g WHERE g.account = ? AND g.event_id = ? AND " + HAS_FULL_EVENT;

    private static final String DELETE_EXPLAINED =
            "DELETE g FROM ledger_gap g WHERE g.discrepancy_id = ? AND " + HAS_FULL_EVENT;

    /** The open discrepancies whose example event has no gap any more. Each gets another example, or is resolved. */
    private static final String OUTDATED = REPORTS + """
        WHERE status IN ({discrepancy.open}, {discrepancy.in_work}) AND kind = ? AND statement = ?
          AND NOT EXISTS (SELECT 1 FROM ledger_gap g WHERE g.task_id = d.task_id AND g.discrepancy_id = d.id AND NOT (%s))
            LIMIT ?
        """.formatted(HAS_FULL_EVENT);

    private record Reported(
            long id, String account, String reference, boolean isOfGaps, boolean isResolved, String resolution) {

        static Reported read(Row row) throws SQLException {
            return new Reported(
                    row.getLong("id"),
                    row.text("source"),
                    row.text("reference"),
                    row.getString("statement").equals(LedgerFindings.FOUND_BY_GAP),
                    row.getLong("status") == DiscrepancyStatus.RESOLVED.code(),
                    row.getString("resolution"));
        }

        boolean isHarmless() {
            return isResolved && DiscrepancyMove.Resolve.marksHarmless(resolution);
        }
    }

    private final Transactor transactor;
    private final DiscrepancyWriter discrepancies;

    public GapReports(Transactor transactor, DiscrepancyWriter discrepancies) {
        this.transactor = transactor;
        this.discrepancies = discrepancies;
    }

    /** Runs in the booking's transaction. */
    static void write(JdbcSession session, List<BookingResult> results) throws SQLException {
        for (BookingResult result : results) {
            for (Fact fact : result.closedGaps()) {
                session.update(DELETE, IdColumns.column(fact.account()), IdColumns.column(fact.eventId()));
            }
            for (OpenGap gap : result.openedGaps()) {
                session.update(
                        INSERT,
                        IdColumns.column(gap.account()),
                        IdColumns.column(gap.eventId()),
                        gap.cause().name(),
                        IdColumns.column(gap.endpoint()),
                        IdColumns.column(gap.type()),
                        gap.task(),
                        IdColumns.column(gap.order()),
                        gap.amountMinor(),
                        gap.currency());
            }
        }
    }

    /**
     * Reports the gaps that have outlasted {@link #GRACE}, and resolves the discrepancies that have none left.
     *
     * @return whether there may be more
     */
    public boolean update() {
        List<OpenGap> due = transactor.list(
                "find gaps", GapReports::gap, DUE, GRACE.toSeconds(), ThinEvents.PATIENCE.toSeconds(), BATCH);
        Map<List<String>, List<OpenGap>> groups =
                due.stream().collect(Collectors.groupingBy(gap -> List.of(gap.account(), gap.group(), gap.type())));
        for (List<OpenGap> group : groups.values()) {
            transactor.transaction("report gaps", session -> report(session, group));
        }
        List<Reported> outdated = transactor.list(
                "find closed gaps",
                Reported::read,
                OUTDATED,
                LedgerFindings.UNBOOKED,
                LedgerFindings.FOUND_BY_GAP,
                BATCH);
        for (Reported report : outdated) {
            transactor.transaction("report closed gaps", session -> refresh(session, report.id()));
        }
        return due.size() == BATCH;
    }

    private boolean report(JdbcSession session, List<OpenGap> due) throws SQLException {
        List<OpenGap> gaps = new ArrayList<>();
        for (OpenGap gap : due) {
            if (gap.cause() != Gap.Cause.THIN_EVENT
                    || session.update(
                                    DELETE_IF_EXPLAINED,
                                    gap.account().getBytes(StandardCharsets.UTF_8),
                                    gap.eventId().getBytes(StandardCharsets.UTF_8))
                            == 0) {
                gaps.add(gap);
            }
        }
        if (gaps.isEmpty()) {
            return false;
        }
        OptionalLong discrepancy = isHarmless(session, gaps.getLast())
                ? OptionalLong.empty()
                : OptionalLong.of(open(session, gaps.getLast()));
        for (OpenGap gap : gaps) {
            // These are the columns' own values, so they are not encoded again.
            byte[] account = gap.account().getBytes(StandardCharsets.UTF_8);
            byte[] event = gap.eventId().getBytes(StandardCharsets.UTF_8);
            if (discrepancy.isPresent()) {
                session.update(TIE, discrepancy.getAsLong(), account, event);
            } else {
                session.update(DELETE, account, event);
            }
        }
        return discrepancy.isPresent();
    }

    /**
     * True if an operator has marked the event type as harmless, so that its gaps are deleted unreported. Version 0.4.0
     * reported thin events as unknown types, so their types may be marked too.
     */
    private static boolean isHarmless(JdbcSession session, OpenGap gap) throws SQLException {
        if (gap.cause() != Gap.Cause.UNKNOWN_TYPE && gap.cause() != Gap.Cause.THIN_EVENT) {
            return false;
        }
        for (int number = 1; ; number++) {
            Optional<Reported> known = find(session, gap, numbered(gap.typeGroup(), number));
            if (known.isEmpty() || known.get().isHarmless()) {
                return known.isPresent();
            }
        }
    }

    /** Gaps that come after an operator has resolved their group start a new one. */
    private long open(JdbcSession session, OpenGap gap) throws SQLException {
        for (int number = 1; ; number++) {
            String reference = numbered(gap.group(), number);
            if (find(session, gap, reference).map(Reported::isOfGaps).orElse(true)) {
                DiscrepancyStore.Opened opened =
                        discrepancies.opener().open(session, LedgerFindings.of(gap, reference));
                if (!(opened instanceof DiscrepancyStore.Opened.Settled)) {
                    return opened.id();
                }
            }
        }
    }

    private static String numbered(String group, int number) {
        return number == 1 ? group : group + " #" + number;
    }

    private static Optional<Reported> find(JdbcSession session, OpenGap gap, String reference) throws SQLException {
        return session.prepare(
                        BY_KEY, IdColumns.column(gap.account()), IdColumns.column(reference), LedgerFindings.UNBOOKED)
                .first(Reported::read);
    }

    /** Locks the discrepancy first, so that no other node ties a gap to it meanwhile. */
    private boolean refresh(JdbcSession session, long id) throws SQLException {
        Reported report = session.prepare(LOCK, id).first(Reported::read).orElseThrow();
        if (report.isResolved() || !report.isOfGaps()) {
            return false;
        }
        session.update(DELETE_EXPLAINED, id);
        Optional<OpenGap> latest = session.prepare(LATEST, id).first(GapReports::gap);
        if (latest.isPresent()) {
            discrepancies.opener().open(session, LedgerFindings.of(latest.get(), report.reference()));
            return false;
        }
        return discrepancies
                .resolver()
                .resolve(
                        session,
                        report.account(),
                        report.reference(),
                        LedgerFindings.UNBOOKED,
                        Sentence.of("outcome.note.explained"));
    }

    private static OpenGap gap(Row row) throws SQLException {
        return new OpenGap(
                row.text("account"),
                row.text("event_id"),
                Gap.Cause.valueOf(row.getString("cause")),
                row.text("endpoint"),
                row.text("event_type"),
                new TaskId(row.getLong("task_id")),
                row.text("biz_id"),
                row.optionalLong("amount_minor"),
                row.getString("currency"));
    }
}
