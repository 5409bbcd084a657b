package tallygate.callback.provider.code;

import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;

/** Reads PhonePe's notifications in both formats: current webhooks and legacy callbacks. Amounts are in paise. */
final class PhonePeEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);

    /**
     * The webhook types that complete an order or refund. {@code event} writes them with dots, {@code type} with
     * underscores.
     */
    private static final Pattern COMPLETION_TYPE =
            Pattern.compile("(?i)(checkout|pg|paylink)[._](order|refund)[._]completed");

    private PhonePeEvents() {}

    /**
     * Reads a webhook. It has no event id, so the order or refund, the type and the state identify it.
     *
     * @param isTrusted whether to book it. The body is not signed, so the endpoint must opt in
     */
    static PaymentEvent webhook(JsonValue notification, byte[] body, boolean isTrusted) {
        JsonValue payload = notification.member("payload");
        String type = notification.firstScalar("/event", "/type");
        String state = payload.scalarAt("/state");
        String order = payload.firstScalar("/merchantOrderId", "/originalMerchantOrderId");
        String refundId = payload.scalarAt("/merchantRefundId");
        boolean isRefund = !refundId.isEmpty();
        String subject = isRefund ? refundId : order;
        boolean isCompleted = state.equals("COMPLETED");
        boolean isBooked =
                isTrusted && isCompleted && COMPLETION_TYPE.matcher(type).matches();
        return new EventBuilder(EventIds.orDigest(subject.isEmpty() ? "" : subject + ":" + type + ":" + state, body))
                .type(type)
                .bizType(isRefund ? "refund" : "payment")
                .order(order)
                .transaction(payload.firstScalar("/refundId", "/orderId"))
                .status(state)
                .amount(payload.scalarAt("/amount"), AMOUNTS, "INR")
                .payment(order)
                .effectIf(isBooked, isRefund ? EffectKind.REFUNDED : EffectKind.PAID, subject)
                .movesNoMoneyIf(state.matches("PENDING|CONFIRMED|FAILED")
                        || type.matches("(?i)(subscription|settlement)[._](?!redemption).*"))
                .digestField("payload", payload)
                .build(body);
    }

    /** Reads the decoded content of a legacy callback, which is signed. */
    static PaymentEvent callback(JsonValue notification, byte[] content) {
        String code = notification.scalarAt("/code");
        String order = notification.scalarAt("/data/merchantTransactionId");
        String transaction = notification.scalarAt("/data/transactionId");
        String state = notification.scalarAt("/data/state");
        boolean isCompleted = code.equals("PAYMENT_SUCCESS") && state.equals("COMPLETED");
        // A refund has the same code and state. It names neither an instrument nor its payment, so it is only reported.
        boolean isRefund = isCompleted
                && notification.scalarAt("/data/paymentInstrument/type").isEmpty();
        EventBuilder draft = new EventBuilder(EventIds.orDigest(order.isEmpty() ? "" : order + ":" + code, content))
                .type(code)
                .order(order)
                .transaction(transaction)
                .status(state)
                .amount(notification.scalarAt("/data/amount"), AMOUNTS, "INR")
                .digestField("data", notification.member("data"));
        return draft.bizType(isRefund ? "refund" : "payment")
                .movesNoMoneyIf(state.matches("PENDING|FAILED")
                        || code.matches("PAYMENT_(ERROR|PENDING|DECLINED|CANCELLED)|TIMED_OUT"))
                .effectIf(isCompleted && !isRefund, EffectKind.PAID, transaction)
                .build(content);
    }

    static String webhookSample(SampleEvent event) {
        return sample("""
            {"event":%s,"payload":{"merchantOrderId":%s,"orderId":%s,"state":"COMPLETED","amount":%s}}\
            """, "checkout.order.completed", event);
    }

    static String callbackSample(SampleEvent event) {
        return sample("""
            {"success":true,"code":%s,\
            "data":{"merchantTransactionId":%s,"transactionId":%s,"amount":%s,"state":"COMPLETED",\
            "paymentInstrument":{"type":"UPI"}}}\
            """, "PAYMENT_SUCCESS", event);
    }

    private static String sample(String template, String usualType, SampleEvent event) {
        return TestRequests.fillJson(
                template,
                event.typeOr(usualType),
                event.orderId(),
                event.transactionId(),
                event.amountMinor().orElse(0));
    }
}
