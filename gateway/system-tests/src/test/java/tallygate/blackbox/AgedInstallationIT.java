package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.blackbox.BackedUpServer.Kind;
import tallygate.deploy.Deployment.Said;
import tallygate.gateway.database.AgedInstallation;
import tallygate.imitation.StripeCallback;

/** A year-old installation in production mode is upgraded during a dump, works, is restored from that dump, and starts again. */
@Tag("full")
class AgedInstallationIT {
    private static final Duration PATIENCE = Duration.ofMinutes(Integer.getInteger("tallygate.aged.minutes", 5));
    private static final Pattern JOB = Pattern.compile("tallygate_job_successes_total\\{name=\"(.*)\"} 0.0");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private void upgradesRestoresAndRestarts(Kind kind, int tasks) throws Exception {
        try (var server = new BackedUpServer(kind, folder);
                var receiver = new Receiver()) {
            AgedInstallation.build(server.database(), tasks);
            assertSucceeds(server.backUp());
            try (RunningGateway gateway = upgradeDuringADump(server, receiver)) {
                refundAnOldPayment(gateway, receiver);
                openEveryConsolePage(gateway);
                awaitEveryJob(gateway);
                assertThat(server.restore("").text()).contains("stop all gateways first");
                gateway.stop();
                assertThat(gateway.wholeLog())
                        .as("production mode")
                        .doesNotContain("webhook stored", "attempt delivered");

                Map<String, String> before = server.checksums();
                assertThat(before.get("tallygate.user_session")).isNotNull().isNotEqualTo(BackedUpServer.EMPTY_TABLE);
                assertSucceeds(server.shell(
                        "root", "root", "tallygate restore-script --output earlier.sql backups/*/dump.sql.gz"));
                assertSucceeds(server.restore(""));
                server.assertRestored(before);
                assertSucceeds(server.shell("root", "root", "mysql tallygate -e 'UPDATE lane SET paused_at = NULL'"));

                Said checked = server.shell("root", "root", "tallygate check-config tallygate.yaml --connect");
                assertSucceeds(checked);
                assertThat(checked.text().lines().filter(line -> line.startsWith("database plan of")))
                        .isNotEmpty()
                        .allMatch(line -> line.endsWith("(ok)"));
                gateway.startAgain();
                gateway.awaitReady();
                assertThat(server.shell("root", "root", "mysql < earlier.sql").text())
                        .contains("a gateway is using this database");
                send(gateway, StripeCallback.of("evt_after_restore", AgedInstallation.STRIPE_SECRET));
                await().atMost(PATIENCE)
                        .until(() -> receiver.calls().stream()
                                .anyMatch(call -> call.event().equals("evt_after_restore")));
            }
        }
    }

    @Test
    void with20000Tasks() throws Exception {
        upgradesRestoresAndRestarts(Kind.MARIADB, 20_000);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void with200000Tasks(Kind kind) throws Exception {
        upgradesRestoresAndRestarts(kind, Integer.getInteger("tallygate.aged.tasks", 200_000));
    }

    private static void assertSucceeds(Said said) {
        assertThat(said.exit()).as(said.text()).isZero();
    }

    /** The transaction is the one that a dump holds while it reads the task table. */
    private RunningGateway upgradeDuringADump(BackedUpServer server, Receiver receiver) throws Exception {
        try (Connection dump = server.database().connect();
                Statement statement = dump.createStatement()) {
            statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
            statement.execute("SELECT id FROM async_task LIMIT 1");
            var gateway = new RunningGateway(
                    folder,
                    AgedInstallation.configuration(server.database(), "http://127.0.0.1:" + receiver.port() + "/"));
            try {
                await().atMost(PATIENCE)
                        .failFast(() -> assertThat(gateway.isAlive())
                                .as(gateway.wholeLog())
                                .isTrue())
                        .until(() -> gateway.wholeLog().contains("waits for table async_task"));
                statement.execute("COMMIT");
                await().atMost(PATIENCE).until(() -> gateway.wholeLog().contains("schema is up to date"));
                return gateway.awaitReady();
            } catch (RuntimeException | AssertionError e) {
                gateway.close();
                throw e;
            }
        }
    }

    private static void send(RunningGateway gateway, StripeCallback callback) {
        // Like a provider, it sends again after a 503.
        await().atMost(PATIENCE)
                .until(() -> gateway.callback("/callbacks/stripe", callback.body(), callback.headers())
                                .statusCode()
                        == 200);
    }

    /** The refund names no order, so it must find the payment that the previous version stored. */
    private static void refundAnOldPayment(RunningGateway gateway, Receiver receiver) throws Exception {
        send(
                gateway,
                StripeCallback.signed("""
                    {"id":"evt_late_refund","object":"event","livemode":true,"type":"refund.created","created":%d,"data":{"object":{"id":"re_late",\
                    "object":"refund","amount":500,"currency":"usd","status":"succeeded","payment_intent":"pi_000000099","charge":"ch_000000099"}}}\
                    """.formatted(Instant.now().getEpochSecond()), AgedInstallation.STRIPE_SECRET));
        await().atMost(PATIENCE).until(() -> !receiver.calls().isEmpty());
        assertThat(receiver.calls())
                .as("nothing old is delivered again")
                .singleElement()
                .satisfies(
                        call -> assertThat(call.body()).contains("\"bizId\":\"S-000000099\"", "\"deltaMinor\":-500"));
    }

    private static void openEveryConsolePage(RunningGateway gateway) throws Exception {
        try (var console = new ConsoleClient(gateway)) {
            console.signIn(gateway.awaitFirstPassword(), "an aged installation's password");
            assertThat(console.everyPage()).containsKeys("/tasks", "/tasks?status=failed", "/sagas", "/statements");
            assertThat(console.serverErrors()).isEmpty();
        }
    }

    private static void awaitEveryJob(RunningGateway gateway) throws Exception {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            String metrics = gateway.get("/metrics").body();
            assertThat(metrics).contains("tallygate_job_successes_total{name=\"retention\"}");
            assertThat(JOB.matcher(metrics).results().map(job -> job.group(1)))
                    .as("jobs that have not run")
                    .isEmpty();
        });
        assertThat(gateway.metric("tallygate_job_failures_total"))
                .as(gateway.wholeLog())
                .isZero();
    }
}
