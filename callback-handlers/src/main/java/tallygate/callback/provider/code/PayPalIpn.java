package tallygate.callback.provider.code;

import java.nio.charset.Charset;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;

/** PayPal IPN is unsigned and is validated by posting the body back unchanged. The response is an empty 200. */
record PayPalIpn(EndpointOptions options) implements Scheme {
    private static final Responses RESPONSES = Responses.statusOnly();
    private static final Charset DEFAULT_CHARSET = Charset.forName("windows-1252");
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss MMM d, uuuu", Locale.ENGLISH);
    private static final int ZONE_LETTERS = 3;

    /**
     * An authorisation or order is {@code Completed} once it is captured. The capture has its own notification, which
     * is booked.
     */
    private static final Set<String> NOT_PAYMENTS = Set.of("auth", "order");

    static final ProviderDefinition DEFINITION =
            Definition.unsigned("paypal-ipn", "PayPal IPN", RESPONSES, PayPalIpn::new);

    @Override
    public VerificationResult verify(RawRequest request, Optional<Instant> at)
            throws VerificationException, UnreadableException {
        FormFields fields = Forms.requireUnique(FormFields.decodeBy(request.body(), "charset", DEFAULT_CHARSET));
        Require.identity("receiver_id", options.merchantIds(), fields.text("receiver_id"));
        byte[] content = Forms.encode(fields.toMap());
        PaymentEvent claimed = claim(fields, content);
        // PayPal validates one body, not a transaction, so only identical notifications can share an inquiry.
        String hint = claimed.providerTxnId() + ":" + HashAlgorithm.SHA256.hex(request.body());
        return new VerificationResult.NeedsConfirmation(hint, List.of(claimed), RESPONSES.success());
    }

    /**
     * The unconfirmed event. A transaction is reported as Pending and later as Completed, so the event id includes the
     * status.
     */
    static PaymentEvent claim(FormFields fields, byte[] content) {
        String transaction = fields.text("txn_id");
        String status = fields.text("payment_status");
        boolean isRefund = status.equals("Refunded");
        String invoice = fields.text("invoice");
        EventBuilder draft = new EventBuilder(
                        EventIds.orDigest(transaction.isEmpty() ? "" : transaction + ":" + status, content))
                .type(fields.text("txn_type"))
                .bizType(isRefund ? "refund" : "payment")
                .order(invoice.isEmpty() ? fields.text("custom") : invoice)
                .transaction(transaction)
                .status(status)
                .amount(fields.text("mc_gross"), AMOUNTS, fields.text("mc_currency"))
                .digestField("receiver_email", fields.text("receiver_email"))
                .digestField("parent_txn_id", fields.text("parent_txn_id"))
                .occurredAt(time(fields.text("payment_date")));
        // The payer of a mass payment is the merchant.
        if (!fields.text("txn_type").equals("masspay")) {
            draft.customer(fields.text("payer_id"), fields.text("payer_email"));
        }
        boolean isAdjustment = fields.text("txn_type").equals("adjustment")
                && !fields.text("parent_txn_id").isEmpty();
        draft.freezeDigest()
                .firstOrder(invoice, fields.text("custom"), fields.text("rp_invoice_id"))
                .payment(
                        status.equals("Completed") && !isAdjustment
                                ? transaction
                                : fields.firstText("parent_txn_id", "txn_id"))
                .test(fields.text("test_ipn").equals("1"));
        switch (status) {
            case "Completed" -> {
                if (isAdjustment) {
                    adjustment(draft, transaction, fields.text("mc_gross").startsWith("-"));
                } else if (!NOT_PAYMENTS.contains(fields.text("transaction_entity"))) {
                    draft.effect(EffectKind.PAID, transaction);
                } else {
                    draft.movesNoMoneyIf(true);
                }
            }
            case "Refunded" -> draft.effect(EffectKind.REFUNDED, transaction);
            case "Reversed" -> draft.bizType("dispute").effect(EffectKind.CHARGED_BACK, transaction);
            case "Canceled_Reversal" -> draft.bizType("dispute").effect(EffectKind.CHARGEBACK_REVERSED, transaction);
            // Sign-ups, profiles and new cases have no status; the money of a case follows as a reversal.
            case "", "Created", "Pending", "In-Progress", "Denied", "Expired", "Failed", "Voided", "Processed" ->
                draft.movesNoMoneyIf(
                        !status.isEmpty() || !fields.text("txn_type").equals("adjustment"));
            default -> {}
        }
        return draft.build(content);
    }

    /** The settlement of a dispute. Its sign tells who won. */
    private static void adjustment(EventBuilder draft, String transaction, boolean isDebit) {
        draft.bizType("dispute");
        if (isDebit) {
            draft.effect(EffectKind.CHARGED_BACK, transaction);
        } else {
            draft.effect(EffectKind.CHARGEBACK_REVERSED, transaction).formerEffectKey("paid:" + transaction);
        }
    }

    /** Parses {@code 20:12:59 Jan 13, 2009 PST}. PayPal always uses Pacific time. */
    private static Optional<Instant> time(String text) {
        int zone = text.length() - ZONE_LETTERS;
        if (zone <= 0) {
            return Optional.empty();
        }
        ZoneOffset offset = ZoneOffset.ofHours(text.endsWith("PDT") ? -7 : -8);
        return Times.local(text.substring(0, zone).strip(), TIME, offset);
    }
}
