package tallygate.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.runtime.StoreException;

class DatabaseHealthTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AlertManager alertManager =
            new AlertManager(new LoggedAlerts(), InstantSource.system(), nanos::get, new SimpleMeterRegistry());
    private final DatabaseHealth health = new DatabaseHealth(alertManager, nanos::get, InstantSource.system());

    private List<Alert> alertsAfter(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        health.updateAlert();
        return alertManager.open();
    }

    @Test
    void reportsAFailureAtOnceAndAlertsWhenItLasts() {
        health.recordFailure(new StoreException(StoreException.Kind.UNAVAILABLE, "Access denied"));
        assertThat(health.state()).startsWith("down").doesNotContain("Access denied");
        assertThat(alertsAfter(10)).isEmpty();
        assertThat(alertsAfter(10).getFirst().facts()).containsEntry("error", "Access denied");

        health.recordSuccess();
        assertThat(alertsAfter(1)).isEmpty();
        assertThat(health.isUp()).isTrue();
    }

    @Test
    void waitingForOlderNodesIsNoOutageAlthoughTheDatabaseWasLateToStart() {
        health.recordFailure(new StoreException(StoreException.Kind.UNAVAILABLE, "Connection refused"));
        health.recordWaitForOlderNodes();

        assertThat(alertsAfter(600)).isEmpty();
        assertThat(health.state()).startsWith("waits for older nodes to stop");
        assertThat(health.isUp()).isFalse();
    }

    @Test
    void aHangingHeartbeatIsAnOutageButALongMigrationIsNot() {
        assertThat(alertsAfter(600)).isEmpty();

        health.recordSuccess();
        assertThat(alertsAfter(20)).extracting(Alert::kind).containsExactly("database-down");
        assertThat(alertsAfter(1).getFirst().facts().get("error")).contains("disk");
    }
}
