package tallygate.gateway.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.runtime.StoreException;

/**
 * Brings the schema to this version, resuming wherever an earlier run stopped. Any number of nodes may do so at once.
 *
 * <p>MySQL commits each schema change by itself, so progress is recorded per statement in {@code tallygate_migration}.
 * A data change commits together with its progress and runs exactly once. A schema change runs under a lease; if the
 * node dies before recording it, the next one repeats it and recognizes from the error that it has been applied.
 * Guarded updates do all the coordination, because named locks and row locks do not span a Galera cluster.
 */
public final class Migrations {
    private static final Logger log = LoggerFactory.getLogger(Migrations.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Building an index on a large table takes far longer than database.statement-timeout. */
    private static final Duration STATEMENT_TIMEOUT = Duration.ofHours(1);

    private static final int MAX_CONFLICTS = 5;

    /** The table, column, index or constraint already exists, or is already dropped. */
    private static final Set<Integer> ALREADY_APPLIED = Set.of(1050, 1060, 1061, 1826, 3822, 1051, 1091, 4092);

    /**
     * Migration 73 keeps older nodes from starting. One may have started just before that, so this next migration waits
     * for them once more.
     */
    private static final String FIRST_WITHOUT_OLDER_NODES = "73.1";

    private static final String CREATES_NODE_TABLE = "2";

    private static final int LOCK_WAIT_TIMEOUT = 1205;

    /** Needs the PROCESS privilege. */
    private static final String OLDEST_TRANSACTION = """
        SELECT CONCAT('connection ', p.id, ' of ', p.user, '@', p.host, ', whose transaction began at ', t.trx_started) AS blocker
          FROM information_schema.innodb_trx t
          JOIN information_schema.processlist p ON p.id = t.trx_mysql_thread_id
         ORDER BY t.trx_started
         LIMIT 1
        """;

    /**
     * Version 0.1.0 ran the scripts up to this one without recording progress, so their seed rows may already exist.
     */
    private static final int LAST_UNTRACKED_VERSION = 19;

    /** Flyway's layout, which the oldest databases have. */
    private static final String CREATE_HISTORY = """
        CREATE TABLE IF NOT EXISTS tallygate_schema (
          installed_rank INT NOT NULL PRIMARY KEY,
          version        VARCHAR(50),
          description    VARCHAR(200) NOT NULL,
          type           VARCHAR(20) NOT NULL,
          script         VARCHAR(1000) NOT NULL,
          checksum       INT,
          installed_by   VARCHAR(100) NOT NULL,
          installed_on   TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
          execution_time INT NOT NULL,
          success        BOOLEAN NOT NULL,
          KEY tallygate_schema_s_idx (success)
        ) ENGINE = InnoDB
        """;

    private static final String CREATE_PROGRESS = """
        CREATE TABLE IF NOT EXISTS tallygate_migration (
          version         VARCHAR(50) NOT NULL PRIMARY KEY,
          statements_done INT NOT NULL DEFAULT 0,
          lease_until     DATETIME(3) NULL
        ) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin
        """;

    private static final String BEGIN =
            "INSERT INTO tallygate_migration (version) VALUES (?) ON DUPLICATE KEY UPDATE version = version";
    private static final String COMPLETED = "SELECT 1 FROM tallygate_schema WHERE version = ? AND success = 1";
    private static final String UNFINISHED = " WHERE version = ? AND NOT EXISTS (" + COMPLETED + ")";
    private static final String PROGRESS = "SELECT statements_done FROM tallygate_migration" + UNFINISHED;
    private static final String AT_STATEMENT = UNFINISHED + " AND statements_done = ?";
    private static final String LEASE =
            "UPDATE tallygate_migration SET lease_until = UTC_TIMESTAMP(3) + INTERVAL 10 SECOND" + AT_STATEMENT
                    + " AND (lease_until IS NULL OR lease_until NOT BETWEEN UTC_TIMESTAMP(3)"
                    + " AND UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE)";
    private static final String RELEASE = "UPDATE tallygate_migration SET lease_until = NULL" + AT_STATEMENT;
    private static final String ADVANCE =
            "UPDATE tallygate_migration SET statements_done = statements_done + 1, lease_until = NULL" + AT_STATEMENT;
    private static final String END = "DELETE FROM tallygate_migration WHERE version = ?";
    private static final String FORGET_FAILURES = "DELETE FROM tallygate_schema WHERE success = 0";

    private static final String RECORD = """
        INSERT INTO tallygate_schema (installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
        SELECT COALESCE(MAX(installed_rank), 0) + 1, ?, ?, 'SQL', ?, ?, LEFT(SUBSTRING_INDEX(USER(), '@', 1), 100), 0, 1
          FROM tallygate_schema
        """;

    private final JdbcSession session;
    private final OlderNodes olderNodes;

    Migrations(JdbcSession session, OlderNodes.Waiter waiter) {
        this.session = session;
        this.olderNodes = new OlderNodes(session, waiter);
    }

    /** Another session keeps a table open that a migration must change. */
    private static final class TableInUseException extends SQLException {
        private static final long serialVersionUID = 1L;

        TableInUseException(String message) {
            super(message);
        }
    }

    /**
     * @param waiter is called while nodes of an older version may run
     * @return how many migrations were pending
     * @throws StoreException of kind {@code TRANSIENT} if another session holds a table; try again after a long pause,
     *     because each attempt delays the running nodes
     */
    public static int apply(ConnectionFactory connector, Duration connectTimeout, OlderNodes.Waiter waiter) {
        try (Connection connection = connector.connect(connectTimeout);
                JdbcSession session = new JdbcSession(connection)) {
            var migrations = new Migrations(session, waiter);
            migrations.awaitOlderNodes(SchemaState.read(session));
            connection.setNetworkTimeout(Runnable::run, (int) STATEMENT_TIMEOUT.toMillis());
            int applied = migrations.apply(MigrationScript.BUNDLED);
            log.info("migrations={} schema is up to date", applied);
            return applied;
        } catch (TableInUseException e) {
            throw new StoreException(StoreException.Kind.TRANSIENT, String.valueOf(e.getMessage()), e);
        } catch (SQLException e) {
            throw new StoreException(
                    StoreException.Kind.UNAVAILABLE,
                    "schema migration stopped and will resume at the next attempt: " + e.getMessage(),
                    e);
        }
    }

    int apply(List<MigrationScript> scripts) throws SQLException {
        SchemaState schema = SchemaState.read(session);
        List<MigrationScript> pending = schema.pending(scripts);
        if (pending.isEmpty()) {
            return 0;
        }
        for (Finding finding : new MigrationChecks(session, schema).run()) {
            if (finding.isFatal()) {
                throw new SQLException(finding.what() + ": " + finding.value() + ". " + finding.advice());
            }
        }
        // While a schema change waits for a metadata lock, the running nodes' statements queue up behind it. One
        // second is MySQL's minimum, and well within their response deadline.
        session.execute("SET SESSION lock_wait_timeout = 1");
        session.execute(CREATE_HISTORY);
        session.execute(CREATE_PROGRESS);
        for (MigrationScript script : pending) {
            if (script.version().equals(FIRST_WITHOUT_OLDER_NODES)) {
                awaitOlderNodes(SchemaState.read(session));
            }
            applyRetryingConflicts(script);
        }
        return pending.size();
    }

    private void awaitOlderNodes(SchemaState schema) throws SQLException {
        Optional<MigrationScript> guarded = schema.pending().stream()
                .filter(script -> script.version().equals(FIRST_WITHOUT_OLDER_NODES))
                .findFirst();
        if (guarded.isEmpty() || !schema.checksums().containsKey(CREATES_NODE_TABLE)) {
            return;
        }
        try {
            olderNodes.awaitStop(guarded.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for older nodes", e);
        }
    }

    private void applyRetryingConflicts(MigrationScript script) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                applyScript(script);
                return;
            } catch (TableInUseException e) {
                throw e;
            } catch (SQLException e) {
                if (attempt == MAX_CONFLICTS || SqlErrorClassifier.kind(e, false) != StoreException.Kind.TRANSIENT) {
                    throw new SQLException(
                            script.fileName() + ": " + e.getMessage(), e.getSQLState(), e.getErrorCode(), e);
                }
                session.rollback();
                session.end();
                pause();
            }
        }
    }

    private void applyScript(MigrationScript script) throws SQLException {
        session.update(BEGIN, script.version());
        for (Optional<Integer> next = nextStatement(script); next.isPresent(); next = nextStatement(script)) {
            int index = next.get();
            if (index >= script.statements().size()) {
                recordCompletion(script, index);
            } else if (script.statements().get(index).isTransactional()) {
                changeData(script, index);
            } else if (updateProgress(LEASE, script, index)) {
                changeSchema(script, index);
            } else {
                pause();
            }
        }
        session.update(END, script.version());
    }

    /** Empty once any node has completed the script. */
    private Optional<Integer> nextStatement(MigrationScript script) throws SQLException {
        return session.prepare(PROGRESS, script.version(), script.version())
                .first(row -> row.getInt("statements_done"));
    }

    private void changeData(MigrationScript script, int index) throws SQLException {
        session.begin();
        if (updateProgress(ADVANCE, script, index)) {
            try {
                session.execute(script.statements().get(index).sql());
            } catch (SQLException e) {
                if (!SqlErrorClassifier.isDuplicateKey(e) || script.versionNumbers()[0] > LAST_UNTRACKED_VERSION) {
                    throw e;
                }
            }
        }
        session.commit();
        session.end();
    }

    private void changeSchema(MigrationScript script, int index) throws SQLException {
        MigrationStatement statement = script.statements().get(index);
        try {
            session.execute(statement.sql());
        } catch (SQLException e) {
            if (!ALREADY_APPLIED.contains(e.getErrorCode()) || !hasAllAdditions(statement)) {
                try {
                    updateProgress(RELEASE, script, index);
                } catch (SQLException notReleased) {
                    e.addSuppressed(notReleased);
                }
                if (e.getErrorCode() == LOCK_WAIT_TIMEOUT) {
                    String table =
                            statement.alteredTable().or(statement::createdName).orElse("?");
                    throw new TableInUseException("migration %s waits for table %s, probably held by %s"
                            .formatted(script.fileName(), table, blocker()));
                }
                throw e;
            }
            log.info("migration={} statement={} was already applied", script.fileName(), index + 1);
        }
        updateProgress(ADVANCE, script, index);
    }

    private String blocker() {
        String unknown =
                "a dump or another long transaction; an administrator finds it in information_schema.innodb_trx";
        try {
            return session.prepare(OLDEST_TRANSACTION)
                    .first(row -> row.getString("blocker"))
                    .orElse(unknown);
        } catch (SQLException _) {
            return unknown;
        }
    }

    /** One column or index that somebody added by hand must not pass for a whole ALTER TABLE. */
    private boolean hasAllAdditions(MigrationStatement statement) throws SQLException {
        Optional<String> table = statement.alteredTable();
        return table.isEmpty()
                || SchemaState.columnsAndIndexes(session, table.get()).containsAll(statement.addedColumnsAndIndexes());
    }

    private void recordCompletion(MigrationScript script, int index) throws SQLException {
        session.begin();
        if (updateProgress(ADVANCE, script, index)) {
            session.update(FORGET_FAILURES);
            session.update(RECORD, script.version(), script.description(), script.fileName(), script.checksum());
            session.update(END, script.version());
        }
        session.commit();
        session.end();
    }

    private boolean updateProgress(String sql, MigrationScript script, int index) throws SQLException {
        return session.update(sql, script.version(), script.version(), index) == 1;
    }

    private static void pause() throws SQLException {
        try {
            Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for another node", e);
        }
    }
}
