package tallygate.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import tallygate.config.DrainConfig;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.TestReplies;

/** How a listener ends while a load balancer still sends to it. */
@ExtendWith(NoBufferLeaks.class)
class DrainTest {
    private static final String GET = "GET /a HTTP/1.1\r\nHost: a\r\n\r\n";

    private static final Deadlines PATIENT = new Deadlines(
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            0,
            Duration.ofMinutes(5),
            Duration.ofSeconds(75),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5));

    private static TestListener holding() {
        return TestListener.holding(s -> {
            s.drain = new DrainConfig(Duration.ofSeconds(5), Duration.ofSeconds(10));
            s.deadlines = PATIENT;
        });
    }

    private static TestListener answering() {
        return TestListener.answering(s -> s.drain = new DrainConfig(Duration.ofSeconds(5), Duration.ofSeconds(10)));
    }

    private static void awaitStage(TestListener fixture, ListenerStage stage) {
        await().until(() -> fixture.listener.stage() == stage);
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("F-06")
    void servesWithoutKeepAliveDuringDelay() {
        try (TestListener fixture = answering();
                RawClient old = fixture.connect()) {
            assertThat(old.send(GET).response().header("Connection")).isEmpty();
            fixture.listener.drain();
            awaitStage(fixture, ListenerStage.DRAINING);
            assertThat(fixture.gauge("draining")).isEqualTo(1);
            assertThat(old.send(GET).response().header("Connection")).isEqualTo("close");
            for (int i = 0; i < 3; i++) {
                try (RawClient late = fixture.connect()) {
                    RawResponse answer = late.send(GET).response();
                    assertThat(answer.status()).isEqualTo(200);
                    assertThat(answer.header("Connection")).isEqualTo("close");
                    assertThat(late.isClosedByListener()).isTrue();
                }
            }
        }
    }

    @Test
    @Execution(CONCURRENT)
    void stopsAcceptingAndFinishesRequestsAfterDelay() {
        try (TestListener fixture = holding();
                RawClient busy = fixture.connect();
                RawClient idle = fixture.connect()) {
            busy.send(GET);
            RequestHandler.Reply reply = fixture.waitFor(0);
            CompletableFuture<Integer> drained = fixture.listener.drain();
            awaitStage(fixture, ListenerStage.DRAINING);
            fixture.advance(Duration.ofMillis(4_900));
            fixture.connect().close();
            fixture.advance(Duration.ofMillis(100));
            awaitStage(fixture, ListenerStage.CLOSING);
            assertThat(idle.isClosedByListener()).isTrue();
            assertThatThrownBy(() -> RawClient.to(fixture.listener.boundAddress()))
                    .isInstanceOf(UncheckedIOException.class);
            assertThat(drained).isNotDone();

            reply.send(TestReplies.text(200, "in time"));
            RawResponse answer = busy.response();
            assertThat(answer.body()).isEqualTo("in time");
            assertThat(answer.header("Connection")).isEqualTo("close");
            busy.close();
            assertThat(drained.join()).isZero();
            assertThat(fixture.listener.stage()).isEqualTo(ListenerStage.CLOSED);
        }
    }

    @Test
    @Execution(CONCURRENT)
    void aRequestWhoseHeadHasBegunWhenTheDelayEndsIsStillServed() {
        try (TestListener fixture = answering();
                RawClient client = fixture.connect()) {
            fixture.send(client, GET.substring(0, 10));
            fixture.listener.drain();
            awaitStage(fixture, ListenerStage.DRAINING);
            fixture.listener.drain();
            awaitStage(fixture, ListenerStage.CLOSING);
            assertThat(client.send(GET.substring(10)).response().header("Connection"))
                    .isEqualTo("close");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void abortsAndCountsRequestsAfterTimeout() {
        try (TestListener fixture = TestListener.holding(s -> {
                    s.drain = new DrainConfig(Duration.ZERO, Duration.ofSeconds(10));
                    s.deadlines = PATIENT;
                });
                RawClient client = fixture.connect()) {
            client.send(GET);
            fixture.waitFor(0);
            CompletableFuture<Integer> drained = fixture.listener.drain();
            awaitStage(fixture, ListenerStage.CLOSING);
            fixture.advance(Duration.ofSeconds(10));
            assertThat(drained.join()).isEqualTo(1);
            assertThat(client.isClosedByListener()).isTrue();
            fixture.waitFor(0).send(HttpReply.empty(200));
        }
    }

    @Test
    @Execution(CONCURRENT)
    void repeatedDrainSkipsCurrentStep() {
        try (TestListener fixture = holding();
                RawClient client = fixture.connect()) {
            client.send(GET);
            fixture.waitFor(0);
            CompletableFuture<Integer> drained = fixture.listener.drain();
            awaitStage(fixture, ListenerStage.DRAINING);
            fixture.listener.drain();
            awaitStage(fixture, ListenerStage.CLOSING);
            assertThat(drained).isNotDone();
            fixture.listener.drain();
            assertThat(drained.join()).isEqualTo(1);
            fixture.listener.drain();
            assertThat(fixture.listener.stage()).isEqualTo(ListenerStage.CLOSED);
        }
    }

    @Test
    @Execution(CONCURRENT)
    void aClosedListenerFreesItsAddressAndCanBeClosedAgain() {
        TestListener fixture = TestListener.answering();
        fixture.connect().close();
        fixture.close();
        fixture.close();
        assertThatThrownBy(() -> RawClient.to(fixture.listener.boundAddress()))
                .isInstanceOf(UncheckedIOException.class);
        assertThat(fixture.listener.stage()).isEqualTo(ListenerStage.CLOSED);
    }

    @Test
    @Execution(CONCURRENT)
    void explainsAddressInUse() {
        try (TestListener fixture = TestListener.answering()) {
            var settings = new Settings();
            settings.port = fixture.listener.boundAddress().getPort();
            assertThatThrownBy(() -> TestListener.start(settings, (_, _) -> {}))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("cannot listen on")
                    .hasMessageContaining(String.valueOf(settings.port))
                    .hasMessageContaining("choose another address or stop what uses it");
        }
    }

    @Test
    @Execution(CONCURRENT)
    void anotherAddressNeedsARestart() {
        var settings = new Settings();
        try (TestListener fixture = TestListener.answering()) {
            settings.port = fixture.listener.boundAddress().getPort();
            assertThatThrownBy(() -> fixture.listener.reload(settings.config()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("restart");
        }
    }
}
