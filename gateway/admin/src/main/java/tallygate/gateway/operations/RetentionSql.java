package tallygate.gateway.operations;

import java.util.List;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.store.AdminSql;

/**
 * The SQL with which {@link RetentionStore} removes expired data. To <em>empty</em> a row is to remove its payload and
 * keep its ids and amounts. Most statements take a range of ids (after, up to) and the retention period. The
 * {@code SKIP} statements note in {@code retention_skip} the rows of a range that cannot be emptied yet, so that later
 * passes return to them.
 */
public final class RetentionSql {
    private static final String TASK_HAS_EXPIRED = """
        t.status IN ({task.success}, {task.compensated})
        AND t.next_retry_time < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    /** A rollback that awaits review may still be run again from its payload. */
    private static final String SAGA_HAS_EXPIRED = """
        s.status IN ({saga.completed}, {saga.compensated})
        AND COALESCE(s.ended_at, s.updated_at) < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        AND NOT EXISTS (SELECT 1 FROM saga_rollback_review r WHERE r.saga_row = s.id)
        AND NOT EXISTS (SELECT 1 FROM saga_undone u WHERE u.saga_row = s.id)
        """;

    static final String LOCK_CURSOR = """
        SELECT last_id
          FROM retention_mark
         WHERE name = ? AND next_step_time <= UTC_TIMESTAMP(3)
           FOR UPDATE SKIP LOCKED
        """;

    /** The next range of tasks that were created before the retention period. A task's id begins with its time. */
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

    /** Runs after tasks are emptied, so it includes a task that expires between the two statements. */
    static final String EMPTY_RESPONSES = """
        UPDATE task_attempt a STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = a.task_id
           SET a.response = NULL, a.payload_key = 0
         WHERE a.task_id > ? AND a.task_id <= ? AND a.response IS NOT NULL AND %s
        """.formatted(TASK_HAS_EXPIRED);

    /** Runs after tasks are emptied. */
    static final String EMPTY_SAMPLES = """
        UPDATE doubted_response d FORCE INDEX (k_task) STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = d.task_id
           SET d.sample = ''
         WHERE d.task_id > ? AND d.task_id <= ? AND t.payload IS NULL
        """;

    static final String EMPTY_CONFLICTS_OF_TASKS = emptyConflicts("task_id");

    static final String EMPTY_CONFLICTS = emptyConflicts("id");

    static final String NEXT_CONFLICTS = """
        SELECT id, first_seen < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND AS has_expired
          FROM callback_conflict
         WHERE id > ?
         ORDER BY id
         LIMIT ?
        """;

    static final String SKIP_TASKS = """
        INSERT INTO retention_skip (name, id)
        SELECT 'payloads', t.id
          FROM async_task t
         WHERE t.id > ? AND t.id <= ? AND (t.payload IS NOT NULL OR t.customer IS NOT NULL OR NOT (%s))
        ON DUPLICATE KEY UPDATE name = name
        """.formatted(TASK_HAS_EXPIRED);

    /** A shared request is deleted under the id of its last task, but an earlier one may still need it. */
    static final String SKIP_BATCHES = """
        INSERT INTO retention_skip (name, id)
        SELECT 'payloads', last_task_id FROM batch_request WHERE last_task_id > ? AND last_task_id <= ?
        ON DUPLICATE KEY UPDATE name = name
        """;

    static final String SKIP_SAGAS = """
        INSERT INTO retention_skip (name, id)
        SELECT 'sagas', id
          FROM saga_instance
         WHERE id > ? AND id <= ? AND (LENGTH(payload) > 0 OR status NOT IN ({saga.completed}, {saga.compensated}))
        ON DUPLICATE KEY UPDATE name = name
        """;

    static final String SKIPPED_TASKS = """
        SELECT k.id, t.id IS NULL OR (%s) AS has_expired
          FROM retention_skip k LEFT JOIN async_task t ON t.id = k.id
         WHERE k.name = 'payloads' AND k.id > ?
         ORDER BY k.id
         LIMIT ?
        """.formatted(TASK_HAS_EXPIRED);

    static final String SKIPPED_SAGAS = """
        SELECT k.id, s.id IS NULL OR (%s) AS has_expired
          FROM retention_skip k LEFT JOIN saga_instance s ON s.id = k.id
         WHERE k.name = 'sagas' AND k.id > ?
         ORDER BY k.id
         LIMIT ?
        """.formatted(SAGA_HAS_EXPIRED);

    static final String DELETE_SKIP = "DELETE FROM retention_skip WHERE name = ? AND id = ?";

    /** Runs after tasks are emptied or deleted. */
    static final String DELETE_HISTORY = """
        DELETE FROM payload_history
         WHERE task_id > ? AND task_id <= ?
           AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.id = payload_history.task_id AND t.payload IS NOT NULL)
        """;

    /** Runs after tasks are emptied or deleted. */
    static final String DELETE_REASONS = """
        DELETE FROM shop_reason
         WHERE task_id > ? AND task_id <= ?
           AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.id = shop_reason.task_id AND t.payload IS NOT NULL)
        """;

    /** Runs after tasks are emptied or deleted. */
    static final String DELETE_CUSTOMERS = """
        DELETE FROM payment_customer
         WHERE task_id > ? AND task_id <= ?
           AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.id = payment_customer.task_id AND t.customer IS NOT NULL)
        """;

    /** Edits that nobody decided on. */
    static final String DELETE_EXPIRED_DRAFTS = """
        DELETE d FROM payload_draft d STRAIGHT_JOIN approval a ON a.id = d.approval_id
         WHERE a.expires_at < UTC_TIMESTAMP(3)
        """;

    /** A rejected request that passed a later verification has become a task, and is only a copy of its payload. */
    static final String DELETE_ACCEPTED_REJECTIONS = """
        DELETE FROM rejected_callback
         WHERE result LIKE 'genuine%' AND verified_at < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    /**
     * Saga ids do not encode their time, so the pass ends at the first window without an old saga. A window ends at an
     * old one, since an id below a new saga's may not be committed yet.
     */
    static final String SAGA_WINDOW = """
        SELECT COALESCE(MAX(w.id), 0) AS last_id, COUNT(*) AS total
          FROM (SELECT id, created_at FROM saga_instance WHERE id > ? ORDER BY id LIMIT ?) w
         WHERE w.created_at < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    static final String EMPTY_SAGAS = """
        UPDATE saga_instance s
           SET s.payload = ''
         WHERE s.id > ? AND s.id <= ? AND LENGTH(s.payload) > 0 AND %s
        """.formatted(SAGA_HAS_EXPIRED);

    static final String EMPTY_SAGA_RESPONSES = """
        UPDATE saga_instance s STRAIGHT_JOIN saga_log l ON l.saga_id = s.saga_id
           SET l.response = NULL
         WHERE s.id > ? AND s.id <= ? AND LENGTH(s.payload) = 0 AND l.response IS NOT NULL
        """;

    static final String DELETE_SAGA_REASONS = """
        DELETE r FROM shop_reason r STRAIGHT_JOIN saga_instance s ON s.id = r.saga_row
         WHERE r.task_id = 0 AND r.saga_row > ? AND r.saga_row <= ? AND LENGTH(s.payload) = 0
           AND s.status IN ({saga.completed}, {saga.compensated})
        """;

    static final String EMPTY_SAGA_SAMPLES = """
        UPDATE saga_instance s STRAIGHT_JOIN doubted_response d ON d.saga_id = s.saga_id
           SET d.sample = ''
         WHERE s.id > ? AND s.id <= ? AND LENGTH(s.payload) = 0
        """;

    /**
     * Deletes the tasks that ended before the retention period, with two exceptions. A task with {@code link_due} holds
     * an operator's decision that is not booked yet. And on a route with {@code format: original}, an event that was
     * ended unsent stays if it shares its request with others: it must be reported whenever another task forwards that
     * request.
     */
    public static final String DELETE = """
        DELETE FROM async_task
         WHERE id > ? AND id <= ? AND status IN ({task.success}, {task.compensated}) AND link_due IS NULL
           AND (status = {task.success} OR payment_flags & ({flag.original_format} | {flag.ignored}) <> {flag.original_format}
                OR COALESCE(LOCATE('batch: ', payment_facts), 0) = 0)
           AND next_retry_time < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        """;

    /**
     * A row of {@code batch_delivery} names the task that has forwarded a request with several events. It stays while
     * another task of that request may be unfinished, which would otherwise forward the request a second time.
     */
    public static final String DELETE_BATCH_SENDERS =
            deleteOrphans("batch_delivery") + """
                AND NOT EXISTS (SELECT 1 FROM async_task t
                                 WHERE t.id BETWEEN batch_delivery.task_id - %1$d AND batch_delivery.task_id + %1$d
                                   AND t.status NOT IN ({task.success}, {task.compensated}))
                """.formatted(TaskIds.spanOf(BatchRequests.SEARCH_WINDOW));

    /** These run after the tasks are deleted. A row written concurrently is removed by the next pass. */
    static final List<String> DELETE_ORPHANS = List.of(
            deleteOrphans("task_attempt"),
            deleteOrphans("callback_conflict"),
            deleteOrphans("task_probe"),
            deleteOrphans("doubted_response"),
            deleteOrphans("callback_copy"),
            DELETE_BATCH_SENDERS);

    /** The next file that still has rows. The record of a file is kept for good, so the search starts at the rows. */
    static final String NEXT_FILE = """
        SELECT MIN(n.id) AS id
          FROM (SELECT MIN(file_id) AS id FROM statement_row WHERE file_id > ?
                UNION ALL
                SELECT MIN(file_id) FROM fund_row WHERE file_id > ?) n
        """;

    /** File by file: a step deletes a bounded range of one file's rows. */
    static final String OLD_FILE = """
        SELECT id
          FROM statement_file
         WHERE id >= ? AND bill_day < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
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

    static final String EMPTIED = "SELECT emptied_id FROM retention_mark WHERE name = ?";

    static final String ADVANCE_EMPTIED = "UPDATE retention_mark SET emptied_id = ? WHERE name = ?";

    private RetentionSql() {}

    /** A conflict that arrived after its task had ended keeps its request for the same period. */
    private static String emptyConflicts(String rangeColumn) {
        return """
            UPDATE callback_conflict c STRAIGHT_JOIN async_task t ON t.id = c.task_id
               SET c.request = ?, c.content = NULL, c.payload_key = 0
             WHERE c.%1$s > ? AND c.%1$s <= ? AND t.payload IS NULL
               AND c.first_seen < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
            """.formatted(rangeColumn);
    }

    private static String deleteOrphans(String table) {
        return """
            DELETE FROM %1$s
             WHERE task_id > ? AND task_id <= ?
               AND NOT EXISTS (SELECT 1 FROM async_task t WHERE t.id = %1$s.task_id)
            """.formatted(table);
    }
}
