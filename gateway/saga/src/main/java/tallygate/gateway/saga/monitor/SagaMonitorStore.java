package tallygate.gateway.saga.monitor;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.sql.SagaDefinitionStore;
import tallygate.gateway.saga.sql.SagaRows;
import tallygate.gateway.saga.store.NewSaga;

/**
 * Finds the overdue, stalled and failing sagas about which {@link SagaMaintenance} raises alerts. It also leases
 * <i>duties</i>, which are jobs that only one node may do at a time.
 */
public final class SagaMonitorStore {
    private static final String AWAITS_REFUND = ErrorColumns.is("l.last_error", Cause.REFUND_PENDING);

    private static final String OVERDUE = """
        SELECT saga_type, version, COUNT(*) AS total,
               TIMESTAMPDIFF(MICROSECOND, MIN(next_retry_time), UTC_TIMESTAMP(3)) AS overdue_micros
          FROM saga_instance FORCE INDEX (k_due)
         WHERE status = ? AND held = 0 AND next_retry_time < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
         GROUP BY saga_type, version
        """;

    /** Open requests that have failed before. Waits for a refund or a paused route are no participant's fault. */
    private static final String FAILING_REQUESTS = """
            FROM saga_instance s FORCE INDEX (k_active)
            STRAIGHT_JOIN saga_log l ON l.saga_id = s.saga_id
            WHERE s.status IN ({saga.running}, {saga.compensating}) AND s.held = 0 AND s.waits_until IS NULL AND l.action_status IN ({step.sent}, {step.unknown})
              AND (l.request_id LIKE '%:c:%') = (s.status = {saga.compensating}) AND (l.last_error <> '' OR l.tries > 1)
            """
            + "  AND (%s OR %s) IS NOT TRUE%n"
                    .formatted(AWAITS_REFUND, ErrorColumns.is("l.last_error", Cause.ROUTE_PAUSED));

    /** Here and below, the sample is the order of the newest saga. */
    private static final String AWAITING_REFUNDS = """
        SELECT s.saga_type, l.step_name, s.status, COUNT(*) AS total,
               SUBSTRING(MAX(CONCAT(LPAD(s.id, 20, '0'), s.biz_id)), 21) AS sample_order, '' AS sample_error, NULL AS sample_error_sentence
          FROM saga_instance s FORCE INDEX (k_active)
          STRAIGHT_JOIN saga_pause p ON p.saga_row = s.id AND p.ended_at > UTC_TIMESTAMP(3) - INTERVAL 5 MINUTE
          STRAIGHT_JOIN saga_log l ON l.saga_id = s.saga_id
         WHERE s.status = {saga.running} AND s.held = 0 AND s.waits_until IS NULL
           AND p.began_at <= UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
           AND l.action_status IN ({step.sent}, {step.unknown}) AND %s
             GROUP BY s.saga_type, l.step_name, s.status
        """.formatted(AWAITS_REFUND);

    private static final String STALLED = """
        SELECT s.saga_type, l.step_name, s.status, COUNT(*) AS total,
               SUBSTRING(MAX(CONCAT(LPAD(s.id, 20, '0'), s.biz_id)), 21) AS sample_order, MAX(l.last_error) AS sample_error,
                   MAX(l.last_error_sentence) AS sample_error_sentence
        """ + FAILING_REQUESTS + """
          AND l.created_at <= UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        GROUP BY s.saga_type, l.step_name, s.status
        """;

    private static final String RETRIED = """
        SELECT s.saga_type, s.version, l.step_seq, CONCAT(s.saga_type, '/', l.step_name) AS subject, COUNT(*) AS total,
               TIMESTAMPDIFF(MICROSECOND, MIN(l.created_at), UTC_TIMESTAMP(3)) AS age_micros,
               SUBSTRING(MAX(CONCAT(LPAD(s.id, 20, '0'), s.biz_id)), 21) AS sample_order,
               MAX(l.last_error) AS sample_error,
                   MAX(l.last_error_sentence) AS sample_error_sentence
        """ + FAILING_REQUESTS + """
          AND s.status = ?
        GROUP BY s.saga_type, s.version, l.step_seq, l.step_name
        """;

    private static final String DEAD_LETTERS = """
        SELECT s.saga_type, s.version, l.step_seq, l.request_id AS subject, 1 AS total,
               TIMESTAMPDIFF(MICROSECOND, l.updated_at, UTC_TIMESTAMP(3)) AS age_micros, s.biz_id AS sample_order,
               l.last_error AS sample_error, l.last_error_sentence AS sample_error_sentence
          FROM (SELECT request_id FROM compensation_dead_letter WHERE status = {letter.open} ORDER BY id LIMIT ?) d
          STRAIGHT_JOIN saga_log l ON l.request_id = d.request_id
          STRAIGHT_JOIN saga_instance s ON s.saga_id = l.saga_id
         WHERE l.action_status <> {step.failed}
        """;

    /**
     * The failed steps of rollbacks that await an operator's review. No participant refused such a saga, so each step
     * that is not done was given up. A step that was done too late has kept its error.
     */
    private static final String ROLLED_BACK = """
        SELECT s.saga_type, s.version, l.step_seq, s.saga_id AS subject, 1 AS total,
               TIMESTAMPDIFF(MICROSECOND, l.updated_at, UTC_TIMESTAMP(3)) AS age_micros, s.biz_id AS sample_order,
               l.last_error AS sample_error, l.last_error_sentence AS sample_error_sentence
          FROM (SELECT saga_row FROM saga_rollback_review ORDER BY saga_row LIMIT ?) r
          STRAIGHT_JOIN saga_instance s ON s.id = r.saga_row
          STRAIGHT_JOIN saga_log l ON l.saga_id = s.saga_id
         WHERE (l.action_status <> {step.done} OR l.last_error <> '') AND l.request_id NOT LIKE '%:c:%'
        """;

    /** Creates the duty with an expired lease. */
    private static final String CREATE_DUTY = """
        INSERT INTO duty (name, lease_until) VALUES (?, '2020-01-01') ON DUPLICATE KEY UPDATE name = duty.name
        """;

    private static final String LEASE_DUTY = """
        UPDATE duty
           SET lease_owner = ?, lease_until = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE name = ? AND (lease_owner = ? OR lease_until <= UTC_TIMESTAMP(3))
        """;

    private static final String OWNS_DUTY = "SELECT 1 FROM duty WHERE name = ? AND lease_owner = ?";

    private static final String CLAIM_RUN = """
        UPDATE duty
           SET lease_until = ?
         WHERE name = ? AND lease_until < ?
        """;

    /**
     * Due sagas of one kind that no node has claimed.
     *
     * @param longest how long the oldest has been due
     */
    public record Overdue(NewSaga.Kind kind, long count, Duration longest) {}

    /**
     * Sagas whose request for one step keeps failing or has no result.
     *
     * @param bizId of one of them
     * @param error the last error of one of them
     */
    public record Stalled(String type, String step, boolean isCompensating, long count, String bizId, Sentence error) {}

    /**
     * Requests that a participant has failed to carry out: those of a step that are still retried, or one that was
     * given up and awaits an operator. A step's refusal is no failure.
     *
     * @param alert the kind of alert that reports them under {@code subject}
     * @param age since the oldest was first sent while they are retried, otherwise since the last attempt
     * @param bizId of one of them
     * @param error the last error of one of them
     */
    public record Failure(
            String participant,
            AlertKind alert,
            String subject,
            long count,
            Duration age,
            String bizId,
            Sentence error) {
        boolean isRetried() {
            return alert == AlertKind.SAGA_WAITING || alert == AlertKind.SAGA_COMPENSATION_STUCK;
        }
    }

    private final Transactor transactor;

    public SagaMonitorStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** Kinds with sagas overdue by more than the given time. Held sagas are not due. */
    public List<Overdue> overdue(Duration since) {
        return transactor.read("overdue sagas", session -> {
            List<Overdue> overdue = new ArrayList<>();
            for (SagaStatus status : List.of(SagaStatus.CREATED, SagaStatus.RUNNING, SagaStatus.COMPENSATING)) {
                session.prepare(OVERDUE, status.code(), since)
                        .forEach(row -> overdue.add(new Overdue(
                                SagaRows.kind(row),
                                row.getLong("total"),
                                Duration.ofMillis(row.getLong("overdue_micros") / 1000))));
            }
            return overdue;
        });
    }

    /**
     * Acquires or renews the lease on a duty, which one node holds at a time.
     *
     * @param owner the node's incarnation
     */
    public boolean tryLease(String duty, long owner, Duration lease) {
        return transactor.transaction("lease duty", session -> {
            session.update(CREATE_DUTY, duty);
            // A renewal within the same millisecond changes no row, so the owner is read back.
            session.update(LEASE_DUTY, owner, lease, duty, owner);
            return session.prepare(OWNS_DUTY, duty, owner).exists();
        });
    }

    /** Claims one scheduled run of a duty. True for exactly one caller in the cluster. */
    public boolean tryClaimRun(String duty, Instant moment) {
        Instant second = moment.truncatedTo(ChronoUnit.SECONDS);
        return transactor.transaction("claim scheduled run", session -> {
            session.update(CREATE_DUTY, duty);
            return session.update(CLAIM_RUN, second, duty, second) == 1;
        });
    }

    /** @param limit for the dead letters, and for the rollbacks that await a review; the oldest are returned */
    public List<Failure> failures(int limit) {
        return transactor.read("failing participants", session -> {
            List<Failure> found = new ArrayList<>();
            found.addAll(failures(session, AlertKind.SAGA_WAITING, RETRIED, SagaStatus.RUNNING.code()));
            found.addAll(failures(session, AlertKind.SAGA_COMPENSATION_STUCK, RETRIED, SagaStatus.COMPENSATING.code()));
            found.addAll(failures(session, AlertKind.SAGA_DEAD_LETTER, DEAD_LETTERS, limit));
            found.addAll(failures(session, AlertKind.SAGA_ROLLED_BACK, ROLLED_BACK, limit));
            return found;
        });
    }

    private static List<Failure> failures(JdbcSession session, AlertKind alert, String sql, int value)
            throws SQLException {
        Map<NewSaga.Kind, Optional<SagaDefinition>> definitions = new HashMap<>();
        List<Failure> found = new ArrayList<>();
        session.prepare(sql, value).forEach(row -> {
            NewSaga.Kind kind = SagaRows.kind(row);
            if (!definitions.containsKey(kind)) {
                definitions.put(kind, SagaDefinitionStore.of(session, kind));
            }
            int seq = row.getInt("step_seq");
            Optional<Step> step = definitions
                    .getOrDefault(kind, Optional.empty())
                    .flatMap(definition -> definition.steps().stream()
                            .filter(one -> one.seq() == seq && !one.awaitsPayment())
                            .findFirst());
            if (step.isPresent()) {
                found.add(new Failure(
                        step.get().operations().participant(),
                        alert,
                        row.getString("subject"),
                        row.getLong("total"),
                        Duration.ofMillis(row.getLong("age_micros") / 1000),
                        row.text("sample_order"),
                        ErrorColumns.read(row, "sample_error")));
            }
        });
        return found;
    }

    /** Requests first sent longer ago than this that have failed at least once and are not settled. */
    public List<Stalled> stalled(Duration minAge) {
        return transactor.read("stalled sagas", session -> stalled(session.prepare(STALLED, minAge)));
    }

    /** The sagas whose pivot has waited at least this long for pending refunds, by step. */
    public List<Stalled> awaitingRefunds(Duration minAge) {
        return transactor.read(
                "sagas that await refunds", session -> stalled(session.prepare(AWAITING_REFUNDS, minAge)));
    }

    private static List<Stalled> stalled(Params query) throws SQLException {
        return query.list(row -> new Stalled(
                row.getString("saga_type"),
                row.getString("step_name"),
                row.getInt("status") == SagaStatus.COMPENSATING.code(),
                row.getLong("total"),
                row.text("sample_order"),
                ErrorColumns.read(row, "sample_error")));
    }
}
