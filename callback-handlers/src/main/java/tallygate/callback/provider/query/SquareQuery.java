package tallygate.callback.provider.query;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.Webhooks;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Queries Square for payments and lists its events of the last 28 days (developer.squareup.com/reference/square). The
 * merchant must first enable the list with {@code PUT /v2/events/enable}.
 */
final class SquareQuery implements StateQuery, EventList {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final Map<String, PaymentStatus> STANDINGS = Map.of(
            "COMPLETED", PaymentStatus.PAID,
            "APPROVED", PaymentStatus.IN_PROGRESS,
            "PENDING", PaymentStatus.IN_PROGRESS,
            "CANCELED", PaymentStatus.ENDED_UNPAID,
            "FAILED", PaymentStatus.ENDED_UNPAID);

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "square",
            List.of(QueryDefinition.secret(
                    "access-token", "the application's personal access token, used to query payments and events")),
            keys -> {
                Api api = keys.api("https://connect.squareup.com", "https://connect.squareupsandbox.com");
                if (!keys.has("access-token")) {
                    return Queries.NONE;
                }
                SquareQuery query = new SquareQuery(
                        api.withBearer(keys.text("access-token")),
                        keys.options().merchantIds());
                return Queries.of(query, query);
            });

    private final Api api;
    private final List<String> merchantIds;

    SquareQuery(Api api, List<String> merchantIds) {
        this.api = api;
        this.merchantIds = merchantIds;
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(28);
    }

    @Override
    public boolean reportsFailure(String eventType, byte[] content) {
        try {
            String status = JsonReader.read(content).scalarAt("/data/object/payment/status");
            return STANDINGS.get(status) == PaymentStatus.ENDED_UNPAID;
        } catch (UnreadableException _) {
            return false;
        }
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("payment.created", "payment.updated", "payment.PENDING", "payment.APPROVED");
    }

    @Override
    public String objectInWebhook() {
        return "/data/object";
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.transactionId().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.by-id", "Square"));
        }
        return ApiResult.queryState(
                api.get("/v2/payments/" + Api.encoded(subject.transactionId())), tools, SquareQuery::payment);
    }

    private static Found payment(ApiResult.Response response) throws UnreadableException {
        // A wrong URL is NOT_FOUND too, but its detail speaks of an endpoint.
        if (response.isMissing()
                && response.json().scalarAt("/errors/0/code").equals("NOT_FOUND")
                && !response.json().scalarAt("/errors/0/detail").contains("endpoint")) {
            return new Found.NoSuch(Sentence.of("outcome.query.no-payment", "Square"));
        }
        JsonValue payment = response.json().members().get("payment");
        if (!response.isSuccess() || payment == null) {
            return response.without("Square", "payment");
        }
        String id = payment.scalarAt("/id");
        String status = payment.scalarAt("/status");
        boolean isPaid = status.equals("COMPLETED");
        EventBuilder draft = new EventBuilder(id + ":" + status)
                .type("payment." + status)
                .firstOrder(payment.scalarAt("/reference_id"), payment.scalarAt("/order_id"))
                .transaction(id)
                .status(status)
                .amount(payment.scalarAt("/total_money/amount"), AMOUNTS, payment.scalarAt("/total_money/currency"))
                .occurredAt(Moments.iso(payment.scalarAt("/created_at")));
        PaymentEvent event = draft.effectIf(isPaid, EffectKind.PAID, id)
                .movesNoMoneyIf(!isPaid)
                .build(response.body());
        boolean isRefunded =
                isPaid && !payment.scalarAt("/refunded_money/amount").matches("0?");
        return new Found.Known(
                isRefunded
                        ? PaymentStatus.PAID_THEN_REFUNDED
                        : STANDINGS.getOrDefault(status, PaymentStatus.IN_PROGRESS),
                List.of(event));
    }

    @Override
    public Listed page(Span span, String cursor, QueryTools tools) throws InterruptedException {
        // The list covers every seller who authorised the application.
        String merchant = merchantIds.isEmpty()
                ? ""
                : merchantIds.stream()
                        .map(JsonWriter::quoted)
                        .collect(Collectors.joining(",", "\"merchant_ids\":[", "],"));
        String filter = "\"query\":{\"filter\":{" + merchant + "\"created_at\":{\"start_at\":\"" + span.since()
                + "\",\"end_at\":\"" + span.until() + "\"}}},\"limit\":100";
        String body = "{" + (cursor.isEmpty() ? "" : "\"cursor\":" + JsonWriter.quoted(cursor) + ",") + filter + "}";
        return ApiResult.queryPage(api.postJson("/v2/events", body), tools, SquareQuery::events);
    }

    @Override
    public Webhooks webhooks(QueryTools tools) throws InterruptedException {
        return ApiResult.queryWebhooks(
                api.get("/v2/webhooks/subscriptions?include_disabled=true&limit=100"),
                tools,
                list -> list.member("subscriptions").elements().stream()
                        .map(webhook -> new Webhooks.Webhook(
                                webhook.scalarAt("/notification_url"),
                                webhook.scalarAt("/enabled").equals("true"),
                                ApiJson.texts(webhook.member("event_types"), "")))
                        .toList());
    }

    private static Listed events(ApiResult.Response response) throws UnreadableException {
        JsonValue list = response.json();
        List<ListedEvent> events = new ArrayList<>();
        for (JsonValue event : list.member("events").elements()) {
            events.add(ApiJson.listedEvent(event, "event_id", "type", "created_at"));
        }
        return new Page(events, Optional.of(list.scalarAt("/cursor")).filter(c -> !c.isEmpty()));
    }
}
