package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.admin.store.ContentColumns;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.ledger.store.LedgerHooks;
import tallygate.gateway.operations.ApprovalStore.Outcome;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.OperatorAction.ReencryptPayloads;
import tallygate.gateway.operations.OperatorAction.RewrapKeys;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.MySqlRejectedStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.work.WorkStore;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Encryption at rest: no plaintext in the tables, transparent reads and tamper detection. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("mysql")
class EncryptedPayloadTest {
    private static final String CANARY = "{\"buyer\":\"canary-buyer-4711\"}";
    private static final Actor LIN = new Actor("lin", "127.0.0.1");
    private static final Actor MARTA = new Actor("marta", "127.0.0.1");
    private static final SecretKey OLD = WrappingKeys.key(filled(1));
    private static final SecretKey NEW = WrappingKeys.key(filled(2));

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final TaskIds ids = new TaskIds(1, 0, Clock.systemUTC());

    private static byte[] filled(int value) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    private Connections connections(Map<String, SecretKey> keys) {
        Connections connections = new Connections(database.settings(), new WrappingKeys(keys), System::nanoTime);
        assertThat(ContentColumns.vault(connections.pool(), connections.cipher())
                        .prepare())
                .isEmpty();
        return connections;
    }

    private static Map<String, SecretKey> oldAlone() {
        return Map.of("k-old", OLD);
    }

    private static Map<String, SecretKey> newFirst() {
        Map<String, SecretKey> keys = new LinkedHashMap<>();
        keys.put("k-new", NEW);
        keys.put("k-old", OLD);
        return keys;
    }

    @BeforeEach
    void empty() {
        for (String table :
                List.of("async_task", "payload_key", "rejected_callback", "callback_conflict", "audit_log")) {
            execute("DELETE FROM " + table);
        }
        execute("DELETE FROM retention_mark WHERE name = 'reencrypt'");
    }

    @AfterAll
    void close() {
        empty();
    }

    private void execute(String sql) {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private String cell(String sql) {
        try (Connection connection = database.connectAsRoot();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return new String(row.getBytes(1), StandardCharsets.ISO_8859_1);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private TaskId store(Connections connections, String eventId) {
        TaskId id = ids.next();
        connections
                .shopIntake(ids::next)
                .insert(List.of(Samples.due(id, eventId).withContent(CANARY).task()), 0, Duration.ofSeconds(30));
        return id;
    }

    private static List<LeasedTask> claim(Connections connections) {
        return LedgerStoreRig.work(connections)
                .claim(WorkStore.Scan.DUE, Set.of("orders"), 10, 7, Duration.ofSeconds(30), true);
    }

    private static String content(Connections connections, TaskId task) {
        byte[] content = new MySqlAdminStore(
                        connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                .content(task)
                .orElseThrow()
                .content();
        return new String(content, StandardCharsets.UTF_8);
    }

    @Test
    void encryptsAllPayloadColumnsAndReadsThemBack() {
        try (Connections connections = connections(oldAlone())) {
            TaskId task = store(connections, "evt-1");
            store(connections, "evt-1-other");
            connections
                    .shopIntake(ids::next)
                    .insert(
                            List.of(Samples.due(ids.next(), "evt-1")
                                    .withContent(CANARY.replace("4711", "4712"))
                                    .task()),
                            0,
                            Duration.ofSeconds(30));
            RawRequest refused =
                    Samples.due(task, "evt-9").withContent(CANARY).task().request();
            new MySqlRejectedStore(connections.pool(), connections.cipher())
                    .record(
                            List.of(new Rejection(
                                    "shop-stripe",
                                    "stripe",
                                    Reason.SIGNATURE_MISMATCH,
                                    "no key fits",
                                    Instant.parse("2026-01-01T00:00:00Z"),
                                    Duration.ofDays(3),
                                    refused)),
                            new RejectedStore.Quotas(10, 10));
            for (String cell : List.of(
                    "SELECT CONCAT_WS('|', payload, content, request_target, request_headers) FROM async_task LIMIT 1",
                    "SELECT CONCAT_WS('|', request, content) FROM callback_conflict",
                    "SELECT request FROM rejected_callback")) {
                assertThat(cell(cell)).as(cell).isNotEmpty().doesNotContain("canary", "Stripe-Signature");
            }
            assertThat(content(connections, task)).isEqualTo(CANARY);
            assertThat(new MySqlRejectedStore(connections.pool(), connections.cipher())
                            .list("", Long.MAX_VALUE, 5)
                            .getFirst()
                            .isIntact())
                    .isTrue();
            long conflict = Long.parseLong(cell("SELECT id FROM callback_conflict"));
            assertThat(new OperationsStore(connections.pool(), connections.cipher())
                            .readConflict(conflict, LIN)
                            .orElseThrow()
                            .content())
                    .asString(StandardCharsets.UTF_8)
                    .contains("canary-buyer-4712");
            LeasedTask leased = claim(connections).getFirst();
            assertThat(leased.content()).asString(StandardCharsets.UTF_8).isEqualTo(CANARY);
            assertThat(leased.request())
                    .usingRecursiveComparison()
                    .isEqualTo(Samples.due(task, "evt-1")
                            .withContent(CANARY)
                            .task()
                            .request());
        }
    }

    @Test
    void parksTaskWithSwappedCiphertext() {
        try (Connections connections = connections(oldAlone())) {
            TaskId mine = store(connections, "evt-1");
            TaskId other = store(connections, "evt-2");
            execute("UPDATE async_task a JOIN async_task b ON b.id = " + other.value()
                    + " SET a.payload = b.payload WHERE a.id = " + mine.value());
            assertThatThrownBy(() -> new MySqlAdminStore(
                                    connections.pool(), connections.cipher(), LedgerHooks::releaseNeedsApproval)
                            .content(mine))
                    .isInstanceOfSatisfying(
                            StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.REFUSED))
                    .hasMessageContaining("belongs to another row");
            assertThat(claim(connections)).extracting(task -> task.lease().id()).containsExactly(other);
            assertThat(cell("SELECT CONCAT(status, ' ', retry_count, ' ', attempts, ' ', last_error) FROM async_task"
                            + " WHERE id = " + mine.value()))
                    .startsWith("0 0 0 payload encrypted with key 1 cannot be decrypted")
                    .endsWith("parked for 60 s");
            assertThat(ContentColumns.vault(connections.pool(), connections.cipher())
                            .unreadable())
                    .isPositive();
        }
    }

    @Test
    @Tag("T-33")
    void doesNotRunTaskWithTamperedAmountOrOrder() {
        try (Connections connections = connections(oldAlone())) {
            for (String change :
                    List.of("amount_minor = 1", "amount_minor = NULL", "currency = 'USD'", "biz_id = 'x'")) {
                execute("DELETE FROM async_task");
                store(connections, "evt-1");
                execute("UPDATE async_task SET " + change);
                assertThat(claim(connections)).as(change).isEmpty();
            }
            execute("DELETE FROM async_task");
            store(connections, "evt-1");
            assertThat(claim(connections)).hasSize(1);
        }
    }

    @Test
    @Tag("T-36")
    void parksTasksUntilMissingKeyIsRestored() {
        TaskId task;
        try (Connections connections = connections(oldAlone())) {
            task = store(connections, "evt-1");
        }
        try (Connections connections = connections(Map.of("k-new", NEW))) {
            assertThat(claim(connections)).isEmpty();
            assertThat(cell("SELECT CONCAT(status, ' ', retry_count, ' ', last_error) FROM async_task"))
                    .startsWith("0 0 ")
                    .contains("its wrapping key \"k-old\" is not among privacy.keys");
            assertThat(ContentColumns.vault(connections.pool(), connections.cipher())
                            .status()
                            .lost())
                    .containsExactly("k-old");
        }
        execute("UPDATE async_task SET next_retry_time = '2020-01-01'");
        try (Connections connections = connections(newFirst())) {
            assertThat(claim(connections)).extracting(one -> one.lease().id()).containsExactly(task);
        }
    }

    @Test
    @Tag("T-36")
    void wrongOrMissingKeyPreventsStartup() {
        try (Connections connections = connections(oldAlone())) {
            store(connections, "evt-1");
        }
        try (Connections wrong =
                        new Connections(database.settings(), new WrappingKeys(Map.of("k-old", NEW)), System::nanoTime);
                Connections none = database.open()) {
            assertThat(ContentColumns.vault(wrong.pool(), wrong.cipher()).prepare())
                    .get()
                    .asString()
                    .contains("cannot be unwrapped with privacy.keys \"k-old\"");
            assertThat(ContentColumns.vault(none.pool(), none.cipher()).prepare())
                    .get()
                    .asString()
                    .contains("privacy.keys is empty");
            assertThatThrownBy(() -> store(wrong, "evt-2")).isInstanceOf(StoreException.class);
        }
    }

    @Test
    void rewrappingRetiresTheOldKey() {
        TaskId task;
        try (Connections connections = connections(oldAlone())) {
            task = store(connections, "evt-1");
        }
        try (Connections connections = connections(newFirst())) {
            long asked = TestApprovals.required(connections).request(new RewrapKeys(), LIN, "rotation");
            assertThat(TestApprovals.required(connections).decide(asked, true, LIN, ""))
                    .isEqualTo(Outcome.SAME_PERSON);
            assertThat(cell("SELECT wrapped_by FROM payload_key ORDER BY id LIMIT 1"))
                    .as("nobody has agreed")
                    .isEqualTo("k-old");
            assertThat(TestApprovals.required(connections).decide(asked, true, MARTA, ""))
                    .isEqualTo(Outcome.DONE);
        }
        try (Connections connections = connections(Map.of("k-new", NEW))) {
            assertThat(content(connections, task)).isEqualTo(CANARY);
        }
        assertThat(cell("SELECT CONCAT(actor, ' ', before_state, ' ', after_state) FROM audit_log"
                        + " WHERE action = 'payload-key-rewrap'"))
                .matches("marta wrapped_by=k-old approval \\d+ asked by lin: DONE; 1 keys wrapped_by=k-new");
    }

    @Test
    void reencryptionCoversOldAndPlaintextRowsAndResumes() {
        try (Connections connections = database.open()) {
            for (int i = 0; i < 3; i++) {
                store(connections, "clear-" + i);
            }
        }
        try (Connections connections = connections(oldAlone())) {
            store(connections, "old");
        }
        try (Connections connections = connections(newFirst())) {
            long asked = TestApprovals.required(connections).request(new ReencryptPayloads(), LIN, "rotation");
            while (ContentColumns.vault(connections.pool(), connections.cipher())
                    .step(2)) {}
            assertThat(cell("SELECT GROUP_CONCAT(payload_key ORDER BY id) FROM async_task"))
                    .as("until someone agrees, only plain text is encrypted")
                    .isEqualTo("2,2,2,1");
            assertThat(TestApprovals.required(connections).decide(asked, true, MARTA, ""))
                    .isEqualTo(Outcome.DONE);
            assertThat(ContentColumns.vault(connections.pool(), connections.cipher())
                            .step(2))
                    .isTrue();
        }
        try (Connections connections = connections(newFirst())) {
            PayloadVault vault = ContentColumns.vault(connections.pool(), connections.cipher());
            assertThat(vault.status().reencryption()).isPresent();
            while (vault.step(2)) {}
            assertThat(vault.status().reencryption()).isEmpty();
            assertThat(cell("SELECT GROUP_CONCAT(DISTINCT payload_key) FROM async_task"))
                    .isEqualTo("2");
            assertThat(claim(connections))
                    .hasSize(4)
                    .allSatisfy(task -> assertThat(task.content())
                            .asString(StandardCharsets.UTF_8)
                            .isEqualTo(CANARY));
        }
    }
}
