package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Queries WeChat Pay for orders and refunds (API v3). The state {@code REFUND} means paid, with a refund started. An
 * unpaid order can only be found by the merchant's order number.
 */
final class WechatQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MINOR);
    private static final Set<String> PAID = Set.of("SUCCESS", "REFUND");
    private static final Set<String> ENDED = Set.of("CLOSED", "REVOKED", "PAYERROR");

    private static final String ORDER_NUMBER = "[\\w|*-]{6,32}";

    private final WechatApi wechat;
    private final List<String> subMerchants;
    private final List<String> appIds;
    private final boolean prefersTransactionId;

    /**
     * @param subMerchants a partner's sub-merchants, which are tried in turn; empty for a direct merchant
     * @param appIds those whose notifications the endpoint accepts; empty for all
     * @param prefersTransactionId whether to query by WeChat Pay's transaction id even if the order number is known
     */
    WechatQuery(WechatApi wechat, List<String> subMerchants, List<String> appIds, boolean prefersTransactionId) {
        this.appIds = appIds;
        this.wechat = wechat;
        this.subMerchants = subMerchants;
        this.prefersTransactionId = prefersTransactionId;
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("TRANSACTION.USERPAYING", "TRANSACTION.ACCEPT", "TRANSACTION.NOTPAY");
    }

    @Override
    public boolean findsByOrder() {
        return true;
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        if (subject.orderId().isEmpty() && subject.transactionId().isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.wechat-id"));
        }
        // An open order is mostly unknown, and WeChat Pay does not sign every such response.
        Found result = queryEach(
                resources(subject),
                tools,
                subject.isOrderOnly(),
                response -> payment(response, subject),
                "order of this merchant");
        return result instanceof Found.NoSuch && !subject.orderId().isEmpty()
                ? askCombined(subject, tools, result)
                : result;
    }

    /**
     * Looks an unknown order up as a combined payment, which pays several sub-orders at once. A merchant without that
     * product gets a 4xx, which leaves the order unknown. Only a temporary failure is returned as a failure.
     */
    private Found askCombined(Subject subject, QueryTools tools, Found unknown) throws InterruptedException {
        Found combined = query(
                "/v3/combine-transactions/out-trade-no/" + Api.encoded(subject.orderId()),
                tools,
                true,
                response -> !response.isSuccess() || (subject.isOrderOnly() && isOfAnotherApp(response.json()))
                        ? unknown
                        : combined(response));
        return combined instanceof Found.NoSuch || (combined instanceof Found.Failed failed && failed.isOurs())
                ? unknown
                : combined;
    }

    @Override
    public int requestsPerOrder() {
        return Math.max(1, subMerchants.size());
    }

    @Override
    public List<Found.Known> subOrders(Found.Known found) {
        return found.events().stream()
                .map(event -> new Found.Known(standing(event.status()), List.of(event)))
                .toList();
    }

    /** A sub-order of a combined payment may be another merchant's, and a payment of Pay Score has no such order. */
    @Override
    public Optional<PaidOrder> paidOrder(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        UnaryOperator<String> field = text.stripLeading().startsWith("<")
                ? name -> xmlField(text, name)
                : name -> JsonReader.readOrNothing(text).scalarAt("/" + name);
        String order = field.apply("out_trade_no");
        if (order.isEmpty() || field.apply("transaction_id").isEmpty() || text.contains("sub_order")) {
            return Optional.empty();
        }
        String own = field.apply("sp_mchid") + field.apply("mchid") + field.apply("mch_id");
        String sub = field.apply("sub_mchid") + field.apply("sub_mch_id");
        if (!own.isEmpty() && !own.equals(wechat.merchant().id())) {
            return Optional.of(new PaidOrder(order, own, "merchant-id"));
        }
        boolean isListed = sub.isEmpty() ? subMerchants.isEmpty() : subMerchants.contains(sub);
        return Optional.of(new PaidOrder(order, sub.isEmpty() ? own : sub, isListed ? "" : "sub-merchant-ids"));
    }

    /** Of a verified notification of API v2, which is flat. */
    private static String xmlField(String xml, String name) {
        Matcher field = Pattern.compile("<" + name + ">(?:<!\\[CDATA\\[)?([\\w|*@-]{1,64})(?:]]>)?</")
                .matcher(xml);
        return field.find() ? field.group(1) : "";
    }

    @Override
    public Found queryRefund(Subject subject, String refundNumber, QueryTools tools) throws InterruptedException {
        String path = "/v3/refund/domestic/refunds/" + Api.encoded(refundNumber);
        List<String> resources = subMerchants.isEmpty()
                ? List.of(path)
                : subMerchants.stream()
                        .map(sub -> path + "?sub_mchid=" + Api.encoded(sub))
                        .toList();
        return queryEach(resources, tools, false, response -> refund(response, subject.transactionId()), "refund");
    }

    /**
     * Returns the first object found. If there is none and a query failed, the object may still exist, so that failure
     * is returned. A rate limit ends the search.
     */
    private Found queryEach(
            List<String> resources,
            QueryTools tools,
            boolean readsUnsignedErrors,
            ApiResult.Reader reader,
            String object)
            throws InterruptedException {
        Found result = new Found.NoSuch(Sentence.of("outcome.query.wechat-none", object));
        for (String resource : resources) {
            Found found = query(resource, tools, readsUnsignedErrors, reader);
            if (found instanceof Found.Known
                    || (found instanceof Found.Failed failed
                            && failed.notBefore().isPresent())) {
                return found;
            }
            if (found instanceof Found.Failed) {
                result = found;
            }
        }
        return result;
    }

    private static Found refund(ApiResult.Response response, String payment) throws UnreadableException {
        JsonValue refund = response.json();
        String id = refund.scalarAt("/refund_id");
        if (response.status() != 404 && (!response.isSuccess() || id.isEmpty())) {
            return Found.Failed.later(
                    Sentence.of("outcome.query.wechat-without-refund", Sentence.status(response.status())));
        }
        if (!refund.scalarAt("/transaction_id").equals(payment)) {
            return new Found.NoSuch(Sentence.of("outcome.query.wechat-refund"));
        }
        String status = refund.scalarAt("/status");
        EventBuilder draft = new EventBuilder(id + ":" + status)
                .type("REFUND." + status)
                .bizType("refund")
                .order(refund.scalarAt("/out_trade_no"))
                .transaction(payment)
                .payment(payment)
                .status(status)
                .amount(refund.scalarAt("/amount/refund"), AMOUNTS, refund.scalarAt("/amount/currency", "CNY"))
                .occurredAt(Moments.iso(refund.scalarAt("/success_time")));
        boolean isDone = status.equals("SUCCESS");
        PaymentEvent event = draft.effectIf(isDone, EffectKind.REFUNDED, id)
                .movesNoMoneyIf(status.matches("CLOSED|PROCESSING"))
                .build(response.body());
        return new Found.Known(isDone ? PaymentStatus.PAID_THEN_REFUNDED : PaymentStatus.IN_PROGRESS, List.of(event));
    }

    private List<String> resources(Subject subject) {
        String merchant = Api.encoded(wechat.merchant().id());
        boolean isById = subject.orderId().isEmpty()
                || (prefersTransactionId && !subject.transactionId().isEmpty());
        String path = isById
                ? "id/" + Api.encoded(subject.transactionId())
                : "out-trade-no/" + Api.encoded(subject.orderId());
        return subMerchants.isEmpty()
                ? List.of("/v3/pay/transactions/" + path + "?mchid=" + merchant)
                : subMerchants.stream()
                        .map(sub -> "/v3/pay/partner/transactions/" + path + "?sp_mchid=" + merchant + "&sub_mchid="
                                + Api.encoded(sub))
                        .toList();
    }

    private static Found combined(ApiResult.Response response) throws UnreadableException {
        List<PaymentEvent> events = response.json().member("sub_orders").elements().stream()
                .map(order -> event(order, response.body()))
                .toList();
        return events.isEmpty()
                ? new Found.NoSuch(Sentence.of("outcome.query.wechat-combined"))
                : new Found.Known(standingOfAll(events), events);
    }

    /** Money that has gone back outweighs a payment, and a payment outweighs the rest. */
    private static PaymentStatus standingOfAll(List<PaymentEvent> subOrders) {
        List<PaymentStatus> all =
                subOrders.stream().map(event -> standing(event.status())).toList();
        return Stream.of(PaymentStatus.PAID_THEN_REFUNDED, PaymentStatus.PAID)
                .filter(all::contains)
                .findFirst()
                .orElse(all.getFirst());
    }

    /**
     * Sends one query, and passes the response to the reader only if WeChat Pay's signature on it is valid.
     *
     * @param readsUnsignedErrors whether the reader also gets an error response that has no signature
     */
    private Found query(String resource, QueryTools tools, boolean readsUnsignedErrors, ApiResult.Reader reader)
            throws InterruptedException {
        ApiResult result = ApiResult.send(wechat.get(resource, tools), tools);
        if (!(result instanceof ApiResult.Response response)
                || (readsUnsignedErrors && WechatApi.isUnsignedError(response))) {
            return ApiResult.readState(result, reader);
        }
        Optional<Found> unverified = wechat.verificationError(
                        response, tools.clock().instant())
                .map(error -> Found.Failed.later(Sentence.of("outcome.of-host", "WeChat Pay", error)));
        if (unverified.isPresent() && !WechatApi.isUnsignedError(response)) {
            // WeChat Pay signs a few responses wrongly on purpose, so even a 404 does not show that the URL is wrong.
            return unverified.get();
        }
        return ApiResult.readState(response, unverified.isPresent() ? _ -> unverified.get() : reader);
    }

    private Found payment(ApiResult.Response response, Subject subject) throws UnreadableException {
        if (response.status() == 400
                && subject.isOrderOnly()
                && !subject.orderId().matches(ORDER_NUMBER)) {
            return new Found.NoSuch(Sentence.of("outcome.query.bad-order", "WeChat Pay"));
        }
        JsonValue order = response.json();
        if (response.status() == 404
                && Set.of("ORDER_NOT_EXIST", "ORDERNOTEXIST", "RESOURCE_NOT_EXISTS")
                        .contains(order.scalarAt("/code"))) {
            return new Found.NoSuch(Sentence.of("outcome.query.wechat-order"));
        }
        String state = order.scalarAt("/trade_state");
        if (!response.isSuccess() || state.isEmpty()) {
            return Found.Failed.later(Sentence.of(
                    "outcome.query.code-without-order",
                    "WeChat Pay",
                    Sentence.status(response.status()),
                    order.scalarAt("/code")));
        }
        return subject.isOrderOnly() && isOfAnotherApp(order)
                ? new Found.NoSuch(Sentence.of("outcome.query.other-app"))
                : new Found.Known(standing(state), List.of(event(order, response.body())));
    }

    /** Several shops may share a merchant, and its order numbers with it. */
    private boolean isOfAnotherApp(JsonValue order) {
        String app = order.firstScalar("/appid", "/sp_appid", "/combine_appid");
        return !app.isEmpty() && !appIds.isEmpty() && !appIds.contains(app);
    }

    private static PaymentEvent event(JsonValue order, byte[] body) {
        String state = order.scalarAt("/trade_state");
        String number = order.firstScalar("/transaction_id", "/out_trade_no");
        EventBuilder draft = new EventBuilder(number + ":" + state)
                .type("TRANSACTION." + state)
                .order(order.scalarAt("/out_trade_no"))
                .transaction(order.scalarAt("/transaction_id"))
                .status(state)
                .amount(
                        order.firstScalar("/amount/total", "/amount/total_amount"),
                        AMOUNTS,
                        order.scalarAt("/amount/currency", "CNY"))
                .occurredAt(Moments.iso(order.scalarAt("/success_time")));
        return draft.effectIf(PAID.contains(state), EffectKind.PAID, order.scalarAt("/transaction_id"))
                .movesNoMoneyIf(!PAID.contains(state))
                .build(body);
    }

    private static PaymentStatus standing(String state) {
        if (PAID.contains(state)) {
            return state.equals("SUCCESS") ? PaymentStatus.PAID : PaymentStatus.PAID_THEN_REFUNDED;
        }
        if (ENDED.contains(state)) {
            return PaymentStatus.ENDED_UNPAID;
        }
        return state.equals("NOTPAY") ? PaymentStatus.OPEN : PaymentStatus.IN_PROGRESS;
    }
}
