package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonValue;

/** Reads Toss Payments' events. Amounts are whole won, times are Korea's (UTC+9). */
final class TossEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final String WON = "KRW";

    private TossEvents() {}

    /** A payout or a seller whose state changed. */
    static PaymentEvent entity(JsonValue notification, byte[] body, Optional<String> id) {
        String type = notification.scalarAt("/eventType");
        String entity = notification.scalarAt("/entityBody/id");
        String status = notification.scalarAt("/entityBody/status");
        EventDraft draft = draft(notification, body, id.orElse(notification.scalarAt("/eventId")))
                .bizType(type.startsWith("payout.") ? "payout" : "notice")
                .order(notification.scalarAt("/entityBody/refPayoutId"))
                .transaction(entity)
                .status(status)
                .amount(
                        notification.scalarAt("/entityBody/amount/value"),
                        AMOUNTS,
                        notification.scalarAt("/entityBody/amount/currency"))
                .counting("entity", JsonFields.member(notification, "entityBody"));
        boolean isDone = type.equals("payout.changed") && status.equals("COMPLETED");
        return (isDone ? draft.effect("paid-out", entity) : draft).build(body);
    }

    /** A virtual account deposit. The secret authenticates the sender but not the body. */
    static PaymentEvent deposit(JsonValue notification, byte[] body, Optional<String> id) {
        String order = notification.scalarAt("/orderId");
        String status = notification.scalarAt("/status");
        String transaction = notification.scalarAt("/transactionKey");
        String own = transaction.isEmpty() ? "" : transaction + ":" + status;
        return draft(notification, body, id.orElse(own))
                .order(order.isEmpty() ? notification.scalarAt("/data/orderId") : order)
                .transaction(transaction)
                .status(status.isEmpty() ? notification.scalarAt("/data/status") : status)
                .mayMoveMoneyIf(status.equals("WAITING_FOR_DEPOSIT"))
                .counting("notice", notification)
                .build(body);
    }

    /** The unconfirmed content of an unsigned event. */
    static PaymentEvent claim(JsonValue notification, byte[] body) {
        String payment = notification.scalarAt("/data/paymentKey");
        String status = notification.scalarAt("/data/status");
        String currency = notification.scalarAt("/data/currency");
        // A deposit callback has no envelope and names only the order.
        String order = notification.scalarAt(notification.members().containsKey("data") ? "/data/orderId" : "/orderId");
        return draft(notification, body, payment.isEmpty() ? "" : payment + ":" + status)
                .order(order)
                .transaction(payment)
                .status(status)
                .amount(notification.scalarAt("/data/totalAmount"), AMOUNTS, currency.isEmpty() ? WON : currency)
                .counting("data", JsonFields.member(notification, "data"))
                .build(body);
    }

    private static EventDraft draft(JsonValue notification, byte[] body, String id) {
        return new EventDraft(EventIds.orDigest(id, body))
                .type(notification.scalarAt("/eventType"))
                .occurredAt(Times.local(notification.scalarAt("/createdAt"), Times.ISO_LOCAL, Times.KOREA));
    }

    static String sample(SampleEvent event, Instant at) {
        return "{\"eventType\":" + TestRequests.quoted(event.type().isEmpty() ? "payout.changed" : event.type())
                + ",\"createdAt\":\"" + Times.text(at, Times.ISO_LOCAL, Times.KOREA)
                + "\",\"entityType\":\"payout\",\"entityBody\":{\"id\":" + TestRequests.quoted(event.transactionId())
                + ",\"refPayoutId\":" + TestRequests.quoted(event.orderId())
                + ",\"status\":\"COMPLETED\",\"amount\":{\"currency\":\"KRW\",\"value\":"
                + AMOUNTS.text(event.amountMinor().orElse(0), WON) + "}}}";
    }
}
