package tallygate.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.project.InstalledPrograms;

/** The order of the steps of {@code update.sh}, against a script that imitates Docker. {@code .ci/docker} uses a real engine. */
@Tag("slow")
class ComposeUpdateTest {
    /** A node's file holds its health. {@code NEW} is that of the first new node, and {@code MIGRATED} what follows the stop. */
    private static final String DOCKER = """
        #!/bin/sh
        for last; do :; done
        case $* in
          'compose ps --quiet'*) echo "$last" ;;
          'inspect'*Health*) cat "$last" ;;
          'logs'*) echo "$LOG" ;;
          'compose up'*gateway-1) echo "replace $last" >>steps; echo "$NEW" >"$last" ;;
          'compose up'*gateway-2) echo "replace $last" >>steps; echo 'healthy 0' >"$last" ;;
          'compose stop'*) echo "stop $last" >>steps; : >"$last"; echo "$MIGRATED" >gateway-1 ;;
          *mariadb-dump*)
            echo dump >>steps
            printf '%s\\n' "CHANGE MASTER TO MASTER_LOG_FILE='log.000001'" 'CREATE TABLE `async_task`' '-- Dump completed' ;;
          *'FLUSH BINARY LOGS'*) echo 'copy logs' >>steps; printf 'log.000001\\nlog.000002\\n' ;;
          *check-config*) echo check >>steps ;;
          'volume inspect'* | 'inspect'*working_dir*) exit 1 ;;
        esac
        """;

    private static final String WAITING = "event=WAITING_FOR_OLDER_NODES nodes=[gateway-2/1 (0.12.0)]";

    private Path folder;

    @BeforeEach
    void install(@TempDir Path root) throws IOException {
        InstalledPrograms.assumeOpenSsl();
        folder = Deployment.copyOfCompose(root);
        Path docker = Files.createDirectory(folder.resolve("bin")).resolve("docker");
        assertThat(Files.writeString(docker, DOCKER).toFile().setExecutable(true))
                .isTrue();
        Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(folder.resolve("gateway-1"), "healthy 0");
        Files.writeString(folder.resolve("gateway-2"), "healthy 0");
    }

    private Deployment.Said update(String health, String log, String healthAfterStop) {
        Map<String, String> environment = new HashMap<>(Deployment.NO_ENGINE);
        environment.putAll(Map.of("NEW", health, "LOG", log, "MIGRATED", healthAfterStop));
        return Deployment.run(folder, environment, List.of("sh", "-c", "PATH=$PWD/bin:$PATH sh update.sh"));
    }

    private String steps() throws IOException {
        return String.join(", ", Files.readAllLines(folder.resolve("steps")));
    }

    @Test
    void nodesOfOneVersionAreReplacedInTurn() throws IOException {
        var said = update("healthy 0", "", "");

        assertThat(said.exit()).as(said.text()).isZero();
        assertThat(steps()).isEqualTo("dump, copy logs, check, replace gateway-1, replace gateway-2");
        assertThat(said.text()).doesNotContain("restore.sh");
    }

    @Test
    void anOlderNodeStopsOnceTheNewOneWaitsAndItsBackupEndsBeforeTheMigration() throws IOException {
        var said = update("starting 0", WAITING, "healthy 0");

        assertThat(said.exit()).as(said.text()).isZero();
        assertThat(steps())
                .isEqualTo("dump, copy logs, check, replace gateway-1, copy logs, stop gateway-2, replace gateway-2,"
                        + " dump, copy logs");
        String backup = said.text().replaceFirst("(?s).*?Backed up to (\\S+)\\.\n.*", "$1");
        assertThat(said.text()).contains("TALLYGATE_IMAGE=tallygate:before-", "sh restore.sh " + backup + "\n");
        assertThat(folder.resolve(backup).resolve("restored")).exists();
    }

    @Test
    void theOlderNodeKeepsServingIfTheNewOneHasExited() throws IOException {
        var said = update("starting 1", WAITING, "healthy 0");

        assertThat(said.exit()).isNotZero();
        assertThat(steps()).endsWith("check, replace gateway-1");
        assertThat(said.text()).contains("The other node still runs").doesNotContain("restore.sh");
    }

    @Test
    void aFailureAfterTheStopSaysThatNobodyServesAndHowToGoBack() throws IOException {
        var said = update("starting 0", WAITING, "unhealthy 0");

        assertThat(said.exit()).isNotZero();
        assertThat(steps()).endsWith("stop gateway-2");
        assertThat(said.text()).contains("No gateway takes webhooks", "sh restore.sh backups/");
    }
}
