package tallygate.gateway.mysql.reconcile;

import tallygate.gateway.mysql.jdbc.MultiRowSql;

/** SQL for provider inquiries and the task scan that opens them. */
final class InquirySql {
    private static final String COLUMNS =
            "id, source, reason, reference, endpoint, txn, order_no, amount_minor, currency,"
                    + " task_id, asked, next_ask_time, status, answer, detail, ends_at <= UTC_TIMESTAMP(3) AS is_last";

    /** Reopens an abandoned inquiry but not an answered one. */
    static final String OPEN = """
        INSERT INTO provider_question (source, reason, reference, endpoint, txn, order_no, amount_minor, currency, task_id,
                                       next_ask_time, ends_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND,
                UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
            ON DUPLICATE KEY UPDATE
               next_ask_time = IF(status = {inquiry.given_up}, VALUES(next_ask_time), next_ask_time),
               ends_at = IF(status = {inquiry.given_up}, VALUES(ends_at), ends_at),
               status = IF(status = {inquiry.given_up}, {inquiry.open}, status)
        """;

    static final String DUE = "SELECT " + COLUMNS + " FROM provider_question"
            + " WHERE status = {inquiry.open} AND next_ask_time <= UTC_TIMESTAMP(3) ORDER BY next_ask_time LIMIT ?"
            + " FOR UPDATE SKIP LOCKED";

    static final String LEASE = """
        UPDATE provider_question
           SET asked = asked + 1, next_ask_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE id = ? AND status = {inquiry.open} AND asked = ?
        """;

    static final String RESCHEDULE = """
        UPDATE provider_question
           SET next_ask_time = LEAST(UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, ends_at), answer = ?, detail = ?,
               updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {inquiry.open} AND asked = ?
        """;

    static final String END = """
        UPDATE provider_question
           SET status = ?, answer = ?, detail = ?, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {inquiry.open} AND asked = ?
        """;

    static final String LEASE_CURSOR = """
        UPDATE reconcile_mark
           SET next_step_time = UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE
         WHERE name = 'unfinished' AND next_step_time <= UTC_TIMESTAMP(3)
        """;

    static final String READ_CURSOR = "SELECT last_id FROM reconcile_mark WHERE name = 'unfinished'";

    static final String ADVANCE_CURSOR = """
        UPDATE reconcile_mark
           SET last_id = GREATEST(last_id, ?), next_step_time = UTC_TIMESTAMP(3)
         WHERE name = 'unfinished'
        """;

    private static final String ID_AT = """
        ((TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND) DIV 1000) << 22)
        """;

    static final String WINDOW =
            "SELECT COALESCE(MAX(w.id), 0) AS last_id, COUNT(*) AS total FROM (SELECT id FROM async_task WHERE id > ?"
                    + " AND id > " + ID_AT + " AND id <= " + ID_AT + " ORDER BY id LIMIT ?) w";

    static final MultiRowSql CANDIDATES = MultiRowSql.of("""
        SELECT id, source, endpoint, event_type, biz_type, biz_id, provider_txn_id, amount_minor, currency,
               wait_reason = {wait.held} AND status = {task.pending} AS is_held, overlong, event_id
          FROM async_task
         WHERE id > ? AND id <= ? AND effect_of IS NULL AND endpoint <> '' AND LOCATE('@', source) = 0
           AND (wait_reason = {wait.held} AND status = {task.pending} OR effect_key IS NULL AND event_type IN ((…)))
         ORDER BY id
        """, "?");

    static final String COUNT_OPEN = "SELECT COUNT(*) FROM provider_question WHERE status = {inquiry.open}";

    static final String LIST = "SELECT " + COLUMNS + " FROM provider_question WHERE id < ? AND (? = '' OR source = ?)"
            + " AND (? = 0 OR status = {inquiry.open}) ORDER BY id DESC LIMIT ?";

    private InquirySql() {}
}
