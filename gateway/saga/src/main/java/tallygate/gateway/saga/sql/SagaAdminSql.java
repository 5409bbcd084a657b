package tallygate.gateway.saga.sql;

import java.util.Optional;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.saga.SagaStatus;

/**
 * The SQL with which operators list sagas, and retry, skip, resume or rerun them. A <i>held</i> saga waits for an
 * operator. A <i>dead letter</i> is a request that was given up, and a <i>review</i> marks a saga that rolled back
 * because retries or time ran out. {@link SagaSql} explains the columns.
 */
public final class SagaAdminSql {
    private static final String ROW = """
        SELECT id, saga_id, saga_type, version, biz_id, status, current_step, held, last_error, last_error_sentence, created_at,
               updated_at, waits_until, task_id
          FROM saga_instance
        """;

    public static final String FIND = ROW + " WHERE saga_id = ?";

    /** Uses k_biz for an order and k_due for a rare status, where a primary key scan would read all finished sagas. */
    public static String list(Optional<SagaStatus> status, Optional<String> bizId) {
        boolean isOfFew =
                bizId.isEmpty() && status.filter(one -> !one.isFinal()).isPresent();
        return ROW + (isOfFew ? " FORCE INDEX (k_due)" : "") + (bizId.isPresent() ? " FORCE INDEX (k_biz)" : "")
                + " WHERE id < ?"
                + (status.isPresent() ? " AND status = ?" : "")
                + (bizId.isPresent() ? " AND biz_id = ?" : "") + " ORDER BY id DESC LIMIT ?";
    }

    /** Names the statuses, so that finished sagas are not read. */
    public static final String HELD = ROW + """
         FORCE INDEX (k_active)
         WHERE status IN ({saga.created}, {saga.running}, {saga.compensating}, {saga.compensation_failed}) AND held = 1
         ORDER BY id
         LIMIT ?
        """;

    public static final String LOCKED = """
        SELECT id, status, held
          FROM saga_instance
         WHERE saga_id = ?
           FOR UPDATE
        """;

    public static final String SAGA_OF = """
        SELECT saga_id
          FROM saga_log
         WHERE request_id = ?
        """;

    private static final String LETTER = """
        SELECT id, saga_id, request_id, step_name, tries, last_error, last_error_sentence, status, owner, resolution, created_at,
                   COALESCE((SELECT s.biz_id FROM saga_instance s WHERE s.saga_id = d.saga_id), '') AS biz_id,
                   COALESCE((SELECT s.saga_type FROM saga_instance s WHERE s.saga_id = d.saga_id), '') AS saga_type
            FROM compensation_dead_letter d
        """;

    public static final String DEAD_LETTERS =
            LETTER + " WHERE status = {letter.open} OR ? = 0 ORDER BY status, id LIMIT ?";

    public static final String OPEN_LETTERS_OF = LETTER + " WHERE saga_id = ? AND status = {letter.open} ORDER BY id";

    /**
     * Several things happen within a millisecond, so the order of the sends decides between equal times. A request's
     * update may be stamped a millisecond ahead ({@link JdbcSession#TOUCH}), which sorting takes off again.
     */
    public static final String TIMELINE = """
        SELECT created_at, 'sent' AS kind, request_id, step_name, 1 AS number, '' AS outcome, '' AS detail, NULL AS detail_sentence,
                   '' AS actor, NULL AS response, 0 AS payload_key,
               created_at AS sort_time, 3 * mark AS place
          FROM saga_log
         WHERE saga_id = ?
         UNION ALL
        SELECT updated_at,
               CASE action_status WHEN {step.sent} THEN 'waits' WHEN {step.done} THEN 'done' WHEN {step.failed} THEN 'failed' WHEN {step.compensated} THEN 'compensated'
                                  WHEN {step.compensation_failed} THEN 'compensation-failed' ELSE 'unknown' END,
               request_id, step_name, tries, '', COALESCE(last_error, ''), last_error_sentence, '', response, payload_key,
               GREATEST(created_at, updated_at - INTERVAL 1000 MICROSECOND), 3 * mark + 1
          FROM saga_log
         WHERE saga_id = ?
         UNION ALL
        SELECT at, kind, request_id, '', number, outcome, detail, detail_sentence, '', NULL, 0, at,
               COALESCE((SELECT MIN(IF(n.kind = 'turn', 3 * l.mark - 1, 3 * l.mark + 1)) FROM saga_log l
                          WHERE l.saga_id = n.saga_id AND (l.request_id = n.request_id OR n.kind = 'turn' AND l.request_id LIKE '%:c:%')), 1000000)
          FROM saga_note n
         WHERE saga_id = ?
         UNION ALL
        SELECT at, action, '', '', 0, after_state, reason, NULL, actor, NULL, 0, at, 1000000
          FROM audit_log
         WHERE object_type = 'saga' AND object_id = ?
         ORDER BY sort_time, place
         LIMIT 2000
        """;

    /** Restarts the retry schedule. Misses stay below tries, which records that the request may have run. */
    public static final String RETRY = """
        UPDATE saga_log
           SET action_status = {step.unknown}, tries = 0, misses = -1, uncounted = 0, asks = 1, next_try_time = UTC_TIMESTAMP(3),
               %s
         WHERE request_id = ? AND action_status IN ({step.sent}, {step.failed}, {step.compensation_failed}, {step.unknown})
        """.formatted(JdbcSession.TOUCH);

    public static final String SKIP = """
        UPDATE saga_log
           SET action_status = ?, response = '{"skipped":true}', payload_key = 0, last_error = ?, last_error_sentence = ?,
               updated_at = UTC_TIMESTAMP(3)
         WHERE request_id = ? AND action_status IN ({step.sent}, {step.failed}, {step.compensation_failed}, {step.unknown})
        """;

    /**
     * Makes a saga due with a new status. The new epoch fences the previous owner. A saga that still awaits its payment
     * keeps {@code waits_until}, by which the payment finds it.
     */
    public static final String RESUME = """
        UPDATE saga_instance
           SET status = ?, held = 0, lease_owner = 0, lease_epoch = lease_epoch + 1, crashes = 0, ended_at = NULL,
               waits_until = IF(status = {saga.running}, waits_until, NULL),
               next_retry_time = UTC_TIMESTAMP(3), moves = moves + 1, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = ?
        """;

    private static final String RESOLVE_LETTERS = """
        UPDATE compensation_dead_letter
           SET status = {letter.resolved}, owner = ?, resolution = ?, resolved_at = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE status = {letter.open}
        """;

    public static final String RESOLVE = RESOLVE_LETTERS + " AND request_id = ?";
    public static final String RESOLVE_ALL = RESOLVE_LETTERS + " AND saga_id = ?";

    public static final String UNREVIEWED = ROW
            + " JOIN (SELECT saga_row FROM saga_rollback_review ORDER BY saga_row LIMIT ?) r ON saga_row = id ORDER BY"
            + " id";

    public static final String AWAITS_REVIEW = ROW + " JOIN saga_rollback_review ON saga_row = id WHERE saga_id = ?";

    public static final String CLOSE_REVIEW = "DELETE FROM saga_rollback_review WHERE saga_row = ?";

    public static final String NEWEST_VERSION = "SELECT MAX(version) FROM saga_definition WHERE saga_type = ?";

    public static final String PAYLOAD =
            "SELECT saga_id, payload, payload_key FROM saga_instance WHERE saga_id = ? AND biz_id = ?";

    public static final String RERUN = """
        INSERT INTO saga_instance (saga_id, version, lock_key, saga_type, task_id, biz_id, payload, payload_key)
        SELECT ?, ?, COALESCE(lock_key, ?), saga_type, task_id, biz_id, ?, ?
        FROM saga_instance
        WHERE id = ?
        """;

    private SagaAdminSql() {}
}
