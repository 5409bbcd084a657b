package tallygate.callback.provider.code;

import java.util.Map;
import java.util.Set;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;

/**
 * Reads Google Play's notifications. They name no amount, so they book nothing and only announce that money came in or
 * went out. The ledger reports such an event unless a query to the Play Developer API finds the order.
 */
final class GooglePlayEvents {
    private static final Map<String, String> ONE_TIME_TYPES = Map.of("1", "purchased", "2", "canceled");
    private static final Map<String, String> SUBSCRIPTION_TYPES = Map.ofEntries(
            Map.entry("1", "recovered"),
            Map.entry("2", "renewed"),
            Map.entry("3", "canceled"),
            Map.entry("4", "purchased"),
            Map.entry("5", "on_hold"),
            Map.entry("6", "in_grace_period"),
            Map.entry("7", "restarted"),
            Map.entry("8", "price_change_confirmed"),
            Map.entry("9", "deferred"),
            Map.entry("10", "paused"),
            Map.entry("11", "pause_schedule_changed"),
            Map.entry("12", "revoked"),
            Map.entry("13", "expired"),
            Map.entry("20", "pending_purchase_canceled"));
    private static final Set<String> CHARGES = Set.of(
            "one_time_product.purchased", "subscription.purchased", "subscription.renewed", "subscription.recovered");

    private GooglePlayEvents() {}

    static PaymentEvent read(String messageId, JsonValue notification, byte[] content) {
        String type = type(notification);
        boolean isVoided = type.equals("voided_purchase");
        String orderId = notification.scalarAt("/voidedPurchaseNotification/orderId");
        return new EventBuilder(messageId)
                .type(type)
                .bizType(isVoided ? "refund" : type.startsWith("subscription.") ? "subscription" : "notice")
                .transaction(orderId)
                .payment(orderId)
                .occurredAt(Moments.epochMillis(notification.scalarAt("/eventTimeMillis")))
                .digestField("notification", notification)
                .announces(direction(type), Announcement.ANY)
                .hold(type.equals("test") ? VerificationResult.Genuine.PROBE : "")
                .build(content);
    }

    /** Types 17 to 22 concern items, scheduled cancellations and prices. */
    private static Announcement.Direction direction(String type) {
        if (type.equals("voided_purchase")) {
            return Announcement.Direction.OUT;
        }
        if (CHARGES.contains(type)) {
            return Announcement.Direction.IN;
        }
        return type.matches(".*\\.([a-z_]+|17|18|19|22)")
                ? Announcement.Direction.NOTHING
                : Announcement.Direction.UNKNOWN;
    }

    /** A type that Google adds later keeps its number. */
    private static String type(JsonValue notification) {
        String oneTime = notification.scalarAt("/oneTimeProductNotification/notificationType");
        String subscription = notification.scalarAt("/subscriptionNotification/notificationType");
        if (!oneTime.isEmpty()) {
            return "one_time_product." + ONE_TIME_TYPES.getOrDefault(oneTime, oneTime);
        }
        if (!subscription.isEmpty()) {
            return "subscription." + SUBSCRIPTION_TYPES.getOrDefault(subscription, subscription);
        }
        if (notification.members().containsKey("voidedPurchaseNotification")) {
            return "voided_purchase";
        }
        return notification.members().containsKey("testNotification") ? "test" : "other";
    }

    /** The notification has no place for order and amount, so they go into the product id. */
    static String sample(SampleEvent event, String packageName) {
        return TestRequests.fillJson(
                """
                {"version":"1.0","packageName":%s,\
                "oneTimeProductNotification":{"version":"1.0","notificationType":1,"purchaseToken":%s,"sku":%s}}\
                """,
                packageName,
                event.transactionId(),
                event.orderId() + "." + event.amountMinor().orElse(0));
    }
}
