package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When metric rules raise and resolve alerts. */
class AlertRulesTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private long nanos;
    private final AlertManager alertManager =
            new AlertManager(new LoggedAlerts(), InstantSource.system(), () -> nanos, new SimpleMeterRegistry());
    private final AlertRules rules = new AlertRules(alertManager, meters, () -> nanos, "node");

    @BeforeEach
    void limits() {
        rules.limits(new AlertRules.Limits(1, Duration.ofMinutes(5), Duration.ofSeconds(30)));
    }

    private void ended(String outcome, int count) {
        meters.counter("tallygate.work", "route", "orders", "outcome", outcome).increment(count);
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
        rules.round();
    }

    @Test
    void alertsOnTheFailureRatioWithinTheWindow() {
        ended("done", 300);
        ended("failed", 3);
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).isEmpty();
        ended("failed", 1);
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).singleElement().satisfies(alert -> {
            assertThat(alert.kind()).isEqualTo("failed-task-ratio");
            assertThat(alert.subject()).isEqualTo("orders");
            assertThat(alert.facts()).containsEntry("failed", "4 / 304");
        });
        for (int i = 0; i < 42; i++) {
            pass(Duration.ofSeconds(15));
        }
        assertThat(alertManager.open()).isEmpty();
    }

    @Test
    void ignoresASingleFailure() {
        ended("failed", 1);
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).isEmpty();
    }

    @Test
    void timeAloneDoesNotResolveTaskFailed() {
        ended("done", 1000);
        ended("failed", 1);
        alertManager.raise(
                new Alert(AlertKind.TASK_FAILED.code(), "orders", Alert.Severity.WARNING, "failed", Map.of()));
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).hasSize(1);
        for (int i = 0; i < 42; i++) {
            pass(Duration.ofSeconds(15));
        }
        assertThat(alertManager.open()).hasSize(1);
    }

    @Test
    void alertsOnDeliveryLatency() {
        Timer delay =
                Timer.builder("tallygate.work.delay").tag("route", "orders").register(meters);
        delay.record(Duration.ofSeconds(20));
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).isEmpty();
        delay.record(Duration.ofSeconds(80));
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).as("few deliveries get twice the limit").isEmpty();
        IntStream.range(0, 8).forEach(_ -> delay.record(Duration.ofSeconds(50)));
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open())
                .singleElement()
                .satisfies(alert -> assertThat(alert.facts()).containsEntry("delay_seconds", "50.0"));
    }

    @Test
    void raisesAndResolvesBacklogAge() {
        AtomicReference<Double> age = new AtomicReference<>(301.0);
        Gauge.builder("tallygate.queue.oldest", age, AtomicReference::get)
                .tag("route", "orders")
                .register(meters);
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).extracting(Alert::kind).containsExactly("backlog-age");
        age.set(0.0);
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).isEmpty();
    }

    @Test
    void alertsOnASingleQuarantinedEvent() {
        meters.counter("tallygate.quarantined", "endpoint", "shop").increment();
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).extracting(Alert::kind).containsExactly("event-quarantined");
    }

    @Test
    void alertsOnASingleSignOfABug() {
        meters.counter("tallygate.provider.faults", "endpoint", "shop").increment();
        meters.counter("tallygate.illegal.moves").increment();
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).extracting(Alert::kind).containsExactly("provider-fault", "illegal-move");
    }

    @Test
    void alertsOnClockSkew() {
        Gauge.builder("tallygate.clock.skew.seconds", () -> -2.5).register(meters);
        pass(Duration.ofSeconds(15));
        assertThat(alertManager.open()).extracting(Alert::kind).containsExactly("clock-skew");
    }

    @Test
    void recentDeliveriesWeighEachRouteByItsCount() {
        ended("done", 3_000);
        ended("retried", 500);
        meters.counter("tallygate.work", "route", "mails", "outcome", "failed").increment(9);
        rules.failureCaps(Map.of("mails", 1L));
        meters.timer("tallygate.work.delay", "route", "orders").record(Duration.ofMillis(100));
        meters.timer("tallygate.work.delay", "route", "orders").record(Duration.ofMillis(200));
        meters.timer("tallygate.work.delay", "route", "mails").record(Duration.ofMillis(900));
        pass(Duration.ofSeconds(15));

        assertThat(rules.recentDeliveries())
                .isEqualTo(new RecentDeliveries(3_000, 501, Optional.of(Duration.ofMillis(400))));
        assertThat(rules.recentDeliveries().failedPercent()).contains(new BigDecimal("14.4"));
        assertThat(new RecentDeliveries(3_000, 1, Optional.empty()).failedPercent())
                .contains(new BigDecimal("0.1"));
    }
}
