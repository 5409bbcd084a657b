package tallygate.gateway.worker.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.worker.SampleTasks;
import tallygate.gateway.worker.StubHandler;
import tallygate.gateway.worker.WorkerRig;
import tallygate.gateway.worker.limit.ReceiverSignal;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/** Time is ticked by hand: a lease lasts 30 s, a run 10 s. */
class InFlightTasksTest {
    private static final Duration LEASE = Duration.ofSeconds(30);
    private final AtomicLong nanos = new AtomicLong(1_000);
    private final InFlightTasks inFlightTasks = new InFlightTasks(nanos::get, LEASE, WorkConfig.Tuning.STANDARD);
    private long lastId;

    InFlightTasksTest() {
        inFlightTasks.routes(List.of(route("a", 2, 2), route("b", 2, 2)));
    }

    private static WorkRoute route(String name, int concurrency, int waiting) {
        return WorkerRig.route(
                name, StubHandler.done(), new WorkRoute.Limits(concurrency, waiting, Duration.ofSeconds(10)));
    }

    private static RouteQueues.Capacity capacity(String route, int room) {
        return new RouteQueues.Capacity(route, room, RouteRules.DEFAULT.scan(), Optional.empty());
    }

    private void tick(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private LeasedTask task(String route, int crashes) {
        return SampleTasks.leased(++lastId, route, crashes);
    }

    private LeasedTask admit(String route, int crashes) {
        LeasedTask task = task(route, crashes);
        assertThat(inFlightTasks.admit(List.of(task), nanos.get(), false)).isEmpty();
        return task;
    }

    private InFlightTask begin() {
        return inFlightTasks.next().orElseThrow();
    }

    @Test
    void takesNothingOverWhileItCannotWriteItsOwnOutcomes() {
        admit("a", 0);
        InFlightTask unwritten = begin();
        inFlightTasks.finishCall(unwritten, ReceiverSignal.NONE);
        tick(LEASE.minusMillis(1));
        assertThat(inFlightTasks.capacitiesForExpired()).isNotEmpty();

        tick(Duration.ofMillis(1));
        assertThat(inFlightTasks.capacitiesForExpired()).isEmpty();

        inFlightTasks.remove(unwritten);
        assertThat(inFlightTasks.capacitiesForExpired()).isNotEmpty();
    }

    @Test
    void limitsConcurrencyPerRoute() {
        for (int n = 0; n < 4; n++) {
            admit("a", 0);
        }
        begin();
        begin();
        assertThat(inFlightTasks.next()).isEmpty();
        admit("b", 0);
        assertThat(begin().route().name()).isEqualTo("b");
        assertThat(inFlightTasks.inspect("a", routeQueue -> routeQueue.running, 0))
                .isEqualTo(2);
        assertThat(inFlightTasks.inspect("a", routeQueue -> routeQueue.waiting.size(), 0))
                .isEqualTo(2);
    }

    @Test
    void reservesAQuarterOfCapacityForClaims() {
        assertThat(inFlightTasks.reserve("a")).isTrue();
        assertThat(inFlightTasks.reserve("a")).isTrue();
        assertThat(inFlightTasks.reserve("a")).isTrue();
        assertThat(inFlightTasks.reserve("a")).isFalse();
        assertThat(inFlightTasks.capacitiesForDue()).contains(capacity("a", 1), capacity("b", 4));
    }

    @Test
    void claimsOnlyWhenQueueIsHalfEmpty() {
        for (int n = 0; n < 4; n++) {
            admit("a", 0);
        }
        assertThat(inFlightTasks.capacitiesForDue()).containsExactly(capacity("b", 4));
        InFlightTask first = begin();
        begin();
        assertThat(inFlightTasks.capacitiesForDue())
                .extracting(RouteQueues.Capacity::route)
                .containsExactly("b");
        inFlightTasks.finishCall(first, ReceiverSignal.NONE);
        inFlightTasks.remove(first);
        begin();
        assertThat(inFlightTasks.capacitiesForDue()).contains(capacity("a", 1));
    }

    @Test
    void allowsExtraCapacityForExpiredLeases() {
        for (int n = 0; n < 4; n++) {
            admit("a", 0);
        }
        assertThat(inFlightTasks.capacitiesForExpired()).contains(capacity("a", 1));
        admit("a", 1);
        assertThat(inFlightTasks.capacitiesForExpired())
                .extracting(RouteQueues.Capacity::route)
                .containsExactly("b");
    }

    @Test
    void startsNoCallAfterLeaseDeadline() {
        admit("a", 0);
        InFlightTask inFlight = begin();
        tick(LEASE.minusMillis(1));
        assertThat(inFlightTasks.isPastDeadline(inFlight)).isFalse();
        tick(Duration.ofMillis(1));
        assertThat(inFlightTasks.isPastDeadline(inFlight)).isTrue();
        inFlightTasks.renewed(inFlight, nanos.get());
        assertThat(inFlightTasks.isPastDeadline(inFlight)).isFalse();
    }

    @Test
    void theDeadlineCountsFromWhenTheClaimWasSent() {
        long sent = nanos.get();
        tick(LEASE);
        inFlightTasks.admit(List.of(task("a", 0)), sent, false);
        assertThat(inFlightTasks.isPastDeadline(begin())).isTrue();
    }

    @Test
    void leasesAreDueForRenewalAfterAThird() {
        admit("a", 0);
        tick(Duration.ofSeconds(9));
        assertThat(inFlightTasks.dueForRenewal(LEASE.dividedBy(3))).isEmpty();
        tick(Duration.ofSeconds(1));
        assertThat(inFlightTasks.dueForRenewal(LEASE.dividedBy(3))).hasSize(1);
    }

    @Test
    void aLostLeaseInterruptsItsCallAndDropsTheOutcome() {
        admit("a", 0);
        InFlightTask inFlight = begin();
        var interrupts = new AtomicInteger();
        inFlightTasks.setInterrupter(inFlight, interrupts::incrementAndGet);
        assertThat(inFlightTasks.onLeaseLost(inFlight)).isTrue();
        assertThat(interrupts).hasValue(1);
        assertThat(inFlightTasks.finishCall(inFlight, ReceiverSignal.NONE).disposition())
                .isEqualTo(CallEnd.Disposition.LOST);
        assertThat(inFlightTasks.inspect("a", routeQueue -> routeQueue.running, 0))
                .isZero();
        assertThat(inFlightTasks.outstanding()).isZero();
    }

    @Test
    void aLeaseLostBetweenBeginAndCallInterruptsAtOnce() {
        admit("a", 0);
        InFlightTask inFlight = begin();
        inFlightTasks.onLeaseLost(inFlight);
        var interrupts = new AtomicInteger();
        inFlightTasks.setInterrupter(inFlight, interrupts::incrementAndGet);
        assertThat(interrupts).hasValue(1);
    }

    @Test
    void ignoresFailedRenewalOfCompletedTask() {
        admit("a", 0);
        InFlightTask inFlight = begin();
        assertThat(inFlightTasks.finishCall(inFlight, ReceiverSignal.NONE).disposition())
                .isEqualTo(CallEnd.Disposition.WRITE);
        assertThat(inFlightTasks.onLeaseLost(inFlight)).isFalse();
        assertThat(inFlightTasks.outstanding()).isEqualTo(1);
    }

    @Test
    void dropsQueuedTaskWithLostLease() {
        LeasedTask lost = admit("a", 0);
        admit("a", 0);
        InFlightTask first = inFlightTasks.dueForRenewal(Duration.ZERO).getFirst();
        assertThat(first.lease()).isEqualTo(lost.lease());
        assertThat(inFlightTasks.onLeaseLost(first)).isTrue();
        assertThat(begin()).isNotSameAs(first);
        assertThat(inFlightTasks.next()).isEmpty();
    }

    @Test
    @Tag("O-111")
    void abandonsOverdueCallAndIgnoresItsResult() {
        admit("a", 0);
        InFlightTask hung = begin();
        tick(Duration.ofSeconds(11));
        assertThat(inFlightTasks.abandonOverdue()).containsExactly(hung);
        assertThat(inFlightTasks.inspect("a", routeQueue -> routeQueue.running, 0))
                .isZero();
        assertThat(inFlightTasks.finishCall(hung, ReceiverSignal.NONE).disposition())
                .isEqualTo(CallEnd.Disposition.TOO_LATE);
    }

    @Test
    void capsAbandonedCallsPerRoute() {
        for (int n = 0; n < 4; n++) {
            admit("a", 0);
        }
        begin();
        begin();
        tick(Duration.ofSeconds(11));
        List<InFlightTask> hung = inFlightTasks.abandonOverdue();
        assertThat(hung).hasSize(2);
        assertThat(inFlightTasks.next()).isEmpty();
        assertThat(inFlightTasks.capacitiesForDue())
                .extracting(RouteQueues.Capacity::route)
                .containsExactly("b");
        inFlightTasks.finishCall(hung.getFirst(), ReceiverSignal.NONE);
        assertThat(inFlightTasks.next()).isPresent();
    }

    @Test
    void isolatesTaskAfterTwoCrashes() {
        admit("a", 0);
        InFlightTask running = begin();
        admit("a", 2);
        admit("b", 0);
        assertThat(inFlightTasks.next())
                .as("nothing begins while one waits to be alone")
                .isEmpty();
        inFlightTasks.finishCall(running, ReceiverSignal.NONE);
        InFlightTask alone = begin();
        assertThat(alone.isCrashSuspect()).isTrue();
        assertThat(inFlightTasks.next()).isEmpty();
        tick(Duration.ofSeconds(1));
        inFlightTasks.finishCall(alone, ReceiverSignal.NONE);
        assertThat(begin().route().name()).isEqualTo("b");
    }

    @Test
    void givesOtherTasksEqualTimeBetweenSuspects() {
        admit("a", 2);
        admit("a", 2);
        InFlightTask alone = begin();
        tick(Duration.ofSeconds(1));
        inFlightTasks.finishCall(alone, ReceiverSignal.NONE);
        admit("b", 0);
        InFlightTask other = begin();
        assertThat(other.route().name()).isEqualTo("b");
        admit("b", 0);
        assertThat(inFlightTasks.next()).isPresent();
        tick(Duration.ofSeconds(1));
        admit("a", 0);
        assertThat(inFlightTasks.next()).as("the second one's turn to ask").isEmpty();
    }

    @Test
    @Tag("F-41")
    void stopsIsolatedTaskAfterThreeCrashes() {
        LeasedTask task = task("a", 5);
        List<InFlightTask> unwanted = inFlightTasks.admit(List.of(task), nanos.get(), false);
        assertThat(unwanted)
                .singleElement()
                .satisfies(inFlight -> assertThat(inFlight.exceedsCrashLimit(3)).isTrue());
        assertThat(inFlightTasks.next()).isEqualTo(Optional.empty());
    }

    @Test
    void crashLimitIsConfigurable() {
        var patient = new InFlightTasks(
                nanos::get,
                LEASE,
                new WorkConfig.Tuning(
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(60),
                        Duration.ofSeconds(5),
                        4,
                        1024));
        patient.routes(List.of(WorkerRig.route("a", StubHandler.done())));
        assertThat(patient.admit(List.of(task("a", 5)), nanos.get(), false)).isEmpty();
        assertThat(patient.admit(List.of(task("a", 6)), nanos.get(), false)).hasSize(1);
    }

    @Test
    void removedRouteFinishesTasksAndAcceptsNoMore() {
        admit("a", 0);
        inFlightTasks.routes(List.of(route("b", 2, 2)));
        assertThat(inFlightTasks.reserve("a")).isFalse();
        assertThat(inFlightTasks.capacitiesForDue())
                .extracting(RouteQueues.Capacity::route)
                .containsExactly("b");
        InFlightTask last = begin();
        assertThat(last.route().name()).isEqualTo("a");
        assertThat(inFlightTasks.admit(List.of(task("a", 0)), nanos.get(), false))
                .hasSize(1);
    }

    @Test
    void runsDuplicateLeaseOnce() {
        LeasedTask task = admit("a", 0);
        assertThat(inFlightTasks.reserve("a")).isTrue();
        assertThat(inFlightTasks.reserve("a")).isTrue();
        assertThat(inFlightTasks.admit(List.of(task, task("a", 0)), nanos.get(), true))
                .isEmpty();
        begin();
        begin();
        assertThat(inFlightTasks.next()).isEmpty();
        assertThat(inFlightTasks.outstanding()).isEqualTo(2);
    }

    @Test
    void rejectsReleaseWithoutReservation() {
        assertThatThrownBy(() -> inFlightTasks.release("a")).isInstanceOf(IllegalStateException.class);
    }
}
