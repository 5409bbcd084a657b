package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static tallygate.blackbox.Image.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tallygate.deploy.Deployment;
import tallygate.deploy.Deployment.Said;
import tallygate.gateway.database.TestDatabases;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/** Builds the Dockerfile with Buildah, from the archive and from a checkout, and uses the images as the manual does. */
@Tag("nightly")
class ImageIT {
    private static final Duration READY_MAX = Duration.ofMinutes(5);
    private static final Path ARCHIVE = Repository.distribution();
    private static final String INIT = "tallygate init --provider stripe --forward-to http://127.0.0.1:9/";

    @TempDir(cleanup = CleanupMode.ALWAYS)
    private static Path folder;

    private static Image image;

    @BeforeAll
    static void build() throws IOException {
        image = new Image(folder);
        image.build(ARCHIVE);
    }

    @AfterAll
    static void remove() {
        if (image != null) {
            image.close();
            image.prune();
        }
    }

    @Test
    void itHoldsWhatServesAndNothingElse() throws IOException {
        assertThat(output(image.sh("ls /opt/java/openjdk/bin /opt/tallygate/bin /opt/tallygate/lib /usr/sbin"))
                        .lines())
                .contains("java", "tallygate")
                .doesNotContain("javac", "embedded", "loadtest", "mariadbd");
        assertThat(image.settings().path("User").asText()).isEqualTo("10001:10001");
        assertThat(image.settings().path("StopSignal").asText()).isEqualTo("SIGTERM");
    }

    /** How many of our own classes the JVM loads from the AOT cache. */
    private static long recordedClasses(Image of, String options) {
        Said said = of.sh("TALLYGATE_JAVA_OPTS='-Djava.io.tmpdir=/data -Xlog:class+load:file=/data/loaded " + options
                + "' tallygate --version; grep ' tallygate[.].*shared objects file' /data/loaded || true");
        assertThat(said.text()).as("nothing but the answer").startsWith("tallygate ");
        return said.text().lines().count() - 1;
    }

    @Test
    void itStartsFromTheStartThatWasRecordedWhenItWasBuilt() {
        assertThat(recordedClasses(image, "")).isPositive();
    }

    @Test
    void aRecordThatDoesNotFitIsPassedOverWithoutAWord() {
        assertThat(recordedClasses(image, "-XX:-UseCompactObjectHeaders")).isZero();
    }

    @Test
    void nothingOfItCanBeWrittenButItsVolumes() {
        for (String place : List.of("/opt/tallygate/x", "/opt/java/x", "/etc/x", "/x", "/usr/x")) {
            assertThat(image.sh("echo x > " + place).exit()).as(place).isNotZero();
        }
        assertThat(output(image.sh("echo x > /data/x; id -u")).strip()).isEqualTo("10001");
    }

    @Test
    void withoutAConfigurationOrADatabaseItSaysWhatToDo() throws IOException {
        Said bare = image.call(image.defaultCommand());

        assertThat(bare.exit()).isEqualTo(78);
        assertThat(bare.text()).contains("--target demo", "/etc/tallygate", "init --provider");
        assertThat(image.sh("tallygate serve --demo").text())
                .contains("--target demo")
                .doesNotContain("sudo");
    }

    @Test
    void aFileInTheWorkingFolderComesBeforeTheMountedOne() throws IOException {
        String work = volume("work", "/mnt");
        String other = volume("other", "/etc/tallygate");
        Files.writeString(folder.resolve("other/tallygate.yaml"), "mounted-key: 1");

        output(image.sh("cd /mnt; " + INIT, work));

        output(image.sh("cd /mnt; tallygate check-config", work, other));
        assertThat(image.sh("tallygate check-config", work, other).text()).contains("mounted-key");
    }

    @Test
    void itServesWhatInitWroteAndDrainsAsAnotherUser() throws Exception {
        String config = volume("config", "/etc/tallygate");
        Path file = folder.resolve("config/tallygate.yaml");
        output(image.sh(INIT + " --production --alerts none --set secrets=" + Sender.SECRET, config));
        assertThat(file).content().contains("\"0.0.0.0:8080\"", "\"0.0.0.0:8081\"", "data-dir: \"/data\"");
        var database = TestDatabases.embedded().settings();
        String management = "127.0.0.1:" + TestPorts.next();
        String[] options = {
            config + ":ro",
            "--env=TALLYGATE__SERVER__CALLBACKS__BIND=127.0.0.1:" + TestPorts.next(),
            "--env=TALLYGATE__SERVER__MANAGEMENT__BIND=" + management,
            "--env=TALLYGATE__DATABASE__URL=" + database.url(),
            "--env=TALLYGATE__DATABASE__USERNAME=" + database.username(),
            "--env=TALLYGATE__DATABASE__PASSWORD=" + database.password()
        };

        try (var container = Container.start(image.defaultCommand(options))) {
            container.awaitOutput("one-time password in /data/admin-password");
            assertThat(Path.of("/proc/" + container.java().pid() + "/status"))
                    .content()
                    .containsPattern("Uid:\\s10001\\s10001\\s10001\\s10001")
                    .containsPattern("CapEff:\\s0000000000000000")
                    .containsPattern("CapPrm:\\s0000000000000000");
            List<String> health = image.settings()
                    .at("/Healthcheck/Test")
                    .valueStream()
                    .skip(1)
                    .map(JsonNode::asText)
                    .toList();
            output(image.sh(String.join(" ", health) + " --url http://" + management, options));
            assertThat(output(image.sh("tallygate sign --endpoint stripe --send", options)))
                    .contains("200");
            assertThat(output(image.sh("tallygate reload", options))).contains("no setting or secret has changed");
            output(image.call(List.of("sed", "-i", "s/remind: 4h/remind: 5h/", file.toString())));
            assertThat(output(image.sh("tallygate reload", options))).contains("4h -> 5h");
            // The name is 业务.csv, in bytes so that this JVM's locale does not matter.
            output(image.sh("""
                file=/data/$(printf '\\344\\270\\232\\345\\212\\241').csv day=$(date -d '3 days ago' +%F)
                echo balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id > $file
                echo "txn_1,$day 10:00:00,eur,45.00,0.00,45.00,charge,ch_1" >> $file
                tallygate reconcile import --account stripe --day $day $file
                """, options));

            container.java().destroy();
            assertThat(container.process().waitFor(45, TimeUnit.SECONDS)).isTrue();
            assertThat(container.process().exitValue()).isIn(0, 143);
        }
    }

    @Test
    void twoLinesAddAHandlerThatUsesAllOfJavaSe() throws IOException {
        Path context = Files.createDirectories(folder.resolve("handler"));
        Files.writeString(
                context.resolve("Dockerfile"),
                Manual.block("docker.md", "dockerfile", "FROM").replaceFirst("FROM .*", "FROM " + image.tag()));
        output(Deployment.run(
                context,
                Map.of("JDK", System.getProperty("java.home"), "ARCHIVE", ARCHIVE.toString()),
                List.of("sh", "-ec", """
                    "$JDK/bin/javac" -proc:none -cp "$ARCHIVE/lib/*:$ARCHIVE/lib/receiver/*" -d classes "$ARCHIVE"/example-handler/src/main/java/com/example/*.java
                    "$JDK/bin/jar" cf payments.jar -C classes .
                    """)));
        String config = volume("handler-config", "/etc/tallygate");
        output(image.sh("tallygate init --provider stripe --handler com.example.PaidOrders", config));
        assertThat(image.sh("tallygate check-config", config).exit()).isEqualTo(78);

        try (var extended = new Image(folder)) {
            extended.build(context);
            output(extended.sh("tallygate check-config", config));
            assertThat(output(extended.sh("$JAVA_HOME/bin/java --list-modules")))
                    .contains("java.se@", "java.desktop@");
            assertThat(recordedClasses(extended, "")).isPositive();
        }
    }

    @Test
    void theBuildFailsIfTheLauncherCannotRun() throws IOException {
        Path broken = folder.resolve("broken");
        output(image.call(List.of("cp", "-r", ARCHIVE.toString(), broken.toString())));
        Path launcher = broken.resolve("bin/tallygate");
        Files.writeString(launcher, Files.readString(launcher).replace("\n", "\r\n"));

        try (var failing = new Image(folder)) {
            Said said = failing.tryBuild(broken);
            assertThat(said.exit()).isNotZero();
            assertThat(said.text()).contains("/dist/bin/tallygate: not found");
        }
    }

    @Test
    void aWindowsCheckoutBuildsToo() throws IOException {
        Path checkout = folder.resolve("checkout");
        output(Deployment.run(
                Repository.root(),
                Map.of(),
                List.of("git", "-c", "core.autocrlf=true", "checkout-index", "--all", "--prefix=" + checkout + "/")));

        try (var built = new Image(folder)) {
            built.build(checkout, "--volume=" + System.getProperty("user.home") + "/.m2:/root/.m2");
            assertThat(recordedClasses(built, "")).isPositive();
        }
    }

    /** The demo gets a network of its own. 127.0.0.2 stands for a published port, which misses 127.0.0.1 too. */
    @Test
    void theDemoDeliversAPayment() throws IOException {
        try (var demo = new Image(folder)) {
            demo.build(ARCHIVE, "--target=demo");
            List<String> isolated = List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");
            try (var container = Container.start(concat(isolated, demo.defaultCommand()))) {
                container.awaitOutput("one-time password");
                assertThat(container.log())
                        .content()
                        .contains("http://127.0.0.1:8081", "docker exec")
                        .doesNotContain("history is incomplete");
                List<String> beside = List.of(
                        "nsenter", "--net", "--target=" + container.process().pid());
                output(demo.call(
                        concat(beside, List.of("curl", "-fsS", "--noproxy", "*", "http://127.0.0.2:8081/login"))));
                String sign = "tallygate sign --endpoint demo-stripe --order A-IMAGE --send"
                        + " http://127.0.0.2:8080/callbacks/demo-stripe";
                output(demo.call(concat(beside, demo.inside(List.of("sh", "-c", sign)))));
                container.awaitOutput("A-IMAGE");
            }
        }
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Creates a folder that the image's user owns, and returns the option that mounts it. */
    private static String volume(String name, String target) throws IOException {
        return "--volume=" + Files.setAttribute(Files.createDirectory(folder.resolve(name)), "unix:uid", 10001) + ":"
                + target;
    }

    private record Container(Process process, Path log) implements AutoCloseable {
        static Container start(List<String> command) throws IOException {
            Path log = Files.createTempFile(folder, "container", ".log");
            return new Container(
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(log.toFile())
                            .start(),
                    log);
        }

        void awaitOutput(String text) {
            await().atMost(READY_MAX)
                    .until(() -> !process.isAlive() || Files.readString(log).contains(text));
            assertThat(log).content().contains(text);
        }

        ProcessHandle java() {
            return process.descendants()
                    .filter(child -> child.info().command().orElse("").endsWith("/java"))
                    .findFirst()
                    .orElseThrow();
        }

        @Override
        public void close() {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
