package tallygate.gateway.admin.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonIndenterTest {
    @Test
    void indentsEachLevel() {
        assertThat(JsonIndenter.of("{\"a\":{\"b\":1}}", "content").lines())
                .containsExactly("{", "  \"a\" : {", "    \"b\" : 1", "  }", "}");
    }

    @Test
    void nestingDoesNotMultiplyTheText() {
        String nested = "{\"a\":".repeat(900) + "1" + "}".repeat(900);

        assertThat(JsonIndenter.of(nested, "content").length()).isLessThan(12 * nested.length());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1e999999999]", "[5E-999999999]", "[1e99999999999]", "[100e2147483647]"})
    void doesNotExpandAnExponent(String json) {
        assertThat(JsonIndenter.of(json, "content")).hasSizeLessThan(30);
    }
}
