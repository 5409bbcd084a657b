package tallygate.gateway.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileNotFoundException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.config.LocalHandlerConfig;
import tallygate.config.value.Secret;

class FailureTextTest {
    private final FailureText text = new FailureText(new LocalHandlerConfig(
            "shop.Payments",
            Optional.empty(),
            Optional.empty(),
            Map.of("api-key", new Secret("s3cr3t")),
            Duration.ofSeconds(30)));

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 9, 500})
    void theInnermostCauseComesFirst(int wrappers) {
        Throwable failure = new FileNotFoundException("apiclient_key.pem");
        for (int i = 0; i < wrappers; i++) {
            failure = new IllegalStateException("no bean ".repeat(100), failure);
        }

        assertThat(text.details(failure, Duration.ZERO).body())
                .startsWith("java.io.FileNotFoundException: apiclient_key.pem");
        assertThat(text.summaryWithMessages(failure)).startsWith("java.io.FileNotFoundException: apiclient_key.pem");
        assertThat(text.summary(failure))
                .startsWith("java.io.FileNotFoundException")
                .doesNotContain("apiclient_key.pem", "no bean");
    }

    @Test
    void causesThatFormACircleAreShownOnce() {
        var inner = new IllegalStateException("inner");
        var outer = new IllegalArgumentException("outer", inner);
        inner.initCause(outer);

        assertThat(text.details(outer, Duration.ZERO).body())
                .containsOnlyOnce(": inner")
                .containsOnlyOnce(": outer");
    }

    /** MyBatis starts its messages with a line break. */
    @Test
    void messagesAreMaskedAndKeptOnOneLine() {
        var failure = new IllegalArgumentException(
                "\n### points-per-yuan is wrong\n### key s3cr3t", new NumberFormatException("li@example.com"));

        assertThat(text.summaryWithMessages(failure))
                .isEqualTo("java.lang.NumberFormatException: ••••; wrapped by java.lang.IllegalArgumentException:"
                        + " ### points-per-yuan is wrong ### key •••");
    }
}
