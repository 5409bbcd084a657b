package tallygate.gateway.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.admin.Browser.location;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.AdminRig;
import tallygate.gateway.admin.Browser;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.identity.Role;
import tallygate.gateway.task.TaskId;

/** Bulk retries: planning, canary stages, approval and takeover by another node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql")
class BulkRetryTest {
    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final AdminRig rig = new AdminRig("", database);
    private final BulkRetryRunner runner = new BulkRetryRunner(rig.stores().bulk(), 1, _ -> 8);
    private int people;

    @BeforeEach
    void empty() {
        rig.change("DELETE FROM async_task");
        rig.change("DELETE FROM bulk_job");
        rig.change("DELETE FROM bulk_item");
        rig.advanceClock(Duration.ofMinutes(1));
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private String plan(Browser browser) {
        String page = AdminRig.body(browser.get("/tasks?status=failed"));
        String cause = page.replaceFirst("(?s).*/failed/([0-9a-f]{12})/plan.*", "$1");
        return location(browser.post("/failed/" + cause + "/plan", Map.of()));
    }

    private Browser operator() {
        return rig.signIn("op-" + people++, Role.OPERATOR);
    }

    private static Map<String, String> form(String count) {
        return new HashMap<>(Map.of("count", count, "reason", "handler fixed", "pace", "100", "how", "canary"));
    }

    private void fail(int count) {
        for (int i = 0; i < count; i++) {
            rig.failed("evt-" + i, "422 from orders: order " + (1_000_000 + i) + " is unknown");
        }
    }

    private BulkJob job(String place) {
        return rig.stores()
                .bulk()
                .find(Long.parseLong(place.replace("/jobs/", "")))
                .orElseThrow();
    }

    @Test
    void aJobWaitingForItsCanaryDoesNotBlockTheNext() {
        fail(4);
        List<TaskId> tasks = rig.column("SELECT id FROM async_task").stream()
                .map(id -> new TaskId(Long.parseLong(id)))
                .toList();
        var actor = new Actor("operator", "test");
        BulkStore store = rig.stores().bulk();
        store.start(
                store.plan(Sentence.verbatim("first"), tasks.subList(0, 2), actor),
                new BulkJob.Plan("operator", "fixed", 100, true),
                false,
                actor);
        store.start(
                store.plan(Sentence.verbatim("second"), tasks.subList(2, 4), actor),
                new BulkJob.Plan("operator", "fixed", 100, false),
                false,
                actor);

        runner.advance();

        assertThat(pending()).as("the first job's canary and all of the second").isEqualTo(3);
        String page = AdminRig.body(rig.get("/jobs/" + store.list(2).getLast().id()));
        assertThat(page).contains("/tasks/" + tasks.get(0)).doesNotContain("/tasks/" + tasks.get(1), "class=\"past\"");
    }

    @Test
    void aCanaryGoesOneThenTenThenAll() {
        fail(30);
        Browser browser = operator();
        String place = plan(browser);
        assertThat(job(place).progress().total()).isEqualTo(30);
        assertThat(browser.post(place + "/start", form("29")).status())
                .as("not the exact count")
                .isEqualTo(400);
        assertThat(location(browser.post(place + "/start", form("30")))).isEqualTo(place);
        runner.advance();
        runner.advance();
        assertThat(pending()).as("waits for the first").isEqualTo(1);
        succeed();
        runner.advance();
        runner.advance();
        assertThat(pending()).isEqualTo(10);
        succeed();
        runner.advance();
        assertThat(pending()).isEqualTo(19);
        succeed();
        runner.advance();
        assertThat(job(place).state()).isEqualTo(BulkJob.State.DONE);
        assertThat(job(place).progress()).isEqualTo(new BulkJob.Progress(0, 0, 30, 0, 0));
        assertThat(rig.column(
                        "SELECT id FROM audit_log WHERE action = 'task-reopen' AND reason LIKE 'job %handler fixed'"))
                .hasSizeGreaterThanOrEqualTo(30);
    }

    @Test
    void theFirstNewFailureStopsItAndTheRestIsUntouched() {
        fail(30);
        Browser browser = operator();
        String place = plan(browser);
        browser.post(place + "/start", form("30"));
        runner.advance();
        rig.change("UPDATE async_task SET status = 3 WHERE status = 0");
        runner.advance();
        runner.advance();
        assertThat(job(place).state()).isEqualTo(BulkJob.State.STOPPED);
        assertThat(job(place).progress()).isEqualTo(new BulkJob.Progress(29, 0, 0, 1, 0));
    }

    @Test
    void aTaskThatChangedMeanwhileIsSkipped() {
        fail(3);
        Browser browser = operator();
        String place = plan(browser);
        rig.change("UPDATE async_task SET status = 4 LIMIT 1");
        browser.post(place + "/start", form("3"));
        for (int i = 0; i < 6; i++) {
            runner.advance();
            succeed();
        }
        assertThat(job(place).progress()).isEqualTo(new BulkJob.Progress(0, 0, 2, 0, 1));
        assertThat(rig.column("SELECT status FROM async_task WHERE status = 4")).hasSize(1);
    }

    @Test
    void moreThanAHundredTasksNeedApproval() {
        fail(101);
        Browser lin = operator();
        Browser marta = operator();
        String place = plan(lin);
        String approval = location(lin.post(place + "/start", form("101")));
        assertThat(approval).startsWith("/approvals/");
        assertThat(runner.advance()).as("nothing runs before").isEmpty();
        assertThat(lin.post(approval + "/agree", Map.of()).status()).isEqualTo(403);
        marta.post(approval + "/agree", Map.of());
        assertThat(job(place).state()).isEqualTo(BulkJob.State.RUNS);
        assertThat(runner.advance()).isNotEmpty();
    }

    @Test
    @Tag("F-58")
    void anotherNodeContinuesAfterLeaseExpiry() {
        fail(2);
        Browser browser = operator();
        String place = plan(browser);
        browser.post(place + "/start", form("2"));
        runner.advance();
        BulkRetryRunner other = new BulkRetryRunner(rig.stores().bulk(), 2, _ -> 8);
        assertThat(other.advance()).as("the first one holds it").isEmpty();
        rig.change("UPDATE bulk_job SET lease_until = UTC_TIMESTAMP(3) - INTERVAL 1 SECOND");
        succeed();
        assertThat(other.advance()).isNotEmpty();
        succeed();
        other.advance();
        assertThat(job(place).progress().done()).isEqualTo(2);
    }

    private int pending() {
        return rig.column("SELECT id FROM async_task WHERE status = 0").size();
    }

    private void succeed() {
        rig.change("UPDATE async_task SET status = 2 WHERE status = 0");
    }

    @Test
    void withoutAPaceItKeepsTheRoutesConcurrencyUnderWay() {
        fail(30);
        Browser browser = operator();
        String place = plan(browser);
        browser.post(place + "/start", Map.of("count", "30", "reason", "handler fixed", "pace", "", "how", "all"));

        runner.advance();
        runner.advance();
        assertThat(pending()).isEqualTo(8);

        rig.change("UPDATE async_task SET retry_count = 1 WHERE status = 0 ORDER BY id LIMIT 3");
        runner.advance();
        assertThat(pending()).as("three wait for a retry").isEqualTo(11);
        assertThat(AdminRig.body(rig.get(place))).contains("As fast as the route allows");
    }

    @Test
    void aStepOfALargeJobReadsNeitherWhatIsDoneNorWhatWaits() throws SQLException {
        var actor = new Actor("operator", "test");
        BulkStore store = rig.stores().bulk();
        long job = store.plan(
                Sentence.verbatim("large"),
                LongStream.rangeClosed(1, 20_000).mapToObj(TaskId::new).toList(),
                actor);
        store.start(job, new BulkJob.Plan("operator", "fixed", 40, false), false, actor);
        rig.change("UPDATE bulk_item SET state = 2 WHERE seq <= 10000");
        long before = rowsScanned();

        runner.advance();

        assertThat(rowsScanned() - before).isLessThan(2_000);
        assertThat(store.find(job).orElseThrow().progress()).isEqualTo(new BulkJob.Progress(9_960, 0, 10_000, 0, 40));
    }

    private long rowsScanned() throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var row = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Handler_read_next'")) {
            row.next();
            return row.getLong(2);
        }
    }
}
