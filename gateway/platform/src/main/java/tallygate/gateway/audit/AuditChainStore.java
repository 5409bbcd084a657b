package tallygate.gateway.audit;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.signature.HashAlgorithm;

/**
 * The audit log's hash chain. Each digest covers its row and the previous digest, so changing, removing or inserting a
 * row invalidates all later ones. Rows are written unchained, and {@link #seal} chains them afterwards. The latest
 * digest, the <em>head</em>, is copied hourly to {@code audit_head} and to a file. {@link #unexplained} also finds
 * tasks whose status no attempt or audit row explains.
 */
public final class AuditChainStore {
    private static final byte[] ORIGIN = new byte[32];
    private static final int PAGE = 1_000;

    /** Read without a lock, so that idle nodes do not wait for each other. */
    private static final String HAS_WORK = """
        SELECT 1 FROM (SELECT 1 AS one) d
         WHERE EXISTS (SELECT 1 FROM audit_log WHERE chain_seq IS NULL)
            OR EXISTS (SELECT 1 FROM audit_log)
               AND NOT EXISTS (SELECT 1 FROM audit_head WHERE at > UTC_TIMESTAMP(3) - INTERVAL 1 HOUR)
        """;

    private static final String DUTY = "INSERT INTO duty (name) VALUES ('audit') ON DUPLICATE KEY UPDATE name = name";
    private static final String LOCK_DUTY = "SELECT name FROM duty WHERE name = 'audit' FOR UPDATE";
    private static final String HEAD =
            "SELECT chain_seq, row_hash FROM audit_log WHERE chain_seq IS NOT NULL ORDER BY chain_seq DESC LIMIT 1";
    private static final String COLUMNS = """
        SELECT id, DATE_FORMAT(at, '%Y-%m-%d %H:%i:%s.%f') AS at_text, actor, origin, action, object_type, object_id, before_state,
               after_state, reason, chain_seq, prev_hash, row_hash
          FROM audit_log
        """;
    private static final String UNCHAINED = COLUMNS + " WHERE chain_seq IS NULL ORDER BY id LIMIT ?";
    private static final String CHAINED = COLUMNS + " WHERE chain_seq > ? ORDER BY chain_seq LIMIT ?";
    private static final String APPEND =
            "UPDATE audit_log SET chain_seq = ?, prev_hash = ?, row_hash = ? WHERE id = ? AND chain_seq IS NULL";
    private static final String CHECKPOINT = """
        INSERT INTO audit_head (at, chain_seq, row_hash)
        SELECT UTC_TIMESTAMP(3), ?, ?
          FROM (SELECT 1 AS one) d
         WHERE NOT EXISTS (SELECT 1 FROM audit_head WHERE at > UTC_TIMESTAMP(3) - INTERVAL 1 HOUR)
        """;
    private static final String BROKEN_CHECKPOINT = """
        SELECT h.chain_seq
          FROM audit_head h
          LEFT JOIN audit_log a ON a.chain_seq = h.chain_seq
         WHERE a.row_hash IS NULL OR a.row_hash <> h.row_hash
         ORDER BY h.chain_seq
         LIMIT 1
        """;
    private static final String COUNT_UNCHAINED =
            "SELECT COUNT(*) FROM (SELECT 1 AS one FROM audit_log WHERE chain_seq IS NULL LIMIT 10000) some";

    /**
     * Tasks that were resolved or cancelled without an audit row. Ignored events have this status too, and accumulate.
     * So of tasks older than a week, only those that had failed are read.
     */
    private static final String SETTLED_WITHOUT_AUDIT = """
        SELECT t.id, 'compensated' AS finding
          FROM (SELECT id FROM async_task
                 WHERE status = {task.compensated} AND next_retry_time > UTC_TIMESTAMP(3) - INTERVAL 7 DAY
                 UNION
                SELECT task_id FROM task_attempt WHERE outcome = 'failed') candidate
          STRAIGHT_JOIN async_task t FORCE INDEX (PRIMARY) ON t.id = candidate.id
         WHERE t.status = {task.compensated} AND t.payment_flags & {flag.ignored} = 0 AND NOT EXISTS (
               SELECT 1
                 FROM audit_log a
                WHERE a.object_type = 'task' AND a.object_id = CONVERT(t.id, CHAR) COLLATE utf8mb4_bin
                  AND a.action IN ('task-settle', 'task-cancel'))
         LIMIT ?
        """;

    /** A callback that was never leased cannot have been handled, unless another task carries out its effect. */
    private static final String DONE_UNSTARTED = """
        SELECT w.id, 'success, which was never started' AS finding
          FROM (SELECT id, status, lease_epoch, effect_of, endpoint
                  FROM async_task
                 ORDER BY id DESC
                 LIMIT 100000) w
         WHERE w.status = {task.success} AND w.lease_epoch = 0 AND w.effect_of IS NULL AND w.endpoint <> ''
         LIMIT ?
        """;

    /** Tasks that left the failed state without an audited action. */
    private static final String REOPENED_WITHOUT_AUDIT = """
        SELECT t.id, CONCAT(ELT(t.status + 1, 'pending', 'processing', 'success'), ' after it had failed') AS finding
          FROM task_attempt p
          JOIN async_task t ON t.id = p.task_id
         WHERE p.outcome = 'failed' AND t.status IN ({task.pending}, {task.processing}, {task.success}) AND NOT EXISTS (
               SELECT 1
                 FROM audit_log a
                WHERE a.object_type = 'task' AND a.object_id = CONVERT(t.id, CHAR) COLLATE utf8mb4_bin
                  AND a.action IN ('task-reopen', 'task-force', 'task-take-back', 'task-resend-end') AND a.at >= p.ended_at)
         LIMIT ?
        """;

    private static final String DONE_OTHERWISE = """
        SELECT t.id, CONCAT('success, but its last try ended in ', p.outcome) AS finding
          FROM task_attempt p
          JOIN async_task t ON t.id = p.task_id AND t.lease_epoch = p.lease_epoch
         WHERE p.outcome IN ('retry', 'park', 'given-back') AND p.ended_at > UTC_TIMESTAMP(3) - INTERVAL 1 DAY
           AND t.status = {task.success}
         LIMIT ?
        """;
    private static final String HEAD_AT = "SELECT row_hash FROM audit_log WHERE chain_seq = ?";
    private static final String FAILED_WITHOUT_ATTEMPT =
            """
            SELECT t.id, 'failed' AS finding FROM async_task t
             WHERE t.status = {task.failed} AND %s IS NOT TRUE AND NOT EXISTS (
                       SELECT 1 FROM task_attempt p WHERE p.task_id = t.id AND p.outcome = 'failed')
                 LIMIT ?
            """.formatted(ErrorColumns.is("t.last_error", Cause.QUARANTINED));

    /** Where the chain is broken. */
    public record Break(long chainSeq, String what) {}

    /**
     * The result of a verification. Rows of the last few seconds are normally not chained yet.
     *
     * @param sealed the rows that were verified before any break
     * @param unsealed the rows that are not chained yet, counted up to 10,000
     */
    public record Verdict(long sealed, long unsealed, Optional<Break> firstBreak) {}

    /**
     * A digest stored outside the database administrator's reach.
     *
     * @param rowHash hex
     */
    public record Head(long chainSeq, String rowHash) {}

    private final Transactor transactor;

    public AuditChainStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** An audit row and its position in the chain. An unchained row has sequence 0 and no digests. */
    private record Link(long id, List<String> fields, long seq, byte[] before, byte[] own) {
        /** The hashed columns, in their order. */
        private static final List<String> FIELDS = List.of(
                "at_text",
                "actor",
                "origin",
                "action",
                "object_type",
                "object_id",
                "before_state",
                "after_state",
                "reason");

        static Link of(Row row) throws SQLException {
            List<String> fields = new ArrayList<>();
            for (String column : FIELDS) {
                fields.add(row.getString(column));
            }
            return new Link(
                    row.getLong("id"), fields, row.getLong("chain_seq"), row.bytes("prev_hash"), row.bytes("row_hash"));
        }

        /** SHA-256 of the previous digest, the position, the id and each length-prefixed field. */
        byte[] digest(byte[] previous, long position) {
            MessageDigest sha = HashAlgorithm.SHA256.newDigest();
            sha.update(previous);
            sha.update(ByteBuffer.allocate(16).putLong(position).putLong(id).array());
            for (String field : fields) {
                byte[] bytes = field.getBytes(StandardCharsets.UTF_8);
                sha.update(ByteBuffer.allocate(4).putInt(bytes.length).array());
                sha.update(bytes);
            }
            return sha.digest();
        }
    }

    /**
     * Appends pending rows to the chain in id order. A row lock serialises nodes.
     *
     * @return their number
     */
    public int seal(int limit) {
        if (!transactor.exists("find unchained audit rows", HAS_WORK)) {
            return 0;
        }
        transactor.update("audit duty", DUTY);
        return transactor.transaction("chain audit log", session -> {
            session.prepare(LOCK_DUTY).exists();
            long seq = 0;
            byte[] last = ORIGIN;
            try (Row head = session.prepare(HEAD).rows()) {
                if (head.next()) {
                    seq = head.getLong("chain_seq");
                    last = head.getBytes("row_hash");
                }
            }
            List<Link> open = session.prepare(UNCHAINED, limit).list(Link::of);
            for (Link link : open) {
                byte[] own = link.digest(last, ++seq);
                session.update(APPEND, seq, last, own, link.id());
                last = own;
            }
            if (seq > 0) {
                session.update(CHECKPOINT, seq, last);
            }
            return open.size();
        });
    }

    /** Reads the whole chain and stops at the first break. */
    public Verdict verify() {
        long seq = 0;
        byte[] last = ORIGIN;
        while (true) {
            long after = seq;
            List<Link> page = transactor.list("verify audit log", Link::of, CHAINED, after, PAGE);
            for (Link link : page) {
                Optional<String> fault = fault(link, seq + 1, last);
                if (fault.isPresent()) {
                    return verdict(seq, Optional.of(new Break(seq + 1, fault.get())));
                }
                seq = link.seq();
                last = link.own();
            }
            if (page.size() < PAGE) {
                return verdict(seq, firstBrokenCheckpoint());
            }
        }
    }

    private static Optional<String> fault(Link link, long expected, byte[] last) {
        if (link.seq() != expected) {
            return Optional.of("row " + expected + " of the chain is missing");
        }
        if (!Arrays.equals(link.before(), last)) {
            return Optional.of("audit row " + link.id() + " does not follow the row before it");
        }
        boolean isIntact = Arrays.equals(link.own(), link.digest(last, expected));
        return isIntact
                ? Optional.empty()
                : Optional.of("audit row " + link.id() + " was changed: its digest is not "
                        + HexFormat.of().formatHex(link.own(), 0, 4) + "… any more");
    }

    /** Finds an hourly checkpoint that is missing from the chain, which means truncation or rewriting. */
    private Optional<Break> firstBrokenCheckpoint() {
        return transactor.first(
                "verify heads",
                row -> new Break(row.getLong("chain_seq"), "the chain differs from its hourly checkpoint"),
                BROKEN_CHECKPOINT);
    }

    private Verdict verdict(long chained, Optional<Break> firstBreak) {
        long unchained = transactor.read(
                "count unchained audit rows",
                session -> session.prepare(COUNT_UNCHAINED).number());
        return new Verdict(chained, unchained, firstBreak);
    }

    /** The newest digest; empty if the chain is. */
    public Optional<Head> head() {
        return transactor.first(
                "head of audit log",
                row -> new Head(row.getLong("chain_seq"), HexFormat.of().formatHex(row.getBytes("row_hash"))),
                HEAD);
    }

    /** The first of these digests that does not match the chain. */
    public Optional<Break> compare(List<Head> heads) {
        return transactor.read("compare heads", session -> {
            for (Head head : heads) {
                Optional<String> hash = session.prepare(HEAD_AT, head.chainSeq())
                        .first(row -> HexFormat.of().formatHex(row.getBytes("row_hash")));
                if (!hash.equals(Optional.of(head.rowHash()))) {
                    String what = hash.isPresent() ? "differs" : "is missing";
                    return Optional.of(new Break(head.chainSeq(), "the externally anchored row " + what));
                }
            }
            return Optional.empty();
        });
    }

    /**
     * Finds tasks that were edited directly in the table: compensated or no longer failed without an audited action,
     * failed without a failed attempt, or delivered without a matching attempt.
     *
     * @return lines such as {@code task 123 is compensated}
     */
    public List<String> unexplained(int limit) {
        return transactor.read("unexplained states", session -> {
            List<String> lines = new ArrayList<>();
            for (String sql : List.of(
                    SETTLED_WITHOUT_AUDIT,
                    FAILED_WITHOUT_ATTEMPT,
                    DONE_UNSTARTED,
                    REOPENED_WITHOUT_AUDIT,
                    DONE_OTHERWISE)) {
                session.prepare(sql, limit)
                        .forEach(row -> lines.add("task " + row.getLong("id") + " is " + row.getString("finding")
                                + ", and no attempt or audit row says why"));
            }
            return lines;
        });
    }
}
