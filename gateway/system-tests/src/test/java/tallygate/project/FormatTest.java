package tallygate.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.JavaFormatterOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every source file is as the formatter writes it. {@code mvn test -Dtest=FormatTest
 * -Dsurefire.failIfNoSpecifiedTests=false -Dtallygate.format=apply} rewrites what is not.
 */
@Tag("slow")
class FormatTest {
    private static final Formatter FORMATTER = Formatter.createFormatter(JavaFormatterOptions.builder()
            .style(JavaFormatterOptions.Style.PALANTIR)
            .build());

    @Test
    void everySourceFileIsFormatted() throws IOException {
        List<Path> unformatted = Repository.files(".java").parallelStream()
                .filter(file -> !formatted(file).equals(Repository.text(file)))
                .toList();
        if ("apply".equals(System.getProperty("tallygate.format"))) {
            for (Path file : unformatted) {
                Files.writeString(Repository.root().resolve(file), formatted(file));
            }
        } else {
            assertThat(unformatted)
                    .as("run FormatTest with -Dtallygate.format=apply")
                    .isEmpty();
        }
    }

    private static String formatted(Path file) {
        try {
            return FORMATTER.formatSourceAndFixImports(Repository.text(file));
        } catch (FormatterException e) {
            throw new IllegalStateException("cannot format " + file, e);
        }
    }
}
