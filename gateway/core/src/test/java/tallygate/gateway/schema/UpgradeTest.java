package tallygate.gateway.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.jdbc.ConnectionFactory;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.SessionSettings;
import tallygate.project.Repository;

/** A schema that Flyway has migrated, as in version 0.1.0, is taken over with its data. */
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
    void upgradeKeepsData() throws Exception {
        Flyway older = older("10");
        assertThat(older.migrate().migrationsExecuted).isGreaterThan(5);
        sql("INSERT INTO async_task (route, biz_type, biz_id, event_id, payload) VALUES ('sms', 'sms', '1',"
                + " 'before', '{}')");
        migrate();
        sql("INSERT INTO async_task (route, biz_type, biz_id, event_id, payload) VALUES ('sms', 'sms', '1',"
                + " 'after', '{}')");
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
