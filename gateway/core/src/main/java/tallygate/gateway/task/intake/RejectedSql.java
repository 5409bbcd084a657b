package tallygate.gateway.task.intake;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tallygate.signature.Reason;

/**
 * Statements on {@code rejected_callback}, which stores rejected requests, and on {@code rejected_tally}, which
 * enforces the daily quotas. A tally counts per endpoint, reason and address how many requests were stored
 * ({@code kept}) and how many were not ({@code capped}). A {@code result} that starts with "genuine" marks a request
 * that a later verification has accepted.
 */
public final class RejectedSql {
    /** Address {@code *} is all addresses together. */
    static final String ALL_ADDRESSES = "*";

    /** Counters are updated first; their row locks serialise writers per endpoint and reason. */
    static final String OPEN_TALLY = """
        INSERT INTO rejected_tally (day, endpoint, reason, remote_address)
        VALUES (UTC_DATE(), ?, ?, ?)
            ON DUPLICATE KEY UPDATE kept = kept
        """;

    static final String KEPT = """
        SELECT kept
          FROM rejected_tally
         WHERE day = UTC_DATE() AND endpoint = ? AND reason = ? AND remote_address = ?
           FOR UPDATE
        """;

    public static final String RECENT_SENDERS = """
        SELECT DISTINCT remote_address
          FROM (SELECT endpoint, remote_address FROM async_task ORDER BY id DESC LIMIT 5000) recent
         WHERE endpoint = ? AND remote_address <> ''
        """;

    static final String COUNT = """
        UPDATE rejected_tally
           SET kept = kept + ?, capped = capped + ?
         WHERE day = UTC_DATE() AND endpoint = ? AND reason = ? AND remote_address = ?
        """;

    static final String ADD_NOT_KEPT = """
        INSERT INTO rejected_tally (capped, day, endpoint, reason, remote_address)
        VALUES (?, UTC_DATE(), ?, ?, ?)
            ON DUPLICATE KEY UPDATE capped = capped + VALUES(capped)
        """;

    /** Names every day and reason, so that the counters of a flood's many addresses are not read. */
    static final String NOT_KEPT = """
        SELECT COALESCE(SUM(capped), 0)
          FROM rejected_tally
         WHERE day IN (%s) AND endpoint = ? AND reason IN (%s) AND remote_address = '%s' AND ? IN ('', reason)
        """.formatted(
            IntStream.rangeClosed(0, RejectedStore.NOT_KEPT_DAYS)
                    .mapToObj(days -> "UTC_DATE() - INTERVAL " + days + " DAY")
                    .collect(Collectors.joining(", ")),
            Stream.of(Reason.values()).map(reason -> "'" + reason.code() + "'").collect(Collectors.joining(", ")),
            ALL_ADDRESSES);

    static final String UNACCEPTED = """
        SELECT COUNT(*)
          FROM rejected_callback
         WHERE endpoint = ? AND id < ? AND ? IN ('', reason) AND result NOT LIKE 'genuine%'
        """;

    static final String KEEP = """
        INSERT INTO rejected_callback (
               endpoint, provider, reason, detail, remote_address, arrived_at, keep_until, request, request_digest,
               payload_key)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
        """;

    private static final String COLUMNS = """
        SELECT id, endpoint, provider, reason, detail, arrived_at, keep_until, request, request_digest, result,
               payload_key
          FROM rejected_callback
        """;

    static final String FIND = COLUMNS + " WHERE id = ?";

    static final String LIST = COLUMNS + " WHERE id < ? ORDER BY id DESC LIMIT ?";

    static final String LIST_ENDPOINT = COLUMNS + " WHERE endpoint = ? AND id < ? ORDER BY id DESC LIMIT ?";

    static final String LOCK = """
        SELECT id
          FROM rejected_callback
         WHERE id = ?
           FOR UPDATE
        """;

    static final String MARK = """
        UPDATE rejected_callback
           SET result = IF(result LIKE 'genuine%', result, ?), verified_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;

    static final String PURGE = """
        DELETE FROM rejected_callback
         WHERE keep_until < UTC_TIMESTAMP(3)
         ORDER BY keep_until
         LIMIT ?
        """;

    /** Deletes a day's counters once none of its requests can still be stored. */
    static final String PURGE_TALLIES = """
        DELETE FROM rejected_tally
         WHERE day < UTC_DATE() - INTERVAL 400 DAY
         LIMIT ?
        """;

    private RejectedSql() {}
}
