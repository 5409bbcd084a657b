package tallygate.gateway.forwarding;

import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.handler.Handler;
import tallygate.callback.provider.BoundProvider;
import tallygate.gateway.worker.dispatch.HandlerDecorator;

/**
 * Notices that a shop has begun to refuse signatures with a status that counts as success. When the status for an event
 * type changes, the shop is sent a harmless webhook with a wrong signature: if that gets the new status too, the new
 * status is its refusal. Each node learns the usual statuses anew after a start or reload.
 */
public final class RefusalWatch extends HandlerDecorator {
    /** Event types come from verified webhooks, but a provider may put ids into them. */
    private static final int TYPES_MAX = 1_000;

    private static final Outcome NO_CONTENT = new Outcome.Done("HTTP 204");

    private final Function<String, Optional<BoundProvider>> providers;
    private final InstantSource clock;
    private final boolean doubts204;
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
            boolean doubts204) {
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
        return outcome instanceof Outcome.Done done
                ? refusal(done.byStatusOnly(), delivery).orElse(outcome)
                : outcome;
    }

    private Optional<Outcome> refusal(Outcome.Done outcome, Delivery delivery) throws InterruptedException {
        String type = delivery.endpoint() + " " + delivery.eventType();
        Outcome before = usual.get(type);
        if (outcome.equals(before)) {
            return Optional.empty();
        }
        boolean isDoubtful = before != null
                || (doubts204
                        && outcome.equals(NO_CONTENT)
                        && delivery.provider().equals("stripe")
                        && !usual.containsValue(outcome));
        if (refusals.contains(outcome) || (isDoubtful && isResponseToForgery(outcome, delivery))) {
            refusals.add(outcome);
            return Optional.of(new Outcome.Misconfigured("the shop has begun to respond " + outcome.detail()
                    + ", as it does to a wrong signature; check its webhook secret with check-receiver, or list the"
                    + " status under success-when"));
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
