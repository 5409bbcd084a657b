package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.deploy.Deployment;

class LauncherIT {
    @TempDir
    private Path folder;

    private Deployment.Said serveHelp(Map<String, String> environment) throws IOException {
        return Deployment.run(
                folder, environment, List.of(RunningGateway.launcher().toString(), "serve", "--help"));
    }

    @ParameterizedTest
    @CsvSource({
        "TALLYGATE_JAVA_OPTS, G1, Using G1",
        "JAVA_TOOL_OPTIONS, Z, Using The Z",
        "JDK_JAVA_OPTIONS, Serial, Using Serial"
    })
    void startsWithTheCollectorThatTheUserNames(String variable, String collector, String logged) throws IOException {
        String log = " -Xlog:gc:stderr";
        String choice = "-XX:+Use" + collector + "GC";
        var said = serveHelp(
                variable.startsWith("TALLYGATE")
                        ? Map.of(variable, choice + log)
                        : Map.of(variable, choice, "TALLYGATE_JAVA_OPTS", log));

        assertThat(said.text()).contains(logged);
        assertThat(said.exit()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"Linux, true", "Darwin, false"})
    void asksForHugePagesOnlyOnLinux(String system, boolean isAsked) throws IOException {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"25\"\n");
        for (var program :
                Map.of("uname", "echo " + system, "java", "echo \"$@\"").entrySet()) {
            Path file = Files.writeString(bin.resolve(program.getKey()), "#!/bin/sh\n" + program.getValue() + "\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }

        String options = serveHelp(Map.of("JAVA_HOME", folder.toString(), "PATH", bin + ":" + System.getenv("PATH")))
                .text();

        assertThat(options).contains("UseParallelGC");
        assertThat(options.contains("UseTransparentHugePages")).isEqualTo(isAsked);
    }
}
