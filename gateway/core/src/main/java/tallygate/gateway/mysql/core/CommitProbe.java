package tallygate.gateway.mysql.core;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.schema.Finding;
import tallygate.gateway.mysql.schema.SchemaState;

/**
 * Proves that a write on a writer's connection is committed when the call returns, by reading it from another
 * connection.
 */
public final class CommitProbe {
    /** A balancer may send the reader to a cluster node that applies the write slightly later. */
    private static final int READ_ATTEMPTS = 10;

    private static final Duration READ_INTERVAL = Duration.ofMillis(100);

    private final Transactor writer;
    private final Transactor reader;

    public CommitProbe(Transactor writer, Transactor reader) {
        this.writer = writer;
        this.reader = reader;
    }

    /** Uses a row of {@code duty}, or a scratch table while the schema is incomplete, and removes it again. */
    public Finding run() {
        String id = Long.toHexString(new SecureRandom().nextLong());
        if (reader.read(
                "commit probe", session -> SchemaState.read(session).pending().isEmpty())) {
            return probe("duty", "probe-" + id);
        }
        String table = "tallygate_probe_" + id;
        execute("CREATE TABLE " + table + " (name VARCHAR(32) NOT NULL PRIMARY KEY) ENGINE = InnoDB");
        try {
            return probe(table, id);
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
