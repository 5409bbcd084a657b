package tallygate.gateway.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.core.CommitProbe;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.RealStore;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.TaskIds;

/** The store contract on a server whose session defaults are all the opposite of what the stores need. */
@Tag("full")
class UnusualDefaultsStoreTest extends RealStore {
    private static final TestDatabase DATABASE = TestDatabases.embedded();

    UnusualDefaultsStoreTest() {
        super(() -> Optional.of(withUnusualDefaults()), "the embedded server is always available");
    }

    private static TestDatabase withUnusualDefaults() {
        try {
            RootSql.execute(DATABASE, "SET GLOBAL autocommit = 0", "SET GLOBAL completion_type = 'RELEASE'", """
                SET GLOBAL init_connect = "
                  SET NAMES latin1;
                  SET autocommit = 0, completion_type = 'CHAIN', sql_mode = 'ANSI,NO_BACKSLASH_ESCAPES', time_zone = '+08:00',
                      sql_safe_updates = 1, unique_checks = 0, sql_auto_is_null = 1, sql_select_limit = 1;
                  SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ ONLY;
                  START TRANSACTION"
                """);
            return DATABASE;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterAll
    void restoreDefaults() throws SQLException {
        RootSql.execute(
                DATABASE,
                "SET GLOBAL autocommit = 1",
                "SET GLOBAL completion_type = 'NO_CHAIN'",
                "SET GLOBAL init_connect = ''");
    }

    @Test
    void verificationRejectsAConnectionThatKeepsTheDefaults() throws SQLException {
        DatabaseSettings settings = DATABASE.settings();
        try (Connection plain = DriverManager.getConnection(settings.url(), settings.username(), settings.password())) {
            assertThatThrownBy(() -> SessionSettings.verify(plain)).hasMessageContaining("overrides it");
        }
    }

    @Test
    void firstInsertOfDedicatedAndPooledConnectionsIsCommitted() throws SQLException {
        TaskIds ids = new TaskIds(7, 0, Clock.systemUTC());
        try (Connections connections = DATABASE.open()) {
            LedgerStoreRig.intake(connections, "writer", ids::next)
                    .insert(List.of(Samples.due(ids.next(), "dedicated").task()), 0, Duration.ofSeconds(30));
            connections
                    .shopIntake(ids::next)
                    .insert(List.of(Samples.due(ids.next(), "pooled").task()), 0, Duration.ofSeconds(30));

            assertThat(RootSql.query(DATABASE, "SELECT event_id FROM async_task"))
                    .containsExactlyInAnyOrder("dedicated", "pooled");
            assertThat(connections.probeCommit().level()).isEqualTo(Finding.Level.OK);
        }
    }

    @Test
    void commitProbeDetectsAWriterThatDoesNotCommit() {
        var connector = new ConnectionFactory(DATABASE.settings());
        try (var writer = new DedicatedConnection(
                        "writer", connector, Duration.ofSeconds(30), System::nanoTime, () -> {});
                var pool = new ConnectionPool(DATABASE.settings(), connector)) {
            writer.run(
                    "disable autocommit",
                    Transactor.Mode.AUTOCOMMIT,
                    session -> session.prepare("SET autocommit = 0").update());

            assertThat(new CommitProbe(writer, pool).run().isFatal()).isTrue();
        }
    }
}
