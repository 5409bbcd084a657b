package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.database.RootSql.execute;
import static tallygate.gateway.database.RootSql.query;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.deploy.Deployment;
import tallygate.gateway.database.AgedInstallation;
import tallygate.gateway.database.Database;

/** The rounds of Compose's service {@code backup}, on a real server. {@code .ci/docker} runs it in its container. */
@Tag("slow")
class AutomaticBackupIT {
    private static final String ROUND = "sh lib/automatic.sh once";
    private static final String HAS_TIME =
            "SELECT COUNT(*) FROM duty WHERE name = 'backup' AND lease_until > UTC_TIMESTAMP()";

    private BackedUpServer server;
    private String compose;

    @BeforeEach
    void install(@TempDir Path folder) throws Exception {
        server = new BackedUpServer(BackedUpServer.Kind.MARIADB, folder);
        try (Database stores = new Database(server.database().open())) {
            stores.connections().migrate();
        }
        Files.writeString(
                folder.resolve("tallygate.yaml"),
                AgedInstallation.configuration(server.database(), "http://127.0.0.1:9/"));
        compose = Deployment.copyOfCompose(folder).toString();
        output("mkdir secrets; echo root >secrets/db-root");
        execute(server.database(), """
            INSERT INTO node (node, incarnation, name, version, config_digest, joined_at, heartbeat_at, lease_until)
            VALUES (1, 1, 'gateway-1', '', '', UTC_TIMESTAMP(), UTC_TIMESTAMP(), UTC_TIMESTAMP() + INTERVAL 1 HOUR)
            """);
    }

    @AfterEach
    void remove() throws Exception {
        server.close();
    }

    private String output(String commands) throws Exception {
        Deployment.Said said = server.shell("root", "root", """
            set -e; cd %s; export DATA_FOLDER=%s
            %s
            """.formatted(
                compose,
                Path.of(query(server.database(), "SELECT @@log_bin_basename").getFirst())
                        .getParent(),
                commands));
        assertThat(said.exit()).as(said.text()).isZero();
        return said.text().strip();
    }

    private void addTask(String event) throws Exception {
        execute(
                server.database(),
                "INSERT INTO async_task (route, payload, event_id) VALUES ('mail', 'x', '" + event + "')");
    }

    private void stopGateway() throws Exception {
        execute(server.database(), "UPDATE node SET lease_until = '2020-01-01'");
    }

    @Test
    void itsDumpAndLogsRestoreEveryRow() throws Exception {
        addTask("dumped");
        assertThat(output(ROUND)).startsWith("Backed up to");
        assertThat(query(server.database(), HAS_TIME)).containsExactly("1");
        addTask("logged");
        stopGateway();
        assertThat(output(ROUND)).isEmpty();
        Map<String, String> before = server.checksums();
        execute(server.database(), "DROP TABLE async_task");

        output("tallygate restore-script --config ~/tallygate.yaml --output restore.sql backups/*/dump.sql.gz"
                + " backups/2* && mariadb <restore.sql");

        server.assertRestored(before);
        assertThat(query(server.database(), "SELECT event_id FROM async_task ORDER BY 1"))
                .containsExactly("dumped", "logged");
    }

    @Test
    void noDumpMeetsAMigrationOrARestore() throws Exception {
        assertThat(output("mkdir backups; flock backups/.lock timeout 1 " + ROUND + " || echo $?; ls backups"))
                .isEqualTo("124");
        stopGateway();
        assertThat(output(ROUND + " || echo $?; ls backups")).isEqualTo("75");
    }

    @Test
    void aDailyDumpExpiresOnlyItsOwnOldBackupsOfThisDatabase() throws Exception {
        String left = output(ROUND + """
             >/dev/null; cd backups; first=$(ls)
            for year in 2001 2002 2003 2004 2005; do cp -r $first ${year}0101T000000Z; done
            rm 2001*/automatic
            echo 'mariadb 19990101T000000Z' >20020101T000000Z/origin
            touch -d '25 hours ago' $first/dump.sql.gz
            sh ../lib/automatic.sh once >/dev/null
            ls | cut -c 1-4 | xargs
            """);

        assertThat(left).matches("2001 2002 2004 2005 \\d{4} \\d{4}");
    }

    @Test
    void aFullDiskStopsTheDumpAndLetsTheDeadlinePass() throws Exception {
        execute(server.database(), "INSERT INTO duty (name, lease_until) VALUES ('backup', '2020-01-01')");

        assertThat(output(
                        "mkdir bin; echo 'echo disk 9 9 500' >bin/df; chmod +x bin/df; ! PATH=$PWD/bin:$PATH " + ROUND))
                .contains("No dump was taken", "500 MB are free");
        assertThat(query(server.database(), HAS_TIME)).containsExactly("0");
    }

    @Test
    void aRestoreDoesNotChooseTheBackupOfAWipedMachine() throws Exception {
        output(ROUND + "; mkdir secrets/gateway; cp -r backups/2* backups/20010101T000000Z");
        String restore = "echo no | DOCKER_HOST=unix:///nonexistent sh restore.sh || :";

        assertThat(output(restore)).contains("created after backups/20010101T000000Z", "Name the folder");
        assertThat(output("sed -i s/mariadb/trial/ backups/2001*/origin; " + restore))
                .contains("Type \"replace\"");
    }
}
