package tallygate.gateway.task.store;

import java.util.Collections;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.task.PaymentFlag;

/**
 * SQL that leases and completes tasks. Locking scans follow k_due. Updates force the primary key: with few tasks in
 * flight, the optimizer would choose the status index and lock other nodes' rows.
 *
 * <p>While a task is processing, {@code next_retry_time} is the end of its lease. Setting {@code link_due} makes the
 * ledger look at the task again. {@code signalled} says that the shop announced the task's order during the attempt, so
 * a "too early" causes no wait. A <em>take-over</em> leases a task in order to apply a result that came asynchronously.
 */
public final class WorkSql {
    /**
     * Index hint for scans. When most rows are due, the optimizer would use only the lane prefix and scan unpurged
     * entries.
     */
    static final String DUE_INDEX_HINT = " FORCE INDEX (k_due)";

    /** Due tasks per lane that the preliminary query counts. */
    public static final int PEEK_LIMIT = 32;

    /** Due times of the first few tasks per lane. An extra row with lane -1 carries the database's time. */
    public static final MultiRowSql READY = new MultiRowSql(WorkSql::ready);

    /** With the low-water mark the scan steps over index entries of tasks that were claimed and are not purged yet. */
    public static final String CLAIM = """
        SELECT id, lease_epoch, source, endpoint, provider, route, biz_type, biz_id, event_id, event_type, effect_key,
               effect_of, amount_minor, currency, retry_count, attempts, crashes, created_at,
               TIMESTAMPDIFF(MICROSECOND, created_at, UTC_TIMESTAMP(3)), next_retry_time, request_method,
               request_scheme, request_authority, request_target, request_headers, remote_address, payload, content,
               overlong, status_url, payload_key, payment_flags, payment_facts, last_outcome, suspect, compression
          FROM async_task FORCE INDEX (k_due)
         WHERE status = ? AND lane = ? AND next_retry_time <= UTC_TIMESTAMP(3)
           AND next_retry_time >= CAST(? AS DATETIME(3))
         ORDER BY next_retry_time, id
         LIMIT ?
           FOR UPDATE SKIP LOCKED
        """;

    /** The same columns by id, and then the state. */
    static final MultiRowSql LOCK_FOR_RESULTS =
            MultiRowSql.of(CLAIM.substring(0, CLAIM.indexOf("  FROM")).stripTrailing() + """
                , status, wait_reason
                  FROM async_task FORCE INDEX (PRIMARY)
                 WHERE status <> {task.success} AND id IN ((…))
                 ORDER BY id
                   FOR UPDATE
                """, "?");

    /** Takes over running attempts with what is left of their leases, which spares the due index an update. */
    static final MultiRowSql TAKE_OVER_RUNNING = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET lease_epoch = lease_epoch + 1, lease_owner = ?,
               link_due = IF(payment_flags & {flag.awaits_booking} <> 0, UTC_TIMESTAMP(3), link_due)
         WHERE status = {task.processing} AND id IN ((…))
        """, "?");

    /** {@link #TAKE_OVER_RUNNING} and {@link #DONE} in one. */
    static final MultiRowSql COMPLETE_RUNNING = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET status = {task.success}, lease_epoch = lease_epoch + 1, lease_owner = 0, crashes = 0, last_outcome = {outcome.none},
               next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3),
               link_due = IF(payment_flags & {flag.awaits_booking} <> 0, UTC_TIMESTAMP(3), link_due)
         WHERE status = {task.processing} AND id IN ((…))
        """, "?");

    static final MultiRowSql DONE_ATTEMPT = MultiRowSql.fineGrained(
            "INSERT INTO task_attempt (task_id, lease_epoch, outcome) VALUES (…) ON DUPLICATE KEY UPDATE task_id ="
                    + " task_id",
            "(?, ?, 'done')");

    static final String TAKE_OVER = """
        UPDATE async_task
           SET status = {task.processing}, lease_epoch = lease_epoch + 1, lease_owner = ?, wait_reason = {wait.none},
               next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, updated_at = UTC_TIMESTAMP(3),
               link_due = IF(payment_flags & {flag.awaits_booking} <> 0, UTC_TIMESTAMP(3), link_due)
         WHERE id = ? AND status = ? AND lease_epoch = ?
        """;

    /** Leaves tasks to the ledger. The outcome of an attempt whose lease has expired is unknown. */
    static final MultiRowSql TO_BOOKING = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET last_outcome = IF(status = {task.processing}, {outcome.unknown}, last_outcome), status = {task.pending}, lane = %d, lease_owner = 0, wait_reason = {wait.none},
               next_retry_time = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE status = ? AND id IN ((…))
        """.formatted(LaneIds.BOOKING), "?");

    /** For a statement that holds, releases or ends a task outside an attempt: makes the ledger look at it again. */
    static final String RECHECK =
            "link_due = IF(payment_flags & %d <> 0 OR effect_key IS NOT NULL, UTC_TIMESTAMP(3), link_due)"
                    .formatted(PaymentFlag.LEDGER.bit());

    /**
     * Assignments that hold a suspect; the parameters are the wait and the error's columns. The hold is no verdict, so it sets no
     * flag, and the ledger looks only at a task that is not booked yet or is voided.
     */
    static final String HOLD_SUSPECT = """
        last_outcome = IF(status = {task.processing}, {outcome.unknown}, last_outcome), status = {task.pending}, lease_owner = 0,
        wait_reason = {wait.held}, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, updated_at = UTC_TIMESTAMP(3),
            last_error = ?, last_error_sentence = ?,
        state_version = state_version + 1,
        link_due = IF(payment_flags & ({flag.awaits_booking} | {flag.voided}) <> 0, UTC_TIMESTAMP(3), link_due)
        """;

    static final MultiRowSql HOLD_SUSPECTS = MultiRowSql.of(
            "UPDATE async_task FORCE INDEX (PRIMARY) SET " + HOLD_SUSPECT + " WHERE status = ? AND id IN ((…))", "?");

    /** Parks a task that cannot be decrypted, without using an attempt. */
    static final String PARK_UNREADABLE = """
        UPDATE async_task
           SET status = {task.pending}, lease_owner = 0, wait_reason = {wait.none}, last_error = ?, last_error_sentence = ?,
               next_retry_time = UTC_TIMESTAMP(3) + INTERVAL 60 SECOND, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = ?
        """;

    public static final MultiRowSql LEASE = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET status = {task.processing}, lease_epoch = lease_epoch + 1, attempts = attempts + 1, crashes = crashes + ?,
               lease_owner = ?, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, wait_reason = {wait.none},
               signalled = 0, updated_at = UTC_TIMESTAMP(3)
         WHERE status = ? AND id IN ((…))
        """, "?");

    static final String UNASSIGNED = """
        SELECT id, route
          FROM async_task
         WHERE status = {task.pending} AND lane = 0
         ORDER BY next_retry_time, id
         LIMIT 200
           FOR UPDATE SKIP LOCKED
        """;

    static final String ASSIGN_LANE = """
        UPDATE async_task
           SET lane = ?
         WHERE id = ? AND status = {task.pending} AND lane = 0
        """;

    static final String EFFECT_KEY = """
        SELECT effect_key, overlong
          FROM async_task
         WHERE id = ?
        """;

    /** The dummy pair is needed because MariaDB scans the whole table for a one-pair list. */
    public static final MultiRowSql DONE = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET status = {task.success}, lease_owner = 0, crashes = 0, last_outcome = {outcome.none}, next_retry_time = UTC_TIMESTAMP(3),
               updated_at = UTC_TIMESTAMP(3)
         WHERE status = {task.processing} AND (id, lease_epoch) IN ((…), (0, 0))
        """, "(?, ?)");

    /**
     * All transitions except success, with per-row values. An open breaker does not hide the failure that opened it.
     */
    static final MultiRowSql TRANSITION = MultiRowSql.of(
            """
            UPDATE async_task t
              JOIN (SELECT 0 AS id, 0 AS epoch, 0 AS status, 0 AS failures, 0 AS unstarted, 0 AS keeps_crashes,
                           0 AS delay, 0 AS wait_reason, 0 AS outcome, CAST(NULL AS CHAR(512)) AS error,
                           CAST(NULL AS CHAR(4000)) AS error_sentence, CAST(NULL AS CHAR(2048)) AS status_url
                     UNION ALL (…)) m ON t.id = m.id
               SET t.status = m.status,
                   t.retry_count = t.retry_count + m.failures,
                   t.attempts = t.attempts - m.unstarted,
                   t.crashes = t.crashes * m.keeps_crashes,
                   t.next_retry_time = UTC_TIMESTAMP(3)
                       + INTERVAL IF(m.wait_reason = {wait.early} AND t.signalled = 1, 0, m.delay) MICROSECOND,
                   t.lease_owner = 0,
                   t.wait_reason = IF(m.wait_reason = {wait.early} AND t.signalled = 1, 0, m.wait_reason),
                   t.last_outcome = IF(m.outcome < 0, t.last_outcome, m.outcome),
                   t.last_error = IF(m.error IS NULL OR m.wait_reason = {wait.breaker} AND t.last_outcome <> {outcome.none},
                                      t.last_error, m.error),
                    t.last_error_sentence = IF(m.error IS NULL OR m.wait_reason = {wait.breaker} AND t.last_outcome <> {outcome.none},
                                               t.last_error_sentence, m.error_sentence),
                   t.status_url = IF(m.unstarted = 1, t.status_url, m.status_url),
                   t.updated_at = UTC_TIMESTAMP(3)
             WHERE t.status = {task.processing} AND t.lease_epoch = m.epoch
            """,
            "SELECT CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED),"
                + " CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS SIGNED), CAST(? AS CHAR(512)),"
                + " CAST(? AS CHAR(4000)), CAST(? AS CHAR(2048))",
            " UNION ALL ");

    public static final MultiRowSql RENEW = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, updated_at = UTC_TIMESTAMP(3)
         WHERE status = {task.processing} AND (id, lease_epoch) IN ((…), (0, 0))
        """, "(?, ?)");

    static final MultiRowSql STATES = MultiRowSql.of("""
        SELECT id, status, lease_epoch
          FROM async_task
         WHERE id IN ((…))
        """, "?");

    /** Records each attempt other than a first-attempt success. Idempotent. */
    static final MultiRowSql ATTEMPT = MultiRowSql.of("""
        INSERT INTO task_attempt (task_id, lease_epoch, outcome, wait_reason, last_outcome, error, error_sentence, refusal_status, response, payload_key)
        VALUES (…)
            ON DUPLICATE KEY UPDATE task_id = task_id
        """, "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?)");

    /** Gives back the tasks that intake has inserted with a lease, and could not hand over. */
    public static final MultiRowSql RELEASE_INSERTED = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET status = {task.pending}, attempts = attempts - 1, lease_owner = 0, next_retry_time = UTC_TIMESTAMP(3),
               updated_at = UTC_TIMESTAMP(3)
         WHERE status = {task.processing} AND lease_epoch = 1 AND lease_owner = ? AND id IN ((…))
        """, "?");

    private WorkSql() {}

    private static String ready(int lanes) {
        String one = """
            (SELECT lane, next_retry_time
               FROM async_task FORCE INDEX (k_due)
              WHERE status = ? AND lane = ? AND next_retry_time <= UTC_TIMESTAMP(3)
                AND next_retry_time >= CAST(? AS DATETIME(3))
              ORDER BY next_retry_time, id
              LIMIT %d)\
            """.formatted(PEEK_LIMIT);
        return "SELECT -1 AS lane, UTC_TIMESTAMP(3) AS since\nUNION ALL\n"
                + String.join("\nUNION ALL\n", Collections.nCopies(lanes, one));
    }
}
