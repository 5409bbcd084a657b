package tallygate.gateway.confirm;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.callback.handler.Handler;
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.confirm.ConfirmMetrics.Result;
import tallygate.gateway.ingest.ConfirmedEventWriter;
import tallygate.gateway.ingest.ConfirmedEventWriter.WriteResult;
import tallygate.gateway.ingest.UnsignedNotifications;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.signature.RawRequest;

/**
 * Confirms an unsigned notification by querying the provider and storing the returned events. The task succeeds when
 * they are committed or the provider reports no such object; anything else is retried.
 *
 * <p>An inquiry also covers all notifications for the same id that arrived before it was sent.
 */
public final class ConfirmationHandler implements Handler {
    /** A notification can arrive before the provider's API knows the object, so "unknown" is retried once. */
    static final Duration UNKNOWN_PAUSE = Duration.ofSeconds(10);

    /** Allows for skew: notifications are timed by the database's clock, inquiries by this node's. */
    private static final Duration CLOCKS_MARGIN = Duration.ofSeconds(1);

    private static final String ALERT = "provider-not-asked";
    private static final int REMEMBERED_MAX = 50_000;

    private record InquiryKey(String account, String hint) {}

    private final Function<String, Optional<Endpoint>> endpoints;
    private final ConfirmedEventWriter eventWriter;
    private final QueryTools tools;
    private final Alerts alerts;
    private final ConfirmMetrics metrics;
    private final InquiryRateLimiter rateLimiter;
    private final Cache<InquiryKey, Instant> answered = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(REMEMBERED_MAX)
            .build();

    public ConfirmationHandler(
            Function<String, Optional<Endpoint>> endpoints,
            ConfirmedEventWriter eventWriter,
            QueryTools tools,
            Alerts alerts,
            MeterRegistry meters) {
        this.endpoints = endpoints;
        this.eventWriter = eventWriter;
        this.tools = tools;
        this.alerts = alerts;
        this.metrics = new ConfirmMetrics(meters);
        this.rateLimiter = new InquiryRateLimiter(tools.clock());
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        Optional<Endpoint> endpoint = endpoints.apply(delivery.endpoint());
        if (endpoint.isEmpty()) {
            return new Outcome.Misconfigured("endpoint " + delivery.endpoint() + " is not configured any more");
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

    private Outcome confirm(Delivery delivery, Endpoint endpoint, Judgement.NeedsConfirmation hint)
            throws InterruptedException {
        Optional<StateQuery> query = endpoint.bound().stateQuery();
        if (query.isEmpty()) {
            return alertMisconfigured(
                    endpoint, "no credentials for the API of " + endpoint.provider() + " are configured");
        }
        InquiryKey key = new InquiryKey(endpoint.account(), hint.hintId());
        Instant answeredFor = answered.getIfPresent(key);
        if (answeredFor != null
                && answeredFor.isAfter(
                        delivery.receivedAt().plus(UnsignedNotifications.WINDOW).plus(CLOCKS_MARGIN))) {
            metrics.count(endpoint.name(), Result.SHARED);
            return new Outcome.Done("covered by a later inquiry");
        }
        Optional<Duration> pause = rateLimiter.acquireOrDelay(endpoint.name());
        if (pause.isPresent()) {
            return new Outcome.Park("this node's rate limit for provider inquiries is reached", pause.get());
        }
        Instant queriedAt = tools.clock().instant();
        Found found = query.get().ask(subject(delivery.request(), hint), tools);
        Outcome outcome = toOutcome(found, delivery, endpoint);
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

    private Outcome toOutcome(Found found, Delivery delivery, Endpoint endpoint) throws InterruptedException {
        if (!(found instanceof Found.Failed)) {
            alerts.resolve(ALERT, endpoint.name());
        }
        return switch (found) {
            case Found.Known(var _, var events) -> storeEvents(delivery, endpoint, events);
            case Found.NoSuch(String detail)
            when delivery.attempt() < 2 -> new Outcome.Park(detail + "; will query once more", UNKNOWN_PAUSE);
            case Found.NoSuch(String detail) -> {
                metrics.count(endpoint.name(), Result.UNKNOWN_ID);
                yield new Outcome.Done(detail);
            }
            case Found.NotAskable(String detail) -> fail(endpoint, Result.NOT_ASKABLE, detail);
            case Found.Failed(String why, boolean isOurs, var _) when isOurs -> alertMisconfigured(endpoint, why);
            case Found.Failed(String why, boolean _, Optional<Duration> notBefore) -> {
                metrics.count(endpoint.name(), Result.NO_ANSWER);
                yield new Outcome.Retry(why, notBefore);
            }
        };
    }

    private Outcome storeEvents(Delivery delivery, Endpoint endpoint, List<PaymentEvent> events)
            throws InterruptedException {
        Instant now = tools.clock().instant();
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

    private Outcome alertMisconfigured(Endpoint endpoint, String why) {
        metrics.count(endpoint.name(), Result.NO_ANSWER);
        alerts.raise(new Alert(
                ALERT,
                endpoint.name(),
                Alert.Severity.CRITICAL,
                "Unsigned notifications cannot be confirmed because the provider cannot be queried. They will be"
                        + " retried.",
                Map.of("provider", endpoint.provider(), "error", why)));
        return new Outcome.Misconfigured("the provider cannot be queried: " + why);
    }
}
