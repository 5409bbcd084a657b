package tallygate.gateway.worker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.config.Backoff;
import tallygate.config.BreakerConfig;
import tallygate.config.value.Jitter;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.worker.policy.ProbeRule;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WaitPolicy;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.SimReceiver;

/** The rules of a history's routes: short times, so that much happens. */
final class SimRules {
    private static final RetryPolicy POLICY = new RetryPolicy(
            new Backoff.Schedule(List.of(Duration.ofMillis(50), Duration.ofMillis(200), Duration.ofMillis(800))),
            new Jitter.Share(20),
            Map.of(),
            Map.of(),
            new WaitPolicy(Duration.ofMillis(100), Duration.ofMillis(500), Duration.ofSeconds(3)),
            Optional.empty(),
            Duration.ZERO);
    private static final WorkRoute.Limits LIMITS = new WorkRoute.Limits(2, 2, Duration.ofSeconds(1));

    private SimRules() {}

    /** The third node knows one of them only. */
    static List<WorkRoute> routes(SimPlan plan, int node, boolean hasBreaker, SimReceiver receiver) {
        var a = new WorkRoute("a", "", SimRules::notCalled, POLICY, LIMITS, of(plan, false, hasBreaker, receiver));
        var b = new WorkRoute("b", "", SimRules::notCalled, POLICY, LIMITS, of(plan, true, hasBreaker, receiver));
        return node == 2 ? List.of(a) : List.of(a, b);
    }

    private static Outcome notCalled(Delivery delivery) {
        throw new IllegalStateException("the simulation stands in for handlers");
    }

    private static RouteRules of(SimPlan plan, boolean isOrdered, boolean hasBreaker, SimReceiver receiver) {
        if (!plan.hasRules()) {
            return WorkerRig.WITHOUT_BREAKER;
        }
        var breaker = new BreakerConfig(
                2, 60, Duration.ofSeconds(5), Duration.ofMillis(400), Duration.ofMillis(1600), 1, Duration.ofDays(1));
        RouteRules rules =
                hasBreaker ? WorkerRig.withBreaker(WorkerRig.WITHOUT_BREAKER, breaker) : WorkerRig.WITHOUT_BREAKER;
        return isOrdered
                ? WorkerRig.inOrder(rules, new Ordering(Duration.ofMillis(100), false, false, true))
                : WorkerRig.probedBy(rules, new ProbeRule(receiver::probe, Duration.ofMillis(300), 10, 20, true));
    }
}
