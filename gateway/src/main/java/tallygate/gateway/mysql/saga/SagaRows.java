package tallygate.gateway.mysql.saga;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.NewSaga;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.StepStatus;

/** Maps rows of the saga tables to records. */
final class SagaRows {
    private SagaRows() {}

    static NewSaga.Kind kind(Row row) throws SQLException {
        return new NewSaga.Kind(row.getString("saga_type"), row.getInt("version"));
    }

    /** The saga with all of its requests, seen under its lease. */
    static SagaSnapshot snapshot(JdbcSession session, long row) throws SQLException {
        try (Row rows = session.prepare(SagaSql.READ, row).rows()) {
            rows.next();
            SagaId id = new SagaId(rows.getString("saga_id"));
            return new SagaSnapshot(
                    new SagaLease(rows.getLong("id"), rows.getInt("lease_epoch")),
                    id,
                    rows.getString("saga_type"),
                    rows.getInt("version"),
                    rows.text("biz_id"),
                    SagaStatus.of(rows.getInt("status")),
                    rows.getBytes("payload"),
                    micros(rows.getLong("age_micros")),
                    rows.getInt("crashes"),
                    rows.getInt("marks"),
                    session.prepare(SagaSql.ENTRIES, id.value())
                            .map(entry -> entry.getString("request_id"), SagaRows::entry));
        }
    }

    /** The snapshot of a saga just inserted, built without a query. */
    static SagaSnapshot fresh(NewSaga saga, long row) {
        return new SagaSnapshot(
                new SagaLease(row, saga.holder().isPresent() ? 1 : 0),
                saga.id(),
                saga.kind().type(),
                saga.kind().version(),
                new String(IdColumns.column(saga.bizId()), StandardCharsets.UTF_8),
                SagaStatus.CREATED,
                saga.payload(),
                Duration.ZERO,
                0,
                0,
                Map.of());
    }

    static SagaLogEntry entry(Row rows) throws SQLException {
        String request = rows.getString("request_id");
        return new SagaLogEntry(
                request,
                rows.getInt("step_seq"),
                request.contains(":c:") ? Direction.COMPENSATION : Direction.FORWARD,
                StepStatus.of(rows.getInt("action_status")),
                rows.getInt("tries"),
                rows.getInt("misses"),
                rows.getInt("asks"),
                rows.getInt("mark"),
                micros(rows.getLong("due_micros")),
                rows.getString("status_url"),
                rows.text("response"),
                rows.getString("last_error"));
    }

    private static Duration micros(long micros) {
        return Duration.ofNanos(micros * 1000);
    }
}
