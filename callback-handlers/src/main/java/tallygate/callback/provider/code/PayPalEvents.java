package tallygate.callback.provider.code;

import java.time.Instant;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.PayPalLinks;
import tallygate.signature.LetterCase;

/** Parses PayPal's events, including older resource versions. Amounts are in major units. */
final class PayPalEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    /** The statuses of a completed payment or refund. They include those of a payment that has been refunded since. */
    private static final Set<String> COMPLETED = Set.of("", "completed", "partially_refunded", "refunded");

    private static final Set<String> SELLER_WON =
            Set.of("RESOLVED_SELLER_FAVOUR", "RESOLVED_SELLER_FAVOR", "CANCELED_BY_BUYER", "DENIED");

    /** Money for the buyer arrives as a separate refund or reversal event. */
    private static final Set<String> BUYER_WON =
            Set.of("RESOLVED_BUYER_FAVOUR", "RESOLVED_BUYER_FAVOR", "ACCEPTED", "NONE");

    /** The rank of PayPal's own order id, after the shop's references. */
    private static final int PAYPAL_ORDER_RANK = 5;

    private static final Set<String> NOT_EXECUTED = Set.of("pending", "cancelled", "denied", "declined", "failed");

    /** Types that move no money, or whose money is booked from a capture, sale, refund or reversal. */
    private static final Pattern NOTICES = Pattern.compile(
            "(CHECKOUT|INVOICING|BILLING|BILLING_AGREEMENTS|CATALOG|CUSTOMER|RISK"
                + "|MERCHANT|IDENTITY|VAULT|PAYMENTS|PAYMENT_NETWORKS|TAX-DOCUMENTS|COMPLIANCE)\\..*"
                + "|PAYMENT\\.((AUTHORIZATION|ORDER|PAYOUTS[A-Z-]*|REFERENCED-PAYOUT[A-Z-]*)\\..*|.*\\.(PENDING|DENIED|DECLINED|CANCELLED))");

    private PayPalEvents() {}

    static PaymentEvent read(JsonValue event, byte[] body, boolean isSimulated, EndpointOptions options)
            throws VerificationException {
        String type = event.scalarAt("/event_type");
        JsonValue resource = event.member("resource");
        String transaction = resource.firstScalar("/id", "/dispute_id");
        Require.identity("payee", options.merchantIds(), resource.scalarAt("/payee/merchant_id"));
        // The payer of a refund is the merchant.
        JsonValue buyer = resource.member(type.startsWith("CHECKOUT.ORDER.") ? "payer" : "subscriber");
        EventBuilder draft = new EventBuilder(EventIds.orDigest(event.scalarAt("/id"), body))
                .customer(buyer.scalarAt("/payer_id"), buyer.scalarAt("/email_address"))
                .type(type)
                .bizType(bizType(type))
                .firstOrder(PayPalLinks.orderReferences(resource))
                .transaction(transaction)
                .status(resource.firstScalar("/status", "/state"))
                .amount(
                        resource.firstScalar(
                                "/amount/value",
                                "/amount/total",
                                "/dispute_amount/value",
                                "/purchase_units/0/amount/value"),
                        AMOUNTS,
                        resource.firstScalar(
                                "/amount/currency_code",
                                "/amount/currency",
                                "/dispute_amount/currency_code",
                                "/purchase_units/0/amount/currency_code"))
                .digestField("resource", resource)
                .occurredAt(Moments.iso(event.scalarAt("/create_time")))
                .hold(isSimulated ? "test" : "");
        link(draft.freezeDigest(), type, resource);
        effect(draft, type, transaction, resource);
        PayPalLinks.isSandbox(event).or(() -> PayPalLinks.isSandbox(resource)).ifPresent(draft::test);
        return (isSimulated ? draft.test(true) : draft).build(body);
    }

    /** Ties the event to its payment and order, which each kind of resource names in a different place. */
    private static void link(EventBuilder draft, String type, JsonValue resource) {
        String id = resource.scalarAt("/id");
        if (type.startsWith("CUSTOMER.DISPUTE.")) {
            draft.payment(resource.scalarAt("/disputed_transactions/0/seller_transaction_id"))
                    .order(resource.firstScalar(
                            "/disputed_transactions/0/custom", "/disputed_transactions/0/invoice_number"));
        } else if (type.startsWith("CHECKOUT.ORDER.")) {
            // PayPal fills in "default" where the shop gave no reference.
            if (resource.firstScalar(
                            "/purchase_units/0/custom_id",
                            "/purchase_units/0/invoice_id",
                            "/purchase_units/0/reference_id")
                    .equals("default")) {
                draft.order(id, PAYPAL_ORDER_RANK);
            }
            draft.payment(resource.scalarAt("/purchase_units/0/payments/captures/0/id"));
        } else if (type.startsWith("PAYMENT.")) {
            draft.payment(Stream.of(
                                    resource.firstScalar(
                                            "/sale_id", "/capture_id", "/supplementary_data/related_ids/capture_id"),
                                    PayPalLinks.paymentId(resource),
                                    bizType(type).equals("refund") ? "" : id)
                            .filter(found -> !found.isEmpty())
                            .findFirst()
                            .orElse(""))
                    .reference(resource.scalarAt("/supplementary_data/related_ids/authorization_id"));
        }
    }

    private static void effect(EventBuilder draft, String type, String id, JsonValue resource) {
        String status = LetterCase.lower(resource.firstScalar("/status", "/state"));
        String ifCompleted = COMPLETED.contains(status) ? id : "";
        draft.movesNoMoneyIf(NOT_EXECUTED.contains(status));
        switch (type) {
            case "PAYMENT.CAPTURE.COMPLETED", "PAYMENT.SALE.COMPLETED" -> draft.effect(EffectKind.PAID, ifCompleted);
            case "PAYMENT.CAPTURE.REFUNDED", "PAYMENT.SALE.REFUNDED", "PAYMENT.REFUND.COMPLETED" ->
                draft.effect(EffectKind.REFUNDED, ifCompleted);
            case "PAYMENT.REFUND.FAILED" -> draft.reversal(EffectKind.REFUND_REVERSED, EffectKind.REFUNDED, id);
            case "PAYMENT.CAPTURE.REVERSED", "PAYMENT.SALE.REVERSED" ->
                draft.effect(EffectKind.CHARGED_BACK, status.equals("reversed") ? id : ifCompleted);
            case "CUSTOMER.DISPUTE.RESOLVED" -> {
                String outcome = resource.scalarAt("/dispute_outcome/outcome_code");
                // RESOLVED_WITH_PAYOUT does not say who was paid, so it is reported like an unknown outcome.
                draft.booksOutcomes().movesNoMoneyIf(BUYER_WON.contains(outcome) || SELLER_WON.contains(outcome));
                if (SELLER_WON.contains(outcome)) {
                    // The dispute does not name its chargeback, and there may be none. "*" matches any earlier one.
                    draft.effect(EffectKind.CHARGEBACK_REVERSED, id)
                            .reverses(EffectKind.CHARGED_BACK, "*")
                            .basis(PaymentFacts.Basis.AFTER_TARGET);
                }
            }
            case "CHECKOUT.ORDER.COMPLETED" -> {
                String capture = "/purchase_units/0/payments/captures/0";
                boolean isPaid = resource.scalarAt(capture + "/status").equals("COMPLETED");
                announcePayment(draft, isPaid ? resource.scalarAt(capture + "/id") : "");
            }
            case "INVOICING.INVOICE.PAID" -> announcePayment(draft, invoicePayment(resource));
            default -> draft.movesNoMoneyIf(NOTICES.matcher(type).matches());
        }
    }

    /** The payment is booked from its capture or sale. */
    private static void announcePayment(EventBuilder draft, String payment) {
        draft.movesNoMoneyIf(true);
        if (!payment.isEmpty()) {
            draft.payment(payment).announces(Announcement.Direction.IN, payment);
        }
    }

    /** The invoice's last payment. Empty if it is pending, or was made outside PayPal and only recorded. */
    private static String invoicePayment(JsonValue resource) {
        JsonValue invoice = resource.members().getOrDefault("invoice", resource);
        boolean isPaid = invoice.firstScalar("/payments/transactions/-/type", "/payments/-/type")
                        .matches("PAYPAL|")
                && !invoice.scalarAt("/status").matches("PAYMENT_PENDING|MARKED_AS_PAID");
        return isPaid ? invoice.firstScalar("/payments/transactions/-/payment_id", "/payments/-/transaction_id") : "";
    }

    private static String bizType(String type) {
        if (type.startsWith("PAYMENT.PAYOUTS")) {
            return "payout";
        }
        if (type.startsWith("PAYMENT.") && type.contains(".REFUND")) {
            return "refund";
        }
        // CHECKOUT.PAYMENT-APPROVAL.REVERSED is no dispute: it cancels an order that was never captured.
        if (type.startsWith("CUSTOMER.DISPUTE.") || (type.startsWith("PAYMENT.") && type.endsWith(".REVERSED"))) {
            return "dispute";
        }
        return type.startsWith("PAYMENT.") || type.startsWith("CHECKOUT.") ? "payment" : "notice";
    }

    static String sample(SampleEvent event, Instant at) {
        String type = event.typeOr("PAYMENT.CAPTURE.COMPLETED");
        String currency = event.currencyOr("USD");
        return TestRequests.fillJson(
                """
                {"id":%s,"event_version":"1.0","create_time":"%s","resource_type":"capture","resource_version":"2.0",\
                "event_type":%s,"summary":"tallygate","resource":{"id":%s,"amount":{"currency_code":%s,"value":%s},\
                "custom_id":%s,"status":"COMPLETED","breakdown":{},"items":[]},"links":[]}\
                """,
                event.eventId(),
                at,
                type,
                event.transactionId(),
                currency,
                AMOUNTS.text(event.amountMinor().orElse(0), currency),
                event.orderId());
    }
}
