package tallygate.gateway.mysql.task;

import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.WaitReason;

/** SQL for ordered lanes. It finds a key's tasks through k_biz and updates locked rows by primary key. */
public final class TaskOrderingSql {
    /**
     * Age in microseconds, and whether an older task of the key is unfinished: pending, processing, or the given status. A held
     * test event blocks nothing, and a refund that the receiver finds too early does not block the payment that it waits for.
     */
    public static final MultiRowSql POSITION =
            MultiRowSql.of("""
                SELECT c.id,
                       TIMESTAMPDIFF(MICROSECOND, c.created_at, UTC_TIMESTAMP(3)),
                       EXISTS (SELECT 1
                                 FROM async_task o
                                WHERE o.biz_id = c.biz_id AND o.route = c.route AND o.status IN (0, 1, ?)
                                  AND NOT (o.status = 0 AND o.wait_reason = %d AND o.payment_flags & %d <> 0)
                                  AND NOT (o.status = 0 AND o.wait_reason = %d AND o.biz_type IN ('refund', 'dispute')
                                           AND c.biz_type = 'payment')
                                  AND (o.created_at < c.created_at OR (o.created_at = c.created_at AND o.id < c.id)))
                  FROM async_task c
                 WHERE c.id IN ((…))
                """.formatted(WaitReason.HELD.code(), Flag.TEST.bit(), WaitReason.EARLY.code()), "?");

    public static final MultiRowSql LET_SETTLE = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET wait_reason = 2, next_retry_time = created_at + INTERVAL ? MICROSECOND
         WHERE status = 0 AND id IN ((…))
        """, "?");

    /** The delay is a quarter of the task's age, between the given minimum and ten minutes. */
    public static final MultiRowSql PARK = MultiRowSql.of("""
        UPDATE async_task FORCE INDEX (PRIMARY)
           SET next_retry_time = UTC_TIMESTAMP(3) + INTERVAL LEAST(600000000, GREATEST(?,
                   TIMESTAMPDIFF(MICROSECOND, created_at, UTC_TIMESTAMP(3)) DIV 4)) MICROSECOND,
               wait_reason = 2
         WHERE status = 0 AND id IN ((…))
        """, "?");

    /** Blocks on a claim that is parking the same row, so that no wake-up is lost. */
    static final String NEXT = """
        SELECT id
          FROM async_task
         WHERE biz_id = ? AND route = ? AND status = 0 AND wait_reason IN (0, 2)
         ORDER BY created_at, id
         LIMIT 1
           FOR UPDATE
        """;

    static final String WAKE = """
        UPDATE async_task
           SET wait_reason = 0, next_retry_time = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = 0 AND wait_reason = 2
        """;

    private TaskOrderingSql() {}
}
