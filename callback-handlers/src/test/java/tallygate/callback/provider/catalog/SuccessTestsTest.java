package tallygate.callback.provider.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Which response bodies each provider takes for success. */
@Tag("slow")
class SuccessTestsTest {
    private static ProviderFixture fixture(String provider) {
        return ConformanceTest.all().stream()
                .filter(endpoint -> endpoint.provider().equals(provider))
                .findFirst()
                .map(ProviderFixture::of)
                .orElseGet(() -> ProviderFixture.of(provider, new Credentials(Map.of())));
    }

    private static RawRequest webhook(String target, String body, Header... headers) {
        return new RawRequest("POST", "https", "pay.example", target, List.of(headers), body.getBytes(UTF_8), "");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        wechatpay-v2   => true  => <xml><return_code><![CDATA[SUCCESS]]></return_code><return_msg><![CDATA[处理成功!]]></return_msg></xml>
        wechatpay-v2   => true  => <?xml version="1.0" encoding="GBK"?> <xml> <return_msg>成功</return_msg> <return_code> SUCCESS </return_code> </xml>
        wechatpay-v2   => true  => SUCCESS
        wechatpay-v2   => false => <xml><return_code>FAIL</return_code><return_msg>SUCCESS</return_msg></xml>
        wechatpay-v2   => false => <xml><return_msg><![CDATA[<return_code>SUCCESS</return_code>]]></return_msg><return_code>FAIL</return_code></xml>
        wechatpay-v2   => false => <!DOCTYPE html><html></html>
        wechatpay-v2   => false => ``
        wechat-virtual => true  => ``
        wechat-virtual => true  => {"ErrCode": 0, "ErrMsg": "success"}
        wechat-virtual => true  => <xml><ErrCode>0</ErrCode></xml>
        wechat-virtual => true  => <xml><Encrypt><![CDATA[AAAA]]></Encrypt></xml>
        wechat-virtual => false => {"ErrCode": 99999, "ErrMsg": "success"}
        wechat-virtual => false => <xml><ErrCode>1</ErrCode></xml>
        alipay         => true  => success
        alipay         => false => fail
        alipay         => false => ``
        allinpay       => false => error
        epay           => true  => SUCCESS
        epay           => true  => order 7: success
        epay           => false => fail
        jdpay          => true  => ok
        jdpay          => false => fail
        antom          => true  => {"result": {"resultStatus": "S", "resultCode": "SUCCESS", "resultMessage": "Success"}}
        antom          => false => {"result": {"resultStatus": "F", "resultCode": "FAIL"}}
        douyin-mini    => true  => {"err_tips": "ok", "err_no": 0}
        douyin-mini    => false => {"err_no": 400, "err_tips": "business fail"}
        douyin-trade   => true  => {"err_tips": "ok", "err_no": 0}
        douyin-trade   => false => {"err_no": 1, "data": {"err_no": 0}}
        huifu          => true  => RECV_ORD_ID_20260601
        huifu          => false => fail
        lakala         => true  => {"code": "SUCCESS", "message": "ok"}
        lakala         => false => {"code": "FAIL"}
        ecpay          => true  => 1|OK
        ecpay          => false => 0|CheckMacValue Error
        gmo-pg         => true  => 0
        gmo-pg         => false => 1
        vnpay          => true  => {"RspCode": "02", "Message": "Order already confirmed"}
        vnpay          => false => {"RspCode": "01", "Message": "Order not found"}
        vnpay          => false => not JSON
        zalopay        => true  => {"return_code": 2}
        zalopay        => true  => {"returncode": 1}
        zalopay        => false => {"return_code": 0}
        zalopay        => false => {"return_code": -1}
        zen            => false => {"status": "error"}
        tpay           => true  => TRUE
        tpay           => false => FALSE
        opayo          => false => Status=INVALID
        2checkout      => true  => <html><EPAYMENT>20260601080000|ab</EPAYMENT></html>
        2checkout      => false => Bad signature
        robokassa      => true  => OK5
        robokassa      => false => OK6
        robokassa      => false => bad sign
        """)
    void readsTheBody(String provider, boolean isSuccess, String body) {
        ProviderFixture fixture = fixture(provider);
        RawRequest webhook = provider.equals("huifu") ? fixture.request() : webhook("/", "InvId=5");

        assertThat(fixture.provider().successTest(webhook).orElseThrow().test(body))
                .isEqualTo(isSuccess);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stripe",
                "paypal",
                "adyen",
                "adyen-platform",
                "paymongo",
                "unionpay",
                "wechatpay-v3",
                "wechatpay-v3-sm",
                "douyinpay"
            })
    void readsOnlyTheStatus(String provider) {
        assertThat(fixture(provider).provider().successTest(webhook("/", "{}"))).isEmpty();
    }

    @Test
    void theKindOfWebhookMayDecide() {
        assertThat(fixture("fiuu").provider().successTest(webhook("/", "nbcb=2")))
                .isEmpty();
        assertThat(fixture("fiuu")
                        .provider()
                        .successTest(webhook("/", "nbcb=1"))
                        .orElseThrow())
                .accepts("CBTOKEN:MPSTATOK")
                .rejects("");
        assertThat(fixture("midtrans").provider().successTest(webhook("/", "{}")))
                .isEmpty();
        RawRequest snap = webhook("/v1.0/debit/notify", "{}", new Header("X-Signature", "x"));
        assertThat(fixture("midtrans").provider().successTest(snap).orElseThrow())
                .accepts("{\"responseCode\":\"2005600\"}")
                .rejects("{\"responseCode\":\"4015600\"}");
    }

    @ParameterizedTest
    @MethodSource("tallygate.callback.provider.catalog.ConformanceTest#signed")
    void ourOwnAcknowledgementPasses(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        String body = new String(fixture.genuine(fixture.request()).success().body(), UTF_8).strip();

        assertThat(fixture.provider().successTest(fixture.request()).filter(test -> !test.test(body)))
                .isEmpty();
    }
}
