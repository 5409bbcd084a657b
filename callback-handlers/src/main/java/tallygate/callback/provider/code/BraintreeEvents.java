package tallygate.callback.provider.code;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.XmlElement;
import tallygate.signature.HashAlgorithm;

/** Parses Braintree's notifications. They have no id, so kind, subject and timestamp identify them. */
final class BraintreeEvents {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);

    private static final Set<String> DEBITED =
            Set.of("dispute_opened", "dispute_lost", "dispute_accepted", "dispute_auto_accepted", "dispute_expired");

    private static final Set<String> UNPAID = Set.of(
            "processor_declined",
            "gateway_rejected",
            "failed",
            "voided",
            "settlement_declined",
            "authorization_expired");

    /** A local payment is booked when it is funded. */
    private static final Pattern NOTICES =
            Pattern.compile("(subscription|sub_merchant_account|partner_merchant|connected_merchant"
                    + "|disbursement|granted|grantor|recipient_updated|payment_method|oauth|account_updater).*"
                    + "|transaction_(disbursed|reviewed|retried)|local_payment_(completed|expired)");

    private BraintreeEvents() {}

    static PaymentEvent read(XmlElement notification, byte[] content) {
        String kind = notification.textAt("kind");
        String timestamp = notification.textAt("timestamp");
        Optional<XmlElement> subject = firstIn(notification, "subject");
        String id = subject.map(s -> s.textAt("id")).orElse("");
        XmlElement body = subject.orElse(notification);
        XmlElement transaction = transaction(body);
        String eventId = kind.isEmpty() || timestamp.isEmpty() ? "" : kind + ":" + id + ":" + timestamp;
        EventBuilder draft = new EventBuilder(EventIds.orDigest(eventId, content))
                .customer(
                        textOr(transaction, "customer/id", "transaction/customer/id"),
                        textOr(transaction, "customer/email", "transaction/customer/email"))
                .type(kind)
                .bizType(bizType(kind, body))
                .order(textOr(transaction, "order-id", "transaction/order-id"))
                .transaction(id)
                .status(body.textAt("status"))
                .amount(transaction.textAt("amount"), AMOUNTS, transaction.textAt("currency-iso-code"))
                .occurredAt(Moments.iso(timestamp));
        draft.freezeDigest();
        if (id.isEmpty() && !eventId.isEmpty()) {
            // Without a subject id, two notifications of the same second would share an event id.
            draft.replaceId(kind + ":" + HashAlgorithm.SHA256.hex(content));
        }
        switch (kind) {
            case "check" -> draft.hold(VerificationResult.Genuine.PROBE);
            case "transaction_settled", "subscription_charged_successfully" -> settled(draft, transaction);
            case "local_payment_funded" ->
                body.child("transaction")
                        .ifPresent(funded -> settled(
                                draft.transaction(funded.textAt("id"))
                                        .amount(funded.textAt("amount"), AMOUNTS, funded.textAt("currency-iso-code")),
                                funded));
            case "transaction_settlement_declined", "refund_failed" ->
                declined(draft, transaction, kind.equals("refund_failed") || isCredit(transaction));
            default -> {
                if (kind.startsWith("dispute_")) {
                    dispute(draft, kind, body);
                } else {
                    draft.movesNoMoneyIf(NOTICES.matcher(kind).matches());
                }
            }
        }
        return draft.build(content);
    }

    private static boolean isCredit(XmlElement transaction) {
        return transaction.textAt("type").equals("credit");
    }

    private static void settled(EventBuilder draft, XmlElement transaction) {
        // A subscription lists its newest transaction first, even if that one failed.
        if (UNPAID.contains(transaction.textAt("status"))) {
            draft.movesNoMoneyIf(true);
            return;
        }
        String id = transaction.textAt("id");
        if (isCredit(transaction)) {
            draft.bizType("refund")
                    .payment(transaction.textAt("refunded-transaction-id"))
                    .effect(EffectKind.REFUNDED, id);
        } else {
            draft.bizType("payment").effect(EffectKind.PAID, id);
        }
    }

    /** A bank debit can be returned after it has settled. */
    private static void declined(EventBuilder draft, XmlElement transaction, boolean isRefund) {
        String id = transaction.textAt("id");
        if (isRefund) {
            draft.bizType("refund")
                    .payment(transaction.textAt("refunded-transaction-id"))
                    .reversal(EffectKind.REFUND_REVERSED, EffectKind.REFUNDED, id);
        } else {
            draft.payment(id).reversal(EffectKind.PAYMENT_REVERSED, EffectKind.PAID, id);
        }
    }

    /** A retrieval only asks for information and moves no money. */
    private static void dispute(EventBuilder draft, String kind, XmlElement dispute) {
        String id = dispute.textAt("id");
        boolean isWon = kind.equals("dispute_won");
        String won = dispute.textAt("amount-won");
        draft.payment(dispute.textAt("transaction/id"))
                .amount(
                        isWon && !won.matches("[0.]*") ? won : textOr(dispute, "amount-disputed", "amount"),
                        AMOUNTS,
                        dispute.textAt("currency-iso-code"));
        draft.booksOutcomes().movesNoMoneyIf(kind.equals("dispute_disputed") || kind.equals("dispute_under_review"));
        if (dispute.textAt("kind").equalsIgnoreCase("retrieval")) {
            draft.movesNoMoneyIf(true);
            return;
        }
        if (isWon) {
            draft.reversal(EffectKind.CHARGEBACK_REVERSED, EffectKind.CHARGED_BACK, id);
        } else if (DEBITED.contains(kind)) {
            draft.effect(EffectKind.CHARGED_BACK, id);
            if (!kind.equals("dispute_opened")) {
                draft.restates(Moments.iso(dispute.textAt("created-at")));
            }
        }
    }

    private static String bizType(String kind, XmlElement subject) {
        if (kind.startsWith("dispute_")) {
            return "dispute";
        }
        return subject.name().equals("transaction") ? "payment" : "notice";
    }

    /** The subject if it is a transaction, otherwise its newest transaction. */
    private static XmlElement transaction(XmlElement subject) {
        return subject.name().equals("subscription")
                ? firstIn(subject, "transactions").orElse(subject)
                : subject;
    }

    private static Optional<XmlElement> firstIn(XmlElement parent, String wrapper) {
        return parent.child(wrapper)
                .flatMap(element -> element.children().stream().findFirst());
    }

    private static String textOr(XmlElement element, String path, String fallbackPath) {
        return element.textAt(element.textAt(path).isEmpty() ? fallbackPath : path);
    }

    /** The timestamp is part of the event id, so it must be stable across deliveries. */
    static String sample(SampleEvent event, Instant at) {
        String kind = event.typeOr("transaction_settled");
        String currency = event.currencyOr("USD");
        return "<notification><timestamp type=\"datetime\">" + at.truncatedTo(ChronoUnit.DAYS) + "</timestamp><kind>"
                + kind + "</kind><subject><transaction><id>" + event.transactionId()
                + "</id><status>settled</status><amount>"
                + AMOUNTS.text(event.amountMinor().orElse(0), currency) + "</amount><currency-iso-code>" + currency
                + "</currency-iso-code><order-id>" + event.orderId()
                + "</order-id></transaction></subject></notification>\n";
    }
}
