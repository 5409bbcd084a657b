package tallygate.gateway.reconcile.store;

import java.util.List;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.MultiRowSql;

/**
 * SQL for statement files ({@code statement_file}), their rows ({@code statement_row}), and the booked movements that
 * no statement has listed yet ({@code statement_pool}). These columns need a word:
 *
 * <ul>
 *   <li>{@code source}: the account. {@code bill_day}: the statement's day.
 *   <li>{@code txn}: the row's id at the provider. {@code original}: the payment that a refund belongs to.
 *   <li>{@code movement}: the id that all of the provider's reports give the row's money. {@code effects}: the keys
 *       under which the ledger may have it.
 *   <li>{@code word}: the row's type or status at the provider. {@code verdict}: the result of matching it.
 *   <li>{@code padding}: reserves space for that result, so that storing it splits no page.
 *   <li>{@code is_summed = 0}: the file's cached sums are outdated.
 * </ul>
 */
public final class StatementSql {
    static final String FILE_COLUMNS = """
        SELECT id, sha256, format, file_name, bill_day, status, rows_new, rows_known, covers_day, ended_at, contents
          FROM statement_file
        """;

    static final String ADD_FILE = """
        INSERT INTO statement_file (source, format, bill_day, file_name, sha256, taken_by, contents)
        VALUES (?, ?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE contents = VALUES(contents)
        """;

    static final String FILE = FILE_COLUMNS + " WHERE source = ? AND sha256 = ? AND bill_day = ?";

    static final String FILES = FILE_COLUMNS
            + " WHERE source = ? AND bill_day BETWEEN ? AND ? AND status <> {file.replaced} ORDER BY bill_day, id";

    /** Serialises concurrent imports of one file. */
    static final String LOCK_FILE =
            "SELECT lines_done FROM statement_file WHERE id = ? AND status <> {file.replaced} FOR UPDATE";

    static final String RECORD_PROGRESS = """
        UPDATE statement_file
           SET is_summed = 0, lines_done = ?, rows_new = rows_new + ?, rows_known = rows_known + ?
         WHERE id = ? AND lines_done = ?
        """;

    /**
     * Counts the rows that a repeated import has added as new instead of known. Assignments take effect from left to
     * right.
     */
    static final String RECOUNT_AS_NEW = """
        UPDATE statement_file
           SET rows_new = rows_new + LEAST(rows_known, ?), rows_known = GREATEST(rows_known - ?, 0), ended_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;

    /** A repeated import can show that the file covers its day after all, for example once the day has ended. */
    static final String MARK_IMPORTED = """
        UPDATE statement_file SET covers_day = ?, status = {file.imported}, ended_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND (status = {file.importing} OR status = {file.imported} AND covers_day < ?)
        """;

    static final String OUTDATE_TOTALS = "UPDATE statement_file SET is_summed = 0 WHERE id = ?";

    static final String CORRECT =
            "UPDATE statement_row SET kind = ?, gross_minor = ?, currency = ? WHERE file_id = ? AND line = ?";

    public static final MultiRowSql ADD = MultiRowSql.of("""
                INSERT INTO statement_row (file_id, line, source, bill_day, row_key, kind, txn, original, order_no, refund_no,
                                           effects, gross_minor, currency, fee, fee_currency, word, occurred_at, net, net_currency, payout, refunded_minor,
                                   movement, disputed_minor, is_recurring, is_sub_merchant, balance_minor, verdict, task_id, booked_day, padding)
        VALUES (…)
                ON DUPLICATE KEY UPDATE line = line
        """, "(?" + ", ?".repeat(29) + ")");

    public static final String ROW_COLUMNS = """
        SELECT r.file_id, r.line, r.bill_day, r.row_key, r.kind, r.txn, r.original, r.order_no, r.refund_no, r.effects, r.gross_minor,
               r.currency, r.fee, r.fee_currency, r.word, r.occurred_at, r.net, r.net_currency, r.payout, r.refunded_minor,
               r.movement, r.disputed_minor, r.is_recurring, r.is_sub_merchant, r.balance_minor, r.verdict, r.task_id,
               r.booked_minor, r.booked_currency, r.booked_day
          FROM statement_row r
        """;

    public static final String ROWS = ROW_COLUMNS + """
         FORCE INDEX (k_day)
         WHERE r.source = ? AND r.bill_day = ? AND (r.file_id > ? OR r.file_id = ? AND r.line > ?)
         ORDER BY r.file_id, r.line LIMIT ?
        """;

    static final List<MultiRowSql> ROWS_NAMING = Stream.of(
                    "(k_txn) WHERE r.source = ? AND r.txn",
                    "(k_original) WHERE r.source = ? AND r.original",
                    "(k_order) WHERE r.source = ? AND r.order_no")
            .map(condition -> MultiRowSql.of(ROW_COLUMNS + " FORCE INDEX " + condition + " IN ((…)) LIMIT 5000", "?"))
            .toList();

    /** Rows that name several payments at once, and have yet to be replaced by one row for each. */
    static final String UNDIVIDED = ROW_COLUMNS + """
         FORCE INDEX (k_original) STRAIGHT_JOIN statement_file f ON f.id = r.file_id
         WHERE r.source = ? AND r.original > '' AND r.original LIKE '%,%' AND r.kind = ? AND f.status = {file.imported}
        """;

    /** Counts the rows that such a replacement has added to a file. */
    static final String COUNT_PARTS = "UPDATE statement_file SET is_summed = 0, rows_new = rows_new + ? WHERE id = ?";

    static final String DELETE_ROW = "DELETE FROM statement_row WHERE file_id = ? AND line = ?";

    /** Whether a webhook of the period is still being delivered. A task's id begins with the time of its arrival. */
    static final String ANY_UNFINISHED = """
        SELECT id FROM async_task FORCE INDEX (PRIMARY)
         WHERE id >= ? AND id < ? AND source = ? AND status IN ({task.pending}, {task.processing}) AND wait_reason <> {wait.held} LIMIT 1
        """;

    /** Which of these ids stand on several rows. This query and the next read only an index. */
    static final MultiRowSql REPEATED_TRANSACTIONS = MultiRowSql.of("""
        SELECT txn AS id FROM statement_row FORCE INDEX (k_txn) WHERE source = ? AND txn IN ((…)) GROUP BY txn HAVING COUNT(*) > 1
        """, "?");

    static final MultiRowSql REPEATED_ORDERS = MultiRowSql.of("""
        SELECT order_no AS id FROM statement_row FORCE INDEX (k_order)
         WHERE source = ? AND order_no IN ((…))
         GROUP BY order_no HAVING COUNT(*) > 1
        """, "?");

    public static final MultiRowSql SAME_MOVEMENT = MultiRowSql.of("""
        SELECT txn, kind, gross_minor, refund_no, file_id, line FROM statement_row FORCE INDEX (k_txn)
         WHERE source = ? AND kind IN ({row.pay}, {row.refund}, {row.chargeback}, {row.chargeback_reversed}) AND txn IN ((…))
        """, "?");

    public static final MultiRowSql PAYMENTS = MultiRowSql.of("""
        SELECT order_no, txn, original, occurred_at, gross_minor, currency FROM statement_row FORCE INDEX (k_order)
         WHERE source = ? AND kind = {row.pay} AND order_no IN ((…))
        """, "?");

    /**
     * Most rows have no original, so with fresh statistics the optimizer takes this index for useless and scans the
     * account.
     */
    public static final MultiRowSql BY_ORIGINAL = MultiRowSql.of("""
        SELECT original, kind, gross_minor, txn, word
          FROM statement_row FORCE INDEX (k_original)
         WHERE source = ? AND original IN ((…))
        """, "?");

    static final String DELETE_TOTALS = "DELETE FROM statement_total WHERE file_id = ?";

    static final MultiRowSql MATCHES_OF =
            MultiRowSql.of(ROW_COLUMNS + " FORCE INDEX (k_task) WHERE r.kind = ? AND r.task_id IN ((…))", "?");

    /**
     * Sets one result on many rows, and gives each its own task: {@code FIELD} finds the line in the first list, and
     * {@code ELT} takes the task at that position in the second. The third list has the lines again.
     */
    static final MultiRowSql SAVE_RESULTS = MultiRowSql.of("""
        UPDATE statement_row FORCE INDEX (PRIMARY)
           SET padding = '', verdict = ?, booked_minor = ?, booked_currency = ?, booked_day = ?, task_id = ELT(FIELD(line, (…)), (…))
         WHERE file_id = ? AND line IN ((…))
        """, "?");

    static final MultiRowSql POOL = MultiRowSql.of("""
        INSERT INTO statement_pool (task_id, source, bill_day, effect) VALUES (…) ON DUPLICATE KEY UPDATE effect = VALUES(effect)
        """, "(?, ?, ?, ?)");

    static final String UNPOOL_TASK = "DELETE FROM statement_pool WHERE task_id = ?";

    static final String POOL_DAYS_MATCHED = """
        SELECT DISTINCT p.bill_day FROM statement_pool p STRAIGHT_JOIN statement_row r FORCE INDEX (k_task) ON r.task_id = p.task_id
         WHERE p.source = ?
        """;

    /** Removes from the pool the movements that a statement's row has matched by now. */
    static final String UNPOOL = """
        DELETE p FROM statement_pool p
          STRAIGHT_JOIN statement_row r FORCE INDEX (k_task) ON r.task_id = p.task_id
         WHERE p.source = ?
        """;

    /**
     * The pooled movements, each with the number of complete statement days that have failed to list it. Earlier
     * versions stored no effect, so theirs comes from the task.
     */
    static final String POOLED = """
        SELECT p.task_id, p.effect, t.effect_key, t.overlong, p.bill_day,
               (SELECT COUNT(DISTINCT f.bill_day) FROM statement_file f
                 WHERE f.source = p.source AND f.status = {file.imported} AND f.covers_day = 1 AND f.bill_day >= p.bill_day
                   AND f.format NOT LIKE '%-fund') AS statements
          FROM statement_pool p LEFT JOIN async_task t ON t.id = p.task_id
         WHERE p.source = ?
         ORDER BY p.bill_day, p.task_id
         LIMIT ?
        """;

    private StatementSql() {}
}
