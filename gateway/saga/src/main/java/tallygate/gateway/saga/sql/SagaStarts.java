package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.store.WorkSql;
import tallygate.signature.HashAlgorithm;

/**
 * Inserts a batch of new sagas, and ends the tasks that start them in the same transaction. Unique keys decide what is
 * new: a repeated saga id gives Known. A saga with {@code lock: refuse} gets Busy if another saga has or awaits its
 * order's lock, and its task stays open.
 */
public final class SagaStarts {
    record Start(NewSaga saga, Optional<Lease> task) {}

    private final JdbcSession session;
    private final PayloadCipher cipher;
    private final IdentityHashMap<Start, StartResult> results = new IdentityHashMap<>();

    private SagaStarts(JdbcSession session, PayloadCipher cipher) {
        this.cipher = cipher;
        this.session = session;
    }

    /**
     * @return the results, in the same order
     * @throws GuardFailed if the lease of a task is lost, or the caller who asked for a new saga may have given up
     */
    public static List<StartResult> write(JdbcSession session, PayloadCipher cipher, List<Start> starts)
            throws SQLException {
        return new SagaStarts(session, cipher).write(starts);
    }

    private List<StartResult> write(List<Start> starts) throws SQLException {
        List<Start> together = new ArrayList<>();
        for (Start start : starts) {
            if (!refuses(start.saga())) {
                together.add(start);
            }
        }
        for (int from = 0, size; from < together.size(); from += size) {
            size = SagaSql.CREATE.fit(together.size() - from);
            insertTogether(together.subList(from, from + size));
        }
        for (Start start : starts) {
            if (refuses(start.saga())) {
                // The unique key does not see a saga of another type that is still queued for the lock.
                Optional<StartResult> obstacle = obstacle(start.saga());
                results.put(start, obstacle.isPresent() ? obstacle.get() : insert(start));
            }
        }
        // Ask whether a caller has given up only after the inserts, whose locks keep a repeat on another node from
        // getting another answer.
        if (starts.stream()
                .anyMatch(start -> results.get(start) instanceof StartResult.Fresh
                        && start.saga().isStale().getAsBoolean())) {
            throw new GuardFailed(TransitionResult.LOST);
        }
        endTasks(starts.stream()
                .filter(start -> !(results.get(start) instanceof StartResult.Busy))
                .flatMap(start -> start.task().stream())
                .toList());
        return starts.stream()
                .map(start -> Objects.requireNonNull(results.get(start)))
                .toList();
    }

    private void insertTogether(List<Start> starts) throws SQLException {
        if (starts.size() == 1 || !tryInsertAll(starts)) {
            for (Start start : starts) {
                results.put(start, insert(start));
            }
            return;
        }
        // The server returns only the first key, and on Galera the step between keys can change at any time.
        Map<String, Long> rows = new HashMap<>();
        Batches.forEach(
                session,
                SagaSql.ROWS,
                starts.stream().map(start -> start.saga().id().value()).toList(),
                row -> rows.put(row.getString("saga_id"), row.getLong("id")));
        for (Start start : starts) {
            long row = Objects.requireNonNull(rows.get(start.saga().id().value()));
            results.put(start, new StartResult.Fresh(SagaRows.fresh(start.saga(), row)));
        }
    }

    /** A duplicate key undoes only this statement. */
    private boolean tryInsertAll(List<Start> starts) throws SQLException {
        try {
            Batches.update(session, SagaSql.CREATE, starts, this::bind);
            return true;
        } catch (SQLException e) {
            if (SqlErrorClassifier.isDuplicateKey(e)) {
                return false;
            }
            throw e;
        }
    }

    private StartResult insert(Start start) throws SQLException {
        Params params = session.prepareForKey(SagaSql.CREATE_ONE);
        bind(params, start);
        try {
            params.update();
        } catch (SQLException e) {
            if (!SqlErrorClassifier.isDuplicateKey(e)) {
                throw e;
            }
            // The other saga is visible, since this insert waited for its lock.
            return obstacle(start.saga())
                    .orElseThrow(() ->
                            new StoreException(StoreException.Kind.TRANSIENT, "the conflicting saga has just ended"));
        }
        return new StartResult.Fresh(SagaRows.fresh(start.saga(), params.key()));
    }

    private void bind(Params params, Start start) throws SQLException {
        NewSaga saga = start.saga();
        boolean isHeld = saga.holder().isPresent();
        PayloadCipher.Ciphertext input = SagaContent.input(cipher, saga.id().value(), saga.payload());
        params.addAll(
                        saga.id().value(),
                        saga.kind().type(),
                        saga.kind().version(),
                        start.task().map(Lease::id),
                        IdColumns.column(saga.bizId()))
                .addBlob(input.bytes())
                .addAll(
                        input.key(),
                        saga.takesLock() ? lockKey(saga.bizId()) : null,
                        refuses(saga) ? lockKey(saga.bizId()) : null,
                        saga.holder().map(NewSaga.Holder::owner).orElse(0L),
                        isHeld,
                        isHeld,
                        saga.holder().map(NewSaga.Holder::lease).orElse(Duration.ZERO));
    }

    /** The same saga if it exists, or else the one that has the lock which it refuses to wait for. */
    private Optional<StartResult> obstacle(NewSaga saga) throws SQLException {
        Optional<StartResult> known = session.prepare(SagaSql.FIND, saga.id().value())
                .first(row -> new StartResult.Known(saga.id(), SagaStatus.of(row.getInt("status"))));
        if (known.isPresent() || !refuses(saga)) {
            return known;
        }
        return session.prepare(SagaSql.OLDEST_OF_LOCK, lockKey(saga.bizId()))
                .first(row -> new SagaId(row.getString("saga_id")))
                .filter(id -> !id.equals(saga.id()))
                .map(StartResult.Busy::new);
    }

    private void endTasks(List<Lease> tasks) throws SQLException {
        if (tasks.isEmpty()) {
            return;
        }
        Params params = session.prepare(WorkSql.DONE.atLeast(tasks.size()));
        for (int i = 0; i < MultiRowSql.roundUp(tasks.size()); i++) {
            Lease task = tasks.get(Math.min(i, tasks.size() - 1));
            params.addAll(task.id(), task.epoch());
        }
        if (params.update() != tasks.size()) {
            throw new GuardFailed(TransitionResult.LOST);
        }
    }

    /** Omits the saga type, so that different types on one order also exclude each other. */
    public static byte[] lockKey(String bizId) {
        return HashAlgorithm.SHA256.of(bizId);
    }

    private static boolean refuses(NewSaga saga) {
        return saga.lock() == SagaDefinition.Lock.REFUSE && saga.takesLock();
    }
}
