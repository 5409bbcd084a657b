package tallygate.gateway.worker.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tallygate.callback.Outcome;
import tallygate.callback.handler.LateResults.Settlement;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.worker.SampleTasks;
import tallygate.gateway.worker.StubHandler;
import tallygate.gateway.worker.WorkerRig;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.WorkerMetrics;

class LateResultHandlerTest {
    private final WorkerRig rig = new WorkerRig();
    private final LateResultHandler results = new LateResultHandler(
            rig.store,
            new InFlightTasks(rig.runtime.nanos(), WorkConfig.LEASE_DEFAULT, WorkConfig.Tuning.STANDARD),
            5,
            WorkConfig.LEASE_DEFAULT,
            () -> {},
            rig.runtime,
            WorkerMetrics.in(rig.meters));

    private void knows(String route) {
        results.routes(Map.of(route, WorkerRig.route(route, StubHandler.done())));
    }

    @Test
    void leavesTaskOfUnknownRouteUnchanged() {
        rig.store.insert(List.of(SampleTasks.leased(1, "orders")), 1, WorkConfig.LEASE_DEFAULT);
        knows("others");
        for (int i = 0; i < 5; i++) {
            assertThat(results.settle(1, OptionalInt.empty(), new Outcome.Done("ok")))
                    .isEqualTo(Settlement.AGAIN_LATER);
        }
        assertThat(rig.row(1).leaseEpoch()).isEqualTo(1);
        var held = new Lease(new TaskId(1), 1);
        assertThat(rig.store.renew(List.of(held), Duration.ofSeconds(9))).isEmpty();
        assertThat(rig.store.apply(List.of(new TaskTransition.Done(held)))).isEmpty();
        assertThat(results.settle(1, OptionalInt.empty(), new Outcome.Done("ok")))
                .isEqualTo(Settlement.NOT_OURS);
    }

    @Test
    void completesTaskOfKnownRoute() {
        rig.store.insert(List.of(SampleTasks.leased(1, "orders")), 1, WorkConfig.LEASE_DEFAULT);
        knows("orders");
        assertThat(results.settle(1, OptionalInt.empty(), new Outcome.Done("ok")))
                .isEqualTo(Settlement.APPLIED);
        assertThat(rig.row(1).status()).isEqualTo(TaskStatus.SUCCESS);
        assertThat(rig.row(1).leaseEpoch()).isEqualTo(2);
    }
}
