package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.runtime.StoreException;
import tallygate.project.TestPorts;

@Tag("mysql")
class ConnectionPoolTest {
    @Test
    void theServerEndsAStatementSoonAfterTheClientHasGivenUp() {
        DatabaseSettings settings = TestDatabases.embedded().settings();
        try (var pool = new ConnectionPool(settings, new ConnectionFactory(settings))) {
            assertThat(pool.list(
                            "limit",
                            row -> row.getString("Variable_name") + " " + row.getString("Value"),
                            "SHOW SESSION VARIABLES LIKE 'max\\_%\\_time'"))
                    .containsAnyOf("max_statement_time 31.000000", "max_execution_time 31000");
        }
    }

    @Test
    @Tag("full")
    void aShortDeadlineGrowsWhileTheDatabaseIsSlowAndBindsNoOtherCaller() {
        DatabaseSettings usual = TestDatabases.embedded().settings();
        var timeouts = DatabaseSettings.Timeouts.within(Duration.ofSeconds(3));
        var settings = new DatabaseSettings(usual.url(), usual.username(), usual.password(), timeouts, 2);
        var nanos = new AtomicLong();
        Transactor.Work<Long> slow =
                session -> session.prepare("SELECT SLEEP(2.5)").number();
        try (var pool = new ConnectionPool(settings, new ConnectionFactory(settings))) {
            var urgent = new ShortDeadline(pool, settings, nanos::get);
            assertThat(urgent.exists("fast", "SELECT 1")).isTrue();
            assertThat(pool.read("report", slow)).isZero();

            assertThatThrownBy(() -> urgent.read("first", slow)).isInstanceOf(StoreException.class);
            assertThat(urgent.read("second", slow)).isZero();

            nanos.addAndGet(Duration.ofSeconds(61).toNanos());
            assertThatThrownBy(() -> urgent.read("later", slow)).isInstanceOf(StoreException.class);
        }
    }

    @Test
    void lendsNoConnectionThatWasLostTogetherWithAnother() throws SQLException {
        var database = TestDatabases.embedded();
        try (var pool = new ConnectionPool(database.settings(), new ConnectionFactory(database.settings()));
                Connection other = database.connect();
                Statement sql = other.createStatement()) {
            Transactor.Work<Long> id =
                    session -> session.prepare("SELECT CONNECTION_ID()").number();
            long lost = pool.read("first", id);
            sql.execute("KILL " + lost);

            pool.validateNextConnections();

            assertThat(pool.read("second", id)).isNotEqualTo(lost);
        }
    }

    @Test
    @Tag("full")
    void waitsForAConnectionAsLongAsTheConnectTimeoutSays() {
        Duration connect = Duration.ofSeconds(3);
        var settings = new DatabaseSettings(
                "jdbc:mysql://127.0.0.1:" + TestPorts.next() + "/none",
                "nobody",
                "",
                new DatabaseSettings.Timeouts(connect, connect, connect),
                2);
        try (var pool = new ConnectionPool(settings, new ConnectionFactory(settings))) {
            assertThatThrownBy(() -> pool.exists("probe", "SELECT 1"))
                    .hasMessageContaining("the database is unavailable")
                    .cause()
                    .hasMessageFindingMatch("timed out after [34]\\d{3}ms");
        }
    }
}
