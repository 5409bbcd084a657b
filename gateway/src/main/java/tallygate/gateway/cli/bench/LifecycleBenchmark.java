package tallygate.gateway.cli.bench;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tallygate.gateway.bootstrap.jobs.BookingJobs;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.payment.Booker;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/**
 * Measures payments from storage through the ledger to completion on one node with a no-op handler, both handed over
 * directly and claimed by polling.
 */
final class LifecycleBenchmark {
    private static final String ROUTE = "bench-life";
    /** Low enough that the worker has capacity for every hand-over. */
    private static final int IN_FLIGHT_MAX = 512;

    private static final WorkRoute.Limits LIMITS = new WorkRoute.Limits(64, 960, Duration.ofMinutes(1));

    /**
     * CPU times are per completed task and cover its whole lifecycle.
     *
     * @param ratio throughput with hand-over ÷ throughput with polling
     */
    record Result(Throughput handedOver, Throughput claimed, double ratio) {}

    private final MySqlStores stores;
    private final Supplier<TaskId> newIds;
    private final long incarnation;
    private final Function<WriterBenchmark.Pipeline, WriterBenchmark> writers;

    LifecycleBenchmark(
            MySqlStores stores,
            Supplier<TaskId> newIds,
            long incarnation,
            Function<WriterBenchmark.Pipeline, WriterBenchmark> writers) {
        this.stores = stores;
        this.newIds = newIds;
        this.incarnation = incarnation;
        this.writers = writers;
    }

    Result measure(Duration warmup, Duration window) throws InterruptedException {
        Throughput claimed = measure(false, warmup, window);
        Throughput handedOver = measure(true, warmup, window);
        return new Result(
                handedOver, claimed, Throughput.ratio((double) handedOver.perSecond(), (double) claimed.perSecond()));
    }

    private Throughput measure(boolean isHandedOver, Duration warmup, Duration window) throws InterruptedException {
        var worker = new BenchWorker(stores.work(), incarnation, ROUTE, BenchWorker.NO_OP, LIMITS);
        HandOver handOver = isHandedOver
                ? worker.handOver()
                : WriterBenchmark.Pipeline.backlog().handOver();
        var booking = new BookingJobs(
                stores,
                BookingContext.NONE,
                newIds,
                new Booker.Delivery(handOver, incarnation, WorkConfig.LEASE_DEFAULT),
                worker.runtime());
        booking.start();
        try {
            var pipeline = new WriterBenchmark.Pipeline(
                    ROUTE, booking.handOver(), Optional.of(worker::completed), IN_FLIGHT_MAX, true);
            return writers.apply(pipeline).measure(warmup, window).rate();
        } finally {
            booking.drain();
            worker.drain();
        }
    }
}
