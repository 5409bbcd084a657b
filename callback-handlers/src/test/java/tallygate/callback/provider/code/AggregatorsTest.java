package tallygate.callback.provider.code;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.Signature;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.RsaKeys;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.query.TestCertificate;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Chinese aggregators. Each request is signed here by the provider's published formula, not by its definition. */
class AggregatorsTest {
    private static final KeyPair KEY = RsaKeys.next();
    private static final String PUBLIC =
            Base64.getEncoder().encodeToString(KEY.getPublic().getEncoded());
    private static final String EPAY_FIELDS =
            "money=9.9&name=会员&out_trade_no=A-7&pid=1001&trade_no=E1&trade_status=TRADE_SUCCESS&type=alipay";

    private static String sign(String algorithm, String text) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(KEY.getPrivate());
        signature.update(text.getBytes(UTF_8));
        return Base64.getEncoder().encodeToString(signature.sign());
    }

    private static String md5(String text) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(text.getBytes(UTF_8)));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    private static RawRequest get(String query) {
        return new RawRequest(
                "GET",
                "https",
                "h",
                "/callbacks/shop?" + query.replace("会员", encoded("会员")),
                List.of(),
                new byte[0],
                "");
    }

    private static RawRequest post(String body, Header... headers) {
        return TestRequests.post(TestEndpoint.URL, List.of(headers), body.getBytes(UTF_8));
    }

    private static String booked(TestEndpoint endpoint, RawRequest request) {
        PaymentEvent event = endpoint.event(request);
        return event.effect().map(PaymentEvent.Effect::key).orElse("nothing") + " " + event.bizId() + " "
                + event.amountMinor().orElse(0) + " "
                + new String(endpoint.genuine(request).success().body(), UTF_8);
    }

    @Test
    void epayInBothVersionsWithAListOfMerchants() throws Exception {
        TestEndpoint epay = TestEndpoint.of("epay").with("secrets", "key").with("public-key", PUBLIC);
        RawRequest first = get(EPAY_FIELDS + "&param=&sign_type=MD5&sign=" + md5(EPAY_FIELDS + "key"));
        RawRequest second = get(EPAY_FIELDS + "&sign_type=RSA&sign=" + encoded(sign("SHA256withRSA", EPAY_FIELDS)));

        assertThat(booked(epay.withAll("merchant-id", "1000", "1001"), first)).isEqualTo("paid:E1 A-7 990 success");
        assertThat(booked(epay, second)).isEqualTo("paid:E1 A-7 990 success");
        assertThat(epay.withAll("merchant-id", "1000", "1002").refusal(first)).isEqualTo(Reason.MERCHANT_MISMATCH);
    }

    @Test
    void epayDoesNotBookTheShopsOwnPaymentRequest() throws Exception {
        String request = EPAY_FIELDS.replace("&out_trade_no", "&notify_url=x&out_trade_no");
        String disguised = request.replace("&notify_url=", "%26notify_url%3D");

        assertThat(booked(
                        TestEndpoint.of("epay").with("secrets", "key"),
                        get(disguised + "&sign=" + md5(request + "key"))))
                .startsWith("nothing");
    }

    @Test
    void lakalaWithItsCertificate() throws Exception {
        String body =
                "{\"out_trade_no\":\"A-7\",\"trade_no\":\"L1\",\"trade_status\":\"SUCCESS\",\"total_amount\":\"990\"}";
        var header = new Header(
                "Authorization",
                "LKLAPI-SHA256withRSA timestamp=\"1630905585\",nonce_str=\"9003323344\",signature=\""
                        + sign("SHA256withRSA", "1630905585\n9003323344\n" + body + "\n") + "\"");
        TestEndpoint lakala =
                TestEndpoint.of("lakala").with("certificate", TestCertificate.pem("lakala", BigInteger.ONE, KEY));

        assertThat(booked(lakala, post(body, header)))
                .isEqualTo("paid:L1 A-7 990 {\"code\":\"SUCCESS\",\"message\":\"执行成功\"}");
    }

    @Test
    void huifu() throws Exception {
        String data =
                "{\"resp_desc\":\"处理成功\",\"req_seq_id\":\"A-7\",\"hf_seq_id\":\"H1\",\"trans_amt\":\"9.90\",\"trans_stat\":\"S\"}";
        RawRequest request =
                post("resp_code=10000&resp_data=" + encoded(data) + "&sign=" + encoded(sign("SHA256withRSA", data)));

        assertThat(booked(TestEndpoint.of("huifu").with("public-key", PUBLIC), request))
                .isEqualTo("paid:H1 A-7 990 RECV_ORD_ID_A-7");
    }

    @Test
    void allinpay() throws Exception {
        String fields = "cusorderid=A-7&signtype=RSA&trxamt=990&trxcode=VSP501&trxid=T1&trxstatus=0000";
        RawRequest request = post("acct=&sign=" + encoded(sign("SHA1withRSA", fields)) + "&" + fields);

        assertThat(booked(TestEndpoint.of("allinpay").with("public-key", PUBLIC), request))
                .isEqualTo("paid:T1 A-7 990 success");
    }

    @Test
    void allinpayNamesAnUnsupportedSignType() {
        RawRequest request = post("cusorderid=A-7&signtype=MD5&trxid=T1&sign=0123456789ABCDEF0123456789ABCDEF");

        assertThat(TestEndpoint.of("allinpay")
                        .with("public-key", PUBLIC)
                        .bound()
                        .judge(request, Optional.empty()))
                .isInstanceOfSatisfying(
                        VerificationResult.Refused.class,
                        refused -> assertThat(refused.detail()).contains("signtype must be RSA"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"additionalCharges", "additional_charges"})
    void payuIndiaSignsItsFeeUnderEitherName(String field) {
        String signed = "11.80|salt|success|||||||||||a@example.com|Asha|tea|90.00|A-7|k1";
        RawRequest request =
                post("mihpayid=7&status=success&key=k1&txnid=A-7&amount=90.00&productinfo=tea&firstname=Asha"
                        + "&email=a%40example.com&" + field + "=11.80&hash="
                        + HashAlgorithm.SHA512.hex(signed.getBytes(StandardCharsets.UTF_8)));

        assertThat(TestEndpoint.of("payu-india")
                        .with("merchant-key", "k1")
                        .with("secrets", "salt")
                        .event(request)
                        .amountMinor())
                .hasValue(9000);
    }

    @Test
    void anEventWithoutAnIdIsIdentifiedByItsContent() {
        RawRequest request = post(
                "{\"event\":\"singlebillpayment.status\",\"data\":{\"tx_ref\":\"B1\"}}", new Header("verif-hash", "s"));

        assertThat(TestEndpoint.of("flutterwave")
                        .with("secrets", "s")
                        .event(request)
                        .eventId())
                .startsWith("sha256:");
    }

    @Test
    void wechatPayV3TakesAConsoleRefundWithTheV2Key() {
        String key = "192006250b4c09247ec02edce69f6a2d";
        RawRequest refund = TestEndpoint.of("wechatpay-v2")
                .with("secrets", key)
                .maker()
                .genuine(TestEndpoint.sample("refund"), TestEndpoint.URL, TestEndpoint.NOW);
        TestEndpoint v3 = TestEndpoint.of("wechatpay-v3")
                .with("api-v3-key", "0".repeat(32))
                .withById("public-keys", "PUB_KEY_ID_1", PUBLIC);

        assertThat(booked(v3.with("api-v2-key", key), refund))
                .startsWith("refunded:")
                .contains("<return_code>");
        assertThat(v3.refusal(refund)).isEqualTo(Reason.SIGNATURE_MISSING);
    }
}
