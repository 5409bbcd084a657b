package tallygate.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.config.key.Section;

/** Checks the examples on the retry policy pages against the code. */
class RetryPagesTest {
    private static final Pattern EXAMPLE = Pattern.compile("```yaml\\n(.*?)```\\n", Pattern.DOTALL);

    @Test
    void bothLanguagesShowTheSameExamples() throws IOException {
        assertThat(examples("zh"))
                .extracting(Example::yaml)
                .isEqualTo(examples("en").stream().map(Example::yaml).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void everyExampleLoads(String language) throws IOException {
        assertThat(examples(language))
                .hasSize(4)
                .allSatisfy(example -> assertThat(example.loads()).isTrue());
    }

    @Test
    void theFirstExampleIsTheDefault() throws IOException {
        assertThat(examples("en").getFirst().retry()).isEqualTo(Section.defaults(RetryConfig.GROUP, RetryConfig::from));
    }

    private static Path page(String language) {
        return Path.of("../docs", language, "retry-policies.md");
    }

    private static List<Example> examples(String language) throws IOException {
        return EXAMPLE.matcher(Files.readString(page(language)))
                .results()
                .map(match -> new Example(match.group(1)))
                .toList();
    }

    private record Example(String yaml) {
        boolean loads() {
            return yaml.startsWith("routes:")
                    ? !Yaml.config(yaml).routes().isEmpty()
                    : retry().backoff().retriesMax() >= 0;
        }

        RetryConfig retry() {
            return Yaml.config("routes:\n  r:\n    handler: { kind: log }\n    retry:\n" + yaml.indent(6))
                    .routes()
                    .values()
                    .iterator()
                    .next()
                    .retry();
        }
    }
}
