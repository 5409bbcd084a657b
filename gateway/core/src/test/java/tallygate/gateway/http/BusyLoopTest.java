package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tallygate.gateway.http.codec.TestReplies;

/** Requests that pile up while the only event loop is busy, as on a cold node that is short of CPU. */
@ExtendWith(NoBufferLeaks.class)
class BusyLoopTest {
    private static final String GET = "GET /a HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final Duration DEADLINE = Deadlines.defaults().answer();

    private final CompletableFuture<Boolean> mayGoOn = new CompletableFuture<>();
    private final AtomicReference<Consumer<RequestHandler.Reply>> work = new AtomicReference<>();
    private final List<RawClient> clients = new ArrayList<>();
    private final TestListener fixture = TestListener.with(_ -> {}, (request, reply) -> {
        if (request.target().equals("/block")) {
            mayGoOn.join();
            reply.send(TestListener.echo(request));
        } else {
            work.get().accept(reply);
        }
    });

    @AfterEach
    void close() {
        mayGoOn.complete(true);
        clients.forEach(RawClient::close);
        fixture.close();
    }

    /** In the kernel's queue they would have no deadline, and the load balancer would give up on them. */
    @Test
    void acceptsAllWaitingConnectionsBeforeItReadsFromThem() {
        var openAtFirstRequest = new CompletableFuture<Integer>();
        work.set(_ -> openAtFirstRequest.complete(fixture.listener.openConnections()));
        try (RawClient _ = blockLoop()) {
            for (int i = 0; i < 100; i++) {
                clients.add(RawClient.to(fixture.listener.boundAddress()).send(GET));
            }
            mayGoOn.complete(true);

            assertThat(openAtFirstRequest.join()).isEqualTo(101);
        }
    }

    @Test
    void refusesRequestsThatHaveWaitedHalfTheirDeadlineBehindOthers() {
        work.set(reply -> {
            fixture.advance(DEADLINE.dividedBy(5));
            reply.send(TestReplies.text(200, "ok"));
        });

        sendTogether(10);

        assertThat(clients.stream().map(client -> client.response().status()))
                .containsExactlyInAnyOrder(200, 200, 200, 503, 503, 503, 503, 503, 503, 503);
        assertThat(fixture.requests).hasSize(1 + 3);
        assertThat(fixture.listener.requestsInFlight()).isZero();
        fixture.awaitLoops();
        assertThat(clients.getLast().send(GET).response().status()).isEqualTo(200);
    }

    @Test
    void countsTheWaitBehindOthersTowardsTheDeadline() {
        work.set(_ -> fixture.advance(DEADLINE.dividedBy(3)));

        sendTogether(2);
        fixture.waitFor(2);
        fixture.awaitLoops();
        fixture.advance(DEADLINE.minus(DEADLINE.dividedBy(3).multipliedBy(2)));

        assertThat(clients.stream().map(client -> client.response().status())).containsExactly(503, 503);
    }

    private void sendTogether(int requests) {
        for (int i = 0; i < requests; i++) {
            clients.add(fixture.connect());
        }
        try (RawClient blocker = blockLoop()) {
            clients.forEach(client -> client.send(GET));
            mayGoOn.complete(true);
            assertThat(blocker.response().status()).isEqualTo(200);
        }
    }

    private RawClient blockLoop() {
        RawClient blocker = fixture.connect().send("GET /block HTTP/1.1\r\nHost: a\r\n\r\n");
        fixture.waitFor(0);
        return blocker;
    }
}
