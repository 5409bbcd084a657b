package tallygate.gateway.worker.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.worker.SampleTasks;
import tallygate.gateway.worker.StubHandler;
import tallygate.gateway.worker.WorkerRig;
import tallygate.gateway.worker.limit.ReceiverSignal;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

class WorkerStateTest {
    private final AtomicLong nanos = new AtomicLong();
    private final InFlightTasks inFlightTasks =
            new InFlightTasks(nanos::get, WorkConfig.LEASE_DEFAULT, WorkConfig.Tuning.STANDARD);
    private long lastId;

    WorkerStateTest() {
        var limits = new WorkRoute.Limits(2, 2, Duration.ofSeconds(10));
        inFlightTasks.routes(List.of(
                WorkerRig.route("a", StubHandler.done(), limits), WorkerRig.route("b", StubHandler.done(), limits)));
    }

    private LeasedTask task(String route, int crashes) {
        return SampleTasks.leased(++lastId, route, crashes);
    }

    private void admit(String route, int crashes) {
        assertThat(inFlightTasks.admit(List.of(task(route, crashes)), nanos.get(), false))
                .isEmpty();
    }

    @Test
    void drainReleasesUnstartedTasksAndStopsAccepting() {
        admit("a", 0);
        admit("a", 0);
        admit("a", 2);
        inFlightTasks.next();
        List<InFlightTask> unstarted = inFlightTasks.transitionTo(WorkerState.DRAINING);
        assertThat(unstarted).hasSizeBetween(2, 3);
        assertThat(inFlightTasks.reserve("a")).isFalse();
        assertThat(inFlightTasks.capacitiesForDue()).isEmpty();
        assertThat(inFlightTasks.capacitiesForExpired()).isEmpty();
        assertThat(inFlightTasks.admit(List.of(task("a", 0)), nanos.get(), false))
                .hasSize(1);
        assertThat(inFlightTasks.next()).isEmpty();
    }

    @Test
    void suspensionReleasesUnstartedTasksAndIsReversible() {
        admit("a", 0);
        admit("a", 0);
        InFlightTask runs = inFlightTasks.next().orElseThrow();
        assertThat(inFlightTasks.transitionTo(WorkerState.SUSPENDED)).hasSize(1);
        assertThat(inFlightTasks.reserve("a")).isFalse();
        assertThat(inFlightTasks.capacitiesForDue()).isEmpty();
        assertThat(inFlightTasks.capacitiesForExpired()).isEmpty();
        assertThat(inFlightTasks.admit(List.of(task("a", 0)), nanos.get(), false))
                .hasSize(1);
        assertThat(inFlightTasks.finishCall(runs, ReceiverSignal.NONE).disposition())
                .isEqualTo(CallEnd.Disposition.WRITE);
        assertThat(inFlightTasks.transitionTo(WorkerState.ACCEPTING)).isEmpty();
        assertThat(inFlightTasks.capacitiesForDue()).hasSize(2);
        inFlightTasks.transitionTo(WorkerState.DRAINING);
        inFlightTasks.transitionTo(WorkerState.ACCEPTING);
        assertThat(inFlightTasks.capacitiesForDue()).isEmpty();
    }
}
