package tallygate.gateway.cli.restore;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.mysql.schema.OwnTables;

/**
 * The SQL that replaces Tallygate's tables in a database. It is written in full before any of it runs, so that bad input is found
 * while the old tables still exist, and so that a server's own log does not yet contain the restore.
 */
record RestoreScript(String database, Path dump, List<Path> logs, BinlogReplay.Limits limits) {
    /** Creates the file, readable by its owner only, or nothing. */
    BinlogReplay.Result writeTo(Path file) throws IOException {
        Files.deleteIfExists(file); // a script from an earlier attempt must not pass for this one
        Path partial = Files.createTempFile(file.toAbsolutePath().getParent(), "restore", ".partial");
        try {
            BinlogReplay.Result result;
            try (Writer out = Files.newBufferedWriter(partial, StandardCharsets.ISO_8859_1)) {
                result = write(out);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            return result;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private BinlogReplay.Result write(Writer out) throws IOException {
        Set<String> tables = OwnTables.names();
        // Tables of later migrations are dropped too, or they would keep rows about tasks that the dump lacks.
        // The migration history stays until the dump replaces it, because it marks these tables as ours.
        String dropped = tables.stream()
                .filter(name ->
                        !name.equals(OwnTables.HISTORY) && !OwnTables.views().contains(name))
                .collect(Collectors.joining("`, `", "`", "`"));
        out.write("USE `%s`;\nSET foreign_key_checks = 0;\nDROP VIEW IF EXISTS %s;\nDROP TABLE IF EXISTS %s;\n"
                .formatted(database, String.join(", ", OwnTables.views()), dropped));
        DumpFilter.Snapshot snapshot = new DumpFilter(dump, database, tables).copyTo(out);
        out.write("COMMIT;\nSET NAMES utf8mb4;\nSET autocommit = 1, unique_checks = 1, foreign_key_checks = 1;\n");
        if (logs.isEmpty()) {
            return new BinlogReplay.Result(0, Optional.empty(), List.of(RestoreException.message("dump.only")));
        }
        if (!snapshot.database().equals(database)) {
            throw new RestoreException("dump.renamed", snapshot.database(), database);
        }
        LogPosition start = snapshot.position().orElseThrow(() -> new RestoreException("dump.no-position", dump));
        return new BinlogReplay(database, tables, limits, out).replay(logs, start);
    }
}
