package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.operations.RetentionStore.Pass;
import tallygate.gateway.operations.RetentionStore.Step;
import tallygate.gateway.task.TaskIds;

/** A pass reads what it removes, and still finds what earlier passes had to leave. */
@Tag("slow")
@Tag("mysql")
class RetentionCostTest {
    /** A pass that scans any table of this size reads too much. */
    private static final int HISTORY = 1_000;

    private static final int FEW = 12;
    private static final int SUCCESS = 2;
    private static final int FAILED = 3;

    private LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @EnumSource
    void aPassReadsNoRecentRows(Pass pass) {
        add(pass, FEW, 100);
        add(pass, HISTORY, 10);

        assertCheap(pass, FEW);
    }

    /** MariaDB 10.11 runs a DELETE's subquery for every row of the table. */
    @ParameterizedTest
    @EnumSource
    @Tag("full")
    void aPassReadsNoRecentRowsOnDebiansMariaDb(Pass pass) {
        var debian = TestDatabases.debian();
        assumeTrue(debian.isPresent(), "Debian's MariaDB is not installed");
        rig.close();
        rig = new LedgerStoreRig(debian.orElseThrow());

        aPassReadsNoRecentRows(pass);
    }

    @ParameterizedTest
    @EnumSource
    void aRestartedNodeDoesNotReadWhatEarlierPassesRemoved(Pass pass) {
        tasks(1, 300, FAILED);
        sagas(1, 300);
        rig.execute("INSERT INTO saga_rollback_review SELECT id FROM saga_instance");
        add(pass, HISTORY, 200);
        assertThat(nextPass(pass, 90)).isEqualTo(HISTORY);
        add(pass, FEW, 100);
        rig.close();
        rig = new LedgerStoreRig(rig.database());

        assertCheap(pass, FEW);
    }

    @Test
    void filesWithoutRowsAreNotReadAgain() {
        files(HISTORY, 200);
        add(Pass.STATEMENTS, FEW, 100);

        assertCheap(Pass.STATEMENTS, FEW);
    }

    @ParameterizedTest
    @EnumSource
    void aShortenedPeriodAppliesToTheNextPass(Pass pass) {
        add(pass, 2, 100);
        add(pass, 3, 50);
        add(pass, 4, 10);

        assertThat(List.of(nextPass(pass, 90), nextPass(pass, 400), nextPass(pass, 40)))
                .containsExactly(2, 0, 3);
    }

    @Test
    void aTaskThatEndsLateLosesItsPayloadAndAllCopies() {
        tasks(FEW, 300, FAILED);
        tasks(HISTORY, 200, SUCCESS);
        assertThat(nextPass(Pass.PAYLOADS, 90)).isEqualTo(HISTORY);
        endFailedTasks(50);
        assertCheap(Pass.PAYLOADS, 0);
        assertThat(payloadsAndCopies()).containsOnly((long) FEW);

        assertThat(nextPass(Pass.PAYLOADS, 40)).isEqualTo(FEW);

        assertThat(payloadsAndCopies()).containsOnly(0L);
        assertThat(rig.number("SELECT COUNT(*) FROM retention_skip")).isZero();
    }

    @Test
    void aSharedRequestGoesWhenItsFirstTaskEndsLate() {
        long first = tasks(1, 300, FAILED);
        long last = tasks(1, 200, SUCCESS);
        rig.execute("UPDATE batch_request SET last_task_id = " + last + " WHERE first_task_id = " + first);
        nextPass(Pass.PAYLOADS, 90);
        nextPass(Pass.PAYLOADS, 90);
        assertThat(payloadsAndCopies()).containsOnly(1L);

        endFailedTasks(100);
        nextPass(Pass.PAYLOADS, 90);

        assertThat(payloadsAndCopies()).containsOnly(0L);
    }

    @Test
    void aConflictOfAnEmptiedTaskExpiresInItsOwnTime() {
        long task = tasks(1, 200, SUCCESS);
        nextPass(Pass.PAYLOADS, 90);
        rig.execute("""
            INSERT INTO callback_conflict (task_id, source, event_id, endpoint, content_digest, request, first_seen)
            VALUES (%d, '', '', '', 'late', 'buyer', %s)
            """.formatted(task, ago(50)));
        nextPass(Pass.PAYLOADS, 90);
        assertThat(payloadsAndCopies()).containsOnlyOnce(1L);

        nextPass(Pass.PAYLOADS, 40);

        assertThat(payloadsAndCopies()).containsOnly(0L);
    }

    @Test
    void aSagaLosesItsPayloadOnceItsRollbackIsReviewed() {
        sagas(FEW, 300);
        rig.execute("INSERT INTO saga_rollback_review SELECT id FROM saga_instance");
        sagas(HISTORY, 200);
        assertThat(nextPass(Pass.SAGAS, 90)).isEqualTo(HISTORY);
        rig.execute("DELETE FROM saga_rollback_review");

        assertCheap(Pass.SAGAS, FEW);

        assertThat(rig.number("SELECT COUNT(response) FROM saga_log")).isZero();
    }

    @Test
    void twoNodesShareAPass() {
        tasks(10, 200, SUCCESS);
        try (var other = new LedgerStoreRig(rig.database())) {
            assertThat(List.of(rig, other, rig, other))
                    .map(node -> new RetentionStore(node.connections().pool())
                            .step(Pass.PAYLOADS, Duration.ofDays(90), 3, Duration.ZERO))
                    .containsExactly(
                            new Step.Done(3, 3), new Step.Done(3, 3), new Step.Done(3, 3), new Step.Done(1, 1));
        }
    }

    @Test
    void findsATaskThatAnEarlierVersionSkipped() {
        long skipped = tasks(1, 300, FAILED);
        tasks(1, 200, SUCCESS);
        rig.execute("UPDATE retention_mark SET last_id = " + skipped + " WHERE name = 'payloads'");
        assertThat(nextPass(Pass.PAYLOADS, 90)).isOne();

        endFailedTasks(100);

        assertThat(nextPass(Pass.PAYLOADS, 90)).isOne();
    }

    private void assertCheap(Pass pass, int expired) {
        long read =
                RowsRead.by(rig.database(), () -> assertThat(nextPass(pass, 90)).isEqualTo(expired));
        assertThat(read).as("rows read").isLessThan(HISTORY);
    }

    /** Runs the next day's pass, and returns how many rows it emptied or deleted. */
    private int nextPass(Pass pass, int keptDays) {
        rig.execute("UPDATE retention_mark SET next_step_time = UTC_TIMESTAMP(3)");
        int changed = 0;
        while (new RetentionStore(rig.connections().pool()).step(pass, Duration.ofDays(keptDays), 100, Duration.ZERO)
                instanceof Step.Done done) {
            changed += done.changed();
        }
        return changed;
    }

    private List<Long> payloadsAndCopies() {
        return List.of(
                rig.number("SELECT COUNT(payload) FROM async_task"),
                rig.number("SELECT COUNT(response) FROM task_attempt"),
                rig.number("SELECT COUNT(*) FROM callback_conflict WHERE request = 'buyer'"),
                rig.number("SELECT COUNT(*) FROM payment_customer"),
                rig.number("SELECT COUNT(*) FROM batch_request"));
    }

    private void endFailedTasks(int daysAgo) {
        rig.execute("UPDATE async_task SET status = %d, next_retry_time = %s WHERE status = %d"
                .formatted(SUCCESS, ago(daysAgo), FAILED));
    }

    private void add(Pass pass, int count, int daysAgo) {
        switch (pass) {
            case PAYLOADS, ROWS -> tasks(count, daysAgo, SUCCESS);
            case SAGAS -> sagas(count, daysAgo);
            case STATEMENTS -> statementRows(count, daysAgo);
        }
    }

    /** The recent ones, and a few of the old ones, have a row in each dependent table. Returns the first id. */
    private long tasks(int count, int daysAgo, int status) {
        long first = TaskIds.firstOf(Instant.now().minus(Duration.ofDays(daysAgo)));
        insert(count, """
            async_task (id, event_id, payment_facts, status, payload, customer, next_retry_time)
            SELECT %1$d + n, %1$d + n, %1$d + n, %2$d, 'buyer', 'buyer', %3$s
            """.formatted(first, status, ago(daysAgo)));
        for (String rows : List.of(
                "task_attempt (task_id, lease_epoch, outcome, response) SELECT id, 1, 'retry', 'buyer'",
                "callback_conflict (task_id, source, event_id, endpoint, content_digest, request, first_seen)"
                        + " SELECT id, '', '', '', '', 'buyer', next_retry_time",
                "task_probe (task_id, route, cause, due_at) SELECT id, '', 0, created_at",
                "callback_copy (task_id, copies, first_seen, last_seen) SELECT id, 1, created_at, created_at",
                "payment_customer (task_id, digest, hash_key) SELECT id, id, 0",
                "batch_delivery (batch_id, route, task_id) SELECT id, '', id",
                "batch_request (batch_id, first_task_id, last_task_id, request, payload_key) SELECT id, id, id,"
                        + " '', 0")) {
            rig.execute("INSERT INTO " + rows + " FROM async_task WHERE id >= " + first + " LIMIT "
                    + (daysAgo < 90 ? count : FEW));
        }
        return first;
    }

    private void sagas(int count, int daysAgo) {
        insert(count, """
            saga_instance (saga_id, saga_type, version, status, payload, created_at, ended_at)
            SELECT CONCAT('%1$d-', n), 'order', 1, 4, '{}', %2$s, %2$s
            """.formatted(daysAgo, ago(daysAgo)));
        insert(count, """
            saga_log (request_id, saga_id, step_seq, step_name, response)
            SELECT CONCAT('%1$d-', n), CONCAT('%1$d-', n), 1, 'ship', '{}'
            """.formatted(daysAgo));
    }

    private void files(int count, int daysAgo) {
        insert(count, """
            statement_file (source, format, bill_day, file_name, sha256, taken_by)
            SELECT 'shop', 'stripe', DATE(%s), '', n, ''
            """.formatted(ago(daysAgo)));
    }

    private void statementRows(int count, int daysAgo) {
        files(1, daysAgo);
        insert(count, """
            statement_row (file_id, line, source, bill_day, row_key, kind, txn, gross_minor, currency, occurred_at)
            SELECT %1$d, n, 'shop', DATE(%2$s), CONCAT('%1$d-', n), 0, n, 100, 'EUR', %2$s
            """.formatted(rig.number("SELECT MAX(id) FROM statement_file"), ago(daysAgo)));
    }

    private void insert(int count, String rows) {
        rig.execute("INSERT INTO " + rows + " FROM " + RowsRead.NUMBERS + " WHERE n < " + count);
    }

    private static String ago(int days) {
        return "UTC_TIMESTAMP(3) - INTERVAL " + days + " DAY";
    }
}
