package tallygate.blackbox;

import static org.junit.jupiter.api.Assumptions.abort;
import static tallygate.gateway.mysql.RootSql.query;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tallygate.deploy.Deployment;
import tallygate.gateway.embedded.TestServers;
import tallygate.gateway.mysql.TestDatabases;
import tallygate.gateway.mysql.TestDatabases.TestDatabase;
import tallygate.gateway.mysql.jdbc.DatabaseSettings;
import tallygate.gateway.mysql.schema.OwnTables;
import tallygate.project.MySqlProgram;

/** Database {@code tallygate} on a server with a binary log, set up, backed up and restored with the manual's statements and commands. */
final class BackedUpServer implements AutoCloseable {
    enum Kind {
        MARIADB,
        MYSQL
    }

    private static final String PASSWORD = "PASSWORD";

    private final Kind kind;
    private final Path folder;
    private final int port;
    private final Path clients;
    private final TestDatabase database;

    BackedUpServer(Kind kind, Path folder) throws SQLException {
        this.kind = kind;
        this.folder = folder;
        this.port = (kind == Kind.MYSQL ? TestServers.mysql() : TestServers.debianWithBinaryLog())
                .orElseGet(() -> abort(
                        kind == Kind.MYSQL
                                ? TestDatabases.NO_MYSQL
                                : "no MariaDB of Debian (/usr/sbin/mariadbd) is installed"))
                .port();
        this.clients = kind == Kind.MYSQL
                ? MySqlProgram.clients().orElseGet(() -> abort("MySQL's mysqldump is not installed"))
                : Path.of("/usr/bin");
        this.database = new TestDatabase(settings("gateway", PASSWORD), settings("root", "root"));
        close();
        // The test servers have a user tallygate already, with more than the documented privileges.
        String setUp = Manual.block("database.md", "sql", "CREATE USER").replace("'tallygate'@", "'gateway'@")
                + Manual.block("backup.md", "sql", "CREATE USER").replace("'localhost'", "'%'");
        onServer(setUp.strip().split(";\\s*"));
    }

    private DatabaseSettings settings(String user, String password) {
        return new DatabaseSettings(
                "jdbc:mysql://127.0.0.1:" + port + "/tallygate",
                user,
                password,
                DatabaseSettings.Timeouts.within(Duration.ofSeconds(3)),
                4);
    }

    TestDatabase database() {
        return database;
    }

    Deployment.Said backUp() throws IOException {
        return shell(
                "backup", PASSWORD, Manual.block("backup.md", "sh", kind == Kind.MYSQL ? "mysqldump" : "mariadb-dump"));
    }

    /** In place, from the only dump in the folder and the server's own logs. */
    Deployment.Said restore(String options) throws IOException, SQLException {
        String commands = Manual.block("backup.md", "sh", "restore-script")
                .replace("DUMP.sql.gz", options + " tallygate-*.sql.gz")
                .replace(
                        "/var/lib/mysql/binlog",
                        query(database, "SELECT @@log_bin_basename").getFirst());
        return shell("root", "root", kind == Kind.MYSQL ? commands.replace("mariadb ", "mysql ") : commands);
    }

    /** Runs in the folder, with the launcher and the server's clients on the PATH and logged in as this user. */
    Deployment.Said shell(String user, String password, String commands) throws IOException {
        Files.writeString(
                folder.resolve(".my.cnf"),
                "[client]\nprotocol=tcp\nhost=127.0.0.1\nport=%d\nuser=%s\npassword=%s\n"
                        .formatted(port, user, password));
        String path = RunningGateway.launcher().getParent() + ":" + clients + ":" + System.getenv("PATH");
        return Deployment.run(
                folder,
                Map.of(
                        "HOME",
                        folder.toString(),
                        "PATH",
                        path,
                        "TALLYGATE_LANG",
                        "en",
                        "JAVA_HOME",
                        System.getProperty("java.home")),
                List.of("sh", "-c", commands));
    }

    /** Of every row of each of Tallygate's tables. */
    Map<String, String> checksums() throws SQLException {
        Map<String, String> checksums = new TreeMap<>();
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, 0);
            try (var rows = statement.executeQuery("CHECKSUM TABLE " + String.join(", ", OwnTables.names()))) {
                while (rows.next()) {
                    checksums.put(rows.getString("Table"), String.valueOf(rows.getString("Checksum")));
                }
            }
        }
        return checksums;
    }

    private void onServer(String... statements) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection("jdbc:mysql://127.0.0.1:" + port + "/", "root", "root");
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    @Override
    public void close() throws SQLException {
        onServer(
                "DROP DATABASE IF EXISTS tallygate",
                "DROP DATABASE IF EXISTS shop",
                "DROP USER IF EXISTS gateway, backup",
                kind == Kind.MYSQL ? "RESET BINARY LOGS AND GTIDS" : "RESET MASTER");
    }
}
