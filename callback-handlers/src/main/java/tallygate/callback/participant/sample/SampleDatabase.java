package tallygate.callback.participant.sample;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import tallygate.callback.participant.Guard;

/**
 * The database schema of one sample saga service, and how to connect to it.
 *
 * @param server {@code jdbc:mysql://host:port/}
 */
public record SampleDatabase(String server, String user, String password, String schema) {
    /** Creates the schema if needed. */
    void createTables(String... tables) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server, user, password);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE IF NOT EXISTS " + schema);
        }
        try (Connection connection = open();
                Statement statement = connection.createStatement()) {
            for (String table : tables) {
                statement.execute(table);
            }
            connection.commit();
        }
    }

    /** Creates the schema of a sample service: the guard's table and its own. */
    void prepare(OrderFlow flow) throws IOException {
        try {
            createTables(Guard.TABLE);
            createTables(flow.tables().toArray(String[]::new));
        } catch (SQLException e) {
            throw new IOException("the schema of sample service " + flow.label() + " cannot be created", e);
        }
    }

    /** In a transaction, READ COMMITTED. */
    Connection open() throws SQLException {
        Connection connection = DriverManager.getConnection(
                server + schema
                        + "?connectTimeout=2000&socketTimeout=20000&sessionVariables=innodb_lock_wait_timeout=2",
                user,
                password);
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        connection.setAutoCommit(false);
        return connection;
    }

    /**
     * Locks all tables until the result is closed.
     *
     * @throws IOException if locking fails
     */
    public AutoCloseable locked() throws IOException {
        try {
            Connection connection = open();
            lock(connection);
            return connection;
        } catch (SQLException e) {
            throw new IOException("the tables of schema " + schema + " could not be locked", e);
        }
    }

    private static void lock(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery("SHOW TABLES")) {
                while (rows.next()) {
                    tables.add(rows.getString(1) + " WRITE");
                }
            }
            statement.execute("LOCK TABLES " + String.join(", ", tables));
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public String toString() {
        return user + " at " + server + schema;
    }
}
