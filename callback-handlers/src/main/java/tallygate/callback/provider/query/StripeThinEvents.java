package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.PaymentStatus;
import tallygate.callback.provider.Webhooks;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;

/**
 * Fetches the <em>snapshot</em> form of a Stripe event, which includes its object, for a <em>thin</em> event, which
 * only names the object (docs.stripe.com/webhooks/thin-event-idempotency). The notification lacks
 * {@code snapshot_event}. The retrieved event has it if there is a corresponding snapshot event. Some types, such as
 * {@code v1.refund.succeeded}, are only thin.
 */
final class StripeThinEvents {

    /** API v2 needs a version. This one made thin events for payments generally available. */
    private static final String VERSION = "2026-09-30.endive";

    private static final String PREFIX = "v1.";

    private static final Pattern FETCHED = Pattern.compile(
            "v1\\.(payment_intent|charge|refund|checkout|invoice|invoice_payment|customer\\.subscription)\\..+");

    private static final Duration DESTINATIONS_KEPT = Duration.ofHours(1);

    private record Destinations(List<Webhooks.Webhook> webhooks, Instant askedAt) {}

    private final Api api;
    private final boolean hasLiveKey;
    private volatile Destinations destinations = new Destinations(List.of(), Instant.MIN);

    StripeThinEvents(Api api, boolean hasLiveKey) {
        this.api = api.withHeader("Stripe-Version", VERSION);
        this.hasLiveKey = hasLiveKey;
    }

    /** A live Connect destination gets test events too, which a live key cannot read. */
    boolean canFetch(PaymentEvent event) {
        return isFetched(event.eventType()) && !(hasLiveKey && event.facts().mode() == PaymentFacts.Mode.TEST);
    }

    private static boolean isFetched(String type) {
        return type.startsWith(PREFIX) && FETCHED.matcher(type).matches();
    }

    /**
     * Returns at most one event, whose content is the snapshot event. If Stripe has none and the thin event may move
     * money, a snapshot is built from the object's present state. The result's payment status has no meaning.
     */
    Found fetch(PaymentEvent thin, QueryTools tools) throws InterruptedException {
        JsonValue notification = content(thin);
        String context = notification.scalarAt("/context");
        String object = notification.scalarAt("/related_object/url");
        if (!context.matches("[\\w/-]*") || !object.matches("(/v1/[\\w/-]+)?")) {
            return new Found.NotAskable(Sentence.of("outcome.query.thin-invalid"));
        }
        Api account = context.isEmpty() ? api : api.withHeader("Stripe-Context", context);
        Found found = get(account, "/v2/core/events/" + Api.encoded(thin.eventId()), tools, ApiResult.Response::body);
        if (!(found instanceof Found.Known known)) {
            return found;
        }
        JsonValue event = content(known.events().getFirst());
        String snapshot = event.scalarAt("/snapshot_event");
        if (!snapshot.isEmpty()) {
            return get(account, "/v1/events/" + Api.encoded(snapshot), tools, ApiResult.Response::body);
        }
        if (!thin.facts().announcement().isOfMoney()) {
            return new Found.Known(PaymentStatus.IN_PROGRESS, List.of());
        }
        Optional<Instant> created = Moments.iso(event.scalarAt("/created"));
        return object.isEmpty() || created.isEmpty()
                ? new Found.NotAskable(Sentence.of("outcome.query.thin-empty"))
                : get(account, object, tools, response -> snapshotOf(event, created.get(), response.body()));
    }

    private static JsonValue content(PaymentEvent event) {
        return JsonReader.readOrNothing(new String(event.content(), StandardCharsets.UTF_8));
    }

    /** Stripe has signed the id, so a 404 means a key of another account or mode. It never ends the attempts. */
    private static Found get(
            Api account, String resource, QueryTools tools, Function<ApiResult.Response, byte[]> content)
            throws InterruptedException {
        return ApiResult.queryState(account.get(resource), tools, response -> {
            String id = response.json().scalarAt("/id");
            return response.isSuccess() && !id.isEmpty()
                    ? new Found.Known(
                            PaymentStatus.IN_PROGRESS, List.of(new EventBuilder(id).build(content.apply(response))))
                    : response.without("Stripe", "event or its object");
        });
    }

    /** Wraps the object's present state as a snapshot event would. */
    private static byte[] snapshotOf(JsonValue event, Instant created, byte[] object) {
        String type = event.scalarAt("/type").replaceFirst("^v1\\.", "");
        // Snapshot events report a refund's success as an update of its status.
        boolean isRefundSuccess = type.equals("refund.succeeded");
        String before = event.scalarAt("/changes/before/status", isRefundSuccess ? "pending" : "");
        return """
            {"id":%s,"object":"event","api_version":"%s","type":%s,"created":%s,"livemode":%s,\
            "data":{"object":%s,"previous_attributes":{%s}}}\
            """.formatted(
                        JsonWriter.quoted(event.scalarAt("/id") + ":object"),
                        VERSION,
                        JsonWriter.quoted(isRefundSuccess ? "refund.updated" : type),
                        created.getEpochSecond(),
                        !event.scalarAt("/livemode").equals("false"),
                        new String(object, StandardCharsets.UTF_8),
                        before.isEmpty() ? "" : "\"status\":" + JsonWriter.quoted(before))
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The account's destinations for thin events, as they were when last listed. Stripe allows a small account 10,000
     * reads in 30 days, which is too few for a third request every ten minutes. So a refusal is kept too, unlike an
     * outage.
     *
     * @return empty if Stripe has never answered
     */
    Optional<List<Webhooks.Webhook>> destinations(QueryTools tools) throws InterruptedException {
        Instant now = tools.clock().instant();
        Destinations known = destinations;
        if (now.isBefore(known.askedAt().plus(DESTINATIONS_KEPT))) {
            return Optional.of(known.webhooks());
        }
        ApiResult result = ApiResult.send(
                api.get("/v2/core/event_destinations?limit=100&include%5B0%5D=webhook_endpoint.url"), tools);
        if (result instanceof ApiResult.Failure failure && !failure.needsOperator()) {
            return known.askedAt().equals(Instant.MIN) ? Optional.empty() : Optional.of(known.webhooks());
        }
        Webhooks found = ApiResult.readWebhooks(
                result,
                list -> ApiJson.list(list, "data").stream()
                        .filter(destination ->
                                destination.scalarAt("/event_payload").equals("thin"))
                        .map(StripeThinEvents::webhook)
                        .toList());
        List<Webhooks.Webhook> thin = found instanceof Webhooks.Listed(var webhooks) ? webhooks : known.webhooks();
        destinations = new Destinations(thin, now);
        return Optional.of(thin);
    }

    /**
     * A thin destination counts as subscribed to the snapshot events that are fetched for it. No listed event has its
     * version, so none is forwarded in place of a thin one.
     */
    static Webhooks.Webhook webhook(JsonValue destination) {
        Set<String> types = ApiJson.texts(destination.member("enabled_events"), "");
        boolean isThin = destination.scalarAt("/event_payload").equals("thin")
                || types.stream().anyMatch(type -> type.startsWith(PREFIX));
        return new Webhooks.Webhook(
                destination.firstScalar("/url", "/webhook_endpoint/url"),
                destination.scalarAt("/status").equals("enabled"),
                types.stream()
                        .map(type -> isFetched(type) ? type.substring(PREFIX.length()) : type)
                        .collect(Collectors.toSet()),
                isThin ? "thin" : destination.scalarAt("/api_version"));
    }
}
