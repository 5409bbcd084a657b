package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import tallygate.gateway.http.codec.TestReplies;

/** Slow and silent senders, with a clock ticked by hand. */
@ExtendWith(NoBufferLeaks.class)
class DeadlinesTest {
    private static final String POST = "POST /a HTTP/1.1\r\nHost: a\r\n";
    private static final Deadlines LIMITS = new Deadlines(
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            512,
            Duration.ofSeconds(4),
            Duration.ofSeconds(75),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5));

    private static TestListener fixture() {
        return TestListener.answering(s -> s.deadlines = LIMITS);
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("T-11")
    void tricklingDoesNotExtendHeadTimeout() {
        try (TestListener fixture = fixture();
                RawClient client = fixture.connect()) {
            for (char c : "GET / HT".toCharArray()) {
                fixture.send(client, String.valueOf(c));
                fixture.advance(Duration.ofMillis(600));
            }
            fixture.advance(Duration.ofMillis(200));
            assertThat(client.response().status()).isEqualTo(408);
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.count("requests.refused", "reason", "head-timeout"))
                    .isEqualTo(1);
        }
    }

    @Test
    @Execution(CONCURRENT)
    void closesSilentConnectionWithoutResponse() {
        try (TestListener fixture = fixture();
                RawClient client = fixture.connect()) {
            fixture.advance(Duration.ofSeconds(5));
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.count("connections.expired", "phase", "head")).isEqualTo(1);
            assertThat(fixture.count("requests", "status", "4xx")).isZero();
        }
    }

    @Test
    @Execution(CONCURRENT)
    void startsLaterHeadTimeoutAtFirstByte() {
        try (TestListener fixture = fixture();
                RawClient client = fixture.connect()) {
            client.send(POST + "\r\n").response();
            fixture.advance(Duration.ofSeconds(74));
            fixture.send(client, "GET ");
            fixture.advance(Duration.ofSeconds(4));
            client.send("/late HTTP/1.1\r\nHost: a\r\n\r\n");
            assertThat(client.response().body()).isEqualTo("/late 0");
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("O-122")
    @Tag("F-07")
    void anIdleConnectionIsClosedAfterTheIdleTimeAndNotBefore() {
        try (TestListener fixture = fixture();
                RawClient client = fixture.connect()) {
            client.send(POST + "\r\n").response();
            fixture.advance(Duration.ofSeconds(74));
            assertThat(client.isSilentFor(250)).isTrue();
            fixture.advance(Duration.ofSeconds(1));
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.count("connections.expired", "phase", "idle")).isEqualTo(1);
        }
    }

    @Test
    @Execution(CONCURRENT)
    void timesOutStalledBody() {
        try (TestListener fixture = TestListener.answering(s -> s.deadlines = withoutRate());
                RawClient client = fixture.connect()) {
            fixture.send(client, POST + "Content-Length: 10\r\n\r\nhello");
            fixture.advance(Duration.ofSeconds(9));
            assertThat(client.isSilentFor(250)).isTrue();
            fixture.advance(Duration.ofSeconds(1));
            assertThat(client.response().status()).isEqualTo(408);
            assertThat(client.isClosedByListener()).isTrue();
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("T-11")
    void abortsBodyBelowMinimumRate() {
        try (TestListener fixture = fixture();
                RawClient client = fixture.connect()) {
            fixture.send(client, POST + "Content-Length: 100000\r\n\r\n" + "x".repeat(1_023));
            fixture.advance(Duration.ofMillis(1_999));
            assertThat(client.isSilentFor(250)).isTrue();
            fixture.advance(Duration.ofMillis(1));
            assertThat(client.response().status()).isEqualTo(408);
            assertThat(fixture.count("requests.refused", "reason", "body-too-slow"))
                    .isEqualTo(1);
        }
    }

    @Test
    @Execution(CONCURRENT)
    void acceptsBodyAtMinimumRate() {
        try (TestListener fixture = fixture();
                RawClient client = fixture.connect()) {
            fixture.send(client, POST + "Content-Length: 4096\r\n\r\n");
            for (int i = 0; i < 7; i++) {
                fixture.send(client, "x".repeat(512));
                fixture.advance(Duration.ofSeconds(1));
                assertThat(client.isSilentFor(120)).isTrue();
            }
            client.send("x".repeat(512));
            assertThat(client.response().body()).isEqualTo("/a 4096");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void returns503OnTimeoutAndDropsLateResponse() {
        try (TestListener fixture = TestListener.holding(s -> s.deadlines = LIMITS);
                RawClient client = fixture.connect()) {
            client.send(POST + "Content-Length: 2\r\n\r\nhi");
            RequestHandler.Reply reply = fixture.waitFor(0);
            fixture.advance(Duration.ofMillis(3_999));
            assertThat(client.isSilentFor(250)).isTrue();
            fixture.advance(Duration.ofMillis(1));
            RawResponse answer = client.response();
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.header("Retry-After")).isNotEmpty();
            assertThat(answer.header("Connection")).isEmpty();

            reply.send(TestReplies.text(200, "too late"));
            await().until(() -> fixture.count("answers.late") == 1);
            assertThat(fixture.listener.requestsInFlight()).isZero();
            client.send("GET /next HTTP/1.1\r\nHost: a\r\n\r\n");
            fixture.waitFor(1).send(TestReplies.text(200, "next"));
            assertThat(client.response().body()).isEqualTo("next");
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("T-11")
    void closesClientThatDoesNotRead() {
        String large = "x".repeat(1_000_000);
        try (TestListener fixture =
                        TestListener.with(s -> s.deadlines = LIMITS, (_, r) -> r.send(TestReplies.text(200, large)));
                RawClient client = fixture.connect()) {
            client.send((POST + "\r\n").repeat(60));
            await().until(() -> fixture.requests.size() > 1);
            await().during(Duration.ofMillis(200)).until(() -> fixture.requests.size() < 60);
            fixture.awaitLoops();
            fixture.advance(Duration.ofSeconds(10));
            await().until(() -> fixture.listener.openConnections() == 0);
            assertThat(fixture.count("connections.expired", "phase", "write")).isEqualTo(1);
            assertThat(fixture.count("clients.gone")).isPositive();
        }
    }

    @Test
    @Execution(CONCURRENT)
    void closesAfterLingerTimeout() {
        try (TestListener fixture = fixture();
                RawClient client = fixture.connect()) {
            client.send("GET / HTTP/1.1\r\n\r\n");
            assertThat(client.response().status()).isEqualTo(400);
            fixture.send(client, "more and more");
            assertThat(fixture.listener.openConnections()).isEqualTo(1);
            fixture.advance(Duration.ofSeconds(5));
            await().until(() -> fixture.listener.openConnections() == 0);
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("O-121")
    @Tag("T-11")
    void dropsSlowClientsWhileServingOthers() {
        try (TestListener fixture = fixture();
                RawClient honest = fixture.connect()) {
            List<RawClient> slow = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                RawClient client = RawClient.to(fixture.listener.boundAddress());
                slow.add(client.send("POST / HTTP/1.1\r\nX"));
            }
            await().until(() -> fixture.count("received.bytes") >= 100 * 18);
            for (int second = 0; second < 6; second++) {
                assertThat(honest.send(POST + "\r\n").response().status()).isEqualTo(200);
                slow.forEach(client -> client.trySend("-"));
                fixture.advance(Duration.ofSeconds(1));
            }
            slow.forEach(client -> assertThat(client.response().status()).isEqualTo(408));
            slow.forEach(RawClient::close);
            await().untilAsserted(
                            () -> assertThat(fixture.listener.openConnections()).isEqualTo(1));
        }
    }

    private static Deadlines withoutRate() {
        return new Deadlines(
                LIMITS.head(), LIMITS.body(), 0, LIMITS.answer(), LIMITS.idle(), LIMITS.write(), LIMITS.linger());
    }
}
