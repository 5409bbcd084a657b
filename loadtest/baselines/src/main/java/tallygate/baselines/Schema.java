package tallygate.baselines;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** A schema for one comparison, named like the given one with {@code _compare} behind, and dropped after it. */
final class Schema implements AutoCloseable {
    private static final String SUFFIX = "_compare";

    private final Connection connection;
    private final String name;
    private final String url;

    /** @throws SQLException also when the schema is there already: it may be somebody's */
    Schema(Arguments given) throws SQLException {
        connection = DriverManager.getConnection(given.text("url"), given.text("user"), Arguments.password());
        name = connection.getCatalog() + SUFFIX;
        url = given.text("url") + SUFFIX;
        execute("CREATE DATABASE `" + name + "` CHARACTER SET utf8mb4 COLLATE utf8mb4_bin");
        connection.setCatalog(name);
    }

    String url() {
        return url;
    }

    /** So that no turn pays for writing out the pages of the one before. */
    void empty() throws SQLException {
        execute("TRUNCATE TABLE async_task");
        execute("TRUNCATE TABLE baseline_callback");
    }

    /** From now on the database, and not the processor that the sender shares, is the gateway's limit: some 1,500 rows a second. */
    void cap() throws SQLException {
        execute("CREATE TRIGGER capped BEFORE INSERT ON async_task FOR EACH ROW DO SLEEP(0.0005)");
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            execute("DROP DATABASE `" + name + "`");
        }
    }
}
