package tallygate.gateway.mysql.operations;

import tallygate.gateway.mysql.task.AdminSql;

/** Retention statements. Each step covers a bounded range of the primary key. */
public final class RetentionSql {
    static final String LOCK_CURSOR = """
        SELECT last_id
          FROM retention_mark
         WHERE name = ? AND next_step_time <= UTC_TIMESTAMP(3)
           FOR UPDATE SKIP LOCKED
        """;

    public static final String WINDOW = """
        SELECT COALESCE(MAX(w.id), 0) AS last_id, COUNT(*) AS total
          FROM (SELECT id
                  FROM async_task
                 WHERE id > ?
                   AND id <= ((TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00',
                                             UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND) DIV 1000) << 22)
                 ORDER BY id
                 LIMIT ?) w
        """;

    /** {@code next_retry_time} of an ended task is its end. */
    public static final String EMPTY = """
        UPDATE async_task
           SET payload = NULL, content = NULL, request_headers = NULL, request_target = NULL, customer = NULL
         WHERE id > ? AND id <= ? AND status IN ({task.success}, {task.compensated})
           AND (payload IS NOT NULL OR customer IS NOT NULL)
           AND next_retry_time < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    private static final String ENDED =
            " FROM async_task t WHERE t.id > ? AND t.id <= ? AND t.status IN ({task.success}, {task.compensated})"
                    + " AND t.next_retry_time < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND";

    static final String EMPTY_RESPONSES = "UPDATE task_attempt a JOIN (SELECT t.id" + ENDED
            + ") ended ON ended.id = a.task_id SET a.response = NULL, a.payload_key = 0 WHERE a.response IS NOT NULL";

    /** A conflict that arrived after its task had ended keeps its request for the same period. */
    static final String EMPTY_CONFLICTS = """
        UPDATE callback_conflict c JOIN async_task t ON t.id = c.task_id
           SET c.request = ?, c.content = NULL, c.payload_key = 0
         WHERE c.task_id > ? AND c.task_id <= ? AND t.payload IS NULL
           AND c.first_seen < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    /** Runs after tasks are emptied or deleted. */
    static final String DELETE_HISTORY = """
        DELETE FROM payload_history
         WHERE task_id > ? AND task_id <= ?
           AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.id = payload_history.task_id AND t.payload IS NOT NULL)
        """;

    /** Runs after tasks are emptied or deleted. */
    static final String DELETE_CUSTOMERS = """
        DELETE FROM payment_customer
         WHERE task_id > ? AND task_id <= ?
           AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.id = payment_customer.task_id AND t.customer IS NOT NULL)
        """;

    /** Edits that nobody decided on. */
    static final String DELETE_EXPIRED_DRAFTS = """
        DELETE d FROM payload_draft d JOIN approval a ON a.id = d.approval_id
         WHERE a.expires_at < UTC_TIMESTAMP(3)
        """;

    /** A rejected request that was accepted later is a copy of its task's. */
    static final String DELETE_ACCEPTED_REJECTIONS = """
        DELETE FROM rejected_callback
         WHERE result LIKE 'genuine%' AND verified_at < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    /** Saga ids do not encode their time, so the pass ends at the first window without an old saga. */
    static final String SAGA_WINDOW = """
        SELECT COALESCE(MAX(w.id), 0) AS last_id,
               COALESCE(SUM(w.created_at < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND), 0) AS total
          FROM (SELECT id, created_at FROM saga_instance WHERE id > ? ORDER BY id LIMIT ?) w
        """;

    /** A rollback that awaits review may still be run again from its payload. */
    static final String EMPTY_SAGAS = """
        UPDATE saga_instance
           SET payload = ''
         WHERE id > ? AND id <= ? AND status IN ({saga.completed}, {saga.compensated}) AND LENGTH(payload) > 0
           AND COALESCE(ended_at, updated_at) < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
           AND NOT EXISTS (SELECT 1 FROM saga_rollback_review r WHERE r.saga_row = saga_instance.id)
           AND NOT EXISTS (SELECT 1 FROM saga_undone u WHERE u.saga_row = saga_instance.id)
        """;

    static final String EMPTY_SAGA_RESPONSES = """
        UPDATE saga_instance s JOIN saga_log l ON l.saga_id = s.saga_id
           SET l.response = NULL
         WHERE s.id > ? AND s.id <= ? AND LENGTH(s.payload) = 0 AND l.response IS NOT NULL
        """;

    static final String DELETE_ATTEMPTS = "DELETE FROM task_attempt WHERE task_id IN (SELECT t.id" + ENDED + ")";

    static final String DELETE_CONFLICTS = "DELETE FROM callback_conflict WHERE task_id IN (SELECT t.id" + ENDED + ")";

    static final String DELETE_PROBES = "DELETE FROM task_probe WHERE task_id IN (SELECT t.id" + ENDED + ")";

    public static final String DELETE = """
        DELETE FROM async_task
         WHERE id > ? AND id <= ? AND status IN ({task.success}, {task.compensated})
           AND next_retry_time < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    /** Runs after the tasks are deleted. An entry written concurrently is removed by the next pass. */
    static final String DELETE_DUPLICATES = deleteOrphans("callback_copy");

    static final String DELETE_REFERENCES = deleteOrphans("payment_reference");

    static final String DELETE_BATCH_DELIVERIES = deleteOrphans("batch_delivery");

    /** File by file: a step deletes a bounded range of one file's rows. */
    static final String OLD_FILE = """
        SELECT id
          FROM statement_file
         WHERE id > ? AND bill_day < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
         ORDER BY id
         LIMIT 1
        """;

    static final String DELETE_FUND_ROWS = "DELETE FROM fund_row WHERE file_id = ? ORDER BY line LIMIT ?";

    static final String DELETE_STATEMENT_ROWS = "DELETE FROM statement_row WHERE file_id = ? ORDER BY line LIMIT ?";

    /** Assignments take effect from left to right. */
    static final String ADVANCE_CURSOR = """
        UPDATE retention_mark
           SET last_id = ?, reached_id = GREATEST(last_id, %s),
               next_step_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, reached_step_time = next_step_time
         WHERE name = ?
        """.formatted(AdminSql.RETENTION_REACHED);

    private RetentionSql() {}

    private static String deleteOrphans(String table) {
        return """
            DELETE FROM %1$s
             WHERE task_id > ? AND task_id <= ?
               AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.id = %1$s.task_id)
            """.formatted(table);
    }
}
