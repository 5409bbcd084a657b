package tallygate.gateway.confirm;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.callback.CallbackResponse;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.VerificationResult;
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
 * Runs an <em>inquiry</em>: a task that confirms an unsigned or incomplete notification by querying the provider and
 * storing the returned events. The task succeeds when they are committed, and a failure is retried. {@link #unknownId}
 * decides what "no such object" means.
 *
 * <p>An inquiry also covers all notifications for the same id that arrived before it was sent. A <em>thin event</em> is
 * signed but only names its object, so its inquiry fetches the full event; see {@link ThinEvents}.
 */
public final class ConfirmationHandler implements Handler {

    /** Allows for skew: notifications are timed by the database's clock, inquiries by this node's. */
    private static final Duration CLOCKS_MARGIN = Duration.ofSeconds(1);

    private static final int REMEMBERED_MAX = 50_000;

    /** For how long the API may lag behind a signed webhook before an operator is told. */
    private static final Duration SIGNED_LAG = Duration.ofMinutes(1);

    private record InquiryKey(String account, String hint) {}

    private final Function<String, Optional<Endpoint>> endpoints;
    private final ConfirmedEventWriter eventWriter;
    private final ProviderClient client;
    private final AccountOpenings openings;
    private final OlderRefunds olderRefunds;
    private final BiConsumer<Endpoint, List<PaymentEvent>> onOpeningFacts;
    private final ConfirmMetrics metrics;

    private final Cache<InquiryKey, Instant> answered = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(REMEMBERED_MAX)
            .build();

    /** @param onOpeningFacts gets the events that are not delivered because they are older than the opening */
    public ConfirmationHandler(
            Function<String, Optional<Endpoint>> endpoints,
            ConfirmedEventWriter eventWriter,
            ProviderClient client,
            AccountOpenings openings,
            OlderRefunds olderRefunds,
            BiConsumer<Endpoint, List<PaymentEvent>> onOpeningFacts,
            MeterRegistry meters) {
        this.endpoints = endpoints;
        this.eventWriter = eventWriter;
        this.client = client;
        this.openings = openings;
        this.olderRefunds = olderRefunds;
        this.onOpeningFacts = onOpeningFacts;
        this.metrics = new ConfirmMetrics(meters);
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        return isFollowUp(delivery) ? followUp(delivery) : attempt(delivery);
    }

    /**
     * Asks again about an id that the provider did not know. Most such ids are invented, so a follow-up uses only spare
     * capacity, and none of its failures is reported.
     */
    private Outcome followUp(Delivery delivery) throws InterruptedException {
        Duration age = age(delivery);
        if (FollowUps.isDue(age) && attempt(delivery) instanceof Outcome.Done done) {
            return done;
        }
        return FollowUps.withoutAnswer(age);
    }

    private Outcome attempt(Delivery delivery) throws InterruptedException {
        Optional<Endpoint> endpoint = endpoints.apply(delivery.endpoint());
        if (endpoint.isEmpty()) {
            return new Outcome.Misconfigured(Sentence.of("outcome.no-endpoint", delivery.endpoint()));
        }
        if (isOfThinEvent(delivery)) {
            // It was verified on arrival, perhaps with a secret that has been replaced since.
            List<PaymentEvent> thin = endpoint.get().bound().readProven(delivery.request());
            return confirm(
                    delivery,
                    endpoint.get(),
                    new VerificationResult.NeedsConfirmation(delivery.eventId(), thin, CallbackResponse.empty(200)));
        }
        // Skip the timestamp check, since nothing in the request is trusted anyway.
        return switch (endpoint.get().bound().judge(delivery.request(), Optional.empty())) {
            case VerificationResult.NeedsConfirmation hint -> confirm(delivery, endpoint.get(), hint);
            case VerificationResult.Genuine genuine -> storeEvents(delivery, endpoint.get(), genuine.events());
            case VerificationResult.Refused refused ->
                fail(
                        endpoint.get(),
                        Result.NOT_ASKABLE,
                        Sentence.of("outcome.not-accepted", refused.reason().code()));
            case VerificationResult.Handshake _ ->
                fail(endpoint.get(), Result.NOT_ASKABLE, Sentence.of("outcome.handshake"));
        };
    }

    private static boolean isOfThinEvent(Delivery delivery) {
        return delivery.eventType().equals(ThinEvents.INQUIRY_TYPE);
    }

    private static boolean isFollowUp(Delivery delivery) {
        return delivery.eventType().equals(InquiryTasks.FOLLOW_UP_TYPE);
    }

    private Duration age(Delivery delivery) {
        return Duration.between(delivery.receivedAt(), client.tools().clock().instant());
    }

    private Outcome confirm(Delivery delivery, Endpoint endpoint, VerificationResult.NeedsConfirmation hint)
            throws InterruptedException {
        Optional<StateQuery> query = endpoint.bound().stateQuery();
        if (query.isEmpty()) {
            Sentence why = Sentence.of("outcome.no-credentials", endpoint.provider());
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
        boolean mayLag =
                mustExist(delivery, endpoint, hint) ? age(delivery).compareTo(SIGNED_LAG) < 0 : delivery.attempt() < 2;
        ProviderClient.Call call = tools -> query.get().ask(subject, tools);
        Reply reply = isFollowUp(delivery)
                ? client.askIfSpare(endpoint.name(), mayLag, call)
                : client.ask(endpoint.name(), mayLag, call);
        return switch (reply) {
            case Reply.Wait(Sentence why, Duration pause) -> new Outcome.Park(why, pause);
            case Reply.Answered(Found found) -> {
                Outcome outcome = toOutcome(found, delivery, endpoint, hint);
                if (found instanceof Found.Known && outcome instanceof Outcome.Done) {
                    answered.put(key, queriedAt);
                }
                yield outcome;
            }
        };
    }

    /** Whether the provider has signed the notification as a live one. A dashboard's test button may invent an id. */
    private static boolean mustExist(Delivery delivery, Endpoint endpoint, VerificationResult.NeedsConfirmation hint) {
        StateQuery query = endpoint.bound().stateQuery().orElseThrow();
        return hint.claimed().stream()
                .filter(event -> isOfThinEvent(delivery) || query.completes(event))
                .anyMatch(signed -> signed.facts().mode() != PaymentFacts.Mode.TEST);
    }

    /**
     * The rule for "no such object", for every provider. If the object must exist, the credentials are another
     * account's, which is reported and retried. Otherwise anybody may have sent the id, or the API lags: a follow-up
     * asks again for about an hour.
     */
    private Outcome unknownId(
            Delivery delivery, Endpoint endpoint, VerificationResult.NeedsConfirmation hint, Sentence detail)
            throws InterruptedException {
        if (mustExist(delivery, endpoint, hint)) {
            Sentence why = Sentence.of("outcome.unknown-but-signed", detail);
            return misconfigured(delivery, endpoint, hint, why);
        }
        if (isFollowUp(delivery)) {
            return FollowUps.stillUnknown(age(delivery));
        }
        if (eventWriter.storeFollowUp(endpoint, delivery) instanceof WriteResult.RetryLater(String why)) {
            return notStored(why);
        }
        metrics.count(endpoint.name(), Result.UNKNOWN_ID);
        return new Outcome.Done(detail.english());
    }

    private static StateQuery.Subject subject(RawRequest request, VerificationResult.NeedsConfirmation hint) {
        return new StateQuery.Subject(
                hint.claimed().stream()
                        .map(PaymentEvent::providerTxnId)
                        .findFirst()
                        .orElse(""),
                hint.claimed().stream().map(PaymentEvent::bizId).findFirst().orElse(""),
                request,
                hint.claimed());
    }

    private Outcome toOutcome(
            Found found, Delivery delivery, Endpoint endpoint, VerificationResult.NeedsConfirmation hint)
            throws InterruptedException {
        return switch (found) {
            case Found.Known(var _, var events)
            when isOfThinEvent(delivery) ->
                events.isEmpty()
                        ? storeEvents(delivery, endpoint, events)
                        : storeFetched(delivery, endpoint, events.getFirst().content());
            case Found.Known(var _, var events) -> {
                boolean isTest = events.stream().anyMatch(event -> event.facts().mode() == PaymentFacts.Mode.TEST);
                Instant opening = openings.opening(endpoint.account(), endpoint.routing())
                        .forWebhook(delivery.receivedAt(), isTest);
                // The query returns the object's whole history. Events from before the account's opening become opening
                // facts, which are stored but not delivered, unless the notification was sent for them.
                Predicate<PaymentEvent> isNotified = NotifiedEvents.of(hint.claimed(), delivery.receivedAt(), events);
                List<PaymentEvent> marked = OpeningFacts.mark(events, opening, isNotified);
                olderRefunds.report(endpoint, hint.claimed(), marked);
                List<PaymentEvent> older = marked.stream()
                        .filter(event -> OpeningFacts.isOpeningFact(event.eventId()))
                        .toList();
                if (!older.isEmpty()) {
                    onOpeningFacts.accept(endpoint, older);
                }
                yield storeEvents(delivery, endpoint, marked);
            }
            case Found.NoSuch(Sentence detail) -> unknownId(delivery, endpoint, hint, detail);
            case Found.NotAskable(Sentence detail) -> fail(endpoint, Result.NOT_ASKABLE, detail);
            case Found.Failed(Sentence why, boolean isOurs, var _)
            when isOurs -> misconfigured(delivery, endpoint, hint, why);
            case Found.Failed(Sentence why, boolean _, Optional<Duration> notBefore) -> {
                metrics.count(endpoint.name(), Result.NO_ANSWER);
                yield retry(delivery, why, notBefore);
            }
        };
    }

    /**
     * A burst of thin events meets the provider's rate limit. Waiting is no failed attempt, which would be reported.
     */
    private Outcome retry(Delivery delivery, Sentence why, Optional<Duration> notBefore) {
        return notBefore.isPresent() && isOfThinEvent(delivery) && age(delivery).compareTo(ThinEvents.PATIENCE) < 0
                ? new Outcome.Park(why, notBefore.get())
                : new Outcome.Retry(why, notBefore);
    }

    /**
     * Stores the full event that was fetched for a thin one. Routes with {@code format: original} are left out: their
     * shop has had the thin event, and gets nothing that the provider did not send.
     */
    private Outcome storeFetched(Delivery delivery, Endpoint endpoint, byte[] body) throws InterruptedException {
        RawRequest request = ThinEvents.request(endpoint.name(), body);
        List<PaymentEvent> events = endpoint.bound().readProven(request).stream()
                .map(ThinEvents::asFetched)
                .toList();
        return events.isEmpty()
                ? fail(endpoint, Result.NOT_ASKABLE, Sentence.of("outcome.fetched-unreadable"))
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
            case WriteResult.RetryLater(String why) -> notStored(why);
        };
    }

    private static Outcome notStored(String why) {
        return new Outcome.Retry(Sentence.of("outcome.response-not-stored", why), Optional.empty());
    }

    private Outcome fail(Endpoint endpoint, Result as, Sentence detail) {
        metrics.count(endpoint.name(), as);
        return new Outcome.Permanent(detail);
    }

    private Outcome misconfigured(
            Delivery delivery, Endpoint endpoint, VerificationResult.NeedsConfirmation hint, Sentence why) {
        metrics.count(endpoint.name(), Result.NO_ANSWER);
        // What an unsigned notification claims proves nothing.
        boolean mayMoveMoney = !isOfThinEvent(delivery)
                || hint.claimed().stream()
                        .anyMatch(thin -> thin.facts().announcement().isOfMoney());
        return new Outcome.Misconfigured(InquiryTasks.refusal(why, mayMoveMoney));
    }
}
