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
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** Measures deduplication, commit and acknowledgement of verified 1 KB webhooks, without HTTP. */
final class WriterBenchmark {
    /**
     * The throughput of the commit threads.
     *
     * @param batchRows the average number of rows per commit
     * @param busy callbacks that were shed; 0 in a valid run
     */
    record Result(int connections, double batchRows, long busy, Throughput rate) {}

    private final Supplier<IntakeStore> stores;
    private final RejectedStore rejected;
    private final NodeIdentity identity;
    private final CpuMeter cpu;
    private final Pipeline pipeline;
    private final IngestLimits limits = IngestLimits.standard();

    /** @param stores creates a store for each writer */
    WriterBenchmark(
            Supplier<IntakeStore> stores,
            RejectedStore rejected,
            NodeIdentity identity,
            CpuMeter cpu,
            Pipeline pipeline) {
        this.stores = stores;
        this.rejected = rejected;
        this.identity = identity;
        this.cpu = cpu;
        this.pipeline = pipeline;
    }

    /**
     * What happens to tasks once they are stored.
     *
     * @param done counts completed tasks; empty if nothing works on them, so that stored tasks are counted instead
     * @param inFlightMax the limit on callbacks that are accepted but not completed
     */
    record Pipeline(
            String route, HandOver handOver, Optional<LongSupplier> done, int inFlightMax, boolean arePayments) {
        /** Payments that wait to be booked, as they are when they are acknowledged. */
        static Pipeline unbooked() {
            return new Pipeline("bench", new NoHandOver(), Optional.empty(), Integer.MAX_VALUE, true);
        }

        /** Tasks that need no booking, as a backlog for workers. */
        static Pipeline backlog() {
            return new Pipeline("bench", new NoHandOver(), Optional.empty(), Integer.MAX_VALUE, false);
        }
    }

    Result measure(Duration warmup, Duration window) throws InterruptedException {
        var registry = new SimpleMeterRegistry();

        var provider = new StubProvider(Instant.now(), pipeline.arePayments());
        var intake = new CallbackIntake(
                stores,
                rejected,
                DuplicateStore.NONE,
                pipeline.handOver(),
                () -> Optional.of(identity),
                CertificateRequests.NONE,
                new RuntimeContext(Clock.systemUTC(), System::nanoTime, new SplittableRandom(), registry),
                limits,
                RejectionLimits.standard(),
                table(provider, pipeline.route()));
        intake.start();
        try {
            // Two batches per writer: one is committing and the next is ready. More would be shed.
            var feeder = new Feeder(intake, provider.request, limits.writers() * 2 * limits.batchRows(), pipeline);
            feeder.feedFor(warmup);
            long busyBefore = feeder.busy.sum();
            long storedBefore = feeder.stored.sum();
            long rowsBefore = feeder.counted();
            double commitsBefore = commits(registry);
            CpuMeter.Reading before = cpu.read();
            feeder.feedFor(window);
            CpuMeter.Use use = before.until(cpu.read());
            long rows = feeder.counted() - rowsBefore;
            double batch = (feeder.stored.sum() - storedBefore) / Math.max(1, commits(registry) - commitsBefore);
            return new Result(
                    limits.writers(),
                    Throughput.round1(batch),
                    feeder.busy.sum() - busyBefore,
                    Throughput.of(rows, use));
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
                EventRouting.to(route, false, false),
                provider,
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                Integer.MAX_VALUE,
                Set.of())));
    }

    /** Submits callbacks so that a fixed number is always waiting for a commit. */
    private static final class Feeder {
        private final CallbackIntake intake;
        private final RawRequest request;
        private final Semaphore permits;
        private final LongAdder stored = new LongAdder();
        private final LongAdder busy = new LongAdder();
        private final Pipeline pipeline;
        private long submitted;
        private long completed;

        Feeder(CallbackIntake intake, RawRequest request, int queued, Pipeline pipeline) {
            this.intake = intake;
            this.request = request;
            this.permits = new Semaphore(queued);
            this.pipeline = pipeline;
        }

        long counted() {
            return pipeline.done().map(LongSupplier::getAsLong).orElseGet(stored::sum);
        }

        void feedFor(Duration time) throws InterruptedException {
            long until = System.nanoTime() + time.toNanos();
            while (System.nanoTime() < until) {
                if (isFull()) {
                    TimeUnit.MICROSECONDS.sleep(100);
                    continue;
                }
                permits.acquire();
                submitted++;
                intake.handle(request, this::onReply);
            }
        }

        private boolean isFull() {
            if (pipeline.done().isEmpty() || submitted - busy.sum() - completed < pipeline.inFlightMax()) {
                return false;
            }
            completed = counted();
            return submitted - busy.sum() - completed >= pipeline.inFlightMax();
        }

        private void onReply(HttpReply reply) {
            (reply.status() == 200 ? stored : busy).increment();
            permits.release();
        }
    }

    /** Skips verification and returns a new event of the same size for every request. Not thread-safe. */
    private static final class StubProvider implements BoundProvider {
        private final RawRequest request;
        private final PaymentEvent template;
        private final String idPrefix;
        private final Answer success;
        private final boolean isPayment;
        private long generated;

        StubProvider(Instant now, boolean isPayment) {
            this.isPayment = isPayment;
            request = new SignedRequests("writer", now.getEpochSecond()).request(0);
            Judgement.Genuine genuine = VerificationBenchmark.verify(VerificationBenchmark.provider(), request, now);
            template = genuine.events().getFirst();
            success = genuine.success();
            idPrefix = Long.toUnsignedString(now.toEpochMilli(), 36);
        }

        @Override
        public Judgement judge(RawRequest ignored, Optional<Instant> at) {

            String name = idPrefix + Long.toUnsignedString(SignedRequests.scatter(generated++), 36);
            var event = new PaymentEvent(
                    "evt_" + name,
                    template.eventType(),
                    template.bizType(),
                    "o" + name,
                    "pi_" + name,
                    template.amount(),
                    template.amountMinor(),
                    template.currency(),
                    template.status(),
                    template.occurredAt(),
                    isPayment
                            ? Optional.of(new PaymentEvent.Effect(EffectKind.PAID.code(), "pi_" + name))
                            : Optional.empty(),
                    template.digest(),
                    template.content());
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
