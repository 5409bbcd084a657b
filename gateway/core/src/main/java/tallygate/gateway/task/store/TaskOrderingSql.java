package tallygate.gateway.task.store;

import tallygate.gateway.jdbc.MultiRowSql;

/**
 * SQL for routes that deliver in order, where a task waits for the older tasks of its <em>key</em>, the order number
 * {@code biz_id}. A claim <em>parks</em> such a task, and the end of the task before it <em>wakes</em> it. The
 * statements find a key's tasks through the index {@code k_biz}, and update locked rows by primary key.
 */
public final class TaskOrderingSql {
    /**
     * Age in microseconds, and whether an older task of the key is unfinished: pending, processing, or the given
     * status. A held test event blocks nothing, and a refund that the receiver finds too early does not block the
     * payment that it waits for.
     */
    public static final MultiRowSql POSITION = MultiRowSql.of("""
        SELECT c.id,
               TIMESTAMPDIFF(MICROSECOND, c.created_at, UTC_TIMESTAMP(3)) AS age_micros,
               EXISTS (SELECT 1
                         FROM async_task o
                        WHERE o.biz_id = c.biz_id AND o.route = c.route AND o.status IN ({task.pending}, {task.processing}, ?)
                          AND NOT (o.status = {task.pending} AND o.wait_reason = {wait.held} AND o.payment_flags & {flag.test} <> 0)
                          AND NOT (o.status = {task.pending} AND o.wait_reason = {wait.early} AND o.biz_type IN ('refund', 'dispute')
                                   AND c.biz_type = 'payment')
                          AND (o.created_at < c.created_at OR (o.created_at = c.created_at AND o.id < c.id))) AS has_older
          FROM async_task c
         WHERE c.id IN ((…))
        """, "?");

    /** Whether the receiver refused the latest attempt of task {@code o}. */
    public static final String IS_REFUSED =
            "EXISTS (SELECT 1 FROM task_attempt a WHERE a.task_id = o.id AND a.lease_epoch = o.lease_epoch AND"
                    + " a.refusal_status > 0)";

    /** Delays a new task until it has the given age, by which time any older event of its key is committed. */
    public static final MultiRowSql LET_SETTLE = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET wait_reason = {wait.order}, next_retry_time = created_at + INTERVAL ? MICROSECOND
         WHERE status = {task.pending} AND id IN ((…))
        """, "?");

    /** The delay is a quarter of the task's age, between the given minimum and ten minutes. */
    public static final MultiRowSql PARK = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET next_retry_time = UTC_TIMESTAMP(3) + INTERVAL LEAST(600000000, GREATEST(?,
                   TIMESTAMPDIFF(MICROSECOND, created_at, UTC_TIMESTAMP(3)) DIV 4)) MICROSECOND,
               wait_reason = {wait.order}
         WHERE status = {task.pending} AND id IN ((…))
        """, "?");

    /** Blocks on a claim that is parking the same row, so that no wake-up is lost. */
    static final String NEXT = """
        SELECT id
          FROM async_task
         WHERE biz_id = ? AND route = ? AND status = {task.pending} AND wait_reason IN ({wait.none}, {wait.order})
         ORDER BY created_at, id
         LIMIT 1
           FOR UPDATE
        """;

    /**
     * Finds a task that is parked or has just become due. The lower bound keeps the scan short while a dump delays the
     * purge of the index.
     */
    static final String ANY_WAITING = """
        SELECT 1 FROM async_task FORCE INDEX (k_due)
         WHERE status = {task.pending} AND lane = ? AND next_retry_time >= UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
         LIMIT 1
        """;

    /** Those of the business keys that have a pending task. */
    static final MultiRowSql WAITING_KEYS = MultiRowSql.of("""
        SELECT DISTINCT biz_id FROM async_task FORCE INDEX (k_biz) WHERE route = ? AND status = {task.pending} AND biz_id IN ((…))
        """, "?");

    /**
     * The condition also matches a row that a claim is just parking, so the update waits for it and no wake-up is lost.
     */
    static final MultiRowSql WAKE = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET next_retry_time = IF(wait_reason = {wait.order}, UTC_TIMESTAMP(3), next_retry_time), wait_reason = {wait.none}
         WHERE status = {task.pending} AND wait_reason IN ({wait.none}, {wait.order}) AND id IN ((…))
        """, "?");

    /** An attempt ahead of the schedule uses no retry. */
    public static final MultiRowSql ATTEMPT_EARLY = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET retry_count = retry_count - (wait_reason = {wait.none} AND next_retry_time > UTC_TIMESTAMP(3) AND retry_count > 0),
               wait_reason = {wait.none}, next_retry_time = LEAST(next_retry_time, UTC_TIMESTAMP(3)), updated_at = UTC_TIMESTAMP(3)
         WHERE status = {task.pending} AND wait_reason IN ({wait.none}, {wait.order}) AND id IN ((…))
        """, "?");

    private TaskOrderingSql() {}
}
