package tallygate.callback.provider.query;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.query.GooglePlayApi.QueryFailure;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/** Completes a Google Play notification with its purchase and orders from the Play Developer API. */
final class GooglePlayQuery implements StateQuery {
    private static final String KEY = "service-account-key";
    private static final String SCOPE = "https://www.googleapis.com/auth/androidpublisher";
    private static final String VOIDED = "/voidedPurchaseNotification";

    /** How far back a notification makes up for renewals whose own notifications were queried too late. */
    private static final int RENEWALS_MAX = 12;

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "google-play",
            List.of(
                    QueryDefinition.secret(
                            KEY, "the JSON key of a service account that may view financial data in the Play Console"),
                    QueryDefinition.DOWNLOAD),
            GooglePlayQuery::bind);

    private final GooglePlayApi api;

    GooglePlayQuery(GooglePlayApi api) {
        this.api = api;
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
                .map(tokens -> new GooglePlayApi(api, tokens))
                .map(play -> Queries.of(
                        new GooglePlayQuery(play),
                        new GooglePlayVoidedPurchases(play, keys.credentials().texts("package-name"))))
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
            return new Found.NotAskable(Sentence.of("outcome.query.play-only"));
        }
        try {
            return complete(subject.claimed().getFirst(), tools);
        } catch (QueryFailure e) {
            return e.result();
        } catch (UnreadableException _) {
            return Found.Failed.later(Sentence.of("outcome.query.play-unreadable"));
        }
    }

    /**
     * Returns the events of the purchase's orders, followed by the notification itself. A notification of a charge or
     * refund <em>announces</em> money without an amount. That announcement is removed once Google's response accounts
     * for it. If Google does not know the order, it stays and opens a discrepancy.
     */
    private Found complete(PaymentEvent event, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        JsonValue notification = JsonReader.read(event.content());
        String app = notification.scalarAt("/packageName");
        JsonValue purchase = purchase(app, notification, tools);
        String voidedOrder = notification.scalarAt(VOIDED + "/orderId");
        List<String> orderIds = voidedOrder.isEmpty() ? orderIds(purchase) : List.of(voidedOrder);
        Announcement announced = event.facts().announcement();
        boolean movesMoney = announced.direction() == Announcement.Direction.IN
                || announced.direction() == Announcement.Direction.OUT;
        // A purchase without an order, such as one with a promo code, is free.
        boolean isAccountedFor = !orderIds.isEmpty() || !purchase.members().isEmpty();
        List<PaymentEvent> events = new ArrayList<>();
        List<GooglePlayOrder> orders = new ArrayList<>();
        for (String id : orderIds) {
            orders.add(new GooglePlayOrder(api.order(app, id, tools), purchase));
        }
        for (GooglePlayOrder order : orders) {
            if (order.state().isEmpty()) {
                isAccountedFor = false;
                continue;
            }
            boolean awaitsRefund = !voidedOrder.isEmpty()
                    && !order.isRefunded()
                    && !order.state().equals("CANCELED");
            if (movesMoney && (order.isInProgress() || awaitsRefund)) {
                // No further notification follows when the order catches up.
                return Found.Failed.later(Sentence.of("outcome.query.play-state", ApiJson.errorCode(order.state())));
            }
            events.addAll(order.events());
        }
        // A paid order yields one event, and each of its refunds another.
        PaymentStatus standing = events.isEmpty()
                ? PaymentStatus.IN_PROGRESS
                : events.size() == orderIds.size() ? PaymentStatus.PAID : PaymentStatus.PAID_THEN_REFUNDED;
        if (event.eventType().matches("subscription\\.(renewed|recovered|purchased)")) {
            for (GooglePlayOrder latest : orders) {
                events.addAll(0, otherRenewals(app, latest, event.occurredAt().orElse(Instant.MAX), tools));
            }
        }
        PaymentEvent completed = movesMoney && isAccountedFor
                ? event.withFacts(event.facts().withAnnouncement(Announcement.NOTHING))
                : event;
        events.add(GooglePlayOrder.withUser(completed, purchase));
        return new Found.Known(standing, events);
    }

    /**
     * A purchase names only its latest order, but renewals are numbered. The notification may be about an earlier one
     * if it has waited, or about the next one if the purchase lags behind.
     */
    private List<PaymentEvent> otherRenewals(String app, GooglePlayOrder latest, Instant notifiedAt, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        List<PaymentEvent> events = new ArrayList<>();
        GooglePlayOrder order = latest;
        for (int i = 0; i < RENEWALS_MAX && order.previousId().isPresent() && !order.isFromBefore(notifiedAt); i++) {
            order = new GooglePlayOrder(api.order(app, order.previousId().orElseThrow(), tools), latest.purchase());
            events.addAll(0, order.events());
        }
        if (latest.isFromBefore(notifiedAt)) {
            events.addAll(new GooglePlayOrder(api.order(app, latest.nextId(), tools), latest.purchase()).events());
        }
        return events;
    }

    private JsonValue purchase(String app, JsonValue notification, QueryTools tools)
            throws InterruptedException, QueryFailure, UnreadableException {
        String token = notification.firstScalar(
                "/subscriptionNotification/purchaseToken",
                "/oneTimeProductNotification/purchaseToken",
                VOIDED + "/purchaseToken");
        boolean isSubscription = notification.members().containsKey("subscriptionNotification")
                || notification.scalarAt(VOIDED + "/productType").equals("1");
        return api.purchase(app, token, isSubscription, tools);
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
}
