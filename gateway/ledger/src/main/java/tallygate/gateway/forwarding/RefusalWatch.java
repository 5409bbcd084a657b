package tallygate.gateway.forwarding;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.callback.provider.BoundProvider;
import tallygate.gateway.worker.dispatch.HandlerDecorator;

/**
 * Notices that a plugin has begun to reject signatures with a 2xx status, which would otherwise count as delivered.
 * When the status for an event type changes, say from 200 to 204, the shop is sent a harmless webhook with a wrong
 * signature. If that gets 204 too, 204 is how the shop rejects, and each attempt that gets it ends as misconfigured
 * instead of done. Each node learns the usual statuses anew after a start or reload.
 */
public final class RefusalWatch extends HandlerDecorator implements NonBlockingHandler {
    /** Event types come from verified webhooks, but a provider may put ids into them. */
    private static final int TYPES_MAX = 1_000;

    private static final Outcome NO_CONTENT = new Outcome.Done("HTTP 204");

    private final Function<String, Optional<BoundProvider>> providers;
    private final InstantSource clock;
    private final BooleanSupplier doubts204;
    private final Map<String, Outcome> usual = new ConcurrentHashMap<>();
    private final Set<Outcome> refusals = ConcurrentHashMap.newKeySet();

    /**
     * @param providers by endpoint name
     * @param doubts204 also tests the first 204 to a Stripe event, with which WooCommerce refuses from the start
     */
    public RefusalWatch(
            Handler delegate,
            Function<String, Optional<BoundProvider>> providers,
            InstantSource clock,
            BooleanSupplier doubts204) {
        super(delegate);
        this.doubts204 = doubts204;
        this.providers = providers;
        this.clock = clock;
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        return forward(delivery, Optional.empty());
    }

    @Override
    public Outcome forward(Delivery delivery, Optional<Predicate<String>> successTest) throws InterruptedException {
        Outcome outcome = delegate.forward(delivery, successTest);
        Optional<Step> check = checkOf(outcome, delivery);
        return check.isPresent() ? check.get().run() : outcome;
    }

    @Override
    public CompletionStage<Optional<Outcome>> tryHandle(
            Delivery delivery, CompletionStage<?> cancelled, Consumer<FailedCall> onFailedCall) {
        return tryForward(delivery, Optional.empty(), cancelled, onFailedCall);
    }

    @Override
    public CompletionStage<Optional<Outcome>> tryForward(
            Delivery delivery,
            Optional<Predicate<String>> successTest,
            CompletionStage<?> cancelled,
            Consumer<FailedCall> onFailedCall) {
        return tryDelegate(delivery, successTest, cancelled, onFailedCall, outcome -> checkOf(outcome, delivery));
    }

    /** Empty unless the outcome is a success with another status than usual. */
    private Optional<Step> checkOf(Outcome outcome, Delivery delivery) {
        String type = delivery.endpoint() + " " + delivery.eventType();
        Outcome before = usual.get(type);
        return outcome instanceof Outcome.Done done && !done.byStatusOnly().equals(before)
                ? Optional.of(() ->
                        refusal(done.byStatusOnly(), before, type, delivery).orElse(outcome))
                : Optional.empty();
    }

    /**
     * The outcome that replaces the success if its status is the shop's rejection. Otherwise learns the status as
     * usual.
     */
    private Optional<Outcome> refusal(Outcome.Done outcome, @Nullable Outcome before, String type, Delivery delivery)
            throws InterruptedException {
        boolean isDoubtful = before != null
                || (outcome.equals(NO_CONTENT)
                        && doubts204.getAsBoolean()
                        && delivery.provider().equals("stripe")
                        && !usual.containsValue(outcome));
        if (refusals.contains(outcome) || (isDoubtful && isResponseToForgery(outcome, delivery))) {
            refusals.add(outcome);
            return Optional.of(new Outcome.Misconfigured(Sentence.of("outcome.begun-to-refuse", outcome.detail())));
        }
        if (before != null || usual.size() < TYPES_MAX) {
            usual.put(type, outcome);
        }
        return Optional.empty();
    }

    private boolean isResponseToForgery(Outcome outcome, Delivery delivery) throws InterruptedException {
        Optional<BoundProvider> provider = providers.apply(delivery.endpoint());
        if (provider.isEmpty()) {
            return false;
        }
        Delivery forged = new HarmlessWebhook(
                        delivery.endpoint(), delivery.provider(), provider.get(), delivery.route(), clock.instant())
                .forged();
        var successTest = provider.get().successTest(forged.request());
        // The response is no part of the task's attempt.
        return ScopedValue.where(FailedCall.LISTENER, _ -> {}).call(() -> delegate.forward(forged, successTest))
                        instanceof Outcome.Done done
                && done.byStatusOnly().equals(outcome);
    }
}
