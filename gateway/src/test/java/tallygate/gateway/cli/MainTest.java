package tallygate.gateway.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tallygate.gateway.cli.support.ApiAccess;

class MainTest {
    @Test
    void theHelpListsEveryCommandOnOneScreen() {
        String help = TestCommands.run("--help").out();

        assertThat(help)
                .contains(Main.commandLine().getHelp().subcommands().keySet())
                .containsSubsequence("Everyday:", "init", "deliveries", "Go live:", "Repair:", "Access:")
                .doesNotContain("drill-service");
        assertThat(help.lines()).hasSizeLessThanOrEqualTo(36).allMatch(line -> line.length() <= 80);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        paymnets                            | Did you mean: payments
        retry                               | Did you mean: deliveries retry
        pause                               | Did you mean: routes pause
        deliveries resolv                   | Did you mean: resolve
        init --provider wechat --handler a.B | did you mean wechatpay-v2, wechatpay-v3
        init --provider alipya --handler a.B | did you mean alipay?
        init --provider alipay --provider stripe --name x --handler a.B | --name needs
        deliveries                          | Choose a command.
        jobs plan                           | --all
        rejected verify                     | --endpoint
        reconcile                           | Choose a command.
        jobs plan --route a --task=,        | --task must not be empty
        import-tasks --table t --processing rn | is not a valid value for --processing.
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deliveries list",
                "jobs plan",
                "replay",
                "rejected list",
                "ledger totals",
                "ledger export",
                "ledger verify"
            })
    void refusesEveryEmptyFilter(String words) {
        CommandLine command = Main.commandLine(words.split(" ", -1));
        for (String word : words.split(" ", -1)) {
            command = Objects.requireNonNull(command.getSubcommands().get(word));
        }
        assertThat(command.getCommandSpec().options())
                .filteredOn(option -> option.auxiliaryTypes()[0] == String.class && !option.required())
                .map(CommandLine.Model.OptionSpec::longestName)
                .filteredOn(name -> !List.of("--after", "--reason", "--zone").contains(name))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(TestCommands.run(
                                        (words.replace("replay", "replay --from 2026-05-02") + " " + name + " ")
                                                .split(" ", -1))
                                .err())
                        .contains(name + " must not be empty"));
    }

    @ParameterizedTest
    @CsvSource({
        "jobs list, token, 0, the connection failed",
        "jobs list, 'two\nlines', 0, token",
        "jobs list, token, 65536, --url",
        "audit verify --heads FILE, token, 0, not valid JSON"
    })
    void namesNoJavaClassWhenACallFails(
            String command, String token, int portOffset, String reason, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), token);
        try (var notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String typed =
                    command + " --token-file FILE --url http://127.0.0.1:" + (notListening.getLocalPort() + portOffset);

            var result = TestCommands.run(typed.replace("FILE", file.toString()).split(" "));

            assertThat(result.exit()).isEqualTo(69);
            assertThat(result.err()).contains(reason).doesNotContain("Exception", "lines");
        }
    }

    @Test
    void aFolderGivenAsAStatementIsAFileErrorAndNoOutage(@TempDir Path folder) {
        assertThatThrownBy(
                        () -> ApiAccess.of(folder.resolve("tallygate.yaml")).upload("/api/v1/statements/shop", folder))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("Is a directory");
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
