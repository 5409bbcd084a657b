package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;

/** Several requests on one connection, sent without waiting. */
@ExtendWith(NoBufferLeaks.class)
class PipeliningTest {
    @Test
    @Execution(CONCURRENT)
    @Tag("O-126")
    void handlesPipelinedRequestsSequentially() {
        try (TestListener fixture = TestListener.holding(_ -> {});
                RawClient client = fixture.connect()) {
            client.send(request("one", "1") + request("two", "22") + request("three", "333"));
            for (int i = 0; i < 3; i++) {
                RequestHandler.Reply reply = fixture.waitFor(i);
                assertThat(fixture.requests).hasSize(i + 1);
                reply.send(TestListener.echo(fixture.requests.get(i)));
            }
            assertThat(client.response().body()).isEqualTo("/one 1");
            assertThat(client.response().body()).isEqualTo("/two 2");
            assertThat(client.response().body()).isEqualTo("/three 3");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void respondsToHundredPipelinedRequestsInOrder() {
        try (TestListener fixture = TestListener.answering();
                RawClient client = fixture.connect()) {
            var all = new StringBuilder();
            for (int i = 0; i < 100; i++) {
                all.append(request("r" + i, "x".repeat(i)));
            }
            client.send(all.toString());
            for (int i = 0; i < 100; i++) {
                assertThat(client.response().body()).isEqualTo("/r" + i + " " + i);
            }
        }
    }

    @Test
    @Execution(CONCURRENT)
    void appliesTcpBackpressureWhileRequestIsPending() {
        try (TestListener fixture = TestListener.holding(_ -> {});
                RawClient client = fixture.connect()) {
            fixture.send(client, request("first", ""));
            fixture.waitFor(0);
            var sent = new AtomicInteger();
            Thread pusher = Thread.ofVirtual().start(() -> {
                String more = request("more", "x".repeat(1_000)).repeat(64);
                while (sent.get() < 64_000_000 && client.trySend(more)) {
                    sent.addAndGet(more.length());
                }
            });
            await().until(() -> fixture.count("received.bytes") > 8_192);
            double read = fixture.count("received.bytes");
            assertThat(client.isSilentFor(300)).isTrue();
            assertThat(fixture.count("received.bytes") - read).isLessThan(200_000);
            assertThat(fixture.requests).hasSize(1);
            client.close();
            await().until(() -> !pusher.isAlive());
        }
    }

    private static String request(String name, String body) {
        return "POST /" + name + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }
}
