package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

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
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.embedded.TestServers;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.schema.OwnTables;
import tallygate.project.MySqlProgram;
import tallygate.project.Repository;

/** Database {@code tallygate} on a server with a binary log, set up, backed up and restored with the manual's statements and commands. */
final class BackedUpServer implements AutoCloseable {
    enum Kind {
        MARIADB,
        MYSQL
    }

    /** Its checksum. */
    static final String EMPTY_TABLE = "0";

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

    /** Replaces earlier backups, so that there is one. */
    Deployment.Said backUp() throws IOException {
        return dump(Manual.block("backup.md", "sh", "mysqldump"));
    }

    /** Leaves out the options that the manual names for a server without a binary log. */
    Deployment.Said backUpWithoutLogs() throws IOException {
        String options = "--flush-logs --master-data=2";
        for (String language : List.of("en", "zh")) {
            assertThat(Repository.text(Path.of("docs", language, "backup.md"))).contains("`" + options + "`");
        }
        return dump(Manual.block("backup.md", "sh", "mysqldump").replace(options, ""));
    }

    private Deployment.Said dump(String command) throws IOException {
        return shell("backup", PASSWORD, "rm -rf backups; mv .my.cnf backup.cnf\n" + command);
    }

    Deployment.Said copyLogs() throws IOException {
        return shell("backup", PASSWORD, "mv .my.cnf backup.cnf\n" + Manual.block("backup.md", "sh", "mysqlbinlog"));
    }

    /** In place, from the backup with the server's latest logs. A shell function stands in for sudo. */
    Deployment.Said restore(String options) throws IOException {
        Deployment.Said copied = copyLogs();
        if (copied.exit() != 0) {
            return copied;
        }
        return shell(
                "root",
                "root",
                """
                        sudo() { if [ $1 = mariadb ]; then shift; mysql "$@"; elif [ $1 != chown ]; then "$@"; fi; }
                        BACKUP=$(ls -d backups/*)
                        """ + Manual.block("backup.md", "sh", "CLIENT=")
                        + Manual.block("backup.md", "sh", "restore-script")
                                .replace("/var/lib/tallygate", folder.toString())
                                .replace("restore-script", "restore-script " + options)
                                // It exits with 1 if an account needs a person, and would migrate the restored tables.
                                .replaceFirst("tallygate restore-check.*", "true"));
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
            try (var rows = statement.executeQuery("SELECT lane, route, ordered FROM tallygate.lane")) {
                while (rows.next()) {
                    checksums.put(
                            "lane " + rows.getInt("lane"), rows.getString("route") + " " + rows.getInt("ordered"));
                }
            }
        }
        return checksums;
    }

    /** Everything is as it was, except that the script has ended all sessions and just paused the routes. */
    void assertRestored(Map<String, String> before) throws SQLException {
        Map<String, String> expected = new TreeMap<>(before);
        expected.remove("tallygate.lane");
        expected.put("tallygate.user_session", EMPTY_TABLE);
        assertThat(checksums()).containsAllEntriesOf(expected);
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT COUNT(*) FROM tallygate.lane"
                        + " WHERE route = 'tallygate:restore' AND paused_at > UTC_TIMESTAMP(3) - INTERVAL 10 MINUTE")) {
            rows.next();
            assertThat(rows.getInt(1)).as("the lane of the restore is paused").isOne();
        }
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
                kind == Kind.MYSQL && !MySqlProgram.VERSION.startsWith("8.0.")
                        ? "RESET BINARY LOGS AND GTIDS"
                        : "RESET MASTER");
    }
}
