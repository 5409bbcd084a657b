package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;

/** The cost of an insert batch, measured in counts rather than time. */
@Tag("full")
class InsertCostTest {
    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void siblingsCostIntakeNoExtraStatement() throws SQLException {
        rig.intake().insert(notices("a"), StoreRig.ME, StoreRig.LEASE);
        IntakeStore webhooks = rig.connections().webhookIntake("webhooks", rig.ids()::next);
        webhooks.insert(notices("b"), StoreRig.ME, StoreRig.LEASE);
        long before = inserts();

        assertThat(webhooks.insert(notices("c"), StoreRig.ME, StoreRig.LEASE))
                .hasOnlyElementsOfType(Insertion.Unbooked.class);

        assertThat(inserts() - before).isOne();
    }

    @Test
    void statementDoesNotRetainLargeBody() {
        WeakReference<byte[]> body = storeLarge();
        await().until(() -> {
            System.gc();
            return body.refersTo(null);
        });

        NewTask next = Samples.due(rig.ids().next(), "next").task();
        assertThat(rig.insert(next)).as("what was the same is bound anew").isEqualTo(new Insertion.Fresh(next.id()));
    }

    private WeakReference<byte[]> storeLarge() {
        NewTask task = Samples.due(rig.ids().next(), "large")
                .withContent("x".repeat(1 << 20))
                .task();
        rig.insert(task);
        return new WeakReference<>(task.request().body());
    }

    private List<NewTask> notices(String prefix) {
        return IntStream.range(100, 164)
                .mapToObj(i -> Samples.due(rig.ids().next(), prefix + i)
                        .withEffectKey("stripe-eu:paid:" + i)
                        .task())
                .toList();
    }

    private long inserts() throws SQLException {
        return ServerReads.counted(rig.database(), "'COM_INSERT'");
    }
}
