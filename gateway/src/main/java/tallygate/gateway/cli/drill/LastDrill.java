package tallygate.gateway.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import tallygate.gateway.json.PlainJson;

/**
 * The result of the last drill, kept in {@code last-drill.json} in the data directory.
 *
 * @param broken the exercises that did not pass
 */
public record LastDrill(Instant at, int rounds, int exercises, int broken) {
    private static final String FILE = "last-drill.json";

    public void write(Path dataDir) throws IOException {
        Files.createDirectories(dataDir);
        Path fresh = Files.createTempFile(dataDir, "last-drill", ".tmp");
        String json = PlainJson.MAPPER
                .createObjectNode()
                .put("at", at.toString())
                .put("rounds", rounds)
                .put("exercises", exercises)
                .put("broken", broken)
                .toString();
        Files.writeString(fresh, json + "\n");
        Files.move(fresh, dataDir.resolve(FILE), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Empty if the file is missing or invalid. */
    public static Optional<LastDrill> read(Path dataDir) {
        try {
            JsonNode json = PlainJson.MAPPER.readTree(Files.readString(dataDir.resolve(FILE)));
            return Optional.of(new LastDrill(
                    Instant.parse(json.path("at").asText()),
                    json.path("rounds").asInt(),
                    json.path("exercises").asInt(),
                    json.path("broken").asInt(Integer.MAX_VALUE)));
        } catch (IOException | DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Whether the drill was long enough, and clean, to count as passed in the go-live checklist. */
    public boolean hasPassedInFull() {
        return rounds >= 3 && exercises > 0 && broken == 0;
    }
}
