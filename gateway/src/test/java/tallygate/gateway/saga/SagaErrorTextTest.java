package tallygate.gateway.saga;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.config.text.Language;

class SagaErrorTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        step stock failed: HTTP 409 sold out {0}                                  | 步骤 stock 失败：HTTP 409 sold out {0}
        step stock exhausted its retries (4): no complete answer within PT1M30S   | 步骤 stock 的重试已用尽（4 次）：90s 内没有收到完整响应
        step pay failed: USD 0.00 of USD 50.00 was paid within 30m                | 步骤 pay 失败：应付 USD 50.00，30m 内实付 USD 0.00
        PT99999999999999999999H                                                   | PT99999999999999999999H
        PT                                                                        | PT
        """)
    void translatesOnlyTheGatewaysOwnWords(String stored, String chinese) {
        assertThat(SagaErrorText.read(stored).in(Language.CHINESE)).isEqualTo(chinese);
        assertThat(SagaErrorText.read(stored).english()).isEqualTo(stored.replace("PT1M30S", "90s"));
    }
}
