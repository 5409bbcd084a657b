package tallygate.gateway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tallygate.project.Repository;

/** Generates the command reference below the introduction of cli.md. Run with {@code -Dtallygate.docs=apply} to update it. */
class CliReferenceTest {
    private static final String START = "## tallygate\n";
    private static final Set<String> MANAGEMENT_OPTIONS = Set.of("--config", "--url", "--token-file", "--json");

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void theReferenceMatchesTheHelp(String language) throws IOException {
        Path file = Repository.root().resolve("docs/" + language + "/cli.md");
        String current = Files.readString(file);
        var page = new StringBuilder(current.substring(0, current.indexOf(START)));
        CommandLine root = Main.commandLine()
                .setResourceBundle(ResourceBundle.getBundle("tallygate.messages.help", Locale.of(language)));
        describe(root.getCommandSpec(), language.equals("zh"), page);
        String expected = page.toString().stripTrailing() + "\n";
        if ("apply".equals(System.getProperty("tallygate.docs"))) {
            Files.writeString(file, expected);
        }
        assertThat(file).as("update it with -Dtallygate.docs=apply").hasContent(expected);
    }

    private static void describe(CommandSpec command, boolean isChinese, StringBuilder page) {
        String name = command.qualifiedName();
        assertThat(command.usageMessage().description()).as(name).isNotEmpty();
        page.append(name.split(" ").length > 2 ? "### " : "## ").append(name).append("\n\n");
        page.append((text(command.usageMessage().description()) + " "
                        + text(command.usageMessage().footer()))
                .strip());
        page.append("\n\n");
        List<ArgSpec> arguments = command.args().stream()
                .filter(argument -> !argument.hidden() && !isCommon(command, argument))
                .toList();
        if (!arguments.isEmpty()) {
            page.append(isChinese ? "| 参数 | 说明 |" : "| Argument | Description |")
                    .append("\n|---|---|\n");
            for (ArgSpec argument : arguments) {
                assertThat(text(argument.description()))
                        .as("%s %s", name, argument)
                        .isNotBlank();
                assertThat(label(argument)).as(name).doesNotContain("<arg");
                page.append("| `%s`%s | %s |\n"
                        .formatted(
                                label(argument).replace("|", "\\|"),
                                !argument.required() ? "" : isChinese ? "（必填）" : " (required)",
                                text(argument.description())));
            }
            page.append('\n');
        }
        command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden())
                .forEach(child -> describe(child, isChinese, page));
    }

    private static boolean isCommon(CommandSpec command, ArgSpec argument) {
        return argument instanceof OptionSpec option
                && (option.usageHelp()
                        || option.versionHelp()
                        || (command.findOption("--token-file") != null
                                && MANAGEMENT_OPTIONS.contains(option.longestName())));
    }

    private static String label(ArgSpec argument) {
        String value = argument.arity().max() == 0
                ? ""
                : argument.arity().min() == 0 ? "[" + argument.paramLabel() + "]" : argument.paramLabel();
        return argument instanceof OptionSpec option
                ? (String.join(", ", option.names()) + " " + value).strip()
                : value;
    }

    private static String text(String[] lines) {
        return String.join(" ", lines).replace("%n", " ").strip();
    }
}
