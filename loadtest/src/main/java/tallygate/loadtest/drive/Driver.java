package tallygate.loadtest.drive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import tallygate.loadtest.measure.CpuUse;
import tallygate.loadtest.measure.CpuWatch;
import tallygate.loadtest.measure.LatencySummary;

/** Generates load and measures it over a time window. */
public final class Driver {
    /**
     * The parameters of a run.
     *
     * @param threads selector loops, each using up to one core
     * @param warmup responses in this period are counted but not measured
     * @param window zero runs until the feed is exhausted
     */
    public record Plan(Model model, int threads, Duration warmup, Duration window) {}

    /** When messages are sent. */
    public sealed interface Model {
        /** Each connection sends its next request as soon as it has a response. */
        record Closed() implements Model {}

        /** Poisson arrivals, independent of responses. */
        record Open(double perSecond, long seed) implements Model {}
    }

    /** The requests to send. */
    public record Messages(int size, IntFunction<ByteBuffer> request) {}

    private final Aim aim;
    private final CpuWatch cpu;
    private final LongSupplier nanos;

    public Driver(Aim aim, CpuWatch cpu, LongSupplier nanos) {
        this.aim = aim;
        this.cpu = cpu;
        this.nanos = nanos;
    }

    /** @throws InterruptedException when the run was interrupted; all its threads have ended then */
    public DriveResult run(Plan plan, Messages messages) throws IOException, InterruptedException {
        // Collect garbage now: a sender pause during the run would be attributed to the target.
        System.gc();
        long start = nanos.getAsLong();
        long windowStart = start + plan.warmup().toNanos();
        boolean isUntilFeedEnds = plan.window().isZero();
        long end =
                isUntilFeedEnds ? Traffic.NOTHING : windowStart + plan.window().toNanos();
        var cursor = new Cursor(messages.size());
        var runs = new ArrayList<Run>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (int i = 0; i < plan.threads(); i++) {
                runs.add(start(plan, messages, cursor, new Span(start, windowStart, end), i, threads));
            }
            try {
                pauseUntil(windowStart, runs);
                CpuWatch.Reading before = cpu.read();
                pauseUntil(end, runs);
                CpuUse use = before.until(cpu.read());
                for (Run run : runs) {
                    run.loop().get();
                }
                double seconds = (nanos.getAsLong() - start) / 1e9;
                return result(runs, use, !isUntilFeedEnds && cursor.isUsedUp(), seconds);
            } catch (ExecutionException e) {
                throw new IOException("a load thread failed: " + e.getCause(), e.getCause());
            } finally {
                threads.shutdownNow();
            }
        }
    }

    /** The result of {@link #runOnce}. */
    public record Answers(Books books, Map<Integer, Long> statuses, BitSet accepted) {}

    /** Runs custom traffic to completion on the calling thread, without a measurement window. */
    public static Answers runOnce(Aim aim, Messages messages, Traffic traffic, LongSupplier nanos) throws IOException {
        var recorder = new ResponseRecorder(Long.MIN_VALUE, Traffic.NOTHING);
        try (var loop = new DriveLoop(aim, messages.request(), traffic, recorder, nanos)) {
            loop.run();
        }
        return new Answers(recorder.books(), recorder.statuses(), recorder.accepted());
    }

    private record Span(long start, long windowStart, long end) {}

    private record Run(ResponseRecorder recorder, Traffic traffic, Future<?> loop) {}

    private Run start(Plan plan, Messages messages, Cursor cursor, Span span, int number, ExecutorService threads)
            throws IOException {
        var recorder = new ResponseRecorder(span.windowStart(), span.end());
        Traffic traffic = traffic(plan, cursor, span, number);
        var loop = new DriveLoop(aim.share(number, plan.threads()), messages.request(), traffic, recorder, nanos);
        if (traffic instanceof OpenTraffic open) {
            threads.submit(() -> open.wakeOnArrivals(loop::wake, nanos));
        }
        return new Run(recorder, traffic, threads.submit(() -> {
            try (loop) {
                loop.run();
            }
            return null;
        }));
    }

    private Traffic traffic(Plan plan, Cursor cursor, Span span, int number) {
        return switch (plan.model()) {
            case Model.Closed _ -> new ClosedTraffic(cursor, span.end());
            case Model.Open open -> {
                Duration length = plan.warmup().plus(plan.window());
                var schedule = Schedule.poisson(open.perSecond() / plan.threads(), length, open.seed() + number);
                yield new OpenTraffic(
                        schedule, cursor, span.start(), aim.patience().toNanos());
            }
        };
    }

    /** Returns early when all loops have ended by themselves. */
    private void pauseUntil(long until, List<Run> runs) throws InterruptedException {
        for (long left = until - nanos.getAsLong(); left > 0; left = until - nanos.getAsLong()) {
            if (runs.stream().allMatch(run -> run.loop().isDone())) {
                return;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(left, 20_000_000));
        }
    }

    private static DriveResult result(List<Run> runs, CpuUse use, boolean usedUp, double seconds) {
        ResponseRecorder sum = runs.getFirst().recorder();
        runs.stream().skip(1).forEach(run -> sum.add(run.recorder()));
        long unsent = runs.stream()
                .mapToLong(run -> run.traffic() instanceof OpenTraffic open ? open.unsent() : 0)
                .sum();
        Map<String, Double> microsPerAccepted = new TreeMap<>();
        use.micros()
                .keySet()
                .forEach(name -> microsPerAccepted.put(name, use.microsEach(name, sum.acceptedInWindow())));
        var window = new DriveResult.Window(
                use.seconds(),
                Math.round(10 * sum.acceptedInWindow() / use.seconds()) / 10.0,
                sum.acceptedInWindow(),
                sum.answeredInWindow(),
                LatencySummary.of(sum.latency()),
                LatencySummary.of(sum.refusalLatency()),
                use,
                microsPerAccepted);
        var whole = new DriveResult.Whole(
                sum.books(),
                sum.statuses(),
                sum.connectFailures(),
                unsent,
                usedUp,
                Math.round(seconds * 1000) / 1000.0);
        return new DriveResult(window, whole, sum.accepted());
    }
}
