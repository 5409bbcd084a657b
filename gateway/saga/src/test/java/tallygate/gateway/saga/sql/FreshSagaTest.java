package tallygate.gateway.saga.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.StartResult;

/** A node begins a saga with what it stored, without reading it again. */
class FreshSagaTest {
    private static final Duration LEASE = Duration.ofSeconds(30);

    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12, 255, 2_000})
    void newSnapshotMatchesStoredSaga(int bizIdLength) {
        SagaSnapshot begun = begin("\u8ba2".repeat(bizIdLength));
        SagaSnapshot read = new MySqlSagaStore(
                        rig.connections().urgent(), rig.connections().cipher(), MySqlDiscrepancyStore.WRITER)
                .reread(begun.lease())
                .orElseThrow();
        assertThat(begun).usingRecursiveComparison().ignoringFields("age").isEqualTo(read);
        assertThat(begun.age()).isZero();
    }

    private SagaSnapshot begin(String bizId) {
        var saga = new NewSaga(
                SagaId.derived("fresh", "one"),
                new NewSaga.Kind("fresh", 3),
                bizId,
                SagaDefinition.Lock.WAIT,
                "{\"event\":{}}".getBytes(StandardCharsets.UTF_8),
                Optional.of(new NewSaga.Holder(7, LEASE)));
        if (new MySqlSagaStore(rig.connections().urgent(), rig.connections().cipher(), MySqlDiscrepancyStore.WRITER)
                        .start(saga, Optional.empty())
                instanceof StartResult.Fresh(SagaSnapshot fresh)) {
            return fresh;
        }
        throw new AssertionError("not new");
    }
}
