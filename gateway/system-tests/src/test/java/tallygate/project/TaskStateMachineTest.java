package tallygate.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskState;

/** The state machine of a task stays in one place, and the manual shows it as it is. */
class TaskStateMachineTest {
    /** From the start of a statement to its conditions. A derived table may come before the table's name. */
    private static final Pattern UPDATE =
            Pattern.compile("(?s)\\bUPDATE\\s[^;]*?\\basync_task\\b[^;]*?\\bSET\\b(.*?)(?:\\bWHERE\\b|;)");

    private static final Pattern SETS_STATE =
            Pattern.compile("(?:^|,)[\\s\"+]*(?:t\\.|async_task\\.)?(?:status|wait_reason)\\s*=");

    @Test
    void onlyOnePackageChangesAStatusOrAWaitReason() {
        List<Path> changing = Repository.applicationSources().stream()
                .filter(file -> UPDATE.matcher(Repository.text(file))
                        .results()
                        .anyMatch(update -> SETS_STATE
                                .matcher(update.group(1).replaceAll("\\([^()]*\\)", ""))
                                .find()))
                .toList();

        assertThat(changing)
                .extracting(file -> file.getFileName().toString())
                .contains("WorkSql.java", "BookingUpdates.java", "OperatorUpdates.java");
        assertThat(changing)
                .extracting(Path::getParent)
                .containsOnly(Path.of("gateway/core/src/main/java/tallygate/gateway/task/store"));
    }

    @Test
    void onlyTheTaskModelAndSqlNameTheStoredFlags() {
        assertThat(Repository.applicationSources())
                .filteredOn(file -> Repository.text(file).contains("PaymentFlag"))
                .isNotEmpty()
                .allMatch(file -> file.toString().contains("/gateway/task/")
                        || Repository.text(file).contains("import tallygate.gateway.jdbc."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void theManualHasTheOperatorsPartOfTheTable(String language) {
        List<String> rows = Repository.text(Path.of("docs", language, "tasks.md"))
                .lines()
                .filter(line -> line.matches("\\| `[a-z]+` \\| \\d \\|.*"))
                .map(line -> line.replaceFirst("(\\| \\d \\|)[^|]*\\|", "$1"))
                .map(line -> line.replaceFirst(" \\(\\[[^|]*\\)\\)", ""))
                .toList();

        assertThat(rows)
                .containsExactlyElementsOf(Stream.of(TaskState.values())
                        .map(TaskStateMachineTest::row)
                        .toList());
    }

    private static String row(TaskState state) {
        var row =
                new StringBuilder("| `" + state.word() + "` | " + state.status().code() + " |");
        for (TaskEvent action : List.of(TaskEvent.RETRY, TaskEvent.RESOLVE, TaskEvent.RESEND, TaskEvent.RELEASE)) {
            row.append(
                    action.after(state).map(next -> " `" + next.word() + "` |").orElse(" – |"));
        }
        return row.toString();
    }
}
