package tallygate.gateway.core;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.SchemaState;

/**
 * Checks that no proxy before the database undermines a commit. {@link #run} proves that a write is committed when the
 * call returns, by reading it from another connection. {@link #routing} proves that a transaction stays on one server.
 */
public final class CommitProbe {
    /** A balancer may send the reader to a cluster node that applies the write slightly later. */
    private static final int READ_ATTEMPTS = 10;

    private static final Duration READ_INTERVAL = Duration.ofMillis(100);

    /** A proxy picks a server for each read, and may pick the primary. */
    private static final int ROUTING_ATTEMPTS = 10;

    /** Nodes on shared storage may have one server id. */
    private static final String SERVER =
            "SELECT CONCAT_WS(' ', @@server_id, @@hostname, @@port, @@read_only, @@innodb_read_only) AS server";

    private final Transactor writer;
    private final Transactor reader;

    public CommitProbe(Transactor writer, Transactor reader) {
        this.writer = writer;
        this.reader = reader;
    }

    public Finding run() {
        return withRow(this::probe);
    }

    /** Warns of a proxy that sends a transaction's reads to a replica until its first write. */
    public Finding routing() {
        return withRow(
                (table, name) -> IntStream.range(0, ROUTING_ATTEMPTS).allMatch(_ -> staysOnOneServer(table, name))
                        ? Finding.ok("routing", "a transaction reads from the server that it writes to")
                        : Finding.warning(
                                "routing",
                                "a transaction's first read reached another server than its write",
                                "Payments would be booked from stale rows. Put the primary's own endpoint into"
                                        + " database.url, or turn off the proxy's read/write splitting."));
    }

    private boolean staysOnOneServer(String table, String name) {
        return writer.transaction("routing probe", session -> {
            Optional<String> first = session.prepare(SERVER).first(row -> row.text("server"));
            session.update("INSERT INTO " + table + " (name) VALUES (?)", name);
            Optional<String> second = session.prepare(SERVER).first(row -> row.text("server"));
            session.update("DELETE FROM " + table + " WHERE name = ?", name);
            return first.equals(second);
        });
    }

    /** Offers a row of {@code duty}, or a scratch table while the schema is incomplete, which it removes again. */
    private Finding withRow(BiFunction<String, String, Finding> probe) {
        String id = Long.toHexString(new SecureRandom().nextLong());
        if (reader.read(
                "commit probe", session -> SchemaState.read(session).pending().isEmpty())) {
            return probe.apply("duty", "probe-" + id);
        }
        String table = "tallygate_probe_" + id;
        execute("CREATE TABLE " + table + " (name VARCHAR(32) NOT NULL PRIMARY KEY) ENGINE = InnoDB");
        try {
            return probe.apply(table, id);
        } finally {
            execute("DROP TABLE " + table);
        }
    }

    private Finding probe(String table, String name) {
        // Autocommit is tried on the fresh connection and again after an explicit transaction.
        for (Transactor.Mode mode :
                List.of(Transactor.Mode.AUTOCOMMIT, Transactor.Mode.TRANSACTION, Transactor.Mode.AUTOCOMMIT)) {
            write(mode, "INSERT INTO " + table + " (name) VALUES (?)", name);
            boolean isVisible = becomesVisible(table, name);
            write(mode, "DELETE FROM " + table + " WHERE name = ?", name);
            if (!isVisible) {
                return Finding.fatal(
                        "commit",
                        "a write is not visible to a second connection",
                        "Callbacks would be acknowledged without being stored. Check for a proxy that overrides"
                                + " autocommit or sends reads to a replica.");
            }
        }
        return Finding.ok("commit", "a write is visible to a second connection");
    }

    private boolean becomesVisible(String table, String name) {
        for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
            if (reader.exists("commit probe", "SELECT 1 FROM " + table + " WHERE name = ?", name)) {
                return true;
            }
            LockSupport.parkNanos(READ_INTERVAL.toNanos());
        }
        return false;
    }

    private void write(Transactor.Mode mode, String sql, String name) {
        writer.run("commit probe", mode, session -> session.update(sql, name));
    }

    private void execute(String sql) {
        writer.autocommit("commit probe", session -> session.update(sql));
    }
}
