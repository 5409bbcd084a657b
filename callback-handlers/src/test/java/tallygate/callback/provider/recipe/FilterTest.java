package tallygate.callback.provider.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterTest {
    @ParameterizedTest
    @CsvSource({
        "150.00, 150.0",
        "150.26, 150.26",
        "150, 150.0",
        "+.5, 0.5",
        "1.5E7, 15000000.0",
        "1.500, 1.500",
        "5E-999999999, 5E-999999999",
        "1e99999999, 1e99999999",
        "1e99999999999, 1e99999999999",
        "free, free"
    })
    void trimZeroRewritesAnAmountInAnyNotationAndNothingElse(String written, String signed) {
        assertThat(Filter.parse("trim-zero").apply(written.getBytes(UTF_8)))
                .asString(UTF_8)
                .isEqualTo(signed);
    }
}
