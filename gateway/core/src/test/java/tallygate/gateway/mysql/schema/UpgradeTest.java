package tallygate.gateway.mysql.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.mysql.TestDatabases;
import tallygate.gateway.mysql.jdbc.ConnectionFactory;
import tallygate.gateway.mysql.jdbc.DatabaseSettings;
import tallygate.gateway.mysql.jdbc.SessionSettings;
import tallygate.project.Repository;

/** Rolling upgrade: version 0.1.0 starts, and its statements work, on the latest schema. */
@Tag("slow")
@Tag("mysql-ci")
class UpgradeTest {
    private static final Path MIGRATIONS =
            Repository.root().resolve("gateway/platform/src/main/resources/db/migration");
    private static final String NAME =
            "tallygate_t_upgrade_" + ProcessHandle.current().pid();

    @TempDir
    private Path folder;

    private final TestDatabases.TestDatabase server = TestDatabases.embedded();
    private HikariDataSource source;

    @BeforeEach
    void open() throws SQLException {
        asRoot(
                "DROP DATABASE IF EXISTS " + NAME,
                "CREATE DATABASE " + NAME + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin");
        var settings = new HikariConfig();
        settings.setJdbcUrl("jdbc:mysql://127.0.0.1:" + server.port() + "/" + NAME + "?connectionTimeZone=UTC");
        settings.setUsername("root");
        settings.setPassword("root");
        settings.setMaximumPoolSize(2);
        settings.setConnectionInitSql("SET sql_mode = '" + SessionSettings.SQL_MODE + "'");
        source = new HikariDataSource(settings);
    }

    @AfterEach
    void close() throws SQLException {
        source.close();
        asRoot("DROP DATABASE IF EXISTS " + NAME);
    }

    private int migrate() {
        var settings = new DatabaseSettings(
                source.getJdbcUrl(), "root", "root", server.settings().timeouts(), 2);
        return Migrations.apply(
                new ConnectionFactory(settings), settings.timeouts().statement(), OlderNodes.REFUSE_IF_ALIVE);
    }

    private void asRoot(String... statements) throws SQLException {
        try (Connection connection = server.connectAsRoot();
                Statement statement = connection.createStatement()) {
            for (String one : statements) {
                statement.execute(one);
            }
        }
    }

    private void sql(String... statements) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            for (String one : statements) {
                statement.execute(one);
            }
        }
    }

    private static List<String> statements() throws IOException {
        String text = resource("statements-0.1.0.sql").replaceAll("(?m)^--.*\n", "");
        return Stream.of(text.split(";\n"))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    private static String resource(String name) throws IOException {
        try (var in = UpgradeTest.class.getResourceAsStream("/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The statements that the server rejects, with their errors. */
    private Map<String, String> refused() throws IOException, SQLException {
        Map<String, String> refused = new TreeMap<>();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            for (String one : statements()) {
                try {
                    // The server itself resolves tables and columns; nothing is run.
                    statement.execute(
                            "PREPARE s FROM '" + one.replace("\\", "\\\\").replace("'", "''") + "'");
                    statement.execute("DEALLOCATE PREPARE s");
                } catch (SQLException e) {
                    refused.put(one, e.getMessage());
                }
            }
        }
        return refused;
    }

    @Test
    @Tag("F-53")
    void firstReleaseStatementsWorkOnLatestSchema() throws Exception {
        migrate();
        assertThat(statements()).hasSizeGreaterThan(100);
        assertThat(refused()).isEmpty();
    }

    @Test
    void detectsDroppedColumn() throws Exception {
        migrate();
        sql("ALTER TABLE lane DROP COLUMN route");
        assertThat(refused()).isNotEmpty();
    }

    /** The migrations of an older version, as its jar has them. */
    private Flyway older(String newest) throws IOException {
        Path own = Files.createDirectories(folder.resolve("older"));
        List<Path> files = new ArrayList<>();
        try (Stream<Path> all = Files.list(MIGRATIONS)) {
            all.filter(file -> file.getFileName().toString().compareTo("V") > 0).forEach(files::add);
        }
        for (Path file : files) {
            String version =
                    file.getFileName().toString().replaceAll("^V|__.*", "").replace('_', '.');
            if (Double.parseDouble(version) <= Double.parseDouble(newest)) {
                Files.copy(file, own.resolve(file.getFileName()));
            }
        }
        return Flyway.configure()
                .dataSource(source)
                .table("tallygate_schema")
                .locations("filesystem:" + own)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load();
    }

    @Test
    @Tag("F-53")
    void upgradeKeepsDataAndAllowsDowngrade() throws Exception {
        Flyway older = older("10");
        assertThat(older.migrate().migrationsExecuted).isGreaterThan(5);
        sql("INSERT INTO async_task (route, biz_type, biz_id, event_id, payload) VALUES ('sms', 'sms', '1',"
                + " 'before', '{}')");
        migrate();
        sql("INSERT INTO async_task (route, biz_type, biz_id, event_id, payload) VALUES ('sms', 'sms', '1',"
                + " 'after', '{}')");
        assertThat(older.migrate().migrationsExecuted)
                .as("the older version has nothing to do")
                .isZero();
        assertThat(refused()).isEmpty();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("SELECT COUNT(*) FROM async_task_view WHERE status = 'pending'")) {
            row.next();
            assertThat(row.getInt(1)).isEqualTo(2);
        }
        assertThat(migrate()).isZero();
    }

    @Test
    void rejectsEditedMigration() throws Exception {
        Flyway older = older("10");
        older.migrate();
        try (Stream<Path> files = Files.list(folder.resolve("older"))) {
            Path first = files.filter(file -> file.toString().contains("V2__"))
                    .findFirst()
                    .orElseThrow();
            Files.writeString(first, Files.readString(first) + "\nALTER TABLE node ADD COLUMN x INT;\n");
        }
        assertThatThrownBy(older::validate).hasMessageContaining("checksum");
    }
}
