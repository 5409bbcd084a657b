package tallygate.gateway.bootstrap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.database.RestoreEvidence;
import tallygate.gateway.database.RestoreEvidence.Seen;
import tallygate.gateway.json.PlainJson;

/** Remembers the database's newest rows in the data folder, so that the next start notices a restored snapshot. */
final class LastSeen {
    private static final Logger log = LoggerFactory.getLogger(LastSeen.class);

    private final RestoreEvidence database;
    private final Path file;
    private @Nullable Seen written;

    LastSeen(RestoreEvidence database, Path dataDir) {
        this.database = database;
        this.file = dataDir.resolve("last-seen.json");
    }

    /**
     * True if the database lacks rows that the file records, in which case the node starts with its routes paused.
     * False also if the file is missing, damaged, or from another installation.
     */
    boolean hasDatabaseGoneBack() {
        try {
            return database.hasLost(Seen.of(PlainJson.MAPPER.readTree(Files.readString(file))));
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException | DateTimeException e) {
            log.warn("{} cannot be read, so this start cannot notice a restore: {}", file, e.toString());
            return false;
        }
    }

    synchronized void record() {
        Seen now = database.read();
        if (written != null && written.hasRowsOf(now)) {
            return;
        }
        written = now;
        try {
            Path fresh = file.resolveSibling("last-seen.tmp");
            Files.createDirectories(fresh.getParent());
            Files.writeString(fresh, now.json());
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            log.warn("{} cannot be written, so the next start may not notice a restore: {}", file, e.toString());
        }
    }
}
