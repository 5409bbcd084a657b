package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;

class AlertWordingTest {
    @ParameterizedTest
    @ValueSource(strings = {"error", "why"})
    void aChineseMessageTranslatesTheStoredError(String fact) {
        var stored = Sentence.of("outcome.not-queried", Sentence.of("outcome.query.refused", 403));
        var alert = new Alert(AlertKind.PROVIDER_NOT_ASKED, "shop", Alert.Severity.CRITICAL, "failed", Map.of())
                .withError(fact, stored);

        assertThat(new AlertText("node", Optional.empty(), Language.CHINESE, ZoneOffset.UTC)
                        .body(AlertMessage.of(List.of(alert), List.of(), 0, Instant.EPOCH)))
                .contains("无法查询渠道：渠道返回 HTTP 403：凭据")
                .doesNotContain("the provider");
    }

    @ParameterizedTest
    @ValueSource(strings = {"task-failed", "failed-task-ratio", "route-failing", "receiver-away", "work-delay"})
    void anAlertAboutInquiriesNamesTheProviderAndNoReceiver(String kind) {
        var wording = new AlertWording(Language.ENGLISH);

        assertThat(wording.describe(kind, "tallygate:confirm:stripe", "", Map.of()))
                .contains("provider")
                .doesNotContain("receiver");
        assertThat(wording.describe(kind, "orders", "", Map.of())).doesNotContain("provider");
    }
}
