package tallygate.callback.provider.code;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.callback.provider.code.CodeEndpoints.WECHAT_VIRTUAL;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** WeChat's message push, with the known answer that WxJava's tests take from WeChat's sample code. */
class WechatVirtualTest {
    private static final String ENCRYPTED =
            "jn1L23DB+6ELqJ+6bruv21Y6MD7KeIfP82D6gU39rmkgczbWwt5+3bnyg5K55bgVtVzd832WzZGMhkP72vVOfg==";

    private static RawRequest request(String method, String parameter, String signed, String body) {
        String target = "/callbacks/shop?timestamp=1&nonce=2&echostr=77&" + parameter + "="
                + HashAlgorithm.SHA1.hex(signed.getBytes(StandardCharsets.UTF_8));
        return new RawRequest(method, "https", "h", target, List.of(), body.getBytes(StandardCharsets.UTF_8), "");
    }

    @Test
    void answersOnlyASignedHandshake() {
        VerificationResult result =
                WECHAT_VIRTUAL.bound().judge(request("GET", "signature", "12pamtest", ""), Optional.empty());
        assertThat(((VerificationResult.Handshake) result).answer().body())
                .asString()
                .isEqualTo("77");
        assertThat(WECHAT_VIRTUAL.refusal(request("GET", "signature", "12other", "")))
                .isEqualTo(Reason.SIGNATURE_MISMATCH);
    }

    @Test
    void decryptsTheKnownAnswerAndChecksItsAppId() {
        RawRequest request = request(
                "POST",
                "msg_signature",
                "12" + ENCRYPTED + "pamtest",
                "<xml><Encrypt>" + ENCRYPTED + "</Encrypt></xml>");
        assertThat(WECHAT_VIRTUAL.with("app-id", "wx1").refusal(request)).isEqualTo(Reason.MERCHANT_MISMATCH);
        // The sample's message is plain text, so with the right id among several it fails only when it is parsed.
        assertThat(WECHAT_VIRTUAL.withAll("app-id", "wx1", "wxb11529c136998cb6").refusal(request))
                .isEqualTo(Reason.BODY_MALFORMED);
    }

    @Test
    void rejectsAPlainMessage() {
        assertThat(WECHAT_VIRTUAL.refusal(
                        request("POST", "signature", "12pamtest", "{\"Event\":\"xpay_goods_deliver_notify\"}")))
                .isEqualTo(Reason.SIGNATURE_MISSING);
    }
}
