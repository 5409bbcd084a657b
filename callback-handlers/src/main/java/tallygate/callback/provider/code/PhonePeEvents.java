package tallygate.callback.provider.code;

import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonValue;

/** Reads PhonePe's notifications. Amounts are paise; the state in the payload counts, not the event's name. */
final class PhonePeEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);

    private PhonePeEvents() {}

    /** Nothing signs the content of a webhook, so it has an effect only if the endpoint opts in. */
    static PaymentEvent webhook(JsonValue notification, byte[] body, boolean isTrusted) {
        String event = notification.scalarAt("/event");
        String type = event.isEmpty() ? notification.scalarAt("/type") : event;
        String state = notification.scalarAt("/payload/state");
        String refund = notification.scalarAt("/payload/merchantRefundId");
        String order = JsonFields.first(notification, "/payload/merchantOrderId", "/payload/originalMerchantOrderId");
        String subject = refund.isEmpty() ? order : refund;
        boolean isCompleted =
                state.equals("COMPLETED") && type.matches("(?i)(checkout|pg|paylink)[._](order|refund)[._]completed");
        return new EventDraft(EventIds.orDigest(subject.isEmpty() ? "" : subject + ":" + type + ":" + state, body))
                .type(type)
                .bizType(refund.isEmpty() ? "payment" : "refund")
                .order(order)
                .transaction(JsonFields.first(notification, "/payload/refundId", "/payload/orderId"))
                .status(state)
                .amount(notification.scalarAt("/payload/amount"), AMOUNTS, "INR")
                .payment(order)
                .movesNoMoneyIf(!state.equals("COMPLETED") && !refund.isEmpty())
                .effect(
                        refund.isEmpty() ? EffectKind.PAID : EffectKind.REFUNDED,
                        isTrusted && isCompleted ? subject : "")
                .counting("payload", JsonFields.member(notification, "payload"))
                .build(body);
    }

    static PaymentEvent callback(JsonValue notification, byte[] content) {
        String code = notification.scalarAt("/code");
        String order = notification.scalarAt("/data/merchantTransactionId");
        String transaction = notification.scalarAt("/data/transactionId");
        String state = notification.scalarAt("/data/state");
        EventDraft draft = new EventDraft(EventIds.orDigest(order.isEmpty() ? "" : order + ":" + code, content))
                .type(code)
                .order(order)
                .transaction(transaction)
                .status(state)
                .amount(notification.scalarAt("/data/amount"), AMOUNTS, "INR")
                .counting("data", JsonFields.member(notification, "data"));
        boolean isPaid = code.equals("PAYMENT_SUCCESS") && state.equals("COMPLETED");
        return (isPaid ? draft.effect("paid", transaction) : draft).build(content);
    }

    static String webhookSample(SampleEvent event) {
        return "{\"event\":" + TestRequests.quoted(event.type().isEmpty() ? "checkout.order.completed" : event.type())
                + ",\"payload\":{\"merchantOrderId\":" + TestRequests.quoted(event.orderId())
                + ",\"orderId\":" + TestRequests.quoted(event.transactionId())
                + ",\"state\":\"COMPLETED\",\"amount\":" + event.amountMinor().orElse(0) + "}}";
    }

    static String callbackSample(SampleEvent event) {
        return "{\"success\":true,\"code\":"
                + TestRequests.quoted(event.type().isEmpty() ? "PAYMENT_SUCCESS" : event.type())
                + ",\"data\":{\"merchantTransactionId\":" + TestRequests.quoted(event.orderId())
                + ",\"transactionId\":" + TestRequests.quoted(event.transactionId())
                + ",\"amount\":" + event.amountMinor().orElse(0) + ",\"state\":\"COMPLETED\"}}";
    }
}
