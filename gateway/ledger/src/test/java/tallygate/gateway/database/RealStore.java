package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.TaskStoreContract;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Runs the contract on one kind of server, or skips it if that is not installed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class RealStore implements TaskStoreContract {
    private final Supplier<Optional<TestDatabase>> database;
    private final String missing;
    private Optional<LedgerStoreRig> rig = Optional.empty();

    public RealStore(Supplier<Optional<TestDatabase>> database, String missing) {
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
        rig.orElseThrow().empty();
    }

    @AfterAll
    void close() {
        rig.ifPresent(LedgerStoreRig::close);
    }

    @Override
    public StoreRig rig() {
        return rig.orElseThrow();
    }

    @Test
    void countsRejectionsBeyondTheQuota() {
        var request = new RawRequest("POST", "https", "", "/callbacks/shop", List.of(), new byte[0], "203.0.113.1");
        var rejection = new Rejection(
                "shop", "stripe", Reason.SIGNATURE_MISMATCH, "", Instant.now(), Duration.ofDays(1), request);
        rig().rejected().record(Collections.nCopies(5, rejection), new RejectedStore.Quotas(3, 5));
        String ofSender = " FROM rejected_tally WHERE endpoint = 'shop' AND remote_address = '203.0.113.1'";
        assertThat(rig.orElseThrow().number("SELECT kept" + ofSender)).isEqualTo(3);
        assertThat(rig.orElseThrow().number("SELECT capped" + ofSender)).isEqualTo(2);
    }

    @Test
    void completesOnlyRunningAttemptsOfTheGivenRoutesAndFencesThem() {
        List<Lease> leases = Stream.of("running", "timed-out", "other-attempt")
                .map(event -> {
                    TaskId id = rig().ids().next();
                    rig().insert(Samples.leased(id, event).task());
                    return new Lease(id, 1);
                })
                .toList();
        Lease running = leases.getFirst();
        WorkStore work = rig().work();
        work.apply(List.of(new TaskTransition.Retry(
                leases.get(1), Duration.ofHours(1), LastOutcome.UNKNOWN, Sentence.verbatim("no result"))));
        List<Lease> answered =
                List.of(running, leases.get(1), new Lease(leases.get(2).id(), 2));

        assertThat(work.completeRunning(answered, Set.of("elsewhere"))).isEmpty();
        assertThat(work.completeRunning(answered, Set.of("orders")))
                .extracting(LeasedTask::lease)
                .containsExactly(new Lease(running.id(), 2));
        assertThat(work.completeRunning(answered, Set.of("orders"))).isEmpty();

        assertThat(leases)
                .extracting(lease -> rig().row(lease.id()).status())
                .containsExactly(TaskStatus.SUCCESS, TaskStatus.PENDING, TaskStatus.PROCESSING);
        assertThat(work.resultsAfter(leases))
                .containsOnlyKeys(running)
                .extractingByKey(running)
                .isInstanceOf(Outcome.Done.class);
        assertThat(work.apply(List.of(new TaskTransition.Done(running)))).containsExactly(running);
    }
}
