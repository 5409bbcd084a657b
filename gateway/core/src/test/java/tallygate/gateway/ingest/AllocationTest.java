package tallygate.gateway.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.ingest.commit.GroupCommitter;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.signature.RawRequest;

/**
 * Guards the hot path against allocation regressions. Bytes, unlike time, are independent of machine load. The limits
 * are 10% above the values measured without the optimising compiler; raise them only with a reason.
 */
class AllocationTest {
    private static final int CALLBACKS = 2_000;
    private static final long JUDGEMENT_BYTES_MAX = 19_400;
    private static final long ACCEPTED_BYTES_MAX = 20_700;
    private static final long SETTLED_BYTES_MAX = 970;
    private static final long DUPLICATE_BYTES_MAX = 20_600;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void verificationStaysWithinAllocationLimit() {
        BoundProvider provider = StripeSample.provider();
        judge(provider, StripeSample.requests(0, CALLBACKS));
        List<RawRequest> requests = StripeSample.requests(CALLBACKS, CALLBACKS);
        assertThat(bytesEach(() -> judge(provider, requests)))
                .as("bytes allocated to prove and read one callback")
                .isLessThan(JUDGEMENT_BYTES_MAX);
    }

    private static void judge(BoundProvider provider, List<RawRequest> requests) {
        for (RawRequest request : requests) {
            assertGenuine(provider.judge(request, Optional.of(StripeSample.AT)));
        }
    }

    private static void assertGenuine(VerificationResult judgement) {
        if (!(judgement instanceof VerificationResult.Genuine)) {
            throw new AssertionError("a callback that was signed right was refused");
        }
    }

    @Test
    void ingestStaysWithinAllocationLimits() {
        CallbackIntake intake = intake();
        take(intake, StripeSample.requests(0, CALLBACKS));
        write(intake);
        List<RawRequest> requests = StripeSample.requests(CALLBACKS, CALLBACKS);
        assertThat(bytesEach(() -> take(intake, requests)))
                .as("bytes allocated from the request to the writer's queue")
                .isLessThan(ACCEPTED_BYTES_MAX);
        assertThat(bytesEach(() -> write(intake)))
                .as("bytes allocated by the writer, store apart")
                .isLessThan(SETTLED_BYTES_MAX);
        assertThat(bytesEach(() -> take(intake, requests)))
                .as("bytes allocated for a duplicate that is remembered")
                .isLessThan(DUPLICATE_BYTES_MAX);
    }

    private static CallbackIntake intake() {
        Clock clock = Clock.fixed(StripeSample.AT, ZoneOffset.UTC);
        Optional<NodeIdentity> identity = Optional.of(new NodeIdentity(new TaskIds(1, 0, clock), 7));
        return new CallbackIntake(
                DiscardingStore::new,
                new InMemoryStore(clock),
                DuplicateStore.NONE,
                new RecordingHandOver(Integer.MAX_VALUE),
                () -> identity,
                CertificateRequests.NONE,
                new RuntimeContext(
                        clock, () -> 0, new SplittableRandom(1), new PrometheusMeterRegistry(PrometheusConfig.DEFAULT)),
                IngestLimits.standard(),
                RejectionLimits.standard(),
                StripeSample.table());
    }

    private static void take(CallbackIntake intake, List<RawRequest> requests) {
        for (RawRequest request : requests) {
            intake.handle(request, reply -> {
                if (reply.status() != 200) {
                    throw new AssertionError("answered " + reply.status());
                }
            });
        }
    }

    private static void write(CallbackIntake intake) {
        GroupCommitter committer = intake.committers().getFirst();
        while (committer.step() == 0) {
            Thread.onSpinWait();
        }
    }

    private long bytesEach(Runnable all) {
        long before = threads.getCurrentThreadAllocatedBytes();
        all.run();
        return (threads.getCurrentThreadAllocatedBytes() - before) / CALLBACKS;
    }
}
