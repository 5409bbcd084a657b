package tallygate.gateway.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.KeyUse;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskQuery;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/**
 * Reports how each endpoint is used, and sends an operator's test callback through the real intake. May block.
 *
 * <p>A test is stored like any callback, but its ids start with {@link #MARK}. That prefix flags it as a test, which
 * never counts as live money. Unless the operator asks for delivery, its tasks are also stored as held and then
 * cancelled, so the shop gets nothing.
 */
public final class EndpointService {
    /** Prefix of the order and event ids of test callbacks. */
    public static final String MARK = EventRouting.TRIAL_PREFIX;

    /** Guards against a hung store call; the intake normally responds within its own deadline. */
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(15);

    private static final long AMOUNT_MINOR = 100;

    private final CallbackIntake intake;
    private final AdminStore tasks;
    private final RuntimeContext runtime;

    EndpointService(CallbackIntake intake, AdminStore tasks, RuntimeContext runtime) {
        this.intake = intake;
        this.tasks = tasks;
        this.runtime = runtime;
    }

    /**
     * An endpoint's usage on this node since startup.
     *
     * @param signed number of verified requests, also under keys that have been removed
     * @param last when the latest of them arrived
     * @param refused number of rejected requests
     * @param canTest a test callback can be signed for it
     */
    public record EndpointUse(
            Endpoint endpoint, List<KeyUse> keys, long signed, Optional<Instant> last, long refused, boolean canTest) {
        public EndpointUse {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Options for a test callback.
     *
     * @param type the provider's event type; empty: a finished payment
     * @param spoil how to invalidate the callback; empty for a valid one
     * @param isDelivered whether the task goes to the route's handler; otherwise it is cancelled after the response
     */
    public record Trial(String type, Optional<CallbackMaker.Spoil> spoil, boolean isDelivered) {}

    /** The result of a test callback. */
    public sealed interface Tried {
        /**
         * The response that a provider would have received.
         *
         * @param tasks the stored tasks
         * @param took time from routing to the response
         */
        record Answered(HttpReply answer, String order, List<TaskRow> tasks, Duration took) implements Tried {
            public Answered {
                tasks = List.copyOf(tasks);
            }
        }

        /** The intake did not respond in time. The test may still be stored. */
        record NoAnswer() implements Tried {}

        /** Signing needs the provider's private key, or the callback could not be marked as a test. */
        record CannotSign() implements Tried {}

        /** The requested defect does not apply to this signature scheme. */
        record CannotSpoil() implements Tried {}

        record NoEndpoint() implements Tried {}
    }

    public List<EndpointUse> endpoints() {
        return intake.table().endpoints().stream()
                .flatMap(endpoint -> endpoint(endpoint.name()).stream())
                .toList();
    }

    /** The id of the key in this slot, which stays the same when keys are added or removed. Any other name is kept. */
    public String keyId(String endpoint, String slotOrId) {
        return intake.findActive(endpoint).stream()
                .flatMap(active -> active.endpoint().bound().keys().stream())
                .filter(key -> key.slot().equals(slotOrId))
                .map(HeldKey::id)
                .findFirst()
                .orElse(slotOrId);
    }

    public Optional<EndpointUse> endpoint(String name) {
        return intake.findActive(name)
                .map(activeEndpoint -> new EndpointUse(
                        activeEndpoint.endpoint(),
                        activeEndpoint.endpoint().bound().keys().stream()
                                .map(activeEndpoint.meters()::use)
                                .toList(),
                        activeEndpoint.meters().verified(),
                        activeEndpoint.meters().lastVerified(),
                        activeEndpoint.meters().refused(),
                        activeEndpoint.endpoint().bound().maker().isPresent()));
    }

    /** Signs a test event, by default a payment of 100 minor units, writes an audit entry, and submits the callback. */
    public Tried send(String name, Trial trial, Actor actor) throws InterruptedException {
        Optional<ActiveEndpoint> active = intake.findActive(name);
        if (active.isEmpty()) {
            return new Tried.NoEndpoint();
        }
        BoundProvider provider = active.get().endpoint().bound();
        Optional<CallbackMaker> maker = provider.makerAt(runtime.clock().instant());
        if (maker.isEmpty()) {
            return new Tried.CannotSign();
        }
        String mark =
                MARK + HexFormat.of().toHexDigits(runtime.random().nextLong()).substring(4);
        Optional<RawRequest> testRequest = testRequest(maker.get(), trial, mark, name);
        if (testRequest.isEmpty()) {
            return new Tried.CannotSpoil();
        }
        RawRequest request = testRequest.get();
        List<PaymentEvent> events =
                provider.judge(request, Optional.empty()) instanceof VerificationResult.Genuine genuine
                        ? genuine.events()
                        : List.of();
        // The prefix can get lost, for example if order-field takes the order from elsewhere. The event could then
        // count as a live payment. So the request gets a header, signed with the endpoint's secret, that marks it as a
        // test. An endpoint without such a secret cannot be tested.
        if (!events.stream().allMatch(EventRouting::isTrial)) {
            if (!provider.canMarkSamples()) {
                return new Tried.CannotSign();
            }
            request = provider.asSample(request);
        }
        tasks.audit(actor, "endpoint-test", "endpoint", name, mark);
        return submit(request, mark, events.isEmpty() ? mark : events.getFirst().eventId(), trial, actor);
    }

    private Optional<RawRequest> testRequest(CallbackMaker maker, Trial trial, String mark, String name) {
        SampleEvent event = new SampleEvent(trial.type(), mark, 1, mark, mark, OptionalLong.of(AMOUNT_MINOR), "");
        String url = "http://127.0.0.1:8080" + EndpointTable.PREFIX + name;
        Instant now = runtime.clock().instant();
        return trial.spoil()
                .map(how -> maker.spoiled(event, url, now, how))
                .orElseGet(() -> Optional.of(maker.genuine(event, url, now)));
    }

    private Tried submit(RawRequest testRequest, String mark, String eventId, Trial trial, Actor actor)
            throws InterruptedException {
        CompletableFuture<HttpReply> answer = new CompletableFuture<>();
        long from = runtime.nanos().getAsLong();
        intake.handle(
                testRequest,
                answer::complete,
                trial.isDelivered() ? Sentence.EMPTY : Sentence.of("outcome.test.quote", actor.name()));
        try {
            HttpReply reply = answer.get(STORE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            Duration took = Duration.ofNanos(runtime.nanos().getAsLong() - from);
            List<TaskRow> stored = tasks.list(TaskQuery.newest(10).ofBizId(mark));
            if (stored.isEmpty()) {
                stored = tasks.list(TaskQuery.newest(10).ofEventId(eventId));
            }
            if (!trial.isDelivered()) {
                stored = stored.stream().map(task -> cancel(task, actor)).toList();
            }
            return new Tried.Answered(reply, mark, stored, took);
        } catch (TimeoutException e) {
            return new Tried.NoAnswer();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the response completed exceptionally", e);
        }
    }

    /** Cancels a test task, so that it neither waits for an operator nor shows as missing from a statement. */
    private TaskRow cancel(TaskRow task, Actor actor) {
        TaskId id = task.id();
        if (task.status() == TaskStatus.PENDING) {
            tasks.change(new StateChange(id, TaskStatus.PENDING, TaskStatus.COMPENSATED, actor, "it was a test"));
        }
        return tasks.find(id).orElse(task);
    }
}
