package tallygate.gateway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MainTest {
    @Test
    void theHelpListsEveryCommandOnOneScreen() {
        String help = TestCommands.run("--help").out();

        assertThat(help)
                .contains(Main.commandLine().getHelp().subcommands().keySet())
                .containsSubsequence("Start:", "init", "Look:", "deliveries", "Fix:", "Maintain:")
                .doesNotContain(" tasks", "lanes", "drill-service");
        assertThat(help.lines()).hasSizeLessThanOrEqualTo(36).allMatch(line -> line.length() <= 80);
    }

    @ParameterizedTest
    @CsvSource({
        "tasks list, deliveries list",
        "tasks run-again, deliveries resend",
        "tasks resend, deliveries resend",
        "lanes pause, routes pause",
        "ledger search, payments list",
        "ledger order, payments show"
    })
    void releasedNamesStillWork(String released, String current) {
        assertThat(TestCommands.run((released + " --help").split(" ")).out()).startsWith("Usage: tallygate " + current);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        paymnets                            | Did you mean: payments
        deliveries                          | Choose a command.
        deliveries list --stauts failed     | Did you mean: --status
        deliveries list --limit many        | is not a valid value for --limit.
        deliveries list --limit 1 --limit 2 | Give --limit only once.
        deliveries resolve A-1              | --reason  Note for the audit log.
        deliveries show A-1 A-2             | does not take "A-2"
        ledger adjust --order A-1           | --currency  ISO 4217 code.
        """)
    void explainsMistakes(String typed, String sentence) {
        var result = TestCommands.run(typed.split(" "));

        assertThat(result.exit()).isEqualTo(64);
        assertThat(result.err()).contains(sentence);
    }

    @Test
    void completesTheCurrentNames() {
        assertThat(TestCommands.run("completion").out())
                .contains("deliveries resend", "--order-prefix")
                .doesNotContain("lanes");
    }

    @Test
    void createsOnlyTheNamedCommand() {
        assertThat(Main.commandLine(new String[] {"serve", "--help"}).getSubcommands())
                .containsOnlyKeys("serve");
    }

    @Test
    void registersAllCommandsIfNoneIsNamed() {
        int all = Main.commandLine().getSubcommands().size();

        assertThat(Main.commandLine(new String[0]).getSubcommands()).hasSize(all);
        assertThat(Main.commandLine(new String[] {"--help"}).getSubcommands()).hasSize(all);
        assertThat(Main.commandLine(new String[] {"server"}).getSubcommands()).hasSize(all);
    }
}
