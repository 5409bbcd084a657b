package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;

class LateResultMetricsTest {
    @Test
    void countsLateResultsLikeAttemptsAndOnlyOnce() {
        var rig = new WorkerRig();
        Worker worker = rig.start(WorkerRig.route(
                "orders",
                new StubHandler(_ -> new Outcome.Unknown(Sentence.verbatim("no result yet"), Duration.ofMinutes(10)))));
        rig.insertDue("orders", 1, 2);
        rig.runUntil(() -> rig.counted("orders", "retried") == 2);

        worker.results().settle(1, OptionalInt.empty(), new Outcome.Permanent(Sentence.verbatim("sold out")));
        worker.results().settle(2, OptionalInt.empty(), new Outcome.Done("ok"));
        worker.results().settle(2, OptionalInt.empty(), new Outcome.Done("ok"));

        assertThat(rig.counted("orders", "failed")).isOne();
        assertThat(rig.counted("orders", "done")).isOne();
        assertThat(rig.meters.get("tallygate.work.delay").timer().count()).isOne();
    }
}
