package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.Optional;
import tallygate.callback.Announcement;
import tallygate.callback.Announcement.Direction;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Times;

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
        EventBuilder draft = draft(notification, body, id.orElse(notification.scalarAt("/eventId")))
                .bizType(type.startsWith("payout.") ? "payout" : "notice")
                .order(notification.scalarAt("/entityBody/refPayoutId"))
                .transaction(entity)
                .status(status)
                .amount(
                        notification.scalarAt("/entityBody/amount/value"),
                        AMOUNTS,
                        notification.scalarAt("/entityBody/amount/currency"))
                .movesNoMoneyIf(type.startsWith("seller."))
                .digestField("entity", notification.member("entityBody"));
        boolean isDone = type.equals("payout.changed") && status.equals("COMPLETED");
        return (isDone ? draft.effect("paid-out", entity) : draft).build(body);
    }

    /** A virtual account deposit. The secret authenticates the sender but not the body. */
    static PaymentEvent deposit(JsonValue notification, byte[] body, Optional<String> id) {
        String status = notification.scalarAt("/status");
        String transaction = notification.scalarAt("/transactionKey");
        String derivedId = transaction.isEmpty() ? "" : transaction + ":" + status;
        return draft(notification, body, id.orElse(derivedId))
                .order(notification.firstScalar("/orderId", "/data/orderId"))
                .transaction(transaction)
                .status(status.isEmpty() ? notification.scalarAt("/data/status") : status)
                // The status returns to "waiting" when the bank takes a deposit back.
                .movesNoMoneyIf(!status.matches("WAITING_FOR_DEPOSIT|DONE|(PARTIAL_)?CANCELED"))
                .digestField("notice", notification)
                .build(body);
    }

    /** The unconfirmed content of an unsigned event. */
    static PaymentEvent claim(JsonValue notification, byte[] body) {
        String payment = notification.scalarAt("/data/paymentKey");
        String status = notification.scalarAt("/data/status");
        // A deposit callback has no envelope and names only the order.
        String order = notification.scalarAt(notification.members().containsKey("data") ? "/data/orderId" : "/orderId");
        Direction announced = switch (notification.firstScalar("/data/status", "/status")) {
            case "DONE" -> Direction.IN;
            case "CANCELED", "PARTIAL_CANCELED" -> Direction.OUT;
            default -> Direction.UNKNOWN;
        };
        return draft(notification, body, payment.isEmpty() ? "" : payment + ":" + status)
                .announces(announced, Announcement.ANY)
                .order(order)
                .transaction(payment)
                .status(status)
                .amount(
                        notification.scalarAt("/data/totalAmount"),
                        AMOUNTS,
                        notification.scalarAt("/data/currency", WON))
                .digestField("data", notification.member("data"))
                .build(body);
    }

    private static EventBuilder draft(JsonValue notification, byte[] body, String id) {
        return new EventBuilder(EventIds.orDigest(id, body))
                .type(notification.scalarAt("/eventType"))
                .occurredAt(Times.local(notification.scalarAt("/createdAt"), Times.ISO_LOCAL, Times.KOREA));
    }

    static String sample(SampleEvent event, Instant at) {
        return TestRequests.fillJson(
                """
                {"eventType":%s,"createdAt":%s,"entityType":"payout","entityBody":{"id":%s,"refPayoutId":%s,\
                "status":"COMPLETED","amount":{"currency":"KRW","value":%s}}}\
                """,
                event.typeOr("payout.changed"),
                Times.text(at, Times.ISO_LOCAL, Times.KOREA),
                event.transactionId(),
                event.orderId(),
                event.amountMinor().orElse(0));
    }
}
