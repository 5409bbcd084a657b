package tallygate.gateway.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.task.admin.TaskQuery;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Operator queries and manual changes. */
interface AdminContract extends StoreContract {
    Actor ADA = new Actor("ada", "192.0.2.1");

    private TaskId failed(String eventId) {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, eventId).task());
        rig().work()
                .apply(List.of(
                        new TaskTransition.Fail(new Lease(id, 1), LastOutcome.REFUSED, Sentence.verbatim("422"))));
        return id;
    }

    @Test
    default void reopeningResetsRetriesAndKeepsAttempts() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, "evt_1").task());
        rig().work()
                .apply(List.of(new TaskTransition.Retry(
                        new Lease(id, 1), Duration.ZERO, LastOutcome.REFUSED, Sentence.verbatim("no"))));
        Lease second = rig().claim(WorkStore.Scan.DUE, "orders").getFirst().lease();
        rig().work()
                .apply(List.of(new TaskTransition.Fail(second, LastOutcome.UNKNOWN, Sentence.verbatim("no again"))));

        ChangeResult changed = rig().admin()
                .change(new StateChange(id, TaskStatus.FAILED, TaskStatus.PENDING, ADA, "receiver was repaired"));
        assertThat(changed).isEqualTo(new ChangeResult.Made(rig().row(id)));
        TaskRow row = rig().row(id);
        assertThat(row.status()).isEqualTo(TaskStatus.PENDING);
        assertThat(row.retryCount()).isZero();
        assertThat(row.attempts()).isEqualTo(2);
        assertThat(row.leaseEpoch()).isEqualTo(2);
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders"))
                .extracting(LeasedTask::lease)
                .containsExactly(new Lease(id, 3));
    }

    @Test
    default void auditsStateBeforeAndAfterEachChange() {
        TaskId id = failed("evt_1");
        rig().admin().change(new StateChange(id, TaskStatus.FAILED, TaskStatus.COMPENSATED, ADA, "paid out by hand"));
        AuditRow row = rig().admin().auditLog(Long.MAX_VALUE, 10).getFirst();
        assertThat(row.actor()).isEqualTo(ADA);
        assertThat(row.action()).isEqualTo("task-settle");
        assertThat(row.objectType()).isEqualTo("task");
        assertThat(row.objectId()).isEqualTo(id.toString());
        assertThat(row.before()).isEqualTo("status=FAILED retry_count=0 wait_reason=NONE");
        assertThat(row.after()).isEqualTo("status=COMPENSATED retry_count=0 wait_reason=NONE");
        assertThat(row.reason()).isEqualTo("paid out by hand");
        assertThat(row.isSealed()).isFalse();
    }

    @Test
    default void cancelsPendingTaskAndReopensSuccessfulOne() {
        TaskId due = rig().ids().next();
        TaskId done = rig().ids().next();
        rig().insert(Samples.due(due, "evt_1").task());
        rig().insert(Samples.leased(done, "evt_2").task());
        rig().work().apply(List.of(new TaskTransition.Done(new Lease(done, 1))));

        assertThat(rig().admin().change(new StateChange(due, TaskStatus.PENDING, TaskStatus.COMPENSATED, ADA, "test")))
                .isInstanceOf(ChangeResult.Made.class);
        assertThat(rig().admin().change(new StateChange(done, TaskStatus.SUCCESS, TaskStatus.PENDING, ADA, "probe")))
                .isInstanceOf(ChangeResult.Made.class);
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders"))
                .extracting(task -> task.lease().id())
                .containsExactly(done);
        assertThat(rig().admin().auditLog(Long.MAX_VALUE, 10))
                .extracting(AuditRow::action)
                .containsExactly("task-reopen", "task-cancel");
    }

    @Test
    default void staleChangeWritesNothing() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.leased(id, "evt_1").task());
        assertThat(rig().admin().change(new StateChange(id, TaskStatus.FAILED, TaskStatus.PENDING, ADA, "x")))
                .isEqualTo(new ChangeResult.Stale(rig().row(id)));
        assertThat(rig().admin()
                        .change(new StateChange(rig().ids().next(), TaskStatus.FAILED, TaskStatus.PENDING, ADA, "x")))
                .isEqualTo(new ChangeResult.Missing());
        assertThat(rig().admin().auditLog(Long.MAX_VALUE, 10)).isEmpty();
    }

    @Test
    default void rejectsIllegalManualTransitions() {
        TaskId id = rig().ids().next();
        assertThatThrownBy(() -> new StateChange(id, TaskStatus.COMPENSATED, TaskStatus.PENDING, ADA, "x"))
                .hasMessage("COMPENSATED -> PENDING is not a legal transition");
        assertThatThrownBy(() -> new StateChange(id, TaskStatus.PROCESSING, TaskStatus.FAILED, ADA, "x"))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> new StateChange(id, TaskStatus.FAILED, TaskStatus.PENDING, ADA, " "))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    default void operatorReleasesHeldTask() {
        TaskId id = rig().ids().next();
        rig().insert(Samples.due(id, "evt_1")
                .withStart(new NewTask.Start.Held(Sentence.verbatim("old")))
                .task());
        assertThat(rig().admin().release(id, ADA, "provider confirmed")).isInstanceOf(ChangeResult.Made.class);
        assertThat(rig().claim(WorkStore.Scan.DUE, "orders")).hasSize(1);
        assertThat(rig().admin().release(id, ADA, "again")).isInstanceOf(ChangeResult.Stale.class);
        assertThat(rig().admin().auditLog(Long.MAX_VALUE, 10)).hasSize(1);
    }

    @Test
    default void tasksAreListedPageByPageNewestFirst() {
        List<TaskId> ids = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            TaskId id = rig().ids().next();
            ids.addFirst(id);
            rig().insert(Samples.due(id, "evt_" + i)
                    .withRoute(i % 2 == 0 ? "even" : "odd")
                    .withOrder("order-" + i / 4)
                    .task());
        }
        List<TaskRow> first = rig().admin().list(TaskQuery.newest(3));
        List<TaskRow> second =
                rig().admin().list(TaskQuery.newest(3).after(first.getLast().id()));
        assertThat(first).extracting(TaskRow::id).containsExactlyElementsOf(ids.subList(0, 3));
        assertThat(second).extracting(TaskRow::id).containsExactlyElementsOf(ids.subList(3, 6));

        assertThat(rig().admin().list(query(Optional.of("odd")))).hasSize(3);
        assertThat(rig().admin().list(TaskQuery.newest(10).ofBizId("order-1"))).hasSize(3);
        assertThat(rig().admin().list(TaskQuery.newest(10).ofEventId("evt_3"))).hasSize(1);
        assertThat(rig().admin().scan(query(Optional.of("odd"))).tasks()).hasSize(3);
        assertThat(rig().admin().scan(TaskQuery.newest(10).ofEventId("evt_3")).tasks())
                .hasSize(1);
        assertThat(rig().admin()
                        .scan(TaskQuery.newest(10).ofEventId("evt_none"))
                        .tasks())
                .isEmpty();
        assertThat(rig().admin().list(query(Optional.empty(), TaskStatus.PENDING, TaskStatus.FAILED)))
                .hasSize(7);
        assertThat(rig().admin().list(query(Optional.empty(), TaskStatus.SUCCESS)))
                .isEmpty();
    }

    @Test
    default void theBacklogIsCountedByRouteAndState() {
        failed("evt_1");
        rig().insert(Samples.due(rig().ids().next(), "evt_2").task());
        rig().advance(Duration.ofSeconds(90));
        rig().insert(Samples.due(rig().ids().next(), "evt_3").task());
        rig().insert(Samples.leased(rig().ids().next(), "evt_4")
                .withRoute("mails")
                .task());

        TaskCounts counts = rig().admin().counts();
        assertThat(counts.counts())
                .containsExactlyInAnyOrder(
                        new TaskCounts.Count("orders", TaskStatus.PENDING, 2, false),
                        new TaskCounts.Count("orders", TaskStatus.FAILED, 1, false),
                        new TaskCounts.Count("mails", TaskStatus.PROCESSING, 1, false));
        assertThat(counts.oldestDue()).hasSize(1);
        assertThat(counts.oldestDue().getFirst().route()).isEqualTo("orders");
        assertThat(counts.oldestDue().getFirst().due()).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(150));
    }

    @Test
    default void otherActionsAreAuditedToo() {
        rig().admin().audit(ADA, "config-reload", "config", "main", "rotated a key");
        rig().admin().audit(ADA, "login", "user", "ada", "");
        List<AuditRow> log = rig().admin().auditLog(Long.MAX_VALUE, 1);
        assertThat(log).extracting(AuditRow::action).containsExactly("login");
        assertThat(rig().admin().auditLog(log.getLast().id(), 10))
                .extracting(AuditRow::action)
                .containsExactly("config-reload");
    }

    private static TaskQuery query(Optional<String> route, TaskStatus... statuses) {
        return new TaskQuery(
                Set.of(statuses),
                route,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                10);
    }
}
