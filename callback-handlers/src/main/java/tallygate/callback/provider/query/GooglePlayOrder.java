package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.Decimals;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Moments;

/**
 * An order of the Play Developer API. Each renewal of a subscription is an order of its own.
 *
 * @param purchase the product or subscription purchase, which has the app's references; empty if Google no longer has
 *     it
 */
record GooglePlayOrder(JsonValue order, JsonValue purchase) {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final String FULL_REFUND = "/orderHistory/refundEvent";
    private static final int NANO_DIGITS = 9;

    /**
     * The first order of a subscription is {@code GPA.1}, and its renewals are {@code GPA.1..0}, {@code GPA.1..1} and
     * so on.
     */
    private static final Pattern RENEWAL = Pattern.compile("(.+)\\.\\.([0-9]{1,6})");

    /** Google notifies well within this time of a charge. */
    private static final Duration NOTIFICATION_DELAY = Duration.ofHours(1);

    /** Reads the content of one of its own events. */
    static GooglePlayOrder ofContent(JsonValue content) {
        return new GooglePlayOrder(content, content.member("purchase"));
    }

    private String id() {
        return order.scalarAt("/orderId");
    }

    /** The order of the subscription's previous period; empty for the first. */
    Optional<String> previousId() {
        Matcher renewal = RENEWAL.matcher(id());
        if (!renewal.matches()) {
            return Optional.empty();
        }
        int number = Integer.parseInt(renewal.group(2));
        return Optional.of(number == 0 ? renewal.group(1) : renewal.group(1) + ".." + (number - 1));
    }

    String nextId() {
        Matcher renewal = RENEWAL.matcher(id());
        return renewal.matches() ? renewal.group(1) + ".." + (Integer.parseInt(renewal.group(2)) + 1) : id() + "..0";
    }

    /** Whether the order was charged too long before a notification to be its subject. */
    boolean isFromBefore(Instant notifiedAt) {
        return chargedAt()
                .filter(time -> time.plus(NOTIFICATION_DELAY).isBefore(notifiedAt))
                .isPresent();
    }

    private Optional<Instant> chargedAt() {
        return Moments.iso(order.firstScalar("/orderHistory/processedEvent/eventTime", "/createTime"));
    }

    /** A notification with the app's reference from its purchase, so that an expiry names the user who loses access. */
    static PaymentEvent withUser(PaymentEvent notification, JsonValue purchase) {
        List<String> references = references(purchase);
        return references.stream()
                .filter(reference -> !reference.isEmpty())
                .findFirst()
                .map(user -> notification.withOrder(user, PaymentFacts.FIRST_RANK + references.indexOf(user)))
                .orElse(notification);
    }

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
        if (state().isEmpty() || state().equals("PENDING") || state().equals("CANCELED")) {
            return List.of();
        }
        String id = order.scalarAt("/orderId");
        String total = amount(order, "/total");
        List<EventBuilder> drafts = new ArrayList<>();
        drafts.add(
                draft(id, "order.processed", total).effect(EffectKind.PAID, id).occurredAt(chargedAt()));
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
    private EventBuilder fullRefund(String id, String total, long refundedMinor) {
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

    private EventBuilder draft(String reference, String type, String amount) {
        String id = order.scalarAt("/orderId");
        // The digest leaves out the purchase, which a later query may not find.
        EventBuilder draft = new EventBuilder(type + ":" + reference)
                .type(type)
                .transaction(id)
                .payment(id)
                .amount(amount, AMOUNTS, currency())
                .freezeDigest()
                .firstOrder(references(purchase).toArray(String[]::new))
                .orProvisionalOrder(id)
                .reference(RENEWAL.matcher(id).replaceFirst("$1"));
        boolean isTest = purchase.members().containsKey("testPurchase")
                || purchase.members().containsKey("testPurchaseContext");
        return purchase.members().isEmpty() ? draft : draft.test(isTest);
    }

    /** A resubscription in the Play Store names its user only as that of the expired subscription. */
    private static List<String> references(JsonValue purchase) {
        return Stream.of("obfuscatedExternalProfileId", "obfuscatedExternalAccountId")
                .map(name -> purchase.firstScalar(
                        "/" + name,
                        "/externalAccountIdentifiers/" + name,
                        "/outOfAppPurchaseContext/expiredExternalAccountIdentifiers/" + name))
                .toList();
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
        return Decimals.parse("0" + units)
                .add(Decimals.parse("0" + nanos).movePointLeft(NANO_DIGITS))
                .stripTrailingZeros()
                .toPlainString();
    }
}
