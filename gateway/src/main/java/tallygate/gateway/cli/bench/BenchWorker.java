package tallygate.gateway.cli.bench;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import tallygate.callback.Outcome;
import tallygate.callback.handler.Handler;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/** An in-process worker with one route and metrics of its own. */
final class BenchWorker {
    static final Handler NO_OP = _ -> new Outcome.Done("");

    private final RuntimeContext runtime =
            new RuntimeContext(Clock.systemUTC(), System::nanoTime, new Random(), new SimpleMeterRegistry());
    private final Worker worker;

    /** Starts the worker. */
    BenchWorker(WorkStore store, long incarnation, String route, Handler handler, WorkRoute.Limits limits) {
        var routes = List.of(new WorkRoute(route, handler, RetryPolicy.DEFAULT, limits));
        worker = Worker.of(store, new WorkConfig(incarnation, WorkConfig.LEASE_DEFAULT, routes), runtime);
        worker.start();
    }

    RuntimeContext runtime() {
        return runtime;
    }

    HandOver handOver() {
        return worker.handOver();
    }

    /** The number of tasks whose success is committed. */
    long completed() {
        Counter counter =
                runtime.meters().find("tallygate.work").tag("outcome", "done").counter();
        return counter == null ? 0 : Math.round(counter.count());
    }

    void drain() throws InterruptedException {
        worker.drain(Duration.ofSeconds(10));
    }
}
