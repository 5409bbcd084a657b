package tallygate.gateway.ingest.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tallygate.gateway.ingest.DiscardingStore;
import tallygate.gateway.ingest.Exchange;
import tallygate.gateway.ingest.ForwardingStore;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.intake.Insertion;

class BatchBuilderTest {
    /** Takes 1, 2, 4, 8 … rows at once, and notes what it was given. */
    private static final class PowerOfTwoStore extends ForwardingStore {
        private final List<Integer> sizes = new ArrayList<>();
        private final List<String> events = new ArrayList<>();

        PowerOfTwoStore() {
            super(new DiscardingStore());
        }

        @Override
        public int preferredBatchSize(int rows) {
            return Integer.highestOneBit(rows);
        }

        @Override
        public List<Insertion> insert(List<NewTask> batch, long owner, Duration lease) {
            sizes.add(batch.size());
            batch.forEach(task -> events.add(task.event().eventId()));
            return super.insert(batch, owner, lease);
        }
    }

    private final PowerOfTwoStore store = new PowerOfTwoStore();
    private final IntakeRig rig = new IntakeRig(IntakeRig.Setup.standard().around(_ -> store));

    @Test
    void usesTheStoresPreferredBatchSize() {
        List<Exchange> exchanges = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            exchanges.add(rig.post("evt_" + i + " 100"));
        }
        rig.work();
        assertThat(store.sizes).containsExactly(4, 2, 1);
        assertThat(exchanges).allMatch(Exchange::isAcknowledged);
    }

    @Test
    void defersNewestEventsToTheNextBatch() {
        for (String event : List.of("evt_9", "evt_5", "evt_7", "evt_3", "evt_1", "evt_2")) {
            rig.post(event + " 100");
        }
        rig.work();
        assertThat(store.events).containsExactly("evt_3", "evt_5", "evt_7", "evt_9", "evt_1", "evt_2");
    }

    @Test
    void duplicatesShareOneRow() {
        List<Exchange> exchanges = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            exchanges.add(rig.post("evt_" + i % 3 + " 100"));
        }
        rig.work();
        assertThat(store.events).containsExactly("evt_0", "evt_1", "evt_2");
        assertThat(exchanges).allMatch(Exchange::isAcknowledged);
    }
}
