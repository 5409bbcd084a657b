package tallygate.gateway.stepped.orders;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.gateway.stepped.SigningApi;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.imitation.AlipayMessages;

/** Alipay's {@code alipay.trade.query}. A trade that was refunded in full is closed, and keeps its payment time. */
final class AlipayOrders extends OrderProvider {
    private static final String TIME = "uuuu-MM-dd HH:mm:ss";

    private final SigningApi signer;

    /** By refund number, the amounts of the partial refunds. */
    private final Map<String, Long> parts = new ConcurrentHashMap<>();

    AlipayOrders(String name) throws Exception {
        super("alipay", name);
        signer = new SigningApi("alipay", SigningApi.KeyMode.PUBLIC_KEY);
    }

    void refundPart(String order, long own, long total) {
        refundUpTo(order, total);
        parts.put("R" + order + "-" + total, own);
    }

    @Override
    String keys() {
        return signer.settings();
    }

    @Override
    Optional<String> subject(String request) {
        return find("trade_no\":\"([^\"]+)", request);
    }

    @Override
    Reply respond(String request, Optional<Trade> trade) {
        if (request.contains("refund.query")) {
            Trade refunded = trade.orElseThrow();
            String number = find("out_request_no\":\"([^\"]+)", request)
                    .filter(parts::containsKey)
                    .orElse("R" + refunded.order());
            return signed("alipay_trade_fastpay_refund_query", """
                "code":"10000","trade_no":"%s","out_trade_no":"%2$s","out_request_no":"%5$s","refund_amount":"%3$s",\
                "refund_status":"REFUND_SUCCESS","gmt_refund_pay":"%4$s"\
                """.formatted(
                            refunded.id(),
                            refunded.order(),
                            yuan(parts.getOrDefault(number, refunded.refunded())),
                            time(refunded.at(), TIME, 8),
                            number));
        }
        return signed(
                "alipay_trade_query",
                trade.map(AlipayOrders::describe).orElse("\"code\":\"40004\",\"sub_code\":\"ACQ.TRADE_NOT_EXIST\""));
    }

    private static String describe(Trade trade) {
        String status = switch (trade.state()) {
            case UNPAID, PAYING -> "WAIT_BUYER_PAY";
            case CLOSED -> "TRADE_CLOSED";
            case PAID -> trade.refunded() > 0 ? "TRADE_CLOSED" : "TRADE_SUCCESS";
        };
        return """
            "code":"10000","trade_no":"%s","out_trade_no":"%s","trade_status":"%s","total_amount":"%s"%s\
            """.formatted(
                        trade.id(),
                        trade.order(),
                        status,
                        yuan(trade.minor()),
                        trade.state() == State.PAID ? ",\"send_pay_date\":\"" + time(trade.at(), TIME, 8) + "\"" : "");
    }

    @Override
    Reply rateLimited() {
        return signed("alipay_trade_query", "\"code\":\"40005\",\"sub_code\":\"isv.app-call-limited\"");
    }

    private Reply signed(String method, String fields) {
        return Reply.json(signer.alipay().response(method, "{" + fields + "}"));
    }

    @Override
    Webhook paymentWebhook(Trade trade) {
        return webhook("p", trade, Map.of());
    }

    @Override
    Webhook refundWebhook(Trade trade) {
        String part = trade.refunded() < trade.minor() ? "-" + trade.refunded() : "";
        return webhook(
                "r" + part,
                trade,
                Map.of(
                        "trade_status",
                        part.isEmpty() ? "TRADE_CLOSED" : "TRADE_SUCCESS",
                        "refund_fee",
                        yuan(trade.refunded()),
                        "out_biz_no",
                        "R" + trade.order() + part,
                        "gmt_refund",
                        time(now(), TIME, 8) + ".320"));
    }

    private Webhook webhook(String kind, Trade trade, Map<String, String> own) {
        var fields = new TreeMap<>(own);
        fields.put("gmt_payment", time(trade.at(), TIME, 8));
        return new Webhook(
                AlipayMessages.HEADERS,
                signer.alipay()
                        .notification(
                                kind + trade.id(), now(), trade.id(), trade.order(), yuan(trade.minor()), fields));
    }

    @Override
    String bill() {
        var rows = new StringBuilder("#支付宝业务明细查询\n#业务明细列表\n支付宝交易号,商户订单号,业务类型,完成时间,订单金额（元）,商家实收（元）,退款批次号/请求号\n");
        for (Trade trade : trades.values()) {
            if (trade.state() == State.PAID) {
                rows.append("%s,%s,交易,%s,%4$s,%4$s,\n"
                        .formatted(trade.id(), trade.order(), time(trade.at(), TIME, 8), yuan(trade.minor())));
            }
            if (trade.refunded() > 0) {
                rows.append("%s,%2$s,退款,%3$s,-%4$s,-%4$s,R%2$s\n"
                        .formatted(trade.id(), trade.order(), time(trade.at(), TIME, 8), yuan(trade.refunded())));
            }
        }
        return rows + "#业务明细列表结束\n";
    }
}
