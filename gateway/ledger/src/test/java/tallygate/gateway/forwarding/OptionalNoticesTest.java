package tallygate.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionalNoticesTest {
    @ParameterizedTest
    @CsvSource({
        "alipay, refunded, true",
        "alipay, paid, false",
        "lakala, refunded, true",
        "braintree, refunded, true",
        "braintree, refund-reversed, false",
        "braintree, charged-back, false",
        "vnpay, refunded, true",
        "ecpay, refund-reversed, true",
        "wechatpay-v3, refunded, false",
        "wechatpay-v3, charged-back, true",
        "google-play, refunded, false",
        "stripe, refunded, false",
        "an-operators-own, refunded, false"
    })
    void onlyWhatAProviderDoesNotAlwaysNotifyIsOptional(String provider, String kind, boolean isOptional) {
        assertThat(OptionalNotices.include(provider, kind)).isEqualTo(isOptional);
    }
}
