package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.operations.RetentionStore.Pass;
import tallygate.gateway.operations.RetentionStore.Step;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;

/** The clean-up on a real database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql-ci")
class RetentionStoreTest {
    private Optional<LedgerStoreRig> opened = Optional.empty();

    @BeforeAll
    void open() {
        opened = Optional.of(new LedgerStoreRig(TestDatabases.embedded()));
    }

    @BeforeEach
    void empty() {
        rig().empty();
        rig().execute("UPDATE retention_mark SET last_id = 0, emptied_id = 0, next_step_time = '2020-01-01 00:00:00'");
        rig().execute("DELETE FROM retention_skip");
    }

    @AfterAll
    void close() {
        opened.ifPresent(LedgerStoreRig::close);
    }

    private LedgerStoreRig rig() {
        return opened.orElseThrow();
    }

    /** A task that was made, and ended, so many days ago. */
    private void task(String event, int status, int madeDays, int endedDays) {
        long millis = System.currentTimeMillis() - Duration.ofDays(madeDays).toMillis() - TaskIds.EPOCH_MILLIS;
        long id = (millis << 22) + Math.abs(event.hashCode() % 1000);
        rig().execute("INSERT INTO async_task (id, source, event_id, status, payload, content, request_headers,"
                + " effect_key, amount_minor, currency, next_retry_time)"
                + " VALUES (" + id + ", 'acc', '" + event
                + "', " + status
                + ", '{\"a\":1}', 'c', 'H: 1', 'acc:paid:" + event
                + "', 5, 'EUR', UTC_TIMESTAMP(3) - INTERVAL " + endedDays
                + " DAY)");
    }

    private Step step(Pass pass, int days) {
        RetentionStore store = new RetentionStore(rig().connections().pool());
        return store.step(pass, Duration.ofDays(days), 3, Duration.ZERO);
    }

    /** Steps until the pass has ended. */
    private int runPass(Pass pass, int days) {
        int changed = 0;
        while (step(pass, days) instanceof Step.Done done) {
            assertThat(done.seen()).isLessThanOrEqualTo(3);
            changed += done.changed();
        }
        return changed;
    }

    @Test
    void keepsAnEndedWebhookThatItsBatchMayStillForward() {
        task("delivered", 2, 500, 500);
        task("ended", 4, 500, 500);
        task("ended-alone", 4, 500, 500);
        task("ended-envelope", 4, 500, 500);
        rig().execute("UPDATE async_task SET payment_flags = 128 WHERE event_id <> 'ended-envelope'");
        rig().execute("UPDATE async_task SET payment_facts = 'id: p\nbatch: b\n' WHERE event_id <> 'ended-alone'");

        assertThat(runPass(Pass.ROWS, 400)).isEqualTo(3);
        assertThat(rig().number("SELECT COUNT(*) FROM async_task WHERE event_id = 'ended'"))
                .isOne();
    }

    @Test
    void removesExpiredPayloadAndKeepsKeys() {
        task("old-done", 2, 100, 100);
        task("old-settled", 4, 101, 100);
        task("young", 2, 10, 10);

        assertThat(runPass(Pass.PAYLOADS, 90)).isEqualTo(2);

        assertThat(rig().number("SELECT COUNT(*) FROM async_task WHERE payload IS NULL AND content IS NULL"
                        + " AND request_headers IS NULL AND effect_key IS NOT NULL AND amount_minor = 5"))
                .isEqualTo(2);
        assertThat(rig().number("SELECT COUNT(*) FROM async_task WHERE payload IS NOT NULL AND event_id = 'young'"))
                .isEqualTo(1);
    }

    @Test
    void neverExpiresUnfinishedTasks() {
        task("pending", 0, 500, 500);
        task("processing", 1, 501, 500);
        task("failed", 3, 502, 500);
        task("ended-late", 2, 503, 1);

        assertThat(runPass(Pass.PAYLOADS, 90)).isZero();
        assertThat(runPass(Pass.ROWS, 400)).isZero();
    }

    @Test
    void deletesRowOnlyAfterDedupPeriod() {
        task("ancient", 2, 401, 401);
        task("almost", 2, 399, 399);
        rig().execute("INSERT INTO task_attempt (task_id, lease_epoch, outcome) SELECT id, 1, 'done' FROM async_task");
        rig().execute("DELETE FROM task_probe");
        rig().execute("INSERT INTO task_probe (task_id, route, cause, due_at) SELECT id, '', 0, created_at FROM"
                + " async_task");
        rig().execute("DELETE FROM callback_copy");
        rig().execute("INSERT INTO callback_copy (task_id, copies, first_seen, last_seen) SELECT id, 1, created_at,"
                + " created_at FROM async_task UNION ALL SELECT id - 1, 1, created_at, created_at FROM async_task"
                + " WHERE event_id = 'ancient'");

        assertThat(runPass(Pass.ROWS, 400)).isEqualTo(1);

        assertThat(rig().number("SELECT COUNT(*) FROM async_task WHERE event_id = 'almost'"))
                .isEqualTo(1);
        assertThat(rig().number("SELECT COUNT(*) FROM task_attempt")).isEqualTo(1);
        assertThat(rig().number("SELECT COUNT(*) FROM task_probe")).isEqualTo(1);
        assertThat(rig().number("SELECT COUNT(*) FROM callback_copy c JOIN async_task t ON t.id = c.task_id"))
                .isEqualTo(1);
        assertThat(rig().number("SELECT COUNT(*) FROM callback_copy"))
                .as("an entry without its task goes too")
                .isEqualTo(1);
    }

    @Test
    void boundsEachStepAndSharesPauseAmongNodes() {
        for (int i = 0; i < 5; i++) {
            task("t" + i, 2, 100 + i, 100);
        }
        RetentionStore store = new RetentionStore(rig().connections().pool());

        assertThat(store.step(Pass.PAYLOADS, Duration.ofDays(90), 3, Duration.ofHours(1)))
                .isEqualTo(new Step.Done(3, 3));
        assertThat(store.step(Pass.PAYLOADS, Duration.ofDays(90), 3, Duration.ofHours(1)))
                .isEqualTo(new Step.NotNow());
        rig().execute("UPDATE retention_mark SET next_step_time = UTC_TIMESTAMP(3)");
        assertThat(store.step(Pass.PAYLOADS, Duration.ofDays(90), 3, Duration.ZERO))
                .isEqualTo(new Step.Done(2, 2));
        assertThat(step(Pass.PAYLOADS, 90)).isEqualTo(new Step.PassEnded());
        assertThat(step(Pass.PAYLOADS, 90)).as("the next pass is a day away").isEqualTo(new Step.NotNow());
    }

    @Test
    void doesNotRerunTaskWithoutPayload() {
        task("old", 2, 100, 100);
        runPass(Pass.PAYLOADS, 90);
        TaskId id = new TaskId(rig().number("SELECT id FROM async_task"));

        assertThat(rig().admin()
                        .change(new StateChange(
                                id, TaskStatus.SUCCESS, TaskStatus.PENDING, new Actor("anne", "x"), "why")))
                .isInstanceOf(ChangeResult.Emptied.class);
        assertThat(rig().number("SELECT status FROM async_task")).isEqualTo(2);
        assertThat(rig().number("SELECT COUNT(*) FROM audit_log")).isZero();
    }

    @Test
    void copiesOfAPayloadExpireWithIt() {
        task("old", 2, 100, 100);
        task("young", 2, 10, 10);
        rig().execute("DELETE FROM payload_history");
        rig().execute("INSERT INTO payload_history (task_id, approval_id, content, content_digest)"
                + " SELECT id, 1, event_id, '' FROM async_task UNION ALL SELECT 5, 1, 'of a deleted task', ''");
        rig().execute("INSERT INTO callback_conflict (task_id, source, event_id, endpoint, content_digest, request,"
                + " content, first_seen) SELECT id, source, event_id, '', 'a', 'buyer', 'buyer',"
                + " next_retry_time FROM async_task UNION ALL SELECT id, source, 'late', '', 'b', 'buyer',"
                + " 'buyer', UTC_TIMESTAMP(3) FROM async_task WHERE event_id = 'old'");

        runPass(Pass.PAYLOADS, 90);

        assertThat(rig().number("SELECT COUNT(*) FROM payload_history")).isEqualTo(1);
        assertThat(rig().number("SELECT COUNT(*) FROM payload_history WHERE content = 'young'"))
                .isEqualTo(1);
        assertThat(rig().number("SELECT COUNT(*) FROM callback_conflict WHERE request = 'buyer'"))
                .isEqualTo(2);
        assertThat(rig().number("SELECT COUNT(*) FROM callback_conflict WHERE event_id = 'old' AND content IS"
                        + " NULL AND request <> 'buyer'"))
                .isEqualTo(1);
    }

    @Test
    void onlySagasThatNobodyCanContinueLoseTheirPayload() {
        String[] sagas = {
            "'completed', 2, 100",
            "'failed', 5, 100",
            "'running', 1, 100",
            "'in-review', 4, 100",
            "'rolled-back', 4, 100",
            "'recent', 2, 10"
        };
        for (String saga : sagas) {
            rig().execute("INSERT INTO saga_instance (saga_id, status, version, saga_type, payload) VALUES (" + saga
                    + ", 'order', '{}')");
        }
        rig().execute("UPDATE saga_instance SET created_at = UTC_TIMESTAMP(3) - INTERVAL 200 DAY, ended_at ="
                + " UTC_TIMESTAMP(3) - INTERVAL version DAY");
        rig().execute("INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, response) SELECT saga_id,"
                + " saga_id, 1, 's', '{}' FROM saga_instance");
        rig().execute("INSERT INTO saga_rollback_review SELECT id FROM saga_instance WHERE saga_id = 'in-review'");

        assertThat(runPass(Pass.SAGAS, 90)).isEqualTo(2);

        assertThat(rig().number("SELECT COUNT(*) FROM saga_instance s JOIN saga_log l USING (saga_id)"
                        + " WHERE s.payload = '' AND l.response IS NULL AND saga_id IN ('completed', 'rolled-back')"))
                .isEqualTo(2);
        assertThat(rig().number("SELECT COUNT(*) FROM saga_log WHERE response IS NOT NULL"))
                .isEqualTo(4);
    }
}
