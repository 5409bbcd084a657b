package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.project.InstalledPrograms;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/** Runs each tutorial's shell blocks in an empty folder, and expects the lines of its text blocks in the output. */
class TutorialsIT {
    @TempDir
    private Path folder;

    private static String blocks(String language, String page, String kind) {
        return Pattern.compile("(?s)```" + kind + "\n(.*?)```")
                .matcher(Repository.text(Path.of("docs", language, page)))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    @Test
    void stripeTutorialWorksAsWritten() throws Exception {
        follow("tutorial-stripe.md");
    }

    @Test
    @Tag("full")
    void wechatAndAlipayTutorialWorksAsWritten() throws Exception {
        follow("tutorial-wechat-alipay.md");
    }

    private void follow(String page) throws Exception {
        assumeTrue(InstalledPrograms.program(Path.of("/usr/bin/php")).isPresent(), "php is not installed");
        assumeTrue(InstalledPrograms.program(Path.of("/usr/bin/curl")).isPresent(), "curl is not installed");
        String commands = blocks("en", page, "sh");
        assertThat(blocks("zh", page, "sh")).isEqualTo(commands);
        String management = "127.0.0.1:" + TestPorts.next();
        Path output = folder.resolve("output.txt");
        var builder = new ProcessBuilder(
                        "bash",
                        "-ec",
                        "trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT\n"
                                + commands.replace("127.0.0.1:9000", "127.0.0.1:" + TestPorts.next())
                                        .replace("127.0.0.1:8081", management))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        RunningGateway.launcher().getParent() + ":" + System.getenv("PATH"),
                        "TALLYGATE_LANG",
                        "en",
                        "TALLYGATE_JAVA_OPTS",
                        "-XX:TieredStopAtLevel=1",
                        "TALLYGATE__SERVER__WARM_UP",
                        "0s",
                        "TALLYGATE__SERVER__DRAIN__DELAY",
                        "0s",
                        "TALLYGATE__SERVER__CALLBACKS__BIND",
                        "127.0.0.1:" + TestPorts.next(),
                        "TALLYGATE__SERVER__MANAGEMENT__BIND",
                        management));
        Process shell = builder.start();
        try {
            boolean finished = shell.waitFor(4, TimeUnit.MINUTES);
            String printed = Files.readString(output);
            assertThat(finished && shell.exitValue() == 0).as("%s", printed).isTrue();
            assertThat(printed).contains(blocks("en", page, "text").lines().toList());
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }
}
