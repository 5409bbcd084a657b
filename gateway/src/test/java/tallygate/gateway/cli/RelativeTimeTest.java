package tallygate.gateway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

class RelativeTimeTest {
    private static Stream<CommandLine> commands(CommandLine parent) {
        return Stream.concat(
                Stream.of(parent), parent.getSubcommands().values().stream().flatMap(RelativeTimeTest::commands));
    }

    @Test
    void everyOptionForATimeTakesADurationBeforeNow() {
        List<OptionSpec> times = commands(Main.commandLine())
                .flatMap(command -> command.getCommandSpec().options().stream())
                .filter(option -> option.paramLabel().equals("TIME") || option.auxiliaryTypes()[0] == Instant.class)
                .toList();

        assertThat(times).hasSizeGreaterThan(10).allSatisfy(option -> {
            Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            // Other required options are missing.
            option.command().parser().collectErrors(true);
            String[] words = (option.command().qualifiedName() + " " + option.longestName() + " 1h60m").split(" ");
            option.command().root().commandLine().parseArgs(Arrays.copyOfRange(words, 1, words.length));

            String parsed = option.typedValues().getFirst().toString().replaceAll("Optional\\[|]", "");
            assertThat(Instant.parse(parsed).plus(Duration.ofHours(2))).isBetween(before, Instant.now());
        });
    }

    @Test
    void aRefusedTimeGetsAnExampleOfBothForms() {
        assertThat(TestCommands.run("sign", "--at", "yesterday").err()).contains("2026-11-30T08:00:00Z", "2h or 7d");
    }
}
