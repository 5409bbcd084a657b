package tallygate.gateway.mysql.operations;

/** Statements for bulk jobs. */
final class BulkSql {
    static final String PLAN =
            "INSERT INTO bulk_job (action, selection, cause, requested_by, origin, total) VALUES (?, ?, ?, ?, ?, ?)";
    static final String LAST = "SELECT LAST_INSERT_ID()";
    static final String ITEM = "INSERT INTO bulk_item (job_id, seq, task_id, lease_epoch) VALUES (?, ?, ?, ?)";

    private static final String JOB = """
        SELECT id, cause, requested_by, reason, per_second, canary, status, note, created_at, selection, action
          FROM bulk_job
        """;

    static final String BY_ID = JOB + " WHERE id = ?";
    static final String LIST = JOB + " ORDER BY id DESC LIMIT ?";
    static final String IN_FLIGHT =
            "SELECT task_id FROM bulk_item WHERE job_id = ? AND state = {item.sent} ORDER BY seq LIMIT 10";
    static final String COUNT = "SELECT state, COUNT(*) AS total FROM bulk_item WHERE job_id = ? GROUP BY state";

    static final String START = """
        UPDATE bulk_job
           SET status = ?, reason = ?, per_second = ?, canary = ?, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {job.planned}
        """;

    static final String SET_STATUS =
            "UPDATE bulk_job SET status = ?, note = ?, updated_at = UTC_TIMESTAMP(3) WHERE id = ? AND status = ?";

    static final String LEASABLE = """
        SELECT id
          FROM bulk_job
         WHERE status = {job.runs} AND (lease_owner = ? OR lease_until < UTC_TIMESTAMP(3))
         ORDER BY id
           FOR UPDATE
        """;

    static final String LEASE = """
        UPDATE bulk_job SET lease_owner = ?, lease_until = UTC_TIMESTAMP(3) + INTERVAL 30 SECOND WHERE id = ?
        """;

    /** Records the results of requeued tasks. A compensated one was resolved manually meanwhile. */
    static final String SETTLE = """
        UPDATE bulk_item i
          JOIN async_task t ON t.id = i.task_id
           SET i.state = CASE t.status WHEN {task.success} THEN {item.done} WHEN {task.failed} THEN {item.failed} ELSE {item.skipped} END
         WHERE i.job_id = ? AND i.state = {item.sent} AND t.status IN ({task.success}, {task.failed}, {task.compensated})
        """;

    static final String RUNNING =
            "SELECT requested_by, origin, reason FROM bulk_job WHERE id = ? AND status = {job.runs} FOR UPDATE";
    static final String NEXT =
            "SELECT seq, task_id, COALESCE(lease_epoch, -1) AS lease_epoch FROM bulk_item WHERE job_id = ? AND state ="
                    + " {item.waiting} ORDER BY seq LIMIT 1 FOR UPDATE";
    /** An epoch of -1 stands for a bulk retry, which takes failed tasks only. */
    static final String LOCK_TASK = """
        SELECT status
          FROM async_task
         WHERE id = ? AND payload IS NOT NULL AND IF(? < 0, status = {task.failed}, status IN ({task.success}, {task.failed}) AND lease_epoch = ?)
           FOR UPDATE
        """;

    static final String SET_ITEM_STATE =
            "UPDATE bulk_item SET state = ? WHERE job_id = ? AND seq = ? AND state = {item.waiting}";

    private BulkSql() {}
}
