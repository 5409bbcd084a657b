package tallygate.gateway.alert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.config.text.Language;

/** Reads the runbook of an alert or discrepancy from the manual that the distribution contains. */
public final class RunbookText {
    private RunbookText() {}

    /** A paragraph, or a verbatim block of commands, a list or a table. */
    public record Block(String text, boolean isVerbatim) {
        /** Every second span is code. */
        public List<String> spans() {
            return List.of(text.split("`", -1));
        }
    }

    /**
     * The kind's section or table row, then the page's general advice; empty for an unknown kind or outside a
     * distribution.
     *
     * @param link a path relative to the runbooks folder; without an anchor, the whole page is meant
     */
    public static Optional<List<Block>> read(String link, String kind, Language language) {
        return Optional.ofNullable(System.getProperty("tallygate.home"))
                .flatMap(home -> read(Path.of(home, "config", "docs"), link, kind, language));
    }

    static Optional<List<Block>> read(Path manual, String link, String kind, Language language) {
        String page = link.split("#", 2)[0];
        Path file = manual.resolve(language.locale().getLanguage())
                .resolve("runbooks")
                .resolve(page);
        try {
            String text = Files.readString(file);
            if (page.equals(link)) {
                return Optional.of(blocks(text));
            }
            String[] sections = text.split("(?m)^(?=## )", -1);
            return Stream.of(sections)
                    .filter(section -> section.startsWith("## " + kind + "\n"))
                    .findFirst()
                    .or(() -> tableRow(text, kind))
                    .map(section -> blocks(section + "\n" + sections[0]));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The explanation in the second cell of the row that names the kind in another cell. */
    private static Optional<String> tableRow(String page, String kind) {
        return page.lines()
                .map(line -> line.split("\\|", -1))
                .filter(cells -> cells.length > 3 && (cells[1] + cells[3]).contains("`" + kind + "`"))
                .map(cells -> cells[2] + "\n")
                .findFirst();
    }

    /** Headings are dropped, and links and emphasis become plain text. */
    private static List<Block> blocks(String markdown) {
        List<Block> blocks = new ArrayList<>();
        String[] parts = markdown.split("(?m)^```.*\n?", -1);
        for (int i = 0; i < parts.length; i++) {
            if (i % 2 == 1) {
                blocks.add(new Block(parts[i].strip(), true));
                continue;
            }
            Stream.of(parts[i].split("\n\n", -1))
                    .map(text -> text.strip()
                            .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                            .replace("**", ""))
                    .filter(text -> !text.isEmpty() && !text.startsWith("#"))
                    .forEach(text -> blocks.add(new Block(text, text.matches("(?s)(\\||- |1\\. ).*"))));
        }
        return blocks;
    }
}
