package tallygate.gateway.jdbc;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The session state that the stores rely on. It is set and read back on every new connection, because server defaults,
 * {@code init_connect} and proxies can all change it. Under {@code autocommit=0}, for example, an insert succeeds and
 * is never committed.
 */
public final class SessionSettings {
    public static final String SQL_MODE = "STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION";

    /**
     * The server ends a session that is silent for this long, which frees the locks of a vanished node. See
     * {@link KeepAlive}.
     */
    static final Duration SILENCE_LIMIT = Duration.ofSeconds(20);

    /**
     * Covers silence between statements, within a request and within a result. MariaDB's own limits would replace
     * {@code wait_timeout} in a transaction. These are not read back, because a proxy that pools sessions may keep them
     * to itself. The wait for a table lock, as a backup holds, ends before the socket's timeout, so that the error names it.
     */
    private static final String TIMEOUTS = """
        lock_wait_timeout = 1, wait_timeout = %1$s, net_read_timeout = %1$s, net_write_timeout = %1$s \
        /*M! , idle_transaction_timeout = 0, idle_write_transaction_timeout = 0, idle_readonly_transaction_timeout = 0 */\
        """.formatted(SILENCE_LIMIT.toSeconds());

    /** Values are spelled as {@code SELECT @@name} returns them. */
    private static final Map<String, String> VARIABLES = new TreeMap<>(Map.ofEntries(
            Map.entry("autocommit", "1"),
            Map.entry("completion_type", "NO_CHAIN"),
            Map.entry("sql_mode", SQL_MODE),
            Map.entry("time_zone", "+00:00"),
            Map.entry("character_set_client", "utf8mb4"),
            Map.entry("character_set_connection", "utf8mb4"),
            Map.entry("character_set_results", "utf8mb4"),
            // Below every socket timeout: the server reports the lock wait before the outcome becomes unknown.
            Map.entry("innodb_lock_wait_timeout", "1"),
            Map.entry("unique_checks", "1"),
            Map.entry("foreign_key_checks", "1"),
            Map.entry("sql_safe_updates", "0"),
            Map.entry("sql_auto_is_null", "0"),
            Map.entry("sql_big_selects", "1"),
            Map.entry("sql_select_limit", "18446744073709551615")));

    private static final String SET = VARIABLES.entrySet().stream()
            .map(variable -> variable.getKey() + " = " + literal(variable.getValue()))
            .collect(Collectors.joining(", ", "SET SESSION ", ", " + TIMEOUTS));

    private static final String READ_BACK = VARIABLES.keySet().stream()
            .map(name -> "@@session." + name + " AS " + name)
            .collect(Collectors.joining(", ", "SELECT ", ""));

    /** The variable's name depends on the server and its version. */
    private static final String ISOLATION =
            "SHOW SESSION VARIABLES WHERE Variable_name IN ('transaction_isolation', 'tx_isolation')";

    private SessionSettings() {}

    private static String literal(String value) {
        return value.chars().allMatch(Character::isDigit) ? value : "'" + value + "'";
    }

    /** @throws SQLException also when a setting did not take effect; the connection must not be used then */
    static void apply(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        try (Statement statement = connection.createStatement()) {
            statement.execute(SET);
            // A transaction that init_connect started would suspend autocommit.
            statement.execute("ROLLBACK");
            statement.execute("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED, READ WRITE");
        }
        verify(connection);
    }

    /**
     * Has the server end a statement whose client has given up, which it would otherwise run to its end. MySQL does so
     * for queries only. Each server skips the other's comment.
     */
    static void limitStatements(Connection connection, Duration socketTimeout) throws SQLException {
        // Later than the client, so that a timeout is always classified as a lost connection.
        long millis = socketTimeout.plusSeconds(1).toMillis();
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION /*M! max_statement_time = " + BigDecimal.valueOf(millis, 3)
                    + " */ /*!80000 max_execution_time = " + millis + " */");
        }
    }

    static void verify(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery(READ_BACK)) {
                row.next();
                for (Map.Entry<String, String> variable : VARIABLES.entrySet()) {
                    require(variable.getKey(), variable.getValue(), row.getString(variable.getKey()));
                }
            }
            try (ResultSet row = statement.executeQuery(ISOLATION)) {
                require("transaction_isolation", "READ-COMMITTED", row.next() ? row.getString("Value") : null);
            }
        }
    }

    private static void require(String name, String expected, @Nullable String actual) throws SQLException {
        if (actual == null || !List.of(actual.split(",")).containsAll(List.of(expected.split(",")))) {
            throw new SQLException(
                    "session variable %s is %s after being set to %s: the server or a proxy overrides it"
                            .formatted(name, actual, expected),
                    "HY000");
        }
    }
}
