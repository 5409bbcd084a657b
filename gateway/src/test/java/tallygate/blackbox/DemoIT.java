package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.deploy.Deployment;
import tallygate.gateway.embedded.TestServers;
import tallygate.project.TestPorts;

/** The README's run command, and the command that it prints. */
@Tag("smoke")
class DemoIT {
    private static final Pattern DELIVERY =
            Pattern.compile("\\[demo receiver] \\S+ order=(?!WEB-)(\\S+) effect=(\\S+) deltaMinor=(-?\\d+)");

    @Test
    void takesACheckoutPaymentWithARefundToItsReceiver(@TempDir Path folder) throws Exception {
        TestServers.assumeServerProgram();
        TestServers.linkPrograms(folder.resolve("data/demo"));
        Map<String, String> environment = Map.of(
                "TALLYGATE_LANG", "en",
                "TALLYGATE__SERVER__CALLBACKS__BIND", "127.0.0.1:" + TestPorts.next(),
                "TALLYGATE__SERVER__MANAGEMENT__BIND", "127.0.0.1:" + TestPorts.next());
        Path output = folder.resolve("output.txt");
        var builder = new ProcessBuilder(RunningGateway.launcher().toString(), "serve", "--demo", "week")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process serve = builder.start();
        try {
            String sign = await().atMost(Duration.ofMinutes(2))
                    .failFast(() -> assertThat(serve.isAlive())
                            .as(Files.readString(output))
                            .isTrue())
                    .until(
                            () -> Files.readAllLines(output).stream()
                                    .filter(line -> line.contains(" sign "))
                                    .toList(),
                            lines -> !lines.isEmpty())
                    .getFirst();

            var sent = Deployment.run(folder, environment, List.of("sh", "-c", sign));

            assertThat(sent.exit()).as(sent.text()).isZero();
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(DELIVERY.matcher(Files.readString(output))
                                    .results()
                                    .map(delivery ->
                                            delivery.group(2) + " " + Long.signum(Long.parseLong(delivery.group(3)))))
                            .containsOnlyOnce("paid 1", "refunded -1"));
            assertThat(DELIVERY.matcher(Files.readString(output))
                            .results()
                            .map(delivery -> delivery.group(1))
                            .distinct())
                    .hasSize(1);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(Files.readString(output)).containsPattern("order=WEB-\\d+ effect=charged-back"));
        } finally {
            serve.destroy();
            serve.waitFor();
        }
    }
}
