package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.gateway.operations.RetentionStore;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.StoreRig;

/** Payloads are emptied in paced chunks while callbacks arrive at a steady rate; {@code -Dretention.rate} rows a second. */
@Tag("full")
class RetentionUnderLoadTest {
    private static final int RATE = Integer.getInteger("retention.rate", 400);
    private static final int OLD = Integer.getInteger("retention.rows", 10_000);
    private static final int CHUNK = 500;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int BATCHES_PER_SECOND = 20;
    private static final Duration MOST = Duration.ofMinutes(1);

    private int inserted;

    @Test
    void ingestContinuesDuringRetention() throws Exception {
        try (LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded())) {
            var rows = new RowFactory(rig);
            int lane = rows.lane("orders");
            rows.fill(OLD, 2, lane, Duration.ofDays(100), 0);
            var done = new CountDownLatch(1);
            var emptying = new Emptying(new RetentionStore(rig.connections().pool()), done);
            Thread retention = Thread.ofPlatform().name("retention").start(emptying);
            insertUntil(rig, done);
            retention.join();
            assertThat(emptying.changed.get()).isEqualTo(OLD);
            assertThat(emptying.steps.get()).isGreaterThanOrEqualTo(OLD / CHUNK);
            assertThat(rig.number("SELECT COUNT(*) FROM async_task WHERE payload IS NULL"))
                    .isEqualTo(OLD);
            assertThat(rig.number("SELECT COUNT(*) FROM async_task WHERE status = 0 AND payload IS NOT NULL"))
                    .isEqualTo(inserted);
        }
    }

    private static final class Emptying implements Runnable {
        private final RetentionStore store;
        private final CountDownLatch done;
        private final AtomicInteger changed = new AtomicInteger();
        private final AtomicInteger steps = new AtomicInteger();

        Emptying(RetentionStore store, CountDownLatch done) {
            this.store = store;
            this.done = done;
        }

        @Override
        public void run() {
            try {
                await().atMost(MOST)
                        .pollDelay(Duration.ZERO)
                        .pollInterval(PAUSE.dividedBy(4))
                        .pollInSameThread()
                        .until(this::endsThePass);
            } finally {
                done.countDown();
            }
        }

        private boolean endsThePass() {
            return switch (store.step(RetentionStore.Pass.PAYLOADS, Duration.ofDays(90), CHUNK, PAUSE)) {
                case RetentionStore.Step.Done step -> {
                    assertThat(step.seen()).isLessThanOrEqualTo(CHUNK);
                    changed.addAndGet(step.changed());
                    steps.incrementAndGet();
                    yield false;
                }
                case RetentionStore.Step.NotNow _ -> false;
                case RetentionStore.Step.PassEnded _ -> true;
            };
        }
    }

    private void insertUntil(LedgerStoreRig rig, CountDownLatch done) throws InterruptedException {
        do {
            List<NewTask> batch = new ArrayList<>();
            for (int row = 0; row < RATE / BATCHES_PER_SECOND; row++) {
                batch.add(Samples.due(rig.ids().next(), "evt_%09d".formatted(++inserted))
                        .task());
            }
            rig.intake().insert(batch, StoreRig.ME, StoreRig.LEASE);
        } while (!done.await(1_000 / BATCHES_PER_SECOND, TimeUnit.MILLISECONDS));
    }
}
