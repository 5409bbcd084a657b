package tallygate.gateway.saga.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaRig;
import tallygate.gateway.saga.Sagas;
import tallygate.gateway.saga.run.SagaStoreContract;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.StartResult;

/** Runs the contract on one kind of server, or skips it if that is not installed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RealSagaStore implements SagaStoreContract {
    private final Supplier<Optional<TestDatabase>> database;
    private final String missing;
    private Optional<LedgerStoreRig> rig = Optional.empty();

    RealSagaStore(Supplier<Optional<TestDatabase>> database, String missing) {
        this.database = database;
        this.missing = missing;
    }

    @BeforeAll
    void open() {
        rig = database.get().map(LedgerStoreRig::new);
        assumeTrue(rig.isPresent(), missing);
    }

    @BeforeEach
    void empty() {
        new RealSagas(rig.orElseThrow()).empty();
    }

    @AfterAll
    void close() {
        rig.ifPresent(LedgerStoreRig::close);
    }

    @Test
    void refuseLockAdmitsOneOfTwoSimultaneousStarts() throws Exception {
        SagaDefinition refuse = Sagas.of(SagaDefinition.Lock.REFUSE, "order", "stock");
        SagaStore store = rig().sagas();
        try (var threads = Executors.newFixedThreadPool(2)) {
            for (int i = 0; i < 40; i++) {
                String order = "click-" + i;
                var together = new CyclicBarrier(2);
                Function<String, Callable<StartResult>> click = key -> () -> {
                    together.await();
                    return store.start(Sagas.saga(key + order, refuse, order), Optional.empty());
                };
                List<Future<StartResult>> both = threads.invokeAll(List.of(click.apply("a"), click.apply("b")));
                assertThat(List.of(both.getFirst().get(), both.getLast().get()))
                        .extracting(result -> result.getClass().getSimpleName())
                        .containsExactlyInAnyOrder("Fresh", "Busy");
            }
        }
    }

    @Override
    public SagaRig rig() {
        return new RealSagas(rig.orElseThrow());
    }
}
