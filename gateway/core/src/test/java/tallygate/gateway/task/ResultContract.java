package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Late results: which of them apply, and how they fence a running attempt. */
interface ResultContract extends StoreContract {
    private Lease leased(String eventId) {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, eventId).task());
        return new Lease(id, 1);
    }

    @Test
    default void takesOverPendingTaskWithoutCountingAttempt() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(new TaskTransition.Retry(
                        lease, Duration.ofHours(1), LastOutcome.UNKNOWN, Sentence.verbatim("no result yet"))));
        LeasedTask taken = takenOver(lease);
        assertThat(taken.lease()).isEqualTo(new Lease(lease.id(), 2));
        assertThat(taken.retryCount()).isEqualTo(1);
        assertThat(taken.attempts()).isEqualTo(1);
        assertThat(rig().row(lease.id()).status()).isEqualTo(TaskStatus.PROCESSING);
        assertThat(rig().row(lease.id()).attempts()).isEqualTo(1);
        assertThat(rig().work().apply(List.of(new TaskTransition.Done(taken.lease()))))
                .isEmpty();
        assertThat(rig().row(lease.id()).status()).isEqualTo(TaskStatus.SUCCESS);
    }

    @Test
    default void takeoverFencesRunningAttempt() {
        Lease lease = leased("evt_1");
        LeasedTask taken = takenOver(lease);
        assertThat(rig().work()
                        .apply(List.of(new TaskTransition.Fail(lease, LastOutcome.REFUSED, Sentence.verbatim("late")))))
                .containsExactly(lease);
        assertThat(rig().work().apply(List.of(new TaskTransition.Done(taken.lease()))))
                .isEmpty();
        assertThat(rig().row(lease.id()).status()).isEqualTo(TaskStatus.SUCCESS);
    }

    @Test
    default void ignoresResultForFinishedTask() {
        Lease lease = leased("evt_1");
        rig().work().apply(List.of(new TaskTransition.Done(lease)));
        assertThat(takeOver(lease.id(), Set.of("orders"))).isInstanceOf(WorkStore.TakeOverResult.Ended.class);
        assertThat(takeOver(new TaskId(lease.id().value() + 1), Set.of("orders")))
                .isInstanceOf(WorkStore.TakeOverResult.Ended.class);
        assertThat(rig().row(lease.id()).leaseEpoch()).isEqualTo(1);
    }

    @Test
    default void ignoresResultForUnknownRoute() {
        Lease lease = leased("evt_1");
        for (int i = 0; i < 3; i++) {
            assertThat(takeOver(lease.id(), Set.of("elsewhere")))
                    .isEqualTo(new WorkStore.TakeOverResult.OtherRoute(
                            rig().row(lease.id()).route()));
        }
        assertThat(rig().row(lease.id()).leaseEpoch()).isEqualTo(1);
        assertThat(rig().work().apply(List.of(new TaskTransition.Done(lease)))).isEmpty();
        assertThat(rig().row(lease.id()).status()).isEqualTo(TaskStatus.SUCCESS);
    }

    @Test
    default void onlySuccessAppliesToLaterDeliveries() {
        Lease lease = leased("evt_1");
        for (boolean isDone : new boolean[] {true, false}) {
            assertThat(answered(lease, lease.epoch() + 1, isDone))
                    .as("of a hand-out that nobody has made")
                    .isInstanceOf(WorkStore.TakeOverResult.Superseded.class);
        }
        Lease next = ((WorkStore.TakeOverResult.Leased) answered(lease, lease.epoch(), false))
                .task()
                .lease();
        assertThat(answered(lease, lease.epoch(), false)).isInstanceOf(WorkStore.TakeOverResult.Superseded.class);
        assertThat(rig().row(lease.id()).leaseEpoch()).isEqualTo(next.epoch());
        assertThat(answered(lease, lease.epoch(), true)).isInstanceOf(WorkStore.TakeOverResult.Leased.class);
    }

    @Test
    default void ignoresResultFromBeforeReopening() {
        Lease lease = leased("evt_1");
        rig().work().apply(List.of(new TaskTransition.Done(lease)));
        assertThat(rig().admin()
                        .change(new StateChange(
                                lease.id(),
                                TaskStatus.SUCCESS,
                                TaskStatus.PENDING,
                                new Actor("anna", "cli"),
                                "no effect")))
                .isInstanceOf(ChangeResult.Made.class);
        assertThat(answered(lease, lease.epoch(), true)).isInstanceOf(WorkStore.TakeOverResult.Superseded.class);
        assertThat(takeOver(lease.id(), Set.of("orders"))).isInstanceOf(WorkStore.TakeOverResult.Superseded.class);
        Lease again = rig().work()
                .claim(WorkStore.Scan.DUE, Set.of("orders"), 1, 9, StoreRig.LEASE, true)
                .getFirst()
                .lease();
        assertThat(answered(lease, lease.epoch(), true)).isInstanceOf(WorkStore.TakeOverResult.Superseded.class);
        assertThat(rig().row(lease.id()).leaseEpoch()).isEqualTo(again.epoch());
        assertThat(answered(lease, again.epoch(), true)).isInstanceOf(WorkStore.TakeOverResult.Leased.class);
    }

    @Test
    default void onlySuccessAppliesToFailedTask() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(new TaskTransition.Fail(lease, LastOutcome.UNKNOWN, Sentence.verbatim("no result"))));

        assertThat(answered(lease, 1, false)).isInstanceOf(WorkStore.TakeOverResult.Ended.class);
        assertThat(answered(lease, 1, true)).isInstanceOf(WorkStore.TakeOverResult.Leased.class);
    }

    @Test
    default void firstSuccessAppliesAfterOperatorsRetry() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(new TaskTransition.Fail(lease, LastOutcome.UNKNOWN, Sentence.verbatim("no result"))));
        rig().admin()
                .change(new StateChange(
                        lease.id(), TaskStatus.FAILED, TaskStatus.PENDING, new Actor("ops", "cli"), "again"));
        assertThat(rig().work().claim(WorkStore.Scan.DUE, Set.of("orders"), 1, 9, StoreRig.LEASE, true))
                .hasSize(1);

        assertThat(answered(lease, 1, true)).isInstanceOf(WorkStore.TakeOverResult.Leased.class);
    }

    private WorkStore.TakeOverResult answered(Lease lease, int epoch, boolean isDone) {
        Outcome outcome = isDone ? new Outcome.Done("") : new Outcome.Unknown(Sentence.verbatim("not ready"));
        return takeOver(new LateResults.Result(lease.id().value(), OptionalInt.of(epoch), outcome), Set.of("orders"));
    }

    private LeasedTask takenOver(Lease lease) {
        return ((WorkStore.TakeOverResult.Leased) takeOver(lease.id(), Set.of("orders"))).task();
    }

    private WorkStore.TakeOverResult takeOver(TaskId id, Set<String> routes) {
        return takeOver(new LateResults.Result(id.value(), OptionalInt.empty(), new Outcome.Done("")), routes);
    }

    private WorkStore.TakeOverResult takeOver(LateResults.Result result, Set<String> routes) {
        return rig().work().takeOver(List.of(result), routes, 9, StoreRig.LEASE).getFirst();
    }
}
