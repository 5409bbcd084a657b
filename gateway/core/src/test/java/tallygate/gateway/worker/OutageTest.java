package tallygate.gateway.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Cause;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.config.Backoff;
import tallygate.config.BreakerConfig;
import tallygate.config.value.Jitter;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WorkRoute;

/** Workers during a receiver outage and recovery. */
class OutageTest {

    private static final BreakerConfig BREAKER = new BreakerConfig(
            10, 50, Duration.ofSeconds(5), Duration.ofMillis(200), Duration.ofMillis(400), 2, Duration.ofDays(1));
    private static final WorkRoute.Limits LIMITS = new WorkRoute.Limits(16, 16, Duration.ofMinutes(1));

    private final WorkerRig rig = new WorkerRig();
    private final AtomicBoolean isDown = new AtomicBoolean(true);

    private static WorkRoute route(String name, StubHandler handler, RouteRules rules) {
        var policy = RetryPolicy.of(new Backoff.Fixed(Duration.ofMillis(50), 7), new Jitter.Share(20));
        return new WorkRoute(name, "", handler, policy, LIMITS, rules);
    }

    private StubHandler receiver(AtomicInteger calls) {
        return new StubHandler(_ -> {
            calls.incrementAndGet();
            return isDown.get() ? new Outcome.Unknown(Sentence.verbatim("connection reset")) : new Outcome.Done("ok");
        });
    }

    @Test
    @Tag("F-30")
    void parksTasksDuringOutageWithoutBlockingOtherRoutes() {
        var calls = new AtomicInteger();
        var other = StubHandler.done();
        rig.start(
                route("away", receiver(calls), WorkerRig.withBreaker(RouteRules.DEFAULT, BREAKER)),
                WorkerRig.route("other", other));
        rig.insertDue("away", 1, 200);
        rig.runUntil(() -> rig.store.rows().stream()
                .anyMatch(row -> row.waitReason() == WaitReason.BREAKER && row.attempts() == row.retryCount()));
        int before = calls.get();
        rig.insertDue("other", 1_001, 1_300);
        rig.runUntil(TaskStatus.SUCCESS, 300);
        long used = rig.store.rows().stream()
                .filter(row -> row.route().equals("away"))
                .mapToLong(row -> row.retryCount())
                .sum();
        assertThat(used).as("tries used by 200 tasks").isLessThan(200);
        assertThat(calls.get() - before).as("calls while others were served").isLessThan(60);
        assertThat(rig.rows(TaskStatus.FAILED)).isZero();
        isDown.set(false);
        rig.runUntil(TaskStatus.SUCCESS, 500);
        assertThat(rig.meters
                        .get("tallygate.breaker.opened")
                        .tag("route", "away")
                        .counter()
                        .count())
                .isPositive();
    }

    @Test
    void pausesOnlyThePermanentlyFailingHandler() {
        var bad = new StubHandler(_ -> new Outcome.Permanent(
                Sentence.of("outcome.empty-response", 422, "").causedBy(Cause.http(422))));
        var good = StubHandler.done();
        RouteRules rules =
                new RouteRules(5, 2, Duration.ofMillis(200), 20, Optional.empty(), Optional.empty(), Optional.empty());
        rig.startWithLanes(route("bad", bad, rules), route("good", good, rules));
        rig.insertDue("bad", 1, 2_000);
        rig.runUntil(() -> rig.store.lanes().stream()
                .anyMatch(lane -> lane.route().equals("bad") && !lane.versions().isEmpty()));
        rig.insertDue("good", 3_001, 3_300);
        rig.runUntil(TaskStatus.SUCCESS, 300);
        rig.runUntil(() -> rig.rows(TaskStatus.PROCESSING) == 0);
        assertThat(rig.rows(TaskStatus.FAILED)).isBetween(20L, 400L);
        assertThat(rig.store.auditLog(Long.MAX_VALUE, 10))
                .extracting(row -> row.actor().name() + " " + row.action())
                .contains("tallygate handler-pause");
    }

    @Test
    void manualPauseAppliesToAllNodesUntilResumed() {
        var first = StubHandler.done();
        var second = StubHandler.done();
        var anna = new Actor("anna", "cli");
        rig.store.pause("orders", anna, "stock-taking");
        rig.startWithLanes(WorkerRig.route("orders", first), WorkerRig.route("other", first));
        rig.startWithLanes(WorkerRig.route("orders", second), WorkerRig.route("other", second));
        rig.runUntil(() -> rig.meters
                        .get("tallygate.lane.paused")
                        .tag("route", "orders")
                        .gauge()
                        .value()
                == 1);
        int early = first.calls().size() + second.calls().size();
        rig.insertDue("orders", 1, 300);
        rig.insertDue("other", 1_001, 1_300);
        rig.runUntil(TaskStatus.SUCCESS, 300);
        assertThat(List.of(first.calls(), second.calls()))
                .allSatisfy(
                        calls -> assertThat(calls).allMatch(call -> call.route().equals("other")));
        assertThat(early).isZero();
        rig.store.resume("orders", anna, "counted");
        rig.runUntil(TaskStatus.SUCCESS, 600);
    }
}
