package tallygate.gateway.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.ingest.commit.IntakeRig;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.runtime.TimeLeft;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** However long a large body takes, it holds up neither the event loop nor an ordinary callback. */
@Tag("slow")
class LargeBodiesTest {
    private static final int LARGE = 256 << 10;

    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final Thread eventLoop = Thread.currentThread();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ordinaryCallbacksPassWhileLargeOnesHang(boolean isSlowScheme) throws InterruptedException {
        IntakeRig rig = new IntakeRig();
        rig.intake.replace(new EndpointTable(List.of(new Endpoint(
                "shop",
                "shop",
                "text",
                EventRouting.to("orders", false, false),
                new HangsOnLargeBodies(isSlowScheme),
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                Integer.MAX_VALUE,
                Set.of()))));
        rig.intake.start();

        // 64 of them are a quarter of what the listener may hold.
        List<Exchange> taken = IntStream.range(0, 64)
                .mapToObj(i -> rig.post(large("evt_" + i)))
                .toList();
        assertThat(rig.post(large("evt_more")).status()).isEqualTo(503);
        assertThat(rig.count("tallygate.callbacks.shed", "cause", "verify-queue-full"))
                .isEqualTo(1);
        await().until(rig.post("evt_ordinary 100")::isAcknowledged);
        assertThat(taken).noneMatch(Exchange::isAcknowledged);

        release.complete(null);
        await().until(() -> taken.stream().allMatch(Exchange::isAcknowledged));
        Exchange retried = rig.post(large("evt_more"));
        rig.intake.drain(Duration.ofSeconds(10));
        assertThat(retried.isAcknowledged()).isTrue();
        assertThat(rig.rows()).hasSize(66);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 1", "8, 4"})
    void largeBodiesGetHalfAsManyThreads(int size, int expected) throws InterruptedException {
        var pool = new VerifyPool(size, 100, Long.MAX_VALUE);
        Set<Thread> used = ConcurrentHashMap.newKeySet();

        for (int i = 0; i < 20; i++) {
            pool.run(LARGE, () -> used.add(Thread.currentThread()));
        }
        close(pool);

        assertThat(used).hasSize(expected);
    }

    @Test
    void aBodyAboveTheirTotalIsTakenAlone() throws InterruptedException {
        var pool = new VerifyPool(2, 100, LARGE / 2);

        assertThat(pool.run(LARGE, release::join)).isTrue();
        assertThat(pool.run(LARGE, release::join)).isFalse();

        release.complete(null);
        close(pool);
    }

    private static void close(VerifyPool pool) throws InterruptedException {
        pool.close(new TimeLeft(System::nanoTime, Duration.ofSeconds(10)));
    }

    private static String large(String id) {
        String event = id + " 100   EUR ";
        return event + "x".repeat(LARGE - event.length());
    }

    private final class HangsOnLargeBodies implements BoundProvider {
        private final TextProvider text;

        HangsOnLargeBodies(boolean isSlow) {
            text = new TextProvider(isSlow);
        }

        @Override
        public VerificationResult judge(RawRequest request, Optional<Instant> at) {
            boolean isLarge = request.body().length == LARGE;
            assertThat(Thread.currentThread() == eventLoop)
                    .as("on the event loop")
                    .isEqualTo(!isLarge && !isSlow());
            if (isLarge) {
                release.join();
            }
            return text.judge(request, at);
        }

        @Override
        public CallbackResponse tryAgain() {
            return text.tryAgain();
        }

        @Override
        public boolean isSlow() {
            return text.isSlow();
        }
    }
}
