package tallygate.callback.handler;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;

@Timeout(60)
class NonBlockingDeliveryTest {
    private final InstantSource clock =
            InstantSource.fixed(InstantSource.system().instant());
    private volatile Function<Receiver.Got, Receiver.Answer> behaviour = _ -> Receiver.Answer.of(200);
    private final Receiver receiver = new Receiver(request -> behaviour.apply(request));
    private final HttpHandler handler =
            new HttpHandler(HttpConfig.of(receiver.url("/")), new HandlerTools(clock, System::nanoTime, new Random(1)));
    private final List<FailedCall> failedCalls = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> arrived = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayRespond = new CompletableFuture<>();

    @AfterEach
    void stop() {
        mayRespond.complete(true);
        handler.close();
        receiver.stop();
    }

    private CompletableFuture<Optional<Outcome>> start(Delivery delivery, CompletableFuture<Boolean> cancelled) {
        return handler.tryHandle(delivery, cancelled, failedCalls::add).toCompletableFuture();
    }

    private Optional<Outcome> attempt(Delivery delivery) {
        return start(delivery, new CompletableFuture<>()).join();
    }

    private void holdResponses() {
        behaviour = _ -> {
            arrived.complete(true);
            mayRespond.join();
            return Receiver.Answer.of(200);
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 400, 401, 425, 500, 503})
    void sendsTheSameRequestAndGetsTheSameOutcomeAsABlockingAttempt(int status) throws InterruptedException {
        behaviour = _ -> Receiver.Answer.of(status);
        Outcome blocking = handler.handle(Deliveries.plain());

        assertThat(attempt(Deliveries.plain())).contains(blocking);
        assertThat(receiver.got()).hasSize(2);
        assertThat(receiver.got().getLast())
                .usingRecursiveComparison()
                .isEqualTo(receiver.got().getFirst());
    }

    @Test
    void reportsTheResponseOfAFailedAttempt() throws InterruptedException {
        handler.handle(Deliveries.plain());
        behaviour = _ -> new Receiver.Answer(400, Map.of(), "no such order");

        attempt(Deliveries.plain());

        assertThat(failedCalls).extracting(FailedCall::body).containsExactly("no such order");
    }

    @Test
    void sendsNothingWithoutAnIdleConnection() throws InterruptedException {
        assertThat(attempt(Deliveries.plain())).isEmpty();
        handler.handle(Deliveries.plain());
        holdResponses();
        var running = start(Deliveries.plain(), new CompletableFuture<>());

        assertThat(attempt(Deliveries.plain())).isEmpty();

        mayRespond.complete(true);
        assertThat(running.join()).containsInstanceOf(Outcome.Done.class);
        assertThat(receiver.got()).hasSize(2);
    }

    @Test
    void doesNotPostAnAcceptedTaskAgain() throws InterruptedException {
        handler.handle(Deliveries.plain());

        assertThat(attempt(Deliveries.accepted("/status/1"))).isEmpty();
        assertThat(receiver.got()).hasSize(1);
    }

    @Test
    void cancellingAfterTheRequestWasSentGivesAnUnknownOutcome() throws InterruptedException {
        handler.handle(Deliveries.plain());
        holdResponses();
        var cancelled = new CompletableFuture<Boolean>();
        var outcome = start(Deliveries.plain(), cancelled);
        arrived.join();

        cancelled.complete(true);

        assertThat(outcome.join()).contains(new Outcome.Unknown(Sentence.of("outcome.cancelled")));
    }

    @Test
    void cancellingAFinishedAttemptSparesTheNextOneOnItsConnection() throws InterruptedException {
        handler.handle(Deliveries.plain());
        var cancelled = new CompletableFuture<Boolean>();
        start(Deliveries.plain(), cancelled).join();
        holdResponses();
        var next = start(Deliveries.plain(), new CompletableFuture<>());
        arrived.join();

        cancelled.complete(true);
        mayRespond.complete(true);

        assertThat(next.join()).containsInstanceOf(Outcome.Done.class);
    }

    @Test
    void aConnectionLostAfterTheRequestWasSentGivesAnUnknownOutcome() throws InterruptedException {
        handler.handle(Deliveries.plain());
        behaviour = _ -> {
            throw new IllegalStateException("closes the connection without a response");
        };

        assertThat(attempt(Deliveries.plain())).containsInstanceOf(Outcome.Unknown.class);
        assertThat(receiver.got()).hasSize(2);
    }
}
