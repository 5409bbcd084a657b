package tallygate.gateway.ingest.store;

import tallygate.gateway.jdbc.MultiRowSql;

/** SQL for inserts into {@code async_task} and {@code callback_conflict}. */
public final class IntakeSql {
    /** Without IGNORE, which hides refused data and id clashes. The row count says how many were new. */
    public static final MultiRowSql INSERT = MultiRowSql.fineGrained("""
        INSERT INTO async_task (
               id, source, endpoint, provider, route, lane, biz_type, biz_id, event_id, event_type, provider_txn_id,
               amount_minor, currency, occurred_at, content_digest, effect_key, status, attempts,
               next_retry_time, lease_owner, lease_epoch, wait_reason, last_error, last_error_sentence, created_at, updated_at,
               request_method, request_scheme, request_authority, request_target, request_headers, remote_address,
               payload, content, overlong, payload_key, compression, payment_flags, payment_facts, payment_ref, link_due,
               padding, customer)
        VALUES (…)
            ON DUPLICATE KEY UPDATE id = id
        """, """
        (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, \
        ?, ?, ?, ?, ?, UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, \
        UTC_TIMESTAMP(3) + INTERVAL ? SECOND, SPACE(?), ?)\
        """);

    public static final MultiRowSql BY_ID = MultiRowSql.of("""
        SELECT id, source, event_id, content_digest, status, lease_epoch, lease_owner, effect_of, wait_reason, payment_flags,
               remote_address LIKE 'recovered:%' AS is_copy
          FROM async_task
         WHERE id IN ((…))
        """, "?");

    public static final MultiRowSql BY_KEY = MultiRowSql.of("""
        SELECT id, source, event_id, content_digest, status, lease_epoch, lease_owner, effect_of, wait_reason, payment_flags,
               remote_address LIKE 'recovered:%' AS is_copy
          FROM async_task
         WHERE source = ? AND event_id IN ((…))
        """, "?");

    static final String CONFLICT = """
        INSERT INTO callback_conflict (
               task_id, source, event_id, endpoint, content_digest, amount_minor, currency, request, content, payload_key)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE id = id
        """;

    private IntakeSql() {}
}
