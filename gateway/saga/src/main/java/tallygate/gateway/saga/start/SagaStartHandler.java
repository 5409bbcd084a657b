package tallygate.gateway.saga.start;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.LedgerEffect;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.run.SagaWorker;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.work.LeasedHandler;

/** Starts a saga for a task and ends the task in the same transaction. A retried task finds its saga again. */
public final class SagaStartHandler implements LeasedHandler {
    private final String type;
    private final SagaWorker worker;
    private final Logger log;

    public SagaStartHandler(String type, SagaWorker worker) {
        this(type, worker, LoggerFactory.getLogger(SagaStartHandler.class));
    }

    /** @param log gets a line for each saga that starts */
    public SagaStartHandler(String type, SagaWorker worker, Logger log) {
        this.log = log;
        this.type = type;
        this.worker = worker;
    }

    @Override
    public Outcome handle(LeasedTask task) {
        Optional<SagaDefinition> definition = worker.catalog().configured(type);
        if (definition.isEmpty()) {
            return new Outcome.Misconfigured(Sentence.of("outcome.no-saga", type));
        }
        NewSaga saga = new NewSaga(
                SagaId.derived(type, identity(task)),
                new NewSaga.Kind(type, definition.get().version()),
                task.bizId(),
                definition.get().lock(),
                payload(task),
                Optional.empty());
        try {
            return switch (worker.begin(saga, Optional.of(task.lease()))) {
                case StartResult.Fresh(SagaSnapshot fresh) -> {
                    log.info("task={} saga={} type={} started", task.lease().id(), fresh.id(), type);
                    yield new Outcome.Done("saga " + fresh.id() + " started");
                }
                case StartResult.Known(SagaId id, SagaStatus _) ->
                    new Outcome.Done("saga " + id + " was already started");
                case StartResult.Busy(SagaId holder) ->
                    new Outcome.Park(Sentence.of("outcome.saga-lock", holder), Duration.ofSeconds(5));
                case StartResult.Expired _ -> new Outcome.Unknown(Sentence.of("outcome.saga-lease"));
            };
        } catch (StoreException e) {
            return new Outcome.Unknown(Sentence.of("outcome.saga-unknown", e.kind()));
        }
    }

    /** The same for every retry, and for every event that reports the same effect. */
    private static String identity(LeasedTask task) {
        return task.carriedEffectKey().isEmpty() ? task.source() + '\n' + task.eventId() : task.effectKey();
    }

    private static byte[] payload(LeasedTask task) {
        SequencedMap<String, JsonValue> event = new LinkedHashMap<>();
        event.put("taskId", new JsonValue.Text(task.lease().id().toString()));
        event.put("source", new JsonValue.Text(task.source()));
        event.put("eventId", new JsonValue.Text(task.eventId()));
        event.put("eventType", new JsonValue.Text(task.eventType()));
        event.put("effectKey", new JsonValue.Text(task.carriedEffectKey()));
        task.effect().ifPresent(effect -> event.put("effect", json(effect)));
        event.put("bizType", new JsonValue.Text(task.bizType()));
        event.put("bizId", new JsonValue.Text(task.bizId()));
        event.put(
                "amountMinor",
                task.amountMinor().isPresent()
                        ? new JsonValue.Numeral(Long.toString(task.amountMinor().getAsLong()))
                        : new JsonValue.Nothing());
        event.put("currency", new JsonValue.Text(task.currency()));
        return payload(new JsonValue.Fields(event), content(task.content()));
    }

    private static JsonValue json(LedgerEffect effect) {
        SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
        fields.put("kind", new JsonValue.Text(effect.kind().code()));
        fields.put("deltaMinor", new JsonValue.Numeral(Long.toString(effect.deltaMinor())));
        fields.put("currency", new JsonValue.Text(effect.currency()));
        fields.put("paymentId", new JsonValue.Text(effect.paymentId()));
        return new JsonValue.Fields(fields);
    }

    /** Builds a saga's input. */
    public static byte[] payload(JsonValue event, JsonValue content) {
        SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
        fields.put("event", event);
        fields.put("payload", content);
        return JsonWriter.write(new JsonValue.Fields(fields)).getBytes(StandardCharsets.UTF_8);
    }

    private static JsonValue content(byte[] content) {
        try {
            return JsonReader.read(content);
        } catch (UnreadableException _) {
            return new JsonValue.Text(new String(content, StandardCharsets.UTF_8));
        }
    }

    @Override
    public Outcome handle(Delivery delivery) {
        throw new IllegalStateException("starting a saga requires the task's lease");
    }
}
