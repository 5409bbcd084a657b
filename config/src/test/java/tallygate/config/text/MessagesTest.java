package tallygate.config.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MessagesTest {
    @Test
    void insertsArgumentsAsPlainText() {
        assertThat(Messages.of("sample", Language.ENGLISH).get("failed", "$1{1}", 8080))
                .isEqualTo("Order $1{1} wasn't delivered to port 8080");
        assertThat(Messages.of("sample", Language.CHINESE).get("failed", "A", 8080))
                .isEqualTo("端口 8080 未收到订单 A");
    }

    @Test
    void theSettingOverridesTheLocale() {
        assertThat(Language.fromEnvironment(Map.of("LANG", "zh_CN.UTF-8"))).isEqualTo(Language.CHINESE);
        assertThat(Language.fromEnvironment(Map.of("LANG", "zh_CN.UTF-8", "TALLYGATE_LANG", "en")))
                .isEqualTo(Language.ENGLISH);
    }

    @Test
    void choosesTheSingularForOne() {
        Messages messages = Messages.of("sample", Language.ENGLISH);
        assertThat(messages.get("days", 1)).isEqualTo("1 day");
        assertThat(messages.get("days", 0)).isEqualTo("0 days");
        assertThat(messages.get("days", "1,001")).isEqualTo("1,001 days");
    }
}
