package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** What each outcome writes, and that a lost lease writes nothing. */
interface OutcomeContract extends StoreContract {
    private Lease leased(String eventId) {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, eventId).task());
        return new Lease(id, 1);
    }

    @Test
    default void doneIsSuccess() {
        Lease lease = leased("evt_1");
        assertThat(rig().work().apply(List.of(new TaskTransition.Done(lease)))).isEmpty();
        TaskRow row = rig().row(lease.id());
        assertThat(row.status()).isEqualTo(TaskStatus.SUCCESS);
        assertThat(row.attempts()).isEqualTo(1);
        assertThat(row.leaseEpoch()).isEqualTo(1);
    }

    @Test
    default void aRetryCountsAndIsDueAfterItsDelay() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(new TaskTransition.Retry(
                        lease, Duration.ofMillis(1234), LastOutcome.UNKNOWN, Sentence.verbatim("timeout"))));
        TaskRow row = rig().row(lease.id());
        assertThat(row.status()).isEqualTo(TaskStatus.PENDING);
        assertThat(row.retryCount()).isEqualTo(1);
        assertThat(row.attempts()).isEqualTo(1);
        assertThat(row.lastOutcome()).isEqualTo(LastOutcome.UNKNOWN);
        assertThat(row.lastError().english()).isEqualTo("timeout");
        assertThat(Duration.between(row.updatedAt(), row.nextRetryTime())).isEqualTo(Duration.ofMillis(1234));
    }

    @Test
    default void aParkDoesNotCountAsAFailure() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(new TaskTransition.Park(
                        lease, Duration.ofSeconds(9), WaitReason.EARLY, Sentence.verbatim("no order yet"))));
        TaskRow row = rig().row(lease.id());
        assertThat(row.status()).isEqualTo(TaskStatus.PENDING);
        assertThat(row.retryCount()).isZero();
        assertThat(row.attempts()).isEqualTo(1);
        assertThat(row.waitReason()).isEqualTo(WaitReason.EARLY);
        assertThat(row.lastError().english()).isEqualTo("no order yet");
    }

    @Test
    default void parkingBeforeCallUndoesAttempt() {
        for (WaitReason reason : List.of(WaitReason.ORDER, WaitReason.LANE, WaitReason.BREAKER)) {
            Lease lease = leased("evt_" + reason);
            rig().work().apply(List.of(new TaskTransition.Park(lease, Duration.ofSeconds(9), reason, Sentence.EMPTY)));
            assertThat(rig().row(lease.id()).attempts()).as(reason.toString()).isZero();
            assertThat(rig().row(lease.id()).waitReason()).isEqualTo(reason);
        }
    }

    @Test
    default void theWaitReasonIsGoneWhenTheTaskIsClaimedAgain() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(
                        new TaskTransition.Park(lease, Duration.ofSeconds(9), WaitReason.EARLY, Sentence.EMPTY)));
        rig().advance(Duration.ofSeconds(9));
        rig().claim(WorkStore.Scan.DUE, "orders");
        assertThat(rig().row(lease.id()).waitReason()).isEqualTo(WaitReason.NONE);
    }

    @Test
    default void failedTaskIsNotClaimedAgain() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(
                        new TaskTransition.Fail(lease, LastOutcome.REFUSED, Sentence.verbatim("422 no such account"))));
        TaskRow row = rig().row(lease.id());
        assertThat(row.status()).isEqualTo(TaskStatus.FAILED);
        assertThat(row.lastOutcome()).isEqualTo(LastOutcome.REFUSED);
        assertThat(row.lastError().english()).isEqualTo("422 no such account");
        rig().advance(Duration.ofDays(30));
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders")).isEmpty();
        assertThat(rig().claim(WorkStore.Scan.EXPIRED, "orders")).isEmpty();
    }

    @Test
    default void releaseUndoesAttemptAndIsDueImmediately() {
        Lease lease = leased("evt_1");
        rig().work().apply(List.of(new TaskTransition.Release(lease)));
        assertThat(rig().row(lease.id()).attempts()).isZero();
        LeasedTask again = rig().claim(WorkStore.Scan.DUE, "orders").getFirst();
        assertThat(again.attempts()).isEqualTo(1);
        assertThat(again.lease().epoch()).isEqualTo(2);
    }

    @Test
    default void resetsCrashCountOnlyWithAnOutcome() {
        Lease lease = leased("evt_1");
        rig().advance(StoreRig.LEASE);
        Lease second = rig().claim(WorkStore.Scan.EXPIRED, "orders").getFirst().lease();
        rig().work().apply(List.of(new TaskTransition.Release(second)));
        assertThat(rig().row(lease.id()).crashes()).isEqualTo(1);

        Lease third = rig().claim(WorkStore.Scan.DUE, "orders").getFirst().lease();
        rig().work().apply(List.of(new TaskTransition.Park(third, Duration.ZERO, WaitReason.BREAKER, Sentence.EMPTY)));
        assertThat(rig().row(lease.id()).crashes()).isEqualTo(1);

        Lease fourth = rig().claim(WorkStore.Scan.DUE, "orders").getFirst().lease();
        rig().work()
                .apply(List.of(
                        new TaskTransition.Retry(fourth, Duration.ZERO, LastOutcome.REFUSED, Sentence.verbatim("no"))));
        assertThat(rig().row(lease.id()).crashes()).isZero();
    }

    @Test
    @Tag("O-112")
    default void failsCrashingTaskWithoutAnAttempt() {
        Lease lease = leased("evt_1");
        rig().advance(StoreRig.LEASE);
        Lease second = rig().claim(WorkStore.Scan.EXPIRED, "orders").getFirst().lease();
        rig().work().apply(List.of(new TaskTransition.Lost(second, Sentence.verbatim("worker-lost"))));
        TaskRow row = rig().row(lease.id());
        assertThat(row.status()).isEqualTo(TaskStatus.FAILED);
        assertThat(row.attempts()).isEqualTo(1);
        assertThat(row.crashes()).isEqualTo(1);
        assertThat(row.lastOutcome()).isEqualTo(LastOutcome.UNKNOWN);
    }

    @Test
    default void aLateOutcomeOfALostLeaseChangesNothing() {
        Lease old = leased("evt_1");
        rig().advance(StoreRig.LEASE);
        rig().work().claim(WorkStore.Scan.EXPIRED, Set.of("orders"), 10, StoreRig.OTHER, StoreRig.LEASE, true);
        TaskRow before = rig().row(old.id());
        for (TaskTransition late : List.of(
                new TaskTransition.Done(old),
                new TaskTransition.Retry(old, Duration.ZERO, LastOutcome.UNKNOWN, Sentence.verbatim("late")),
                new TaskTransition.Park(old, Duration.ZERO, WaitReason.EARLY, Sentence.verbatim("late")),
                new TaskTransition.Fail(old, LastOutcome.REFUSED, Sentence.verbatim("late")),
                new TaskTransition.Lost(old, Sentence.verbatim("late")),
                new TaskTransition.Release(old))) {
            assertThat(rig().work().apply(List.of(late))).as(late.toString()).containsExactly(old);
            assertThat(rig().row(old.id())).isEqualTo(before);
        }
    }

    @Test
    default void repeatedTransitionIsIdempotent() {
        Lease lease = leased("evt_1");
        TaskTransition retry =
                new TaskTransition.Retry(lease, Duration.ofSeconds(4), LastOutcome.REFUSED, Sentence.verbatim("no"));
        for (int i = 0; i < 3; i++) {
            assertThat(rig().work().apply(List.of(retry))).isEmpty();
        }
        assertThat(rig().row(lease.id()).retryCount()).isEqualTo(1);

        Lease other = leased("evt_2");
        for (int i = 0; i < 3; i++) {
            assertThat(rig().work().apply(List.of(new TaskTransition.Done(other))))
                    .isEmpty();
        }
    }

    @Test
    default void anotherOutcomeOfAnEndedLeaseIsLost() {
        Lease lease = leased("evt_1");
        rig().work().apply(List.of(new TaskTransition.Done(lease)));
        assertThat(rig().work()
                        .apply(List.of(new TaskTransition.Fail(lease, LastOutcome.REFUSED, Sentence.verbatim("late")))))
                .containsExactly(lease);
        assertThat(rig().row(lease.id()).status()).isEqualTo(TaskStatus.SUCCESS);
    }

    @Test
    default void reportsExactlyTheLostLeases() {
        List<Lease> leases = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            leases.add(leased("evt_" + (100 + i)));
        }
        rig().work()
                .apply(List.of(new TaskTransition.Release(leases.get(13)), new TaskTransition.Release(leases.get(57))));
        rig().claim(WorkStore.Scan.DUE, "orders");
        List<TaskTransition> moves = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            moves.add(
                    i % 2 == 0
                            ? new TaskTransition.Done(leases.get(i))
                            : new TaskTransition.Retry(
                                    leases.get(i),
                                    Duration.ofSeconds(i),
                                    LastOutcome.REFUSED,
                                    Sentence.verbatim("e" + i)));
        }
        moves.add(new TaskTransition.Done(new Lease(rig().ids().next(), 1)));
        assertThat(rig().work().apply(moves))
                .containsExactlyInAnyOrder(
                        leases.get(13), leases.get(57), moves.getLast().lease());
        for (int i = 1; i < 100; i += 2) {
            if (i != 13 && i != 57) {
                TaskRow row = rig().row(leases.get(i).id());
                assertThat(row.lastError().english()).isEqualTo("e" + i);
                assertThat(Duration.between(row.updatedAt(), row.nextRetryTime()))
                        .isEqualTo(Duration.ofSeconds(i));
            }
        }
    }

    @Test
    default void aLongErrorIsCutAtWholeCharacters() {
        Lease lease = leased("evt_1");
        rig().work()
                .apply(List.of(
                        new TaskTransition.Fail(lease, LastOutcome.REFUSED, Sentence.verbatim("🔥".repeat(600)))));
        assertThat(rig().row(lease.id()).lastError().english()).isEqualTo("🔥".repeat(255) + "…");
    }

    @Test
    default void rejectsDuplicateTaskInBatch() {
        Lease lease = leased("evt_1");
        assertThatThrownBy(() ->
                        rig().work().apply(List.of(new TaskTransition.Done(lease), new TaskTransition.Release(lease))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(rig().work().apply(List.of())).isEmpty();
        assertThat(rig().work().renew(List.of(), StoreRig.LEASE)).isEmpty();
    }
}
