package tallygate.gateway.cli.restore;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.cli.restore.BinlogEvent.Qualified;
import tallygate.gateway.schema.OwnTables;

/**
 * Writes the committed changes that binary logs hold for some tables, as SQL. Changes to other tables are left out.
 *
 * <p>A log has two kinds of change. A <em>row event</em> holds changed rows, and names its table by a number that a
 * <em>table map</em> event has defined before; both are passed on in a {@code BINLOG} statement. A <em>query event</em>
 * holds SQL text. Of those, {@code CREATE} and {@code ALTER} are replayed, since they are an upgrade after the dump,
 * and so is a migration's {@code DROP TABLE}. Any other change stops the replay unless the operator has chosen to skip it.
 */
final class BinlogReplay {
    /** The beginning of a statement that changes something, up to its first table, view or database. */
    private static final Pattern CHANGE =
            Pattern.compile("""
                (?: \\s++ | /\\*.*?\\*/ | (?:--|\\#)[^\\n]*+ )*+  # leading blanks and comments
                (?<verb> CREATE|ALTER|DROP|TRUNCATE|RENAME|INSERT|REPLACE|UPDATE|DELETE ) \\s++
                (?:  # keywords between the verb and the name
                  (?: OR|REPLACE|LOW_PRIORITY|HIGH_PRIORITY|DELAYED|QUICK|IGNORE|ONLINE|UNIQUE|INTO|FROM
                    | TABLES?|VIEW|IF|NOT|EXISTS
                    | ALGORITHM=\\w+ | DEFINER=\\S+ | SQL\\ SECURITY\\ \\w+ | INDEX\\ \\S+\\ ON
                    | (?<wholeDatabase> DATABASE|SCHEMA )
                  ) \\s++
                )*+
                (?: `? (?<qualifier> [\\w$-]+ ) `? \\. )?
                `? (?<name> [\\w$-]+ )
                """, Pattern.CASE_INSENSITIVE | Pattern.DOTALL | Pattern.COMMENTS);

    private final String database;
    private final Set<String> tables;
    private final Limits limits;
    private final Writer out;

    /** The latest table map event of each wanted table, in Base64, by the table's number. */
    private final Map<Long, String> tableMaps = new HashMap<>();

    private final List<String> warnings = new ArrayList<>();
    private boolean isInTransaction;
    private long transactions;
    private Optional<Instant> lastEvent = Optional.empty();

    /**
     * @param stopAt the first event to leave out
     * @param skipsStatements leaves out statements that cannot be replayed, instead of failing
     */
    record Limits(Optional<LogPosition> stopAt, boolean skipsStatements) {}

    /** @param lastEvent the time up to which the logs reach */
    record Result(long transactions, Optional<Instant> lastEvent, List<String> warnings) {}

    BinlogReplay(String database, Set<String> tables, Limits limits, Writer out) {
        this.database = database;
        this.tables = tables;
        this.limits = limits;
        this.out = out;
    }

    /** @param files in any order; those before {@code start}, and index files, are ignored */
    Result replay(List<Path> files, LogPosition start) throws IOException {
        Map<String, Path> remaining = logsByName(files, start);
        LogPosition from = start;
        do {
            Path file = remaining.remove(from.file());
            if (file == null) {
                throw new RestoreException("log.missing", from.file(), start);
            }
            try (var log = new BinlogFile(file)) {
                boolean hasReachedStop = replayFile(log, from, remaining.isEmpty());
                if (hasReachedStop) {
                    return result();
                }
            }
            from = from.nextFile();
        } while (!remaining.isEmpty());
        if (limits.stopAt().isPresent()) {
            throw new RestoreException("log.no-stop", limits.stopAt().get());
        }
        return result();
    }

    private static Map<String, Path> logsByName(List<Path> files, LogPosition start) throws RestoreException {
        Map<String, Path> logs = new HashMap<>();
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            if (start.isAtOrBefore(name) && logs.put(name, file) != null) {
                throw new RestoreException("log.twice", name);
            }
        }
        return logs;
    }

    /**
     * Tells the server the format of the events that follow. That changes no data, but needs the privileges of a replay.
     * MySQL then waits for a transaction id, which the second statement ends.
     */
    static String formatStatement(BinlogEvent format) {
        return "BINLOG '" + format.base64() + "';\n/*!80000 SET gtid_next = 'AUTOMATIC' */;\n";
    }

    private Result result() {
        return new Result(transactions, lastEvent, warnings);
    }

    /**
     * Reads the file from its beginning, where its format is described, and replays the events from {@code from} on.
     *
     * @return whether the position to stop at was reached
     */
    private boolean replayFile(BinlogFile log, LogPosition from, boolean isLast) throws IOException {
        boolean hasStarted = from.offset() == 0;
        int lastType = 0;
        while (true) {
            LogPosition at = log.position();
            hasStarted |= at.equals(from);
            if (hasStarted && limits.stopAt().equals(Optional.of(at))) {
                end("ROLLBACK");
                return true;
            }
            Optional<BinlogEvent> event = log.next();
            if (event.isEmpty()) {
                break;
            }
            lastType = event.get().type();
            if (lastType == BinlogEvent.FORMAT_DESCRIPTION) {
                out.write(formatStatement(event.get()));
            } else if (event.get().isOpaque() && (hasStarted || event.get().startsEncryption())) {
                throw new RestoreException("log.unreadable", at);
            } else if (hasStarted) {
                replayEvent(event.get(), at);
            }
        }
        if (!hasStarted) {
            throw new RestoreException("log.no-start", from);
        }
        checkEnding(log, lastType, isLast, from);
        end("ROLLBACK"); // A transaction is still open if the server crashed before its commit.
        return false;
    }

    /** A server closes a log with ROTATE when it begins the next one, and with STOP when it shuts down. */
    private void checkEnding(BinlogFile log, int lastType, boolean isLast, LogPosition from) throws IOException {
        if (log.isCutShort() && !isLast) {
            throw new RestoreException("log.damaged", log.position());
        }
        boolean wasClosed = lastType == BinlogEvent.ROTATE || lastType == BinlogEvent.STOP;
        if (log.isCutShort() || (!isLast && !wasClosed)) {
            warnings.add(RestoreException.message("log.not-closed", log.position()));
        } else if (isLast && lastType == BinlogEvent.ROTATE) {
            warnings.add(
                    RestoreException.message("log.continues", from.nextFile().file()));
        }
    }

    private void replayEvent(BinlogEvent event, LogPosition at) throws IOException {
        if (!event.time().equals(Instant.EPOCH)) {
            lastEvent = Optional.of(event.time());
        }
        if (event.type() == BinlogEvent.TABLE_MAP) {
            rememberTable(event);
        } else if (event.isRows() && tableMaps.containsKey(event.tableId())) {
            begin();
            event.endStatement();
            out.write("BINLOG '" + tableMaps.get(event.tableId()) + "\n" + event.base64() + "';\n");
        } else if (event.type() == BinlogEvent.COMMIT) {
            end("COMMIT");
        } else if (event.type() == BinlogEvent.XA_PREPARE && isInTransaction) {
            end("ROLLBACK");
            skipOrFail("XA", at);
        } else if (event.type() == BinlogEvent.QUERY) {
            replayStatement(event.statement(), at);
        }
    }

    private void rememberTable(BinlogEvent event) throws IOException {
        Qualified table = event.table();
        if (isWanted(table.database(), table.text())) {
            tableMaps.put(event.tableId(), event.base64());
        } else {
            tableMaps.remove(event.tableId());
        }
    }

    private void replayStatement(Qualified statement, LogPosition at) throws IOException {
        String sql = statement.text();
        if (sql.equals("COMMIT") || sql.equals("ROLLBACK")) {
            end(sql);
        } else if (sql.startsWith("SAVEPOINT ") || sql.startsWith("ROLLBACK TO ")) {
            begin();
            out.write(sql + ";\n");
        } else {
            replayChange(statement, at);
        }
    }

    private void replayChange(Qualified statement, LogPosition at) throws IOException {
        Matcher change = CHANGE.matcher(statement.text());
        if (!change.lookingAt()) {
            return;
        }
        String verb = change.group("verb").toUpperCase(Locale.ROOT);
        String name = change.group("name");
        if (change.group("wholeDatabase") != null) {
            if (verb.equals("DROP") && name.equals(database)) {
                skipOrFail("DROP DATABASE", at);
            }
            return;
        }
        if (!isWanted(Objects.requireNonNullElse(change.group("qualifier"), statement.database()), name)) {
            return;
        }
        if (verb.equals("CREATE") || verb.equals("ALTER") || isDropByMigration(statement.text(), name)) {
            out.write(DumpFilter.withoutDefiner(statement.text()) + "\n;\n");
        } else {
            skipOrFail(verb + " " + name, at);
        }
    }

    /** The server logs the statement in this form. That of an earlier restore has {@code IF EXISTS}, or several tables. */
    private static boolean isDropByMigration(String sql, String table) {
        return OwnTables.isDropped(table) && sql.equals("DROP TABLE `" + table + "` /* generated by server */");
    }

    private boolean isWanted(String tableDatabase, String table) {
        return tableDatabase.equals(database) && tables.contains(table);
    }

    /** Such a statement is the accident to recover from, or depends on tables that are not being restored. */
    private void skipOrFail(String statement, LogPosition at) throws RestoreException {
        if (!limits.skipsStatements()) {
            throw new RestoreException("log.statement", statement, at);
        }
        warnings.add(RestoreException.message("log.skipped", statement, at));
    }

    private void begin() throws IOException {
        if (!isInTransaction) {
            out.write("START TRANSACTION;\n");
            isInTransaction = true;
        }
    }

    private void end(String statement) throws IOException {
        if (isInTransaction) {
            out.write(statement + ";\n");
            transactions += statement.equals("COMMIT") ? 1 : 0;
            isInTransaction = false;
        }
    }
}
