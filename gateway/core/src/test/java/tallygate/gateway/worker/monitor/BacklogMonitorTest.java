package tallygate.gateway.worker.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;

class BacklogMonitorTest {
    @Test
    void eventsThatWaitForBookingAreABacklogButNoUnknownRoute() {
        var registry = new SimpleMeterRegistry();
        var counts = new TaskCounts(
                List.of(
                        new TaskCounts.Count(TaskCounts.BOOKING, TaskStatus.PENDING, 5, false),
                        new TaskCounts.Count("removed", TaskStatus.PENDING, 2, false)),
                List.of());
        var inFlight = new InFlightTasks(() -> 0, WorkConfig.LEASE_DEFAULT, WorkConfig.Tuning.STANDARD);

        new BacklogMonitor(() -> counts, inFlight, WorkerMetrics.in(registry)).runOnce();

        assertThat(registry.get("tallygate.queue.depth")
                        .tag("route", TaskCounts.BOOKING)
                        .gauge()
                        .value())
                .isEqualTo(5);
        assertThat(registry.get("tallygate.queue.unknown.route").gauges())
                .extracting(gauge -> gauge.getId().getTag("route"))
                .containsExactly("removed");
    }
}
