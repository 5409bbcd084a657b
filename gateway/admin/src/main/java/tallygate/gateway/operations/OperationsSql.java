package tallygate.gateway.operations;

import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.TaskStates;

/**
 * The SQL of task searches, timelines, conflicts and the console's counters. Each query scans a bounded range of one
 * index. A constant that begins with {@code WHERE} or {@code JOIN} completes a select on {@code async_task t}, and its
 * {@code %s} takes the search's other conditions.
 */
public final class OperationsSql {
    /** Rows scanned per page. The next page continues from there. */
    static final int MAX_SCAN_BY_STATUS = 20_000;

    /** The minimum per lane. */
    static final int MIN_SCAN_PER_LANE = 1_000;

    /** Rows scanned initially per requested row, which keeps a page cheap when most rows match. */
    static final int INITIAL_SCAN_FACTOR = 4;

    /** The end of the scan range for one lane and status. */
    static final String END_BY_STATUS = """
        SELECT next_retry_time, id
          FROM async_task
         WHERE status = ? AND lane = ? AND next_retry_time <= ? AND (next_retry_time < ? OR id < ?)
         ORDER BY next_retry_time DESC, id DESC
         LIMIT 1 OFFSET ?
        """;

    public static final String BY_STATUS = " WHERE t.status = ? AND t.lane = ? AND t.next_retry_time <= ?"
            + " AND (t.next_retry_time < ? OR t.id < ?) AND t.next_retry_time >= ?%s"
            + " ORDER BY t.next_retry_time DESC, t.id DESC LIMIT ?";

    /**
     * The tasks that succeeded or had a failed attempt in a time range. A task that has succeeded keeps the time of
     * that in {@code next_retry_time}.
     */
    static final String ATTEMPTED = """
         WHERE t.id IN (SELECT id FROM (
                   SELECT id FROM async_task FORCE INDEX (k_due)
                    WHERE status = {task.success} AND lane IN (LANES) AND next_retry_time >= ? AND next_retry_time < ?
                   UNION
                   SELECT task_id FROM task_attempt FORCE INDEX (k_outcome)
                    WHERE outcome IN ('retry', 'failed') AND ended_at >= ? AND ended_at < ?) attempted)
           AND t.id < ?%s ORDER BY t.id DESC LIMIT ?
        """;

    public static final String BY_ARRIVAL = " WHERE t.id < ? AND t.id >= ?%s ORDER BY t.id DESC LIMIT ?";

    /**
     * The optimizer's estimate, from index dives. No index is forced, because MySQL would then skip the dives and
     * treat every status as equally frequent and every range as empty.
     */
    static final String ROWS_IN_STATUS =
            JdbcSession.EXPLAIN + "SELECT id FROM async_task USE INDEX (k_due) WHERE status = ?";

    static final String ROWS_IN_SPAN =
            JdbcSession.EXPLAIN + "SELECT id FROM async_task USE INDEX (PRIMARY) WHERE id >= ? AND id < ?";

    /** Reading a whole row costs as much as scanning this many index entries. */
    static final int ENTRIES_OF_A_ROW = 4;

    /** A sibling that is not sent is stored as a success that no worker has claimed. */
    static final String NO_SIBLING =
            " AND NOT (t.status + 0 = {task.success} AND t.lease_epoch = 0 AND t.effect_of IS NOT NULL)";

    static final String IS_IGNORED = " AND t.payment_flags & {flag.ignored} = ?";

    static final String IN_STATE = " AND " + TaskStates.STATE + " = ?";

    static final String IN_STATUS = " AND t.status + 0 = ?";
    public static final String IN_SPAN = " AND t.id >= ? AND t.id < ?";

    static final MultiRowSql WITHOUT_PAYLOAD =
            MultiRowSql.of("SELECT id FROM async_task WHERE payload IS NULL AND id IN ((…))", "?");

    static final String ORDER_OF_TASK = "SELECT biz_id FROM async_task WHERE id = ? AND biz_id >= ?";

    private static final String ORDER_RANGE = """
        SELECT id, biz_id
          FROM async_task FORCE INDEX (k_biz)
         WHERE biz_id >= ? AND biz_id < ? AND (biz_id > ? OR id > ?)
         ORDER BY biz_id, id
        """;
    static final String END_BY_ORDER = ORDER_RANGE + " LIMIT 1 OFFSET ?";
    static final String BY_ORDER = " JOIN (" + ORDER_RANGE
            + " LIMIT ?) w ON w.id = t.id WHERE w.id >= ? AND w.id < ?%s ORDER BY w.biz_id, w.id LIMIT ?";

    static final String BY_ID = " WHERE t.id = ?";
    public static final String BY_BIZ = " WHERE t.biz_id = ? ORDER BY t.id LIMIT 200";
    public static final String BY_TXN = " WHERE t.provider_txn_id = ? ORDER BY t.id LIMIT 200";
    static final String BY_EVENT = " WHERE t.source = ? AND t.event_id = ?";

    static final String ATTEMPTS = """
        SELECT ended_at, outcome, lease_epoch, error, error_sentence
          FROM task_attempt
         WHERE task_id = ?
         ORDER BY lease_epoch DESC
         LIMIT 100
        """;

    static final String CONFLICTS_OF = """
        SELECT first_seen, id FROM callback_conflict WHERE task_id = ? ORDER BY id LIMIT 50
        """;

    static final String AUDIT_OF = """
        SELECT at, action, actor, reason, reason_sentence, after_state
          FROM audit_log
         WHERE object_type = 'task' AND object_id = ?
         ORDER BY id DESC
         LIMIT 100
        """;

    static final String SAGA_STEPS = """
        SELECT l.updated_at, l.saga_id, l.request_id, l.step_name, l.action_status, l.tries, l.last_error, l.last_error_sentence
          FROM saga_instance s
          JOIN saga_log l ON l.saga_id = s.saga_id
         WHERE s.biz_id = ?
         ORDER BY l.updated_at
         LIMIT 200
        """;

    static final String IS_RECOVERED =
            "SELECT 1 FROM async_task WHERE id = ? AND remote_address LIKE '" + RecoveredRequests.MARK + "%'";

    static final String PROBE_OF = """
        SELECT COALESCE(answered_at, due_at) AS at, asked, answer, detail, detail_sentence
              FROM task_probe
         WHERE task_id = ? AND asked > 0
        """;

    /** Provider inquiries about a task's effect. Lists every reason so that the full key is used. */
    static final String INQUIRIES_OF = """
        SELECT updated_at, asked, status, answer, detail
          FROM provider_question
         WHERE source = ? AND reason IN ('unfinished', 'held', 'bank-miss', 'callback-missing') AND reference = ?
           AND asked > 0
        """;

    static final String STATEMENT_ROWS_OF = """
        SELECT occurred_at, bill_day, gross_minor, currency, word, verdict
          FROM statement_row
         WHERE task_id = ?
         LIMIT 20
        """;

    private static final String CONFLICT = """
        SELECT id, task_id, source, event_id, endpoint, amount_minor, currency, first_seen, resolved_at,
               COALESCE(resolved_by, '') AS resolved_by, COALESCE(resolution, '') AS resolution
          FROM callback_conflict
        """;

    static final String CONFLICTS_OPEN = CONFLICT + " WHERE resolved_at IS NULL AND id < ? ORDER BY id DESC LIMIT ?";
    static final String CONFLICTS = CONFLICT + " WHERE id < ? ORDER BY id DESC LIMIT ?";
    static final String CONFLICT_BY_ID = CONFLICT + " WHERE id = ?";
    static final String CONFLICT_REQUEST =
            "SELECT request, content, payload_key, task_id, content_digest FROM callback_conflict WHERE id = ?";

    static final String RESOLVE = """
        UPDATE callback_conflict
           SET resolved_at = UTC_TIMESTAMP(3), resolved_by = ?, resolution = ?
         WHERE id = ? AND resolved_at IS NULL
        """;

    /** Counts the newest tasks by status, with pending ones apart if they wait for a reason or a later time. */
    static final String TALLY = """
        SELECT status, status = {task.pending} AND (wait_reason <> {wait.none} OR next_retry_time > UTC_TIMESTAMP(3) AND lane <> %d) AS waits, COUNT(*) AS total,
               MIN(created_at) AS oldest, SUM(payment_flags & {flag.ignored} <> 0) AS ignored
          FROM (SELECT status, lane, wait_reason, next_retry_time, created_at, payment_flags
                  FROM async_task ORDER BY id DESC LIMIT ?) newest
         GROUP BY 1, 2
        """.formatted(LaneIds.BOOKING);

    static final String FIRST_REJECTED =
            "SELECT MIN(arrived_at) AS arrived_at FROM rejected_callback WHERE source = ? AND event_id = ? AND result"
                    + " LIKE 'genuine%'";

    static final String WAIT_FAILED = cappedCount("async_task WHERE status = {task.failed}");

    static final String WAIT_CONFLICTS = cappedCount("callback_conflict WHERE resolved_at IS NULL");
    static final String WAIT_DISCREPANCIES =
            cappedCount("discrepancy WHERE status IN ({discrepancy.open}, {discrepancy.in_work})");
    static final String WAIT_DEAD = cappedCount("compensation_dead_letter WHERE status = {letter.open}");
    static final String WAIT_APPROVALS =
            cappedCount("approval WHERE status = {approval.open} AND expires_at > UTC_TIMESTAMP(3)");

    private OperationsSql() {}

    private static String cappedCount(String rows) {
        return "SELECT COUNT(*) FROM (SELECT 1 AS one FROM " + rows + " LIMIT 1000) some";
    }
}
