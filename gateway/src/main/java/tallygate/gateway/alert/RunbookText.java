package tallygate.gateway.alert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.config.text.Language;

/** Reads an alert's runbook from the manual that the distribution contains. */
public final class RunbookText {
    private RunbookText() {}

    /** The page's introduction and the alert's section, in Markdown; empty for an unknown kind or outside a distribution. */
    public static Optional<String> read(String kind, Language language) {
        return Optional.ofNullable(System.getProperty("tallygate.home"))
                .flatMap(home -> read(Path.of(home, "config", "docs"), kind, language));
    }

    static Optional<String> read(Path manual, String kind, Language language) {
        String page = Runbooks.link(kind).split("#", 2)[0];
        Path file = manual.resolve(language.locale().getLanguage())
                .resolve("runbooks")
                .resolve(page);
        try {
            String[] sections = Files.readString(file).split("(?m)^(?=## )", -1);
            return Stream.of(sections)
                    .filter(section -> section.startsWith("## " + kind + "\n"))
                    .findFirst()
                    .map(section -> (sections[0] + section).strip());
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
