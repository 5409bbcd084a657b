package tallygate.gateway.saga.sql;

import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;

/**
 * The statements that create, lease and advance sagas ({@code saga_instance}) and their requests to participants
 * ({@code saga_log}). Scans follow the index k_kind_due, and a saga's row is locked before those of its requests.
 *
 * <p>{@code next_retry_time} is when a saga is due or, while it is leased, when the lease ends. {@code held} means that
 * it waits for an operator, and {@code nudged} that it was woken while leased, so its release makes it due at once.
 * {@code lock_key} is the order that it must lock, and the unique {@code held_lock} is set while it has that lock. A
 * request's {@code tries} counts its sends, {@code misses} those that found the participant unavailable, and
 * {@code asks} its status queries. {@code mark} is the position of its last send among the saga's {@code marks}.
 */
public final class SagaSql {
    static final String FIND = """
        SELECT id, status
          FROM saga_instance
         WHERE saga_id = ?
        """;

    static final MultiRowSql CREATE = MultiRowSql.fineGrained(
            """
            INSERT INTO saga_instance (saga_id, saga_type, version, task_id, biz_id, status, payload, payload_key, lock_key,
                                       held_lock, lease_owner, lease_epoch, attempts, next_retry_time)
            VALUES (…)
            """, "(?, ?, ?, ?, ?, {saga.created}, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND)");

    static final String CREATE_ONE = CREATE.exactly(1);

    static final MultiRowSql ROWS =
            MultiRowSql.of("SELECT id, saga_id FROM saga_instance FORCE INDEX (uk_saga) WHERE saga_id IN ((…))", "?");

    /** The holder of the business id's lock, or else the oldest saga waiting for it. */
    static final String OLDEST_OF_LOCK = """
        SELECT id, saga_id
          FROM saga_instance
         WHERE lock_key = ? AND (held_lock IS NOT NULL OR status = {saga.created})
         ORDER BY held_lock IS NULL, id
         LIMIT 1
        """;

    static final String ANY_DUE = """
        SELECT saga_type, version, status
          FROM saga_instance FORCE INDEX (k_due)
         WHERE status = ? AND next_retry_time <= UTC_TIMESTAMP(3) AND held = 0
         LIMIT 1
        """;

    public static final String CLAIM = """
        SELECT id
          FROM saga_instance FORCE INDEX (k_kind_due)
         WHERE saga_type = ? AND version = ? AND status = ? AND held = 0 AND next_retry_time <= UTC_TIMESTAMP(3)
         ORDER BY next_retry_time
         LIMIT ?
           FOR UPDATE SKIP LOCKED
        """;

    static final MultiRowSql LEASE = MultiRowSql.of("""
        UPDATE saga_instance FORCE INDEX (PRIMARY)
           SET crashes = crashes + IF(lease_owner = 0, 0, 1), lease_owner = ?, lease_epoch = lease_epoch + 1,
               attempts = attempts + 1, nudged = 0, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE id IN ((…))
        """, "?");

    static final MultiRowSql MAKE_DUE = MultiRowSql.of("""
        UPDATE saga_instance FORCE INDEX (PRIMARY)
           SET next_retry_time = LEAST(next_retry_time, UTC_TIMESTAMP(3))
         WHERE lease_owner = 0 AND id IN ((…))
        """, "?");

    /** Undoes the claim of a saga that cannot be decrypted, until its key may be back. */
    static final MultiRowSql PARK = MultiRowSql.of("""
        UPDATE saga_instance FORCE INDEX (PRIMARY)
           SET lease_owner = 0, attempts = attempts - 1, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE
         WHERE id IN ((…))
        """, "?");

    static final String GIVE_BACK = """
        UPDATE saga_instance
           SET crashes = 0, lease_owner = IF(lease_epoch = ?, 0, lease_owner)
         WHERE id = ?
        """;

    /** A saga with a lock ages from its first request, which is written in the transaction that takes the lock. */
    static final MultiRowSql READ = MultiRowSql.of("""
        SELECT id, lease_epoch, saga_id, saga_type, version, biz_id, status, payload, payload_key, crashes, marks,
               COALESCE(TIMESTAMPDIFF(MICROSECOND,
                                      IF(lock_key IS NULL, created_at,
                                         (SELECT MIN(l.created_at) FROM saga_log l WHERE l.saga_id = s.saga_id)),
                                      UTC_TIMESTAMP(3)), 0) AS age_micros
          FROM saga_instance s FORCE INDEX (PRIMARY)
         WHERE id IN ((…))
        """, "?");

    static final String IS_HELD = """
        SELECT id
          FROM saga_instance
         WHERE id = ? AND lease_epoch = ? AND lease_owner <> 0
        """;

    static final MultiRowSql ENTRIES = MultiRowSql.of("""
        SELECT saga_id, request_id, step_seq, action_status, tries, misses, uncounted, asks, mark,
               TIMESTAMPDIFF(MICROSECOND, UTC_TIMESTAMP(3), next_try_time) AS due_micros, status_url, response, payload_key,
               last_error, last_error_sentence
          FROM saga_log FORCE INDEX (k_saga)
         WHERE saga_id IN ((…))
        """, "?");

    /** The sagas that cannot begin, because another saga has their order's lock or an older one waits for it. */
    static final MultiRowSql BLOCKED = MultiRowSql.of("""
        SELECT s.id
          FROM saga_instance s FORCE INDEX (PRIMARY)
               STRAIGHT_JOIN saga_instance o FORCE INDEX (k_lock) ON o.lock_key = s.lock_key AND o.id <> s.id
         WHERE s.id IN ((…)) AND s.held_lock IS NULL AND (o.held_lock IS NOT NULL OR o.status = {saga.created} AND o.id < s.id)
        """, "?");

    static final String WAIT_FOR_LOCK = """
        UPDATE saga_instance
           SET next_retry_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, lease_owner = 0, crashes = 0,
               attempts = attempts - 1, moves = moves + 1
         WHERE id = ? AND lease_epoch = ? AND status = {saga.created}
        """;

    /**
     * The row count shows whether the leases are still valid. It fails with a duplicate key when a saga begins whose
     * lock another one has.
     */
    static final MultiRowSql TRANSITION = new MultiRowSql(
            rows -> """
                UPDATE saga_instance FORCE INDEX (PRIMARY)
                   SET next_retry_time = IF(? = 1 AND TIMESTAMPDIFF(MICROSECOND, UTC_TIMESTAMP(3), next_retry_time) BETWEEN ? AND ?,
                   next_retry_time, UTC_TIMESTAMP(3) + INTERVAL IF(? = 1 AND nudged = 1, 0, CASE id %s END) MICROSECOND),
                       nudged = 0, status = ?, current_step = GREATEST(current_step, ?), marks = GREATEST(marks, ?), held = ?,
                       lease_owner = IF(? = 1, 0, lease_owner), held_lock = IF(? = 1, NULL, IF(? = 1, lock_key, held_lock)),
                       ended_at = IF(? = 1, UTC_TIMESTAMP(3), NULL), waits_until = IF(status = {saga.running}, waits_until, NULL),
                       last_error = COALESCE(?, last_error), last_error_sentence = COALESCE(?, last_error_sentence), crashes = 0,
                       moves = moves + 1, updated_at = UTC_TIMESTAMP(3)
                 WHERE status = ? AND (id, lease_epoch) IN (%s(0, 0))
                """.formatted("WHEN ? THEN CAST(? AS SIGNED) ".repeat(rows), "(?, ?), ".repeat(rows)));

    static final MultiRowSql NEXT_IN_QUEUE = MultiRowSql.of("""
        SELECT MIN(o.id) AS id
          FROM saga_instance s FORCE INDEX (PRIMARY)
               STRAIGHT_JOIN saga_instance o FORCE INDEX (k_lock) ON o.lock_key = s.lock_key AND o.status = {saga.created}
         WHERE s.id IN ((…)) AND o.lease_owner = 0
         GROUP BY s.id
        """, "?");

    static final MultiRowSql WAKE_QUEUED = MultiRowSql.of("""
        UPDATE saga_instance FORCE INDEX (PRIMARY)
           SET next_retry_time = UTC_TIMESTAMP(3)
         WHERE status = {saga.created} AND lease_owner = 0 AND id IN ((…))
        """, "?");

    static final MultiRowSql INSERT_ENTRIES = MultiRowSql.fineGrained(
            """
            INSERT INTO saga_log (action_status, tries, misses, asks, mark, next_try_time, status_url, response, payload_key,
                                  last_error, last_error_sentence, request_id, saga_id, step_seq, step_name)
            VALUES (…)
            """, "(?, ?, ?, ?, ?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, ?, ?, ?, ?, ?, ?, ?, ?, ?)");

    static final MultiRowSql UPDATE_ENTRIES = new MultiRowSql(rows -> """
        UPDATE saga_log FORCE INDEX (PRIMARY)
           SET action_status = ?, tries = ?, misses = ?, asks = ?, uncounted = ?, mark = ?, status_url = ?, last_error = ?, last_error_sentence = ?,
               payload_key = ?, next_try_time = UTC_TIMESTAMP(3) + INTERVAL CASE request_id %s END MICROSECOND,
               response = CASE request_id %s END,
               %s
         WHERE action_status = ? AND tries = ? AND misses = ? AND asks = ? AND request_id IN (?%s)
        """.formatted(
                    "WHEN ? THEN CAST(? AS SIGNED) ".repeat(rows),
                    "WHEN ? THEN ? ".repeat(rows),
                    JdbcSession.TOUCH,
                    ", ?".repeat(rows - 1)));

    static final String DEAD_LETTER = """
        INSERT INTO compensation_dead_letter (saga_id, step_seq, step_name, request_id, tries, last_error, last_error_sentence)
            SELECT saga_id, ?, ?, ?, ?, ?, ?
          FROM saga_instance
         WHERE id = ?
            ON DUPLICATE KEY UPDATE tries = compensation_dead_letter.tries + VALUES(tries),
               last_error = VALUES(last_error), last_error_sentence = VALUES(last_error_sentence),
                    status = {letter.open}, updated_at = UTC_TIMESTAMP(3), resolved_at = NULL
        """;

    static final String NOTE = """
        INSERT INTO saga_note (kind, number, outcome, detail, detail_sentence, took_millis, request_id, saga_id)
            SELECT ?, ?, ?, ?, ?, ?, ?, saga_id
          FROM saga_instance
         WHERE id = ?
        """;

    static final String OF_REQUEST = """
        SELECT id, saga_type, version, status, held
          FROM saga_instance
         WHERE saga_id = (SELECT saga_id FROM saga_log WHERE request_id = ?)
           FOR UPDATE
        """;

    static final String REQUEST = """
        SELECT step_seq, tries, mark, TIMESTAMPDIFF(MICROSECOND, updated_at, UTC_TIMESTAMP(3)) AS waited_micros, misses
          FROM saga_log
         WHERE request_id = ?
        """;

    static final String DELIVER = """
        UPDATE saga_log
           SET action_status = ?, response = ?, payload_key = ?, last_error = ?, last_error_sentence = ?,
               next_try_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND,
               %s
         WHERE request_id = ? AND action_status IN ({step.sent}, {step.unknown})
        """.formatted(JdbcSession.TOUCH);

    static final String WAKE = """
        UPDATE saga_instance
           SET next_retry_time = IF(lease_owner = 0, UTC_TIMESTAMP(3), next_retry_time),
               nudged = IF(lease_owner = 0, 0, 1)
         WHERE id = ? AND status IN ({saga.running}, {saga.compensating})
        """;

    static final String OPEN_REVIEW = "INSERT INTO saga_rollback_review (saga_row) VALUES (?)";

    /** Finds a saga that is neither finished nor waiting. */
    public static final String ANY_ACTIVE = """
        SELECT 1 FROM saga_instance FORCE INDEX (k_active)
         WHERE status IN ({saga.created}, {saga.running}, {saga.compensating}) AND held IN (0, 1) AND waits_until IS NULL
        """;

    public static final String ANY_RUNNING_DUE = """
        SELECT 1 FROM saga_instance FORCE INDEX (k_due) WHERE status = {saga.running} AND next_retry_time <= UTC_TIMESTAMP(3)
        """;

    private SagaSql() {}
}
