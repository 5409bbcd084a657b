package tallygate.gateway.saga.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.saga.RetryDelays;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.TimeoutRule;
import tallygate.gateway.saga.admin.MySqlSagaAdminStore;
import tallygate.gateway.saga.store.SagaAdminStore.ActionResult;

/** A manual rollback follows the same pivot rule as an automatic one, unless a person has checked a held saga. */
@Tag("mysql")
class ManualRollbackTest {
    private static final String SAGA = "0123456789abcdef0123456789abcdef";

    private final TestDatabases.TestDatabase database = TestDatabases.embedded();

    private static Step step(int seq, boolean isPivot, Optional<String> compensation) {
        return new Step(
                seq,
                "step" + seq,
                seq,
                isPivot,
                new Step.Operations("shop", "/do" + seq, compensation, Optional.empty()),
                new Step.Rules(new RetryDelays(List.of()), new RetryDelays(List.of()), TimeoutRule.STANDARD),
                new Step.Mapping(Map.of(), Map.of()));
    }

    private void sql(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Status of the pivot's request: 0 sent, 1 done, 2 failed, 5 unknown; empty: it was not sent. */
    @ParameterizedTest
    @CsvSource({
        ",     0, 0, /undo2, MADE,  MADE",
        ",     0, 0, ,       MADE,  MADE",
        "0,    1, 1, ,       MADE,  MADE",
        "0,    1, 0, ,       STALE, MADE",
        "0,    1, 0, /undo2, MADE,  MADE",
        "1,    1, 0, ,       STALE, STALE",
        "1,    1, 0, /undo2, STALE, STALE",
        "2,    1, 0, ,       MADE,  MADE",
        "2,    2, 0, ,       STALE, MADE",
        "5,    2, 1, ,       STALE, MADE"
    })
    void rollsBackOnlyBeforePivotOrIfItIsCompensable(
            Integer pivot, int tries, int misses, String compensation, ActionResult expected, ActionResult afterCheck)
            throws SQLException {
        try (Connections connections = database.open()) {
            new SagaDefinitionStore(connections.pool())
                    .save(new SagaDefinition(
                            "order",
                            1,
                            Duration.ofHours(1),
                            SagaDefinition.Lock.NONE,
                            List.of(
                                    step(1, false, Optional.of("/undo1")),
                                    step(2, true, Optional.ofNullable(compensation)))));
            sql("INSERT INTO saga_instance (saga_id, saga_type, version, status, payload) VALUES ('" + SAGA
                    + "', 'order', 1, 1, '{}')");
            sql("INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, action_status, tries, mark) VALUES ('"
                    + SAGA + ":s1', '" + SAGA + "', 1, 'step1', 1, 1, 1)");
            if (pivot != null) {
                sql("INSERT INTO saga_log (request_id, saga_id, step_seq, step_name, action_status, tries, misses,"
                        + " mark) VALUES ('" + SAGA + ":s2', '" + SAGA + "', 2, 'step2', " + pivot + ", " + tries
                        + ", "
                        + misses + ", 2)");
            }
            var id = new SagaId(SAGA);
            assertThat(new MySqlSagaAdminStore(connections.pool(), connections.cipher())
                            .compensate(id, new Actor("ann", "test"), "wrong order"))
                    .isEqualTo(expected);
            assertThat(new MySqlSagaAdminStore(connections.pool(), connections.cipher())
                            .find(id)
                            .orElseThrow()
                            .status()
                            .name())
                    .isEqualTo(expected == ActionResult.MADE ? "COMPENSATING" : "RUNNING");

            sql("UPDATE saga_instance SET status = 1");
            assertThat(new MySqlSagaAdminStore(connections.pool(), connections.cipher())
                            .compensateAfterCheck(id, new Actor("ann", "test"), "not held"))
                    .isEqualTo(ActionResult.STALE);
            sql("UPDATE saga_instance SET held = 1");
            assertThat(new MySqlSagaAdminStore(connections.pool(), connections.cipher())
                            .compensateAfterCheck(id, new Actor("ann", "test"), "not shipped"))
                    .isEqualTo(afterCheck);
        }
    }
}
