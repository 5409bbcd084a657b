package tallygate.gateway.saga.sql;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.store.NewSaga;

/** Maps rows of the saga tables to records. */
public final class SagaRows {
    private static final Logger log = LoggerFactory.getLogger(SagaRows.class);

    private SagaRows() {}

    public static NewSaga.Kind kind(Row row) throws SQLException {
        return new NewSaga.Kind(row.getString("saga_type"), row.getInt("version"));
    }

    /**
     * The saga with all of its requests, seen under its lease.
     *
     * @throws StoreException REFUSED if it cannot be decrypted
     */
    public static SagaSnapshot snapshot(JdbcSession session, PayloadCipher cipher, long row) throws SQLException {
        return snapshots(session, cipher, List.of(row)).stream()
                .findFirst()
                .orElseThrow(() -> new StoreException(
                        StoreException.Kind.REFUSED,
                        Sentence.of("outcome.put-key-back", Sentence.of("outcome.saga-encrypted"))));
    }

    /** In the order of the rows. Leaves out the sagas that cannot be decrypted. */
    public static List<SagaSnapshot> snapshots(JdbcSession session, PayloadCipher cipher, List<Long> rows)
            throws SQLException {
        Map<String, SagaSnapshot> sagas = new HashMap<>();
        Batches.forEach(session, SagaSql.READ, rows, row -> {
            try {
                sagas.put(row.getString("saga_id"), withoutRequests(row, SagaContent.INPUT.read(row, cipher)));
            } catch (UnreadableException e) {
                log.error("saga={} its input: {}", row.getString("saga_id"), e.getMessage());
            }
        });
        Map<String, List<SagaLogEntry>> entries = new HashMap<>();
        Batches.forEach(session, SagaSql.ENTRIES, List.copyOf(sagas.keySet()), row -> {
            String saga = row.getString("saga_id");
            try {
                entries.computeIfAbsent(saga, _ -> new ArrayList<>())
                        .add(entry(row, SagaContent.RESPONSE.read(row, cipher)));
            } catch (UnreadableException e) {
                log.error("saga={} a response: {}", saga, e.getMessage());
                sagas.remove(saga);
            }
        });
        return sagas.values().stream()
                .sorted(Comparator.comparingInt(
                        saga -> rows.indexOf(saga.lease().row())))
                .map(saga -> saga.withEntries(entries.getOrDefault(saga.id().value(), List.of())))
                .toList();
    }

    private static SagaSnapshot withoutRequests(Row row, byte[] input) throws SQLException {
        return new SagaSnapshot(
                new SagaLease(row.getLong("id"), row.getInt("lease_epoch")),
                new SagaId(row.getString("saga_id")),
                row.getString("saga_type"),
                row.getInt("version"),
                row.text("biz_id"),
                SagaStatus.of(row.getInt("status")),
                input,
                micros(row.getLong("age_micros")),
                row.getInt("crashes"),
                row.getInt("marks"),
                Map.of());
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

    private static SagaLogEntry entry(Row rows, byte[] response) throws SQLException {
        String request = rows.getString("request_id");
        return new SagaLogEntry(
                request,
                rows.getInt("step_seq"),
                request.contains(":c:") ? Direction.COMPENSATION : Direction.FORWARD,
                StepStatus.of(rows.getInt("action_status")),
                rows.getInt("tries"),
                rows.getInt("misses"),
                rows.getInt("uncounted"),
                rows.getInt("asks"),
                rows.getInt("mark"),
                micros(rows.getLong("due_micros")),
                rows.getString("status_url"),
                new String(response, StandardCharsets.UTF_8),
                ErrorColumns.read(rows, "last_error"));
    }

    private static Duration micros(long micros) {
        return Duration.ofNanos(micros * 1000);
    }
}
