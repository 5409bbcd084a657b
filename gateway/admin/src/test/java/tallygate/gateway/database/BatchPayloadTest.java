package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.gateway.admin.store.ContentColumns;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.ledger.store.LedgerHooks;
import tallygate.gateway.operations.ApprovalStore.Outcome;
import tallygate.gateway.operations.OperatorAction.ErasePayload;
import tallygate.gateway.operations.OperatorAction.ReencryptPayloads;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentFlag;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.store.MySqlAdminStore;

/** Erasure and re-encryption of tasks that came in one request. */
@Tag("slow")
@Tag("mysql")
class BatchPayloadTest {
    private static final TestDatabases.TestDatabase DATABASE = TestDatabases.embedded();
    private static final List<String> EVENTS = List.of("buyer-one", "buyer-two", "buyer-three");
    private static final String BODY = String.join(",", EVENTS);
    private static final Actor REQUESTER = new Actor("requester", "127.0.0.1");
    private static final Actor APPROVER = new Actor("approver", "127.0.0.1");

    private final TaskIds ids = new TaskIds(1, 0, Clock.systemUTC());

    /** Whether the request is stored once, and whether each task's content is its own event or the whole body. */
    enum Layout {
        COPIED_EVENTS(false, true),
        COPIED_BODY(false, false),
        SHARED_EVENTS(true, true),
        SHARED_BODY(true, false);

        final boolean isShared;
        final boolean hasOwnEvents;

        Layout(boolean isShared, boolean hasOwnEvents) {
            this.isShared = isShared;
            this.hasOwnEvents = hasOwnEvents;
        }

        String content(int event) {
            return hasOwnEvents ? EVENTS.get(event) : BODY;
        }
    }

    static Stream<Arguments> layouts() {
        return Stream.of(Layout.values())
                .flatMap(layout -> Stream.of(Arguments.of(layout, false), Arguments.of(layout, true)));
    }

    @BeforeEach
    void emptyTables() throws SQLException {
        RootSql.execute(DATABASE, "DELETE FROM async_task", "DELETE FROM batch_request", "DELETE FROM payload_key");
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void erasureRemovesTheEventFromEveryTaskOfItsBatch(Layout layout, boolean isEncrypted) throws SQLException {
        try (Connections connections = isEncrypted ? open("old") : open()) {
            List<TaskId> tasks = deliver(connections, layout, "a");
            List<TaskId> otherBatch = deliver(connections, layout, "b");
            RootSql.execute(DATABASE, "UPDATE async_task SET status = 2");

            long approval = TestApprovals.required(connections)
                    .request(new ErasePayload(tasks.getFirst()), REQUESTER, "customer request");
            assertThat(RootSql.query(DATABASE, "SELECT effect FROM approval WHERE id = " + approval))
                    .singleElement()
                    .asString()
                    .contains("same request (2)");
            assertThat(approve(connections, approval)).isEqualTo(Outcome.DONE);
            assertThat(deliver(connections, layout, "a")).as("a redelivery").isEqualTo(tasks);

            assertThat(new MySqlAdminStore(connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                            .content(tasks.getFirst()))
                    .isEmpty();
            for (int i = 1; i < tasks.size(); i++) {
                if (layout.hasOwnEvents) {
                    assertPayload(connections, tasks.get(i), EVENTS.get(i), EVENTS.get(i));
                } else {
                    assertThat(new MySqlAdminStore(
                                            connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                                    .content(tasks.get(i)))
                            .isEmpty();
                }
            }
            assertThat(RootSql.query(DATABASE, "SELECT 1 FROM batch_request")).hasSize(layout.isShared ? 1 : 0);
            assertIntact(connections, layout, otherBatch);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"COPIED_EVENTS", "SHARED_EVENTS"})
    void secondErasureKeepsTheRemainingEvent(Layout layout) throws SQLException {
        try (Connections connections = open("old")) {
            List<TaskId> tasks = deliver(connections, layout, "a");
            RootSql.execute(DATABASE, "UPDATE async_task SET status = 2");

            TestApprovals.off(connections).request(new ErasePayload(tasks.get(0)), REQUESTER, "customer request");
            TestApprovals.off(connections).request(new ErasePayload(tasks.get(1)), REQUESTER, "customer request");

            assertThat(new MySqlAdminStore(connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                            .content(tasks.get(1)))
                    .isEmpty();
            assertPayload(connections, tasks.get(2), EVENTS.get(2), EVENTS.get(2));
        }
    }

    @ParameterizedTest
    @EnumSource
    void unfinishedTaskPreventsErasureOfItsBatch(Layout layout) throws SQLException {
        try (Connections connections = open()) {
            List<TaskId> tasks = deliver(connections, layout, "a");
            RootSql.execute(DATABASE, "UPDATE async_task SET status = 2");
            long earlier = TestApprovals.required(connections)
                    .request(new ErasePayload(tasks.getFirst()), REQUESTER, "customer request");
            RootSql.execute(DATABASE, "UPDATE async_task SET status = 0 WHERE id = " + tasks.getLast());

            assertThat(approve(connections, earlier)).isNotEqualTo(Outcome.DONE);
            assertThatThrownBy(() -> TestApprovals.required(connections)
                            .request(new ErasePayload(tasks.getFirst()), REQUESTER, "again"))
                    .hasMessageContaining("unfinished task " + tasks.getLast());
            assertIntact(connections, layout, tasks);
        }
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void reencryptionKeepsTheBatchReadableAndRetiresTheOldKey(Layout layout, boolean wasEncrypted) throws SQLException {
        List<TaskId> tasks;
        try (Connections connections = wasEncrypted ? open("old") : open()) {
            tasks = deliver(connections, layout, "a");
        }
        try (Connections connections = open("new", "old")) {
            TestApprovals.off(connections).request(new ReencryptPayloads(), REQUESTER, "rotation");
            while (ContentColumns.vault(connections.pool(), connections.cipher())
                    .step(2)) {
                assertIntact(connections, layout, tasks);
            }
        }

        assertThat(RootSql.query(
                        DATABASE, "SELECT payload_key FROM async_task UNION SELECT payload_key FROM batch_request"))
                .isEqualTo(RootSql.query(DATABASE, "SELECT id FROM payload_key WHERE wrapped_by = 'new'"));
        try (Connections connections = open("new")) {
            assertIntact(connections, layout, tasks);
        }
    }

    private static Connections open(String... keyNames) {
        Map<String, SecretKey> keys = new LinkedHashMap<>();
        for (String name : keyNames) {
            keys.put(name, WrappingKeys.key(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 32)));
        }
        Connections connections = new Connections(DATABASE.settings(), new WrappingKeys(keys), System::nanoTime);
        assertThat(ContentColumns.vault(connections.pool(), connections.cipher())
                        .prepare())
                .isEmpty();
        return connections;
    }

    private List<TaskId> deliver(Connections connections, Layout layout, String batch) {
        int flags = PaymentFlag.SHARED_REQUEST.when(layout.isShared)
                | PaymentFlag.SHARED_CONTENT.when(layout == Layout.SHARED_BODY);
        var payment = new PaymentInfo(flags, List.of(), "", 0, batch.repeat(64), List.of(), PaymentInfo.Ledger.NONE);
        List<NewTask> tasks = new ArrayList<>();
        for (int i = 0; i < EVENTS.size(); i++) {
            NewTask task = Samples.due(ids.next(), batch + i).withContent(BODY).task();
            tasks.add(new NewTask(
                    task.id(),
                    task.source(),
                    task.endpoint(),
                    task.provider(),
                    task.route(),
                    task.event().withContent(layout.content(i).getBytes(StandardCharsets.UTF_8)),
                    "",
                    task.request(),
                    task.start(),
                    payment));
        }
        return connections.shopIntake(ids::next).insert(tasks, 0, Duration.ofSeconds(30)).stream()
                .map(Insertion::task)
                .toList();
    }

    private static Outcome approve(Connections connections, long approval) {
        return TestApprovals.required(connections).decide(approval, true, APPROVER, "");
    }

    private static void assertIntact(Connections connections, Layout layout, List<TaskId> tasks) {
        for (int i = 0; i < tasks.size(); i++) {
            assertPayload(connections, tasks.get(i), BODY, layout.content(i));
        }
    }

    private static void assertPayload(Connections connections, TaskId task, String body, String content) {
        TaskContent stored = new MySqlAdminStore(
                        connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                .content(task)
                .orElseThrow();
        assertThat(stored.request().body()).asString(StandardCharsets.UTF_8).isEqualTo(body);
        assertThat(stored.content()).asString(StandardCharsets.UTF_8).isEqualTo(content);
    }
}
