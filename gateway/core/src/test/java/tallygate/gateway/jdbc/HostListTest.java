package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** Two real servers take turns as the primary. */
@Tag("full")
class HostListTest {
    @Test
    void followsTheWritableHostAndStaysThere() throws SQLException {
        TestDatabase first = TestDatabases.embedded();
        TestDatabase second =
                TestDatabases.debian().orElseGet(() -> Assumptions.abort("needs a second MariaDB server"));
        var connector = new ConnectionFactory(new DatabaseSettings(
                "jdbc:mysql://127.0.0.1:%d,127.0.0.1:%d/mysql".formatted(first.port(), second.port()),
                first.root().username(),
                first.root().password(),
                first.root().timeouts(),
                2));
        try {
            assertThat(connectedPort(connector)).isEqualTo(first.port());

            RootSql.execute(first, "SET GLOBAL read_only = 1");
            assertThat(connectedPort(connector)).isEqualTo(second.port());

            RootSql.execute(first, "SET GLOBAL read_only = 0");
            assertThat(connectedPort(connector)).isEqualTo(second.port());

            RootSql.execute(second, "SET GLOBAL read_only = 1");
            assertThat(connectedPort(connector)).isEqualTo(first.port());

            RootSql.execute(first, "SET GLOBAL read_only = 1");
            assertThatThrownBy(() -> connectedPort(connector))
                    .hasMessageContaining("no host in database.url accepts writes");
        } finally {
            RootSql.execute(first, "SET GLOBAL read_only = 0");
            RootSql.execute(second, "SET GLOBAL read_only = 0");
        }
    }

    private static int connectedPort(ConnectionFactory connector) throws SQLException {
        try (Connection connection = connector.connect(Duration.ofSeconds(30));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT @@port")) {
            row.next();
            return row.getInt(1);
        }
    }
}
