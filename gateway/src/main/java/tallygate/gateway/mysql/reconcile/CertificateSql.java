package tallygate.gateway.mysql.reconcile;

/** SQL for day totals and certificates. */
final class CertificateSql {
    /** The account's tasks of one day, by the provider's clock. Flag 2 marks ignored events. */
    static final String IN_DAY = """
         t.source = ? AND t.payment_flags & 2 = 0
        AND COALESCE(t.occurred_at, t.created_at) >= ? AND COALESCE(t.occurred_at, t.created_at) < ?
        """;

    /** The day's payments and refunds. Flag 16 without 8 marks an effect that was withheld and never booked. */
    static final String IN_DAY_SUMS = booked("'paid', 'captured', 'refunded'");

    /** The day's movements that a statement must list. */
    static final String IN_DAY_LISTED = booked("'paid', 'captured', 'refunded', 'charged-back'");

    static final String TASK_RANGE_END =
            "SELECT id FROM async_task FORCE INDEX (PRIMARY) WHERE id > ? ORDER BY id LIMIT 1 OFFSET ?";

    static final String ROW_RANGE_END =
            "SELECT line FROM statement_row FORCE INDEX (PRIMARY) WHERE file_id = ? AND line > ? ORDER BY line LIMIT 1"
                    + " OFFSET ?";

    static final String TASK_TOTALS =
            """
                SELECT t.endpoint,
                       CONVERT(SUBSTRING_INDEX(SUBSTRING(COALESCE(t.effect_key, f.effect_key), LENGTH(t.source) + 2), ':', 1)
                               USING utf8mb4) AS effect_kind,
                       t.currency,
                       CASE WHEN t.status = 2 THEN 'done' WHEN t.status = 4 THEN 'compensated' WHEN t.status = 3 THEN 'failed'
                            WHEN t.status = 0 AND t.wait_reason <> 0 THEN 'parked' ELSE 'open' END AS state,
                       t.effect_of IS NOT NULL AS linked,
                       COALESCE(t.remote_address, '') LIKE 'recovered:%' AS recovered,
                       COUNT(*), COALESCE(SUM(IF(t.payment_flags & 24 = 16 OR t.effect_key LIKE '%-correction-%', 0, t.amount_minor)), 0)
                  FROM async_task t FORCE INDEX (PRIMARY)
                  LEFT JOIN async_task f ON f.id = t.effect_of
                 WHERE (…) AND
                """ + IN_DAY + " GROUP BY t.endpoint, effect_kind, t.currency, state, linked, recovered";

    /**
     * Finished tasks that a file's rows match but the day's own sums lack: those of other days, settled authorisations and ignored
     * refunds. A task counts for its first row only.
     */
    static final String FROM_OTHER_DAYS = """
        SELECT r.kind, t.currency, COALESCE(SUM(t.amount_minor), 0)
          FROM statement_row r FORCE INDEX (PRIMARY)
          STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = r.task_id
          LEFT JOIN statement_row e FORCE INDEX (k_task)
            ON e.task_id = t.id AND e.kind = r.kind AND e.bill_day = r.bill_day AND (e.file_id, e.line) < (r.file_id, r.line)
         WHERE r.file_id = ? AND r.line > ? AND r.line <= ? AND r.kind IN (0, 1) AND e.file_id IS NULL
           AND t.status IN (2, 4) AND t.effect_key IS NOT NULL AND t.payment_flags & 24 <> 16 AND NOT (
        """ + IN_DAY_SUMS + ") GROUP BY r.kind, t.currency";

    /** Finished tasks of the day that only statements of other days list. */
    static final String TO_OTHER_DAYS = """
        SELECT LOCATE(CONCAT(t.source, ':refunded:'), t.effect_key) = 1 AS row_kind, t.currency, -COALESCE(SUM(t.amount_minor), 0)
          FROM async_task t FORCE INDEX (PRIMARY)
         WHERE (…) AND t.status IN (2, 4) AND
        """ + IN_DAY_SUMS + """
           AND (SELECT MAX(r.bill_day = ?) FROM statement_row r FORCE INDEX (k_task) WHERE r.task_id = t.id AND r.kind IN (0, 1)) = 0
         GROUP BY row_kind, t.currency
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

    /** Corrections are counted from the ledger instead. */
    private static String booked(String kinds) {
        return IN_DAY + " AND t.payment_flags & 24 <> 16 AND t.effect_key NOT LIKE '%-correction-%'"
                + " AND SUBSTRING_INDEX(SUBSTRING(t.effect_key, LENGTH(t.source) + 2), ':', 1) IN (" + kinds + ") ";
    }
}
