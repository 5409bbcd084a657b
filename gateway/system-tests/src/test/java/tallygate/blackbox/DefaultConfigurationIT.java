package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.deploy.Deployment;

/** Commands in a folder where the demo has run. An invalid value shows which file a command has read. */
@Tag("full")
class DefaultConfigurationIT {
    @TempDir
    private Path folder;

    @BeforeEach
    void writeTheDemosFile() throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("data/demo")).resolve("tallygate.yaml"),
                "# The demo overwrites this file at every start.\n" + binding("of-the-demo"));
    }

    private static String binding(String address) {
        return "server: { management: { bind: " + address + " } }\nendpoints: [{ name: shop, provider: stripe, route: "
                + address + " }]\n";
    }

    private void writeOwn(String yaml) throws IOException {
        Files.writeString(folder.resolve("tallygate.yaml"), yaml);
    }

    private Deployment.Said run(Map<String, String> environment, String command) {
        return Deployment.run(
                folder,
                environment,
                Stream.concat(Stream.of(RunningGateway.launcher().toString()), Stream.of(command.split(" ")))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serve",
                "check-config",
                "check-receiver",
                "sign --endpoint shop",
                "verify --endpoint shop tallygate.yaml",
                "deliveries list",
                "health",
                "checklist",
                "restore-check",
                "restore-script dump.sql",
                "drill"
            })
    void takesTheUsersFileFirst(String command) throws IOException {
        writeOwn(binding("of-the-user"));

        assertThat(run(Map.of(), command).text()).contains("of-the-user").doesNotContain("of-the-demo");
    }

    @Test
    void takesTheDemosFileUntilTheUserHasOne() {
        assertThat(run(Map.of(), "check-config").text()).contains("of-the-demo");
    }

    @Test
    void namesTheMissingFile() throws IOException {
        Files.delete(folder.resolve("data/demo/tallygate.yaml"));

        for (String command : List.of("check-config", "sign --endpoint shop", "checklist")) {
            var said = run(Map.of(), command);
            assertThat(said.text()).contains("tallygate.yaml");
            assertThat(said.exit()).as(command).isEqualTo(78);
        }
    }

    @Test
    void takesTheFileThatTheEnvironmentNamesBeforeBoth() throws IOException {
        writeOwn(binding("of-the-user"));
        Files.writeString(folder.resolve("named.yaml"), binding("of-the-variable"));

        assertThat(run(Map.of("TALLYGATE_CONFIG", "named.yaml"), "serve").text())
                .contains("of-the-variable");
    }

    @Test
    void theDemoStartsBesideTheUsersFileWithADataFolderOfItsOwn() throws IOException {
        writeOwn(binding("of-the-user"));

        var said = run(
                Map.of("TALLYGATE_CONFIG", "tallygate.yaml", "TALLYGATE__SERVER__MANAGEMENT__BIND", "of-the-variable"),
                "serve --demo");

        assertThat(said.text())
                .contains("data/demo/tallygate.yaml", "of-the-variable")
                .doesNotContain("of-the-user");
        assertThat(folder.resolve("data/demo/tallygate.yaml"))
                .content()
                .contains("data-dir: \"" + folder.toRealPath().resolve("data/demo") + "\"");
    }

    @Test
    void aNamedConfigurationIsServedInsteadOfTheDemo() throws IOException {
        writeOwn(binding("of-the-user"));

        assertThat(run(Map.of(), "serve --demo week --config tallygate.yaml").text())
                .contains("--demo", "of-the-user");
    }

    @Test
    void refusesTheDemosDataFolderForAnotherConfiguration() throws IOException {
        writeOwn("data-dir: data/demo\n");

        var said = run(Map.of("TALLYGATE_LANG", "en"), "serve");

        assertThat(said.text()).contains("belongs to the demo");
        assertThat(said.exit()).isEqualTo(78);
    }
}
