package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tallygate.callback.Sentence;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.TaskTransition;

/** A lane that is ordered by payment, whose events name no order. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PaymentOrderTest {
    private static final Ordering BY_PAYMENT = new Ordering(Duration.ZERO, false, true, false);

    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());
    private final Map<String, Lease> leases = new HashMap<>();

    @BeforeEach
    void empty() {
        rig.empty();
    }

    @AfterAll
    void close() {
        rig.close();
    }

    private void store(String event, String bizType, String object, String payment) {
        TaskId id = rig.ids().next();
        rig.insert(Samples.due(id, event).withOrder("").task());
        rig.execute(
                "UPDATE async_task SET biz_type = '%s', provider_txn_id = '%s', payment_ref = NULLIF('%s', '') WHERE id = %s"
                        .formatted(bizType, object, payment, id));
        rig.advance(Duration.ofMillis(20));
    }

    private List<String> claim() {
        List<LeasedTask> claimed =
                rig.work().claimInOrder("orders", BY_PAYMENT, 200, StoreRig.ME, StoreRig.LEASE, true);
        claimed.forEach(task -> leases.put(task.eventId(), task.lease()));
        return claimed.stream().map(LeasedTask::eventId).toList();
    }

    private void end(String event, Function<Lease, TaskTransition> how) {
        Lease lease = Objects.requireNonNull(leases.get(event));
        rig.work().apply(List.of(how.apply(lease)));
        rig.work().wakeRelated(List.of(lease.id()));
    }

    private static TaskTransition retry(Lease lease) {
        return new TaskTransition.Retry(lease, Duration.ofHours(1), LastOutcome.UNKNOWN, Sentence.verbatim("502"));
    }

    @Test
    void aPaymentsEventsGoOneAtATimeInOrderOfArrival() {
        store("intent", "payment", "pi_1", "");
        store("opened", "payment", "prv_1", "pi_1");
        store("refund", "refund", "re_1", "pi_1");
        store("other", "payment", "pi_2", "");
        store("unrelated-1", "other", "", "");
        store("unrelated-2", "other", "", "");

        assertThat(claim()).containsExactlyInAnyOrder("intent", "other", "unrelated-1", "unrelated-2");
        end("intent", TaskTransition.Done::new);
        assertThat(claim()).containsExactly("opened");
        end("opened", PaymentOrderTest::retry);
        assertThat(claim()).as("a later event does not overtake a retry").isEmpty();

        rig.execute("UPDATE async_task SET next_retry_time = UTC_TIMESTAMP(3) WHERE status = 0");
        assertThat(claim()).containsExactly("opened");
        end("opened", lease -> new TaskTransition.Fail(lease, LastOutcome.REFUSED, Sentence.verbatim("500")));
        assertThat(claim()).as("a failed event blocks nothing").containsExactly("refund");
    }

    @Test
    void aRefundThatTheShopTurnsDownDoesNotBlockItsPayment() {
        store("refund", "refund", "re_1", "pi_1");
        store("intent", "payment", "pi_1", "");

        assertThat(claim()).containsExactly("refund");
        end("refund", PaymentOrderTest::retry);
        assertThat(claim()).containsExactly("intent");
    }
}
