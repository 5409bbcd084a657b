package tallygate.gateway.discrepancy.store;

import java.util.Collections;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.task.InquiryTasks;

/** SQL for the {@code discrepancy} table. */
public final class DiscrepancySql {
    private static final String SELECT = """
        SELECT id, version, kind, source, reference, statement, task_id, biz_id, ours_minor, theirs_minor, currency,
               detail, status, owner, note, resolution, resolved_by, opened_at, updated_at, seen_at, resolved_at,
               bill_day, sentence, delivery, note_sentence, resolution_sentence
        """;

    public static final String COLUMNS = SELECT + "  FROM discrepancy\n";

    /**
     * Selects pairs of an order and a discrepancy that concerns it. A discrepancy concerns an order if it names the
     * order or one of its tasks, or if it groups many cases and one of them is the order's: a stuck entry, a ledger gap
     * or a doubted response. Takes a list of placeholders, which it repeats {@link #ORDER_LISTS} times.
     */
    private static final String CONCERNED = """
        SELECT biz_id AS order_id, id AS found_id FROM discrepancy FORCE INDEX (k_order) WHERE biz_id IN (%1$s)
         UNION
        SELECT order_id, discrepancy_id FROM discrepancy_order WHERE order_id IN (%1$s)
         UNION
        SELECT t.biz_id, d.id FROM async_task t FORCE INDEX (k_biz) STRAIGHT_JOIN discrepancy d FORCE INDEX (k_task) ON d.task_id = t.id
         WHERE t.biz_id IN (%1$s)
         UNION
        SELECT t.biz_id, s.discrepancy_id FROM async_task t FORCE INDEX (k_biz) STRAIGHT_JOIN stuck_entry s FORCE INDEX (k_task) ON s.task_id = t.id
         WHERE t.biz_id IN (%1$s)
         UNION
        SELECT t.biz_id, g.discrepancy_id FROM async_task t FORCE INDEX (k_biz) STRAIGHT_JOIN ledger_gap g FORCE INDEX (k_task) ON g.task_id = t.id
         WHERE t.biz_id IN (%1$s)
         UNION
        SELECT r.biz_id, d.id
          FROM (SELECT t.biz_id, r.form_id FROM async_task t FORCE INDEX (k_biz)
                  STRAIGHT_JOIN doubted_response r FORCE INDEX (k_task) ON r.task_id = t.id AND r.lease_epoch = t.lease_epoch
                 WHERE t.biz_id IN (%1$s)
                 UNION
                SELECT s.biz_id, r.form_id FROM saga_instance s STRAIGHT_JOIN doubted_response r FORCE INDEX (k_saga) ON r.saga_id = s.saga_id
                 WHERE s.biz_id IN (%1$s)) r
          STRAIGHT_JOIN response_form f ON f.id = r.form_id
          STRAIGHT_JOIN discrepancy d FORCE INDEX (uk_finding)
                  ON d.source = CAST(f.source AS BINARY) AND d.reference = CAST(CONCAT(f.sender, '#', f.number) AS BINARY) AND d.kind = 'success-doubted'
        """;

    static final int ORDER_LISTS = 7;

    /** Orders are counted this many at a time. */
    static final int COUNTED_ORDERS = 50;

    static final String OF_ORDER = SELECT + "  FROM (" + CONCERNED.formatted("?")
            + ") of_order STRAIGHT_JOIN discrepancy FORCE INDEX (PRIMARY) ON id = found_id\n";

    static final String OPEN_OF_ORDERS =
            """
            SELECT order_id, COUNT(*) AS total FROM (%s) of_orders STRAIGHT_JOIN discrepancy FORCE INDEX (PRIMARY) ON id = found_id
             WHERE status <> {discrepancy.resolved} GROUP BY order_id
            """.formatted(CONCERNED.formatted(String.join(", ", Collections.nCopies(COUNTED_ORDERS, "?"))));

    static final String ANY_OPEN =
            "SELECT 1 FROM discrepancy WHERE status IN ({discrepancy.open}, {discrepancy.in_work}) LIMIT 1";

    static final MultiRowSql ADD_ORDERS = MultiRowSql.of(
            "INSERT INTO discrepancy_order (order_id, discrepancy_id) VALUES (…) ON DUPLICATE KEY UPDATE order_id ="
                    + " order_id",
            "(?, ?)");

    static final String FORGET_ORDERS = "DELETE FROM discrepancy_order WHERE discrepancy_id = ?";

    /** Affects one row if the discrepancy is new, otherwise none. */
    static final String INSERT = """
        INSERT INTO discrepancy (kind, source, reference, statement, task_id, biz_id, ours_minor, theirs_minor, currency, detail,
                                 bill_day, sentence, delivery)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        ON DUPLICATE KEY UPDATE id = id
        """;

    static final String FIND = COLUMNS + " WHERE id = ?";

    static final String FIND_LOCKED = FIND + " FOR UPDATE";

    static final String BY_KEY_LOCKED = COLUMNS + " WHERE source = ? AND reference = ? AND kind = ? FOR UPDATE";

    /** Updates the details of a known discrepancy and keeps its assignee. */
    static final String SEEN = """
        UPDATE discrepancy
           SET statement = ?, task_id = ?, biz_id = ?, ours_minor = ?, theirs_minor = ?, currency = ?, detail = ?,
               bill_day = COALESCE(?, bill_day), sentence = ?, delivery = GREATEST(?, IF(delivery = {delivery.approved}, {delivery.approved}, {delivery.unavailable})), seen_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND version = ? AND status <> {discrepancy.resolved}
        """;

    static final String REOPEN_SEEN = """
        UPDATE discrepancy
           SET statement = ?, task_id = ?, biz_id = ?, ours_minor = ?, theirs_minor = ?, currency = ?, detail = ?,
               bill_day = COALESCE(?, bill_day), sentence = ?, delivery = ?, seen_at = UTC_TIMESTAMP(3),
               status = {discrepancy.open}, resolution = '', resolved_by = '', resolved_at = NULL,
               version = version + 1, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND version = ? AND status = {discrepancy.resolved}
        """;

    static final String ASSIGN = """
        UPDATE discrepancy
           SET status = {discrepancy.in_work}, owner = ?, note = ?, version = version + 1, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND version = ? AND status IN ({discrepancy.open}, {discrepancy.in_work})
        """;

    static final String RESOLVE = """
        UPDATE discrepancy
           SET status = {discrepancy.resolved}, delivery = LEAST(delivery, {delivery.available}), resolution = ?, resolved_by = ?, resolved_at = UTC_TIMESTAMP(3), version = version + 1,
               updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND version = ? AND status IN ({discrepancy.open}, {discrepancy.in_work})
        """;

    static final String SET_RESOLUTION_SENTENCE = "UPDATE discrepancy SET resolution_sentence = ? WHERE id = ?";

    static final String REOPEN = """
        UPDATE discrepancy
           SET status = {discrepancy.open}, owner = '', note = ?, resolution = '', resolved_by = '', resolved_at = NULL,
               version = version + 1, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND version = ? AND status = {discrepancy.resolved}
        """;

    static final String COUNTS = """
        SELECT source, kind, COUNT(*) AS total, TIMESTAMPDIFF(SECOND, MIN(opened_at), UTC_TIMESTAMP(3)) AS oldest_seconds
          FROM discrepancy
         WHERE status IN ({discrepancy.open}, {discrepancy.in_work})
         GROUP BY source, kind
         ORDER BY source, kind
        """;

    /**
     * Counts the open discrepancies about thin events, which only name their object, whose task to fetch the full event
     * has not failed. A discrepancy stays open for a moment after that task has succeeded.
     */
    static final String UNFETCHED_EVENTS = """
        SELECT COUNT(*)
          FROM discrepancy d
         WHERE d.status IN ({discrepancy.open}, {discrepancy.in_work}) AND EXISTS (
               SELECT 1 FROM ledger_gap g JOIN async_task i ON i.source = g.account AND i.event_id = CONCAT('%s', g.event_id)
                WHERE g.discrepancy_id = d.id AND g.cause = 'THIN_EVENT' AND i.status <> {task.failed})
        """.formatted(InquiryTasks.ID_PREFIX);

    static final String IS_RESOLVED =
            "SELECT 1 FROM discrepancy WHERE source = ? AND reference = ? AND kind = ? AND status ="
                    + " {discrepancy.resolved}";

    private DiscrepancySql() {}

    /** @param conditions parameterised SQL from this package, never user input */
    static String list(String select, Iterable<String> conditions) {
        return select + " WHERE " + String.join(" AND ", conditions) + " ORDER BY id DESC LIMIT ?";
    }
}
