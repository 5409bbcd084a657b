package tallygate.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashMonitorTest {
    /** A process is written as the minutes since its start and since its last report, with "stopped" after a clean stop. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a node freezes | 600 3, 600 0 | true
        it has been silent only briefly | 600 1, 600 0 | false
        it has been silent for a day | 3000 1500, 3000 0 | false
        a scale-down | 600 3 stopped, 600 0 | false
        its pod comes back under another name | 600 3, 600 0, 2 0 | false
        the only node is restarted | 600 30, 3 0 | false
        it is restarted at once | 600 30, 30 0 | false
        it crashes just after a clean restart | 30 30, 600 30 stopped, 29 0 | false
        it is killed in a rolling update that has started its successor | 600 3, 600 0, 4 0 | false
        the other node is updated meanwhile | 600 30, 600 9 stopped, 8 0 | true
        a new node freezes soon | 6 3, 600 0 | true
        two freeze and one is replaced | 600 9, 600 8, 600 0, 2 0 | true
        """)
    void theFirstProcessIsMissedOnlyWhileFewerNodesRun(String name, String processes, boolean isMissed) {
        List<RunStore.Run> runs = Stream.of(processes.split(", "))
                .map(process -> process.split(" ", -1))
                .map(words -> new RunStore.Run("host", minutes(words[0]), minutes(words[1]), words.length > 2))
                .toList();

        assertThat(CrashMonitor.isMissed(runs.getFirst(), runs)).as(name).isEqualTo(isMissed);
    }

    private static Duration minutes(String number) {
        return Duration.ofMinutes(Long.parseLong(number));
    }
}
