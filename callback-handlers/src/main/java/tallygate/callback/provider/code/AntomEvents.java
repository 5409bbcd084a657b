package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.Set;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;

/**
 * Parses Antom's notifications, which have no event id. Results are identified by their payment or refund. Others also
 * include the type, so that a pending notification does not make the later result a duplicate.
 */
final class AntomEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final Set<String> TIME_FIELDS =
            Set.of("paymentTime", "paymentCreateTime", "refundTime", "captureTime");
    private static final String PAYMENT_RESULT = "PAYMENT_RESULT";

    private static final Set<String> OPEN_DISPUTE = Set.of("DISPUTE_CREATED", "DEFENSE_SUPPLIED", "DEFENSE_DUE_ALERT");

    private static final Set<String> OTHER_TYPES = Set.of("PAYMENT_PENDING", "VAULTING_RESULT");

    private AntomEvents() {}

    /** @param booksCaptures whether a successful payment result is only an authorisation */
    static PaymentEvent read(JsonValue notification, byte[] body, boolean booksCaptures) {
        if (!notification.scalarAt("/refundId").isEmpty()) {
            return refund(notification, body).build(body);
        }
        String type = notification.scalarAt("/notifyType");
        String payment = notification.scalarAt("/paymentId");
        EventBuilder draft = draft(id(payment, type, notification), notification, body)
                .transaction(payment)
                .occurredAt(Moments.iso(notification.scalarAt("/paymentTime"))
                        .or(() -> Moments.iso(notification.scalarAt("/paymentCreateTime"))));
        amount(draft, notification.member("paymentAmount")).freezeDigest().payment(payment);
        if (!payment.isEmpty()) {
            draft.order(notification.firstScalar("/paymentRequestId", "/subscriptionRequestId", "/refundRequestId"));
        }
        if (!notification.scalarAt("/disputeId").isEmpty()) {
            dispute(draft, notification);
        } else if (type.equals("CAPTURE_RESULT")) {
            capture(draft, notification, booksCaptures);
        } else if (isSubscriptionPeriod(type, notification)) {
            // A capture result, if one follows, has the same key.
            draft.effectIf(isSuccess(notification), booksCaptures ? EffectKind.AUTHORISED : EffectKind.PAID, payment);
        } else if (type.equals(PAYMENT_RESULT) && isSuccess(notification)) {
            draft.effect(booksCaptures || isCard(notification) ? EffectKind.AUTHORISED : EffectKind.PAID, payment);
        }
        boolean isUnpaid = notification.scalarAt("/result/resultStatus").matches("[FU]");
        draft.movesNoMoneyIf(isUnpaid
                || OTHER_TYPES.contains(type)
                || !notification
                        .firstScalar("/subscriptionNotificationType", "/authorizationNotifyType")
                        .isEmpty());
        return draft.build(body);
    }

    private static EventBuilder refund(JsonValue notification, byte[] body) {
        String refund = notification.scalarAt("/refundId");
        String payment = notification.scalarAt("/paymentId");
        boolean isRefunded = isSuccess(notification)
                && !notification.scalarAt("/refundStatus").equals("FAIL");
        EventBuilder draft = draft(refund, notification, body)
                .bizType("refund")
                .payment(payment)
                .inheritsOrder(!payment.isEmpty()
                        && notification.scalarAt("/paymentRequestId").isEmpty())
                .transaction(refund)
                .occurredAt(Moments.iso(notification.scalarAt("/refundTime")))
                .effectIf(isRefunded, EffectKind.REFUNDED, refund)
                .movesNoMoneyIf(!isRefunded);
        amount(draft, notification.member("refundAmount"));
        // The merchant's metadata is a string that may contain JSON.
        String order =
                JsonReader.readOrNothing(notification.scalarAt("/metadata")).scalarAt("/order_id");
        if (isRefunded
                && order.isEmpty()
                && notification.firstScalar("/paymentId", "/paymentRequestId").isEmpty()) {
            // Nothing links it to its payment, so an operator must name the order.
            draft.announces(Announcement.Direction.OUT, refund);
        }
        return order.isEmpty() ? draft : draft.freezeDigest().order(order).inheritsOrder(false);
    }

    private static void capture(EventBuilder draft, JsonValue notification, boolean booksCaptures) {
        String payment = notification.scalarAt("/paymentId");
        amount(draft, notification.member("captureAmount"));
        if (booksCaptures) {
            draft.effectIf(isSuccess(notification), EffectKind.CAPTURED, notification.scalarAt("/captureId"));
        } else if (isSuccess(notification)) {
            // Shares its key with a payment result that was booked, so the payment counts once.
            draft.effect(EffectKind.PAID, payment);
        } else if (notification.scalarAt("/result/resultStatus").equals("F")) {
            // A card payment is reported as successful before it is captured.
            draft.reversal(EffectKind.PAYMENT_REVERSED, EffectKind.PAID, payment);
        }
    }

    /** A dispute is booked when the merchant loses or accepts it. */
    private static void dispute(EventBuilder draft, JsonValue notification) {
        String id = notification.scalarAt("/disputeId");
        String step = notification.scalarAt("/disputeNotificationType");
        String result = notification.scalarAt("/disputeJudgedResult");
        String amount = notification.scalarAt("/disputeJudgedAmount/value").isEmpty()
                ? "/disputeAmount"
                : "/disputeJudgedAmount";
        draft.replaceId(String.join(":", id, step, result))
                .type(step)
                .bizType("dispute")
                .transaction(id)
                .status(result)
                .amount(notification.scalarAt(amount + "/value"), AMOUNTS, notification.scalarAt(amount + "/currency"))
                .occurredAt(Moments.iso(
                        notification.firstScalar("/disputeJudgedTime", "/disputeAcceptTime", "/disputeTime")));
        String judged = notification.scalarAt("/disputeJudgedTime");
        if (!judged.isEmpty()) {
            // A dispute may be judged in the same way again.
            draft.replaceId(String.join(":", id, step, result, judged));
        }
        if (notification.scalarAt("/disputeType").equals("RETRIEVAL_REQUEST")) {
            draft.movesNoMoneyIf(true);
        } else if (step.equals("DISPUTE_ACCEPTED") || result.equals("ACCEPT_BY_MERCHANT")) {
            draft.effect(EffectKind.CHARGED_BACK, id);
        } else if (step.equals("DISPUTE_CANCELLED") || result.equals("ACCEPT_BY_CUSTOMER")) {
            draft.reversal(EffectKind.CHARGEBACK_REVERSED, EffectKind.CHARGED_BACK, id)
                    .announces(Announcement.Direction.NOTHING, id);
        } else {
            draft.booksOutcomes().movesNoMoneyIf(OPEN_DISPUTE.contains(step));
        }
    }

    /** Only the payment of a subscription period can come without a type. */
    private static boolean isSubscriptionPeriod(String type, JsonValue notification) {
        return type.isEmpty()
                && !notification.scalarAt("/paymentId").isEmpty()
                && !notification.scalarAt("/subscriptionRequestId").isEmpty();
    }

    private static boolean isCard(JsonValue notification) {
        return notification.scalarAt("/paymentMethodType").equals("CARD")
                || !notification.scalarAt("/paymentResultInfo/cardBrand").isEmpty();
    }

    private static boolean isSuccess(JsonValue notification) {
        return notification.scalarAt("/result/resultStatus").equals("S");
    }

    private static EventBuilder amount(EventBuilder draft, JsonValue money) {
        return draft.amount(money.scalarAt("/value"), AMOUNTS, money.scalarAt("/currency"));
    }

    private static String id(String payment, String type, JsonValue notification) {
        if (type.equals(PAYMENT_RESULT) || payment.isEmpty()) {
            return payment;
        }
        String capture = notification.scalarAt("/captureId");
        return payment + ":" + type + (capture.isEmpty() ? "" : ":" + capture);
    }

    private static EventBuilder draft(String id, JsonValue notification, byte[] body) {
        return new EventBuilder(EventIds.orDigest(id, body))
                .customer(notification.scalarAt("/pspCustomerInfo/pspCustomerId"))
                .type(notification.scalarAt("/notifyType"))
                .order(notification.firstScalar("/paymentRequestId", "/refundRequestId"))
                .status(notification.scalarAt("/result/resultCode"))
                .digestField("notice", notification.without(TIME_FIELDS));
    }

    static String sample(SampleEvent event, Instant at) {
        String type = event.typeOr(PAYMENT_RESULT);
        String template = """
            {"notifyType":%s,"result":{"resultCode":"SUCCESS","resultStatus":"S","resultMessage":"success."},\
            "paymentRequestId":%s,"paymentId":%s,"paymentAmount":{"currency":%s,"value":"%s"},"paymentTime":"%s"}\
            """;
        return TestRequests.fillJson(
                type.startsWith("REFUND") ? template.replace("payment", "refund") : template,
                type,
                event.orderId(),
                event.transactionId(),
                event.currencyOr("USD"),
                event.amountMinor().orElse(0),
                at);
    }
}
