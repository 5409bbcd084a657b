package tallygate.gateway.cli.warmup;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.task.Lease;

/** The warm-up's saga store. It reports every saga as new and every transition as applied, and keeps nothing. */
final class DiscardingSagaStore implements SagaStore {
    private final AtomicLong rows = new AtomicLong();

    @Override
    public StartResult start(NewSaga saga, Optional<Lease> task) {
        return new StartResult.Fresh(new SagaSnapshot(
                new SagaLease(rows.incrementAndGet(), 1),
                saga.id(),
                saga.kind().type(),
                saga.kind().version(),
                saga.bizId(),
                SagaStatus.CREATED,
                saga.payload(),
                Duration.ZERO,
                0,
                0,
                Map.of()));
    }

    @Override
    public TransitionResult apply(Transition transition) {
        return TransitionResult.APPLIED;
    }

    @Override
    public List<SagaSnapshot> claim(Set<NewSaga.Kind> known, int limit, long owner, Duration lease) {
        return List.of();
    }

    @Override
    public void makeDue(List<Long> rows) {}

    @Override
    public DeliveryResult deliver(String requestId, int sequence, Reply result) {
        return new DeliveryResult.Unknown();
    }

    @Override
    public Optional<SagaSnapshot> reread(SagaLease lease) {
        return Optional.empty();
    }

    @Override
    public void giveBack(SagaLease lease) {}
}
