package tallygate.gateway.saga.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.rendering.Raised;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.TimeoutRule;
import tallygate.gateway.saga.admin.MySqlSagaAdminStore;
import tallygate.gateway.saga.monitor.MeasuredTimeouts;
import tallygate.gateway.saga.monitor.MySqlTimeoutChanges;
import tallygate.gateway.saga.monitor.SagaMaintenance;
import tallygate.gateway.saga.monitor.SagaMonitorStore;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaAdminStore.ActionResult;

/** Cluster-wide saga monitoring, definition changes and manual retries. */
class SagaMonitorStoreTest {
    private static final String SAGA = "sg0123456789abcdef0123456789abcdef";
    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();
    private final Connections connections = database.open();
    private final List<String> told = new ArrayList<>();
    private final Map<String, String> orders = new HashMap<>();
    private Instant now = NOON;

    @AfterEach
    void close() {
        connections.close();
    }

    private void sql(String sql) {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private void saga(String kind, int version, int status, int dueSecondsAgo) {
        sql("INSERT INTO saga_instance (saga_id, saga_type, version, status, payload, next_retry_time) VALUES ('" + SAGA
                + "', '" + kind + "', " + version + ", " + status + ", '{}', UTC_TIMESTAMP(3) - INTERVAL "
                + dueSecondsAgo + " SECOND)");
    }

    private SagaMaintenance node(long owner, NewSaga.Kind... known) {
        Alerts alerts = new Alerts() {
            @Override
            public void raise(Alert alert) {
                Raised.alert(alert);
                orders.put(alert.kind(), alert.facts().getOrDefault("biz_id", ""));
                told.add(owner + " " + alert.kind() + " " + alert.subject());
            }

            @Override
            public void resolve(String kind, String subject) {
                // As in the product, resolving what is not open does nothing.
                if (told.contains(owner + " " + kind + " " + subject)) {
                    told.add(owner + " resolved " + kind + " " + subject);
                }
            }
        };
        InstantSource clock = () -> now;
        return new SagaMaintenance(
                new MySqlSagaAdminStore(connections.pool(), connections.cipher()),
                new SagaMonitorStore(connections.pool()),
                owner,
                () -> Set.of(known),
                new MeasuredTimeouts(new MySqlTimeoutChanges(connections.pool()), alerts),
                alerts,
                clock,
                List.of(LocalTime.of(13, 0)));
    }

    @Test
    void oneNodeRaisesAndResolvesUnknownKindAlert() {
        saga("order", 7, 1, 90);
        SagaMaintenance one = node(1, new NewSaga.Kind("order", 6));
        SagaMaintenance two = node(2);
        one.updateAlerts();
        two.updateAlerts();
        assertThat(told).containsExactly("1 saga-unknown-kind order version 7");
        sql("UPDATE saga_instance SET status = 2");
        one.updateAlerts();
        assertThat(told).contains("1 resolved saga-unknown-kind order version 7");
    }

    @Test
    void doesNotAlertOnKnownOrNotYetDueSagas() {
        saga("order", 7, 3, 30);
        node(1).updateAlerts();
        sql("UPDATE saga_instance SET next_retry_time = UTC_TIMESTAMP(3) - INTERVAL 90 SECOND");
        node(1, new NewSaga.Kind("order", 7)).updateAlerts();
        sql("UPDATE saga_instance SET held = 1");
        node(1).updateAlerts();
        assertThat(told).noneMatch(line -> line.contains("saga-unknown-kind"));
    }

    @Test
    @Tag("F-39")
    void sendsEachReminderOncePerCluster() {
        sql("INSERT INTO compensation_dead_letter (saga_id, step_seq, step_name, request_id, tries, last_error)"
                + " VALUES ('"
                + SAGA + "', 1, 'stock', '" + SAGA + ":c:s1', 4, 'HTTP 500')");
        List<SagaMaintenance> nodes = List.of(node(1), node(2), node(3));
        now = NOON.plus(Duration.ofMinutes(61));
        nodes.forEach(SagaMaintenance::updateAlerts);
        nodes.forEach(SagaMaintenance::updateAlerts);
        assertThat(told.stream().filter(line -> line.matches("\\d saga-patrol sagas")))
                .hasSize(1);
        assertThat(told.stream().filter(line -> line.contains("saga-dead-letter")))
                .allMatch(line -> line.startsWith("1 "));
        now = now.plus(Duration.ofDays(1));
        nodes.reversed().forEach(SagaMaintenance::updateAlerts);
        assertThat(told.stream().filter(line -> line.matches("\\d saga-patrol sagas")))
                .hasSize(2);
    }

    @Test
    void anotherNodeTakesOverExpiredDuty() {
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 1, Duration.ofMinutes(1)))
                .isTrue();
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 2, Duration.ofMinutes(1)))
                .isFalse();
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 1, Duration.ofMinutes(1)))
                .isTrue();
        sql("UPDATE duty SET lease_until = UTC_TIMESTAMP(3) - INTERVAL 1 SECOND");
        assertThat(new SagaMonitorStore(connections.pool()).tryLease("d", 2, Duration.ofMinutes(1)))
                .isTrue();
    }

    private static SagaDefinition order(String action) {
        Step step = new Step(
                1,
                "stock",
                1,
                false,
                new Step.Operations("stock", action, Optional.of("/undo"), Optional.empty()),
                new Step.Rules(new RetryDelays(List.of()), new RetryDelays(List.of()), TimeoutRule.STANDARD),
                new Step.Mapping(Map.of(), Map.of()));
        return new SagaDefinition("order", 1, Duration.ofHours(1), SagaDefinition.Lock.NONE, List.of(step));
    }

    @Test
    void replacesDefinitionOnlyWithoutOpenSagas() {
        assertThat(new SagaDefinitionStore(connections.pool()).save(order("/freeze")))
                .isTrue();
        saga("order", 1, 5, 0);
        assertThat(new SagaDefinitionStore(connections.pool()).countOpenWithDifferentBody(order("/freeze")))
                .isZero();
        assertThat(new SagaDefinitionStore(connections.pool()).countOpenWithDifferentBody(order("/reserve")))
                .isEqualTo(1);
        assertThat(new SagaDefinitionStore(connections.pool()).save(order("/reserve")))
                .isFalse();
        sql("UPDATE saga_instance SET status = 4");
        assertThat(new SagaDefinitionStore(connections.pool()).countOpenWithDifferentBody(order("/reserve")))
                .isZero();
        assertThat(new SagaDefinitionStore(connections.pool()).save(order("/reserve")))
                .isTrue();
        assertThat(new SagaDefinitionStore(connections.pool()).all().get(new NewSaga.Kind("order", 1)))
                .isEqualTo(order("/reserve"));
    }

    @Test
    void manualRetryWorksWithoutConfiguredRetries() {
        new SagaDefinitionStore(connections.pool()).save(order("/freeze"));
        saga("order", 1, 5, 0);
        sql("INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, action_status, tries, mark) VALUES ('"
                + SAGA
                + ":s1', '" + SAGA + "', 1, 'stock', 1, 1, 1), ('" + SAGA + ":c:s1', '" + SAGA
                + "', 1, 'stock', 4, 1, 2)");
        assertThat(new MySqlSagaAdminStore(connections.pool(), connections.cipher())
                        .retry(SAGA + ":c:s1", new Actor("ann", "test"), "mended"))
                .isEqualTo(ActionResult.MADE);
        SagaSnapshot saga = new MySqlSagaStore(connections.urgent(), connections.cipher(), MySqlDiscrepancyStore.WRITER)
                .claim(Set.of(new NewSaga.Kind("order", 1)), 10, 9, Duration.ofSeconds(30))
                .getFirst();
        SagaLogEntry retried = saga.entries().get(SAGA + ":c:s1");
        assertThat(retried.attempts()).isZero();
        assertThat(retried.misses()).isEqualTo(-1);
        assertThat(retried.status()).isEqualTo(StepStatus.UNKNOWN);
    }

    @Test
    void alertsNameTheOrderAndHoldUntilTheirCauseIsGone() {
        SagaMaintenance node = node(1, new NewSaga.Kind("order", 1));
        saga("order", 1, 1, 0);
        sql("UPDATE saga_instance SET biz_id = 'o-7'");
        failingRequest(":s1");
        node.updateAlerts();
        assertThat(told).containsExactly("1 saga-waiting order/stock");

        sql("UPDATE saga_instance SET status = 3");
        sql("INSERT INTO saga_rollback_review SELECT id FROM saga_instance");
        failingRequest(":c:s1");
        node.updateAlerts();
        assertThat(told).contains("1 resolved saga-waiting order/stock", "1 saga-compensation-stuck order/stock");

        sql("INSERT INTO compensation_dead_letter (saga_id, step_seq, step_name, request_id, tries, last_error)"
                + " SELECT saga_id, 1, 'stock', 'r', 4, '' FROM saga_instance");
        sql("UPDATE saga_instance SET status = 4");
        node.updateAlerts();
        assertThat(told).contains("1 saga-rolled-back " + SAGA).doesNotContain("1 resolved saga-rolled-back " + SAGA);
        assertThat(orders.values()).hasSize(4).containsOnly("o-7");

        assertThat(new MySqlSagaAdminStore(connections.pool(), connections.cipher())
                        .acceptRollback(new SagaId(SAGA), new Actor("operator", "test"), "refunded"))
                .isEqualTo(ActionResult.MADE);
        node.updateAlerts();
        assertThat(told).contains("1 resolved saga-rolled-back " + SAGA);
    }

    private void failingRequest(String suffix) {
        sql("INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, action_status, last_error,"
                + " created_at) VALUES ('"
                + SAGA + suffix + "', '" + SAGA
                + "', 1, 'stock', 5, 'HTTP 503', UTC_TIMESTAMP(3) - INTERVAL 1 MINUTE)");
    }
}
