package tallygate.gateway.reconcile.statement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.Sentence;
import tallygate.config.StatementConfig;
import tallygate.config.text.Language;

class ProviderFormatTest {
    @Test
    void theConfigurationOffersEveryTradeFormatAndNoOther() {
        Stream<String> rows = Stream.of(ProviderFormat.values())
                .filter(format -> !format.isFund())
                .map(ProviderFormat::code);

        assertThat(Stream.concat(rows, Stream.of("csv"))).containsExactlyInAnyOrderElementsOf(StatementConfig.FORMATS);
    }

    @Test
    void everyFundBillBelongsToATradeBill() {
        assertThat(Stream.of(ProviderFormat.values()).flatMap(format -> format.fund().stream()))
                .containsExactlyElementsOf(Stream.of(ProviderFormat.values())
                        .filter(ProviderFormat::isFund)
                        .toList());
    }

    @ParameterizedTest
    @EnumSource
    void aRefusalCanSayWhatToUploadInstead(ProviderFormat format) {
        for (Language language : Language.values()) {
            assertThat(Sentence.of("upload." + format.code()).in(language))
                    .isNotBlank()
                    .doesNotContain("upload.");
        }
    }
}
