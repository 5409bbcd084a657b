package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.EndpointOptions.Environment;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.Webhooks;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.PayPalLinks;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.WireText;

/**
 * Queries PayPal for captures and refunds, and lists its webhook events (developer.paypal.com: payments v2,
 * notifications v1). Orders are not queried, because only a capture moves money.
 */
final class PayPalQuery implements StateQuery, EventList {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final Set<String> PAID = Set.of("COMPLETED", "PARTIALLY_REFUNDED", "REFUNDED");
    private static final Map<String, PaymentStatus> STANDINGS = Map.of(
            "COMPLETED",
            PaymentStatus.PAID,
            "PARTIALLY_REFUNDED",
            PaymentStatus.PAID_THEN_REFUNDED,
            "REFUNDED",
            PaymentStatus.PAID_THEN_REFUNDED,
            "DECLINED",
            PaymentStatus.ENDED_UNPAID,
            "FAILED",
            PaymentStatus.ENDED_UNPAID);
    private static final Set<String> NO_SUCH_ID = Set.of("RESOURCE_NOT_FOUND", "INVALID_RESOURCE_ID");
    private static final int PAGE = 100;
    private static final Pattern NEXT_PAGE = Pattern.compile(
            "^https?://[^/]+(/v1/notifications/webhooks-events/?\\?(?:[\\w=&:.+-]|%\\p{XDigit}{2})*+)$");
    private static final Set<String> LIVE_HOSTS = Set.of("api.paypal.com", "api-m.paypal.com");
    private static final Set<String> SANDBOX_HOSTS = Set.of("api.sandbox.paypal.com", "api-m.sandbox.paypal.com");

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "paypal",
            List.of(
                    QueryDefinition.plain("client-id", "the REST app's client id: for reconciliation"),
                    QueryDefinition.secret("client-secret", "the REST app's secret"),
                    QueryDefinition.DOWNLOAD),
            keys -> queries(keys).with(certificates(keys)));

    private final Api api;
    private final AccessTokenCache tokens;

    PayPalQuery(Api api, AccessTokenCache tokens) {
        this.api = api;
        this.tokens = tokens;
    }

    private static Queries queries(ApiKeys keys) {
        Api api = keys.api("https://api-m.paypal.com", "https://api-m.sandbox.paypal.com");
        if (!keys.has("client-id", "client-secret")) {
            return Queries.NONE;
        }
        PayPalQuery query = new PayPalQuery(
                api, new AccessTokenCache(tokenRequest(api, keys.text("client-id"), keys.text("client-secret"))));
        return Queries.of(query, query).with(new PayPalTransactions(api, query.tokens));
    }

    private static Optional<CertificateSource> certificates(ApiKeys keys) {
        if (!keys.downloadsCertificates()) {
            return Optional.empty();
        }
        boolean isTest = keys.options().environment() == Environment.TEST;
        return Optional.of(new PayPalCertificates(isTest ? SANDBOX_HOSTS : LIVE_HOSTS, keys.rootCertificates()));
    }

    private static OutboundRequest tokenRequest(Api api, String id, String secret) {
        byte[] pair = (id + ":" + secret).getBytes(StandardCharsets.UTF_8);
        return api.postForm("/v1/oauth2/token", "grant_type=client_credentials")
                .with("Authorization", "Basic " + WireText.BASE64.encode(pair));
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(30);
    }

    @Override
    public boolean reportsFailure(String eventType, byte[] content) {
        return eventType.equals("PAYMENT.CAPTURE.DENIED") || eventType.equals("PAYMENT.CAPTURE.DECLINED");
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("PAYMENT.CAPTURE.PENDING", "capture.PENDING");
    }

    @Override
    public String objectInWebhook() {
        return "/resource";
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        String id = subject.transactionId();
        if (id.isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.paypal-id"));
        }
        return switch (tokens.current(tools)) {
            case AccessTokenCache.Grant.None none -> none.why().asStateResult();
            case AccessTokenCache.Grant.Token token -> {
                Found capture = query("/v2/payments/captures/" + Api.encoded(id), token, tools, PayPalQuery::capture);
                yield capture instanceof Found.NoSuch
                        ? query("/v2/payments/refunds/" + Api.encoded(id), token, tools, PayPalQuery::refund)
                        : capture;
            }
        };
    }

    private Found query(String resource, AccessTokenCache.Grant.Token token, QueryTools tools, ApiResult.Reader reader)
            throws InterruptedException {
        Found found = ApiResult.queryState(api.withBearer(token.text()).get(resource), tools, reader);
        if (found instanceof Found.Failed failed && failed.isOurs()) {
            tokens.invalidate();
        }
        return found;
    }

    private static boolean isUnknownId(ApiResult.Response response) throws UnreadableException {
        return response.isMissing() && NO_SUCH_ID.contains(response.json().scalarAt("/name"));
    }

    private static Found capture(ApiResult.Response response) throws UnreadableException {
        if (isUnknownId(response)) {
            return new Found.NoSuch(Sentence.of("outcome.query.paypal-none"));
        }
        JsonValue capture = response.json();
        String id = capture.scalarAt("/id");
        String status = capture.scalarAt("/status");
        if (!response.isSuccess() || id.isEmpty()) {
            return response.without("PayPal", "capture");
        }
        PaymentEvent event = draft(capture, id + ":" + status)
                .type("capture." + status)
                .effectIf(PAID.contains(status), EffectKind.PAID, id)
                .movesNoMoneyIf(status.matches("PENDING|DECLINED|FAILED"))
                .build(response.body());
        return new Found.Known(STANDINGS.getOrDefault(status, PaymentStatus.IN_PROGRESS), List.of(event));
    }

    private static Found refund(ApiResult.Response response) throws UnreadableException {
        if (isUnknownId(response)) {
            return new Found.NoSuch(Sentence.of("outcome.query.paypal-none"));
        }
        JsonValue refund = response.json();
        String id = refund.scalarAt("/id");
        String status = refund.scalarAt("/status");
        if (!response.isSuccess() || id.isEmpty()) {
            return response.without("PayPal", "refund");
        }
        boolean isDone = status.equals("COMPLETED");
        EventBuilder draft = draft(refund, id + ":" + status)
                .type("refund." + status)
                .bizType("refund")
                .payment(PayPalLinks.paymentId(refund));
        PaymentEvent event = draft.effectIf(isDone, EffectKind.REFUNDED, id)
                .movesNoMoneyIf(!isDone)
                .build(response.body());
        return new Found.Known(isDone ? PaymentStatus.PAID_THEN_REFUNDED : PaymentStatus.IN_PROGRESS, List.of(event));
    }

    private static EventBuilder draft(JsonValue object, String eventId) {
        EventBuilder draft = new EventBuilder(eventId);
        PayPalLinks.isSandbox(object).ifPresent(draft::test);
        return draft.firstOrder(PayPalLinks.orderReferences(object))
                .transaction(object.scalarAt("/id"))
                .status(object.scalarAt("/status"))
                .amount(object.scalarAt("/amount/value"), AMOUNTS, object.scalarAt("/amount/currency_code"))
                .occurredAt(Moments.iso(object.scalarAt("/create_time")));
    }

    /** The cursor is the page's own {@code next} link, followed only below this API's address. */
    @Override
    public Listed page(Span span, String cursor, QueryTools tools) throws InterruptedException {
        Instant start = span.since().truncatedTo(ChronoUnit.SECONDS);
        Instant end = span.until().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
        String resource = cursor.isEmpty()
                ? "/v1/notifications/webhooks-events?page_size=" + PAGE + "&start_time=" + Api.encoded(start.toString())
                        + "&end_time=" + Api.encoded(end.toString())
                : cursor;
        return switch (tokens.current(tools)) {
            case AccessTokenCache.Grant.None none -> none.why().asListResult();
            case AccessTokenCache.Grant.Token token -> {
                Listed listed = ApiResult.queryPage(api.withBearer(token.text()).get(resource), tools, this::events);
                if (listed instanceof Failed failed && failed.isOurs()) {
                    tokens.invalidate();
                }
                yield listed;
            }
        };
    }

    @Override
    public Webhooks webhooks(QueryTools tools) throws InterruptedException {
        return switch (tokens.current(tools)) {
            case AccessTokenCache.Grant.None none ->
                new Webhooks.Unknown(none.why().why());
            case AccessTokenCache.Grant.Token token ->
                ApiResult.queryWebhooks(
                        api.withBearer(token.text()).get("/v1/notifications/webhooks"),
                        tools,
                        list -> ApiJson.list(list, "webhooks").stream()
                                .map(webhook -> new Webhooks.Webhook(
                                        webhook.scalarAt("/url"),
                                        true,
                                        ApiJson.texts(webhook.member("event_types"), "/name")))
                                .toList());
        };
    }

    private Listed events(ApiResult.Response response) throws UnreadableException {
        JsonValue list = response.json();
        List<ListedEvent> events = new ArrayList<>();
        for (JsonValue event : ApiJson.list(list, "events")) {
            events.add(ApiJson.listedEvent(event, "id", "event_type", "create_time"));
        }
        Optional<String> next = list.member("links").elements().stream()
                .filter(link -> link.scalarAt("/rel").equals("next"))
                .map(link -> link.scalarAt("/href"))
                .findFirst();
        if (next.isEmpty() || events.isEmpty()) {
            return new Page(events, Optional.empty());
        }
        // PayPal links to either of its host names. Only path and query are used, so the token goes to no other host.
        Optional<String> cursor = api.resourceOf(next.get())
                .or(() -> NEXT_PAGE
                        .matcher(next.get())
                        .results()
                        .map(match -> match.group(1))
                        .findFirst());
        return cursor.isPresent()
                ? new Page(events, cursor)
                : new Failed(Sentence.of("outcome.query.paypal-link"), false, Optional.empty());
    }
}
