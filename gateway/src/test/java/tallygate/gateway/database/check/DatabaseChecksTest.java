package tallygate.gateway.database.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.SchemaState;

/** Unsafe server settings are reported, and safe ones are not. */
@Tag("slow")
class DatabaseChecksTest {
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();

    private static List<Finding> check(TestDatabases.TestDatabase database, InstantSource clock) {
        try (Database stores = new Database(database.open())) {
            return stores.check(clock);
        }
    }

    private Finding find(String what) {
        return check(database, Clock.systemUTC()).stream()
                .filter(finding -> finding.what().equals(what))
                .findFirst()
                .orElseThrow();
    }

    private void asRoot(String sql) throws SQLException {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    @DisabledIfSystemProperty(named = "tallygate.test.on-mysql", matches = "true")
    void checksEmbeddedServer() {
        assertThat(check(database, Clock.systemUTC()))
                .hasSizeGreaterThan(15)
                .allSatisfy(finding ->
                        assertThat(finding.level()).as(finding.toString()).isEqualTo(Finding.Level.OK));
    }

    @Test
    @Tag("full")
    void debianDefaultsAreSafe() {
        isSafe(TestDatabases.debian(), "no MariaDB of Debian (/usr/sbin/mariadbd) is installed");
    }

    @Test
    @Tag("full")
    void mysqlDefaultsAreSafe() {
        isSafe(TestDatabases.mysql(), TestDatabases.NO_MYSQL);
    }

    @Test
    @Tag("full")
    void warnsOfALoginThatWillFailAfterMySqlRestarts() {
        assumeTrue(TestDatabases.mysql().isPresent(), TestDatabases.NO_MYSQL);
        TestDatabases.TestDatabase mysql = TestDatabases.mysql().orElseThrow();

        assertThat(check(mysql, Clock.systemUTC())).extracting(Finding::what).doesNotContain("sslMode");
        assertThat(checkWithoutServerKey(mysql)).extracting(Finding::what).contains("sslMode");
    }

    @Test
    @DisabledIfSystemProperty(named = "tallygate.test.on-mysql", matches = "true")
    void mariaDbNeedsNoServerKey() {
        assertThat(checkWithoutServerKey(database)).extracting(Finding::what).doesNotContain("sslMode");
    }

    private static List<Finding> checkWithoutServerKey(TestDatabases.TestDatabase database) {
        DatabaseSettings own = database.settings();
        String url = own.url().replaceFirst("[?].*", "") + "?sslMode=DISABLED";
        var settings = new DatabaseSettings(url, own.username(), own.password(), own.timeouts(), own.poolSize());
        return check(new TestDatabases.TestDatabase(settings, database.root()), Clock.systemUTC());
    }

    @ParameterizedTest
    @CsvSource({"ON, 0, true", "ON, 2, true", "ON, 1, false", "ON, 15, false", "OFF, 0, false"})
    void warnsOfStaleReadsOnGalera(String isOn, String wait, boolean isWarned) {
        assertThat(DatabaseChecks.staleReads(Map.of("wsrep_on", isOn, "wsrep_sync_wait", wait))
                        .isPresent())
                .isEqualTo(isWarned);
    }

    private static void isSafe(Optional<TestDatabases.TestDatabase> server, String missing) {
        assumeTrue(server.isPresent(), missing);
        assertThat(check(server.orElseThrow(), Clock.systemUTC()))
                .filteredOn(finding -> finding.level() == Finding.Level.UNSAFE)
                .isEmpty();
    }

    @Test
    void reportsServerErrorForWrongPassword() {
        DatabaseSettings own = database.settings();
        var wrong = new DatabaseSettings(own.url(), own.username(), "wrong", own.timeouts(), own.poolSize());
        try (Database stores = Database.open(wrong, System::nanoTime)) {
            assertThatThrownBy(() -> stores.check(Clock.systemUTC()))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("Access denied");
        }
    }

    @Test
    void commitsThatAreNotFlushedAreUnsafe() throws SQLException {
        asRoot("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
        try {
            Finding finding = find("innodb_flush_log_at_trx_commit");
            assertThat(finding.level()).isEqualTo(Finding.Level.UNSAFE);
            assertThat(finding.value()).isEqualTo("2");
            assertThat(finding.advice()).startsWith("Set innodb_flush_log_at_trx_commit=1");
        } finally {
            asRoot("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
        }
    }

    @Test
    void detectsReadOnlyServer() throws SQLException {
        asRoot("SET GLOBAL read_only = 1");
        try {
            assertThat(find("read_only").level()).isEqualTo(Finding.Level.UNSAFE);
        } finally {
            asRoot("SET GLOBAL read_only = 0");
        }
    }

    @Test
    void aMissingIndexAndAnotherEngineAreUnsafe() throws SQLException {
        asRoot("ALTER TABLE async_task DROP KEY uk_effect");
        asRoot("CREATE TABLE shop_search (id INT PRIMARY KEY) ENGINE = MyISAM");
        asRoot("ALTER TABLE duty ENGINE = MyISAM");
        assertThat(find("indexes of async_task").level()).isEqualTo(Finding.Level.UNSAFE);
        assertThat(find("engine").value()).isEqualTo("duty MyISAM");
    }

    @Test
    void aSmallPacketLimitDoesNotPreventAStart() throws SQLException {
        String before = find("max_allowed_packet").value();
        asRoot("SET GLOBAL max_allowed_packet = 4194304");
        try {
            assertThat(find("max_allowed_packet").level()).isEqualTo(Finding.Level.DEGRADED);
        } finally {
            asRoot("SET GLOBAL max_allowed_packet = " + before);
        }
    }

    @Test
    void reportsClockSkew() {
        for (var expected : List.of(
                java.util.Map.entry(Duration.ofMillis(500), Finding.Level.OK),
                java.util.Map.entry(Duration.ofSeconds(-5), Finding.Level.WARNING),
                java.util.Map.entry(Duration.ofHours(1), Finding.Level.DEGRADED))) {
            InstantSource off = InstantSource.system().withZone(java.time.ZoneOffset.UTC);
            assertThat(check(database, () -> off.instant().plus(expected.getKey())))
                    .filteredOn(finding -> finding.what().equals("clock"))
                    .extracting(Finding::level)
                    .as(expected.toString())
                    .containsExactly(expected.getValue());
        }
    }

    @Test
    void aSlowResponseIsNoClockSkew() {
        var readings = new AtomicInteger();
        assertThat(check(database, () -> Instant.now().minusSeconds(readings.getAndIncrement() == 0 ? 10 : 0)))
                .filteredOn(finding -> finding.what().equals("clock"))
                .extracting(Finding::level)
                .containsExactly(Finding.Level.OK);
    }

    @Test
    void acceptsEmptyDatabase() throws SQLException {
        String name = database.settings().url().replaceFirst(".*/", "");
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP DATABASE " + name);
            statement.execute("CREATE DATABASE " + name);
        }
        assertThat(find("tables").value()).startsWith("none yet");
        assertThat(check(database, Clock.systemUTC()))
                .allSatisfy(finding -> assertThat(finding.level()).isNotEqualTo(Finding.Level.UNSAFE));
    }

    @Test
    void expectsExactlyTheIndexesOfAMigratedDatabase() throws SQLException {
        Map<String, String> expected = new TreeMap<>();
        ExpectedIndexes.byTable()
                .forEach((table, indexes) ->
                        indexes.forEach(index -> expected.put(table + "." + index.name(), index.columns())));
        try (var session = new JdbcSession(database.connect())) {
            Map<String, String> live = SchemaState.indexes(session);
            live.keySet().removeIf(name -> name.startsWith("tallygate_"));
            assertThat(expected).containsExactlyInAnyOrderEntriesOf(live);
        }
    }

    @Test
    void namesAMissingIndexOfAnyTableAndHowToRestoreIt() throws SQLException {
        asRoot("ALTER TABLE payment DROP KEY uk_key");
        asRoot("ALTER TABLE ledger_entry DROP KEY k_order, ADD KEY k_order (payment_id)");
        assertThat(find("indexes of payment").level()).isEqualTo(Finding.Level.UNSAFE);
        assertThat(find("indexes of ledger_entry").level()).isEqualTo(Finding.Level.DEGRADED);

        for (String table : List.of("payment", "ledger_entry")) {
            asRoot(find("indexes of " + table).advice().replaceFirst("Run (.*);.*", "$1"));
        }
        assertThat(check(database, Clock.systemUTC()))
                .filteredOn(finding -> finding.what().startsWith("indexes of"))
                .extracting(Finding::level)
                .containsExactly(Finding.Level.OK);
    }

    @Test
    void reportsMissingTable() throws SQLException {
        asRoot("DROP VIEW async_task_view");
        asRoot("DROP TABLE async_task");
        assertThat(find("indexes of async_task").value()).isEqualTo("no table async_task");
    }
}
