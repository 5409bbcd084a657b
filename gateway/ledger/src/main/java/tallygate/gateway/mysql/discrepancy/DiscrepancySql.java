package tallygate.gateway.mysql.discrepancy;

import tallygate.gateway.task.InquiryTasks;

/** SQL for the {@code discrepancy} table. */
public final class DiscrepancySql {
    private static final String SELECT = """
        SELECT id, version, kind, source, reference, statement, task_id, biz_id, ours_minor, theirs_minor, currency,
               detail, status, owner, note, resolution, resolved_by, opened_at, updated_at, seen_at, resolved_at,
               bill_day, sentence, delivery, note_sentence, resolution_sentence
        """;

    public static final String COLUMNS = SELECT + "  FROM discrepancy\n";

    /** Also searches by the order's tasks, since a statement's row need not name the order that the ledger knows. */
    static final String OF_ORDER = SELECT + """
          FROM (SELECT id AS found_id FROM discrepancy WHERE biz_id = ?
                UNION
                SELECT d.id FROM async_task t STRAIGHT_JOIN discrepancy d FORCE INDEX (k_task) ON d.task_id = t.id
                 WHERE t.biz_id = ?) of_order
               STRAIGHT_JOIN discrepancy FORCE INDEX (PRIMARY) ON id = found_id
        """;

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

    /** A discrepancy stays open for a moment after its inquiry has succeeded. */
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
