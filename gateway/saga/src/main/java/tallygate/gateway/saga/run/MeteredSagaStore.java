package tallygate.gateway.saga.run;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.saga.SagaLease;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.monitor.SagaAlerts;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.SagaTransitionStore;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;

/** Decorates the saga store with metrics and alerts for committed transitions. */
final class MeteredSagaStore implements SagaTransitionStore {
    private final SagaStore store;
    private final Consumer<Alert> alerts;
    private final SagaMetrics metrics;
    private final String type;
    private final String bizId;

    MeteredSagaStore(SagaStore store, Consumer<Alert> alerts, SagaMetrics metrics, String type, String bizId) {
        this.store = store;
        this.alerts = alerts;
        this.metrics = metrics;
        this.type = type;
        this.bizId = bizId;
    }

    @Override
    public TransitionResult apply(Transition transition) {
        TransitionResult applied = store.apply(transition);
        switch (applied) {
            case APPLIED -> recordCommitted(transition);
            case LOST -> metrics.leaseLost(type);
            case STALE, LOCKED -> {}
        }
        return applied;
    }

    private void recordCommitted(Transition transition) {
        if (transition.from() != transition.to()) {
            metrics.reached(type, transition.to());
        }
        if (transition.details().isAbandoned()) {
            metrics.abandoned(type);
        }
        for (Transition.DeadLetter letter : transition.details().deadLetters()) {
            metrics.deadLettered(type);
            String tries = Integer.toString(letter.tries());
            var facts = Map.of(
                    "saga",
                    type,
                    "biz_id",
                    bizId,
                    "step",
                    letter.stepName(),
                    "request",
                    letter.requestId(),
                    "tries",
                    tries);
            alerts.accept(SagaAlerts.deadLetter(letter.requestId(), facts).withError(letter.error()));
        }
    }

    @Override
    public Optional<SagaSnapshot> reread(SagaLease lease) {
        return store.reread(lease);
    }

    @Override
    public void giveBack(SagaLease lease) {
        store.giveBack(lease);
    }
}
