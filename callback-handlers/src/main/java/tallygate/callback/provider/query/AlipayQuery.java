package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.callback.provider.read.Times;
import tallygate.callback.provider.read.UnreadableException;

/** Queries Alipay for the state of a trade (its word for a payment) or of one refund. */
final class AlipayQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final Set<String> PAID = Set.of("TRADE_SUCCESS", "TRADE_FINISHED");

    /** The code of a call that succeeded, whatever the state of the trade or refund. */
    private static final String CALL_SUCCEEDED = "10000";

    private static final int ORDER_NUMBER_MAX = 64;

    private final AlipayApi alipay;

    AlipayQuery(AlipayApi alipay) {
        this.alipay = alipay;
    }

    @Override
    public boolean reportsFailure(String eventType, byte[] content) {
        return ("&" + new String(content, StandardCharsets.UTF_8) + "&").contains("&trade_status=TRADE_CLOSED&");
    }

    @Override
    public boolean hidesFullRefund(PaymentEvent queried) {
        return queried.effect().isPresent() && queried.status().equals("TRADE_CLOSED");
    }

    @Override
    public Set<String> openTypes() {
        return Set.of("trade_status_sync", "trade.WAIT_BUYER_PAY");
    }

    @Override
    public boolean findsByOrder() {
        return true;
    }

    /** A service provider's notification names the merchant's application in {@code auth_app_id}. */
    @Override
    public Optional<PaidOrder> paidOrder(byte[] content) {
        try {
            // The form may be in GBK, and these fields are ASCII.
            FormFields fields = FormFields.decode(content, StandardCharsets.ISO_8859_1);
            String authorised = fields.text("auth_app_id");
            boolean lacksToken =
                    !authorised.isEmpty() && !authorised.equals(fields.text("app_id")) && !alipay.hasAuthToken();
            return Optional.of(new PaidOrder(
                            fields.text("out_trade_no"),
                            fields.text("seller_id"),
                            lacksToken ? AlipayApiKeys.AUTH_TOKEN : ""))
                    .filter(paid -> !paid.order().isEmpty() && PAID.contains(fields.text("trade_status")));
        } catch (UnreadableException _) {
            return Optional.empty();
        }
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        boolean isByTrade = !subject.transactionId().isEmpty();
        String number = isByTrade ? subject.transactionId() : subject.orderId();
        if (number.isEmpty()) {
            return new Found.NotAskable(Sentence.of("outcome.query.alipay-id"));
        }
        if (!isByTrade && number.length() > ORDER_NUMBER_MAX) {
            return new Found.NoSuch(Sentence.of("outcome.query.bad-order", "Alipay"));
        }
        String arguments = "{\"" + (isByTrade ? "trade_no" : "out_trade_no") + "\":" + JsonWriter.quoted(number) + "}";
        return call("alipay.trade.query", arguments, tools, AlipayQuery::trade);
    }

    @Override
    public Found queryRefund(Subject subject, String refundNumber, QueryTools tools) throws InterruptedException {
        String arguments = "{\"trade_no\":%s,\"out_request_no\":%s,\"query_options\":[\"gmt_refund_pay\"]}"
                .formatted(JsonWriter.quoted(subject.transactionId()), JsonWriter.quoted(refundNumber));
        return call("alipay.trade.fastpay.refund.query", arguments, tools, AlipayQuery::refund);
    }

    /** Reads one refund. Its amount is its own, whereas a notification states the total of all refunds. */
    private static Found refund(JsonValue refund, byte[] content) {
        String status = refund.scalarAt("/refund_status");
        if (!status.equals("REFUND_SUCCESS")) {
            return new Found.NoSuch(Sentence.of("outcome.query.alipay-refund"));
        }
        String trade = refund.scalarAt("/trade_no");
        String id = trade + ":" + refund.scalarAt("/out_request_no");
        EventBuilder draft = new EventBuilder(id + ":" + status)
                .type("trade." + status)
                .bizType("refund")
                .order(refund.scalarAt("/out_trade_no"))
                .transaction(trade)
                .payment(trade)
                .status(status)
                .amount(refund.scalarAt("/refund_amount"), AMOUNTS, refund.scalarAt("/trans_currency", "CNY"))
                .occurredAt(Times.local(refund.scalarAt("/gmt_refund_pay"), Times.DASHED_SECONDS, Times.CHINA))
                .effect(EffectKind.REFUNDED, id);
        return new Found.Known(PaymentStatus.PAID_THEN_REFUNDED, List.of(draft.build(content)));
    }

    /**
     * Calls an API method, verifies the response and passes a successful result to the reader, parsed and as received.
     */
    private Found call(String method, String arguments, QueryTools tools, BiFunction<JsonValue, byte[], Found> reader)
            throws InterruptedException {
        String member = method.replace('.', '_') + "_response";
        return ApiResult.queryState(alipay.call(method, arguments, tools), tools, response -> {
            Optional<byte[]> verified = alipay.signedNode(response, member);
            if (verified.isEmpty()) {
                return AlipayApi.unverified(response, member).asStateResult();
            }
            JsonValue result = JsonReader.read(verified.get());
            String code = result.scalarAt("/code");
            String subCode = result.scalarAt("/sub_code");
            if (subCode.equals("ACQ.TRADE_NOT_EXIST")) {
                // The order can still be paid: its trade exists only once the buyer has scanned the QR code.
                return new Found.NoSuch(Sentence.of("outcome.query.alipay-trade"));
            }
            return code.equals(CALL_SUCCEEDED)
                    ? reader.apply(result, verified.get())
                    : AlipayApi.failure(Sentence.of("outcome.query.alipay-code", code + " " + subCode), code)
                            .asStateResult();
        });
    }

    private static Found trade(JsonValue trade, byte[] content) {
        String number = trade.scalarAt("/trade_no");
        String status = trade.scalarAt("/trade_status");
        EventBuilder draft = new EventBuilder(number + ":" + status)
                .type("trade." + status)
                .order(trade.scalarAt("/out_trade_no"))
                .transaction(number)
                .status(status)
                .amount(trade.scalarAt("/total_amount"), AMOUNTS, trade.scalarAt("/trans_currency", "CNY"))
                .occurredAt(Times.local(trade.scalarAt("/send_pay_date"), Times.DASHED_SECONDS, Times.CHINA));
        boolean wasPaid = PAID.contains(status) || standing(trade) == PaymentStatus.PAID_THEN_REFUNDED;
        draft.effectIf(wasPaid, EffectKind.PAID, number).movesNoMoneyIf(!wasPaid);
        return new Found.Known(standing(trade), List.of(draft.build(content)));
    }

    private static PaymentStatus standing(JsonValue trade) {
        String status = trade.scalarAt("/trade_status");
        if (PAID.contains(status)) {
            return PaymentStatus.PAID;
        }
        if (status.equals("TRADE_CLOSED")) {
            // A trade closes when it expires unpaid and when it is fully refunded. Only the latter has a payment time.
            return trade.scalarAt("/send_pay_date").isEmpty()
                    ? PaymentStatus.ENDED_UNPAID
                    : PaymentStatus.PAID_THEN_REFUNDED;
        }
        return PaymentStatus.OPEN;
    }
}
