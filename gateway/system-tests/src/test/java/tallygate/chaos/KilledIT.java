package tallygate.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.blackbox.Kill;
import tallygate.blackbox.RunningGateway;
import tallygate.blackbox.Sender;
import tallygate.gateway.database.FaultProxy;
import tallygate.gateway.payment.store.LedgerDifferences;

/** Kills a packaged gateway at chosen points: during a callback, and whenever one particular task is delivered. */
@Tag("nightly")
class KilledIT {
    private static final Duration SOON = Duration.ofSeconds(120);

    @TempDir
    private Path folder;

    private final Sender sender = new Sender();
    private MariaDb database;
    private FaultProxy proxy;
    private Business business;
    private RunningGateway gateway;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(MariaDb.isHere(), "no MariaDB of Debian (/usr/sbin/mariadbd) is installed");
        database = MariaDb.fresh(folder.resolve("database"));
        proxy = new FaultProxy(database.port());
        business = new Business(folder);
        gateway = new RunningGateway(
                folder, """
                    database: { url: "jdbc:mysql://127.0.0.1:%d/tallygate", username: tallygate, password: %s }
                    work: { lease: 5s, lease-check-interval: 500ms, due-scan: 1s, crashes-max: 2 }
                    endpoints:
                      - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
                    routes:
                      orders: { handler: { kind: http, url: "http://127.0.0.1:%d/effects", timeout: 4s } }
                    """.formatted(proxy.port(), MariaDb.PASSWORD, Sender.SECRET, business.port()));
        gateway.awaitReady();
    }

    @AfterEach
    void stop() throws Exception {
        if (gateway != null) {
            gateway.close();
        }
        if (proxy != null) {
            business.close();
            proxy.close();
            try {
                assertThat(LedgerDifferences.of(database.root())).isEmpty();
            } finally {
                database.close();
            }
        }
    }

    private long rows(String event, String more) throws Exception {
        return new Tables(database).number("SELECT COUNT(*) FROM async_task WHERE event_id = '" + event + "'" + more);
    }

    private long applied(String event) {
        return business.deliveries().stream()
                .filter(delivery -> delivery.hasApplied() && delivery.event().equals(event))
                .count();
    }

    /** The kill comes between a database that has committed, or never heard of it, and the answer to the provider. */
    private void isFoundBySendingAgain(FaultProxy.Cut where, long storedBefore) throws Exception {
        String event = Sender.newId();
        proxy.breakAt(where, event);
        try (ExecutorService beside = Executors.newSingleThreadExecutor()) {
            Future<Sender.Answered> first = beside.submit(() -> sender.send(gateway, event));
            await().atMost(SOON).pollInterval(Duration.ofMillis(5)).until(proxy::hasBroken);
            // So that it cannot help itself before it is dead.
            gateway.signal("STOP");
            await().atMost(SOON).until(() -> rows(event, "") == storedBefore);
            gateway.kill(Kill.JVM);
            assertThat(first.get().status()).isNotEqualTo(200);
        }
        assertThat(rows(event, "")).isEqualTo(storedBefore);
        gateway.startAgain();
        gateway.awaitReady();
        assertThat(sender.send(gateway, event).status()).isEqualTo(200);
        await().atMost(SOON).until(() -> rows(event, " AND status = 2") == 1);
        assertThat(rows(event, "")).isOne();
        assertThat(applied(event)).isOne();
    }

    @Test
    @Tag("F-02")
    void redeliveryIsCorrectAfterACrashBeforeOrAfterCommit() throws Exception {
        isFoundBySendingAgain(FaultProxy.Cut.SILENT, 0);
        isFoundBySendingAgain(FaultProxy.Cut.UNANSWERED, 1);
    }

    @Test
    void deliversThePaymentOfANodeThatVanishedWhileBookingIt() throws Exception {
        String event = Sender.newId();
        proxy.vanishBeforeCommitOf("pi_");
        assertThat(sender.send(gateway, event).status()).isEqualTo(200);
        await().atMost(SOON).until(proxy::hasBroken);
        gateway.kill(Kill.JVM);
        assertThat(rows(event, " AND attempts = 0 FOR UPDATE SKIP LOCKED"))
                .as("the server still holds the lock")
                .isZero();
        gateway.startAgain();
        await().atMost(Duration.ofMinutes(1)).until(() -> rows(event, " AND status = 2") == 1);
        assertThat(applied(event)).isOne();
    }

    @Test
    @Tag("F-41")
    void failsAPoisonTaskAndCompletesTheOthers() throws Exception {
        business.be(Business.Manner.HANGS);
        String deadly = Sender.newId();
        assertThat(sender.send(gateway, deadly).status()).isEqualTo(200);
        int deaths = 0;
        int arrived = 0;
        while (rows(deadly, " AND status = 3") == 0) {
            int before = arrived;
            await().atMost(SOON).until(() -> business.arrivals() > before || rows(deadly, " AND status = 3") == 1);
            if (rows(deadly, " AND status = 3") == 1) {
                break;
            }
            gateway.kill(Kill.JVM);
            deaths++;
            assertThat(deaths).as("nodes that it may kill").isLessThan(8);
            // Counted while no node runs: an attempt that is overlooked times out, which resets the task's crashes.
            arrived = business.arrivals();
            gateway.startAgain();
        }
        gateway.awaitReady();
        business.be(Business.Manner.OPEN);
        assertThat(deaths).isGreaterThanOrEqualTo(2);
        List<String> others = List.of(Sender.newId(), Sender.newId(), Sender.newId());
        for (String other : others) {
            assertThat(sender.send(gateway, other).status()).isEqualTo(200);
        }
        for (String other : others) {
            await().atMost(SOON).until(() -> rows(other, " AND status = 2") == 1);
            assertThat(applied(other)).isOne();
        }
        assertThat(rows(deadly, " AND status = 3 AND last_error LIKE '%worker-lost%'"))
                .isOne();
    }
}
