package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Queries GoCardless for payments and refunds, and lists its events, which it keeps for 18 months
 * (developer.gocardless.com/api-reference).
 */
final class GoCardlessQuery implements StateQuery, EventList {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final String VERSION = "2015-07-06";
    private static final Set<String> PAID = Set.of("confirmed", "paid_out");
    private static final Set<String> ENDED = Set.of("cancelled", "customer_approval_denied", "failed");

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "gocardless",
            List.of(QueryDefinition.secret("access-token", "a read-only access token: for reconciliation")),
            keys -> {
                Api api = keys.api("https://api.gocardless.com", "https://api-sandbox.gocardless.com");
                if (!keys.has("access-token")) {
                    return Queries.NONE;
                }
                GoCardlessQuery query = new GoCardlessQuery(
                        api.withBearer(keys.text("access-token")).withHeader("GoCardless-Version", VERSION));
                return Queries.of(query, query);
            });

    private final Api api;

    GoCardlessQuery(Api api) {
        this.api = api;
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(540);
    }

    @Override
    public boolean reportsFailure(String eventType, byte[] content) {
        return ENDED.stream().anyMatch(status -> eventType.equals("payments." + status));
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("payments.created", "payments.submitted", "payments.pending_submission");
    }

    /** All payments of an instalment schedule are created at once, each with the day on which it is collected. */
    @Override
    public Optional<Instant> dueAt(PaymentEvent queried) {
        String day = JsonReader.readOrNothing(new String(queried.content(), StandardCharsets.UTF_8))
                .scalarAt("/payments/charge_date");
        return Moments.iso(day + "T00:00:00Z");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.transactionId().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.by-id", "GoCardless"));
        }
        if (subject.transactionId().startsWith("RF")) {
            return ApiResult.queryState(
                    api.get("/refunds/" + Api.encoded(subject.transactionId())), tools, GoCardlessQuery::refund);
        }
        return ApiResult.queryState(
                api.get("/payments/" + Api.encoded(subject.transactionId())), tools, GoCardlessQuery::payment);
    }

    private static boolean isUnknownId(ApiResult.Response response) throws UnreadableException {
        return response.isMissing()
                && response.json().scalarAt("/error/errors/0/reason").equals("resource_not_found");
    }

    private static Found payment(ApiResult.Response response) throws UnreadableException {
        if (isUnknownId(response)) {
            return new Found.NoSuch(Sentence.of("outcome.query.no-payment", "GoCardless"));
        }
        JsonValue payment = response.json().members().get("payments");
        if (!response.isSuccess() || payment == null) {
            return response.without("GoCardless", "payment");
        }
        String id = payment.scalarAt("/id");
        String status = payment.scalarAt("/status");
        EventBuilder draft = new EventBuilder(id + ":" + status)
                .type("payments." + status)
                // The empty entry keeps the ranks equal to those of webhooks, which have one more reference.
                .firstOrder(payment.scalarAt("/metadata/order_id"), "", payment.scalarAt("/reference"))
                .transaction(id)
                .payment(id)
                .status(status)
                .amount(payment.scalarAt("/amount"), AMOUNTS, payment.scalarAt("/currency"))
                .occurredAt(Moments.iso(payment.scalarAt("/created_at")));
        if (PAID.contains(status)) {
            draft.effect(EffectKind.PAID, id).basis(PaymentFacts.Basis.LATEST_STATE);
        }
        PaymentEvent event =
                draft.movesNoMoneyIf(!status.equals("charged_back")).build(response.body());
        return new Found.Known(standing(payment, status), List.of(event));
    }

    private static Found refund(ApiResult.Response response) throws UnreadableException {
        if (isUnknownId(response)) {
            return new Found.NoSuch(Sentence.of("outcome.query.no-refund", "GoCardless"));
        }
        JsonValue refund = response.json().members().get("refunds");
        if (!response.isSuccess() || refund == null) {
            return response.without("GoCardless", "refund");
        }
        String id = refund.scalarAt("/id");
        String status = refund.scalarAt("/status");
        boolean isPaid = status.equals("paid");
        PaymentEvent event = new EventBuilder(id + ":" + status)
                .type("refunds." + status)
                .bizType("refund")
                .order(refund.scalarAt("/metadata/order_id"))
                .transaction(id)
                .payment(refund.scalarAt("/links/payment"))
                .status(status)
                .amount(refund.scalarAt("/amount"), AMOUNTS, refund.scalarAt("/currency"))
                .occurredAt(Moments.iso(refund.scalarAt("/created_at")))
                .effectIf(isPaid, EffectKind.REFUNDED, id)
                .movesNoMoneyIf(!status.equals("funds_returned"))
                .build(response.body());
        return new Found.Known(isPaid ? PaymentStatus.PAID_THEN_REFUNDED : PaymentStatus.IN_PROGRESS, List.of(event));
    }

    private static PaymentStatus standing(JsonValue payment, String status) {
        if (PAID.contains(status)) {
            return payment.scalarAt("/amount_refunded").matches("0?")
                    ? PaymentStatus.PAID
                    : PaymentStatus.PAID_THEN_REFUNDED;
        }
        if (status.equals("charged_back")) {
            return PaymentStatus.PAID_THEN_REFUNDED;
        }
        return ENDED.contains(status) ? PaymentStatus.ENDED_UNPAID : PaymentStatus.IN_PROGRESS;
    }

    @Override
    public Listed page(Span span, String cursor, QueryTools tools) throws InterruptedException {
        String resource = "/events?limit=500&created_at%5Bgte%5D="
                + Api.encoded(span.since().toString())
                + "&created_at%5Blt%5D=" + Api.encoded(span.until().toString())
                + (cursor.isEmpty() ? "" : "&after=" + Api.encoded(cursor));
        return ApiResult.queryPage(api.get(resource), tools, GoCardlessQuery::events);
    }

    private static Listed events(ApiResult.Response response) throws UnreadableException {
        JsonValue list = response.json();
        List<ListedEvent> events = new ArrayList<>();
        for (JsonValue event : ApiJson.list(list, "events")) {
            // Callbacks carry a list of events, so wrap this one.
            String body = "{\"events\":[" + JsonWriter.write(event) + "]}";
            events.add(new ListedEvent(
                    event.scalarAt("/id"),
                    event.scalarAt("/resource_type") + "." + event.scalarAt("/action"),
                    Moments.iso(event.scalarAt("/created_at")).orElseThrow(() -> ApiJson.missing("created_at")),
                    body.getBytes(StandardCharsets.UTF_8)));
        }
        return new Page(
                events, Optional.of(list.scalarAt("/meta/cursors/after")).filter(c -> !c.isEmpty()));
    }
}
