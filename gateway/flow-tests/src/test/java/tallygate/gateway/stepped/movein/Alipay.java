package tallygate.gateway.stepped.movein;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.StubReceiver.Request;
import tallygate.imitation.AlipayMessages;

/**
 * Notifications follow a trade's status. A partial refund leaves it {@code TRADE_SUCCESS}; expiry and the last refund
 * make it {@code TRADE_CLOSED}, which only some products notify.
 */
public final class Alipay extends Provider {
    private static final AlipayMessages MESSAGES = AlipayMessages.withNewKey();
    private static final String SELLER = "2088000011112222";

    public enum Product {
        /** Website and QR code payments, which notify only {@code TRADE_SUCCESS}. */
        WEB,
        APP
    }

    private final Product product;
    private final Map<Order, String> trades = new ConcurrentHashMap<>();
    private final Set<LocalDate> published = ConcurrentHashMap.newKeySet();
    private volatile String billError = "isp.bill_not_exist";
    private int notifications;

    public Alipay(Product product) {
        super("alipay", "Asia/Shanghai", "CNY");
        this.product = product;
    }

    @Override
    public Map<String, String> keys() {
        return Map.of(
                "merchant-id",
                SELLER,
                "app-id",
                AlipayMessages.APP,
                "public-key",
                MESSAGES.publicKey(),
                "app-private-key",
                bare(MERCHANT_KEY.privateKey()));
    }

    /** Alipay's console and key tool show keys without the PEM frame. */
    private static String bare(String pem) {
        return pem.replaceAll("-----[A-Z ]+-----|\\s", "");
    }

    @Override
    List<Webhook> paid(Movement payment) {
        return notify(
                payment.order(),
                "TRADE_SUCCESS",
                payment.at(),
                Map.of(
                        "gmt_payment", time(payment.at()),
                        "receipt_amount", major(payment.minor()),
                        "buyer_pay_amount", major(payment.minor())));
    }

    @Override
    List<Webhook> refunded(Movement refund) {
        Map<String, String> fields = new TreeMap<>(Map.of(
                "gmt_payment", time(refund.order().placed()),
                "gmt_refund", time(refund.at()) + ".320",
                "refund_fee", major(refund.refunded()),
                "out_biz_no", request(refund)));
        boolean closes = refund.refunded() == refund.order().minor();
        if (closes) {
            fields.put("gmt_close", time(refund.at()));
        }
        return notify(refund.order(), closes ? "TRADE_CLOSED" : "TRADE_SUCCESS", refund.at(), fields);
    }

    /** The buyer has scanned the code, and not paid yet. */
    List<Webhook> scan(Order order) {
        return notify(order, "WAIT_BUYER_PAY", order.placed(), Map.of());
    }

    @Override
    public Duration expiry() {
        return Duration.ofHours(2);
    }

    @Override
    public List<Webhook> expire(Order order, Instant now) {
        return notify(order, "TRADE_CLOSED", now, Map.of("gmt_close", time(now), "refund_fee", "0.00"));
    }

    private List<Webhook> notify(Order order, String status, Instant now, Map<String, String> more) {
        trades.put(order, status);
        boolean isSuccess = status.equals("TRADE_SUCCESS");
        if (product == Product.WEB && !isSuccess) {
            return List.of();
        }
        Map<String, String> fields = new TreeMap<>(more);
        fields.putAll(Map.of("auth_app_id", AlipayMessages.APP, "seller_id", SELLER, "trade_status", status));
        fields.putAll(Map.of("subject", "水壶", "buyer_id", "2088102122524333", "gmt_create", time(order.placed())));
        String id = id("2026010100222080000043330200", ++notifications);
        String body = MESSAGES.notification(id, now, trade(order), order.id(), major(order.minor()), fields);
        return List.of(new Webhook(status, isSuccess, AlipayMessages.HEADERS, body));
    }

    private static String trade(Order order) {
        return id("2026010122001424330500", order.number());
    }

    private static String request(Movement refund) {
        return id("RF", refund.number());
    }

    @Override
    public Reply response(boolean accepts) {
        return new Reply(200, Map.of("Content-Type", "text/plain"), accepts ? "success" : "failure");
    }

    @Override
    public Reply api(Request request) {
        String form = URLDecoder.decode(request.body(), UTF_8);
        String method = form.replaceFirst("(?s).*\\bmethod=([^&]*).*", "$1");
        if (request.target().startsWith("/bill/")) {
            String bill = new String(
                    statement(LocalDate.parse(request.target().substring("/bill/".length()))), Charset.forName("GBK"));
            return Reply.gbk(bill);
        }
        if (method.endsWith("downloadurl.query")) {
            return signed(method, billAddress(form, request.headers().getFirst("Host")));
        }
        Stream<String> found = switch (method) {
            case "alipay.trade.query" ->
                trades.entrySet().stream()
                        .filter(trade -> form.contains(trade(trade.getKey())))
                        .map(trade -> describe(trade.getKey(), trade.getValue()));
            case "alipay.trade.fastpay.refund.query" ->
                movements().stream()
                        .filter(refund -> form.contains(trade(refund.order())) && form.contains(request(refund)))
                        .map(this::describe);
            default -> Stream.empty();
        };
        return found.map(fields -> "{\"code\":\"10000\",\"msg\":\"Success\"," + fields + "}")
                .map(node -> signed(method, node))
                .findFirst()
                .orElse(Reply.of(404));
    }

    private static Reply signed(String method, String node) {
        return Reply.json(MESSAGES.response(method, node));
    }

    /** Until then, the day's bill does not exist. A day without sales never has one. */
    void publishBill(LocalDate day) {
        published.add(day);
    }

    /** The code for every bill that is not published. */
    void refuseBillsWith(String code) {
        billError = code;
    }

    private String billAddress(String form, String host) {
        LocalDate day = LocalDate.parse(form.replaceFirst("(?s).*\"bill_date\":\"([^\"]*).*", "$1"));
        return published.contains(day) && !movementsOf(day).isEmpty() && form.contains("\"trade\"")
                ? "{\"code\":\"10000\",\"bill_download_url\":\"http://%s/bill/%s\"}".formatted(host, day)
                : "{\"code\":\"40004\",\"msg\":\"Business Failed\",\"sub_code\":\"" + billError + "\"}";
    }

    private String describe(Order order, String status) {
        boolean wasPaid =
                movements().stream().anyMatch(movement -> movement.order().equals(order));
        return """
            "out_trade_no":"%s",%s"total_amount":"%s","trade_no":"%s","trade_status":"%s"\
            """.formatted(
                        order.id(),
                        wasPaid ? "\"send_pay_date\":\"" + time(order.placed()) + "\"," : "",
                        major(order.minor()),
                        trade(order),
                        status);
    }

    private String describe(Movement refund) {
        return """
            "gmt_refund_pay":"%s","out_request_no":"%s","out_trade_no":"%s","refund_amount":"%s",\
            "refund_status":"REFUND_SUCCESS","total_amount":"%s","trade_no":"%s"\
            """.formatted(
                        time(refund.at()),
                        request(refund),
                        refund.order().id(),
                        major(refund.minor()),
                        major(refund.order().minor()),
                        trade(refund.order()));
    }

    @Override
    public byte[] statement(LocalDate day) {
        List<Movement> all = movementsOf(day);
        List<Movement> sales = all.stream().filter(one -> !one.isRefund()).toList();
        List<Movement> refunds = all.stream().filter(Movement::isRefund).toList();
        String bill = """
            #支付宝业务明细查询
            #账号：[%s0156]
            #起始日期：[%s]   终止日期：[%s]
            #-----------------------------------------业务明细列表----------------------------------------
            支付宝交易号,商户订单号,业务类型,商品名称,创建时间,完成时间,门店编号,门店名称,操作员,终端号,对方账户,订单金额（元）,商家实收（元）,\
            支付宝红包（元）,集分宝（元）,支付宝优惠（元）,商家优惠（元）,券核销金额（元）,券名称,商家红包消费金额（元）,卡消费金额（元）,\
            退款批次号/请求号,服务费（元）,分润（元）,备注
            %s#-----------------------------------------业务明细列表结束------------------------------------
            #交易合计：%s笔，商家实收共%s元，商家优惠共0.00元
            #退款合计：%s笔，商家实收退款共%s元，商家优惠退款共0.00元
            """.formatted(
                        SELLER,
                        midnight(day),
                        midnight(day.plusDays(1)),
                        all.stream().map(this::row).collect(Collectors.joining()),
                        sales.size(),
                        major(sales.stream().mapToLong(Movement::signed).sum()),
                        refunds.size(),
                        major(refunds.stream().mapToLong(Movement::signed).sum()));
        return bill.replace("\n", "\r\n").getBytes(Charset.forName("GBK"));
    }

    private String midnight(LocalDate day) {
        return time(day.atStartOfDay(zone()).toInstant(), "uuuu年MM月dd日 HH:mm:ss");
    }

    private String row(Movement movement) {
        return """
            %s\t,%s\t,%s,水壶,%s,%s, , , , ,*某(tes***@example.com)\t,%6$s,%6$s,0.00,0.00,0.00,0.00,0.00, ,0.00,0.00,%7$s\t,%8$s,0.00,
            """.formatted(
                        trade(movement.order()),
                        movement.order().id(),
                        movement.isRefund() ? "退款" : "交易",
                        time(movement.order().placed()),
                        time(movement.at()),
                        major(movement.signed()),
                        movement.isRefund() ? request(movement) : "",
                        major(-movement.signed() * 6 / 1000));
    }
}
