package tallygate.gateway.saga.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.RecordingAlerts;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.TimeoutRule;

class MeasuredTimeoutsTest {
    private static final Duration TOOK = Duration.ofMillis(1_250);
    private static final Step STEP = new Step(
            1,
            "stock",
            1,
            false,
            new Step.Operations("stock", "/freeze", Optional.of("/unfreeze"), Optional.empty()),
            new Step.Rules(new RetryDelays(List.of()), new RetryDelays(List.of()), TimeoutRule.STANDARD),
            new Step.Mapping(Map.of(), Map.of()));

    private final List<MeasuredTimeouts.Change> kept = new ArrayList<>();
    private final MeasuredTimeouts.ChangeLog changes = new MeasuredTimeouts.ChangeLog() {
        @Override
        public void append(MeasuredTimeouts.Change change) {
            kept.add(change);
        }

        @Override
        public Map<MeasuredTimeouts.Series, Duration> current() {
            Map<MeasuredTimeouts.Series, Duration> inForce = new HashMap<>();
            kept.forEach(change -> inForce.put(change.series(), change.after()));
            return inForce;
        }
    };
    private final MeasuredTimeouts timeouts = new MeasuredTimeouts(changes, new Alerts() {
        @Override
        public void raise(Alert alert) {
            throw new AssertionError(alert);
        }

        @Override
        public void resolve(String kind, String subject) {}
    });

    private void measure(Duration took) {
        for (int i = 0; i < MeasuredTimeouts.SAMPLES_MIN; i++) {
            timeouts.recordLatency("order", STEP, Direction.FORWARD, took);
        }
        timeouts.adjust();
    }

    @Test
    void alwaysStoresFirstMeasurement() {
        measure(TOOK);
        assertThat(kept).singleElement().satisfies(change -> {
            assertThat(change.p99()).isEqualTo(TOOK);
            assertThat(change.before()).isEqualTo(change.after());
        });
    }

    @Test
    void storesOnlySignificantChanges() {
        measure(TOOK);
        measure(TOOK.plusMillis(100));
        assertThat(kept).hasSize(1);
        for (int i = 0; i < 10; i++) {
            measure(TOOK.multipliedBy(2));
        }
        assertThat(kept).hasSize(2);
        assertThat(timeouts.of("order", STEP, Direction.FORWARD)).isEqualTo(TOOK.multipliedBy(8));
    }

    @Test
    void growsAfterATimeoutAndShrinksWithTheNextP99() {
        measure(Duration.ofMillis(10));
        timeouts.recordTimeout("order", STEP, Direction.FORWARD, Duration.ofMillis(500));
        timeouts.adjust();
        assertThat(timeouts.of("order", STEP, Direction.FORWARD)).isEqualTo(Duration.ofSeconds(1));
        measure(Duration.ofMillis(10));
        assertThat(timeouts.of("order", STEP, Direction.FORWARD)).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void alertsWhenAStepTakesMoreThanAThirdOfItsCeiling() {
        var alerts = new RecordingAlerts();
        var slow = new MeasuredTimeouts(changes, alerts);
        for (int i = 0; i < MeasuredTimeouts.SAMPLES_MIN; i++) {
            slow.recordLatency("order", STEP, Direction.FORWARD, Duration.ofSeconds(7));
        }
        slow.adjust();
        assertThat(alerts.raised()).extracting(Alert::kind).containsExactly("saga-step-slow");
    }

    @Test
    void givesRetriesLongerTimeoutsUpToTheCeiling() {
        assertThat(IntStream.rangeClosed(1, 5)
                        .mapToObj(attempt -> TimeoutRule.STANDARD
                                .forAttempt(Duration.ofMillis(500), attempt)
                                .toMillis()))
                .containsExactly(500L, 5_000L, 10_000L, 20_000L, 20_000L);
    }
}
