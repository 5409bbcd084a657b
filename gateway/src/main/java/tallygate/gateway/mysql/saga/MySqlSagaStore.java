package tallygate.gateway.mysql.saga;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.saga.Reply;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.SqlErrorClassifier;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.saga.NewSaga;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.SagaStore;
import tallygate.gateway.saga.StartResult;
import tallygate.gateway.saga.Transition;
import tallygate.gateway.saga.TransitionResult;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.StoreException;
import tallygate.signature.HashAlgorithm;

/** Starts and leases sagas and stores step results. {@link SagaTransition} writes transitions. */
public final class MySqlSagaStore implements SagaStore {
    private static final List<SagaStatus> CLAIMABLE =
            List.of(SagaStatus.COMPENSATING, SagaStatus.RUNNING, SagaStatus.CREATED);

    private final Transactor transactor;

    public MySqlSagaStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public StartResult start(NewSaga saga, Optional<Lease> task) {
        try {
            return transactor.transaction("start saga", session -> start(session, saga, task));
        } catch (RolledBack e) {
            return e.started;
        }
    }

    /** Rolls the transaction back with a regular result. */
    private static final class RolledBack extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient StartResult started;

        RolledBack(StartResult started) {
            super("rolled back", null, false, false);
            this.started = started;
        }
    }

    private static StartResult start(JdbcSession session, NewSaga saga, Optional<Lease> task) throws SQLException {
        Optional<StartResult> before = known(session, saga);
        if (before.isEmpty() && refuses(saga)) {
            // The unique key does not see a saga of another type that is still queued for the lock.
            refuseIfBlocked(session, saga);
        }
        StartResult started = before.isPresent() ? before.get() : create(session, saga, task);
        if (task.isPresent()
                && session.update(SagaSql.END_TASK, task.get().id(), task.get().epoch()) != 1) {
            throw new RolledBack(new StartResult.TaskLost());
        }
        return started;
    }

    private static Optional<StartResult> known(JdbcSession session, NewSaga saga) throws SQLException {
        return session.prepare(SagaSql.FIND, saga.id().value())
                .first(row -> new StartResult.Known(saga.id(), SagaStatus.of(row.getInt("status"))));
    }

    private static StartResult create(JdbcSession session, NewSaga saga, Optional<Lease> task) throws SQLException {
        boolean isHeld = saga.holder().isPresent();
        Params params = session.prepareForKey(SagaSql.CREATE)
                .addAll(
                        saga.id().value(),
                        saga.kind().type(),
                        saga.kind().version(),
                        task.map(Lease::id),
                        IdColumns.column(saga.bizId()),
                        saga.payload(),
                        saga.takesLock() ? lockKey(saga.bizId()) : null,
                        refuses(saga) ? lockKey(saga.bizId()) : null,
                        saga.holder().map(NewSaga.Holder::owner).orElse(0L),
                        isHeld,
                        isHeld,
                        saga.holder().map(NewSaga.Holder::lease).orElse(Duration.ZERO));
        try {
            params.update();
        } catch (SQLException e) {
            if (SqlErrorClassifier.isDuplicateKey(e)) {
                // A concurrent start won. It is committed, since this insert waited for its lock.
                Optional<StartResult> same = known(session, saga);
                if (same.isPresent()) {
                    return same.get();
                }
                refuseIfBlocked(session, saga);
                throw new StoreException(StoreException.Kind.TRANSIENT, "the conflicting saga has just ended");
            }
            throw e;
        }
        return new StartResult.Fresh(SagaRows.fresh(saga, params.key()));
    }

    /** Omits the saga type, so that different types on one order also exclude each other. */
    static byte[] lockKey(String bizId) {
        return HashAlgorithm.SHA256.of(bizId);
    }

    private static boolean refuses(NewSaga saga) {
        return saga.lock() == SagaDefinition.Lock.REFUSE && saga.takesLock();
    }

    private static void refuseIfBlocked(JdbcSession session, NewSaga saga) throws SQLException {
        Optional<SagaId> other = session.prepare(SagaSql.OLDEST_OF_LOCK, lockKey(saga.bizId()), 0)
                .first(row -> new SagaId(row.getString("saga_id")))
                .filter(id -> !id.equals(saga.id()));
        if (other.isPresent()) {
            throw new RolledBack(new StartResult.Busy(other.get()));
        }
    }

    @Override
    public List<SagaSnapshot> claim(Set<NewSaga.Kind> known, int limit, long owner, Duration lease) {
        if (!isAnyDue()) {
            return List.of();
        }
        return transactor.transaction("claim sagas", session -> {
            List<SagaSnapshot> claimed = new ArrayList<>();
            for (SagaStatus status : CLAIMABLE) {
                for (NewSaga.Kind kind : known) {
                    for (long row : due(session, kind, status, limit - claimed.size())) {
                        session.update(SagaSql.LEASE, owner, lease, row);
                        claimed.add(SagaRows.snapshot(session, row));
                    }
                }
            }
            return claimed;
        });
    }

    /** Keeps empty polls, which are the majority, to one statement per status. */
    private boolean isAnyDue() {
        return transactor.read("poll sagas", session -> {
            for (SagaStatus status : CLAIMABLE) {
                if (session.prepare(SagaSql.ANY_DUE, status.code()).exists()) {
                    return true;
                }
            }
            return false;
        });
    }

    private static List<Long> due(JdbcSession session, NewSaga.Kind kind, SagaStatus status, int limit)
            throws SQLException {
        return limit <= 0
                ? List.of()
                : session.prepare(SagaSql.CLAIM, kind.type(), kind.version(), status.code(), limit)
                        .list(row -> row.getLong("id"));
    }

    @Override
    public TransitionResult apply(Transition transition) {
        return SagaTransition.apply(transactor, transition);
    }

    @Override
    public Optional<SagaSnapshot> reread(SagaLease lease) {
        return transactor.read("read saga", session -> {
            boolean isHeld =
                    session.prepare(SagaSql.IS_HELD, lease.row(), lease.epoch()).exists();
            return isHeld
                    ? Optional.of(SagaRows.snapshot(session, lease.row()))
                            .filter(saga -> saga.lease().equals(lease))
                    : Optional.empty();
        });
    }

    @Override
    public void giveBack(SagaLease lease) {
        transactor.update("give saga back", SagaSql.GIVE_BACK, lease.epoch(), lease.row());
    }

    @Override
    public DeliveryResult deliver(String requestId, int sequence, Reply result) {
        return transactor.transaction(
                "store step result", session -> SagaResult.store(session, requestId, sequence, result));
    }
}
