package tallygate.gateway.saga.start;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.JsonValue;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepInput;
import tallygate.gateway.saga.run.PaymentStep;
import tallygate.gateway.saga.run.SagaWorker;
import tallygate.gateway.saga.sql.SagaDefinitionStore;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.task.work.ArrivalStore;

/** Checks and starts the sagas that a shop asks for. */
public final class SagaStarter {
    private final Function<String, Optional<SagaDefinition>> definitions;
    private final Function<NewSaga, StartResult> start;
    private final ArrivalStore arrivals;

    /** A saga that waits for a payment cannot do without this part of the request. */
    public static final class IncompleteException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** @param part {@code bizId}, or a pointer into the payload */
        IncompleteException(String part) {
            super(part);
        }
    }

    /** Starts the configured version, which the worker runs at once if it has capacity. */
    public SagaStarter(SagaWorker worker, ArrivalStore arrivals) {
        this.definitions = type -> worker.catalog().configured(type);
        this.start = saga -> worker.begin(saga, Optional.empty());
        this.arrivals = arrivals;
    }

    /** For a process without a worker, such as a drill: stores the highest stored version, for any node to claim. */
    public SagaStarter(SagaStore store, SagaDefinitionStore definitionStore, ArrivalStore arrivals) {
        this.definitions = type -> definitionStore.all().values().stream()
                .filter(kept -> kept.name().equals(type))
                .max(Comparator.comparingInt(SagaDefinition::version));
        this.start = saga -> store.start(saga, Optional.empty());
        this.arrivals = arrivals;
    }

    /**
     * Starts a saga, or returns the one already started with this key.
     *
     * @param key the caller's idempotency key
     * @param isStale true once the caller may have given up; a new saga is then not stored
     * @throws IllegalArgumentException if no saga has this name
     * @throws tallygate.gateway.runtime.StoreException if the saga may not be stored; retrying is safe
     */
    public StartResult begin(String type, String key, String bizId, JsonValue payload, BooleanSupplier isStale) {
        SagaDefinition definition = definitions
                .apply(type)
                .orElseThrow(() -> new IllegalArgumentException(
                        Sentence.of("outcome.no-saga", type).english()));
        byte[] input = SagaStartHandler.payload(new JsonValue.Nothing(), payload);
        definition.paymentStep().ifPresent(step -> requireOrderAndPrice(step, bizId, input));
        StartResult started = start.apply(new NewSaga(
                SagaId.derived(type, "api\n" + key),
                new NewSaga.Kind(type, definition.version()),
                bizId,
                definition.lock(),
                input,
                Optional.empty(),
                isStale));
        if (definition.paymentStep().isPresent()) {
            // A payment that came first has been waiting for this saga.
            arrivals.arrived(bizId, Optional.empty());
        }
        return started;
    }

    private static void requireOrderAndPrice(Step step, String bizId, byte[] input) {
        if (bizId.isEmpty()) {
            throw new IncompleteException("bizId");
        }
        Optional<String> invalid = PaymentStep.invalidPointers(
                        step, StepInput.read(new String(input, StandardCharsets.UTF_8)))
                .filter(pointer -> pointer.startsWith("/payload"))
                .findFirst();
        if (invalid.isPresent()) {
            throw new IncompleteException(invalid.get());
        }
    }
}
