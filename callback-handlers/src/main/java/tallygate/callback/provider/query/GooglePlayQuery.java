package tallygate.callback.provider.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/** Completes a Google Play notification with its purchase and orders from the Play Developer API. */
record GooglePlayQuery(Api api, AccessTokenCache tokens) implements StateQuery {
    private static final String KEY = "service-account-key";
    private static final String SCOPE = "https://www.googleapis.com/auth/androidpublisher";
    private static final String VOIDED = "/voidedPurchaseNotification";

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "google-play",
            List.of(
                    QueryDefinition.secret(
                            KEY, "the JSON key of a service account that may view financial data in the Play Console"),
                    QueryDefinition.DOWNLOAD),
            GooglePlayQuery::bind);

    /** Aborts a query that consists of several API calls. */
    private static final class QueryFailure extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Found.Failed result;

        QueryFailure(Found.Failed result) {
            super(result.why(), null, false, false);
            this.result = result;
        }
    }

    private static Queries bind(ApiKeys keys) {
        Optional<CertificateSource> certificates = keys.downloadsCertificates()
                ? Optional.of(new GoogleCertificates(keys.api("https://www.googleapis.com")))
                : Optional.empty();
        if (!keys.has(KEY)) {
            return Queries.NONE.with(certificates);
        }
        Api api = keys.api("https://androidpublisher.googleapis.com");
        Api tokenApi = keys.api(GoogleServiceAccount.TOKEN_HOST);
        return keys.read(KEY, () -> GoogleServiceAccount.read(keys.text(KEY)))
                .map(account -> new AccessTokenCache(now -> account.tokenRequest(tokenApi, SCOPE, now)))
                .map(tokens -> Queries.of(new GooglePlayQuery(api, tokens)))
                .orElse(Queries.NONE)
                .with(certificates);
    }

    @Override
    public boolean completes(PaymentEvent signed) {
        return !signed.eventType().equals("other");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.claimed().isEmpty()) {
            return new Found.NotAskable("Google Play is queried only to complete a notification");
        }
        try {
            return complete(subject.claimed().getFirst(), tools);
        } catch (QueryFailure e) {
            return e.result;
        } catch (UnreadableException _) {
            return Found.Failed.later("Google Play's response cannot be read");
        }
    }

    /**
     * Returns the events of the purchase's orders, followed by the notification itself. If the notification says that money
     * moved and Google does not know its order, it is marked as unbooked, which opens a discrepancy.
     */
    private Found complete(PaymentEvent event, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        JsonValue notification = JsonReader.read(event.content());
        String app = "/androidpublisher/v3/applications/" + Api.encoded(notification.scalarAt("/packageName"));
        JsonValue purchase = get(app + purchasePath(notification), tools);
        String voidedOrder = notification.scalarAt(VOIDED + "/orderId");
        List<String> orderIds = voidedOrder.isEmpty() ? orderIds(purchase) : List.of(voidedOrder);
        boolean movesMoney = event.facts().unbooked();
        // A purchase without an order, such as one with a promo code, is free.
        boolean isAccountedFor = !orderIds.isEmpty() || !purchase.members().isEmpty();
        List<PaymentEvent> events = new ArrayList<>();
        for (String id : orderIds) {
            var order = new GooglePlayOrder(get(app + "/orders/" + Api.encoded(id), tools), purchase);
            if (order.state().isEmpty()) {
                isAccountedFor = false;
                continue;
            }
            boolean awaitsRefund = !voidedOrder.isEmpty()
                    && !order.isRefunded()
                    && !order.state().equals("CANCELED");
            if (movesMoney && (order.isInProgress() || awaitsRefund)) {
                // No further notification follows when the order catches up.
                return Found.Failed.later("the order is still " + ApiJson.errorCode(order.state()));
            }
            events.addAll(order.events());
        }
        // A paid order yields one event, and each of its refunds another.
        Standing standing = events.isEmpty()
                ? Standing.IN_PROGRESS
                : events.size() == orderIds.size() ? Standing.PAID : Standing.PAID_THEN_REFUNDED;
        events.add(event.withFacts(event.facts().withUnbooked(movesMoney && !isAccountedFor)));
        return new Found.Known(standing, events);
    }

    private static String purchasePath(JsonValue notification) {
        String token = notification.firstScalar(
                "/subscriptionNotification/purchaseToken",
                "/oneTimeProductNotification/purchaseToken",
                VOIDED + "/purchaseToken");
        boolean isSubscription = notification.members().containsKey("subscriptionNotification")
                || notification.scalarAt(VOIDED + "/productType").equals("1");
        return "/purchases/" + (isSubscription ? "subscriptionsv2" : "productsv2") + "/tokens/" + Api.encoded(token);
    }

    private static List<String> orderIds(JsonValue purchase) {
        return Stream.concat(
                        Stream.of(purchase.scalarAt("/orderId")),
                        purchase.member("lineItems").elements().stream()
                                .map(item -> item.scalarAt("/latestSuccessfulOrderId")))
                .filter(id -> !id.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns an empty value if Google itself says that the object is unknown or expired. */
    private JsonValue get(String resource, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        String token = switch (tokens.current(tools)) {
            case AccessTokenCache.Grant.None none ->
                throw new QueryFailure(none.why().asStateResult());
            case AccessTokenCache.Grant.Token granted -> granted.text();
        };
        OutboundRequest request = api.withBearer(token).get(resource);
        return switch (ApiResult.send(request, tools)) {
            case ApiResult.Failure failure -> {
                if (failure.needsOperator()) {
                    tokens.invalidate();
                }
                throw new QueryFailure(failure.asStateResult());
            }
            case ApiResult.Response response -> response.isSuccess() ? response.json() : requireUnknownObject(response);
        };
    }

    /** Only a not-found response with Google's own reason proves that the object is unknown; any other error fails the query. */
    private static JsonValue requireUnknownObject(ApiResult.Response response) throws QueryFailure {
        String reason;
        try {
            reason = ApiJson.errorCode(response.json().scalarAt("/error/errors/0/reason"));
        } catch (UnreadableException _) {
            reason = "";
        }
        if (response.isMissing() && !reason.isEmpty() && !reason.equals("applicationNotFound")) {
            return new JsonValue.Nothing();
        }
        String why = ("Google Play returned HTTP " + response.status() + " " + reason).strip();
        throw new QueryFailure(
                response.isMissing()
                        ? Found.Failed.misconfigured(why + "; check package-name, api-url and the proxy")
                        : Found.Failed.later(why));
    }
}
