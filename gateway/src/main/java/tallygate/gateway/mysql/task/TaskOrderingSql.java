package tallygate.gateway.mysql.task;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.task.TaskId;

/** SQL for ordered lanes. It finds a key's tasks through k_biz, a payment's through k_txn and k_payment, and updates locked rows by primary key. */
public final class TaskOrderingSql {
    /**
     * Age in microseconds, and whether an older task of the key is unfinished: pending, processing, or the given status. A held
     * test event blocks nothing, and a refund that the receiver finds too early does not block the payment that it waits for.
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

    /** The tasks {@code o} of the same route that share the order or a payment id with task {@code c}, by one index each. */
    static final List<String> RELATIONS = List.of(
            "FORCE INDEX (k_biz) WHERE o.biz_id = c.biz_id AND c.biz_id <> ''",
            "FORCE INDEX (k_txn) WHERE o.provider_txn_id = c.provider_txn_id AND c.provider_txn_id <> ''",
            "FORCE INDEX (k_txn) WHERE o.provider_txn_id = c.payment_ref AND c.payment_ref <> ''",
            "FORCE INDEX (k_payment) WHERE o.payment_ref = c.provider_txn_id AND c.provider_txn_id <> ''",
            "FORCE INDEX (k_payment) WHERE o.payment_ref = c.payment_ref AND c.payment_ref <> ''");

    /**
     * A related task blocks while it runs, or if it is older and unfinished. A held one does not, since it may never be
     * released. Nor does a refund or dispute that the receiver has turned down block the payment that it may be waiting for,
     * or a released copy that a plugin cannot read block its webhook.
     */
    static final String BLOCKS = """
        AND o.route = c.route AND o.id <> c.id
        AND (o.status = {task.processing}
             OR (o.status IN ({task.pending}, p.blocking)
                 AND NOT (o.status = {task.pending} AND o.wait_reason = {wait.held})
                AND NOT (o.payment_flags & {flag.reconstructed} <> 0 AND o.payment_flags & {flag.original_format} <> 0)
                 AND NOT (o.biz_type IN ('refund', 'dispute') AND c.biz_type = 'payment'
                          AND (o.retry_count > 0 OR o.wait_reason = {wait.early}))
                 AND (o.created_at < c.created_at OR (o.created_at = c.created_at AND o.id < c.id))))
        """;

    /** Whether the receiver refused the latest attempt of task {@code o}. */
    static final String IS_REFUSED =
            "EXISTS (SELECT 1 FROM task_attempt a WHERE a.task_id = o.id AND a.lease_epoch = o.lease_epoch AND"
                    + " a.refusal_status > 0)";

    /** As {@link #POSITION}, for a lane that is ordered by payment. */
    static final MultiRowSql POSITION_BY_PAYMENT = positionByPayment(BLOCKS);

    /** The same, if refused tasks block nothing. */
    static final MultiRowSql POSITION_WITHOUT_REFUSED = positionByPayment(BLOCKS + " AND NOT " + IS_REFUSED);

    /** The oldest waiting tasks of each relation. Its parameters are {@link #related}. */
    static final String PENDING_RELATED = RELATIONS.stream()
            .map(relation -> "(SELECT o.id FROM async_task c STRAIGHT_JOIN async_task o " + relation
                    + " AND c.id = ? AND o.route = c.route AND o.status = {task.pending} AND (o.wait_reason ="
                    + " {wait.order} OR (o.wait_reason = {wait.none} AND o.next_retry_time <= UTC_TIMESTAMP(3))) ORDER"
                    + " BY o.id LIMIT 16)")
            .collect(Collectors.joining(" UNION ", "", " ORDER BY id"));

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

    static final String WAKE = """
        UPDATE async_task
           SET wait_reason = {wait.none}, next_retry_time = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {task.pending} AND wait_reason = {wait.order}
        """;

    private TaskOrderingSql() {}

    private static MultiRowSql positionByPayment(String blocks) {
        return MultiRowSql.of(
                """
                SELECT c.id, TIMESTAMPDIFF(MICROSECOND, c.created_at, UTC_TIMESTAMP(3)) AS age_micros, %s AS has_older
                  FROM (SELECT ? AS blocking) p, async_task c FORCE INDEX (PRIMARY)
                 WHERE c.id IN ((…))
                """.formatted(RELATIONS.stream()
                        .map(relation -> "EXISTS (SELECT 1 FROM async_task o " + relation + " " + blocks + ")")
                        .collect(Collectors.joining(" OR ", "(", ")"))),
                "?");
    }

    static Object[] related(TaskId task) {
        return Collections.nCopies(RELATIONS.size(), task).toArray();
    }
}
