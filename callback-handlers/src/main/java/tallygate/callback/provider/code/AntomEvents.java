package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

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

    private AntomEvents() {}

    /** @param booksCaptures whether a successful payment result is only an authorisation */
    static PaymentEvent read(JsonValue notification, byte[] body, boolean booksCaptures) {
        String type = notification.scalarAt("/notifyType");
        String payment = notification.scalarAt("/paymentId");
        boolean isSuccess = notification.scalarAt("/result/resultStatus").equals("S");
        String refund = notification.scalarAt("/refundId");
        if (!refund.isEmpty()) {
            EventDraft draft = draft(refund, type, notification, body)
                    .bizType("refund")
                    .payment(payment)
                    .inheritsOrder(!payment.isEmpty()
                            && notification.scalarAt("/paymentRequestId").isEmpty())
                    .transaction(refund)
                    .amount(
                            notification.scalarAt("/refundAmount/value"),
                            AMOUNTS,
                            notification.scalarAt("/refundAmount/currency"))
                    .occurredAt(Moments.iso(notification.scalarAt("/refundTime")));
            orderInMetadata(notification)
                    .ifPresent(order -> draft.fixDigest().order(order).inheritsOrder(false));
            boolean isRefunded =
                    isSuccess && !notification.scalarAt("/refundStatus").equals("FAIL");
            return (isRefunded ? draft.effect("refunded", refund) : draft.movesNoMoneyIf(true)).build(body);
        }
        boolean isResult = type.equals(PAYMENT_RESULT);
        EventDraft draft = draft(id(payment, type, notification), type, notification, body)
                .transaction(payment)
                .amount(
                        notification.scalarAt("/paymentAmount/value"),
                        AMOUNTS,
                        notification.scalarAt("/paymentAmount/currency"))
                .occurredAt(Moments.iso(notification.scalarAt("/paymentTime"))
                        .or(() -> Moments.iso(notification.scalarAt("/paymentCreateTime"))));
        draft.fixDigest().payment(payment);
        if (!notification.scalarAt("/disputeId").isEmpty()) {
            return dispute(draft, notification).build(body);
        }
        if (type.equals("CAPTURE_RESULT")) {
            draft.amount(
                    notification.scalarAt("/captureAmount/value"),
                    AMOUNTS,
                    notification.scalarAt("/captureAmount/currency"));
            if (booksCaptures && isSuccess) {
                draft.effect(EffectKind.CAPTURED, notification.scalarAt("/captureId"));
            } else if (isSuccess) {
                // Shares its key with a payment result that was booked, so the payment counts once.
                draft.effect(EffectKind.PAID, payment);
            } else if (notification.scalarAt("/result/resultStatus").equals("F") && !booksCaptures) {
                // A card payment is reported as successful before it is captured.
                draft.effect(EffectKind.PAYMENT_REVERSED, payment).reverses(EffectKind.PAID, payment);
            }
        }
        return (isResult && isSuccess
                        ? draft.effect(
                                booksCaptures || isCard(notification) ? EffectKind.AUTHORISED : EffectKind.PAID,
                                payment)
                        : draft)
                .build(body);
    }

    /** A dispute is booked when the merchant loses or accepts it. */
    private static EventDraft dispute(EventDraft draft, JsonValue notification) {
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
                        JsonFields.first(notification, "/disputeJudgedTime", "/disputeAcceptTime", "/disputeTime")));
        if (notification.scalarAt("/disputeType").equals("RETRIEVAL_REQUEST")) {
            return draft.movesNoMoneyIf(true);
        }
        if (step.equals("DISPUTE_ACCEPTED") || result.equals("ACCEPT_BY_MERCHANT")) {
            return draft.effect(EffectKind.CHARGED_BACK, id);
        }
        return step.equals("DISPUTE_CANCELLED") || result.equals("ACCEPT_BY_CUSTOMER")
                ? draft.effect(EffectKind.CHARGEBACK_REVERSED, id).reverses(EffectKind.CHARGED_BACK, id)
                : draft.movesNoMoneyIf(OPEN_DISPUTE.contains(step));
    }

    private static boolean isCard(JsonValue notification) {
        return notification.scalarAt("/paymentMethodType").equals("CARD")
                || !notification.scalarAt("/paymentResultInfo/cardBrand").isEmpty();
    }

    /** The merchant's metadata is a string that may contain JSON. */
    private static Optional<String> orderInMetadata(JsonValue notification) {
        try {
            return Optional.of(
                            JsonReader.read(notification.scalarAt("/metadata")).scalarAt("/order_id"))
                    .filter(order -> !order.isEmpty());
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    private static String id(String payment, String type, JsonValue notification) {
        if (type.equals(PAYMENT_RESULT) || payment.isEmpty()) {
            return payment;
        }
        String capture = notification.scalarAt("/captureId");
        return payment + ":" + type + (capture.isEmpty() ? "" : ":" + capture);
    }

    private static EventDraft draft(String id, String type, JsonValue notification, byte[] body) {
        String order = notification.scalarAt("/paymentRequestId");
        return new EventDraft(EventIds.orDigest(id, body))
                .type(type)
                .order(order.isEmpty() ? notification.scalarAt("/refundRequestId") : order)
                .status(notification.scalarAt("/result/resultCode"))
                .counting("notice", JsonFields.without(notification, TIME_FIELDS));
    }

    static String sample(SampleEvent event, Instant at) {
        String type = event.type().isEmpty() ? PAYMENT_RESULT : event.type();
        String currency = event.currency().isEmpty() ? "USD" : event.currency();
        boolean isRefund = type.startsWith("REFUND");
        String name = isRefund ? "refund" : "payment";
        return "{\"notifyType\":" + TestRequests.quoted(type)
                + ",\"result\":{\"resultCode\":\"SUCCESS\",\"resultStatus\":\"S\",\"resultMessage\":\"success.\"}"
                + ",\"" + name + "RequestId\":" + TestRequests.quoted(event.orderId())
                + ",\"" + name + "Id\":" + TestRequests.quoted(event.transactionId())
                + ",\"" + name + "Amount\":{\"currency\":" + TestRequests.quoted(currency) + ",\"value\":\""
                + event.amountMinor().orElse(0) + "\"}"
                + ",\"" + name + "Time\":\"" + at + "\"}";
    }
}
