package tallygate.gateway.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shortest possible {@code bench} and checks the output format that scripts rely on. */
@Tag("nightly")
class BenchIT {
    @Test
    void printsItsFiguresAndCleansUp(@TempDir Path directory) throws Exception {
        List<String> command =
                Distribution.packaged().gateway("bench", "--json", "--seconds", "1", "--dir", directory.toString());
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        // Invalid, so that a private gateway that inherits it does not start.
        builder.environment().put("TALLYGATE__DATABASE__URL", "of-the-real-installation");
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        JsonNode result = new ObjectMapper().readTree(out);
        for (String figure : List.of(
                "/intake/perSecond",
                "/intake/gatewayMicros",
                "/intake/databaseMicros",
                "/intake/p99Micros",
                "/intakeWide/perSecond",
                "/through/donePerSecond",
                "/lone/acknowledgedMicros",
                "/lone/insertMicros")) {
            assertThat(result.at(figure).asDouble()).as("%s in %s", figure, out).isPositive();
        }
        assertThat(result.at("/through/receivedMinor").asLong())
                .isPositive()
                .isEqualTo(result.at("/through/sentMinor").asLong());
        assertThat(result.at("/intake/connections").asInt()).isEqualTo(64);

        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left).isEmpty();
        }
    }
}
