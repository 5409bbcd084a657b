package tallygate.callback.provider.query;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;

/**
 * An order of the Play Developer API. Each renewal of a subscription is an order of its own.
 *
 * @param purchase the product or subscription purchase, which has the app's references; empty if Google no longer has it
 */
record GooglePlayOrder(JsonValue order, JsonValue purchase) {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final String FULL_REFUND = "/orderHistory/refundEvent";
    private static final int NANO_DIGITS = 9;

    String state() {
        return order.scalarAt("/state");
    }

    /** Whether a payment or refund has begun and not finished. */
    boolean isInProgress() {
        return state().startsWith("PENDING") || partialRefunds().stream().anyMatch(refund -> !isProcessed(refund));
    }

    boolean isRefunded() {
        return state().endsWith("REFUNDED");
    }

    /** The payment and all its refunds, so that any notification makes up for a missed one. */
    List<PaymentEvent> events() {
        if (state().equals("PENDING") || state().equals("CANCELED")) {
            return List.of();
        }
        String id = order.scalarAt("/orderId");
        String total = amount(order, "/total");
        List<EventDraft> drafts = new ArrayList<>();
        drafts.add(draft(id, "order.processed", total)
                .effect(EffectKind.PAID, id)
                .occurredAt(Moments.iso(order.firstScalar("/orderHistory/processedEvent/eventTime", "/createTime"))));
        long refundedMinor = 0;
        for (JsonValue refund : partialRefunds()) {
            if (isProcessed(refund)) {
                // A partial refund has no id.
                String reference = id + ":" + refund.scalarAt("/createTime");
                String amount = amount(refund, "/refundDetails/total");
                refundedMinor += AMOUNTS.minor(amount, currency()).orElse(0);
                drafts.add(draft(reference, "order.partially_refunded", amount)
                        .bizType("refund")
                        .effect(EffectKind.REFUNDED, reference)
                        .occurredAt(Moments.iso(refund.firstScalar("/processTime", "/createTime"))));
            }
        }
        if (state().equals("REFUNDED")) {
            drafts.add(fullRefund(id, total, refundedMinor));
        }
        var content = new LinkedHashMap<>(order.members());
        content.put("purchase", purchase);
        byte[] json = JsonWriter.write(new JsonValue.Fields(content)).getBytes(StandardCharsets.UTF_8);
        return drafts.stream().map(draft -> draft.build(json)).toList();
    }

    /** A full refund takes what the partial ones have left. */
    private EventDraft fullRefund(String id, String total, long refundedMinor) {
        String rest = AMOUNTS.minor(total, currency()).stream()
                .mapToObj(minor -> AMOUNTS.text(Math.max(0, minor - refundedMinor), currency()))
                .findFirst()
                .orElse("");
        boolean isChargeback = order.scalarAt(FULL_REFUND + "/refundReason").equals("CHARGEBACK");
        return draft(id, isChargeback ? "order.charged_back" : "order.refunded", rest)
                .bizType(isChargeback ? "dispute" : "refund")
                .effect(isChargeback ? EffectKind.CHARGED_BACK : EffectKind.REFUNDED, id)
                .occurredAt(Moments.iso(order.scalarAt(FULL_REFUND + "/eventTime")));
    }

    private EventDraft draft(String reference, String type, String amount) {
        String id = order.scalarAt("/orderId");
        // The digest leaves out the purchase, which a later query may not find.
        EventDraft draft = new EventDraft(type + ":" + reference)
                .type(type)
                .transaction(id)
                .payment(id)
                .amount(amount, AMOUNTS, currency())
                .freezeDigest()
                .firstOrder(reference("obfuscatedExternalProfileId"), reference("obfuscatedExternalAccountId"), id);
        boolean isTest = purchase.members().containsKey("testPurchase")
                || purchase.members().containsKey("testPurchaseContext");
        return purchase.members().isEmpty() ? draft : draft.test(isTest);
    }

    private String reference(String name) {
        return purchase.firstScalar("/" + name, "/externalAccountIdentifiers/" + name);
    }

    private List<JsonValue> partialRefunds() {
        return order.member("orderHistory").member("partialRefundEvents").elements();
    }

    private static boolean isProcessed(JsonValue refund) {
        return refund.scalarAt("/state").equals("PROCESSED_SUCCESSFULLY");
    }

    private String currency() {
        return order.scalarAt("/total/currencyCode");
    }

    /** Google's {@code Money} in major units, or empty if it is absent. A part that is zero is left out. */
    private static String amount(JsonValue object, String pointer) {
        String units = object.scalarAt(pointer + "/units");
        String nanos = object.scalarAt(pointer + "/nanos");
        if (object.scalarAt(pointer + "/currencyCode").isEmpty()
                || !units.matches("[0-9]{0,15}")
                || !nanos.matches("[0-9]{0,9}")) {
            return "";
        }
        return new BigDecimal("0" + units)
                .add(new BigDecimal("0" + nanos).movePointLeft(NANO_DIGITS))
                .stripTrailingZeros()
                .toPlainString();
    }
}
