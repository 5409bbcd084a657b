package tallygate.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.rendering.Raised;

class ClockGuardTest {
    private static final Duration QUICK = Duration.ofMillis(5);

    private final List<Boolean> suspensions = new ArrayList<>();
    private final List<String> alerts = new ArrayList<>();
    private final ClockGuard guard =
            new ClockGuard(Duration.ofSeconds(30), suspensions::add, recordingAlerts(), () -> {});

    private Alerts recordingAlerts() {
        return new Alerts() {
            @Override
            public void raise(Alert alert) {
                Raised.alert(alert);
                alerts.add("raised " + alert.kind());
            }

            @Override
            public void resolve(String kind, String subject) {
                alerts.add("resolved " + kind);
            }
        };
    }

    @Test
    void suspendsWorkWhileSkewExceedsLimit() {
        guard.clockCompared(Duration.ofSeconds(-29), QUICK);
        assertThat(suspensions).isEmpty();
        guard.clockCompared(Duration.ofSeconds(-31), QUICK);
        guard.clockCompared(Duration.ofSeconds(-31), QUICK);
        assertThat(suspensions).containsExactly(true);
        assertThat(alerts.getLast()).isEqualTo("raised clock-stops-work");
        assertThat(guard.state()).isEqualTo("-31.0 s off the database's, limit 30 s: takes no work");
        guard.clockCompared(Duration.ZERO, QUICK);
        assertThat(suspensions).containsExactly(true, false);
        assertThat(alerts.getLast()).isEqualTo("resolved clock-stops-work");
        assertThat(guard.state()).isEqualTo("agrees with the database's");
    }

    @Test
    void ignoresInconclusiveMeasurement() {
        guard.clockCompared(Duration.ofSeconds(35), Duration.ofSeconds(10));
        assertThat(suspensions).isEmpty();
        guard.clockCompared(Duration.ofSeconds(35), QUICK);
        guard.clockCompared(Duration.ofSeconds(25), Duration.ofSeconds(10));
        assertThat(suspensions).containsExactly(true);
    }
}
