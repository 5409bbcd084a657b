package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tallygate.gateway.http.codec.RequestLimits;
import tallygate.gateway.http.codec.TestReplies;

/** Many hostile or merely many senders at once: memory stays in its bounds and honest ones are served. */
@ExtendWith(NoBufferLeaks.class)
class FloodTest {
    private static final String GET = "GET /a HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final long GROWTH_MAX = 32L << 20;

    @Test
    @Tag("O-005")
    @Tag("T-14")
    void rejectsBombsWhileServingValidRequests() {
        try (TestListener fixture = TestListener.answering();
                RawClient honest = fixture.connect()) {
            long before = Buffers.directBytes();
            String bomb = "POST /a HTTP/1.1\r\nHost: a\r\nContent-Encoding: br\r\nContent-Length: 100000\r\n\r\n";
            List<RawClient> flood = open(fixture, 200);
            flood.forEach(client -> client.send(bomb + "\u001b".repeat(50_000)));
            assertThat(honest.send(GET).response().status()).isEqualTo(200);
            flood.forEach(client -> assertThat(client.response().status()).isEqualTo(415));
            assertThat(Buffers.directBytes() - before).isLessThan(GROWTH_MAX);
            assertThat(fixture.gauge("bodies.in.flight.bytes")).isZero();
            flood.forEach(RawClient::close);
            assertThat(fixture.requests).hasSize(1);
        }
    }

    @Test
    @Tag("T-13")
    void unfinishedBodiesStayWithinBudget() {
        long budget = 2L << 20;
        try (TestListener fixture =
                TestListener.answering(s -> s.requests = new RequestLimits(4_096, 8_192, 64, 262_144, budget, 1_000))) {
            String half = "POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 200000\r\n\r\n" + "x".repeat(20_000);
            List<RawClient> flood = open(fixture, 300);
            flood.forEach(client -> client.trySend(half));
            await().until(() -> fixture.count("requests.refused", "reason", "body-memory") > 100);
            // A body that arrives in pieces begins in the second budget, which is for small ones.
            assertThat(fixture.gauge("bodies.in.flight.bytes")).isLessThanOrEqualTo(2.0 * budget);
            await().until(() -> fixture.gauge("bodies.in.flight.bytes") <= budget);
            flood.forEach(RawClient::close);
            await().until(() -> fixture.gauge("bodies.in.flight.bytes") == 0);
            try (RawClient honest = fixture.connect()) {
                assertThat(honest.send(GET).response().status()).isEqualTo(200);
            }
        }
    }

    @Test
    @Tag("T-11")
    void partialHeadsUseLittleMemoryAndTimeOut() {
        try (TestListener fixture = TestListener.answering()) {
            long before = Buffers.directBytes();
            List<RawClient> flood = open(fixture, 500);
            flood.forEach(client -> client.send("POST /a HTTP/1.1\r\nX: " + "y".repeat(4_000)));
            await().until(() -> fixture.count("received.bytes") >= 500 * 4_000);
            assertThat(Buffers.directBytes() - before).isLessThan(GROWTH_MAX);
            fixture.advance(Duration.ofSeconds(5));
            await().until(() -> fixture.count("requests.refused", "reason", "head-timeout") == 500);
            flood.forEach(RawClient::close);
            await().until(() -> fixture.listener.openConnections() == 0);
        }
    }

    @Test
    void oneThreadRespondsToManyConnections() {
        try (TestListener fixture = TestListener.holding(s -> s.threads = 2)) {
            List<RawClient> clients = open(fixture, 64);
            clients.forEach(client -> client.send(GET));
            fixture.waitFor(63);
            fixture.waiting.forEach(reply -> reply.send(TestReplies.text(200, "committed")));
            clients.forEach(client -> assertThat(client.response().body()).isEqualTo("committed"));
            assertThat(fixture.listener.requestsInFlight()).isZero();
            clients.forEach(RawClient::close);
        }
    }

    @Test
    @Tag("F-14")
    void reportsLagOfBlockedEventLoop() {
        var gate = new CountDownLatch(1);
        try (TestListener fixture = TestListener.with(_ -> {}, (request, reply) -> {
                    await().until(() -> gate.getCount() == 0);
                    reply.send(TestListener.echo(request));
                });
                RawClient client = fixture.connect()) {
            client.send(GET);
            fixture.waitFor(0);
            fixture.advance(Duration.ofSeconds(3));
            assertThat(fixture.listener.eventLoopLag()).isGreaterThan(Duration.ofMillis(2_800));
            assertThat(fixture.gauge("event.loop.lag.seconds")).isGreaterThan(2.8);
            gate.countDown();
            assertThat(client.response().status()).isEqualTo(200);
            await().until(() -> fixture.listener.eventLoopLag().isZero());
        }
    }

    private static List<RawClient> open(TestListener fixture, int count) {
        List<RawClient> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(RawClient.to(fixture.listener.boundAddress()));
        }
        return clients;
    }
}
