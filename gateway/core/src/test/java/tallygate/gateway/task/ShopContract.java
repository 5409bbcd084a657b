package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.intake.SubmittedTask;
import tallygate.gateway.task.intake.TaskSubmissionService;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Task submission, order arrival and outcome probes. */
interface ShopContract extends StoreContract {
    private TaskSubmissionService shop() {
        return new TaskSubmissionService(rig().shopIntake(), rig().ids()::next, () -> Set.of("orders"));
    }

    private static SubmittedTask sms(String text, Duration in) {
        return new SubmittedTask(
                "shop",
                "orders",
                "sms-1",
                "sms.send",
                "sms",
                "order-1",
                OptionalLong.empty(),
                "",
                text.getBytes(StandardCharsets.UTF_8),
                in);
    }

    @Test
    default void submissionIsIdempotent() {
        TaskSubmissionService.Result first = shop().submit(sms("{\"to\":1}", Duration.ZERO));
        assertThat(first).isInstanceOf(TaskSubmissionService.Result.Stored.class);
        TaskId id = ((TaskSubmissionService.Result.Stored) first).task();
        assertThat(shop().submit(sms("{\"to\":1}", Duration.ZERO)))
                .isEqualTo(new TaskSubmissionService.Result.Known(id));
        assertThat(shop().submit(sms("{\"to\":2}", Duration.ZERO)))
                .isEqualTo(new TaskSubmissionService.Result.Conflict(id));
        assertThat(rig().conflicts()).isEqualTo(1);
        LeasedTask task = rig().claim(WorkStore.Scan.DUE, "orders").getFirst();
        assertThat(task.lease().id()).isEqualTo(id);
        assertThat(new String(task.content(), StandardCharsets.UTF_8)).isEqualTo("{\"to\":1}");
        assertThat(task.bizType()).isEqualTo("sms");
        assertThat(task.request().method()).isEmpty();
    }

    @Test
    default void supportsDelayedSubmission() {
        shop().submit(sms("{}", Duration.ofMinutes(5)));
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders")).isEmpty();
        rig().advance(Duration.ofMinutes(5));
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders")).hasSize(1);
    }

    @Test
    default void orderArrivalWakesParkedAndRunningTasks() {
        TaskId waiting = rig().ids().next();
        TaskId running = rig().ids().next();
        TaskId other = rig().ids().next();
        rig().insert(Samples.leased(waiting, "waiting").withOrder("order-1").task());
        rig().insert(Samples.leased(running, "running").withOrder("order-1").task());
        rig().insert(Samples.leased(other, "other").withOrder("order-2").task());
        Duration hour = Duration.ofHours(1);
        rig().work()
                .apply(List.of(
                        new TaskTransition.Park(
                                new Lease(waiting, 1), hour, WaitReason.EARLY, Sentence.verbatim("no such order")),
                        new TaskTransition.Park(
                                new Lease(other, 1), hour, WaitReason.EARLY, Sentence.verbatim("no such order"))));

        assertThat(rig().arrivals().arrived("order-1", Optional.of("elsewhere")))
                .isZero();
        assertThat(rig().arrivals().arrived("", Optional.empty())).isZero();
        assertThat(rig().arrivals().arrived("order-1", Optional.of("orders"))).isEqualTo(2);

        rig().work()
                .apply(List.of(new TaskTransition.Park(
                        new Lease(running, 1), hour, WaitReason.EARLY, Sentence.verbatim("no such order"))));
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders"))
                .extracting(LeasedTask::lease)
                .containsExactlyInAnyOrder(new Lease(waiting, 2), new Lease(running, 2));
        assertThat(rig().row(waiting).retryCount()).isZero();
        rig().work()
                .apply(List.of(new TaskTransition.Park(
                        new Lease(running, 2), hour, WaitReason.EARLY, Sentence.verbatim("still not"))));
        assertThat(rig().row(running).waitReason())
                .as("the word was used up by the try it led to")
                .isEqualTo(WaitReason.EARLY);
    }

    @Test
    default void probesSuccessOnOneNodeAndDeletesConfirmedProbe() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, "evt_1").task());
        rig().work().apply(List.of(new TaskTransition.Done(new Lease(id, 1), Duration.ofMillis(50))));
        rig().advance(Duration.ofMillis(50));
        assertThat(rig().probes().claim("orders", 10, Duration.ofHours(1))).hasSize(1);
        assertThat(rig().probes().claim("orders", 10, Duration.ofHours(1)))
                .as("another node")
                .isEmpty();
        assertThat(rig().probes().find(id))
                .contains(new ProbeStore.Known(ProbeStore.Cause.DONE, ProbeStore.Answer.OPEN, 1, ""));
        rig().probes().settle(id, ProbeStore.Answer.APPLIED, Sentence.EMPTY, false);
        assertThat(rig().probes().find(id)).isEmpty();
    }

    @Test
    default void keepsTheNewProbeOfATaskThatEndedAgainBeforeTheResultWasRecorded() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, "evt_1").task());
        rig().work()
                .apply(List.of(new TaskTransition.Fail(
                        new Lease(id, 1), LastOutcome.UNKNOWN, Sentence.verbatim("timeout"), true, Optional.empty())));
        assertThat(rig().probes().claim("orders", 10, Duration.ofHours(1))).hasSize(1);
        rig().admin()
                .change(new StateChange(
                        id, TaskStatus.FAILED, TaskStatus.PENDING, new Actor("probe", "gateway"), "again"));
        Lease second = rig().claim(WorkStore.Scan.DUE, "orders").getFirst().lease();
        rig().work()
                .apply(List.of(new TaskTransition.Fail(
                        second, LastOutcome.UNKNOWN, Sentence.verbatim("timeout"), true, Optional.empty())));

        rig().probes().settle(id, ProbeStore.Answer.NOT_APPLIED, Sentence.verbatim("reopened"), true);

        assertThat(rig().probes().claim("orders", 10, Duration.ofHours(1)))
                .extracting(ProbeStore.Probe::reopened)
                .containsExactly(1);
    }

    @Test
    default void probesUnknownFailureImmediatelyAndKeepsResult() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, "evt_1").task());
        rig().work()
                .apply(List.of(new TaskTransition.Fail(
                        new Lease(id, 1), LastOutcome.UNKNOWN, Sentence.verbatim("timeout"), true, Optional.empty())));
        ProbeStore.Probe probe =
                rig().probes().claim("orders", 10, Duration.ofHours(1)).getFirst();
        assertThat(probe.task().id()).isEqualTo(id);
        assertThat(probe.cause()).isEqualTo(ProbeStore.Cause.FAILED);
        assertThat(probe.asked()).isZero();
        rig().probes().settle(id, ProbeStore.Answer.APPLIED, Sentence.EMPTY, false);
        rig().probes().settle(id, ProbeStore.Answer.NOT_APPLIED, Sentence.verbatim("too late"), false);
        assertThat(rig().probes().find(id))
                .contains(new ProbeStore.Known(ProbeStore.Cause.FAILED, ProbeStore.Answer.APPLIED, 1, ""));
    }
}
