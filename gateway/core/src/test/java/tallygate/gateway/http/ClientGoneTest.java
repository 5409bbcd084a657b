package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.TestReplies;

/** Senders that leave before their answer, on every transport this machine has. */
@ExtendWith(NoBufferLeaks.class)
class ClientGoneTest {
    private static final String POST = "POST /a HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nhi";

    private static TestListener holding(Transport transport) {
        return TestListener.holding(s -> s.transport = transport.isAvailable() ? transport : Transport.AUTO);
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @Tag("O-125")
    @EnumSource
    void countsClientResetAndFinishesRequest(Transport transport) {
        try (TestListener fixture = holding(transport)) {
            RawClient client = fixture.connect();
            client.send(POST);
            RequestHandler.Reply reply = fixture.waitFor(0);
            client.reset();
            await().until(() -> fixture.listener.openConnections() == 0);
            assertThat(fixture.listener.requestsInFlight()).isEqualTo(1);
            reply.send(HttpReply.empty(200));
            await().until(() -> fixture.listener.requestsInFlight() == 0);
            assertThat(fixture.count("clients.gone")).isEqualTo(1);
            assertThat(fixture.count("requests", "status", "2xx")).isZero();
        }
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @Tag("O-125")
    @EnumSource
    void respondsToHalfClosedClient(Transport transport) {
        try (TestListener fixture = holding(transport);
                RawClient client = fixture.connect()) {
            client.send(POST + POST).endOutput();
            fixture.waitFor(0).send(TestReplies.text(200, "one"));
            fixture.waitFor(1).send(TestReplies.text(200, "two"));
            assertThat(client.response().body()).isEqualTo("one");
            assertThat(client.response().body()).isEqualTo("two");
            assertThat(client.isClosedByListener()).isTrue();
            assertThat(fixture.count("clients.gone")).isZero();
        }
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @EnumSource
    void aRequestThatIsCutShortNeverReachesTheHandler(Transport transport) {
        try (TestListener fixture = holding(transport);
                RawClient client = fixture.connect()) {
            client.send(POST.substring(0, POST.length() - 1)).endOutput();
            assertThat(client.isClosedByListener()).isTrue();
            await().until(() -> fixture.listener.openConnections() == 0);
            assertThat(fixture.requests).isEmpty();
        }
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @EnumSource
    void deliversRejectionDespiteUnreadInput(Transport transport) {
        try (TestListener fixture = holding(transport)) {
            for (int i = 0; i < 20; i++) {
                try (RawClient client = RawClient.to(fixture.listener.boundAddress())) {
                    client.send("GET / HTTP/9.9\r\n\r\n" + "x".repeat(100_000));
                    assertThat(client.response().status()).isEqualTo(505);
                    assertThat(client.isClosedByListener()).isTrue();
                }
            }
            await().until(() -> fixture.listener.openConnections() == 0);
        }
    }

    @ParameterizedTest
    @Execution(CONCURRENT)
    @EnumSource
    void expiresOrphanedRequestAtDeadline(Transport transport) {
        try (TestListener fixture = holding(transport)) {
            RawClient client = fixture.connect();
            client.send(POST);
            RequestHandler.Reply reply = fixture.waitFor(0);
            client.reset();
            await().until(() -> fixture.listener.openConnections() == 0);
            fixture.advance(Duration.ofSeconds(6));
            await().until(() -> fixture.listener.requestsInFlight() == 0);
            reply.send(HttpReply.empty(200));
            assertThat(fixture.count("answers.late")).isEqualTo(1);
            assertThat(fixture.listener.requestsInFlight()).isZero();
        }
    }
}
