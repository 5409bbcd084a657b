package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.imitation.StripeCallback;

/** Several packaged gateways on one database. */
@Tag("nightly")
class NodesIT {
    private static final Duration DONE_MAX = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    private final TestDatabase database = TestDatabases.embedded();
    private final Rows rows = new Rows(database);
    private final Sender sender = new Sender();
    private final List<RunningGateway> nodes = new ArrayList<>();
    private Receiver receiver;

    @BeforeEach
    void receive() throws IOException {
        receiver = new Receiver();
    }

    @AfterEach
    void stop() {
        nodes.forEach(RunningGateway::close);
        receiver.close();
    }

    private RunningGateway start(String name) throws IOException {
        Path own = folder.resolve(name);
        java.nio.file.Files.createDirectories(own);
        RunningGateway node = new RunningGateway(own, """
            database: { url: "%s", username: %s, password: "%s" }
            mode: development
            work: { lease: 5s }
            endpoints:
              - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
            routes:
              orders:
                handler: { kind: http, url: "http://127.0.0.1:%d/e", timeout: 4s }
                retry: { schedule: [500ms, 500ms, 500ms, 500ms, 500ms], jitter: 0%% }
            sagas:
              participants: { shop: { url: "http://127.0.0.1:%5$d" } }
              definitions: { checkout: { lock: refuse, steps: [{ name: ship, participant: shop, action: /ship, compensation: /undo }] } }
            """.formatted(
                        database.settings().url(),
                        database.settings().username(),
                        database.settings().password(),
                        Sender.SECRET,
                        receiver.port()));
        nodes.add(node);
        return node;
    }

    private Map<String, Long> deliveries() {
        return receiver.calls().stream().collect(Collectors.groupingBy(Receiver.Call::event, Collectors.counting()));
    }

    private void allDone(Set<String> ids) {
        await().atMost(DONE_MAX).untilAsserted(() -> {
            var stored = rows.byEvent();
            assertThat(stored.keySet()).containsAll(ids);
            assertThat(ids).allSatisfy(id -> {
                assertThat(stored.get(id).status()).as(id).isEqualTo(2);
                assertThat(stored.get(id).copies()).as(id).isEqualTo(1);
            });
        });
    }

    @Test
    @Tag("F-48")
    void fourNodesStoreAndDeliverConcurrentDuplicatesOnce() throws Exception {
        for (String name : List.of("a", "b", "c", "d")) {
            start(name);
        }
        nodes.forEach(RunningGateway::awaitReady);
        List<Callable<Sender.Answered>> posts = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            String id = Sender.newId();
            StripeCallback callback = StripeCallback.of(id, Sender.SECRET);
            posts.add(() -> sender.send(nodes.get(0), id, callback));
            for (RunningGateway node : nodes) {
                posts.add(() -> sender.send(node, id, callback));
            }
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            for (Future<Sender.Answered> post : threads.invokeAll(posts)) {
                assertThat(post.get().status()).isEqualTo(200);
            }
        }
        Set<String> ids = Set.copyOf(sender.acknowledged());
        assertThat(ids).hasSize(150);
        allDone(ids);
        assertThat(rows.byEvent()).hasSize(150);
        assertThat(deliveries())
                .hasSize(150)
                .allSatisfy((id, times) -> assertThat(times).as(id).isEqualTo(1));
        assertThat(storedByCounters()).as("counted as stored on all nodes").isEqualTo(150);
    }

    private double storedByCounters() throws Exception {
        double sum = 0;
        for (RunningGateway node : nodes) {
            sum += node.metric("tallygate_events_stored_total");
        }
        return sum;
    }

    @Test
    @Tag("F-03")
    void theWorkOfAKilledNodeIsTakenOverByAnother() throws Exception {
        RunningGateway first = start("a").awaitReady();
        receiver.hang(true);
        for (int i = 0; i < 20; i++) {
            assertThat(sender.send(first, Sender.newId()).status()).isEqualTo(200);
        }
        first.signal("KILL");
        receiver.hang(false);
        start("b").awaitReady();
        allDone(Set.copyOf(sender.acknowledged()));
        assertThat(receiver.calls().stream()
                        .collect(Collectors.groupingBy(
                                Receiver.Call::event, Collectors.mapping(Receiver.Call::key, Collectors.toSet())))
                        .values())
                .allSatisfy(keys -> assertThat(keys).hasSize(1));
    }

    @Test
    @Tag("O-110")
    @Tag("F-04")
    @Tag("F-15")
    void rejectsAResultAfterItsLeaseExpired() throws Exception {
        RunningGateway first = start("a").awaitReady();
        RunningGateway second = start("b").awaitReady();
        receiver.hang(true);
        for (int i = 0; i < 10; i++) {
            assertThat(sender.send(first, Sender.newId()).status()).isEqualTo(200);
        }
        await().atMost(DONE_MAX).until(() -> receiver.calls().size() >= 10);
        first.signal("STOP");
        receiver.hang(false);
        try {
            allDone(Set.copyOf(sender.acknowledged()));
        } finally {
            first.signal("CONT");
        }
        var settled = rows.byEvent();
        assertThat(settled.values()).allSatisfy(row -> assertThat(row.epoch()).isGreaterThanOrEqualTo(2));
        assertThat(second.metric("tallygate_leases_taken_over_total")).isGreaterThanOrEqualTo(10);
        first.awaitReady();
        await().atMost(DONE_MAX).until(() -> first.wholeLog().contains("lease lost"));
        assertThat(rows.byEvent()).isEqualTo(settled);
    }

    @Test
    void aStartThatWaitedInAFrozenNodeIsRefused() throws Exception {
        RunningGateway node = start("a").awaitReady();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpRequest start = HttpRequest.newBuilder(URI.create(node.managementUrl() + "/api/v1/sagas"))
                    .headers("Authorization", "Bearer " + node.token(), "Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"saga\":\"checkout\",\"key\":\"k\",\"bizId\":\"o\"}"))
                    .build();
            node.signal("STOP");
            var waiting = client.sendAsync(start, HttpResponse.BodyHandlers.ofString());
            try {
                Thread.sleep(Duration.ofSeconds(31));
            } finally {
                node.signal("CONT");
            }

            assertThat(waiting.get().statusCode()).isEqualTo(503);
            assertThat(waiting.get().body()).contains("stale-request");
            assertThat(waiting.get().headers().firstValue("Retry-After")).isPresent();
            assertThat(RootSql.query(database, "SELECT saga_id FROM saga_instance"))
                    .isEmpty();
            await().atMost(DONE_MAX)
                    .until(() -> client.send(start, HttpResponse.BodyHandlers.ofString())
                            .body()
                            .contains("started"));
        }
    }

    @Test
    @Tag("F-05")
    void aRollingRestartLosesNoCallback() throws Exception {
        RunningGateway first = start("a").awaitReady();
        RunningGateway second = start("b").awaitReady();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> failed = threads.submit(() -> {
                int unanswered = 0;
                for (int i = 0; i < 200; i++) {
                    String id = Sender.newId();
                    // As a load balancer does: the next node when one refuses the connection or is not ready.
                    boolean done = sender.send(i % 2 == 0 ? first : second, id).status() == 200
                            || sender.send(second, id).status() == 200;
                    unanswered += done ? 0 : 1;
                }
                return unanswered;
            });
            assertThat(first.stop()).isIn(0, 143);
            assertThat(failed.get()).as("callbacks that no node took").isZero();
        }
        allDone(Set.copyOf(sender.acknowledged()));
    }
}
