package tallygate.gateway.cli.restore;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import tallygate.gateway.schema.OwnTables;

/**
 * Copies the sections of some tables from the output of {@code mariadb-dump} or {@code mysqldump}. Both escape line
 * breaks in values, so a line that looks like a section's heading is one. Bytes pass through unchanged, as ISO 8859-1.
 */
final class DumpFilter {
    private static final Pattern HOST = Pattern.compile("-- Host: .*? +Database: (.*)");
    private static final Pattern DATABASE = Pattern.compile("-- Current Database: `(.*)`");
    private static final Pattern SECTION = Pattern.compile(
            "-- (?:(?:Table|Temporary table|Temporary view|Final view) structure|Dumping \\w+) for (\\w+)"
                    + " [`'](.*)[`']");
    private static final Pattern POSITION =
            Pattern.compile("(?:-- )?CHANGE [A-Z ]+ TO \\w+_LOG_FILE='([^']+)', \\w+_LOG_POS=(\\d+);");
    private static final Pattern DEFINER = Pattern.compile("DEFINER=`(?:[^`]|``)*`@`(?:[^`]|``)*`");
    private static final Pattern TRIGGER = Pattern.compile("/\\*!50003 CREATE\\*/.*?/\\*!50003 TRIGGER ");

    private enum Part {
        HEADER,
        WANTED,
        OTHER
    }

    private final Path file;
    private final String database;
    private final Set<String> tables;
    private final Set<String> seen = new HashSet<>();
    private Part part = Part.HEADER;
    private boolean isInOtherDatabase;
    private boolean hasTriggers;
    private String dumpedDatabase = "";
    private Optional<LogPosition> position = Optional.empty();

    /**
     * @param database the name under which the tables were dumped
     * @param position of the binary log at the snapshot; empty if the dump does not record it
     */
    record Snapshot(String database, Optional<LogPosition> position, boolean hasTriggers) {}

    /** @param database chooses among several in the dump */
    DumpFilter(Path file, String database, Set<String> tables) {
        this.file = file;
        this.database = database;
        this.tables = tables;
    }

    Snapshot copyTo(Writer out) throws IOException {
        String last = "";
        try (InputStream raw = Files.newInputStream(file);
                var lines = new BufferedReader(new InputStreamReader(
                        file.toString().endsWith(".gz") ? new GZIPInputStream(raw, 1 << 16) : raw,
                        StandardCharsets.ISO_8859_1))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (isWanted(line)) {
                    out.append(line.startsWith("/*!") ? withoutDefiner(line) : line)
                            .append('\n');
                    hasTriggers |= TRIGGER.matcher(line).lookingAt();
                }
                last = line.isBlank() ? last : line;
            }
        } catch (EOFException | ZipException _) {
            throw new RestoreException("dump.incomplete", file);
        }
        if (!last.startsWith("-- Dump completed")) {
            throw new RestoreException("dump.incomplete", file);
        }
        if (!seen.containsAll(Set.of("async_task", OwnTables.HISTORY))) {
            throw new RestoreException("dump.foreign", file, database);
        }
        return new Snapshot(dumpedDatabase, position, hasTriggers);
    }

    /**
     * Naming another user as the owner of a view or trigger needs SUPER. Without the clause, the user who restores owns
     * it.
     */
    static String withoutDefiner(String statement) {
        return DEFINER.matcher(statement).replaceFirst("");
    }

    private boolean isWanted(String line) {
        Matcher change = POSITION.matcher(line);
        if (change.matches()) {
            position = LogPosition.parse(change.group(1) + ":" + change.group(2));
            return false;
        }
        if (line.startsWith("-- ")) {
            readComment(line);
            return false;
        }
        // These would reconfigure replication, or hide the restore from the replicas.
        if (line.startsWith("SET @@GLOBAL.") || line.startsWith("SET @@SESSION.SQL_LOG_BIN")) {
            return false;
        }
        return part == Part.WANTED || (part == Part.HEADER && line.startsWith("/*"));
    }

    private void readComment(String line) {
        Matcher host = HOST.matcher(line);
        Matcher current = DATABASE.matcher(line);
        Matcher section = SECTION.matcher(line);
        if (host.matches()) {
            dumpedDatabase = host.group(1);
        } else if (current.matches()) {
            part = Part.OTHER;
            isInOtherDatabase = !current.group(1).equals(database);
            dumpedDatabase = database;
        } else if (section.matches()) {
            boolean isWanted =
                    !isInOtherDatabase && !section.group(1).equals("database") && tables.contains(section.group(2));
            part = isWanted ? Part.WANTED : Part.OTHER;
            if (isWanted) {
                seen.add(section.group(2));
            }
        }
    }
}
