package tallygate.gateway.task.store;

import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.jdbc.MultiRowSql;

/** SQL for operators' task queries and changes. */
public final class AdminSql {
    private static final String COLUMNS = """
        SELECT t.id, t.source, t.endpoint, t.provider, t.route, t.biz_type, t.biz_id, t.event_id, t.event_type,
               t.provider_txn_id, t.amount_minor, t.currency, t.effect_key, t.effect_of, t.status, t.retry_count,
               t.attempts, t.crashes, t.next_retry_time, t.lease_owner, t.lease_epoch, t.wait_reason, t.last_error, t.last_error_sentence,
               t.last_outcome, t.created_at, t.updated_at, t.overlong, f.effect_key AS carrier_key, f.overlong AS carrier_overlong,
               t.payment_flags, t.payment_facts, t.suspect, f.status AS carrier_status, f.payment_flags AS carrier_flags,
               %s AS end_reason,
               %s AS may_be_applied
          FROM async_task t
          LEFT JOIN async_task f ON f.id = t.effect_of
        """.formatted(TaskStates.END_REASON, TaskStates.MAY_BE_APPLIED);

    public static final String FIND = COLUMNS + " WHERE t.id = ?";

    public static final MultiRowSql FIND_ALL = MultiRowSql.of(COLUMNS + " WHERE t.id IN ((…))", "?");

    /** Locks the row for a read-modify-write. */
    public static final String FIND_LOCKED = """
        SELECT status, retry_count, wait_reason, payload IS NULL AS is_emptied
          FROM async_task
         WHERE id = ?
           FOR UPDATE
        """;

    public static final MultiRowSql CONTENTS = MultiRowSql.of(
            "SELECT id, " + PayloadRows.COLUMNS
                    + ", payment_flags, payment_facts FROM async_task WHERE id IN ((…)) AND payload IS NOT NULL",
            "?");

    /**
     * For a row of {@code retention_mark}: the highest task id that its passes may have reached. Versions before 0.5.0
     * do not record it, but none deletes a task within two days.
     */
    public static final String RETENTION_REACHED = """
        GREATEST(reached_id, IF(reached_step_time <=> next_step_time, 0,
            (TIMESTAMPDIFF(MICROSECOND, '2020-01-01 00:00:00', UTC_TIMESTAMP(3) - INTERVAL 2 DAY) DIV 1000) << 22))
        """;

    /** Whether a lane has more than n tasks in a status, using the index without materialising rows. */
    public static final String BEYOND = "SELECT 1 FROM async_task WHERE status = ? AND lane = ? LIMIT 1 OFFSET ?";

    /** Only where {@link #BEYOND} has found none. */
    public static final String COUNT = "SELECT COUNT(*) FROM async_task WHERE status = ? AND lane = ?";

    public static final String OLDEST_DUE = """
        SELECT TIMESTAMPDIFF(MICROSECOND, next_retry_time, UTC_TIMESTAMP(3)) AS overdue_micros
          FROM async_task
         WHERE status = {task.pending} AND lane = ? AND next_retry_time <= UTC_TIMESTAMP(3)
         ORDER BY next_retry_time, id
         LIMIT 1
        """;

    public static final int MAX_SCAN_BY_ARRIVAL = 5_000;

    public static final String END_BY_ARRIVAL = """
        SELECT id FROM async_task WHERE id < ? AND id >= ? ORDER BY id DESC LIMIT 1 OFFSET ?
        """;

    public static final String DUPLICATES_OF =
            "SELECT copies, first_seen, last_seen, COALESCE(last_address, '') AS last_address FROM callback_copy WHERE"
                    + " task_id = ?";

    public static final String AUDIT = """
        SELECT id, at, actor, origin, action, object_type, object_id, before_state, after_state, reason,
               row_hash IS NOT NULL AS is_chained
          FROM audit_log
         WHERE id < ?%s
         ORDER BY id DESC
         LIMIT ?
        """;

    private AdminSql() {}

    /** The tasks of some orders. */
    public static MultiRowSql ofOrders(int limit) {
        return MultiRowSql.of(COLUMNS + " WHERE t.biz_id IN ((…)) LIMIT " + limit, "?");
    }

    /** For a range of due times. Without the hint, MariaDB reads a status and lane from its end for every page. */
    public static String tasksByDueTime(String rest) {
        return COLUMNS.replace("FROM async_task t\n", "FROM async_task t FORCE INDEX (k_due)\n") + rest;
    }

    /** @param rest conditions and order with parameters, from constants of this package only */
    public static String tasks(String rest) {
        return COLUMNS + rest;
    }

    /** @param conditions whole conditions with parameters, from this class only */
    public static String list(Iterable<String> conditions) {
        return COLUMNS + " WHERE " + String.join(" AND ", conditions) + " ORDER BY t.id DESC LIMIT ?";
    }

    public static final String COUNT_ACTIONS = """
        SELECT COUNT(*) FROM audit_log FORCE INDEX (k_object) WHERE object_type = 'task' AND object_id = ? AND action = ? AND actor = ?
        """;
}
