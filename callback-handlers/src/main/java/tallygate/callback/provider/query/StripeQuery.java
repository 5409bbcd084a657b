package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.Webhooks;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonPath;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Queries Stripe for PaymentIntents and refunds, and lists its events of the last 30 days, newest first
 * (docs.stripe.com/api).
 */
final class StripeQuery implements StateQuery, EventList {
    /** For these three currencies, Stripe's number of decimals differs from ISO 4217. */
    private static final Amounts AMOUNTS = new Amounts(AmountUnit.MINOR, Map.of("ISK", 2, "UGX", 2, "MGA", 0));

    private static final Set<String> OPEN =
            Set.of("requires_payment_method", "requires_confirmation", "requires_action");
    private static final int PAGE = 100;
    private static final int SMALL_PAGE = 5;
    private static final String EVENT_TYPES = "event-types";
    private static final String INVOICE_PAYMENTS =
            "/v1/invoice_payments?payment%5Btype%5D=payment_intent&payment%5Bpayment_intent%5D=";

    /** In the order of the webhook definition, so that both rank a reference alike. */
    private static final List<String> ORDER_FIELDS = List.of(
            "/metadata/order_id",
            "/parent/subscription_details/metadata/order_id",
            "/subscription_details/metadata/order_id",
            "/client_reference_id",
            "/metadata/orderId",
            "/parent/subscription_details/metadata/orderId",
            "/subscription_details/metadata/orderId");

    /** Stripe filters by at most this many types, none of them a pattern. */
    private static final int TYPES_MAX = 20;

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "stripe",
            List.of(
                    QueryDefinition.secret(
                            "api-key",
                            "a restricted key (rk_…) that may read Events, Webhook Endpoints, PaymentIntents, Charges,"
                                    + " Refunds, Disputes, Checkout Sessions, Invoices and Subscriptions; to fetch"
                                    + " statements, also write reports"),
                    QueryDefinition.plain(
                            EVENT_TYPES,
                            "the event types that gap checks recover; a trailing * matches any ending. Default: those"
                                    + " that the webhook is subscribed to, and those that booking needs")),
            StripeQuery::bind);

    private final Api api;
    private final StripeThinEvents thinEvents;
    private final Set<String> assumedTypes;
    private final Set<String> eventTypes;

    /**
     * @param assumedTypes the setting {@code event-types}, which limits the list too
     * @param eventTypes the types that are listed; a trailing {@code *} matches any ending
     */
    StripeQuery(Api api, StripeThinEvents thinEvents, Set<String> assumedTypes, Set<String> eventTypes) {
        this.api = api;
        this.thinEvents = thinEvents;
        this.assumedTypes = assumedTypes;
        this.eventTypes = eventTypes;
    }

    private static Queries bind(ApiKeys keys) {
        Api api = keys.api("https://api.stripe.com").withBearer(keys.text("api-key"));
        if (!keys.has("api-key")) {
            return Queries.NONE;
        }
        Set<String> types = new TreeSet<>(keys.credentials().texts(EVENT_TYPES));
        var thinEvents = new StripeThinEvents(api, keys.text("api-key").contains("_live_"));
        var query = new StripeQuery(api, thinEvents, types, types.isEmpty() ? Set.of("*") : types);
        return Queries.of(query, query)
                .with(new StripeReports(api, keys.credentials().texts("order-field")));
    }

    @Override
    public Set<String> assumedTypes() {
        return assumedTypes;
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(30);
    }

    @Override
    public EventList ofTypes(Set<String> types) {
        return assumedTypes.isEmpty() ? new StripeQuery(api, thinEvents, assumedTypes, new TreeSet<>(types)) : this;
    }

    /** An account has at most 16 webhooks, so one page holds them all. */
    @Override
    public Webhooks webhooks(QueryTools tools) throws InterruptedException {
        Webhooks found = ApiResult.queryWebhooks(
                api.get("/v1/webhook_endpoints?limit=" + PAGE),
                tools,
                list -> ApiJson.list(list, "data").stream()
                        .map(StripeThinEvents::webhook)
                        .toList());
        if (!(found instanceof Webhooks.Listed(var webhooks))) {
            return found;
        }
        Optional<List<Webhooks.Webhook>> thin = thinEvents.destinations(tools);
        return thin.isEmpty() && webhooks.isEmpty()
                ? new Webhooks.Unknown(Sentence.of("outcome.query.thin-unlisted"))
                : new Webhooks.Listed(Stream.concat(webhooks.stream(), thin.orElse(List.of()).stream())
                        .distinct()
                        .toList());
    }

    @Override
    public boolean fetchesFullEvent(PaymentEvent signed) {
        return thinEvents.canFetch(signed);
    }

    @Override
    public boolean reportsFailure(String eventType, byte[] content) {
        // The state after a failed attempt. A stored payment_failed must not stand in for a later cancellation.
        return eventType.equals("payment_intent.requires_payment_method");
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("payment_intent.processing");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (!subject.claimed().isEmpty()) {
            return thinEvents.fetch(subject.claimed().getFirst(), tools);
        }
        String id = subject.transactionId();
        if (id.startsWith("re_") || id.startsWith("pyr_")) {
            return ApiResult.queryState(api.get("/v1/refunds/" + Api.encoded(id)), tools, StripeQuery::refund);
        }
        if (id.startsWith("pi_")) {
            return ApiResult.queryState(
                    api.get("/v1/payment_intents/" + Api.encoded(id) + "?expand%5B%5D=latest_charge"),
                    tools,
                    StripeQuery::payment);
        }
        return new Found.NotAskable(Sentence.of("outcome.query.stripe-id"));
    }

    @Override
    public String objectInWebhook() {
        return "/data/object";
    }

    /**
     * Fetches the objects that may name a payment's order: the payment, its Checkout Session, its invoice, and the
     * Session that began its subscription. Each becomes an event that carries its order field and books nothing.
     */
    @Override
    public Found queryOrderReferences(String paymentId, QueryTools tools) throws InterruptedException {
        String id = Api.encoded(paymentId);
        Deque<OrderSource> open = new ArrayDeque<>(
                paymentId.startsWith("pi_")
                        ? List.of(
                                OrderSource.own("/v1/payment_intents/" + id),
                                OrderSource.own("/v1/checkout/sessions?payment_intent=" + id),
                                new OrderSource(
                                        INVOICE_PAYMENTS + id + "&expand%5B%5D=data.invoice",
                                        StripeQuery::invoiceReferences))
                        : List.of(OrderSource.own("/v1/charges/" + id)));
        List<PaymentEvent> events = new ArrayList<>();
        while (!open.isEmpty()) {
            OrderSource source = open.remove();
            Found found = ApiResult.queryState(
                    api.get(source.resource()), tools, response -> orderReferences(response, source.reader()));
            if (found instanceof Found.Known known) {
                events.addAll(known.events());
                if (source.resource().startsWith(INVOICE_PAYMENTS)) {
                    known.events().stream()
                            .flatMap(StripeQuery::sessionOfSubscription)
                            .findFirst()
                            .ifPresent(open::add);
                }
            } else if (events.isEmpty() || (found instanceof Found.Failed failed && !failed.isOurs())) {
                // A restricted key may lack access to sessions and invoices, which is no reason to drop the rest.
                return found;
            }
        }
        return new Found.Known(PaymentStatus.PAID, events);
    }

    /** @param reader turns each object that the resource returns into its claims about the order */
    private record OrderSource(String resource, Function<JsonValue, Stream<PaymentEvent>> reader) {
        static OrderSource own(String resource) {
            return new OrderSource(resource, object -> Stream.of(orderReference(object, "")));
        }
    }

    private static Stream<PaymentEvent> invoiceReferences(JsonValue invoicePayment) {
        return invoicePayment.at(JsonPath.of("/invoice")).stream().map(invoice -> orderReference(invoice, ""));
    }

    /** The Session of a subscription names no PaymentIntent, so only the invoice leads to it. */
    private static Stream<OrderSource> sessionOfSubscription(PaymentEvent ofInvoice) {
        JsonValue invoice = JsonReader.readOrNothing(new String(ofInvoice.content(), StandardCharsets.UTF_8));
        return Stream.of(invoice.firstScalar("/parent/subscription_details/subscription", "/subscription"))
                .filter(subscription -> !subscription.isEmpty())
                .map(subscription -> new OrderSource(
                        "/v1/checkout/sessions?subscription=" + Api.encoded(subscription),
                        session -> startReferences(session, invoice)));
    }

    /**
     * The order references of the Session that began a subscription. A renewal inherits the Session's order only if it
     * names none itself. The first invoice is the Session's own payment, so if it names an order too, the Session is
     * also returned as a direct reference. The field that is first in {@link #ORDER_FIELDS} then wins, as between
     * webhooks.
     */
    private static Stream<PaymentEvent> startReferences(JsonValue session, JsonValue invoice) {
        PaymentEvent inherited = orderReference(session, session.scalarAt("/subscription"));
        String first = session.scalarAt("/invoice");
        boolean isRival = !first.isEmpty()
                && first.equals(invoice.scalarAt("/id"))
                && !orderReference(invoice, "").bizId().isEmpty();
        return isRival ? Stream.of(inherited, orderReference(session, "")) : Stream.of(inherited);
    }

    /** @param begun the subscription that the object began; empty for none */
    private static PaymentEvent orderReference(JsonValue object, String begun) {
        EventBuilder draft = draft(object, "order-reference");
        if (!begun.isEmpty()) {
            draft.reference(PaymentFacts.SUBSCRIPTION + begun).reference(PaymentFacts.SUBSCRIPTION_START + begun);
        }
        return draft.build(JsonWriter.write(object).getBytes(StandardCharsets.UTF_8));
    }

    private static Found orderReferences(ApiResult.Response response, Function<JsonValue, Stream<PaymentEvent>> reader)
            throws UnreadableException {
        JsonValue json = response.json();
        if (!response.isSuccess()) {
            return json.scalarAt("/error/code").equals("resource_missing")
                    ? missing(json, "payment")
                    : Found.Failed.misconfigured(
                            Sentence.of("outcome.query.named-status", "Stripe", Sentence.status(response.status())));
        }
        List<JsonValue> objects = json.members().containsKey("data") ? ApiJson.list(json, "data") : List.of(json);
        return new Found.Known(
                PaymentStatus.PAID, objects.stream().flatMap(reader).toList());
    }

    private static Found payment(ApiResult.Response response) throws UnreadableException {
        JsonValue intent = response.json();
        if (response.isMissing() && intent.scalarAt("/error/code").equals("resource_missing")) {
            return missing(intent, "PaymentIntent");
        }
        String id = intent.scalarAt("/id");
        if (!response.isSuccess() || id.isEmpty()) {
            return response.without("Stripe", "PaymentIntent");
        }
        String status = intent.scalarAt("/status");
        boolean isPaid = status.equals("succeeded");
        EventBuilder draft = draft(intent, id + ":" + status)
                .type("payment_intent." + status)
                .amount(
                        intent.scalarAt(isPaid ? "/amount_received" : "/amount"),
                        AMOUNTS,
                        intent.scalarAt("/currency"));
        PaymentEvent event = draft.effectIf(isPaid, EffectKind.PAID, id)
                .movesNoMoneyIf(!isPaid)
                .build(response.body());
        return new Found.Known(standing(intent, status), List.of(event));
    }

    /** Stripe uses the same code for an object of the other mode. */
    private static Found missing(JsonValue error, String object) {
        return error.scalarAt("/error/message").contains("a similar object exists in")
                ? Found.Failed.misconfigured(Sentence.of("outcome.query.other-mode", object))
                : new Found.NoSuch(Sentence.of("outcome.query.stripe-none", object));
    }

    private static PaymentStatus standing(JsonValue intent, String status) {
        if (status.equals("succeeded")) {
            boolean isUnrefunded =
                    intent.scalarAt("/latest_charge/amount_refunded").matches("0?");
            return isUnrefunded ? PaymentStatus.PAID : PaymentStatus.PAID_THEN_REFUNDED;
        }
        if (status.equals("canceled")) {
            return PaymentStatus.ENDED_UNPAID;
        }
        return OPEN.contains(status) ? PaymentStatus.OPEN : PaymentStatus.IN_PROGRESS;
    }

    private static Found refund(ApiResult.Response response) throws UnreadableException {
        JsonValue refund = response.json();
        if (response.isMissing() && refund.scalarAt("/error/code").equals("resource_missing")) {
            return missing(refund, "refund");
        }
        String id = refund.scalarAt("/id");
        if (!response.isSuccess() || id.isEmpty()) {
            return response.without("Stripe", "refund");
        }
        String status = refund.scalarAt("/status");
        boolean isDone = status.equals("succeeded");
        EventBuilder draft = draft(refund, id + ":" + status)
                .type("refund." + status)
                .bizType("refund")
                .amount(refund.scalarAt("/amount"), AMOUNTS, refund.scalarAt("/currency"));
        PaymentEvent event = draft.effectIf(isDone, EffectKind.REFUNDED, id)
                .movesNoMoneyIf(!isDone)
                .build(response.body());
        return new Found.Known(isDone ? PaymentStatus.PAID_THEN_REFUNDED : PaymentStatus.IN_PROGRESS, List.of(event));
    }

    private static EventBuilder draft(JsonValue object, String eventId) {
        EventBuilder draft = new EventBuilder(eventId);
        if (object.members().containsKey("livemode")) {
            draft.test(object.scalarAt("/livemode").equals("false"));
        }
        return draft.payment(object.firstScalar("/payment_intent", "/charge", "/id"))
                .customer(
                        object.scalarAt("/customer"),
                        object.scalarAt("/receipt_email"),
                        object.scalarAt("/billing_details/email"),
                        object.scalarAt("/latest_charge/billing_details/email"),
                        object.scalarAt("/customer_details/email"))
                .firstOrder(ORDER_FIELDS.stream().map(object::scalarAt).toArray(String[]::new))
                .transaction(object.scalarAt("/id"))
                .status(object.scalarAt("/status"))
                .occurredAt(seconds(object.scalarAt("/created")));
    }

    @Override
    public Listed page(Span span, String cursor, QueryTools tools) throws InterruptedException {
        Listed listed = page(span, cursor, PAGE, tools);
        // A full page of invoices can exceed the limits on size or on JSON tokens.
        return listed instanceof Failed failed && failed.isOurs() ? page(span, cursor, SMALL_PAGE, tools) : listed;
    }

    private Listed page(Span span, String cursor, int limit, QueryTools tools) throws InterruptedException {
        String resource = "/v1/events?limit=" + limit + "&created%5Bgte%5D="
                + span.since().getEpochSecond()
                + "&created%5Blt%5D=" + ceiling(span.until()) + typeFilter()
                + (cursor.isEmpty() ? "" : "&starting_after=" + Api.encoded(cursor));
        return ApiResult.queryPage(api.get(resource), tools, this::events);
    }

    private String typeFilter() {
        return eventTypes.size() > TYPES_MAX || eventTypes.stream().anyMatch(type -> type.endsWith("*"))
                ? ""
                : eventTypes.stream()
                        .map(type -> "&types%5B%5D=" + Api.encoded(type))
                        .collect(Collectors.joining());
    }

    private boolean isSelected(ListedEvent event) {
        return Webhooks.matches(eventTypes, event.type());
    }

    private static long ceiling(Instant until) {
        return until.getNano() == 0 ? until.getEpochSecond() : until.getEpochSecond() + 1;
    }

    private Listed events(ApiResult.Response response) throws UnreadableException {
        JsonValue list = response.json();
        List<ListedEvent> events = new ArrayList<>();
        for (JsonValue event : ApiJson.list(list, "data")) {
            events.add(new ListedEvent(
                    event.scalarAt("/id"),
                    event.scalarAt("/type"),
                    seconds(event.scalarAt("/created")).orElseThrow(() -> ApiJson.missing("created")),
                    JsonWriter.write(event).getBytes(StandardCharsets.UTF_8),
                    event.scalarAt("/api_version")));
        }
        boolean hasMore = list.scalarAt("/has_more").equals("true") && !events.isEmpty();
        return new Page(
                events.stream().filter(this::isSelected).toList(),
                hasMore ? Optional.of(events.getLast().eventId()) : Optional.empty());
    }

    private static Optional<Instant> seconds(String text) {
        return text.matches("[0-9]{1,11}")
                ? Optional.of(Instant.ofEpochSecond(Long.parseLong(text)))
                : Optional.empty();
    }
}
