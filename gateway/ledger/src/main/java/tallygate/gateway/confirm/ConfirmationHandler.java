package tallygate.gateway.confirm;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.callback.Answer;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.callback.handler.Handler;
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.gateway.confirm.ConfirmMetrics.Result;
import tallygate.gateway.ingest.ConfirmedEventWriter;
import tallygate.gateway.ingest.ConfirmedEventWriter.WriteResult;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.provider.ProviderClient;
import tallygate.gateway.provider.ProviderClient.Reply;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.ThinEvents;
import tallygate.gateway.task.routing.AccountOpenings;
import tallygate.gateway.task.routing.OpeningFacts;
import tallygate.signature.RawRequest;

/**
 * Confirms an unsigned notification by querying the provider and storing the returned events. The task succeeds when
 * they are committed or the provider reports no such object; anything else is retried.
 *
 * <p>An inquiry also covers all notifications for the same id that arrived before it was sent. The inquiry of a thin
 * event fetches its full form instead; see {@link ThinEvents}.
 */
public final class ConfirmationHandler implements Handler {

    /** Allows for skew: notifications are timed by the database's clock, inquiries by this node's. */
    private static final Duration CLOCKS_MARGIN = Duration.ofSeconds(1);

    private static final int REMEMBERED_MAX = 50_000;

    private record InquiryKey(String account, String hint) {}

    private final Function<String, Optional<Endpoint>> endpoints;
    private final ConfirmedEventWriter eventWriter;
    private final ProviderClient client;
    private final AccountOpenings openings;
    private final OlderRefunds olderRefunds;
    private final ConfirmMetrics metrics;

    private final Cache<InquiryKey, Instant> answered = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(REMEMBERED_MAX)
            .build();

    public ConfirmationHandler(
            Function<String, Optional<Endpoint>> endpoints,
            ConfirmedEventWriter eventWriter,
            ProviderClient client,
            AccountOpenings openings,
            OlderRefunds olderRefunds,
            MeterRegistry meters) {
        this.endpoints = endpoints;
        this.eventWriter = eventWriter;
        this.client = client;
        this.openings = openings;
        this.olderRefunds = olderRefunds;
        this.metrics = new ConfirmMetrics(meters);
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        Optional<Endpoint> endpoint = endpoints.apply(delivery.endpoint());
        if (endpoint.isEmpty()) {
            return new Outcome.Misconfigured("endpoint " + delivery.endpoint() + " is not configured any more");
        }
        if (isOfThinEvent(delivery)) {
            // It was verified on arrival, perhaps with a secret that has been replaced since.
            List<PaymentEvent> thin = endpoint.get().bound().readProven(delivery.request());
            return confirm(
                    delivery,
                    endpoint.get(),
                    new Judgement.NeedsConfirmation(delivery.eventId(), thin, Answer.empty(200)));
        }
        // Skip the timestamp check, since nothing in the request is trusted anyway.
        return switch (endpoint.get().bound().judge(delivery.request(), Optional.empty())) {
            case Judgement.NeedsConfirmation hint -> confirm(delivery, endpoint.get(), hint);
            case Judgement.Genuine genuine -> storeEvents(delivery, endpoint.get(), genuine.events());
            case Judgement.Refused refused ->
                fail(
                        endpoint.get(),
                        Result.NOT_ASKABLE,
                        "the endpoint's provider no longer accepts this notification: "
                                + refused.reason().code());
            case Judgement.Handshake _ -> fail(endpoint.get(), Result.NOT_ASKABLE, "a handshake needs no confirmation");
        };
    }

    private static boolean isOfThinEvent(Delivery delivery) {
        return delivery.eventType().equals(ThinEvents.INQUIRY_TYPE);
    }

    private Outcome confirm(Delivery delivery, Endpoint endpoint, Judgement.NeedsConfirmation hint)
            throws InterruptedException {
        Optional<StateQuery> query = endpoint.bound().stateQuery();
        if (query.isEmpty()) {
            String why = "no credentials for the API of " + endpoint.provider() + " are configured";
            return misconfigured(delivery, endpoint, hint, why);
        }
        InquiryKey key = new InquiryKey(endpoint.account(), hint.hintId());
        Instant answeredFor = answered.getIfPresent(key);
        if (answeredFor != null
                && answeredFor.isAfter(
                        delivery.receivedAt().plus(InquiryTasks.WINDOW).plus(CLOCKS_MARGIN))) {
            metrics.count(endpoint.name(), Result.SHARED);
            return new Outcome.Done("covered by a later inquiry");
        }
        Instant queriedAt = client.tools().clock().instant();
        StateQuery.Subject subject = subject(delivery.request(), hint);
        Outcome outcome = switch (client.ask(
                endpoint.name(), delivery.attempt() < 2, tools -> query.get().ask(subject, tools))) {
            case Reply.Wait(String why, Duration pause) -> new Outcome.Park(why, pause);
            case Reply.Answered(Found found) -> toOutcome(found, delivery, endpoint, hint);
        };
        if (outcome instanceof Outcome.Done) {
            answered.put(key, queriedAt);
        }
        return outcome;
    }

    private static StateQuery.Subject subject(RawRequest request, Judgement.NeedsConfirmation hint) {
        return new StateQuery.Subject(
                hint.claimed().stream()
                        .map(PaymentEvent::providerTxnId)
                        .findFirst()
                        .orElse(""),
                hint.claimed().stream().map(PaymentEvent::bizId).findFirst().orElse(""),
                request,
                hint.claimed());
    }

    private Outcome toOutcome(Found found, Delivery delivery, Endpoint endpoint, Judgement.NeedsConfirmation hint)
            throws InterruptedException {
        return switch (found) {
            case Found.Known(var _, var events)
            when isOfThinEvent(delivery) ->
                events.isEmpty()
                        ? storeEvents(delivery, endpoint, events)
                        : storeFetched(delivery, endpoint, events.getFirst().content());
            case Found.Known(var _, var events) -> {
                Instant opening = openings.openedAt(endpoint.account(), endpoint.routing());
                Predicate<PaymentEvent> isNotified = NotifiedEvents.of(hint.claimed(), delivery.receivedAt(), events);
                List<PaymentEvent> marked = OpeningFacts.mark(events, opening, isNotified);
                olderRefunds.report(endpoint, hint.claimed(), marked);
                yield storeEvents(delivery, endpoint, marked);
            }
            case Found.NoSuch(String detail) -> {
                metrics.count(endpoint.name(), Result.UNKNOWN_ID);
                yield new Outcome.Done(detail);
            }
            case Found.NotAskable(String detail) -> fail(endpoint, Result.NOT_ASKABLE, detail);
            case Found.Failed(String why, boolean isOurs, var _)
            when isOurs -> misconfigured(delivery, endpoint, hint, why);
            case Found.Failed(String why, boolean _, Optional<Duration> notBefore) -> {
                metrics.count(endpoint.name(), Result.NO_ANSWER);
                yield retry(delivery, why, notBefore);
            }
        };
    }

    /**
     * A burst of thin events meets the provider's rate limit. Waiting is no failed attempt, which would be reported.
     */
    private Outcome retry(Delivery delivery, String why, Optional<Duration> notBefore) {
        Duration age =
                Duration.between(delivery.receivedAt(), client.tools().clock().instant());
        return notBefore.isPresent() && isOfThinEvent(delivery) && age.compareTo(ThinEvents.PATIENCE) < 0
                ? new Outcome.Park(why, notBefore.get())
                : new Outcome.Retry(why, notBefore);
    }

    /**
     * A shop behind {@code format: original} has had the thin event, and gets nothing that the provider did not send.
     */
    private Outcome storeFetched(Delivery delivery, Endpoint endpoint, byte[] body) throws InterruptedException {
        RawRequest request = ThinEvents.request(endpoint.name(), body);
        List<PaymentEvent> events = endpoint.bound().readProven(request).stream()
                .map(ThinEvents::asFetched)
                .toList();
        return events.isEmpty()
                ? fail(endpoint, Result.NOT_ASKABLE, "the fetched event cannot be read")
                : storeEvents(
                        delivery.withRequest(request),
                        endpoint.withRouting(endpoint.routing().withoutOriginals()),
                        events);
    }

    private Outcome storeEvents(Delivery delivery, Endpoint endpoint, List<PaymentEvent> events)
            throws InterruptedException {
        Instant now = client.tools().clock().instant();
        return switch (eventWriter.store(endpoint, delivery.request(), events, now)) {
            case WriteResult.Stored(var tasks) -> {
                metrics.count(endpoint.name(), Result.CONFIRMED);
                yield new Outcome.Done("confirmed as " + tasks.size() + " events");
            }
            case WriteResult.RetryLater(String why) ->
                new Outcome.Retry("the provider's response could not be stored: " + why, Optional.empty());
        };
    }

    private Outcome fail(Endpoint endpoint, Result as, String detail) {
        metrics.count(endpoint.name(), as);
        return new Outcome.Permanent(detail);
    }

    private Outcome misconfigured(Delivery delivery, Endpoint endpoint, Judgement.NeedsConfirmation hint, String why) {
        metrics.count(endpoint.name(), Result.NO_ANSWER);
        // What an unsigned notification claims proves nothing.
        boolean mayMoveMoney = !isOfThinEvent(delivery)
                || hint.claimed().stream()
                        .anyMatch(thin -> thin.facts().announcement().isOfMoney());
        return new Outcome.Misconfigured(InquiryTasks.refusal(why, mayMoveMoney));
    }
}
