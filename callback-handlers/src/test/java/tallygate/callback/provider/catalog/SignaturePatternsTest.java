package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Anyone can send a long header, so finding the signature in it must take linear time. */
class SignaturePatternsTest {
    private static final Path DEFINITIONS = Path.of("src/main/resources/tallygate/callback/provider/providers");

    static List<String> patterns() throws IOException {
        var yaml = new Load(LoadSettings.builder().build());
        List<String> patterns = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(DEFINITIONS, "*.yaml")) {
            for (Path file : files) {
                Files.readAllLines(file).stream()
                        .filter(line -> line.contains("(?<sig>"))
                        .map(line -> (Map<?, ?>) yaml.loadFromString(line.substring(line.indexOf('{'))))
                        .forEach(signature -> patterns.add((String) signature.get("pattern")));
            }
        }
        return patterns;
    }

    @ParameterizedTest
    @MethodSource("patterns")
    void readsEachCharacterOnlyAFewTimes(String pattern) {
        for (String part : List.of("x", " ", ",", "t=", "&signature=", "LKLAPI-SHA256withRSA ")) {
            var text = new CountedText(part.repeat(8_000 / part.length()));

            assertThat(Pattern.compile(pattern).matcher(text).find()).isFalse();
            assertThat(text.reads).as("reads of '%s' repeated", part).isLessThan(20 * text.length());
        }
    }

    private static final class CountedText implements CharSequence {
        private final String text;
        private int reads;

        CountedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            reads++;
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
