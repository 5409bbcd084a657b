package tallygate.callback.provider.code;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.Decimals;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;

/** Reads verified App Store notifications. Prices and percentages are in thousandths. */
final class AppStoreEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final Set<String> CHARGES = Set.of("ONE_TIME_CHARGE", "SUBSCRIBED", "DID_RENEW");

    private static final Set<String> NOTICES = Set.of(
            "CONSUMPTION_REQUEST",
            "DID_CHANGE_RENEWAL_PREF",
            "DID_CHANGE_RENEWAL_STATUS",
            "DID_FAIL_TO_RENEW",
            "EXPIRED",
            "EXTERNAL_PURCHASE_TOKEN",
            "GRACE_PERIOD_EXPIRED",
            "METADATA_UPDATE",
            "MIGRATION",
            "OFFER_REDEEMED",
            "PRICE_CHANGE",
            "PRICE_INCREASE",
            "REFUND_DECLINED",
            "RENEWAL_EXTENDED",
            "RENEWAL_EXTENSION",
            "RESCIND_CONSENT",
            "REVOKE",
            "TEST");

    private AppStoreEvents() {}

    /** The member that names the app, which depends on the notification's type. */
    static JsonValue subject(JsonValue notification) {
        return Stream.of("data", "summary", "externalPurchaseToken", "appData")
                .map(notification::member)
                .filter(member -> !member.members().isEmpty())
                .findFirst()
                .orElseGet(JsonValue.Nothing::new);
    }

    static PaymentEvent read(JsonValue notification, JsonValue transaction) {
        var members = new LinkedHashMap<>(notification.members());
        members.put("transactionInfo", transaction);
        byte[] content = JsonWriter.write(new JsonValue.Fields(members)).getBytes(StandardCharsets.UTF_8);
        String type = notification.scalarAt("/notificationType");
        String subtype = notification.scalarAt("/subtype");
        String id = transaction.scalarAt("/transactionId");
        JsonValue subject = subject(notification);
        String environment = subject.scalarAt("/environment");
        boolean isRefund = type.equals("REFUND") || type.equals("REFUND_REVERSED");
        // An upgrade is charged at once. Other changes of plan repeat the current transaction.
        boolean isCharge = CHARGES.contains(type) || subtype.equals("UPGRADE");
        EventBuilder draft = new EventBuilder(EventIds.orDigest(notification.scalarAt("/notificationUUID"), content))
                .type(type)
                .status(subtype)
                .bizType(isRefund ? "refund" : isCharge ? "payment" : id.isEmpty() ? "notice" : "subscription")
                .firstOrder(transaction.scalarAt("/appAccountToken"), transaction.scalarAt("/originalTransactionId"))
                .transaction(id)
                .payment(id)
                .amount(amount(transaction, isRefund), AMOUNTS, transaction.scalarAt("/currency"))
                .occurredAt(Moments.epochMillis(
                        isCharge ? transaction.scalarAt("/purchaseDate") : notification.scalarAt("/signedDate")))
                .test(
                        environment.isEmpty()
                                ? subject.scalarAt("/externalPurchaseId").startsWith("SANDBOX")
                                : !environment.equals("Production"))
                .hold(type.equals("TEST") ? VerificationResult.Genuine.PROBE : "");
        // The payments of a subscription share this id, so one that lacks the token takes it from another.
        String original = transaction.scalarAt("/originalTransactionId");
        draft.freezeDigest()
                .reference(original)
                .order(transaction.scalarAt("/appAccountToken"))
                .orProvisionalOrder(original);
        if (transaction.scalarAt("/inAppOwnershipType").equals("FAMILY_SHARED")) {
            draft.movesNoMoneyIf(true);
        } else if (isCharge) {
            draft.effect(EffectKind.PAID, id);
        } else if (type.equals("REFUND")) {
            // A transaction can be refunded again after a reversal.
            String date = transaction.scalarAt("/revocationDate");
            draft.effect(EffectKind.REFUNDED, date.isEmpty() ? id : id + ":" + date);
        } else if (isRefund) {
            draft.effect(EffectKind.REFUND_REVERSED, id + ":" + notification.scalarAt("/notificationUUID"))
                    .reverses(EffectKind.REFUNDED, "*");
        } else {
            draft.movesNoMoneyIf(NOTICES.contains(type));
        }
        return draft.build(content);
    }

    /** In major units. A prorated refund is rounded to the currency's minor unit. */
    private static String amount(JsonValue transaction, boolean isRefund) {
        String price = transaction.scalarAt("/price");
        if (!price.matches("[0-9]{1,15}")) {
            return "";
        }
        BigDecimal amount = Decimals.parse(price).movePointLeft(3);
        String percentage = transaction.scalarAt("/revocationPercentage");
        if (isRefund && percentage.matches("[0-9]{1,6}")) {
            amount = amount.multiply(Decimals.parse(percentage).movePointLeft(5))
                    .setScale(
                            Amounts.isoDecimals(transaction.scalarAt("/currency"))
                                    .orElse(2),
                            RoundingMode.HALF_UP);
        }
        return amount.stripTrailingZeros().toPlainString();
    }

    /** The sample's content, if it has any, holds the transaction's fields other than app and price. */
    static String sample(SampleEvent event, String bundleId, EndpointOptions options, UnaryOperator<String> sign) {
        String currency = event.currencyOr("USD");
        var app =
                new TestRequests.Raw(TestRequests.fillJson("\"bundleId\":%s,\"environment\":\"Production\"", bundleId));
        String fields = event.contentOr(TestRequests.fillJson(
                "{\"transactionId\":%s,\"appAccountToken\":%s}", event.transactionId(), event.orderId()));
        String price = Decimals.parse(AMOUNTS.text(event.amountMinor().orElse(0), currency))
                .movePointRight(3)
                .toPlainString();
        String transaction = "{" + app + ",\"currency\":" + TestRequests.quoted(currency) + ",\"price\":" + price + ","
                + fields.substring(1);
        return TestRequests.fillJson(
                """
                {"notificationType":%s,"notificationUUID":%s,"version":"2.0",\
                "data":{%s,"appAppleId":%s,"signedTransactionInfo":%s}}\
                """,
                event.typeOr("ONE_TIME_CHARGE"),
                event.eventId(),
                app,
                options.appId().orElse("1"),
                sign.apply(transaction));
    }
}
