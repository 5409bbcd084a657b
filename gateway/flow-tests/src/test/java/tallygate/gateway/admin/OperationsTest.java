package tallygate.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.admin.AdminRig.body;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.FailedCall;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.identity.Role;
import tallygate.gateway.node.LaneReading;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.operations.BulkRetryRunner;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.OperatorAction.ErasePayload;
import tallygate.gateway.operations.OperatorAction.ReencryptPayloads;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.work.TaskTransition;

/** Replay, search, stored responses and the overview's diagnosis. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("running-clock")
class OperationsTest {
    private static final Actor LIN = new Actor("lin", "test");
    private static final String REASON = "{\"reason\":\"test\"}";

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final AdminRig rig = new AdminRig("", database);

    @BeforeEach
    void empty() {
        for (String table : List.of("async_task", "task_attempt", "bulk_job", "node")) {
            rig.change("DELETE FROM " + table);
        }
        rig.advanceClock(Duration.ofMinutes(1));
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private TaskId task(String event, String assignments) {
        TaskId id = rig.task(event);
        update(id, assignments);
        return id;
    }

    private void update(TaskId id, String assignments) {
        rig.change("UPDATE async_task SET " + assignments + " WHERE id = " + id);
    }

    private static JsonNode json(HttpReply reply) throws IOException {
        assertThat(reply.status()).as(body(reply)).isLessThan(300);
        return new ObjectMapper().readTree(reply.body());
    }

    private List<String> events(String query) throws IOException {
        List<String> events = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = json(rig.get("/api/v1/" + query + "&after=" + after));
            events.addAll(page.findValuesAsText("eventId"));
            after = page.path("next").asText();
        } while (!after.isEmpty());
        return events;
    }

    @Test
    void replaySendsOnlyWhatWasPreviewedAndApproved() throws IOException {
        String delivered = "status = 2, lease_epoch = 1";
        TaskId carrier = task("delivered", delivered);
        task("failed", "status = 3");
        TaskId changed = task("changed", delivered);
        task("expired", delivered + ", payload = NULL");
        task("duplicate", "status = 2, effect_of = " + carrier);
        task("cancelled", "status = 4");
        task("other-type", delivered + ", event_type = 'refund'");
        task("other-route", delivered + ", route = 'sms'");

        JsonNode preview = json(rig.get("/api/v1/replay?from=2020-01-02&route=orders&eventType=payment.*"));
        assertThat(preview.findValuesAsText("eventId")).containsExactly("delivered", "failed", "changed");
        assertThat(preview.toString()).contains("\"expired\":1", "\"excluded\":2");
        assertThat(body(rig.get("/api/v1/replay?from=2020-01-02&to=2020-01-03")))
                .contains("\"total\":0");
        assertThat(rig.stores().bulk().list(1)).isEmpty();

        JsonNode job = json(rig.api(
                "POST",
                "/api/v1/replay",
                "{\"from\":\"2020-01-02\",\"route\":\"orders\",\"eventType\":\"payment.*\"}"));
        JsonNode started = json(rig.api(
                "POST",
                "/api/v1/jobs/" + job.path("id") + "/start",
                "{\"count\":3,\"reason\":\"r\",\"canary\":false}"));
        var runner = new BulkRetryRunner(rig.stores().bulk(), 1, _ -> 8);
        assertThat(runner.advance()).isEmpty();
        update(changed, "lease_epoch = 2");
        rig.stores().approvals().decide(started.path("approval").asLong(), true, LIN, "");
        runner.advance();
        assertThat(events("tasks?status=pending")).containsExactly("failed", "delivered");
    }

    @Test
    void theConsoleHasATabForEachState() {
        task("on-hold", "biz_id = 'order-held', wait_reason = " + WaitReason.HELD.code());
        task("ended", "biz_id = 'order-cancelled', status = 4, end_reason = 2, end_epoch = lease_epoch");
        Browser operator = rig.signIn("tabs", Role.OPERATOR);
        for (TaskState state : TaskState.values()) {
            String word = TaskView.statusCode(state.word());
            String page = body(operator.get("/tasks?status=" + word));
            assertThat(page)
                    .containsIgnoringCase(
                            "href=\"/tasks?status=%s\" aria-current=\"page\">%s<".formatted(word, state.word()));
            assertThat(page.contains("order-held") && page.contains(">Held</span>") && page.contains("/tasks/release"))
                    .as(word)
                    .isEqualTo(state.status() == TaskStatus.PENDING);
            assertThat(page.contains("order-cancelled") && page.contains(">Cancelled</span>"))
                    .as(word)
                    .isEqualTo(state == TaskState.CANCELLED || state == TaskState.RESOLVED);
        }
    }

    @Test
    void searchPagesThroughAnOrderPrefixAndFiltersByEventType() throws IOException {
        task("c", "biz_id = 'A_订单', event_type = 'refund.created'");
        task("a", "biz_id = 'A_1'");
        task("b", "biz_id = 'A_1'");
        task("x", "biz_id = 'AB1'");
        assertThat(events("search?orderPrefix=A_&limit=1")).containsExactly("a", "b", "c");
        assertThat(events("search?orderPrefix=A_&eventType=refund.*&status=pending"))
                .containsExactly("c");
        assertThat(events("search?eventType=refund.created")).containsExactly("c");
        assertThat(events("search?eventType=refund%25")).isEmpty();
    }

    @Test
    void ignoredTasksAreNeitherCompensatedNorUnexplained() throws IOException {
        task("ignored", "status = 4, payment_flags = 3");
        json(rig.api("POST", "/api/v1/tasks/" + rig.task("compensated") + "/settle", REASON));
        for (String status : List.of("ignored", "compensated")) {
            assertThat(events("search?status=" + status)).containsExactly(status);
            assertThat(events("tasks?status=" + status)).containsExactly(status);
        }
        assertThat(body(rig.get("/api/v1/tally"))).contains("\"total\":2", "\"compensated\":1", "\"ignored\":1");
        assertThat(rig.stores().auditChain().unexplained(10)).isEmpty();
    }

    @Test
    void retryNowSkipsABackoffButNotAHold() throws IOException {
        String later = "attempts = 1, next_retry_time = UTC_TIMESTAMP(3) + INTERVAL 1 HOUR";
        TaskId waiting = task("backoff", later);
        json(rig.api("POST", "/api/v1/tasks/" + waiting + "/retry", REASON));
        assertThat(rig.api("POST", "/api/v1/tasks/" + task("held", later + ", wait_reason = 5") + "/retry", REASON)
                        .status())
                .isEqualTo(409);
        assertThat(rig.column("SELECT id FROM async_task WHERE next_retry_time <= UTC_TIMESTAMP(3)"))
                .containsExactly(waiting.toString());
    }

    @Test
    void overviewAndTaskPageNameWhatHoldsARouteBack() {
        Browser viewer = rig.signIn("vera", Role.VIEWER);
        assertThat(body(viewer.get("/")))
                .contains("accounts have a reconciled day since", "No webhooks yet", "No deliveries are waiting")
                .doesNotContain("<li class=\"good\"");
        rig.counted("tallygate.verify.failures", 12, "reason", "signature-mismatch");
        assertThat(body(viewer.get("/alerts")))
                .as("requests that report no payment")
                .doesNotContain("<b class=\"hot\">");

        TaskId task = task("queued", "next_retry_time = UTC_TIMESTAMP(3) - INTERVAL 20 SECOND");
        NodeStore nodes = rig.stores().nodes();
        var node = nodes.join(new NodeStore.Registration("node", "1", "digest"), Duration.ofMinutes(5));
        Map.of(
                        "The receiver of route orders is failing",
                        new LaneReading("orders", 0, 0, 0, true),
                        "Route orders is at its concurrency limit",
                        new LaneReading("orders", 64, 9, 64, false))
                .forEach((cause, reading) -> {
                    nodes.heartbeat(
                            node,
                            new NodeStore.Heartbeat("digest", 0, Duration.ZERO, List.of(reading)),
                            Duration.ofMinutes(5));
                    assertThat(body(viewer.get("/"))).contains(cause);
                    assertThat(body(viewer.get("/tasks/" + task))).contains(cause);
                });
        rig.stores().lanes().pause("orders", LIN, "maintenance");
        assertThat(body(viewer.get("/"))).contains("Route orders is paused", "maintenance");
        rig.stores().lanes().resume("orders", LIN, "finished");
    }

    @Test
    void responsesAreEncryptedErasedAndExpiredWithThePayload() {
        try (var encrypted = Database.open(
                database.settings(),
                new WrappingKeys(Map.of("k1", WrappingKeys.key(new byte[32]))),
                System::nanoTime)) {
            assertThat(encrypted.vault().prepare()).isEmpty();
            TaskId erased = fail(rig.stores(), "erased");
            TaskId expired = fail(encrypted, "expired");
            TaskId kept = fail(encrypted, "kept");
            String readable = "SELECT response FROM task_attempt WHERE LOCATE('canary', response) > 0";
            assertThat(rig.column(readable)).singleElement().asString().doesNotContain("987", "41111");

            encrypted.approvals(false).request(new ReencryptPayloads(), LIN, "rotation");
            encrypted.vault().step(100);
            assertThat(rig.column(readable)).isEmpty();
            assertThat(encrypted.operations().readResponses(erased, LIN).values())
                    .singleElement()
                    .matches(call -> call.status() == 400 && call.body().contains("canary"));

            update(erased, "status = 4");
            encrypted.approvals(false).request(new ErasePayload(erased), LIN, "customer request");
            assertThat(encrypted.operations().readResponses(erased, LIN)).isEmpty();

            update(expired, "status = 2, next_retry_time = UTC_TIMESTAMP(3) - INTERVAL 1 SECOND");
            encrypted.retention().step(RetentionStore.Pass.PAYLOADS, Duration.ZERO, 100, Duration.ZERO);
            assertThat(rig.column("SELECT task_id FROM task_attempt WHERE response IS NOT NULL"))
                    .containsExactly(kept.toString());
        }
    }

    private TaskId fail(Database stores, String event) {
        TaskId id = task(event, "status = 1, lease_epoch = 1");
        var call = new FailedCall("http://shop.example/pay", 400, 12, "canary&cvv=987&card=41111111111111", true);
        assertThat(stores.work()
                        .apply(List.of(new TaskTransition.Fail(
                                        new Lease(id, 1), LastOutcome.REFUSED, Sentence.verbatim("HTTP 400"))
                                .withCall(call))))
                .isEmpty();
        return id;
    }

    @Test
    void oneUserSettlesASagaWhenApprovalsAreOff() {
        rig.change(
                "INSERT INTO saga_instance (saga_id, saga_type, version, biz_id, status, current_step, payload) VALUES"
                        + " ('sg1', 'order', 1, 'A', 5, 1, '{}')");
        rig.stores().approvals(false).request(new OperatorAction.SettleSaga("sg1"), LIN, "refunded");
        assertThat(rig.column("SELECT status FROM saga_instance WHERE saga_id = 'sg1'"))
                .containsExactly("4");
        assertThat(rig.column("SELECT actor FROM audit_log WHERE action = 'saga-settle'"))
                .containsExactly("lin");
    }
}
