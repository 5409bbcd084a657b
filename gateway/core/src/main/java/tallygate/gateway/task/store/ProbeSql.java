package tallygate.gateway.task.store;

import tallygate.gateway.jdbc.MultiRowSql;

/**
 * SQL for outcome probes, the questions that check a receiver after a delivery. A row of {@code task_probe} asks
 * whether one task took effect, and one of {@code balance_probe} asks a route for an order's balance. {@code asked}
 * counts the questions so far, and {@code cause} says whether the task had succeeded or failed.
 */
public final class ProbeSql {
    /**
     * Keeps one question per order and route, at the earlier time. If that is too soon for the new movement, the probe
     * puts itself off.
     */
    private static final String UNLESS_DUE_EARLIER = """
        ON DUPLICATE KEY UPDATE
           balance_probe.due_at = LEAST(COALESCE(balance_probe.due_at, VALUES(due_at)), VALUES(due_at)),
           balance_probe.version = balance_probe.version + 1, balance_probe.asked = 0
        """;

    static final MultiRowSql SCHEDULE_BALANCES = MultiRowSql.of("""
        INSERT INTO balance_probe (order_id, route, due_at)
        SELECT biz_id, route, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
          FROM async_task FORCE INDEX (PRIMARY)
         WHERE biz_id <> '' AND id IN ((…))
         ORDER BY biz_id, route
        """ + UNLESS_DUE_EARLIER, "?");

    static final String SCHEDULE_BALANCE = """
        INSERT INTO balance_probe (order_id, route, due_at) VALUES (?, ?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)
        """ + UNLESS_DUE_EARLIER;

    static final String BALANCE_NOW =
            "UPDATE balance_probe SET due_at = UTC_TIMESTAMP(3), version = version + 1, asked = 0 WHERE order_id = ?";

    static final MultiRowSql SCHEDULE = MultiRowSql.of("""
        INSERT INTO task_probe (task_id, route, cause, due_at, detail)
        SELECT id, route, ?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, ?
          FROM async_task FORCE INDEX (PRIMARY)
         WHERE status = ? AND id IN ((…))
            ON DUPLICATE KEY UPDATE cause = VALUES(cause), due_at = VALUES(due_at), asked = 0, answer = {answer.open},
               detail = VALUES(detail), detail_sentence = NULL, answered_at = NULL
        """, "?");

    public static final String DUE = """
        SELECT task_id, cause, asked, reopened
          FROM task_probe
         WHERE route = ? AND answer = {answer.open} AND due_at <= UTC_TIMESTAMP(3)
         ORDER BY due_at
         LIMIT ?
           FOR UPDATE SKIP LOCKED
        """;

    static final MultiRowSql CLAIM = MultiRowSql.of("""
        UPDATE task_probe
           SET due_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, asked = asked + 1
         WHERE answer = {answer.open} AND task_id IN ((…))
        """, "?");

    public static final String POSTPONE = """
        UPDATE task_probe
           SET due_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE task_id = ? AND answer = {answer.open}
        """;

    static final String DELETE = """
        DELETE FROM task_probe
         WHERE task_id = ? AND answer = {answer.open} AND asked > 0 AND cause = {cause.done}
        """;

    /** A probe that was not asked yet belongs to a later attempt than the result does. */
    static final String SETTLE = """
        UPDATE task_probe
           SET answer = ?, detail = ?, detail_sentence = ?, answered_at = UTC_TIMESTAMP(3)
         WHERE task_id = ? AND answer = {answer.open} AND asked > 0
        """;

    static final String COUNT_REOPENING = "UPDATE task_probe SET reopened = reopened + 1 WHERE task_id = ?";

    static final String FIND = """
        SELECT cause, answer, asked, detail
          FROM task_probe
         WHERE task_id = ?
        """;

    /** A probe overdue by an hour has no route running it, so it no longer blocks operators. */
    static final String IS_OPEN = """
        SELECT 1
          FROM task_probe
         WHERE task_id = ? AND cause = {cause.failed} AND answer = {answer.open} AND due_at > UTC_TIMESTAMP(3) - INTERVAL 1 HOUR
        """;

    private ProbeSql() {}
}
