package tallygate.callback.provider.query;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StateQuery;
import tallygate.callback.provider.read.AmountUnit;
import tallygate.callback.provider.read.Amounts;
import tallygate.callback.provider.read.Decimals;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Moments;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Hmac;
import tallygate.signature.WireText;

/**
 * Queries LINE Pay requests and payments (Online API v3). Buyer approval (0110) is not a payment: the receiver must
 * still confirm it with the amount.
 */
final class LinePayQuery implements StateQuery {
    private static final Amounts AMOUNTS = Amounts.in(AmountUnit.MAJOR);
    private static final String DONE = "0000";
    /** Return codes: awaiting approval, approved, cancelled, failed, paid. */
    private static final Map<String, PaymentStatus> STANDINGS = Map.of(
            DONE,
            PaymentStatus.OPEN,
            "0110",
            PaymentStatus.IN_PROGRESS,
            "0121",
            PaymentStatus.ENDED_UNPAID,
            "0122",
            PaymentStatus.ENDED_UNPAID,
            "0123",
            PaymentStatus.PAID);

    /** Return codes for an unknown transaction. */
    private static final Set<String> NO_SUCH = Set.of("1150", "1155", "1159");

    private static final Set<String> CREDENTIAL_ERRORS = Set.of("1104", "1105", "1106");

    static final QueryDefinition DEFINITION = new QueryDefinition(
            "linepay",
            List.of(
                    QueryDefinition.plain("channel-id", "the channel id of LINE Pay's merchant centre"),
                    QueryDefinition.secret("channel-secret", "the channel's secret key: requests are signed with it")),
            keys -> {
                Api api = keys.api("https://api-pay.line.me", "https://sandbox-api-pay.line.me");
                return keys.has("channel-id", "channel-secret")
                        ? Queries.of(new LinePayQuery(api, keys.text("channel-id"), keys.text("channel-secret")))
                        : Queries.NONE;
            });

    private final Api api;
    private final String channelId;
    private final String channelSecret;

    LinePayQuery(Api api, String channelId, String channelSecret) {
        this.api = api;
        this.channelId = channelId;
        this.channelSecret = channelSecret;
    }

    @Override
    public Found ask(Subject subject, QueryTools tools) throws InterruptedException {
        String transaction = subject.transactionId();
        if (!transaction.matches("[0-9]{1,24}")) {
            return new Found.NotAskable(Sentence.of("outcome.query.line-id"));
        }
        Found checked = ApiResult.queryState(
                signedGet("/v3/payments/requests/" + transaction + "/check", "", tools),
                tools,
                response -> requestState(response, transaction, subject.orderId()));
        // The amount needs a second call, which only finds confirmed payments.
        return checked instanceof Found.Known(PaymentStatus standing, var _) && standing == PaymentStatus.PAID
                ? ApiResult.queryState(
                        signedGet("/v3/payments", "transactionId=" + transaction, tools),
                        tools,
                        response -> details(response, transaction))
                : checked;
    }

    private OutboundRequest signedGet(String path, String query, QueryTools tools) {
        byte[] random = new byte[16];
        tools.dice().nextBytes(random);
        String nonce = HexFormat.of().formatHex(random);
        String text = channelSecret + api.signedPath(path) + query + nonce;
        byte[] mac = Hmac.Hash.SHA256
                .keyed(channelSecret.getBytes(StandardCharsets.UTF_8))
                .of(text.getBytes(StandardCharsets.UTF_8));
        return api.get(path + (query.isEmpty() ? "" : "?" + query))
                .with("Content-Type", "application/json")
                .with("X-LINE-ChannelId", channelId)
                .with("X-LINE-Authorization-Nonce", nonce)
                .with("X-LINE-Authorization", WireText.BASE64.encode(mac));
    }

    private static Found requestState(ApiResult.Response response, String transaction, String claimedOrder)
            throws UnreadableException {
        String code = response.json().scalarAt("/returnCode");
        if (NO_SUCH.contains(code)) {
            return new Found.NoSuch(Sentence.of("outcome.query.line-none"));
        }
        PaymentStatus standing = STANDINGS.get(code);
        if (standing == null) {
            return failed(response, code);
        }
        // This response has no order, so it comes from the unsigned notification and is not part of the event id.
        PaymentEvent event = new EventBuilder(transaction + ":" + code)
                .type("request." + code)
                .movesNoMoneyIf(true)
                .order(claimedOrder)
                .transaction(transaction)
                .status(code)
                .build(response.body());
        return new Found.Known(standing, List.of(event));
    }

    private static Found failed(ApiResult.Response response, String code) {
        return new Found.Failed(
                Sentence.of("outcome.query.line-code", Sentence.status(response.status()), code),
                CREDENTIAL_ERRORS.contains(code),
                Optional.empty());
    }

    private static Found details(ApiResult.Response response, String transaction) throws UnreadableException {
        JsonValue answer = response.json();
        String code = answer.scalarAt("/returnCode");
        if (!code.equals(DONE)) {
            return NO_SUCH.contains(code)
                    ? Found.Failed.later(Sentence.of("outcome.query.line-later"))
                    : failed(response, code);
        }
        for (JsonValue payment : ApiJson.list(answer, "info")) {
            if (payment.scalarAt("/transactionId").equals(transaction)) {
                return paymentAndRefunds(payment, transaction, response.body());
            }
        }
        return Found.Failed.later(Sentence.of("outcome.query.line-other"));
    }

    private static Found paymentAndRefunds(JsonValue payment, String transaction, byte[] body)
            throws UnreadableException {
        String status = payment.scalarAt("/payStatus", "CAPTURE");
        String currency = payment.scalarAt("/currency");
        EventBuilder draft = new EventBuilder(transaction + ":" + status)
                .type("payment." + status)
                .order(payment.scalarAt("/orderId"))
                .transaction(transaction)
                .status(status)
                .amount(total(payment), AMOUNTS, currency)
                .occurredAt(Moments.iso(payment.scalarAt("/transactionDate")));
        List<PaymentEvent> events = new ArrayList<>();
        events.add(draft.effectIf(status.equals("CAPTURE"), EffectKind.PAID, transaction)
                .movesNoMoneyIf(true)
                .build(body));
        List<JsonValue> refunds = payment.member("refundList").elements();
        for (JsonValue refund : refunds) {
            String id = refund.scalarAt("/refundTransactionId");
            events.add(new EventBuilder(id + ":refunded")
                    .type("refund." + refund.scalarAt("/transactionType"))
                    .bizType("refund")
                    .payment(transaction)
                    .order(payment.scalarAt("/orderId"))
                    .transaction(id)
                    .status("refunded")
                    .amount(refund.scalarAt("/refundAmount").replaceFirst("^-", ""), AMOUNTS, currency)
                    .digestField("payment", transaction)
                    .occurredAt(Moments.iso(refund.scalarAt("/refundTransactionDate")))
                    .effect(EffectKind.REFUNDED, id)
                    .build(body));
        }
        if (!status.equals("CAPTURE")) {
            return new Found.Known(
                    status.equals("AUTHORIZATION") ? PaymentStatus.IN_PROGRESS : PaymentStatus.ENDED_UNPAID, events);
        }
        return new Found.Known(refunds.isEmpty() ? PaymentStatus.PAID : PaymentStatus.PAID_THEN_REFUNDED, events);
    }

    /** The sum over all payment methods, including points. */
    private static String total(JsonValue payment) throws UnreadableException {
        BigDecimal sum = BigDecimal.ZERO;
        for (JsonValue method : ApiJson.list(payment, "payInfo")) {
            String amount = method.scalarAt("/amount");
            if (!amount.matches("[0-9]{1,15}(\\.[0-9]{1,4})?")) {
                throw ApiJson.missing("amount");
            }
            sum = sum.add(Decimals.parse(amount));
        }
        return sum.toPlainString();
    }
}
