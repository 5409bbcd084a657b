package tallygate.gateway.cli.restore;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.database.check.RestoredQueries;
import tallygate.gateway.jdbc.SessionSettings;
import tallygate.gateway.schema.OwnTables;
import tallygate.gateway.task.store.RestoredLanes;

/**
 * The SQL that replaces Tallygate's tables in a database. It is written in full before any of it runs, so that bad
 * input is found while the old tables still exist, and so that a server's own log does not yet contain the restore.
 *
 * @param routes those to pause
 * @param countsCheckouts ends with a query, whose result the client prints. Only the server can apply the logs.
 */
record RestoreScript(
        String database,
        Path dump,
        List<Path> logs,
        BinlogReplay.Limits limits,
        Collection<String> routes,
        boolean countsCheckouts) {
    /**
     * The script may be run on another server than the configured one. MySQL has no SIGNAL here, so a column's name is
     * the message.
     */
    private static final String STOP_IF_IN_USE = """
        SET @check = IF(EXISTS (SELECT 1 FROM information_schema.columns
                                 WHERE table_schema = DATABASE() AND table_name = 'node' AND column_name = 'lease_until'),
          'SELECT COUNT(*) INTO @gateways FROM node WHERE lease_until > UTC_TIMESTAMP(3)', 'SET @gateways = 0');
        PREPARE in_use FROM @check;
        EXECUTE in_use;
        SET @check = IF(@gateways > 0, 'SELECT `a gateway is using this database, so nothing was changed`', 'DO 0');
        PREPARE in_use FROM @check;
        DEALLOCATE PREPARE in_use;
        """;

    /** A session that was ended after the backup must not come back. */
    private static final String END_SESSIONS = "DELETE FROM user_session;\nCOMMIT;\n";

    /** Creates the file, readable by its owner only, or nothing. */
    BinlogReplay.Result writeTo(Path file) throws IOException {
        Files.deleteIfExists(file); // a script from an earlier attempt must not pass for this one
        Path partial = Files.createTempFile(file.toAbsolutePath().getParent(), "restore", ".partial");
        try {
            BinlogReplay.Result result;
            try (Writer out = Files.newBufferedWriter(partial, StandardCharsets.ISO_8859_1)) {
                result = write(out);
                writePause(out);
                if (countsCheckouts) {
                    out.write(RestoredQueries.WAITING_CHECKOUTS + ";\n");
                }
                out.write(END_SESSIONS);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            return result;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** A replayed event leaves the session at the time of its log. */
    private void writePause(Writer out) throws IOException {
        out.write("SET timestamp = DEFAULT;\nUSE `%s`;\n".formatted(database));
        for (String statement : RestoredLanes.statements(routes)) {
            out.write(statement + ";\n");
        }
        out.write("COMMIT;\n");
    }

    private BinlogReplay.Result write(Writer out) throws IOException {
        Set<String> tables = OwnTables.names();
        DumpFilter.Snapshot snapshot = new DumpFilter(dump, database, tables).copyTo(Writer.nullWriter());
        out.write("USE `%s`;\n".formatted(database));
        out.write(STOP_IF_IN_USE);
        writeRehearsal(out, snapshot);
        // Tables of later migrations are dropped too, or they would keep rows about tasks that the dump lacks.
        // The migration history stays until the dump replaces it, because it marks these tables as ours.
        String dropped = tables.stream()
                .filter(name ->
                        !name.equals(OwnTables.HISTORY) && !OwnTables.views().contains(name))
                .collect(Collectors.joining("`, `", "`", "`"));
        out.write("SET foreign_key_checks = 0;\nDROP VIEW IF EXISTS %s;\nDROP TABLE IF EXISTS %s;\n"
                .formatted(String.join(", ", OwnTables.views()), dropped));
        new DumpFilter(dump, database, tables).copyTo(out);
        out.write("COMMIT;\nSET NAMES utf8mb4;\nSET autocommit = 1, unique_checks = 1, foreign_key_checks = 1;\n");
        if (logs.isEmpty()) {
            return new BinlogReplay.Result(0, Optional.empty(), List.of(RestoreException.message("dump.only")));
        }
        if (!snapshot.database().equals(database)) {
            throw new RestoreException("dump.renamed", snapshot.database(), database);
        }
        LogPosition start = snapshot.position().orElseThrow(() -> new RestoreException("dump.no-position", dump));
        // Migrations are replayed in the mode in which they ran. With its default, MySQL 8.0.19 refuses some.
        out.write("SET sql_mode = '%s', time_zone = '+00:00';\n".formatted(SessionSettings.SQL_MODE));
        return new BinlogReplay(database, tables, limits, out).replay(logs, start);
    }

    /**
     * Runs each kind of statement on a scratch table. The client stops at the first error, and so before anything is
     * dropped.
     */
    private void writeRehearsal(Writer out, DumpFilter.Snapshot snapshot) throws IOException {
        out.write("-- An error before the first DROP of a real table means a missing privilege. Nothing has changed"
                + " then.\n");
        String firstLog = snapshot.position().map(LogPosition::file).orElse("");
        for (Path file : logs) {
            if (String.valueOf(file.getFileName()).equals(firstLog)) {
                try (var log = new BinlogFile(file)) {
                    out.write(log.next().map(BinlogReplay::formatStatement).orElse(""));
                }
            }
        }
        out.write("""
            DROP VIEW IF EXISTS tallygate_rehearsal_view;
            DROP TABLE IF EXISTS tallygate_rehearsal;
            CREATE TABLE tallygate_rehearsal (id INT PRIMARY KEY);
            LOCK TABLES tallygate_rehearsal WRITE;
            ALTER TABLE tallygate_rehearsal DISABLE KEYS;
            INSERT INTO tallygate_rehearsal VALUES (1);
            DELETE FROM tallygate_rehearsal;
            UNLOCK TABLES;
            CREATE VIEW tallygate_rehearsal_view AS SELECT id FROM tallygate_rehearsal;
            """);
        if (snapshot.hasTriggers()) {
            out.write(
                    "CREATE TRIGGER tallygate_rehearsal BEFORE INSERT ON tallygate_rehearsal FOR EACH ROW SET NEW.id ="
                            + " 1;\n");
        }
        out.write("DROP VIEW tallygate_rehearsal_view;\nDROP TABLE tallygate_rehearsal;\n");
    }
}
