package tallygate.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Style that a formatter cannot see. Each banned thing names its substitute. */
class TidyTest {

    private static final Map<Pattern, String> BANNED_IN_JAVA = Map.of(
            Pattern.compile("\\b(TO" + "DO|FIX" + "ME|X" + "XX)\\b"), "an issue",
            Pattern.compile("\\bSystem\\.(out|err)\\.print(?!.*// console)"), "a logger, or the command's own output",
            Pattern.compile("\\.printStackTrace\\("), "a log line that says what happens next",
            Pattern.compile("INSERT" + " IGNORE"),
                    "ON DUPLICATE KEY UPDATE id = id: IGNORE hides truncation and bad values",
            Pattern.compile("@auth" + "or|@since \\d"), "git blame");

    private static final Set<String> TOP_LEVEL = Set.of(
            "pom.xml",
            "gateway",
            "callback-handlers",
            "signature",
            "config",
            "loadtest",
            "docs",
            "Dockerfile",
            "README.md",
            "README.zh-CN.md",
            "ARCHITECTURE.md",
            "DECISIONS.md",
            "CHANGELOG.md",
            "CONTRIBUTING.md",
            "LICENSE",
            "target",
            // What the README's commands leave in a clone.
            "data",
            "secrets",
            "tallygate-data",
            "tallygate.yaml");

    @Test
    void sourcesContainNoBannedPattern() {
        List<String> violations = new ArrayList<>();
        for (Path file : Repository.files(".java")) {
            int number = 0;
            for (String line : Repository.text(file).split("\n", -1)) {
                number++;
                for (Map.Entry<Pattern, String> banned : BANNED_IN_JAVA.entrySet()) {
                    if (banned.getKey().matcher(line).find()) {
                        violations.add(file + ":" + number + " '" + line.strip() + "': use " + banned.getValue());
                    }
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    @Test
    void everyMainPackageIsDocumentedAndNullMarked() {
        Set<Path> packages = Repository.files(".java").stream()
                .filter(p -> p.toString().contains("src/main/java"))
                .map(Path::getParent)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(packages)
                .isNotEmpty()
                .allSatisfy(p -> assertThat(Repository.root().resolve(p).resolve("package-info.java"))
                        .exists()
                        .content()
                        .contains("@NullMarked")
                        .contains("/**"));
    }

    @Test
    void theRepositoryRootHasOnlyKnownEntries() throws Exception {
        try (Stream<Path> top = Files.list(Repository.root())) {
            assertThat(top.map(p -> p.getFileName().toString()).filter(n -> !n.startsWith(".")))
                    .isSubsetOf(TOP_LEVEL);
        }
    }
}
