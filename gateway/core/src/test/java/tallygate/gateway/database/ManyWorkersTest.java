package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.RowInvariants;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.StoreRig;
import tallygate.gateway.task.store.KeyOrder;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Eight workers concurrently claim, complete, retry and release tasks. */
@Tag("full")
class ManyWorkersTest {
    private static final int WORKERS = 8;
    private static final int TASKS = 10_000;
    private static final long SEED = 20_261_130;

    private final AtomicInteger done = new AtomicInteger();
    private final AtomicInteger rolledBack = new AtomicInteger();

    @Test
    @Tag("O-100")
    void everyTaskIsDoneOnceAndNoneIsLeftBehind() throws Exception {
        try (RealRig rig = new RealRig(TestDatabases.embedded());
                ExecutorService threads = Executors.newFixedThreadPool(WORKERS)) {
            fill(rig);
            List<Future<?>> workers = new ArrayList<>();
            for (int number = 0; number < WORKERS; number++) {
                WorkStore store = rig.connections().work(new KeyOrder(), (_, _) -> {});
                SplittableRandom random = new SplittableRandom(SEED + number);
                long owner = 100L + number;
                workers.add(threads.submit(() -> work(store, owner, random)));
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
            assertThat(done).as("seed=%d", SEED).hasValue(TASKS);
            assertThat(rig.number("SELECT COUNT(*) FROM async_task WHERE status = 2"))
                    .isEqualTo(TASKS);
            assertThat(rolledBack.get())
                    .as("claims and endings that the database rolled back")
                    .isLessThan(TASKS / 100);
            RowInvariants.check(rig);
        }
    }

    private static void fill(RealRig rig) {
        List<NewTask> batch = new ArrayList<>();
        for (int i = 0; i < TASKS; i++) {
            batch.add(Samples.due(rig.ids().next(), "evt_" + (1_000_000 + i)).task());
            if (batch.size() == 250) {
                rig.intake().insert(batch, StoreRig.ME, StoreRig.LEASE);
                batch.clear();
            }
        }
    }

    private void work(WorkStore store, long owner, SplittableRandom random) {
        while (done.get() < TASKS) {
            try {
                List<LeasedTask> tasks =
                        store.claim(WorkStore.Scan.DUE, Set.of("orders"), 100, owner, StoreRig.LEASE, true);
                if (!tasks.isEmpty()) {
                    end(store, tasks.stream().map(task -> move(task, random)).toList());
                }
            } catch (StoreException e) {
                assertThat(e.kind()).isEqualTo(StoreException.Kind.TRANSIENT);
                rolledBack.incrementAndGet();
            }
        }
    }

    private static TaskTransition move(LeasedTask task, SplittableRandom random) {
        return switch (random.nextInt(6)) {
            case 0 -> new TaskTransition.Release(task.lease());
            case 1 ->
                new TaskTransition.Retry(
                        task.lease(), Duration.ofMillis(1), LastOutcome.REFUSED, Sentence.verbatim("again"));
            default -> new TaskTransition.Done(task.lease());
        };
    }

    /** Until it is written: a batch that was rolled back is written again whole. */
    private void end(WorkStore store, List<TaskTransition> moves) {
        while (true) {
            try {
                assertThat(store.apply(moves)).as("leases lost").isEmpty();
                done.addAndGet((int) moves.stream()
                        .filter(TaskTransition.Done.class::isInstance)
                        .count());
                return;
            } catch (StoreException e) {
                assertThat(e.kind()).isEqualTo(StoreException.Kind.TRANSIENT);
                rolledBack.incrementAndGet();
            }
        }
    }
}
