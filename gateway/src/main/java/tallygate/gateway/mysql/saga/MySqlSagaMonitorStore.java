package tallygate.gateway.mysql.saga;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.saga.SagaMonitorStore;
import tallygate.gateway.saga.SagaStatus;

/** Leases monitoring duties to one node and finds unclaimed sagas. */
public final class MySqlSagaMonitorStore implements SagaMonitorStore {

    private static final String OVERDUE = """
        SELECT saga_type, version, COUNT(*) AS total,
               TIMESTAMPDIFF(MICROSECOND, MIN(next_retry_time), UTC_TIMESTAMP(3)) AS overdue_micros
          FROM saga_instance FORCE INDEX (k_due)
         WHERE status = ? AND held = 0 AND next_retry_time < UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
         GROUP BY saga_type, version
        """;

    private static final String STALLED = """
        SELECT s.saga_type, l.step_name, s.status, COUNT(*) AS total, MAX(s.biz_id) AS sample_order, COALESCE(MAX(l.last_error), '') AS sample_error
        FROM saga_instance s FORCE INDEX (k_active)
        STRAIGHT_JOIN saga_log l ON l.saga_id = s.saga_id
        WHERE s.status IN ({saga.running}, {saga.compensating}) AND s.held = 0 AND s.waits_until IS NULL AND l.action_status IN ({step.sent}, {step.unknown})
          AND (l.request_id LIKE '%:c:%') = (s.status = {saga.compensating}) AND (l.last_error <> '' OR l.tries > 1)
          AND l.created_at <= UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND
        GROUP BY s.saga_type, l.step_name, s.status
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

    private final Transactor transactor;

    public MySqlSagaMonitorStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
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

    @Override
    public boolean tryLease(String duty, long owner, Duration lease) {
        return transactor.transaction("lease duty", session -> {
            session.update(CREATE_DUTY, duty);
            // A renewal within the same millisecond changes no row, so the owner is read back.
            session.update(LEASE_DUTY, owner, lease, duty, owner);
            return session.prepare(OWNS_DUTY, duty, owner).exists();
        });
    }

    @Override
    public boolean tryClaimRun(String duty, Instant moment) {
        Instant second = moment.truncatedTo(ChronoUnit.SECONDS);
        return transactor.transaction("claim scheduled run", session -> {
            session.update(CREATE_DUTY, duty);
            return session.update(CLAIM_RUN, second, duty, second) == 1;
        });
    }

    @Override
    public List<Stalled> stalled(Duration minAge) {
        return transactor.read(
                "stalled sagas",
                session -> session.prepare(STALLED, minAge)
                        .list(row -> new Stalled(
                                row.getString("saga_type"),
                                row.getString("step_name"),
                                row.getInt("status") == SagaStatus.COMPENSATING.code(),
                                row.getLong("total"),
                                row.text("sample_order"),
                                row.getString("sample_error"))));
    }
}
