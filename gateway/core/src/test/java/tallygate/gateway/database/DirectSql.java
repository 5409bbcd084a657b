package tallygate.gateway.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Runs a test's own statements. It keeps one connection between them, because opening one costs more than most statements. */
public final class DirectSql implements AutoCloseable {
    private final TestDatabase database;
    private final AtomicReference<Connection> idle = new AtomicReference<>();

    public DirectSql(TestDatabase database) {
        this.database = database;
    }

    private interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    public void execute(String sql) {
        run(sql, connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    /** @param values bound as text */
    public int update(String sql, Object... values) {
        return run(sql, connection -> {
            try (PreparedStatement statement = bound(connection, sql, values)) {
                return statement.executeUpdate();
            }
        });
    }

    /** The first column of each row. */
    public List<String> column(String sql, Object... values) {
        return run(sql, connection -> {
            try (PreparedStatement statement = bound(connection, sql, values);
                    ResultSet rows = statement.executeQuery()) {
                List<String> found = new ArrayList<>();
                while (rows.next()) {
                    found.add(rows.getString(1));
                }
                return found;
            }
        });
    }

    public long number(String sql) {
        return run(sql, connection -> {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery(sql)) {
                rows.next();
                return rows.getLong(1);
            }
        });
    }

    private static PreparedStatement bound(Connection connection, String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setString(i + 1, values[i].toString());
        }
        return statement;
    }

    private <T> T run(String sql, Work<T> work) {
        try {
            Connection connection = idle.getAndSet(null);
            // Tests kill connections.
            if (connection == null || !connection.isValid(0)) {
                close(connection);
                connection = database.connect();
            }
            try {
                return work.run(connection);
            } finally {
                close(idle.getAndSet(connection));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private static void close(Connection connection) {
        try (connection) {
            // A missing connection needs no closing.
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        close(idle.getAndSet(null));
    }
}
