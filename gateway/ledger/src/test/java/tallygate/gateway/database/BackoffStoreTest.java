package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.task.store.BackoffStore;
import tallygate.gateway.worker.monitor.OutageFollowUp;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackoffStoreTest {
    private static final Actor LIN = new Actor("lin", "test");

    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());
    private final BackoffStore store = new BackoffStore(rig.connections().pool());
    private int lastId;

    @BeforeEach
    void empty() {
        rig.empty();
        rig.execute("DELETE FROM task_attempt");
        rig.execute("REPLACE INTO lane (lane, route) VALUES (71, 'shop'), (72, 'other')");
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private static String ago(int seconds) {
        return "UTC_TIMESTAMP(3) - INTERVAL " + seconds + " SECOND";
    }

    /** A task in backoff whose attempts failed so many seconds ago, the latest last. */
    private int failed(int... secondsAgo) {
        int id = ++lastId;
        rig.execute("INSERT INTO async_task (id, source, event_id, route, lane, attempts, retry_count, last_outcome,"
                + " last_error, updated_at, next_retry_time)"
                + " VALUES (%d, 'a', 'e%d', 'shop', 71, %d, %d, 2, 'HTTP 500', %s, %s)"
                        .formatted(
                                id,
                                id,
                                secondsAgo.length,
                                secondsAgo.length,
                                ago(secondsAgo[secondsAgo.length - 1]),
                                ago(-1800)));
        for (int i = 0; i < secondsAgo.length; i++) {
            rig.execute(
                    "INSERT INTO task_attempt (task_id, lease_epoch, outcome, ended_at) VALUES (%d, %d, 'retry', %s)"
                            .formatted(id, i + 1, ago(secondsAgo[i])));
        }
        return id;
    }

    private void succeeded(int secondsAgo) {
        set(failed(secondsAgo), "status = 2, next_retry_time = " + ago(secondsAgo));
    }

    private void set(int task, String columns) {
        rig.execute("UPDATE async_task SET " + columns + " WHERE id = " + task);
    }

    private long due() {
        return rig.number("SELECT COUNT(*) FROM async_task WHERE status = 0 AND next_retry_time <= UTC_TIMESTAMP(3)");
    }

    private OutageFollowUp followUp() {
        return new OutageFollowUp(store, () -> Set.of("shop"));
    }

    @Test
    void retryNowTakesOnlyTheRoutesTasksInBackoffAndGivesTheRetryBack() {
        int inBackoff = failed(30, 20);
        int behindBreaker = failed(20);
        set(behindBreaker, "wait_reason = 4");
        set(failed(20), "wait_reason = 5");
        set(failed(20), "wait_reason = 1");
        set(failed(20), "status = 1");
        set(failed(20), "route = 'other', lane = 72");

        assertThat(store.retryNow("shop", LIN, "fixed")).isEqualTo(2);

        assertThat(due()).isEqualTo(2);
        assertThat(rig.number("SELECT retry_count FROM async_task WHERE id = " + inBackoff))
                .isEqualTo(1);
        assertThat(rig.number("SELECT retry_count FROM async_task WHERE id = " + behindBreaker))
                .isEqualTo(1);
        assertThat(store.retryNow("shop", LIN, "again")).isZero();
        assertThat(rig.number("SELECT COUNT(*) FROM audit_log WHERE action = 'lane-retry-now' AND reason = 'fixed'"))
                .isEqualTo(1);
    }

    @Test
    void retryNowCoversMoreThanOneChunk() {
        String digits = "(SELECT 0 n UNION SELECT 1 UNION SELECT 2 UNION SELECT 3 UNION SELECT 4 UNION SELECT 5)";
        rig.execute(
                "INSERT INTO async_task (id, source, event_id, route, lane, retry_count, next_retry_time, updated_at)"
                        + " SELECT CONCAT(9, a.n, b.n, c.n, d.n), 'a', CONCAT(a.n, b.n, c.n, d.n), 'shop', 71, 1, "
                        + ago(-60) + ", " + ago(1)
                        + " FROM %1$s a, %1$s b, %1$s c, %1$s d".formatted(digits));
        assertThat(store.retryNow("shop", LIN, "many")).isEqualTo(1296);
    }

    @Test
    void afterAnOutageTasksFollowInGrowingBatchesWhileTheReceiverSucceeds() {
        succeeded(600);
        for (int i = 0; i < 35; i++) {
            failed(500, 400);
        }
        OutageFollowUp job = followUp();
        job.run();
        assertThat(due()).isZero();

        succeeded(30);
        job.run();
        job.run();
        assertThat(due()).isEqualTo(10);

        succeeded(20);
        job.run();
        assertThat(due()).isEqualTo(30);

        succeeded(10);
        job.run();
        assertThat(due()).isEqualTo(35);
    }

    @Test
    void aSingleFailureIsAnOutageOnlyIfNothingSucceedsForAMinute() {
        succeeded(200);
        failed(190);
        succeeded(180);
        followUp().run();
        assertThat(due()).isZero();

        failed(170);
        succeeded(10);
        followUp().run();
        assertThat(due()).isEqualTo(1);
    }

    @Test
    void tasksThatFailedTheirEarlyRetryOrWereRateLimitedKeepTheirSchedule() {
        succeeded(300);
        for (int i = 0; i < 3; i++) {
            failed(500, 400, 299);
            set(failed(200), "last_error_sentence = NULL, last_error = 'HTTP 429 (empty)'");
        }
        succeeded(10);
        followUp().run();
        assertThat(due()).isZero();
    }

    @Test
    void waitingMoneyCountsEachMovementOnce() {
        int carrier = failed(5);
        set(carrier, "effect_key = 'a:paid:1', amount_minor = 1000, currency = 'EUR'");
        set(failed(5), "effect_of = " + carrier + ", amount_minor = 1000, currency = 'EUR'");
        set(failed(5), "effect_key = 'a:refunded:1', amount_minor = 300, currency = 'EUR'");
        set(failed(5), "effect_key = 'a:authorised:2', amount_minor = 50, currency = 'EUR'");
        set(failed(5), "effect_key = 'a:paid:3', amount_minor = 700, currency = 'JPY', status = 1");
        set(failed(5), "effect_key = 'a:paid:4', amount_minor = 9, currency = 'JPY', status = 2");

        assertThat(store.waiting("shop").amounts())
                .containsExactly(new BackoffStore.Amount("EUR", 1000, 300), new BackoffStore.Amount("JPY", 700, 0));
    }
}
