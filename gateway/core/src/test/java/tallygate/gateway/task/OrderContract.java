package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.TaskTransition;

/** Tasks of one business key run one after the other, the oldest row first. */
interface OrderContract extends StoreContract {
    Ordering STRICT = new Ordering(Duration.ofSeconds(4), true, false, true);

    private List<LeasedTask> claimInOrder(Ordering ordering) {
        return rig().work().claimInOrder("orders", ordering, 200, StoreRig.ME, StoreRig.LEASE, true);
    }

    private TaskId store(String eventId, String order) {
        TaskId id = rig().ids().next();
        rig().insert(Samples.due(id, eventId).withOrder(order).task());
        rig().advance(Duration.ofMillis(20));
        return id;
    }

    @Test
    default void aRefundWaitsUntilItsPaymentIsDoneWhateverOtherKeysDo() {
        TaskId payment = store("payment", "order-1");
        TaskId refund = store("refund", "order-1");
        TaskId other = store("other", "order-2");
        rig().advance(STRICT.settle());

        List<LeasedTask> first = claimInOrder(STRICT);
        assertThat(first).extracting(task -> task.lease().id()).containsExactlyInAnyOrder(payment, other);
        TaskRow waiting = rig().row(refund);
        assertThat(waiting.waitReason()).isEqualTo(WaitReason.ORDER);
        assertThat(waiting.attempts()).isZero();
        assertThat(waiting.leaseEpoch()).isZero();
        assertThat(claimInOrder(STRICT)).as("the payment runs").isEmpty();

        Lease held = new Lease(payment, 1);
        rig().work()
                .apply(List.of(new TaskTransition.Retry(
                        held, Duration.ofHours(1), LastOutcome.UNKNOWN, Sentence.verbatim("timeout"))));
        rig().work().wakeNext("orders", "order-1");
        rig().advance(Duration.ofSeconds(31));
        assertThat(claimInOrder(STRICT)).as("the payment is to be tried again").isEmpty();

        rig().advance(Duration.ofHours(1));
        Lease again = claimInOrder(STRICT).getFirst().lease();
        assertThat(again).isEqualTo(new Lease(payment, 2));
        rig().work().apply(List.of(new TaskTransition.Done(again)));
        rig().work().wakeNext("orders", "order-1");
        assertThat(claimInOrder(STRICT)).extracting(LeasedTask::lease).containsExactly(new Lease(refund, 1));
    }

    @Test
    default void failedTaskBlocksItsKeyUnlessConfiguredOtherwise() {
        TaskId payment = store("payment", "order-1");
        TaskId refund = store("refund", "order-1");
        rig().advance(STRICT.settle());
        Lease held = claimInOrder(STRICT).getFirst().lease();
        rig().work().apply(List.of(new TaskTransition.Fail(held, LastOutcome.REFUSED, Sentence.verbatim("422"))));
        rig().advance(Duration.ofMinutes(11));
        assertThat(claimInOrder(STRICT)).isEmpty();
        rig().advance(Duration.ofMinutes(11));
        assertThat(claimInOrder(new Ordering(STRICT.settle(), false, false, true)))
                .extracting(LeasedTask::lease)
                .containsExactly(new Lease(refund, 1));
        rig().work().apply(List.of(new TaskTransition.Release(new Lease(refund, 1))));
        rig().admin()
                .change(new StateChange(
                        payment,
                        TaskStatus.FAILED,
                        TaskStatus.COMPENSATED,
                        new Actor("anna", "cli"),
                        "booked by hand"));
        assertThat(claimInOrder(STRICT)).extracting(LeasedTask::lease).containsExactly(new Lease(refund, 2));
    }

    @Test
    default void waitsForSettleTimeBeforeClaiming() {
        // A real database's clock keeps running during the test, so the steps are long.
        var slow = new Ordering(Duration.ofSeconds(40), true, false, true);
        TaskId payment = store("payment", "order-1");
        assertThat(claimInOrder(slow)).isEmpty();
        assertThat(rig().row(payment).waitReason()).isEqualTo(WaitReason.ORDER);
        rig().advance(slow.settle().minusSeconds(10));
        assertThat(claimInOrder(slow)).isEmpty();
        rig().advance(Duration.ofSeconds(10));
        assertThat(claimInOrder(slow)).hasSize(1);
    }

    @Test
    default void tasksWithoutABusinessKeyHaveNoOrder() {
        store("a", "");
        store("b", "");
        assertThat(claimInOrder(STRICT)).hasSize(2);
    }

    @Test
    default void heldTaskBlocksItsKey() {
        TaskId payment = rig().ids().next();
        rig().insert(Samples.due(payment, "payment")
                .withOrder("order-1")
                .withStart(new NewTask.Start.Held(Sentence.verbatim("test")))
                .task());
        rig().advance(Duration.ofMillis(20));
        store("refund", "order-1");
        rig().advance(STRICT.settle());
        assertThat(claimInOrder(STRICT)).isEmpty();
    }
}
