package tallygate.gateway.worker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.config.Backoff;
import tallygate.config.value.Jitter;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.rendering.Raised;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.worker.SampleTasks;
import tallygate.gateway.worker.StubHandler;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.WorkerRig;
import tallygate.gateway.worker.limit.ReceiverSignal;
import tallygate.gateway.worker.outcome.TransitionPolicy;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WaitPolicy;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;
import tallygate.gateway.worker.queue.InFlightTask;
import tallygate.gateway.worker.queue.InFlightTasks;
import tallygate.gateway.worker.queue.RouteQueues;

/** Priorities, scan intervals, deadlines and lane alerts. */
class WorkRulesTest {
    private static final Actor ANNA = new Actor("anna", "cli");
    private static final RetryPolicy QUICK =
            RetryPolicy.of(new Backoff.Fixed(Duration.ofMillis(20), 2), new Jitter.Share(0));
    private static final WorkRoute.Limits LIMITS = new WorkRoute.Limits(8, 64, Duration.ofMinutes(1));

    private final List<Alert> raised = new CopyOnWriteArrayList<>();
    private final List<String> resolved = new CopyOnWriteArrayList<>();
    private final WorkerRig rig = new WorkerRig(new Alerts() {
        @Override
        public void raise(Alert alert) {
            Raised.alert(alert);
            raised.add(alert);
        }

        @Override
        public void resolve(String kind, String subject) {
            resolved.add(kind + " " + subject);
        }
    });

    private static RouteRules priority(int priority) {
        return new RouteRules(
                priority, 2, Duration.ofMillis(200), 0, Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static WorkRoute route(String name, StubHandler handler, RetryPolicy policy, RouteRules rules) {
        return new WorkRoute(name, "", handler, policy, LIMITS, rules);
    }

    private void runUntilAlert(String kind, String subject) {
        rig.runUntil(() -> raised.stream()
                .anyMatch(alert -> alert.kind().equals(kind) && alert.subject().equals(subject)));
    }

    @Test
    void prefersHigherPriorityWithoutStarvation() {
        var nanos = new AtomicLong();
        var inFlightTasks = new InFlightTasks(
                nanos::get,
                WorkConfig.LEASE_DEFAULT,
                new WorkConfig.Tuning(
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(60),
                        Duration.ofSeconds(5),
                        3,
                        1));
        inFlightTasks.routes(List.of(
                route("low", StubHandler.done(), QUICK, priority(1)),
                route("high", StubHandler.done(), QUICK, priority(9))));
        for (long id = 1; id <= 40; id++) {
            LeasedTask task = SampleTasks.leased(id, id <= 20 ? "low" : "high", 0);
            assertThat(inFlightTasks.admit(List.of(task), 0, false)).isEmpty();
        }
        int high = 0;
        for (int i = 0; i < 20; i++) {
            InFlightTask next = inFlightTasks.next().orElseThrow();
            high += next.route().name().equals("high") ? 1 : 0;
            inFlightTasks.finishCall(next, ReceiverSignal.RESPONDED);
            inFlightTasks.remove(next);
        }
        assertThat(high).as("of the first twenty").isBetween(16, 19);
    }

    @Test
    void honoursScanIntervalUnlessBacklogged() {
        var nanos = new AtomicLong();
        var cadence = new PollSchedule(nanos::get, Duration.ofMillis(200));
        var always = new RouteQueues.Capacity("payments", 8, Duration.ofMillis(200), Optional.empty());
        var rarely = new RouteQueues.Capacity("reports", 8, Duration.ofMinutes(5), Optional.empty());
        assertThat(cadence.due(List.of(always, rarely))).containsExactly(always, rarely);
        cadence.scanned(Set.of("payments", "reports"), false);
        nanos.addAndGet(Duration.ofMinutes(4).toNanos());
        assertThat(cadence.due(List.of(always, rarely))).containsExactly(always);
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(cadence.due(List.of(always, rarely))).containsExactly(always, rarely);
        cadence.scanned(Set.of("reports"), true);
        assertThat(cadence.due(List.of(rarely))).containsExactly(rarely);
    }

    @Test
    void doesNotRetryPastDeadline() {
        var policy = new RetryPolicy(
                new Backoff.Fixed(Duration.ofSeconds(5), 7),
                new Jitter.Share(0),
                Map.of(),
                Map.of(),
                WaitPolicy.DEFAULT,
                Optional.of(Duration.ofSeconds(10)),
                Duration.ZERO);
        var refused = new Outcome.Retry(Sentence.verbatim("HTTP 503"), Optional.empty());
        assertThat(TransitionPolicy.after(
                        refused, SampleTasks.task("payment", 0, Duration.ofSeconds(4)), policy, new Random(1)))
                .isInstanceOf(TaskTransition.Retry.class);
        assertThat(TransitionPolicy.after(
                        refused, SampleTasks.task("payment", 0, Duration.ofSeconds(6)), policy, new Random(1)))
                .isInstanceOfSatisfying(TaskTransition.Fail.class, fail -> {
                    assertThat(fail.outcome()).isEqualTo(LastOutcome.REFUSED);
                    assertThat(fail.error().english()).isEqualTo("retry deadline of 10s exceeded: HTTP 503");
                });
    }

    @Test
    void alertsOnOverdueEarlyCallback() {
        var policy = new RetryPolicy(
                new Backoff.Fixed(Duration.ofMillis(20), 2),
                new Jitter.Share(0),
                Map.of(),
                Map.of(),
                new WaitPolicy(Duration.ofMillis(20), Duration.ofMillis(50), Duration.ofMillis(200)),
                Optional.empty(),
                Duration.ZERO);
        var handler = new StubHandler(_ -> new Outcome.Park(Sentence.verbatim("no such order"), Duration.ZERO));
        rig.insertDue("orders", 1, 1);
        rig.start(route("orders", handler, policy, WorkerRig.WITHOUT_BREAKER));
        runUntilAlert("early-overdue", "1");
        rig.runUntil(TaskStatus.FAILED, 1);
        assertThat(raised.stream().filter(alert -> alert.kind().equals("early-overdue")))
                .first()
                .satisfies(alert -> assertThat(alert.facts())
                        .containsEntry("biz_id", "order-1")
                        .containsEntry("route", "orders"));
        assertThat(rig.row(1).retryCount())
                .as("tries count after the deadline only")
                .isEqualTo(2);
    }

    @Test
    void alertsWhenFailedTaskBlocksItsKey() {
        var handler = new StubHandler(_ -> new Outcome.Permanent(Sentence.verbatim("HTTP 422")));
        rig.insertDue("orders", 1, 1);
        rig.startWithLanes(route(
                "orders",
                handler,
                QUICK,
                WorkerRig.inOrder(WorkerRig.WITHOUT_BREAKER, new Ordering(Duration.ofMillis(50), true, false, true))));
        runUntilAlert("order-blocked", "1");
        assertThat(rig.row(1).status()).isEqualTo(TaskStatus.FAILED);
    }

    @Test
    void skipsAndAlertsOnOrderingMismatch() {
        rig.store.order("orders", true, ANNA, "other nodes keep it");
        rig.insertDue("mails", 11, 12);
        rig.startWithLanes(WorkerRig.route("orders", StubHandler.done()), WorkerRig.route("mails", StubHandler.done()));
        runUntilAlert("lane-order-unknown", "orders");
        rig.insertDue("orders", 1, 3);
        rig.runUntil(TaskStatus.SUCCESS, 2);
        rig.advance(Duration.ofSeconds(5));
        assertThat(rig.row(1).status()).isEqualTo(TaskStatus.PENDING);
        rig.store.order("orders", false, ANNA, "given up");
        rig.runUntil(TaskStatus.SUCCESS, 5);
        rig.runUntil(() -> resolved.contains("lane-order-unknown orders"));
    }

    @Test
    void pausesAndAlertsOnBadHandlerVersion() {
        var rules =
                new RouteRules(5, 2, Duration.ofMillis(200), 5, Optional.empty(), Optional.empty(), Optional.empty());
        var good = StubHandler.done();
        var bad = new StubHandler(_ -> new Outcome.Permanent(Sentence.verbatim("HTTP 400 since the release")));
        WorkRoute mails = WorkerRig.route("mails", StubHandler.done());
        rig.insertDue("orders", 1, 20);
        Worker worker = rig.startWithLanes(route("orders", good, QUICK, rules), mails);
        rig.runUntil(TaskStatus.SUCCESS, 20);
        worker.routes(List.of(route("orders", bad, QUICK, rules), mails));
        rig.insertDue("orders", 101, 600);
        runUntilAlert("lane-paused", "orders");
        rig.insertDue("mails", 3_001, 3_040);
        rig.runUntil(TaskStatus.SUCCESS, 60);
        rig.advance(Duration.ofSeconds(5));
        assertThat(bad.calls()).hasSizeLessThan(450);
        rig.runUntil(TaskStatus.PROCESSING, 0);
        long failed = rig.rows(TaskStatus.FAILED);
        assertThat(failed).as("a bad release fails a few, not all").isBetween(5L, 450L);
        worker.routes(List.of(route("orders", StubHandler.done(), QUICK, rules), mails));
        rig.store.resume("orders", ANNA, "rolled back");
        rig.runUntil(TaskStatus.SUCCESS, 560 - failed);
        rig.runUntil(() -> resolved.contains("lane-paused orders"));
    }

    /** Two nodes of one store: one was given a bad release. */
    @Test
    void otherVersionsTakeOverFromPausedOne() {
        var rules =
                new RouteRules(5, 2, Duration.ofMillis(200), 5, Optional.empty(), Optional.empty(), Optional.empty());
        var bad = new StubHandler(_ -> new Outcome.Permanent(Sentence.verbatim("HTTP 400 since the release")));
        Worker newer = rig.startWithLanes(new WorkRoute("orders", "new", bad, QUICK, LIMITS, rules));
        rig.insertDue("orders", 1, 300);
        rig.runUntil(() ->
                rig.store.lanes().stream().anyMatch(lane -> lane.versions().containsKey("new")));
        runUntilAlert("lane-paused", "orders");
        rig.runUntil(() -> rig.rows(TaskStatus.PROCESSING) == 0);
        long failed = rig.rows(TaskStatus.FAILED);
        var good = StubHandler.done();
        rig.startWithLanes(new WorkRoute("orders", "old", good, QUICK, LIMITS, rules));
        rig.runUntil(TaskStatus.SUCCESS, 300 - failed);
        rig.insertDue("orders", 1_001, 1_200);
        rig.runUntil(TaskStatus.SUCCESS, 500 - failed);
        assertThat(rig.rows(TaskStatus.FAILED)).as("by the bad version").isEqualTo(failed);
        assertThat(bad.calls()).hasSize((int) failed);
        assertThat(raised)
                .filteredOn(alert -> alert.kind().equals("lane-paused"))
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(alert.facts()).containsEntry("version", "new"));
        newer.routes(List.of(new WorkRoute("orders", "newer", StubHandler.done(), QUICK, LIMITS, rules)));
        rig.runUntil(() -> resolved.contains("lane-paused orders"));
    }
}
