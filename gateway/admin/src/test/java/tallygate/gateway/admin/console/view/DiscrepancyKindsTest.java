package tallygate.gateway.admin.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.project.Repository;

/** Every discrepancy kind has a label and documentation in both languages. */
class DiscrepancyKindsTest {
    private static final Pattern WORD = Pattern.compile("`([a-z-]+)`");

    private static PageContext look(boolean isChinese) {
        return new PageContext(
                isChinese,
                PageContext.Reader.NOBODY,
                Views.NOTHING_KNOWN,
                "",
                "/",
                "/",
                Optional.empty(),
                "",
                Instant.EPOCH,
                _ -> 0);
    }

    private static List<String> verdicts(String language) throws IOException {
        String text = Files.readString(Repository.root().resolve("docs/" + language + "/runbooks/discrepancies.md"));
        return text.lines().filter(line -> line.startsWith("| ")).toList();
    }

    private static List<String> words(List<String> rows) {
        return rows.stream()
                .map(row -> row.split("\\|"))
                .map(cells -> cells[cells.length == 4 ? 3 : 1])
                .flatMap(cell -> WORD.matcher(cell).results().map(found -> found.group(1)))
                .toList();
    }

    @Test
    void everyKindHasALabelInBothLanguages() throws Exception {
        List<String> documented = words(verdicts("en"));
        List<String> discrepancies = documented.subList(0, documented.indexOf("matched"));
        assertThat(List.of(DiscrepancyKind.values()))
                .map(DiscrepancyKind::code)
                .containsExactlyInAnyOrderElementsOf(discrepancies);
        assertThat(List.of(DiscrepancyKind.values())).map(DiscrepancyKind::code).allSatisfy(kind -> {
            assertThat(DiscrepancyKinds.of(look(false), kind)).isNotEqualTo(kind);
            assertThat(DiscrepancyKinds.of(look(true), kind)).matches(".*\\p{IsHan}.*");
        });
    }

    @Test
    void bothManualsDocumentTheSameKinds() throws Exception {
        assertThat(new TreeSet<>(words(verdicts("zh")))).isEqualTo(new TreeSet<>(words(verdicts("en"))));
    }

    @Test
    void statementKindsAreShownAsSixAndAnUnknownOneByItsCode() {
        assertThat(Stream.of(DiscrepancyKind.values())
                        .filter(kind -> kind.group().isOfStatements())
                        .map(kind -> DiscrepancyKinds.of(look(false), kind.code()))
                        .distinct())
                .hasSize(6);
        assertThat(DiscrepancyKinds.of(look(true), "later-kind")).isEqualTo("later-kind");
    }

    @Test
    void everyRunbookSectionNamesItsKinds() throws IOException {
        for (DiscrepancyKind kind : EnumSet.complementOf(EnumSet.of(DiscrepancyKind.LEDGER_DIFFERS))) {
            String[] link = kind.runbook().split("#", 2);
            String page = Files.readString(Repository.root().resolve("docs/en/runbooks/" + link[0]))
                    .toLowerCase(Locale.ROOT);
            assertThat(page.split("\n## ", -1))
                    .anyMatch(
                            section -> section.startsWith(link[1] + "\n") && section.contains("`" + kind.code() + "`"));
        }
    }
}
