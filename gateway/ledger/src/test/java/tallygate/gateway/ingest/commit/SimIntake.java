package tallygate.gateway.ingest.commit;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.ingest.RecordingAlerts;
import tallygate.gateway.ingest.SimNode;
import tallygate.gateway.ingest.TextProvider;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.endpoint.RejectionMonitors;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.trace.Spans;
import tallygate.signature.RawRequest;

/** A node's writer and dedup cache without their thread, for a simulation that steps them. */
public final class SimIntake {
    private final Outside outside;
    private final Shared shared;
    private final IngestLimits limits;
    private final DedupCache cache;
    private final GroupCommitter committer;

    /** What belongs to one incarnation of a node. */
    public record Outside(
            IntakeStore store,
            HandOver handOver,
            TaskIds ids,
            long owner,
            Duration lease,
            InstantSource clock,
            LongSupplier nanos,
            RandomGenerator random) {}

    /** Meters shared by many nodes, because they are expensive to build. */
    public static final class Shared {
        private final IngestMetrics metrics;
        private final RejectionMonitors monitors;
        private final Map<String, ActiveEndpoint> activeEndpoints = new ConcurrentHashMap<>();

        public Shared(MeterRegistry registry) {
            metrics = IngestMetrics.in(registry, Spans.NONE);
            monitors = new RejectionMonitors(RejectionLimits.standard().alarm(), new RecordingAlerts(), registry);
        }

        private ActiveEndpoint activeEndpoint(String route) {
            return activeEndpoints.computeIfAbsent(route, name -> ActiveEndpoint.of(endpoint(name), metrics, monitors));
        }

        private static Endpoint endpoint(String route) {
            return new Endpoint(
                    "shop-" + route,
                    "shop",
                    "text",
                    EventRouting.to(route, false, false),
                    new TextProvider(false),
                    Set.of("POST"),
                    List.of(),
                    IpAllowList.everyone(),
                    Integer.MAX_VALUE,
                    Set.of());
        }
    }

    /** @param isDigestCompared false: without the guard that a hit counts for equal content alone */
    public SimIntake(Outside outside, Shared shared, boolean isDigestCompared) {
        this.outside = outside;
        this.shared = shared;
        limits = limits(outside.lease());
        cache = isDigestCompared ? new DedupCache(1 << 20) : new BlindCache();
        NodeIdentity identity = new NodeIdentity(outside.ids(), outside.owner());
        committer = new GroupCommitter(
                outside.store(),
                outside.handOver(),
                cache,
                new StoreBreaker(limits.responseTimeout()),
                () -> Optional.of(identity),
                shared.metrics,
                outside.clock(),
                outside.nanos(),
                outside.random(),
                SimNode.uncounted(shared.metrics),
                limits);
    }

    private static IngestLimits limits(Duration lease) {
        IngestLimits usual = IngestLimits.standard();
        return new IngestLimits(
                1,
                usual.batchRows(),
                usual.batchBytes(),
                usual.queueRows(),
                usual.queueBytes(),
                lease.dividedBy(2),
                lease,
                usual.cacheBytes(),
                usual.dedupMemory(),
                usual.verifyThreads(),
                usual.verifyQueue(),
                usual.largeBodyBytes());
    }

    /** A cache that takes every known id for the same content. */
    private static final class BlindCache extends DedupCache {
        private final Map<DedupKey, CachedRow> all = new ConcurrentHashMap<>();

        BlindCache() {
            super(0);
        }

        @Override
        public Optional<CachedRow> find(DedupKey key, byte[] digest) {
            return Optional.ofNullable(all.get(key));
        }

        @Override
        void put(DedupKey key, byte[] digest, TaskId task, int generation) {
            all.put(key, new CachedRow(0, 0, task.value()));
        }
    }

    /** One genuine callback. The answer names the task that it was acknowledged with; empty: send it again. */
    public void deliver(String route, PaymentEvent event, RawRequest request, Consumer<Optional<TaskId>> answer) {
        DedupKey key = new DedupKey("shop", event.eventId());
        var known = cache.find(key, event.digest());
        if (known.isPresent()) {
            answer.accept(Optional.of(Receipt.of(known.get()).task()));
            return;
        }
        var submission = new Submission(1) {
            @Override
            protected void stored(List<Receipt> all) {
                answer.accept(Optional.of(all.getFirst().task()));
            }

            @Override
            protected void unavailable(ShedReason why) {
                answer.accept(Optional.empty());
            }
        };
        long now = outside.nanos().getAsLong();
        var pending = new PendingEvent(
                shared.activeEndpoint(route),
                key,
                new PendingEvent.Row(
                        shared.activeEndpoint(route)
                                .endpoint()
                                .routing()
                                .route("shop", event, EventRouting.Origin.SINGLE)
                                .getFirst(),
                        request,
                        Sentence.EMPTY,
                        false,
                        request.body().length + event.content().length),
                new PendingEvent.Slot(submission, 0),
                now + limits.responseTimeout().toNanos());
        committer.offer(pending, now).ifPresent(submission::notStored);
    }

    /** @return nanoseconds until the next step, 0 for at once, {@link Long#MAX_VALUE} for when something is delivered */
    public long step() {
        return committer.step();
    }
}
