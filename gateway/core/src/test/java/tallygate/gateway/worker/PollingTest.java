package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.dispatch.HandlerLauncher;
import tallygate.gateway.worker.outcome.WakeUps;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkConfig.Tuning;
import tallygate.gateway.worker.queue.WorkerMetrics;

class PollingTest {
    private static final Tuning QUICK = new Tuning(
            Duration.ofMillis(400), Duration.ofSeconds(3), Duration.ofSeconds(7), Duration.ofSeconds(5), 1, 1024);

    private final AtomicLong nanos = new AtomicLong();
    private final List<String> scans = new ArrayList<>();
    /** The simulated duration of each store call. */
    private Duration took = Duration.ZERO;

    private final RuntimeContext runtime =
            new RuntimeContext(Clock.systemUTC(), nanos::get, new Random(1), new SimpleMeterRegistry());
    private final WorkerEngine engine = WorkerEngine.of(
            recordingStore(),
            Optional.empty(),
            new WorkConfig(1, Duration.ofSeconds(30), QUICK, List.of(WorkerRig.route("a", StubHandler.done()))),
            new HandlerLauncher(runtime),
            new WakeUps(() -> {}, () -> {}, () -> {}),
            runtime,
            WorkerMetrics.in(runtime.meters()));

    /** An in-memory store that records full scans. */
    private WorkStore recordingStore() {
        InMemoryStore store = new InMemoryStore(Clock.systemUTC());
        return (WorkStore) Proxy.newProxyInstance(
                WorkStore.class.getClassLoader(), new Class<?>[] {WorkStore.class}, (_, method, arguments) -> {
                    nanos.addAndGet(took.toNanos());
                    if (method.getName().equals("claim") && arguments[5].equals(true)) {
                        scans.add(arguments[0] + "@"
                                + Duration.ofNanos(nanos.get()).toSeconds());
                    }
                    return method.invoke(store, arguments);
                });
    }

    @Test
    void runsFullScansAtConfiguredInterval() {
        for (int second = 0; second < 10; second++) {
            engine.duePoller().runOnce();
            engine.expiredPoller().runOnce();
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        }
        assertThat(scans).containsExactlyInAnyOrder("DUE@0", "DUE@3", "DUE@6", "DUE@9", "EXPIRED@0", "EXPIRED@7");
    }

    @Test
    void jittersExpiredLeasePolling() {
        for (int runOnce = 0; runOnce < 200; runOnce++) {
            assertThat(engine.expiredPoller().runOnce().delay())
                    .isBetween(Duration.ofMillis(300), Duration.ofMillis(500));
        }
    }

    @Test
    void pollIntervalIsAQuarterOfIdleTime() {
        assertThat(List.of(rest(), rest(), rest()))
                .allSatisfy(rest -> assertThat(rest).isBetween(micros(2_250), micros(3_750)));
        nanos.addAndGet(micros(40_000).toNanos());
        assertThat(rest()).isBetween(micros(7_500), micros(12_500));
        nanos.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(rest()).isBetween(micros(150_000), micros(250_000));
    }

    @Test
    void subtractsClaimTimeFromPollInterval() {
        took = micros(2_000);
        assertThat(rest()).isBetween(micros(1_000), micros(1_750));
        took = micros(50_000);
        assertThat(rest()).isEqualTo(micros(1_000));
    }

    private Duration rest() {
        return engine.duePoller().runOnce().delay();
    }

    private static Duration micros(long micros) {
        return Duration.ofNanos(micros * 1_000);
    }
}
