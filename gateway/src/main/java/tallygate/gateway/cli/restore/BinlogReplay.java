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
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.cli.restore.BinlogEvent.Qualified;

/** Writes the committed changes that binary logs hold for some tables, as SQL. Changes to other tables are left out. */
final class BinlogReplay {
    /** The verb of a statement that changes something, and its first table, view or database. */
    private static final Pattern CHANGE = Pattern.compile("(?is)(?:\\s++|/\\*.*?\\*/|(?:--|#)[^\\n"
        + "]*+)*+(CREATE|ALTER|DROP|TRUNCATE|RENAME|INSERT|REPLACE|UPDATE|DELETE)\\s++"
        + "(?:(?:OR|REPLACE|LOW_PRIORITY|HIGH_PRIORITY|DELAYED|QUICK|IGNORE|ONLINE|UNIQUE|INTO|FROM|TABLES?|VIEW|IF|NOT|EXISTS|ALGORITHM=\\w+|DEFINER=\\S+|SQL"
        + " SECURITY \\w+|INDEX \\S+ ON|(DATABASE|SCHEMA))\\s++)*+(?:`?([\\w$-]+)`?\\.)?`?([\\w$-]+)");

    private final String database;
    private final Set<String> tables;
    private final Limits limits;
    private final Writer out;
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
        Map<String, Path> remaining = new HashMap<>();
        for (Path file : files) {
            String name = String.valueOf(file.getFileName());
            if (start.isAtOrBefore(name) && remaining.put(name, file) != null) {
                throw new RestoreException("log.twice", name);
            }
        }
        LogPosition from = start;
        do {
            Path file = remaining.remove(from.file());
            if (file == null) {
                throw new RestoreException("log.missing", from.file(), start);
            }
            try (var log = new BinlogFile(file)) {
                if (replay(log, from, remaining.isEmpty())) {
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

    /**
     * Changes no data, but needs the privileges of a replay. On MySQL it leaves the session waiting for a transaction
     * id.
     */
    static String formatStatement(BinlogEvent format) {
        return "BINLOG '" + format.base64() + "';\n/*!80000 SET gtid_next = 'AUTOMATIC' */;\n";
    }

    private Result result() {
        return new Result(transactions, lastEvent, warnings);
    }

    /** @return whether the position to stop at was reached */
    private boolean replay(BinlogFile log, LogPosition from, boolean isLast) throws IOException {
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
                apply(event.get(), at);
            }
        }
        if (!hasStarted) {
            throw new RestoreException("log.no-start", from);
        }
        if (log.isCutShort() && !isLast) {
            throw new RestoreException("log.damaged", log.position());
        }
        if (log.isCutShort() || (!isLast && lastType != BinlogEvent.ROTATE && lastType != BinlogEvent.STOP)) {
            warnings.add(RestoreException.message("log.not-closed", log.position()));
        } else if (isLast && lastType == BinlogEvent.ROTATE) {
            warnings.add(
                    RestoreException.message("log.continues", from.nextFile().file()));
        }
        end("ROLLBACK"); // the server crashed before the commit
        return false;
    }

    private void apply(BinlogEvent event, LogPosition at) throws IOException {
        lastEvent = event.time().equals(Instant.EPOCH) ? lastEvent : Optional.of(event.time());
        if (event.type() == BinlogEvent.TABLE_MAP) {
            Qualified table = event.table();
            if (isWanted(table.database(), table.text())) {
                tableMaps.put(event.tableId(), event.base64());
            } else {
                tableMaps.remove(event.tableId());
            }
        } else if (event.isRows() && tableMaps.containsKey(event.tableId())) {
            begin();
            event.endStatement();
            out.write("BINLOG '" + tableMaps.get(event.tableId()) + "\n" + event.base64() + "';\n");
        } else if (event.type() == BinlogEvent.COMMIT) {
            end("COMMIT");
        } else if (event.type() == BinlogEvent.XA_PREPARE && isInTransaction) {
            end("ROLLBACK");
            skip("XA", at);
        } else if (event.type() == BinlogEvent.QUERY) {
            apply(event.statement(), at);
        }
    }

    private void apply(Qualified statement, LogPosition at) throws IOException {
        String sql = statement.text();
        Matcher change = CHANGE.matcher(sql);
        if (sql.equals("COMMIT") || sql.equals("ROLLBACK")) {
            end(sql);
        } else if (sql.startsWith("SAVEPOINT ") || sql.startsWith("ROLLBACK TO ")) {
            begin();
            out.write(sql + ";\n");
        } else if (change.lookingAt()) {
            String verb = change.group(1).toUpperCase(Locale.ROOT);
            String name = change.group(4);
            if (change.group(2) != null) {
                if (verb.equals("DROP") && name.equals(database)) {
                    skip("DROP DATABASE", at);
                }
            } else if (isWanted(change.group(3) == null ? statement.database() : change.group(3), name)) {
                if (verb.equals("CREATE") || verb.equals("ALTER")) {
                    out.write(DumpFilter.withoutDefiner(sql) + "\n;\n"); // an upgrade after the dump
                } else {
                    skip(verb + " " + name, at);
                }
            }
        }
    }

    private boolean isWanted(String tableDatabase, String table) {
        return tableDatabase.equals(database) && tables.contains(table);
    }

    /** Such a statement is the accident to recover from, or depends on tables that are not being restored. */
    private void skip(String statement, LogPosition at) throws RestoreException {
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
