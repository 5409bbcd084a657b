package tallygate.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MessageBundlesTest {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d+}");

    static List<Path> englishBundles() {
        return Repository.files("_en.properties");
    }

    @ParameterizedTest
    @MethodSource("englishBundles")
    void bothLanguagesHaveTheSameKeysAndPlaceholders(Path english) throws IOException {
        assertThat(signatures(Path.of(english.toString().replace("_en.", "_zh."))))
                .hasSameElementsAs(signatures(english));
    }

    private static List<String> signatures(Path file) throws IOException {
        var bundle = new Properties();
        bundle.load(new StringReader(Repository.text(file)));
        return bundle.stringPropertyNames().stream()
                .map(key -> key
                        + PLACEHOLDER
                                .matcher(bundle.getProperty(key))
                                .results()
                                .map(MatchResult::group)
                                .distinct()
                                .sorted()
                                .toList())
                .toList();
    }
}
