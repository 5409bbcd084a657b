package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.reconcile.store.UnwantedEvents;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.TaskHealthStore;
import tallygate.gateway.worker.monitor.TaskAlerts;

class TaskAlertsTest {
    private static final LedgerStoreRig RIG = new LedgerStoreRig(TestDatabases.embedded());

    private final AlertManager alertManager =
            new AlertManager(new LoggedAlerts(), InstantSource.system(), System::nanoTime, new SimpleMeterRegistry());
    private final TaskAlerts taskAlerts = new TaskAlerts(
            new TaskHealthStore(
                    RIG.connections().pool(),
                    RIG.connections().refusals(),
                    UnwantedEvents::new,
                    new MySqlDiscrepancyStore(RIG.connections().pool())::isResolved),
            RIG.admin(),
            alertManager,
            "node-a",
            _ -> Optional.empty());

    @BeforeEach
    void empty() {
        RIG.empty();
        RIG.execute("REPLACE INTO lane (lane, route) VALUES (1, 'orders')");
    }

    @AfterAll
    static void close() {
        RIG.close();
    }

    private static void insert(int id, TaskStatus status, int attempts, int secondsAgo) {
        RIG.execute(
                """
                INSERT INTO async_task (id, route, lane, event_id, biz_id, status, attempts, last_outcome, created_at, updated_at, next_retry_time)
                VALUES (%1$d, 'orders', 1, 'evt-%1$d', 'order-%1$d', %2$d, %3$d, LEAST(%3$d, 1), %4$s, %4$s, %4$s)
                """.formatted(id, status.code(), attempts, "UTC_TIMESTAMP(3) - INTERVAL " + secondsAgo + " SECOND"));
    }

    private static void set(int id, TaskStatus status) {
        RIG.execute("UPDATE async_task SET status = " + status.code() + " WHERE id = " + id);
    }

    private List<String> alerts() {
        taskAlerts.update();
        return alertManager.open().stream()
                .map(alert -> alert.kind() + " " + alert.facts().get("biz_id"))
                .toList();
    }

    @Test
    void taskFailedLastsUntilEveryFailedTaskIsSettled() {
        insert(1, TaskStatus.FAILED, 1, 90_000);
        insert(2, TaskStatus.FAILED, 1, 3_600);
        assertThat(alerts()).containsExactly("task-failed order-2");

        set(2, TaskStatus.COMPENSATED);
        assertThat(alerts()).containsExactly("task-failed order-1");

        set(1, TaskStatus.SUCCESS);
        assertThat(alerts()).isEmpty();
    }

    @Test
    void oneRetriedTaskMarksAQuietRouteAsFailingUntilADeliverySucceeds() {
        insert(1, TaskStatus.SUCCESS, 1, 600);
        insert(2, TaskStatus.PENDING, 3, 70);
        insert(3, TaskStatus.SUCCESS, 0, 0);
        assertThat(alerts())
                .as("until an attempt fails that a deploy does not explain")
                .isEmpty();

        RIG.execute("UPDATE async_task SET updated_at = updated_at + INTERVAL 1 MINUTE WHERE id = 2");
        assertThat(alerts()).containsExactly("route-failing order-2");

        set(2, TaskStatus.FAILED);
        assertThat(alerts()).containsExactly("route-failing order-2", "task-failed order-2");

        insert(4, TaskStatus.SUCCESS, 1, 0);
        assertThat(alerts()).containsExactly("task-failed order-2");
    }

    @Test
    void recentFailuresUnattemptedTasksAndMixedResultsAreNoOutage() {
        insert(1, TaskStatus.PENDING, 1, 0);
        insert(2, TaskStatus.PENDING, 0, 600);
        assertThat(alerts()).isEmpty();

        insert(3, TaskStatus.PENDING, 3, 600);
        insert(4, TaskStatus.SUCCESS, 1, 300);
        assertThat(alerts()).isEmpty();
    }

    @Test
    void aFailedPaymentIsFoundBehindThousandsOfUnwantedEvents() {
        insert(1, TaskStatus.FAILED, 1, 90_000);
        insert(2, TaskStatus.SUCCESS, 1, 600);
        RIG.execute("""
            INSERT INTO async_task (id, route, lane, event_id, event_type, status, payment_flags, next_retry_time)
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 75)
            SELECT a.i * 100 + b.i, 'orders', 1, a.i * 100 + b.i, 'unwanted', 3, 1, UTC_TIMESTAMP(3) - INTERVAL a.i MINUTE FROM n a, n b
            """);
        RIG.execute("""
            INSERT INTO task_attempt (task_id, lease_epoch, outcome, refusal_status, ended_at)
            SELECT id, 1, 'failed', 400, next_retry_time FROM async_task WHERE status = 3
            """);
        RIG.execute(
                "UPDATE async_task SET event_type = 'unwanted', payment_flags = 1, effect_key = 'shop:paid:1' WHERE id"
                        + " = 1");
        assertThat(alerts()).containsExactly("task-failed order-1");
        assertThat(alerts()).as("remembered").containsExactly("task-failed order-1");

        set(1, TaskStatus.COMPENSATED);
        assertThat(alerts()).isEmpty();
    }

    @Test
    void aConflictAlertsUntilItIsResolved() {
        insert(1, TaskStatus.SUCCESS, 1, 0);
        RIG.execute(
                "INSERT INTO callback_conflict (task_id, source, event_id, endpoint, content_digest, request) VALUES"
                        + " (1, 'shop', 'evt-1', 'shop', 'x', '')");
        assertThat(alerts()).containsExactly("event-conflict order-1");

        RIG.execute("UPDATE callback_conflict SET resolved_at = UTC_TIMESTAMP(3)");
        assertThat(alerts()).isEmpty();
    }

    @Test
    void alertsAboutOneTaskEndWithTheirCause() {
        insert(1, TaskStatus.FAILED, 1, 0);
        RIG.discrepancies()
                .open(DiscrepancyFinding.ofTask(
                        "effect-missing",
                        RIG.admin().find(new TaskId(1)).orElseThrow(),
                        "probe",
                        Sentence.verbatim("missing")));
        for (String kind : List.of("order-blocked", "early-overdue", "effect-missing")) {
            alertManager.raise(new Alert(kind, "1", Alert.Severity.WARNING, "Raised by the worker.", Map.of()));
        }
        assertThat(alerts()).hasSize(4);

        set(1, TaskStatus.SUCCESS);
        assertThat(alerts()).containsExactly("effect-missing order-1");

        RIG.execute("UPDATE discrepancy SET status = 2");
        assertThat(alerts()).isEmpty();
    }
}
