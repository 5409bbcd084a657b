package tallygate.gateway.cli.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Judgement;
import tallygate.callback.provider.catalog.Providers;
import tallygate.signature.RawRequest;

/** Measures the single-threaded cost of verifying and parsing a webhook. */
final class VerificationBenchmark {
    private static final int REQUESTS = 512;
    private static final int WINDOWS = 16;

    /** @param micros CPU time for one callback of 1 KB: signature, JSON, event, digest */
    record Result(double micros) {}

    /** The Stripe definition with the key of the measured endpoint. */
    static BoundProvider provider() {
        var credentials = new Credentials(Map.of("secrets", new Credentials.Value.Texts(List.of(BenchGateway.SECRET))));
        return switch (Providers.builtIn().bind("stripe", BenchGateway.ENDPOINT, credentials)) {
            case Binding.Bound bound -> bound.provider();
            case Binding.Refused refused -> throw new IllegalStateException("stripe: " + refused.problems());
        };
    }

    /**
     * Returns the fastest of several windows, because code that the JIT has not compiled yet would inflate the baseline
     * cost.
     */
    Result measure(Instant now, Duration time) {
        BoundProvider provider = provider();
        var feed = new SignedRequests("verify", now.getEpochSecond());
        List<RawRequest> requests =
                LongStream.range(0, REQUESTS).mapToObj(feed::request).toList();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long minNanos = Long.MAX_VALUE;
        for (int i = 0; i < WINDOWS; i++) {
            long before = threads.getCurrentThreadCpuTime();
            long verified = verifyFor(provider, requests, now, time.toNanos() / WINDOWS);
            minNanos = Math.min(minNanos, (threads.getCurrentThreadCpuTime() - before) / verified);
        }
        return new Result(Math.round(minNanos / 10.0) / 100.0);
    }

    private static long verifyFor(BoundProvider provider, List<RawRequest> requests, Instant now, long nanos) {
        long until = System.nanoTime() + nanos;
        long verified = 0;
        while (verified == 0 || System.nanoTime() < until) {
            for (RawRequest request : requests) {
                verify(provider, request, now);
            }
            verified += requests.size();
        }
        return verified;
    }

    static Judgement.Genuine verify(BoundProvider provider, RawRequest request, Instant now) {
        if (provider.judge(request, Optional.of(now)) instanceof Judgement.Genuine genuine) {
            return genuine;
        }
        throw new IllegalStateException("a correctly signed callback was rejected");
    }
}
