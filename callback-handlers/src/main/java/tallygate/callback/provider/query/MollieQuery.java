package tallygate.callback.provider.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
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

/**
 * Queries Mollie for payments and orders (docs.mollie.com/reference/get-payment). A refunded payment stays
 * {@code paid}, so its refunds and chargebacks are fetched with it and become separate events.
 */
final class MollieQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final Set<String> ENDED = Set.of("canceled", "expired", "failed");
    /** The rank of {@code orderId}, after {@code metadata.order_id} and an order's {@code orderNumber}. */
    private static final int MOLLIE_ORDER_RANK = 3;

    private static final Pattern NO_SUCH_ID = Pattern.compile("^No \\w+ exists with |^The resource does not exist");

    static final QueryDefinition DEFINITION = definition("mollie-legacy");
    static final QueryDefinition DEFINITION_SIGNED = definition("mollie");

    private final Api api;

    MollieQuery(Api api) {
        this.api = api;
    }

    private static QueryDefinition definition(String provider) {
        return new QueryDefinition(
                provider,
                List.of(QueryDefinition.secret(
                        "api-key", "an API key of the profile (live_… or test_…), used to query payments")),
                keys -> {
                    Api api = keys.api("https://api.mollie.com");
                    return keys.has("api-key")
                            ? Queries.of(new MollieQuery(api.withBearer(keys.text("api-key"))))
                            : Queries.NONE;
                });
    }

    @Override
    public Set<String> openTypes() {
        return Set.of(
                "payment.open",
                "payment.pending",
                "payment.authorized",
                "refund.queued",
                "refund.pending",
                "refund.processing");
    }

    @Override
    public String objectInWebhook() {
        return "/_embedded/entity";
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        String id = subject.transactionId();
        if (id.matches("ord_[A-Za-z0-9.]{1,60}")) {
            return queryOrder(id, tools);
        }
        if (!id.matches("tr_[A-Za-z0-9]{1,60}")) {
            return new Found.NotAskable(Sentence.of("outcome.query.mollie-id"));
        }
        Found found = queryPayment(id, Optional.empty(), tools);
        if (found instanceof Found.Known known
                && known.events().getFirst().facts().orderRank() == MOLLIE_ORDER_RANK) {
            // A payment of the Orders API names only Mollie's order. The shop's number is in that order.
            String orderId = known.events().getFirst().bizId();
            Found order = ApiResult.queryState(
                    api.get("/v2/orders/" + Api.encoded(orderId)), tools, response -> order(response, orderId));
            return switch (order) {
                case Found.Known(var _, var events) -> queryPayment(id, Optional.of(events.getFirst()), tools);
                case Found.Failed _ -> order;
                case Found.NoSuch _, Found.NotAskable _ -> found;
            };
        }
        return found;
    }

    private Found queryPayment(String id, Optional<PaymentEvent> order, QueryTools tools) throws InterruptedException {
        return ApiResult.queryState(
                api.get("/v2/payments/" + Api.encoded(id) + "?embed=refunds,chargebacks"),
                tools,
                response -> read(response, id, order));
    }

    /** The order's state is one event. Money moves in its payments, which are queried one by one for their refunds. */
    private Found queryOrder(String id, QueryTools tools) throws InterruptedException {
        Found found = ApiResult.queryState(
                api.get("/v2/orders/" + Api.encoded(id) + "?embed=payments"), tools, response -> order(response, id));
        if (!(found instanceof Found.Known known)) {
            return found;
        }
        PaymentEvent order = known.events().getFirst();
        List<PaymentEvent> events = new ArrayList<>(known.events());
        for (String paymentId : order.facts().references()) {
            Found payment = queryPayment(paymentId, Optional.of(order), tools);
            if (!(payment instanceof Found.Known paid)) {
                return payment instanceof Found.Failed
                        ? payment
                        : Found.Failed.later(Sentence.of("outcome.query.mollie-later"));
            }
            events.addAll(paid.events());
        }
        return new Found.Known(known.standing(), events);
    }

    private Found order(ApiResult.Response response, String id) throws UnreadableException {
        if (response.isMissing()) {
            return missing(response, "order");
        }
        JsonValue order = response.json();
        if (!response.isSuccess() || !order.scalarAt("/id").equals(id)) {
            return response.without("Mollie", "order");
        }
        String status = order.scalarAt("/status");
        EventBuilder draft = draft(order, id + ":" + status, "order." + status)
                .firstOrder(order.scalarAt("/metadata/order_id"), order.scalarAt("/orderNumber"))
                .transaction(id)
                .status(status)
                .movesNoMoneyIf(true);
        amount(draft, order, "/amount");
        embedded(order, "payments").stream()
                .filter(payment -> payment.scalarAt("/status").equals("paid"))
                .forEach(payment -> draft.reference(payment.scalarAt("/id")));
        return new Found.Known(standing(order), List.of(draft.build(response.body())));
    }

    private Found read(ApiResult.Response response, String id, Optional<PaymentEvent> order)
            throws UnreadableException {
        if (response.isMissing()) {
            return missing(response, "payment");
        }
        JsonValue payment = response.json();
        if (!response.isSuccess() || !payment.scalarAt("/id").equals(id)) {
            return response.without("Mollie", "payment");
        }
        List<EventBuilder> drafts = new ArrayList<>(List.of(payment(payment)));
        for (JsonValue refund : embedded(payment, "refunds")) {
            drafts.add(refund(payment, refund));
        }
        for (JsonValue chargeback : embedded(payment, "chargebacks")) {
            // A reversal comes with its chargeback, which may be older than the account's opening.
            drafts.add(chargeback(payment, chargeback, "charged-back", "/createdAt"));
            if (!chargeback.scalarAt("/reversedAt").isEmpty()) {
                drafts.add(chargeback(payment, chargeback, "reversed", "/reversedAt"));
            }
        }
        order.filter(event -> !event.bizId().isEmpty())
                .ifPresent(event -> drafts.forEach(draft ->
                        draft.freezeDigest().order(event.bizId(), event.facts().orderRank())));
        return new Found.Known(
                standing(payment),
                drafts.stream().map(draft -> draft.build(response.body())).toList());
    }

    /** Mollie also returns 404 for an object of the other mode, and only the error's text tells the two apart. */
    private static Found missing(ApiResult.Response response, String object) throws UnreadableException {
        String detail = response.json().scalarAt("/detail");
        if (detail.contains("wrong mode")) {
            return Found.Failed.misconfigured(Sentence.of("outcome.query.other-mode", object));
        }
        return NO_SUCH_ID.matcher(detail).find()
                ? new Found.NoSuch(Sentence.of("outcome.query.mollie-none", object))
                : response.without("Mollie", object);
    }

    private static PaymentStatus standing(JsonValue payment) {
        String status = payment.scalarAt("/status");
        if (status.equals("paid")) {
            return isZero(payment.scalarAt("/amountRefunded/value"))
                            && isZero(payment.scalarAt("/amountChargedBack/value"))
                    ? PaymentStatus.PAID
                    : PaymentStatus.PAID_THEN_REFUNDED;
        }
        if (ENDED.contains(status)) {
            return PaymentStatus.ENDED_UNPAID;
        }
        return status.equals("open") ? PaymentStatus.OPEN : PaymentStatus.IN_PROGRESS;
    }

    private static boolean isZero(String amount) {
        return amount.isEmpty() || amount.matches("0+(\\.0+)?");
    }

    private static EventBuilder payment(JsonValue payment) {
        String id = payment.scalarAt("/id");
        String status = payment.scalarAt("/status");
        EventBuilder draft = draft(payment, id + ":" + status, "payment." + status)
                .transaction(id)
                .status(status)
                .occurredAt(Moments.iso(payment.scalarAt("/" + status + "At"))
                        .or(() -> Moments.iso(payment.scalarAt("/createdAt"))));
        amount(draft, payment, "/amount");
        if (status.equals("paid") && !isZero(payment.scalarAt("/amountCaptured/value"))) {
            amount(draft.freezeDigest(), payment, "/amountCaptured");
        }
        return draft.effectIf(status.equals("paid"), EffectKind.PAID, id).movesNoMoneyIf(true);
    }

    private static EventBuilder refund(JsonValue payment, JsonValue refund) {
        String id = refund.scalarAt("/id");
        String status = refund.scalarAt("/status");
        EventBuilder draft = draft(payment, id + ":" + status, "refund." + status)
                .bizType("refund")
                .transaction(id)
                .status(status)
                .digestField("payment", payment.scalarAt("/id"))
                .occurredAt(Moments.iso(refund.scalarAt("/createdAt")));
        amount(draft, refund, "/amount");
        return switch (status) {
            case "refunded" -> draft.effect(EffectKind.REFUNDED, id);
            case "failed" -> draft.reversal(EffectKind.REFUND_REVERSED, EffectKind.REFUNDED, id);
            default -> draft.movesNoMoneyIf(status.matches("queued|pending|processing|canceled"));
        };
    }

    private static EventBuilder chargeback(JsonValue payment, JsonValue chargeback, String status, String time) {
        String id = chargeback.scalarAt("/id");

        EventBuilder draft = draft(payment, id + ":" + status, "chargeback." + status)
                .bizType("dispute")
                .transaction(id)
                .status(status)
                .digestField("payment", payment.scalarAt("/id"))
                .occurredAt(Moments.iso(chargeback.scalarAt(time)));
        amount(draft, chargeback, "/amount");
        return status.equals("charged-back")
                ? draft.effect(EffectKind.CHARGED_BACK, id)
                : draft.reversal(EffectKind.CHARGEBACK_REVERSED, EffectKind.CHARGED_BACK, id);
    }

    private static EventBuilder draft(JsonValue payment, String eventId, String type) {

        // The empty reference stands for an order's orderNumber, so that orderId gets MOLLIE_ORDER_RANK.
        return new EventBuilder(eventId)
                .customer(
                        payment.scalarAt("/customerId"),
                        payment.scalarAt("/billingEmail"),
                        payment.scalarAt("/billingAddress/email"))
                .type(type)
                .firstOrder(payment.scalarAt("/metadata/order_id"), "", payment.scalarAt("/orderId"))
                .payment(payment.scalarAt("/id"))
                .test(payment.scalarAt("/mode").equals("test"));
    }

    private static EventBuilder amount(EventBuilder draft, JsonValue object, String pointer) {
        return draft.amount(object.scalarAt(pointer + "/value"), AMOUNTS, object.scalarAt(pointer + "/currency"));
    }

    private static List<JsonValue> embedded(JsonValue payment, String name) {
        return payment.members().getOrDefault("_embedded", payment).member(name).elements();
    }
}
