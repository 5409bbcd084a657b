package tallygate.gateway.cli.bench;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.callback.Answer;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Judgement;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.CertificateRequests;
import tallygate.gateway.ingest.IngestLimits;
import tallygate.gateway.ingest.NodeIdentity;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.DuplicateStore;
import tallygate.gateway.task.HandOver;
import tallygate.gateway.task.IntakeStore;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.RejectedStore;
import tallygate.signature.RawRequest;

/** Measures deduplication, commit and acknowledgement of verified 1 KB webhooks, without HTTP. */
final class BenchWriter {
    /**
     * What the writers did.
     *
     * @param batchRows rows of a commit, on average
     * @param busy callbacks that were told to come again: none in a run that counts
     */
    record Result(int connections, double batchRows, long busy, BenchRate rate) {}

    private final Supplier<IntakeStore> stores;
    private final RejectedStore rejected;
    private final NodeIdentity identity;
    private final BenchCpu cpu;
    private final After after;
    private final IngestLimits limits = IngestLimits.standard();

    /** @param stores makes a store for each writer */
    BenchWriter(
            Supplier<IntakeStore> stores, RejectedStore rejected, NodeIdentity identity, BenchCpu cpu, After after) {
        this.stores = stores;
        this.rejected = rejected;
        this.identity = identity;
        this.cpu = cpu;
        this.after = after;
    }

    /**
     * What becomes of rows that are stored.
     *
     * @param route whose tasks they are
     * @param done how many have come to their end, empty when they stay: then what is stored is counted
     * @param underWayMax callbacks that were taken in and are not done
     */
    record After(String route, HandOver handOver, Optional<LongSupplier> done, int underWayMax, boolean arePayments) {
        /** Payments that wait to be booked, as they are when they are acknowledged. */
        static After unbooked() {
            return new After("bench", new NoHandOver(), Optional.empty(), Integer.MAX_VALUE, true);
        }

        /** Tasks that need no booking, as a backlog for workers. */
        static After backlog() {
            return new After("bench", new NoHandOver(), Optional.empty(), Integer.MAX_VALUE, false);
        }
    }

    Result measure(Duration warmup, Duration window) throws InterruptedException {
        var registry = new SimpleMeterRegistry();

        var provider = new Prejudged(Instant.now(), after.arePayments());
        var intake = new CallbackIntake(
                stores,
                rejected,
                DuplicateStore.NONE,
                after.handOver(),
                () -> Optional.of(identity),
                CertificateRequests.NONE,
                new RuntimeContext(Clock.systemUTC(), System::nanoTime, new SplittableRandom(), registry),
                limits,
                RejectionLimits.standard(),
                table(provider, after.route()));
        intake.start();
        try {
            // One batch in hand, and the next always there when its commit returns; more would be overload.
            var feeder = new Feeder(intake, provider.request, limits.writers() * 2 * limits.batchRows(), after);
            feeder.feedFor(warmup);
            long busyBefore = feeder.busy.sum();
            long storedBefore = feeder.stored.sum();
            long rowsBefore = feeder.counted();
            double commitsBefore = commits(registry);
            BenchCpu.Reading before = cpu.read();
            feeder.feedFor(window);
            BenchCpu.Use use = before.until(cpu.read());
            long rows = feeder.counted() - rowsBefore;
            double batch = (feeder.stored.sum() - storedBefore) / Math.max(1, commits(registry) - commitsBefore);
            return new Result(
                    limits.writers(),
                    Math.round(batch * 10) / 10.0,
                    feeder.busy.sum() - busyBefore,
                    BenchRate.of(rows, use));
        } finally {
            intake.drain(Duration.ofSeconds(10));
        }
    }

    private static double commits(SimpleMeterRegistry registry) {
        return registry.get("tallygate.commit.batch.rows").summary().count();
    }

    private static EndpointTable table(BoundProvider provider, String route) {
        return new EndpointTable(List.of(new Endpoint(
                BenchGateway.ENDPOINT,
                "bench-writer",
                "stripe",
                route,
                provider,
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                false)));
    }

    /** Keeps so many callbacks waiting as long as it feeds. */
    private static final class Feeder {
        private final CallbackIntake intake;
        private final RawRequest request;
        private final Semaphore room;
        private final LongAdder stored = new LongAdder();
        private final LongAdder busy = new LongAdder();
        private final After after;
        private long fed;
        private long ended;

        Feeder(CallbackIntake intake, RawRequest request, int waiting, After after) {
            this.intake = intake;
            this.request = request;
            this.room = new Semaphore(waiting);
            this.after = after;
        }

        long counted() {
            return after.done().map(LongSupplier::getAsLong).orElseGet(stored::sum);
        }

        void feedFor(Duration time) throws InterruptedException {
            long until = System.nanoTime() + time.toNanos();
            while (System.nanoTime() < until) {
                if (isFull()) {
                    TimeUnit.MICROSECONDS.sleep(100);
                    continue;
                }
                room.acquire();
                fed++;
                intake.handle(request, this::answered);
            }
        }

        private boolean isFull() {
            if (after.done().isEmpty() || fed - busy.sum() - ended < after.underWayMax()) {
                return false;
            }
            ended = counted();
            return fed - busy.sum() - ended >= after.underWayMax();
        }

        private void answered(HttpReply reply) {
            (reply.status() == 200 ? stored : busy).increment();
            room.release();
        }
    }

    /** Says of every request that it is genuine and holds another event of the same size; called by one thread. */
    private static final class Prejudged implements BoundProvider {
        private final RawRequest request;
        private final PaymentEvent model;
        private final String idPrefix;
        private final Answer success;
        private final boolean isPayment;
        private long made;

        Prejudged(Instant now, boolean isPayment) {
            this.isPayment = isPayment;
            request = new BenchFeed("writer", now.getEpochSecond()).request(0);
            if (!(BenchVerify.provider().judge(request, Optional.of(now)) instanceof Judgement.Genuine genuine)) {
                throw new IllegalStateException("a callback that was signed right was refused");
            }
            model = genuine.events().getFirst();
            success = genuine.success();
            idPrefix = Long.toUnsignedString(now.toEpochMilli(), 36);
        }

        @Override
        public Judgement judge(RawRequest ignored, Optional<Instant> at) {
            // One to one, and spread over the whole range: providers' ids do not come in order.
            String name = idPrefix + Long.toUnsignedString(made++ * 0x9E3779B97F4A7C15L, 36);
            var event = new PaymentEvent(
                    "evt_" + name,
                    model.eventType(),
                    model.bizType(),
                    "o" + name,
                    "pi_" + name,
                    model.amount(),
                    model.amountMinor(),
                    model.currency(),
                    model.status(),
                    model.occurredAt(),
                    isPayment
                            ? Optional.of(new PaymentEvent.Effect(EffectKind.PAID.code(), "pi_" + name))
                            : Optional.empty(),
                    model.digest(),
                    model.content());
            return new Judgement.Genuine(List.of(event), "", "bench", success);
        }

        @Override
        public Answer tryAgain() {
            return Answer.empty(503);
        }

        @Override
        public boolean isSlow() {
            return false;
        }
    }

    private static final class NoHandOver implements HandOver {
        @Override
        public boolean reserve(String route) {
            return false;
        }

        @Override
        public void release(String route) {
            throw new IllegalStateException("nothing was reserved for route " + route);
        }

        @Override
        public void give(List<LeasedTask> tasks, Duration heldFor) {
            throw new IllegalStateException("nothing was reserved, and " + tasks.size() + " tasks were handed over");
        }
    }
}
