package tallygate.callback.provider.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/** Completes Mercado Pago's webhooks, which carry only an id, with the payment, its refunds and its chargeback. */
final class MercadoPagoQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final String APPROVED = "approved";
    private static final Set<String> AFTER_APPROVAL = Set.of("refunded", "charged_back", "in_mediation");
    private static final Set<String> ENDED = Set.of("rejected", "cancelled", "canceled");

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "mercadopago",
            List.of(QueryDefinition.secret("access-token", "the application's access token, used to query payments")),
            keys -> {
                Api api = keys.api("https://api.mercadopago.com");
                return keys.has("access-token")
                        ? Queries.of(new MercadoPagoQuery(
                                api.withBearer(keys.text("access-token")),
                                keys.options().merchantIds()))
                        : Queries.NONE;
            });

    private final Api api;
    private final List<String> collectorIds;

    MercadoPagoQuery(Api api, List<String> collectorIds) {
        this.api = api;
        this.collectorIds = collectorIds;
    }

    @Override
    public boolean completes(PaymentEvent signed) {
        return !signed.providerTxnId().isEmpty()
                && (signed.eventType().matches("payment(\\..*)?") || isChargeback(signed));
    }

    private static boolean isChargeback(PaymentEvent event) {
        return event.bizType().equals("dispute");
    }

    @Override
    public Set<String> openTypes() {
        return Set.of(
                "payment.pending", "payment.in_process", "payment.authorized", "refund.pending", "refund.in_process");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        String id = subject.transactionId();
        if (id.isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.by-id", "Mercado Pago"));
        }
        return subject.claimed().stream().anyMatch(MercadoPagoQuery::isChargeback)
                ? queryChargeback(id, tools)
                : queryPayment(id, tools);
    }

    private Found queryPayment(String id, QueryTools tools) throws InterruptedException {
        return ApiResult.queryState(
                api.get("/v1/payments/" + Api.encoded(id)), tools, response -> payment(response, id));
    }

    /**
     * Only the payment's status says whether the money was taken, so the payment is queried too. If it shows no
     * chargeback of this amount, the chargeback is added without an effect, which reports it to an operator.
     */
    private Found queryChargeback(String id, QueryTools tools) throws InterruptedException {
        Found found = ApiResult.queryState(
                api.get("/v1/chargebacks/" + Api.encoded(id)), tools, response -> chargeback(response, id));
        if (!(found instanceof Found.Known known)
                || known.events().getFirst().facts().paymentId().isEmpty()) {
            return found;
        }
        PaymentEvent chargeback = known.events().getFirst();
        Found payment = queryPayment(chargeback.facts().paymentId(), tools);
        if (!(payment instanceof Found.Known(PaymentStatus standing, List<PaymentEvent> events))) {
            return payment instanceof Found.Failed ? payment : found;
        }
        boolean isBooked = events.stream()
                .anyMatch(event -> isChargeback(event) && event.amountMinor().equals(chargeback.amountMinor()));
        return isBooked
                ? payment
                : new Found.Known(
                        standing,
                        Stream.concat(events.stream(), Stream.of(chargeback)).toList());
    }

    private static Found chargeback(ApiResult.Response response, String id) throws UnreadableException {
        JsonValue chargeback = response.json();
        if (!response.isSuccess()) {
            return failure(response, "chargeback");
        }
        PaymentEvent event = new EventBuilder("chargeback:" + id)
                .type("chargeback")
                .bizType("dispute")
                .transaction(id)
                .payment(chargeback.firstScalar("/payment_id", "/payments/0"))
                .amount(chargeback.scalarAt("/amount"), AMOUNTS, chargeback.firstScalar("/currency_id", "/currency"))
                .occurredAt(Moments.iso(chargeback.scalarAt("/date_created")))
                .build(response.body());
        return new Found.Known(PaymentStatus.PAID_THEN_REFUNDED, List.of(event));
    }

    private static Found failure(ApiResult.Response response, String object) throws UnreadableException {
        // "not_found" is about the object. A wrong URL gives "resource not found" instead.
        return response.isMissing() && response.json().scalarAt("/error").equals("not_found")
                ? new Found.NoSuch(Sentence.of("outcome.query.mercado-none", object))
                : response.without("Mercado Pago", object);
    }

    private Found payment(ApiResult.Response response, String id) throws UnreadableException {
        JsonValue payment = response.json();
        if (!response.isSuccess() || !payment.scalarAt("/id").equals(id)) {
            return failure(response, "payment");
        }
        String collector = payment.firstScalar("/collector_id", "/collector/id");
        if (!collector.isEmpty() && !collectorIds.isEmpty() && !collectorIds.contains(collector)) {
            return new Found.NoSuch(Sentence.of("outcome.query.other-merchant"));
        }
        String status = payment.scalarAt("/status");
        boolean wasPaid = status.equals(APPROVED) || AFTER_APPROVAL.contains(status);
        List<EventBuilder> drafts = new ArrayList<>();
        // Every later state includes the payment, in case its own notification was missed.
        drafts.add(draft(payment, "payment", id, wasPaid ? APPROVED : status)
                .amount(payment.scalarAt("/transaction_amount"), AMOUNTS, currency(payment))
                .freezeDigest()
                .amount(total(payment), AMOUNTS, currency(payment))
                .effectIf(wasPaid, EffectKind.PAID, id)
                .movesNoMoneyIf(!wasPaid)
                .occurredAt(Moments.iso(payment.firstScalar("/date_approved", "/date_created"))));
        drafts.addAll(refundsAndChargebacks(payment, id, status));
        PaymentStatus standing = wasPaid
                ? drafts.size() == 1 ? PaymentStatus.PAID : PaymentStatus.PAID_THEN_REFUNDED
                : ENDED.contains(status) ? PaymentStatus.ENDED_UNPAID : PaymentStatus.IN_PROGRESS;
        return new Found.Known(
                standing,
                drafts.stream().map(draft -> draft.build(response.body())).toList());
    }

    private static List<EventBuilder> refundsAndChargebacks(JsonValue payment, String id, String status) {
        List<EventBuilder> drafts = new ArrayList<>();
        long unrefunded = minor(payment, total(payment));
        for (JsonValue refund : payment.member("refunds").elements()) {
            drafts.add(refund(payment, refund));
            unrefunded -= isApproved(refund) ? minor(payment, refund.scalarAt("/amount")) : 0;
        }
        if (status.equals("charged_back")) {
            drafts.add(dispute(payment, "charged_back", unrefunded).effect(EffectKind.CHARGED_BACK, id));
            String outcome = payment.scalarAt("/status_detail");
            if (outcome.equals("reimbursed")) {
                drafts.add(decision(payment, outcome, unrefunded)
                        .reversal(EffectKind.CHARGEBACK_REVERSED, EffectKind.CHARGED_BACK, id));
            } else if (outcome.equals("settled")) {
                drafts.add(decision(payment, outcome, unrefunded).effect(EffectKind.CHARGED_BACK, id));
            }
        } else if (status.equals("refunded") && unrefunded > 0) {
            // The listed refunds do not add up to the payment, so the rest is reported.
            drafts.add(draft(payment, "payment", id, status)
                    .bizType("refund")
                    .mayMoveMoneyIf(true)
                    .amount(AMOUNTS.text(unrefunded, currency(payment)), AMOUNTS, currency(payment)));
        }
        return drafts;
    }

    /**
     * Checkout Pro charges shipping beside the items. {@code total_paid_amount} would add the buyer's instalment
     * interest.
     */
    private static String total(JsonValue payment) {
        String items = payment.scalarAt("/transaction_amount");
        long shipping = minor(payment, payment.scalarAt("/shipping_amount"));
        return AMOUNTS.minor(items, currency(payment)).stream()
                .filter(_ -> shipping > 0)
                .mapToObj(minor -> AMOUNTS.text(minor + shipping, currency(payment)))
                .findFirst()
                .orElse(items);
    }

    private static boolean isApproved(JsonValue refund) {
        return refund.scalarAt("/status").equals(APPROVED);
    }

    private static EventBuilder refund(JsonValue payment, JsonValue refund) {
        String id = refund.scalarAt("/id");
        String status = refund.scalarAt("/status");
        return draft(payment, "refund", id, status)
                .bizType("refund")
                .amount(refund.scalarAt("/amount"), AMOUNTS, currency(payment))
                .effectIf(isApproved(refund), EffectKind.REFUNDED, id)
                .movesNoMoneyIf(status.matches("in_process|pending") || ENDED.contains(status))
                .occurredAt(Moments.iso(refund.scalarAt("/date_created")));
    }

    /** A dispute may be decided in the same way again, so the time is part of the id. */
    private static EventBuilder decision(JsonValue payment, String outcome, long amountMinor) {
        return dispute(payment, outcome, amountMinor)
                .replaceId(String.join(
                        ":", "chargeback", payment.scalarAt("/id"), outcome, payment.scalarAt("/date_last_updated")));
    }

    private static EventBuilder dispute(JsonValue payment, String status, long amountMinor) {
        return draft(payment, "chargeback", payment.scalarAt("/id"), status)
                .bizType("dispute")
                .amount(AMOUNTS.text(amountMinor, currency(payment)), AMOUNTS, currency(payment))
                .occurredAt(Moments.iso(payment.scalarAt("/date_last_updated")));
    }

    private static EventBuilder draft(JsonValue payment, String object, String id, String status) {
        return new EventBuilder(object + ":" + id + ":" + status)
                .customer(payment.scalarAt("/payer/id"), payment.scalarAt("/payer/email"))
                .type(object + "." + status)
                .transaction(id)
                .status(status)
                .payment(payment.scalarAt("/id"))
                .firstOrder(payment.scalarAt("/external_reference"), payment.scalarAt("/metadata/order_id"))
                .test(payment.scalarAt("/live_mode").equals("false"));
    }

    private static String currency(JsonValue payment) {
        return payment.scalarAt("/currency_id");
    }

    private static long minor(JsonValue payment, String amount) {
        return AMOUNTS.minor(amount, currency(payment)).orElse(0);
    }
}
