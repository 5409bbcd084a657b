package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.ShopReasons;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.task.Lease;

/** Leases sagas and stores step results. {@link SagaCommitter} writes starts and transitions. */
public final class MySqlSagaStore implements SagaStore {
    private static final String STORE_REASON = ShopReasons.INSERT.formatted(
            "0, id FROM saga_instance WHERE saga_id = ? AND status NOT IN ({saga.completed}, {saga.compensated})");
    private static final List<SagaStatus> CLAIMABLE =
            List.of(SagaStatus.COMPENSATING, SagaStatus.RUNNING, SagaStatus.CREATED);

    private final Transactor transactor;
    private final PayloadCipher cipher;
    private final SagaCommitter committer;
    private final DiscrepancyWriter discrepancies;

    public MySqlSagaStore(Transactor transactor, PayloadCipher cipher, DiscrepancyWriter discrepancies) {
        this.cipher = cipher;
        this.discrepancies = discrepancies;
        this.transactor = transactor;
        this.committer = new SagaCommitter(transactor, cipher, Batcher.PLATFORM_THREADS);
    }

    @Override
    public StartResult start(NewSaga saga, Optional<Lease> task) {
        return Batcher.await(committer.start(saga, task));
    }

    @Override
    public void onDue(Runnable listener) {
        committer.onDue(listener);
    }

    @Override
    public List<SagaSnapshot> claim(Set<NewSaga.Kind> known, int limit, long owner, Duration lease) {
        if (!isAnyDue()) {
            return List.of();
        }
        return transactor.transaction("claim sagas", session -> {
            List<Long> rows = new ArrayList<>();
            for (SagaStatus status : CLAIMABLE) {
                for (NewSaga.Kind kind : known) {
                    rows.addAll(due(session, kind, status, limit - rows.size()));
                }
            }
            Batches.updateAll(session, SagaSql.LEASE, rows, owner, lease);
            List<SagaSnapshot> sagas = SagaRows.snapshots(session, cipher, rows);
            sagas.forEach(saga -> rows.remove(Long.valueOf(saga.lease().row())));
            Batches.updateAll(session, SagaSql.PARK, rows);
            return sagas;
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
    public void makeDue(List<Long> rows) {
        transactor.autocommit("wake sagas", session -> {
            Batches.updateAll(session, SagaSql.MAKE_DUE, rows);
            return rows;
        });
    }

    @Override
    public TransitionResult apply(Transition transition) {
        return Batcher.await(committer.apply(transition));
    }

    @Override
    public Optional<SagaSnapshot> reread(SagaLease lease) {
        return transactor.read("read saga", session -> {
            boolean isHeld =
                    session.prepare(SagaSql.IS_HELD, lease.row(), lease.epoch()).exists();
            return isHeld
                    ? Optional.of(SagaRows.snapshot(session, cipher, lease.row()))
                            .filter(saga -> saga.lease().equals(lease))
                    : Optional.empty();
        });
    }

    @Override
    public void giveBack(SagaLease lease) {
        transactor.update("give saga back", SagaSql.GIVE_BACK, lease.epoch(), lease.row());
    }

    @Override
    public Sentence encryptReason(SagaId saga, Sentence error) {
        return new ShopReasons(transactor, cipher).encrypt(STORE_REASON, saga.value(), error);
    }

    @Override
    public DeliveryResult deliver(String requestId, int sequence, Reply reported) {
        String saga = requestId.split(":", -1)[0];
        Reply result =
                reported.mapError(error -> new ShopReasons(transactor, cipher).encrypt(STORE_REASON, saga, error));
        return transactor.transaction(
                "store step result",
                session -> SagaResult.store(session, cipher, requestId, sequence, result, discrepancies));
    }
}
