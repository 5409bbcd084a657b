package tallygate.gateway.payment.delivery;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.provider.ProviderClient;
import tallygate.gateway.provider.ProviderClient.Reply;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.LeasedTask;

/** Gets the amounts and orders that stored events lack from an endpoint's provider. */
public final class ProviderAmounts {
    /**
     * The result of a query.
     *
     * @param event what the provider has supplied
     * @param failure why there was no response, if asking again may help
     * @param pause before asking again; zero for the usual one
     */
    record Lookup(Optional<PaymentEvent> event, Optional<Sentence> failure, Duration pause) {
        static final Lookup NOTHING = new Lookup(Optional.empty(), Optional.empty(), Duration.ZERO);
    }

    private static final Duration ORDER_QUERY_INTERVAL = Duration.ofHours(1);

    private final Function<String, Optional<BoundProvider>> providers;
    private final ProviderClient client;

    /** When the provider last knew no order for a payment, by endpoint and payment id. */
    private final Cache<List<String>, Instant> withoutOrder =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(10_000).build();

    /** @param providers by endpoint name */
    public ProviderAmounts(Function<String, Optional<BoundProvider>> providers, ProviderClient client) {
        this.providers = providers;
        this.client = client;
    }

    boolean areLeftToReceiver(String endpoint) {
        return providers
                .apply(endpoint)
                .filter(BoundProvider::leavesAmountsToReceiver)
                .isPresent();
    }

    Lookup query(LeasedTask task, String transactionId) throws InterruptedException {
        Optional<StateQuery> query = providers.apply(task.endpoint()).flatMap(BoundProvider::stateQuery);
        if (query.isEmpty()) {
            return Lookup.NOTHING;
        }
        var subject = StateQuery.Subject.of(transactionId, task.bizId());
        if (task.amountMinor().isPresent()) {
            return queryRefund(task, query.get(), subject);
        }
        return lookup(
                task,
                "amount of " + task.bizType(),
                tools -> query.get().ask(subject, tools),
                events -> match(task, transactionId, events));
    }

    /** Asks for a refund's own amount, if its event states only a total that the ledger cannot count from. */
    private Lookup queryRefund(LeasedTask task, StateQuery query, StateQuery.Subject subject)
            throws InterruptedException {
        EffectKey effect = EffectKey.parse(EffectKeys.effect(task.effectKey()));
        if (!effect.is(EffectKind.REFUNDED) || task.payment().event().basis() != PaymentFacts.Basis.RUNNING_TOTAL) {
            return Lookup.NOTHING;
        }
        return lookup(
                task,
                "amount of refund",
                tools -> query.queryRefund(subject, effect.localReference(), tools),
                events -> events.stream()
                        .filter(event -> event.amountMinor().isPresent()
                                && event.effect().map(PaymentEvent.Effect::key).equals(Optional.of(effect.toString())))
                        .findFirst());
    }

    /** Finds the order of the task's payment. The resulting event names nothing else but its subscription. */
    Lookup queryOrder(LeasedTask task) throws InterruptedException {
        Optional<StateQuery> query = providers.apply(task.endpoint()).flatMap(BoundProvider::stateQuery);
        if (query.isEmpty()) {
            return Lookup.NOTHING;
        }
        return lookup(
                task,
                "order",
                tools -> query.get().queryOrderReferences(task.payment().paymentId(), tools),
                ProviderAmounts::bestOrder);
    }

    /** The same for a receiver that asks for the order at every attempt, which must not use up the API's quota. */
    Lookup queryRequestedOrder(LeasedTask task) throws InterruptedException {
        List<String> payment = List.of(task.endpoint(), task.payment().paymentId());
        Instant now = client.tools().clock().instant();
        Instant asked = withoutOrder.getIfPresent(payment);
        if (providers.apply(task.endpoint()).flatMap(BoundProvider::stateQuery).isEmpty()
                || (asked != null && now.isBefore(asked.plus(ORDER_QUERY_INTERVAL)))) {
            return Lookup.NOTHING;
        }
        Lookup lookup = queryOrder(task);
        if (lookup.event().isEmpty() && lookup.failure().isEmpty()) {
            withoutOrder.put(payment, now);
        }
        return lookup;
    }

    private Lookup lookup(
            LeasedTask task,
            String kind,
            ProviderClient.Call call,
            Function<List<PaymentEvent>, Optional<PaymentEvent>> choose)
            throws InterruptedException {
        boolean isFirstTry = task.age().compareTo(ProviderClient.UNKNOWN_PAUSE) < 0;
        return switch (client.ask(task.endpoint(), isFirstTry, client.reporting(task.endpoint(), kind, call))) {
            case Reply.Wait(Sentence why, Duration pause) -> new Lookup(Optional.empty(), Optional.of(why), pause);
            case Reply.Answered(StateQuery.Found.Known known) ->
                new Lookup(choose.apply(known.events()), Optional.empty(), Duration.ZERO);
            case Reply.Answered(StateQuery.Found.Failed failed) ->
                new Lookup(
                        Optional.empty(),
                        Optional.of(failed.why()),
                        failed.notBefore().orElse(Duration.ZERO));
            case Reply.Answered(StateQuery.Found.NoSuch _), Reply.Answered(StateQuery.Found.NotAskable _) ->
                Lookup.NOTHING;
        };
    }

    private static Optional<PaymentEvent> bestOrder(List<PaymentEvent> events) {
        return events.stream()
                .filter(event -> !event.bizId().isEmpty() && !event.facts().inheritsOrder())
                .min(Comparator.comparing((PaymentEvent event) ->
                                List.of("refund", "dispute").contains(event.bizType()))
                        .thenComparingInt(ProviderAmounts::rank))
                .map(event -> {
                    EventBuilder draft = new EventBuilder(event.eventId()).order(event.bizId(), rank(event));
                    Subscriptions.idsAmong(event.facts().references()).forEach(draft::reference);
                    return draft.build(new byte[0]);
                });
    }

    private static int rank(PaymentEvent event) {
        return Subscriptions.idsAmong(event.facts().references()).isEmpty()
                ? event.facts().orderRank()
                : Subscriptions.INHERITED_RANK;
    }

    private static Optional<PaymentEvent> match(LeasedTask task, String transactionId, List<PaymentEvent> events) {
        List<PaymentEvent> priced = events.stream()
                .filter(event -> event.amountMinor().orElse(-1) >= 0
                        && isRunningTotal(event)
                                == (task.payment().event().basis() == PaymentFacts.Basis.RUNNING_TOTAL))
                .toList();
        Optional<String> key = Optional.of(EffectKeys.effect(task.effectKey()));
        return priced.stream()
                .filter(event -> event.effect().map(PaymentEvent.Effect::key).equals(key))
                .findFirst()
                .or(() -> priced.stream()
                        .filter(event -> event.providerTxnId().equals(transactionId))
                        // A refund may be partial, so the amount of its payment or of another refund must not stand in.
                        .filter(event -> !EffectKeys.kind(task.effectKey()).equals(Optional.of(EffectKind.REFUNDED))
                                || (event.bizType().equals(task.bizType())
                                        && event.effect().isEmpty()))
                        .findFirst());
    }

    private static boolean isRunningTotal(PaymentEvent event) {
        return event.facts().basis() == PaymentFacts.Basis.RUNNING_TOTAL;
    }
}
