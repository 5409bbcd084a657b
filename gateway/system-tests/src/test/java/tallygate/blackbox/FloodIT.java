package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.blackbox.Attackers.Hold;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/**
 * Floods a packaged gateway over loopback sockets. Genuine callbacks sent meanwhile must be acknowledged on their first
 * delivery and stored once. {@code -Dflood.perSecond=5000 -Dflood.seconds=30} also logs the p99 latency.
 */
@Tag("nightly")
class FloodIT {
    private static final Logger log = LoggerFactory.getLogger(FloodIT.class);
    private static final int PER_SECOND = Integer.getInteger("flood.perSecond", 0);
    private static final int SECONDS = Integer.getInteger("flood.seconds", 30);
    private static final int INVALID_REQUESTS = PER_SECOND > 0 ? PER_SECOND * SECONDS : 5_000;
    private static final Duration DONE_MAX = Duration.ofSeconds(90);
    private static final int PROVIDERS = 4;
    private static final int CONNECTIONS_MAX = 300;
    private static final int CONNECTIONS_PER_ADDRESS_MAX = 200;
    private static final long DIRECT_BYTES_MAX = 64L << 20;
    /** A connection can be evicted after one second, and the candidates are listed every 100 ms. */
    private static final Duration UNTIL_ALL_EVICTABLE = Duration.ofMillis(1_200);

    @TempDir
    private static Path folder;

    private static final TestDatabase database = TestDatabases.embedded();
    private static RunningGateway gateway;

    @BeforeAll
    static void start() throws Exception {
        String limits = "TALLYGATE__SERVER__CALLBACKS__LIMITS__";
        gateway = new RunningGateway(
                        folder,
                        """
                        database: { url: "%s", username: %s, password: "%s" }
                        mode: development
                        endpoints:
                          - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
                        routes:
                          orders: { handler: { kind: log } }
                        """.formatted(
                                        database.settings().url(),
                                        database.settings().username(),
                                        database.settings().password(),
                                        Sender.SECRET),
                        Map.of(
                                // The test machine may be slow.
                                limits + "RESPONSE_DEADLINE", "20s",
                                limits + "HEADER_TIMEOUT", "4s",
                                limits + "BODY_TIMEOUT", "4s",
                                limits + "WRITE_TIMEOUT", "4s",
                                limits + "REQUESTS_PER_CONNECTION_MAX", "1000000",
                                limits + "CONNECTIONS_MAX", Integer.toString(CONNECTIONS_MAX),
                                limits + "CONNECTIONS_PER_ADDRESS_MAX", Integer.toString(CONNECTIONS_PER_ADDRESS_MAX)))
                .awaitReady();
    }

    @AfterAll
    static void stop() {
        if (gateway != null) {
            gateway.close();
        }
    }

    private static ProviderLoad load() throws Exception {
        ProviderLoad load = new ProviderLoad();
        for (int i = 0; i < PROVIDERS; i++) {
            load.begin(URI.create(gateway.callbacksUrl() + "shop"), Duration.ofMillis(20));
        }
        await().atMost(DONE_MAX).until(() -> load.acknowledged().size() > 20);
        return load;
    }

    private static void assertEachCallbackStoredOnce(ProviderLoad load) throws Exception {
        assertThat(load.failures()).as("of %d callbacks", load.sent()).isEmpty();
        Set<String> ids = new TreeSet<>(load.acknowledged());
        assertThat(ids).hasSize(load.sent());
        var rows = new Rows(database).byEvent();
        assertThat(ids).allSatisfy(id -> {
            assertThat(rows).containsKey(id);
            assertThat(rows.get(id).copies()).as(id).isEqualTo(1);
        });
    }

    @Test
    @Tag("T-37")
    void servesProvidersDuringAFloodOfInvalidRequests() throws Exception {
        try (ProviderLoad load = load();
                Attackers attackers = new Attackers(gateway.callbacksPort())) {
            attackers.flood(INVALID_REQUESTS, PER_SECOND);
            load.end();
            assertEachCallbackStoredOnce(load);
            Map<Integer, Integer> answers = attackers.answers();
            assertThat(answers).doesNotContainKey(200).containsKeys(400, 401, 413, 503);
            assertThat(answers.values().stream().mapToInt(Integer::intValue).sum())
                    .isGreaterThan(INVALID_REQUESTS / 2);
            assertThat(answers.get(503)).as("rate-limited before verification").isGreaterThan(answers.get(401));
            assertThat(gateway.metric("tallygate_callbacks_total", "answer=\"limited\""))
                    .isPositive();
            if (PER_SECOND > 0) {
                log.warn("bad={} answers={} good={} p99={}", INVALID_REQUESTS, answers, load.sent(), load.took(0.99));
            }
        }
    }

    @Test
    @Tag("T-11")
    void servesProvidersWhileSlowClientsHoldConnections() throws Exception {
        try (ProviderLoad load = load();
                Attackers attackers = new Attackers(gateway.callbacksPort())) {
            for (Hold how : Hold.unfinished()) {
                attackers.hold(how, how == Hold.NO_READING ? 5 : CONNECTIONS_PER_ADDRESS_MAX / 3);
            }
            await().atMost(DONE_MAX)
                    .until(() -> gateway.metric(
                                    "tallygate_http_connections_refused_total", "reason=\"connections-of-address\"")
                            > 0);
            assertThat(openConnections()).isLessThanOrEqualTo(CONNECTIONS_MAX);
            await().atMost(DONE_MAX).pollInterval(Duration.ofMillis(300)).until(() -> {
                attackers.drip();
                return openConnections() <= PROVIDERS + 1;
            });
            for (String phase : List.of("head", "body-too-slow", "write")) {
                assertThat(gateway.metric("tallygate_http_connections_expired_total", "phase=\"" + phase + "\""))
                        .as(phase)
                        .isPositive();
            }
            assertThat(gateway.metric("tallygate_http_buffers_direct_bytes", "callbacks"))
                    .isBetween(1.0, (double) DIRECT_BYTES_MAX);
            load.end();
            assertEachCallbackStoredOnce(load);
        }
    }

    /** Two addresses fill the connection limit with idle connections. A provider is still admitted at once. */
    @Test
    @Tag("T-11")
    void evictsIdleConnectionsToAdmitProviders() throws Exception {
        double before = gateway.metric("tallygate_http_connections_displaced_total");
        try (Attackers first = new Attackers(gateway.callbacksPort());
                Attackers second = new Attackers(gateway.callbacksPort(), "127.0.0.67")) {
            first.hold(Hold.KEPT_ALIVE, CONNECTIONS_PER_ADDRESS_MAX);
            second.hold(Hold.KEPT_ALIVE, CONNECTIONS_PER_ADDRESS_MAX);
            await().atMost(DONE_MAX).until(() -> openConnections() == CONNECTIONS_MAX);
            await().pollDelay(UNTIL_ALL_EVICTABLE).atMost(DONE_MAX).until(() -> {
                second.hold(Hold.KEPT_ALIVE, 1);
                return gateway.metric("tallygate_http_connections_displaced_total") > before;
            });
            try (ProviderLoad load = load()) {
                load.end();
                assertEachCallbackStoredOnce(load);
            }
            assertThat(gateway.metric("tallygate_http_connections_displaced_total"))
                    .isGreaterThanOrEqualTo(before + PROVIDERS);
        }
    }

    /** Each connection holds half a request head, which would time out only seconds later. */
    @Test
    @Tag("T-11")
    void evictsIncompleteRequestsToAdmitProviders() throws Exception {
        double before = gateway.metric("tallygate_http_connections_displaced_total");
        try (Attackers first = new Attackers(gateway.callbacksPort());
                Attackers second = new Attackers(gateway.callbacksPort(), "127.0.0.67")) {
            await().atMost(DONE_MAX).until(() -> openConnections() <= PROVIDERS + 1);
            first.hold(Hold.HALF_A_HEAD, CONNECTIONS_MAX / 2);
            second.hold(Hold.HALF_A_HEAD, CONNECTIONS_MAX / 2);
            // No connection is idle, so any eviction is that of an incomplete request.
            await().pollDelay(UNTIL_ALL_EVICTABLE).atMost(DONE_MAX).until(() -> {
                int free = CONNECTIONS_MAX - openConnections();
                first.hold(Hold.HALF_A_HEAD, free / 2);
                second.hold(Hold.HALF_A_HEAD, free - free / 2 + 1);
                return gateway.metric("tallygate_http_connections_displaced_total") > before;
            });
            try (ProviderLoad load = load()) {
                load.end();
                assertEachCallbackStoredOnce(load);
            }
        }
    }

    private static int openConnections() throws Exception {
        return (int) gateway.metric("tallygate_http_connections_open", "callbacks");
    }
}
