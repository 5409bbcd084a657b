package tallygate.gateway.worker.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.config.BreakerConfig;
import tallygate.gateway.worker.StubHandler;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WorkRoute;

/** Time is ticked by hand. */
class RouteLimiterTest {
    private static final int CONCURRENCY = 64;
    private static final BreakerConfig BREAKER = new BreakerConfig(
            10, 50, Duration.ofSeconds(30), Duration.ofSeconds(5), Duration.ofSeconds(15), 3, Duration.ofDays(1));

    private final AtomicLong nanos = new AtomicLong(1);
    private final RouteLimiter limiter = limiter(Optional.of(BREAKER));

    private RouteLimiter limiter(Optional<BreakerConfig> breaker) {
        var rules = new RouteRules(5, 2, Duration.ofMillis(200), 0, breaker, Optional.empty(), Optional.empty());
        var limits = new WorkRoute.Limits(CONCURRENCY, 0, Duration.ofMinutes(1));
        return new RouteLimiter(
                new WorkRoute("orders", "", StubHandler.done(), RetryPolicy.DEFAULT, limits, rules), nanos::get);
    }

    private void tick(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    /** One call that takes 10 ms. */
    private RouteLimiter.BreakerChange call(RouteLimiter of, ReceiverSignal signal, int running) {
        assertThat(of.tryAcquire(running - 1)).isTrue();
        long started = nanos.get();
        tick(Duration.ofMillis(10));
        return of.onResult(signal, started, running);
    }

    private void open() {
        for (int n = 0; n < 9; n++) {
            assertThat(call(limiter, ReceiverSignal.OVERLOADED, 1)).isEqualTo(RouteLimiter.BreakerChange.NONE);
        }
        assertThat(call(limiter, ReceiverSignal.OVERLOADED, 1)).isEqualTo(RouteLimiter.BreakerChange.OPENED);
    }

    @Test
    void startsNoMoreThanTheRateInAnySecond() {
        var limits = new WorkRoute.Limits(CONCURRENCY, 0, Duration.ofMinutes(1), 3);
        var limited =
                new RouteLimiter(new WorkRoute("orders", StubHandler.done(), RetryPolicy.DEFAULT, limits), nanos::get);
        List<Integer> startedAtTenth = new ArrayList<>();
        for (int tenth = 0; tenth < 25; tenth++) {
            if (limited.tryAcquire(0)) {
                startedAtTenth.add(tenth);
            }
            tick(Duration.ofMillis(100));
        }
        assertThat(startedAtTenth).containsExactly(0, 1, 2, 10, 11, 12, 20, 21, 22);
    }

    @Test
    void opensAtFailureThresholdAndBlocksCalls() {
        open();
        assertThat(limiter.isBlocked()).isTrue();
        assertThat(limiter.tryAcquire(0)).isFalse();
        assertThat(limiter.calls()).isZero();
        assertThat(limiter.openFor()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void opensForMisconfiguredReceiver() {
        for (int n = 0; n < 10; n++) {
            call(limiter, ReceiverSignal.MISCONFIGURED, 1);
        }
        assertThat(limiter.isBlocked()).isTrue();
    }

    @Test
    void ignoresFailuresOutsideWindow() {
        for (int n = 0; n < 9; n++) {
            call(limiter, ReceiverSignal.OVERLOADED, 1);
        }
        tick(Duration.ofSeconds(31));
        call(limiter, ReceiverSignal.OVERLOADED, 1);
        assertThat(limiter.isClosed()).isTrue();
    }

    @Test
    void closesAfterThreeSuccessfulProbes() {
        open();
        tick(Duration.ofSeconds(6));
        assertThat(limiter.isBlocked()).isFalse();
        assertThat(limiter.calls()).isEqualTo(3);
        for (int n = 0; n < 3; n++) {
            assertThat(limiter.tryAcquire(n)).isTrue();
        }
        assertThat(limiter.tryAcquire(2)).as("a fourth").isFalse();
        assertThat(limiter.onResult(ReceiverSignal.RESPONDED, nanos.get(), 3))
                .isEqualTo(RouteLimiter.BreakerChange.NONE);
        assertThat(limiter.onResult(ReceiverSignal.RESPONDED, nanos.get(), 2))
                .isEqualTo(RouteLimiter.BreakerChange.NONE);
        assertThat(limiter.onResult(ReceiverSignal.RESPONDED, nanos.get(), 1))
                .isEqualTo(RouteLimiter.BreakerChange.CLOSED);
        assertThat(limiter.isClosed()).isTrue();
        assertThat(limiter.calls()).as("begins again with the least").isEqualTo(2);
    }

    @Test
    void failedProbesExtendOpenTimeUpToMax() {
        open();
        for (Duration next : new Duration[] {Duration.ofSeconds(10), Duration.ofSeconds(15), Duration.ofSeconds(15)}) {
            tick(limiter.openFor().plusMillis(1));
            for (int n = 0; n < 3; n++) {
                call(limiter, ReceiverSignal.OVERLOADED, 1);
            }
            assertThat(limiter.openFor()).isEqualTo(next);
        }
    }

    @Test
    void unusedProbeReleasesItsPermit() {
        open();
        tick(Duration.ofSeconds(6));
        for (int n = 0; n < 20; n++) {
            assertThat(limiter.tryAcquire(0)).isTrue();
            limiter.onResult(ReceiverSignal.NONE, nanos.get(), 1);
        }
        assertThat(limiter.tryAcquire(0)).isTrue();
    }

    private void recover(RouteLimiter of) {
        while (!of.isBlocked()) {
            call(of, ReceiverSignal.OVERLOADED, 1);
        }
        tick(Duration.ofSeconds(6));
        for (int n = 0; n < 3; n++) {
            call(of, ReceiverSignal.RESPONDED, 1);
        }
    }

    /**
     * Each node uses its whole limit, round after round.
     *
     * @param millis the response time, by the calls of all nodes
     * @return the most calls that the receiver has had at once
     */
    private int drain(List<RouteLimiter> nodes, int rounds, IntUnaryOperator millis) {
        int most = 0;
        for (int round = 0; round < rounds; round++) {
            int all = nodes.stream().mapToInt(RouteLimiter::calls).sum();
            most = Math.max(most, all);
            long started = nanos.get();
            tick(Duration.ofMillis(millis.applyAsInt(all)));
            for (RouteLimiter node : nodes) {
                int calls = node.calls();
                for (int n = 0; n < calls; n++) {
                    node.onResult(ReceiverSignal.RESPONDED, started, calls);
                }
            }
        }
        return most;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aBacklogKeepsASmallShopBusyWithoutFillingItsQueue(int nodeCount) {
        List<RouteLimiter> nodes = Stream.generate(() -> limiter(Optional.of(BREAKER)))
                .limit(nodeCount)
                .toList();
        nodes.forEach(this::recover);

        assertThat(drain(nodes, 10_000, calls -> Math.max(200, 200 * calls / 4)))
                .isBetween(4, 16);
        assertThat(nodes.stream().mapToInt(RouteLimiter::calls).sum()).isGreaterThanOrEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2_000})
    void aReceiverThatDoesNotQueueGetsItsFullConcurrencyBack(int millis) {
        recover(limiter);

        drain(List.of(limiter), 12, _ -> millis);
        assertThat(limiter.calls()).isGreaterThanOrEqualTo(CONCURRENCY / 2);
        drain(List.of(limiter), CONCURRENCY / 2, _ -> millis);
        assertThat(limiter.calls()).isEqualTo(CONCURRENCY);
    }

    @Test
    void aSlowReceiverWaitsForNoMoreRoundsThanDoublingTakes() {
        recover(limiter);

        drain(List.of(limiter), 4, _ -> 2_000);

        assertThat(limiter.calls()).isEqualTo(CONCURRENCY / 2);
    }

    @Test
    void aSlowSmallShopIsNotFlooded() {
        recover(limiter);

        assertThat(drain(List.of(limiter), 1_000, calls -> Math.max(2_000, 2_000 * calls / 4)))
                .isBetween(4, 8);
    }

    @Test
    void aBacklogThatEndsEarlySaysNothingAboutTheReceiversPace() {
        recover(limiter);
        drain(List.of(limiter), 5, _ -> 100);
        tick(Duration.ofHours(1));

        recover(limiter);
        drain(List.of(limiter), 12, _ -> 100);

        assertThat(limiter.calls()).isGreaterThanOrEqualTo(CONCURRENCY / 2);
    }

    @Test
    void aReceiverThatFellOverWithoutSlowingIsNotRushedAgain() {
        recover(limiter);
        while (limiter.calls() < 16) {
            drain(List.of(limiter), 1, _ -> 100);
        }

        recover(limiter);

        assertThat(drain(List.of(limiter), 16, _ -> 100)).isBetween(8, 15);
    }

    @Test
    void quickResponsesToRepeatsDoNotMakeRealWorkLookLikeAQueue() {
        recover(limiter);
        drain(List.of(limiter), 5, _ -> 2);

        drain(List.of(limiter), 60, _ -> 300);

        assertThat(limiter.calls()).isEqualTo(CONCURRENCY);
    }

    @Test
    void aHealthyRouteIsNotThrottledByItsResponseTimes() {
        drain(List.of(limiter), 5, _ -> 2);
        drain(List.of(limiter), 100, calls -> 50 * calls);

        assertThat(limiter.calls()).isEqualTo(CONCURRENCY);
    }

    @Test
    void withoutABreakerOnlyTheLimitHolds() {
        RouteLimiter open = limiter(Optional.empty());
        for (int n = 0; n < 1_000; n++) {
            call(open, ReceiverSignal.MISCONFIGURED, 1);
        }
        assertThat(open.isClosed()).isTrue();
        assertThat(open.tryAcquire(CONCURRENCY)).isFalse();
    }

    @Test
    void limitDecreasesOncePerRoundAndGrowsUnderLoad() {
        RouteLimiter open = limiter(Optional.empty());
        assertThat(open.calls()).isEqualTo(64);
        long together = nanos.get();
        tick(Duration.ofMillis(10));
        for (int n = 0; n < 64; n++) {
            open.onResult(ReceiverSignal.OVERLOADED, together, 64 - n);
        }
        assertThat(open.calls()).as("64 calls of one round").isEqualTo(44);
        for (int n = 0; n < 50; n++) {
            call(open, ReceiverSignal.OVERLOADED, 1);
        }
        assertThat(open.calls()).as("never below the least").isEqualTo(2);
        for (int n = 0; n < 1_000; n++) {
            call(open, ReceiverSignal.RESPONDED, 1);
        }
        assertThat(open.calls()).as("one call at a time says nothing of three").isLessThanOrEqualTo(3);
        for (int n = 0; n < 3_000; n++) {
            open.onResult(ReceiverSignal.RESPONDED, nanos.get(), open.calls());
        }
        assertThat(open.calls()).isEqualTo(64);
    }
}
