package tallygate.gateway.reconcile.store;

import tallygate.gateway.task.InquiryTasks;

/**
 * SQL for a day's <em>certificate</em>, the stored result of reconciling one endpoint's day: the counts of tasks and
 * the booked sums that go into it, and the statements that save and read it. Saving an unchanged certificate only
 * renews its {@code confirmed_at}. {@code (…)} stands for a condition that {@link DayTasks} fills in.
 */
final class CertificateSql {
    /**
     * The account's tasks of one day, by the provider's clock, without ignored events, follow-ups of unknown ids and
     * undelivered test events.
     */
    static final String IN_DAY = """
         t.source = ? AND t.payment_flags & {flag.ignored} = 0 AND NOT (t.route = '%s' AND t.event_type = '%s')
        AND NOT (t.payment_flags & {flag.test} <> 0 AND t.status IN ({task.pending}, {task.processing}, {task.failed}))
        AND COALESCE(t.occurred_at, t.created_at) >= ? AND COALESCE(t.occurred_at, t.created_at) < ?
        """.formatted(InquiryTasks.ROUTE, InquiryTasks.FOLLOW_UP_TYPE);

    static final String TASK_RANGE_END =
            "SELECT id AS range_end FROM async_task FORCE INDEX (PRIMARY) WHERE id > ? ORDER BY id LIMIT 1 OFFSET ?";

    static final String ROW_RANGE_END =
            "SELECT line AS range_end FROM statement_row FORCE INDEX (PRIMARY) WHERE file_id = ? AND line > ? ORDER BY"
                    + " line LIMIT 1 OFFSET ?";

    static final String TASK_TOTALS = """
        SELECT t.endpoint,
               CASE WHEN t.status = {task.success} THEN 'done' WHEN t.status = {task.compensated} THEN 'compensated' WHEN t.status = {task.failed} THEN 'failed'
                    WHEN t.status = {task.pending} AND t.wait_reason <> {wait.none} THEN 'parked' ELSE 'open' END AS state,
               t.effect_of IS NOT NULL AS linked,
               COALESCE(t.remote_address, '') LIKE 'recovered:%' AS recovered,
               IF(t.status IN ({task.pending}, {task.processing}, {task.failed}) AND t.attempts > 0 AND t.effect_of IS NULL
                  AND t.payment_flags & {flag.original_format} <> 0, t.id, NULL) AS tried_original,
               COUNT(*) AS tasks
          FROM async_task t FORCE INDEX (PRIMARY)
         WHERE (…) AND
        """ + IN_DAY + " GROUP BY t.endpoint, state, linked, recovered, tried_original";

    /**
     * What is booked and delivered for a file's rows. A booking counts only for its first row of the day, and for the
     * first row with the same ids on any day. A row without a booked amount counts with its own. Refunds with different
     * ids share a booking only as parts of a running total, and each counts with its part.
     */
    static final String LISTED_SUMS = """
        SELECT r.kind, COALESCE(r.booked_currency, r.currency) AS in_currency, SUM(COALESCE(r.booked_minor, r.gross_minor)) AS sum_minor
          FROM statement_row r FORCE INDEX (PRIMARY)
          LEFT JOIN statement_row e FORCE INDEX (k_task)
            ON e.task_id = r.task_id AND e.kind = r.kind AND (e.file_id, e.line) < (r.file_id, r.line)
           AND (e.bill_day = r.bill_day OR e.txn = r.txn AND e.movement = r.movement)
           AND NOT (r.kind = {row.refund} AND e.txn <> r.txn AND e.refund_no <> r.refund_no)
         WHERE r.file_id = ? AND r.line > ? AND r.line <= ? AND r.task_id IS NOT NULL AND e.file_id IS NULL
           AND r.kind IN ({row.pay}, {row.refund}, {row.refund_reversed}, {row.chargeback}, {row.chargeback_reversed})
         GROUP BY r.kind, in_currency
        HAVING in_currency <> ''
        """;

    static final String SAVE = """
        INSERT INTO completeness_certificate (endpoint, source, bill_day, is_complete, body, digest)
        VALUES (?, ?, ?, ?, ?, ?)
        ON DUPLICATE KEY UPDATE confirmed_at = UTC_TIMESTAMP(3)
        """;

    static final String LATEST = """
        SELECT c.endpoint, c.source, c.bill_day, c.is_complete, c.body, LOWER(HEX(c.digest)) AS digest_hex, c.made_at, c.confirmed_at
          FROM completeness_certificate c
         WHERE NOT EXISTS (SELECT 1 FROM completeness_certificate later
                            WHERE later.bill_day = c.bill_day AND later.endpoint = c.endpoint
                              AND (later.confirmed_at > c.confirmed_at OR later.confirmed_at = c.confirmed_at AND later.id > c.id))
        """;

    static final String LAST = LATEST + " AND c.bill_day = ? ORDER BY c.endpoint";

    private CertificateSql() {}
}
