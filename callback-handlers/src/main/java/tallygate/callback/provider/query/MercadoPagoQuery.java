package tallygate.callback.provider.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventDraft;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/** Completes Mercado Pago's webhooks, which carry only an id, with the payment, its refunds and its chargeback. */
record MercadoPagoQuery(Api api, String accessToken, Optional<String> collectorId) implements StateQuery {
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
                                api, keys.text("access-token"), keys.options().merchantId()))
                        : Queries.NONE;
            });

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
        return Set.of("payment.pending", "payment.in_process", "payment.authorized");
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        String id = subject.transactionId();
        if (id.isEmpty()) {
            return new Found.NotAskable("Mercado Pago is queried for payments by their id");
        }
        return subject.claimed().stream().anyMatch(MercadoPagoQuery::isChargeback)
                ? queryChargeback(id, tools)
                : queryPayment(id, tools);
    }

    private OutboundRequest get(String resource, String id) {
        return OutboundRequest.get(api.at(resource + Api.encoded(id))).with("Authorization", "Bearer " + accessToken);
    }

    private Found queryPayment(String id, QueryTools tools) throws InterruptedException {
        return ApiResult.state(get("/v1/payments/", id), tools, response -> payment(response, id));
    }

    /** The payment's status says whether the money was taken. A chargeback that it does not account for is reported. */
    private Found queryChargeback(String id, QueryTools tools) throws InterruptedException {
        Found found = ApiResult.state(get("/v1/chargebacks/", id), tools, response -> chargeback(response, id));
        if (!(found instanceof Found.Known known)
                || known.events().getFirst().facts().paymentId().isEmpty()) {
            return found;
        }
        PaymentEvent chargeback = known.events().getFirst();
        Found payment = queryPayment(chargeback.facts().paymentId(), tools);
        if (!(payment instanceof Found.Known(Standing standing, List<PaymentEvent> events))) {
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
        if (!response.isFound()) {
            return failure(response, "chargeback");
        }
        PaymentEvent event = new EventDraft("chargeback:" + id)
                .type("chargeback")
                .bizType("dispute")
                .transaction(id)
                .payment(chargeback.firstScalar( "/payment_id", "/payments/0"))
                .amount(
                        chargeback.scalarAt("/amount"),
                        AMOUNTS,
                        chargeback.firstScalar( "/currency_id", "/currency"))
                .occurredAt(Moments.iso(chargeback.scalarAt("/date_created")))
                .build(response.body());
        return new Found.Known(Standing.PAID_THEN_REFUNDED, List.of(event));
    }

    private static Found failure(ApiResult.Response response, String object) throws UnreadableException {
        // An unknown path gives "resource not found".
        return response.isMissing() && response.json().scalarAt("/error").equals("not_found")
                ? new Found.NoSuch("Mercado Pago has no such " + object)
                : Found.Failed.later("Mercado Pago returned HTTP " + response.status() + " without the " + object);
    }

    private Found payment(ApiResult.Response response, String id) throws UnreadableException {
        JsonValue payment = response.json();
        if (!response.isFound() || !payment.scalarAt("/id").equals(id)) {
            return failure(response, "payment");
        }
        String collector = payment.firstScalar( "/collector_id", "/collector/id");
        if (!collector.isEmpty() && !collectorId.orElse(collector).equals(collector)) {
            return new Found.NoSuch("the payment was made to another merchant");
        }
        String status = payment.scalarAt("/status");
        boolean wasPaid = status.equals(APPROVED) || AFTER_APPROVAL.contains(status);
        List<EventDraft> drafts = new ArrayList<>();
        // Every later state includes the payment, in case its own notification was missed.
        drafts.add(draft(payment, "payment", id, wasPaid ? APPROVED : status)
                .amount(payment.scalarAt("/transaction_amount"), AMOUNTS, currency(payment))
                .effectIf(wasPaid, EffectKind.PAID, id)
                .occurredAt(Moments.iso(payment.firstScalar( "/date_approved", "/date_created"))));
        long left = minor(payment, payment.scalarAt("/transaction_amount"));
        for (JsonValue refund : payment.member("refunds").elements()) {
            drafts.add(refund(payment, refund));
            left -= isApproved(refund) ? minor(payment, refund.scalarAt("/amount")) : 0;
        }
        if (status.equals("charged_back")) {
            drafts.add(dispute(payment, "charged_back", left).effect(EffectKind.CHARGED_BACK, id));
            if (payment.scalarAt("/status_detail").equals("reimbursed")) {
                drafts.add(dispute(payment, "reimbursed", left)
                        .reversal(EffectKind.CHARGEBACK_REVERSED, EffectKind.CHARGED_BACK, id));
            }
        } else if (status.equals("refunded") && left > 0) {
            // The listed refunds do not add up to the payment, so the rest is reported.
            drafts.add(draft(payment, "payment", id, status)
                    .bizType("refund")
                    .amount(AMOUNTS.text(left, currency(payment)), AMOUNTS, currency(payment)));
        }
        Standing standing = wasPaid
                ? drafts.size() == 1 ? Standing.PAID : Standing.PAID_THEN_REFUNDED
                : ENDED.contains(status) ? Standing.ENDED_UNPAID : Standing.IN_PROGRESS;
        return new Found.Known(
                standing,
                drafts.stream().map(draft -> draft.build(response.body())).toList());
    }

    private static boolean isApproved(JsonValue refund) {
        return refund.scalarAt("/status").equals(APPROVED);
    }

    private static EventDraft refund(JsonValue payment, JsonValue refund) {
        String id = refund.scalarAt("/id");
        String status = refund.scalarAt("/status");
        return draft(payment, "refund", id, status)
                .bizType("refund")
                .amount(refund.scalarAt("/amount"), AMOUNTS, currency(payment))
                .effectIf(isApproved(refund), EffectKind.REFUNDED, id)
                .movesNoMoneyIf(status.equals("in_process") || ENDED.contains(status))
                .occurredAt(Moments.iso(refund.scalarAt("/date_created")));
    }

    private static EventDraft dispute(JsonValue payment, String status, long amountMinor) {
        return draft(payment, "chargeback", payment.scalarAt("/id"), status)
                .bizType("dispute")
                .amount(AMOUNTS.text(amountMinor, currency(payment)), AMOUNTS, currency(payment))
                .occurredAt(Moments.iso(payment.scalarAt("/date_last_updated")));
    }

    private static EventDraft draft(JsonValue payment, String object, String id, String status) {
        return new EventDraft(object + ":" + id + ":" + status)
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

    /** Omits the access token. */
    @Override
    public String toString() {
        return "MercadoPagoQuery[" + api.base() + "]";
    }
}
