package tallygate.callback.provider.code;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.Times;

/** Parses 2Checkout's notifications. Amounts are in major units. */
final class TwoCheckoutEvents {
    static final List<String> REQUIRED_FIELDS = List.of("REFNO", "ORDERSTATUS");
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);

    /** An order is booked when it is complete. */
    private static final Set<String> UNPAID = Set.of(
            "PENDING",
            "PENDING_APPROVAL",
            "PURCHASE_PENDING",
            "PAYMENT_AUTHORIZED",
            "PAYMENT_RECEIVED",
            "AUTHRECEIVED",
            "CANCELED",
            "INVALID",
            "SUSPECT");

    private TwoCheckoutEvents() {}

    static PaymentEvent read(FormFields fields, byte[] body) {
        String status = fields.text("ORDERSTATUS");
        String type = fields.sole("MESSAGE_TYPE").filter(t -> !t.isEmpty()).orElse(status);
        String reference = fields.text("REFNO");

        EventBuilder draft = new EventBuilder(EventIds.orDigest(id(fields, status, reference), body))
                .customer(
                        fields.text("AVANGATE_CUSTOMER_REFERENCE"),
                        fields.text("EXTERNAL_CUSTOMER_REFERENCE"),
                        fields.text("CUSTOMEREMAIL"))
                .type(type)
                .bizType(type.equals("REFUND") ? "refund" : "payment")
                .order(fields.text("REFNOEXT"))
                .transaction(reference)
                .status(status)
                .amount(fields.text("IPN_TOTALGENERAL"), AMOUNTS, fields.text("CURRENCY"))
                .digestField("ORDERNO", fields.text("ORDERNO"))
                .digestField("REFUND_TYPE", fields.text("REFUND_TYPE"))
                .digestField("CHARGEBACK_RESOLUTION", fields.text("CHARGEBACK_RESOLUTION"))
                .occurredAt(Times.local(fields.text("PAYMENTDATE"), Times.DASHED, zone(fields))
                        .or(() -> Times.local(fields.text("IPN_DATE"), Times.DENSE, zone(fields))))
                .payment(reference)
                .test(fields.text("TEST_ORDER").equals("1"));
        boolean isPaid = type.equals("COMPLETE") && status.equals("COMPLETE");
        draft.movesNoMoneyIf(UNPAID.contains(status) && !type.matches("REFUND|CHARGEBACK.*"));
        return draft.effectIf(isPaid, EffectKind.PAID, reference).build(body);
    }

    private static String id(FormFields fields, String status, String reference) {
        String message = fields.text("MESSAGE_ID");
        return !message.isBlank() || reference.isEmpty() ? message : reference + ":" + status;
    }

    /** Timestamps have no offset; it is sent separately, as in {@code GMT+03:00}. */
    private static ZoneId zone(FormFields fields) {
        try {
            return ZoneId.of(fields.sole("TIMEZONE_OFFSET").orElse("GMT"));
        } catch (DateTimeException e) {
            return ZoneOffset.UTC;
        }
    }

    static Map<String, String> sample(SampleEvent event, Instant at) {
        String currency = event.currencyOr("EUR");
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("REFNO", event.transactionId());
        fields.put("REFNOEXT", event.orderId());
        fields.put("ORDERSTATUS", "COMPLETE");
        fields.put("FIRSTNAME", "Zoë");
        fields.put("CURRENCY", currency);
        fields.put("IPN_PID[]", "1");
        fields.put("IPN_PNAME[]", "Product");
        fields.put("MESSAGE_ID", event.eventId());
        fields.put("MESSAGE_TYPE", event.typeOr("COMPLETE"));
        fields.put("IPN_TOTALGENERAL", AMOUNTS.text(event.amountMinor().orElse(0), currency));
        fields.put("TIMEZONE_OFFSET", "GMT+00:00");
        fields.put("IPN_DATE", Times.text(at, Times.DENSE, ZoneOffset.UTC));
        return fields;
    }
}
