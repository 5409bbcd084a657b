package tallygate.gateway.database;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.jdbc.Transactor;

/**
 * Repairs leases and due times after the database's clock has gone back. If it goes back an hour, every stored lease
 * and retry would otherwise wait an hour longer. Each run looks for times that lie further ahead than the gateway ever
 * sets them, and moves them to the present. Each repair can be repeated, so every node runs them.
 */
public final class ClockRepair {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(ClockRepair.class);
    private static final String NOW = "UTC_TIMESTAMP(3)";
    private static final int BATCH = 1_000;

    /** A smaller step back is simply waited out. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    record Repair(String table, String column, String assignments, String condition) {
        Repair where(String more) {
            return new Repair(table, column, assignments, more + " AND " + condition);
        }
    }

    /** Cheap enough to look for in every run. */
    static final List<Repair> ALWAYS = List.of(
            // A node that runs keeps its lease, and a command its longer one.
            new Repair(
                    "node",
                    "lease_until",
                    "lease_until = %s + INTERVAL GREATEST(30, TIMESTAMPDIFF(SECOND, heartbeat_at, lease_until)) SECOND, heartbeat_at = %<s"
                            .formatted(NOW),
                    isBeyond("heartbeat_at", Duration.ZERO)),
            endIfBeyond("node_run", "seen_at", Duration.ZERO),
            endIfBeyond("alert_open", "seen_at", Duration.ZERO),
            endIfBeyond("bulk_job", "lease_until", Duration.ofSeconds(30)).where("status = {job.runs}"),
            // A duty without an owner holds the time of its last run, which must not be repeated.
            endIfBeyond("duty", "lease_until", Duration.ofSeconds(90)).where("lease_owner <> 0"),
            endIfBeyond("ledger_check", "next_step_time", Duration.ofMinutes(1)),
            endIfBeyond("reconcile_mark", "next_step_time", Duration.ofMinutes(1)),
            endIfBeyond("retention_mark", "next_step_time", Duration.ofDays(1)),
            endIfBeyond("event_gap_mark", "lease_until", Duration.ofMinutes(10)),
            // The events after now cannot have been compared, and the next check is due.
            new Repair(
                    "event_gap_mark",
                    "confirmed_until",
                    "confirmed_until = LEAST(confirmed_until, %s), checked_at = %<s - INTERVAL 1 HOUR, lease_until = %<s"
                            .formatted(NOW),
                    "confirmed_until > '1971-01-01' AND " + isBeyond("checked_at", Duration.ZERO)),
            endIfBeyond("async_task", "link_due", Duration.ofMinutes(1)));

    /** These read all unfinished work, so they run only once the clock is known to have gone back. */
    static final List<Repair> AFTER_A_JUMP = List.of(
            keepDelay("async_task", "next_retry_time")
                    .where("status IN ({task.pending}, {task.processing}) AND wait_reason <> {wait.held}"),
            keepDelay("saga_log", "next_try_time")
                    .where("saga_id IN (SELECT saga_id FROM saga_instance WHERE status IN ({saga.created},"
                            + " {saga.running}, {saga.compensating}))"),
            keepDelay("saga_instance", "next_retry_time")
                    .where("status IN ({saga.created}, {saga.running}, {saga.compensating})"),
            keepDelay("statement_fetch", "next_try_time").where("status = {fetch.wanted}"),
            keepDelay("order_question", "next_ask_time"),
            keepDelay("order_question_account", "next_turn_time"),
            endIfBeyond("order_question_merchant", "next_ask_time", Duration.ofMinutes(2)),
            endIfBeyond("payment_check", "due_at", Duration.ofMinutes(2)),
            keepDelay("provider_question", "next_ask_time").where("status = {inquiry.open}"));

    private static final String SURVEY = ALWAYS.stream()
            .map(repair -> "EXISTS (SELECT 1 FROM %s WHERE %s)".formatted(repair.table(), repair.condition()))
            .collect(Collectors.joining(" OR ", "SELECT " + NOW + " AS now, ", " AS is_ahead"));

    private record Survey(Instant now, boolean isAhead) {}

    private final Transactor database;
    private Instant lastSeen = Instant.EPOCH;

    /** Stays set if a repair fails. */
    private boolean isNeeded;

    ClockRepair(Transactor database) {
        this.database = database;
    }

    private static String isBeyond(String column, Duration longest) {
        return column + " > " + NOW + " + INTERVAL " + longest.plus(TOLERANCE).toSeconds() + " SECOND";
    }

    /** @param longest the gateway never sets the column further ahead */
    private static Repair endIfBeyond(String table, String column, Duration longest) {
        return new Repair(table, column, column + " = " + NOW, isBeyond(column, longest));
    }

    /** A row that was written in the future gets its lease or delay anew, so a call in progress is not taken over. */
    private static Repair keepDelay(String table, String column) {
        return new Repair(
                table,
                column,
                "%1$s = %2$s + INTERVAL TIMESTAMPDIFF(MICROSECOND, updated_at, %1$s) MICROSECOND, updated_at = %2$s"
                        .formatted(column, NOW),
                isBeyond("updated_at", Duration.ZERO));
    }

    public synchronized void run() {
        Survey survey = database.first(
                        "look for times in the future",
                        row -> new Survey(row.instant("now"), row.getBoolean("is_ahead")),
                        SURVEY)
                .orElseThrow();
        isNeeded |= survey.isAhead() || survey.now().plus(TOLERANCE).isBefore(lastSeen);
        lastSeen = survey.now();
        if (isNeeded) {
            log.warn("event=CLOCK_WENT_BACK the database's clock has gone back; moving leases and due times to the"
                    + " present");
            AFTER_A_JUMP.forEach(this::apply);
            ALWAYS.forEach(this::apply);
            isNeeded = false;
        }
    }

    private void apply(Repair repair) {
        String sql =
                "UPDATE %s SET %s WHERE %s LIMIT ?".formatted(repair.table(), repair.assignments(), repair.condition());
        int changed;
        do {
            changed = database.update("repair times in the future", sql, BATCH);
        } while (changed == BATCH);
    }
}
