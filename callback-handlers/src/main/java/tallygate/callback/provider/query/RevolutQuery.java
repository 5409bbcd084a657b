package tallygate.callback.provider.query;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;

/** Completes Revolut's ORDER_COMPLETED webhook, which has no amount and looks the same for payments and refunds. */
final class RevolutQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final Map<String, EffectKind> EFFECTS =
            Map.of("payment", EffectKind.PAID, "payment_request", EffectKind.PAID, "refund", EffectKind.REFUNDED);

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "revolut",
            List.of(QueryDefinition.secret("api-key", "the Merchant API secret key, used to query completed orders")),
            keys -> {
                Api api = keys.api("https://merchant.revolut.com", "https://sandbox-merchant.revolut.com");
                return keys.has("api-key")
                        ? Queries.of(new RevolutQuery(api.withBearer(keys.text("api-key"))))
                        : Queries.NONE;
            });

    private final Api api;

    RevolutQuery(Api api) {
        this.api = api;
    }

    @Override
    public boolean completes(PaymentEvent signed) {
        return signed.eventType().equals("ORDER_COMPLETED")
                && !signed.providerTxnId().isEmpty();
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        // An event stored before api-key was set may be a refund under a "paid" key, so it must not get an amount.
        if (subject.claimed().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.only-webhook", "Revolut"));
        }
        PaymentEvent webhook = subject.claimed().getFirst();
        return ApiResult.queryState(
                api.get("/api/orders/" + Api.encoded(webhook.providerTxnId()))
                        .with("Revolut-Api-Version", "2024-09-01"),
                tools,
                response -> read(response, webhook));
    }

    private static Found read(ApiResult.Response response, PaymentEvent webhook) throws UnreadableException {
        JsonValue order = response.json();
        String id = webhook.providerTxnId();
        // The signed webhook proves that the order exists, so even a 404 is retried.
        if (!response.isSuccess()
                || !order.scalarAt("/id").equals(id)
                || !order.scalarAt("/state").equals("completed")) {
            return response.without("Revolut", "completed order");
        }
        String type = order.scalarAt("/type");
        boolean isRefund = type.equals("refund");
        // Id and digest equal the webhook's, so that it stays a duplicate of an event stored without api-key.
        // Field "0" mirrors the first entry of "digest:" in revolut.yaml, which these webhooks lack.
        EventBuilder draft = new EventBuilder(webhook.eventId())
                .customer(order.scalarAt("/customer/id"), order.scalarAt("/customer/email"))
                .type(webhook.eventType())
                .order(webhook.bizId())
                .transaction(id)
                .digestField("0", "")
                .freezeDigest()
                .bizType(type.startsWith("chargeback") ? "dispute" : isRefund ? "refund" : "payment")
                .status("completed")
                .amount(order.scalarAt("/amount"), AMOUNTS, order.scalarAt("/currency"))
                .payment(order.scalarAt("/related_order_id"))
                .inheritsOrder(isRefund);
        Optional.ofNullable(EFFECTS.get(type)).ifPresent(kind -> draft.effect(kind, id));
        return new Found.Known(
                isRefund ? PaymentStatus.PAID_THEN_REFUNDED : PaymentStatus.PAID,
                List.of(draft.build(response.body())));
    }
}
