package tallygate.gateway.cli.bench;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.handler.Handler;
import tallygate.gateway.bootstrap.jobs.BookingJobs;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.payment.Booker;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.HandOver;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.worker.Worker;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.WorkConfig;
import tallygate.gateway.worker.policy.WorkRoute;

/** Measures payments from storage through the ledger to completion on one node with a no-op handler, both handed over directly and claimed by polling. */
final class BenchLife {
    private static final String ROUTE = "bench-life";
    /** All of them find room to be handed over. */
    private static final int UNDER_WAY_MAX = 512;

    private static final WorkRoute.Limits LIMITS = new WorkRoute.Limits(64, 960, Duration.ofMinutes(1));

    private final MySqlStores stores;
    private final Supplier<TaskId> newIds;
    private final long owner;
    private final Function<BenchWriter.After, BenchWriter> writers;

    /**
     * Costs are for each task that is done, and hold all of its life.
     *
     * @param ratio handed over ÷ claimed, tasks a second
     */
    record Result(BenchRate handedOver, BenchRate claimed, double ratio) {}

    /** @param owner the incarnation of the node that works */
    BenchLife(
            MySqlStores stores, Supplier<TaskId> newIds, long owner, Function<BenchWriter.After, BenchWriter> writers) {
        this.stores = stores;
        this.newIds = newIds;
        this.owner = owner;
        this.writers = writers;
    }

    Result measure(Duration warmup, Duration window) throws InterruptedException {
        BenchRate claimed = measure(false, warmup, window);
        BenchRate handedOver = measure(true, warmup, window);
        double ratio =
                claimed.perSecond() == 0 ? 0 : Math.round(100.0 * handedOver.perSecond() / claimed.perSecond()) / 100.0;
        return new Result(handedOver, claimed, ratio);
    }

    private BenchRate measure(boolean isHandedOver, Duration warmup, Duration window) throws InterruptedException {
        var registry = new SimpleMeterRegistry();
        var runtime = new RuntimeContext(Clock.systemUTC(), System::nanoTime, new Random(), registry);
        var route = new WorkRoute(ROUTE, new Nothing(), RetryPolicy.DEFAULT, LIMITS);
        Worker worker =
                Worker.of(stores.work(), new WorkConfig(owner, WorkConfig.LEASE_DEFAULT, List.of(route)), runtime);
        HandOver handOver =
                isHandedOver ? worker.handOver() : BenchWriter.After.backlog().handOver();
        var booking = new BookingJobs(
                stores,
                BookingContext.NONE,
                newIds,
                new Booker.Delivery(handOver, owner, WorkConfig.LEASE_DEFAULT),
                runtime);
        worker.start();
        booking.start();
        try {
            LongSupplier done = () -> done(registry);
            var after = new BenchWriter.After(ROUTE, booking, Optional.of(done), UNDER_WAY_MAX, true);
            return writers.apply(after).measure(warmup, window).rate();
        } finally {
            booking.drain();
            worker.drain(Duration.ofSeconds(10));
        }
    }

    /** Tasks whose success is committed. */
    private static long done(SimpleMeterRegistry registry) {
        Counter counter = registry.find("tallygate.work").tag("outcome", "done").counter();
        return counter == null ? 0 : Math.round(counter.count());
    }

    private static final class Nothing implements Handler {
        @Override
        public Outcome handle(Delivery delivery) {
            return new Outcome.Done("");
        }
    }
}
