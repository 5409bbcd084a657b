package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.config.ConnectionLimits;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.TestReplies;
import tallygate.signature.Header;

@ExtendWith(NoBufferLeaks.class)
class RequestDispatchHandlerTest {
    private static final String GET = "GET /a HTTP/1.1\r\nHost: a\r\n\r\n";

    @Test
    void writesStandardHeadersWithoutServerBanner() {
        var reply = new HttpReply(
                201, List.of(new Header("X-Mine", "yes")), "text/xml", "<ok/>".getBytes(StandardCharsets.US_ASCII));
        try (TestListener fixture = TestListener.with(_ -> {}, (_, r) -> r.send(reply));
                RawClient client = fixture.connect()) {
            RawResponse answer = client.send(GET).response();
            assertThat(answer.statusLine()).isEqualTo("HTTP/1.1 201 Created");
            assertThat(answer.headerLines())
                    .containsExactly(
                            "X-Mine: yes",
                            "Content-Type: text/xml",
                            "Content-Length: 5",
                            "Date: Sun, 01 Mar 2026 12:00:00 GMT");
            assertThat(answer.body()).isEqualTo("<ok/>");
        }
    }

    @Test
    void headResponseHasLengthButNoBody() {
        try (TestListener fixture = TestListener.answering();
                RawClient client = fixture.connect()) {
            client.send("HEAD /abc HTTP/1.1\r\nHost: a\r\n\r\n" + GET);
            assertThat(client.responseTo("HEAD").header("Content-Length")).isEqualTo("6");
            assertThat(client.response().body()).isEqualTo("/a 0");
        }
    }

    @ParameterizedTest
    @CsvSource({"204", "304"})
    void noContentResponseHasNoLength(int status) {
        try (TestListener fixture = TestListener.with(_ -> {}, (_, r) -> r.send(HttpReply.empty(status)));
                RawClient client = fixture.connect()) {
            client.send(GET + GET);
            assertThat(client.response().header("Content-Length")).isEmpty();
            assertThat(client.response().status()).isEqualTo(status);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1, , true, ''",
        "HTTP/1.1, close, false, close",
        "HTTP/1.1, 'x, Close', false, close",
        "HTTP/1.1, keep-alive, true, ''",
        "HTTP/1.1, 'keep-alive, close', false, close",
        "HTTP/1.0, , false, close",
        "HTTP/1.0, keep-alive, true, keep-alive",
        "HTTP/1.0, Keep-Alive, true, keep-alive",
        "HTTP/1.0, close, false, close"
    })
    void honoursKeepAliveByVersionAndHeader(String version, String connection, boolean goesOn, String told) {
        try (TestListener fixture = TestListener.answering();
                RawClient client = fixture.connect()) {
            String header = connection == null ? "" : "Connection: " + connection + "\r\n";
            client.send("GET /a " + version + "\r\nHost: a\r\n" + header + "\r\n");
            assertThat(client.response().header("Connection")).isEqualTo(told);
            assertThat(goesOn ? !client.isSilentFor(1) : client.isClosedByListener())
                    .isEqualTo(!goesOn);
        }
    }

    @Test
    void http10NeedsNoHost() {
        try (TestListener fixture = TestListener.answering();
                RawClient client = fixture.connect()) {
            assertThat(client.send("OPTIONS / HTTP/1.0\r\n\r\n").response().status())
                    .isEqualTo(200);
            assertThat(fixture.requests.getFirst().authority()).isEmpty();
        }
    }

    @Test
    void aConnectionEndsAfterItsNumberOfRequests() {
        try (TestListener fixture = TestListener.answering(
                        s -> s.connections = new ConnectionLimits(9, 9, 9, 3, Duration.ofHours(1)));
                RawClient client = fixture.connect()) {
            client.send(GET + GET + GET + GET);
            assertThat(client.response().header("Connection")).isEmpty();
            assertThat(client.response().header("Connection")).isEmpty();
            assertThat(client.response().header("Connection")).isEqualTo("close");
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.requests).hasSize(3);
        }
    }

    @Test
    void closesAfterMaxConnectionAge() {
        try (TestListener fixture = TestListener.answering(
                        s -> s.connections = new ConnectionLimits(9, 9, 9, 99, Duration.ofSeconds(60)));
                RawClient client = fixture.connect()) {
            assertThat(client.send(GET).response().header("Connection")).isEmpty();
            fixture.advance(Duration.ofSeconds(60));
            assertThat(client.send(GET).response().header("Connection")).isEqualTo("close");
        }
    }

    @Test
    void returns500OnHandlerExceptionAndKeepsConnection() {
        try (TestListener fixture = TestListener.with(_ -> {}, (request, reply) -> {
                    if (request.target().equals("/bad")) {
                        throw new IllegalStateException("no secret of a handler reaches the sender");
                    }
                    reply.send(TestListener.echo(request));
                });
                RawClient client = fixture.connect()) {
            client.send("GET /bad HTTP/1.1\r\nHost: a\r\n\r\n" + GET);
            RawResponse failed = client.response();
            assertThat(failed.status()).isEqualTo(500);
            assertThat(failed.body()).isEqualTo("internal error\n");
            assertThat(client.response().status()).isEqualTo(200);
            assertThat(fixture.count("handler.failures")).isEqualTo(1);
            assertThat(fixture.listener.requestsInFlight()).isZero();
        }
    }

    @Test
    void rejectsSecondResponse() {
        try (TestListener fixture = TestListener.with(_ -> {}, (request, reply) -> {
                    reply.send(TestListener.echo(request));
                    reply.send(TestReplies.text(200, "twice"));
                });
                RawClient client = fixture.connect()) {
            client.send(GET + GET);
            assertThat(client.response().body()).isEqualTo("/a 0");
            assertThat(client.response().body()).isEqualTo("/a 0");
        }
    }

    @Test
    void writesLargeResponse() {
        String large = "x".repeat(3_000_000);
        try (TestListener fixture = TestListener.with(_ -> {}, (_, reply) -> reply.send(TestReplies.text(200, large)));
                RawClient client = fixture.connect()) {
            client.send(GET + GET);
            assertThat(client.response().body()).isEqualTo(large);
            assertThat(client.response().body()).isEqualTo(large);
        }
    }

    @Test
    void countsResponsesAndBytes() {
        try (TestListener fixture = TestListener.answering();
                RawClient client = fixture.connect()) {
            client.send(GET).response();
            client.send("GET /a HTTP/1.1\r\n\r\n").response();
            await().until(() -> fixture.listener.openConnections() == 1);
            assertThat(fixture.count("requests", "status", "2xx")).isEqualTo(1);
            assertThat(fixture.count("requests", "status", "4xx")).isEqualTo(1);
            assertThat(fixture.count("requests.refused", "reason", "host")).isEqualTo(1);
            assertThat(fixture.count("received.bytes")).isEqualTo(GET.length() + 19);
            assertThat(fixture.count("sent.bytes")).isGreaterThan(100);
        }
    }
}
