package tallygate.gateway.cli.bench;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.mysql.jdbc.DatabaseSettings;
import tallygate.gateway.node.NodeLease;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.worker.policy.WorkRoute;

/** An in-process node with a leased node number, for benchmarking single components. */
final class BenchNode implements AutoCloseable {
    /** Longer than any run, so that no heartbeat is needed. */
    private static final Duration LEASE_DURATION = Duration.ofMinutes(30);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);
    private static final int POOL_SIZE = 16;

    private final MySqlStores stores;
    private final NodeLease lease;
    private final TaskIds ids;

    private BenchNode(MySqlStores stores, NodeLease lease) {
        this.stores = stores;
        this.lease = lease;
        this.ids = new TaskIds(lease.node(), lease.idFloorMillis(), Clock.systemUTC());
    }

    /** @param database must already be migrated */
    static BenchNode join(BenchDatabase database) {
        var settings = new DatabaseSettings(
                database.url(),
                database.user(),
                database.password(),
                DatabaseSettings.Timeouts.within(RESPONSE_TIMEOUT),
                POOL_SIZE);
        MySqlStores stores = MySqlStores.open(settings, System::nanoTime);
        NodeLease lease = stores.nodes().join(new NodeStore.Registration("bench", "bench", "bench"), LEASE_DURATION);
        return new BenchNode(stores, lease);
    }

    WriterBenchmark writer(CpuMeter cpu, WriterBenchmark.Pipeline pipeline) {
        return new WriterBenchmark(
                () -> stores.webhookIntake("bench", ids::next),
                stores.rejected(),
                new NodeIdentity(ids, lease.incarnation()),
                cpu,
                pipeline);
    }

    LifecycleBenchmark lifecycle(CpuMeter cpu) {
        return new LifecycleBenchmark(stores, ids::next, lease.incarnation(), pipeline -> writer(cpu, pipeline));
    }

    /** Measures claiming and completing the stored backlog with a no-op handler. */
    Throughput measureWork(CpuMeter cpu, Duration warmup, Duration window) throws InterruptedException {
        var worker = new BenchWorker(
                stores.work(), lease.incarnation(), "bench", BenchWorker.NO_OP, WorkRoute.Limits.DEFAULT);
        try {
            Thread.sleep(warmup);
            long before = worker.completed();
            CpuMeter.Reading start = cpu.read();
            Thread.sleep(window);
            CpuMeter.Use use = start.until(cpu.read());
            return Throughput.of(worker.completed() - before, use);
        } finally {
            worker.drain();
        }
    }

    PickupBenchmark pickup(Instant now) {
        return new PickupBenchmark(stores, ids, lease.incarnation(), now);
    }

    SagaBenchmark sagas() {
        return new SagaBenchmark(stores, lease.incarnation());
    }

    @Override
    public void close() {
        stores.nodes().leave(lease, ids.highWaterMillis());
        stores.close();
    }
}
