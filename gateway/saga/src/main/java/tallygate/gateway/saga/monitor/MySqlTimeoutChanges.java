package tallygate.gateway.saga.monitor;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.saga.Direction;

/** Stores every change of a step's measured timeout. The newest row of a step and direction applies. */
public final class MySqlTimeoutChanges implements MeasuredTimeouts.ChangeLog {
    private static final String INSERT = """
        INSERT INTO saga_timeout (saga_type, step_name, direction, p99_millis, samples, before_millis, timeout_millis)
        VALUES (?, ?, ?, ?, ?, ?, ?)
        """;

    private static final String CURRENT = """
        SELECT t.saga_type, t.step_name, t.direction, t.timeout_millis
          FROM saga_timeout t
          JOIN (SELECT MAX(id) AS id FROM saga_timeout GROUP BY saga_type, step_name, direction) newest
            ON newest.id = t.id
        """;

    private final Transactor transactor;

    public MySqlTimeoutChanges(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public void append(MeasuredTimeouts.Change change) {
        transactor.transaction(
                "save timeout",
                session -> session.update(
                        INSERT,
                        change.series().saga(),
                        change.series().step(),
                        change.series().direction().ordinal(),
                        change.p99().toMillis(),
                        change.samples(),
                        change.before().toMillis(),
                        change.after().toMillis()));
    }

    @Override
    public Map<MeasuredTimeouts.Series, Duration> current() {
        return transactor.read(
                "read timeouts",
                session -> session.prepare(CURRENT)
                        .map(MySqlTimeoutChanges::series, row -> Duration.ofMillis(row.getLong("timeout_millis"))));
    }

    private static MeasuredTimeouts.Series series(Row row) throws SQLException {
        Direction direction =
                row.getInt("direction") == Direction.FORWARD.ordinal() ? Direction.FORWARD : Direction.COMPENSATION;
        return new MeasuredTimeouts.Series(row.getString("saga_type"), row.getString("step_name"), direction);
    }
}
