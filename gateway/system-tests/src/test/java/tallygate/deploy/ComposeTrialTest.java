package tallygate.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.project.InstalledPrograms;
import tallygate.project.TestPorts;

/** Runs the parts of the Compose trial that need no engine, on a copy of the deployment files. */
@Tag("full")
class ComposeTrialTest {
    private static final Path COMPOSE =
            Path.of(System.getenv().getOrDefault("HOME", "/root"), ".cache/tallygate/compose/bin/docker-compose");
    private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");

    private Path folder;

    @BeforeEach
    void copy(@TempDir Path root) throws IOException {
        InstalledPrograms.assumeOpenSsl();
        folder = Deployment.copyOfCompose(root);
    }

    private Deployment.Said run(String... command) {
        return Deployment.run(folder, Deployment.NO_ENGINE, List.of(command));
    }

    private String output(String... command) {
        Deployment.Said said = run(command);
        assertThat(said.exit()).as(said.text()).isZero();
        return said.text();
    }

    private JsonNode project() throws IOException {
        assumeTrue(Files.isExecutable(COMPOSE), "docker-compose is not installed");
        return new ObjectMapper().readTree(output(COMPOSE.toString(), "config", "--format", "json"));
    }

    @Test
    void composeAcceptsTheFileAndTheScriptMakesWhatItMounts() throws IOException {
        output("sh", "setup.sh");
        JsonNode project = project();

        assertThat(project.findValuesAsText("file"))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(Path.of(file)).isNotEmptyFile());
        assertThat(project.findParents("source"))
                .filteredOn(mount -> mount.path("type").asText().equals("bind"))
                .allSatisfy(mount ->
                        assertThat(Path.of(mount.path("source").asText())).isDirectory())
                .filteredOn(mount -> !mount.path("source").asText().matches(".*/(secrets/ext|backups)"))
                .isNotEmpty()
                .allSatisfy(mount ->
                        assertThat(Path.of(mount.path("source").asText())).isNotEmptyDirectory());
        assertThat(project.path("services").findValues("build")).hasSize(1);
        for (String reloadable : List.of("gateway-1", "gateway-2", "haproxy", "prometheus")) {
            assertThat(project.path("services").required(reloadable).fieldNames())
                    .toIterable()
                    .as("%s must mount no single file", reloadable)
                    .doesNotContain("configs", "secrets");
        }
        assertThat(Files.getPosixFilePermissions(folder.resolve("secrets")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aNewTrialHasAPayloadKeyThatNeitherAnUpdateNorProductionGets() throws IOException {
        String keys = "/services/gateway-1/environment/TALLYGATE__PRIVACY__KEYS";
        assertThat(output("sh", "setup.sh")).contains("Back up secrets/gateway/payload-key");
        assertThat(project().at(keys).asText()).contains("{file:/run/secrets/payload-key}");

        Files.writeString(folder.resolve(".env"), "TALLYGATE_CONFIG_FOLDER=./secrets/live\n");
        assertThat(project().at(keys).isMissingNode()).isTrue();

        output("sh", "-c", "rm .env secrets/gateway/payload-key secrets/gateway/privacy.env && sh setup.sh");
        assertThat(project().at(keys).isMissingNode()).isTrue();
        assertThat(folder.resolve("secrets/gateway/payload-key")).doesNotExist();
    }

    @Test
    void theScriptKeepsWhatExists() {
        output("sh", "setup.sh");
        String[] digests = {"sh", "-c", "find secrets -type f | sort | xargs cksum"};
        String before = output(digests);

        assertThat(output("sh", "setup.sh").lines()).allMatch(line -> line.startsWith("kept"));
        assertThat(output(digests)).isEqualTo(before);
    }

    @Test
    void theHealthCheckPassesOnlyWhenTheNodeIsReady() throws IOException {
        int port = TestPorts.next();
        String[] check = project()
                .at("/services/gateway-2/healthcheck/test")
                .valueStream()
                .skip(1)
                .map(word -> word.asText().replace("8081", Integer.toString(port)))
                .toArray(String[]::new);
        assertThat(run(check).exit()).isOne();

        var status = new AtomicInteger(503);
        HttpServer node = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0, "/readyz", exchange -> {
                    exchange.sendResponseHeaders(status.get(), -1);
                    exchange.close();
                });
        node.start();
        try {
            assertThat(run(check).exit()).isOne();
            status.set(200);
            assertThat(run(check).exit()).isZero();
        } finally {
            node.stop(0);
        }
    }

    @Test
    void theTrialReceiverAcceptsOnlyTestEvents() throws IOException {
        assumeTrue(Files.isExecutable(HAPROXY), "haproxy is not installed");
        String address = "127.0.0.1:" + TestPorts.next();
        Path log = folder.resolve("receiver.log");
        Process receiver = new ProcessBuilder(
                        "env", "TRIAL_BIND=" + address, HAPROXY.toString(), "-f", "trial-receiver.cfg")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().until(() -> post(address, "{'bizId':'A-1','test':true}").equals("200"));
            assertThat(List.of(
                            "{'test':false}",
                            "{}",
                            "{'data':{'test':true}}",
                            "{'data':{'test':true},'test':false}",
                            "test=true",
                            ""))
                    .allSatisfy(body -> assertThat(post(address, body)).isEqualTo("503"));
            assertThat(log).content().contains("status=200 order=A-1");
        } finally {
            receiver.destroyForcibly();
        }
    }

    private String post(String address, String body) {
        return run(
                        "curl",
                        "-s",
                        "--noproxy",
                        "*",
                        "-o",
                        "/dev/null",
                        "-w",
                        "%{http_code}",
                        "-d",
                        body.replace('\'', '"'),
                        address)
                .text();
    }

    @Test
    void aProductionConfigurationGetsItsOwnDatabaseVolume() throws IOException {
        output("sh", "setup.sh");
        assertThat(project().at("/services/mariadb/volumes/0/source").asText()).isEqualTo("mariadb");
        Files.writeString(
                folder.resolve("secrets/live/tallygate.yaml"),
                "database: { url: jdbc:mysql://mariadb:3306/tallygate }");
        Files.writeString(folder.resolve("secrets/live/secrets/database-password"), "rotated");
        Files.writeString(folder.resolve(".env"), "TALLYGATE_IMAGE=mine:1");
        assertThat(run("sh", "restore.sh").text()).contains("Run: sh setup.sh");

        output("sh", "setup.sh");

        JsonNode services = project().path("services");
        assertThat(services.at("/gateway-2/image").asText()).isEqualTo("mine:1");
        assertThat(services.at("/gateway-2/volumes/1/source").asText()).endsWith("secrets/live");
        assertThat(services.at("/mariadb/volumes/0/source").asText()).isEqualTo("mariadb-live");
        assertThat(services.at("/mariadb/scale").asInt()).isOne();
        assertThat(services.at("/gateway-1/build/dockerfile").asText()).contains("is-not-built-over");
        assertThat(project().at("/secrets/db-password/file").asText()).endsWith("live/secrets/database-password");
        assertThat(services.at("/trial-receiver/scale").asInt(1)).isZero();
    }

    @Test
    void withYourOwnDatabaseNoneIsStartedOrBackedUp() throws IOException {
        output("sh", "setup.sh");
        Files.writeString(
                folder.resolve("secrets/live/tallygate.yaml"), "database: { url: jdbc:mysql://mariadb.example/pay }");

        output("sh", "setup.sh");

        assertThat(project().at("/services/mariadb/scale").asInt(1)).isZero();
        for (String script : List.of("backup.sh", "restore.sh")) {
            assertThat(run("sh", script).text()).contains("a server of your own");
        }
    }

    @Test
    void anInstallationInUseIsNotSwitchedToAnEmptyDatabase() {
        output("sed", "-i", "s/trial-receiver/orders.internal/", "config/tallygate.yaml");

        assertThat(run("sh", "setup.sh", "--provider", "stripe").text()).contains("would start with an empty database");
        assertThat(folder.resolve(".env")).doesNotExist();
    }
}
