package tallygate.callback.provider.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Credentials.Value;
import tallygate.callback.provider.RsaKeys;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.PaidOrder;
import tallygate.callback.provider.StateQuery.PaymentStatus;
import tallygate.callback.provider.StateQuery.Subject;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.query.ApiSimulator.Reply;

/** WeChat Pay and Alipay, whose requests and responses are both signed. */
class SignedQueriesTest {
    static final KeyPair OURS = RsaKeys.next();
    static final KeyPair THEIRS = RsaKeys.next();
    private static final String PUBLIC_KEY_ID = "PUB_KEY_ID_0114232134912410000000000000";

    private final ApiSimulator api = new ApiSimulator();

    @AfterEach
    void close() {
        api.close();
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    static String sign(KeyPair keys, String text) {
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(text.getBytes(StandardCharsets.UTF_8));
            return base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private BoundProvider wechat() {
        return wechat(api);
    }

    static BoundProvider wechat(ApiSimulator api, String... subMerchants) {
        return api.bound(
                "wechatpay-v3",
                new Credentials(Map.of(
                                "api-v3-key", new Value.Text("0123456789abcdef0123456789ABCDEF"),
                                "public-keys",
                                        new Value.TextMap(Map.of(
                                                PUBLIC_KEY_ID,
                                                base64(THEIRS.getPublic().getEncoded()))),
                                "merchant-id", new Value.Text("1900000109"),
                                "merchant-serial", new Value.Text("7132D72A03E93CDDF8C03BBD1F37EEDF3A"),
                                "merchant-private-key",
                                        new Value.Text(base64(OURS.getPrivate().getEncoded()))))
                        .adding("sub-merchant-ids", false, List.of(subMerchants)));
    }

    private static Reply signedByWechat(int status, String body, KeyPair keys, long at, String serial) {
        String nonce = "c5ac7061fccab6bf3e254dcf98995b8c";
        return new Reply(
                status,
                Map.of(
                        "Wechatpay-Serial",
                        serial,
                        "Wechatpay-Timestamp",
                        Long.toString(at),
                        "Wechatpay-Nonce",
                        nonce,
                        "Wechatpay-Signature",
                        sign(keys, at + "\n" + nonce + "\n" + body + "\n")),
                body);
    }

    static Reply signedByWechat(int status, String body) {
        return signedByWechat(status, body, THEIRS, ApiSimulator.NOW.getEpochSecond(), PUBLIC_KEY_ID);
    }

    private static String order(String state) {
        return "{\"mchid\":\"1900000109\",\"out_trade_no\":\"o-1\",\"transaction_id\":\"42000001\",\"trade_state\":\""
                + state
                + "\",\"success_time\":\"2026-11-30T10:00:00+08:00\",\"amount\":{\"total\":100,\"currency\":\"CNY\"}}";
    }

    private Found askWechatAboutAPayment() throws InterruptedException {
        return wechat().stateQuery().orElseThrow().ask(Subject.of("42000001", "o-1"), ApiSimulator.tools());
    }

    private Found askWechat() throws InterruptedException {
        return wechat().stateQuery().orElseThrow().ask(Subject.of("", "o-1"), ApiSimulator.tools());
    }

    @ParameterizedTest
    @CsvSource({
        "SUCCESS, PAID",
        "REFUND, PAID_THEN_REFUNDED",
        "NOTPAY, OPEN",
        "CLOSED, ENDED_UNPAID",
        "REVOKED, ENDED_UNPAID",
        "USERPAYING, IN_PROGRESS",
        "PAYERROR, ENDED_UNPAID"
    })
    void queriesWechatOrderStatus(String state, PaymentStatus standing) throws InterruptedException {
        api.answering(_ -> signedByWechat(200, order(state)));
        Found.Known known = (Found.Known) askWechat();
        assertThat(known.standing()).isEqualTo(standing);
        PaymentEvent event = known.events().getFirst();
        assertThat(event.eventId()).isEqualTo("42000001:" + state);
        assertThat(event.amountMinor()).hasValue(100);
        boolean isPaid = state.equals("SUCCESS") || state.equals("REFUND");
        assertThat(event.effect().map(PaymentEvent.Effect::key))
                .isEqualTo(isPaid ? Optional.of("paid:42000001") : Optional.empty());
    }

    @Test
    void ourRequestToWechatIsSignedOverExactlyWhatIsSent() throws Exception {
        api.answering(_ -> signedByWechat(200, order("SUCCESS")));
        askWechat();
        ApiSimulator.Got got = api.questions().getFirst();
        assertThat(got.resource()).isEqualTo("/v3/pay/transactions/out-trade-no/o-1?mchid=1900000109");
        assertThat(got.header("Wechatpay-Serial")).isEqualTo(PUBLIC_KEY_ID);
        String authorization = got.header("Authorization");
        assertThat(authorization).startsWith("WECHATPAY2-SHA256-RSA2048 mchid=\"1900000109\",nonce_str=\"");
        String nonce = authorization.replaceAll(".*nonce_str=\"([^\"]+)\".*", "$1");
        assertThat(nonce).hasSize(32);
        String text = "GET\n" + got.resource() + "\n" + ApiSimulator.NOW.getEpochSecond() + "\n" + nonce + "\n\n";
        assertThat(authorization.replaceAll(".*signature=\"([^\"]+)\".*", "$1")).isEqualTo(sign(OURS, text));
    }

    @Test
    void rejectsUnsignedWechatResponse() throws InterruptedException {
        long now = ApiSimulator.NOW.getEpochSecond();
        String body = order("SUCCESS");
        api.answering(_ -> Reply.of(body));
        assertThat(askWechat()).isInstanceOf(Found.Failed.class);
        api.answering(_ -> signedByWechat(200, body, OURS, now, PUBLIC_KEY_ID));
        assertThat(askWechat()).isInstanceOf(Found.Failed.class);
        api.answering(_ -> signedByWechat(200, body, THEIRS, now - 301, PUBLIC_KEY_ID));
        assertThat(askWechat()).isInstanceOf(Found.Failed.class);
        api.answering(_ -> signedByWechat(200, body, THEIRS, now, "PUB_KEY_ID_2"));
        assertThat(askWechat()).isInstanceOf(Found.Failed.class);
        api.answering(_ -> {
            Reply signed = signedByWechat(200, body);
            return new Reply(200, signed.headers(), body.replace("100", "900"));
        });
        assertThat(askWechat()).isInstanceOf(Found.Failed.class);
        api.answering(_ -> Reply.of(404, "{\"code\":\"ORDER_NOT_EXIST\"}"));
        assertThat(askWechatAboutAPayment())
                .as("an unsigned 404 does not disprove a payment")
                .isInstanceOf(Found.Failed.class);
        api.answering(_ -> signedByWechat(404, "{\"code\":\"ORDER_NOT_EXIST\"}"));
        assertThat(askWechat()).isInstanceOf(Found.NoSuch.class);
    }

    private BoundProvider alipay() {
        return alipay(api);
    }

    static BoundProvider alipay(ApiSimulator api) {
        return api.bound(
                "alipay",
                Map.of(
                        "public-key", base64(THEIRS.getPublic().getEncoded()),
                        "app-id", "2021000000000000",
                        "app-private-key", base64(OURS.getPrivate().getEncoded())));
    }

    private Found askAlipay(String node) throws InterruptedException {
        api.answering(_ ->
                Reply.of("{\"alipay_trade_query_response\":" + node + ",\"sign\":\"" + sign(THEIRS, node) + "\"}"));
        return alipay().stateQuery().orElseThrow().ask(Subject.of("", "o-1"), ApiSimulator.tools());
    }

    @ParameterizedTest
    @CsvSource({"SUCCESS, true", "PROCESSING, false", "ABNORMAL, false"})
    void wechatRefundHasAnEffectOnlyIfItSucceeded(String status, boolean refunded) throws InterruptedException {
        api.answering(_ -> signedByWechat(200, """
            {"refund_id":"5030001","transaction_id":"42000001","out_trade_no":"o-1","status":"%s",
             "amount":{"total":100,"refund":30,"currency":"CNY"}}\
            """.formatted(status)));
        Found found = wechat().stateQuery()
                .orElseThrow()
                .queryRefund(Subject.of("42000001", "o-1"), "RF-1", ApiSimulator.tools());
        PaymentEvent event = ((Found.Known) found).events().getFirst();
        assertThat(api.questions().getFirst().resource()).isEqualTo("/v3/refund/domestic/refunds/RF-1");
        assertThat(event.amountMinor()).hasValue(30);
        assertThat(event.effect().map(PaymentEvent.Effect::key).orElse(""))
                .isEqualTo(refunded ? "refunded:5030001" : "");
    }

    @Test
    void alipayRefundCountsOnlyWithItsSuccessStatus() throws InterruptedException {
        PaymentEvent event =
                ((Found.Known) queryAlipayRefund("REFUND_SUCCESS")).events().getFirst();
        assertThat(event.amountMinor()).hasValue(2000);
        assertThat(event.effect()).contains(new PaymentEvent.Effect("refunded", "2026T1:RF-1"));
        assertThat(queryAlipayRefund("")).isInstanceOf(Found.NoSuch.class);
    }

    private Found queryAlipayRefund(String status) throws InterruptedException {
        String node = """
            {"code":"10000","trade_no":"2026T1","out_request_no":"RF-1","total_amount":"88.88",
             "refund_amount":"20.00","refund_status":"%s"}\
            """.formatted(status);
        api.answering(_ -> Reply.of("{\"alipay_trade_fastpay_refund_query_response\":" + node + ",\"sign\":\""
                + sign(THEIRS, node) + "\"}"));
        return alipay().stateQuery()
                .orElseThrow()
                .queryRefund(Subject.of("2026T1", "o-1"), "RF-1", ApiSimulator.tools());
    }

    private static String trade(String status, String paidAt) {
        return "{\"code\":\"10000\",\"msg\":\"Success\",\"trade_no\":\"2026T1\","
                + " \"out_trade_no\":\"o-1\",\"trade_status\":\""
                + status + "\",\"total_amount\":\"88.88\"" + paidAt + "}";
    }

    @Test
    @Tag("O-061")
    void rejectsApplicationKeyAsAlipayKey() {
        assertThatThrownBy(() -> api.bound(
                        "alipay",
                        Map.of(
                                "public-key", base64(OURS.getPublic().getEncoded()),
                                "app-id", "2021000000000000",
                                "app-private-key", base64(OURS.getPrivate().getEncoded()))))
                .hasMessageContaining("public half of app-private-key");
    }

    @Test
    void recognisesTheNotificationOfAClosedAlipayTrade() {
        var query = alipay().stateQuery().orElseThrow();
        assertThat(query.reportsFailure(
                        "trade_status_sync", "trade_no=1&trade_status=TRADE_CLOSED".getBytes(StandardCharsets.UTF_8)))
                .isTrue();
        assertThat(query.reportsFailure(
                        "trade_status_sync",
                        "subject=TRADE_CLOSED&trade_status=WAIT_BUYER_PAY".getBytes(StandardCharsets.UTF_8)))
                .isFalse();
    }

    @Test
    void queriesAlipayTradeStatus() throws InterruptedException {
        String paidAt = ",\"send_pay_date\":\"2026-11-30 10:00:00\"";
        Found.Known paid = (Found.Known) askAlipay(trade("TRADE_SUCCESS", paidAt));
        assertThat(paid.standing()).isEqualTo(PaymentStatus.PAID);
        assertThat(paid.events().getFirst().amountMinor()).hasValue(8888);
        assertThat(paid.events().getFirst().effect()).contains(new PaymentEvent.Effect("paid", "2026T1"));
        assertThat(((Found.Known) askAlipay(trade("TRADE_CLOSED", paidAt))).standing())
                .isEqualTo(PaymentStatus.PAID_THEN_REFUNDED);
        assertThat(((Found.Known) askAlipay(trade("TRADE_CLOSED", ""))).standing())
                .isEqualTo(PaymentStatus.ENDED_UNPAID);
        assertThat(((Found.Known) askAlipay(trade("WAIT_BUYER_PAY", ""))).standing())
                .isEqualTo(PaymentStatus.OPEN);
        assertThat(askAlipay("{\"code\":\"40004\",\"sub_code\":\"ACQ.TRADE_NOT_EXIST\"}"))
                .isInstanceOf(Found.NoSuch.class);
        assertThat(askAlipay("{\"code\":\"20000\",\"sub_code\":\"isp.unknow-error\"}"))
                .asInstanceOf(type(Found.Failed.class))
                .returns(false, Found.Failed::isOurs);
    }

    @Test
    void ourRequestToAlipayIsSignedOverItsRawSortedParameters() throws InterruptedException {
        askAlipay(trade("TRADE_SUCCESS", ""));
        ApiSimulator.Got got = api.questions().getFirst();
        assertThat(got.method() + " " + got.resource()).isEqualTo("POST /gateway.do?charset=UTF-8");
        assertThat(signedParameters(got))
                .containsEntry("biz_content", "{\"out_trade_no\":\"o-1\"}")
                .containsEntry("timestamp", "2026-11-30 20:00:00")
                .containsEntry("method", "alipay.trade.query");
    }

    /** Fails unless the signature covers all of them. */
    private static Map<String, String> signedParameters(ApiSimulator.Got got) {
        Map<String, String> sent = new TreeMap<>(Map.of("charset", "UTF-8"));
        for (String pair : got.body().split("&")) {
            String[] parts = pair.split("=", 2);
            sent.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        String signature = sent.remove("sign");
        String text = sent.entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
        assertThat(signature).isEqualTo(sign(OURS, text));
        return sent;
    }

    @Test
    void rejectsUnsignedAlipayResponse() throws InterruptedException {
        String node = trade("TRADE_SUCCESS", "");
        for (String body : new String[] {
            "{\"alipay_trade_query_response\":" + node + "}",
            "{\"alipay_trade_query_response\":" + node + ",\"sign\":\"" + sign(OURS, node) + "\"}",
            "{\"alipay_trade_query_response\":" + node.replace("88.88", "99.99") + ",\"sign\":\"" + sign(THEIRS, node)
                    + "\"}",
            "{\"alipay_trade_query_response\":" + node + ",\"sign\":\"" + sign(THEIRS, node)
                    + "\",\"alipay_trade_query_response\":{}}"
        }) {
            api.answering(_ -> Reply.of(body));
            assertThat(alipay().stateQuery().orElseThrow().ask(Subject.of("", "o-1"), ApiSimulator.tools()))
                    .isInstanceOf(Found.Failed.class);
        }
    }

    @Test
    void queriesEachSubMerchantOfAPartner() throws InterruptedException {
        api.answering(got ->
                got.resource().equals("/v3/pay/partner/transactions/out-trade-no/o-1?sp_mchid=1900000109&sub_mchid=22")
                        ? signedByWechat(200, order("SUCCESS"))
                        : signedByWechat(404, "{\"code\":\"ORDER_NOT_EXIST\"}"));
        assertThat(wechat(api, "11", "22").stateQuery().orElseThrow().ask(Subject.of("", "o-1"), ApiSimulator.tools()))
                .isInstanceOf(Found.Known.class);
    }

    @Test
    void findsACombinedOrder() throws InterruptedException {
        api.answering(got -> got.path().equals("/v3/combine-transactions/out-trade-no/o-1")
                ? signedByWechat(200, "{\"sub_orders\":[" + order("SUCCESS").replace("total", "total_amount") + "]}")
                : signedByWechat(404, "{\"code\":\"ORDER_NOT_EXIST\"}"));
        assertThat(((Found.Known) askWechat()).events().getFirst().amountMinor())
                .hasValue(100);
    }

    @ParameterizedTest
    @CsvSource({"400, true", "403, true", "404, true", "429, false", "500, false", "503, false"})
    void onlyA4xxToTheCombinedQueryLeavesTheOrderUnknown(int status, boolean isUnknown) throws InterruptedException {
        api.answering(got -> got.path().contains("combine")
                ? signedByWechat(status, "{\"code\":\"ANY\"}")
                : signedByWechat(404, "{\"code\":\"ORDER_NOT_EXIST\"}"));
        assertThat(askWechat()).isInstanceOf(isUnknown ? Found.NoSuch.class : Found.Failed.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 404})
    void aBadSignatureOnTheCombinedQueryIsAFailure(int status) throws InterruptedException {
        api.answering(got -> got.path().contains("combine")
                ? signedByWechat(status, "{}", OURS, ApiSimulator.NOW.getEpochSecond(), PUBLIC_KEY_ID)
                : signedByWechat(404, "{\"code\":\"ORDER_NOT_EXIST\"}"));
        assertThat(askWechat()).isInstanceOf(Found.Failed.class);
    }

    @Test
    void anOpenOrderIsUnknownAlsoByAnUnsignedResponse() throws InterruptedException {
        api.answering(_ -> Reply.of(404, "{\"code\":\"ORDER_NOT_EXIST\"}"));
        assertThat(askWechat()).isInstanceOf(Found.NoSuch.class);
    }

    @Test
    void aRateLimitEndsTheSearchAmongSubMerchants() throws InterruptedException {
        api.answering(_ -> signedByWechat(429, "{\"code\":\"FREQUENCY_LIMITED\"}"));
        wechat(api, "11", "22", "33").stateQuery().orElseThrow().ask(Subject.of("", "o-1"), ApiSimulator.tools());
        assertThat(api.questions()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''    | {"mchid":"1900000109",IDS}                     | 1900000109 | ''
        ''    | {"mchid":"1900000222",IDS}                     | 1900000222 | merchant-id
        11    | {"sp_mchid":"1900000109","sub_mchid":"11",IDS} | 11         | ''
        11    | {"sp_mchid":"1900000109","sub_mchid":"22",IDS} | 22         | sub-merchant-ids
        ''    | {"sp_mchid":"1900000109","sub_mchid":"22",IDS} | 22         | sub-merchant-ids
        ''    | <xml><mch_id><![CDATA[1900000222]]></mch_id><out_trade_no>o-1</out_trade_no><transaction_id>42</transaction_id></xml> | 1900000222 | merchant-id
        """)
    void namesTheKeyThatLacksAWechatMerchant(String listed, String webhook, String merchant, String key) {
        var query = (listed.isEmpty() ? wechat(api) : wechat(api, listed))
                .stateQuery()
                .orElseThrow();
        byte[] content = webhook.replace("IDS", "\"out_trade_no\":\"o-1\",\"transaction_id\":\"42\"")
                .getBytes(StandardCharsets.UTF_8);
        assertThat(query.paidOrder(content)).contains(new PaidOrder("o-1", merchant, key));
    }

    @Test
    void namesTheTokenThatAnAlipayServiceProviderLacks() {
        byte[] gbk =
                "app_id=1&auth_app_id=2&seller_id=2088&subject=%B6%A9%B5%A5&out_trade_no=o-1&trade_status=TRADE_SUCCESS"
                        .getBytes(StandardCharsets.UTF_8);
        assertThat(alipay().stateQuery().orElseThrow().paidOrder(gbk))
                .contains(new PaidOrder("o-1", "2088", "app-auth-token"));
    }

    @Test
    void aServiceProvidersTokenIsSignedInQueriesAndBills(@TempDir Path folder) throws Exception {
        BoundProvider partner = api.bound(
                "alipay",
                Map.of(
                        "public-key",
                        base64(THEIRS.getPublic().getEncoded()),
                        "app-id",
                        "2021000000000000",
                        "app-auth-token",
                        "202611BB1f",
                        "app-private-key",
                        base64(OURS.getPrivate().getEncoded())));
        api.answering(_ -> Reply.of(503, ""));

        partner.stateQuery().orElseThrow().ask(Subject.of("", "o-1"), ApiSimulator.tools());
        partner.statementSource()
                .orElseThrow()
                .fetch(
                        new StatementSource.Wanted(
                                "trade", LocalDate.parse("2026-11-29"), ZoneOffset.UTC, "", "", 1 << 20),
                        folder.resolve("bill"),
                        ApiSimulator.tools());

        assertThat(api.questions())
                .hasSize(2)
                .allSatisfy(got -> assertThat(signedParameters(got)).containsEntry("app_auth_token", "202611BB1f"));
    }

    @Test
    void aQueriedAlipayTradeHasItsOwnCurrency() throws InterruptedException {
        var paid = (Found.Known) askAlipay(trade("TRADE_SUCCESS", ",\"trans_currency\":\"USD\""));
        assertThat(paid.events().getFirst().currency()).isEqualTo("USD");
    }

    @Test
    void showsTheCodeOfAnUnsignedWechatError() throws InterruptedException {
        api.answering(_ -> Reply.of(400, "{\"code\":\"PARAM_ERROR\"}"));
        assertThat(((Found.Failed) askWechatAboutAPayment()).why().english())
                .contains("PARAM_ERROR")
                .doesNotContain("key");
    }

    @Test
    void readsAnAlipayErrorInGbk() throws InterruptedException {
        api.answering(_ -> Reply.of(
                "{\"error_response\":{\"code\":\"40002\",\"sub_code\":\"isv.invalid-app-id\",\"sub_msg\":\"无效的参数\"}}"
                        .getBytes(Charset.forName("GBK"))));
        var failed =
                (Found.Failed) alipay().stateQuery().orElseThrow().ask(Subject.of("", "o-1"), ApiSimulator.tools());
        assertThat(failed.why().english()).contains("isv.invalid-app-id");
        assertThat(failed.isOurs()).isTrue();
    }
}
