package tallygate.gateway.ingest.endpoint;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import tallygate.callback.provider.HeldKey;
import tallygate.gateway.history.EndpointCounts;
import tallygate.gateway.runtime.Meters;
import tallygate.gateway.task.intake.Insertion;
import tallygate.signature.Reason;

/** Metrics of one endpoint. Rows are counted only once committed. */
public final class EndpointMeters {
    /** The kind of response sent. */
    public enum ResponseKind {
        ACKNOWLEDGED("acknowledged"),
        /** Verified, but without events. */
        NOTHING_TO_STORE("nothing-to-store"),
        HANDSHAKE("handshake"),
        HINT("hint"),
        REFUSED("refused"),
        PROBE("probe"),
        /** Rate-limited before verification. */
        LIMITED("limited"),
        OTHER_METHOD("other-method"),
        TRY_AGAIN("try-again");

        private final String code;

        ResponseKind(String code) {
            this.code = code;
        }
    }

    private static final String ACKNOWLEDGED = "tallygate.callbacks.acknowledged";
    private static final String REJECTIONS = "tallygate.verify.failures";
    private static final String BY_KEY = "tallygate.key.callbacks";
    private static final String DUPLICATE = "duplicate";

    public final Counter stored;
    public final Counter cacheHits;
    final Counter databaseDuplicates;
    public final Counter batchDuplicates;
    final Counter conflicts;
    final Counter effectClashes;
    public final Counter quarantined;
    final Counter held;
    public final Counter faults;
    public final Counter cvvRedactions;
    private final Counter newCallbacks;
    private final Counter duplicateCallbacks;
    private final Map<String, KeyMeter> byKey;
    private final AtomicLong lastVerifiedMillis = new AtomicLong();
    private final MeterRegistry registry;
    private final String endpoint;

    private final EnumCounters<ResponseKind> responses;
    private final EnumCounters<Reason> rejections;

    public EndpointMeters(MeterRegistry registry, String endpoint, List<HeldKey> keys) {
        this.registry = registry;
        this.endpoint = endpoint;
        Meters meters = Meters.in(registry).tag("endpoint", endpoint);
        byKey = byKey(meters, keys);
        stored = meters.counter("tallygate.events.stored", "Events stored for the first time.");
        cacheHits = meters.counter("tallygate.dedup.cache.hits", "Duplicates found in the dedup cache.");
        databaseDuplicates =
                meters.counter("tallygate.dedup.database.duplicates", "Duplicates that the unique index found.");
        batchDuplicates = meters.counter(
                "tallygate.dedup.batch.duplicates", "Duplicates committed in the same batch as their first delivery.");
        conflicts =
                meters.counter("tallygate.conflicts", "Events redelivered with different content; each needs review.");
        effectClashes = meters.counter("tallygate.effect.clashes", "Events whose effect key belongs to another task.");
        quarantined =
                meters.counter("tallygate.quarantined", "Events quarantined because the database rejected their row.");
        held = meters.counter("tallygate.held", "Stored events held for an operator or a confirmation.");
        faults = meters.counter("tallygate.provider.faults", "Unexpected errors of a provider definition; a bug.");
        cvvRedactions = meters.counter(
                "tallygate.card.values.dropped", "Callbacks stored with their card verification values removed.");
        String acknowledged = "Acknowledged callbacks, each counted once whatever its events and routes.";
        newCallbacks = meters.tag("result", "new").counter(ACKNOWLEDGED, acknowledged);
        duplicateCallbacks = meters.tag("result", DUPLICATE).counter(ACKNOWLEDGED, acknowledged);
        responses = new EnumCounters<>(
                ResponseKind.values(),
                a -> meters.tag("answer", a.code).counter("tallygate.callbacks", "Responses to callbacks."));
        rejections = new EnumCounters<>(
                Reason.values(), r -> meters.tag("reason", r.code()).counter(REJECTIONS, "Callbacks rejected."));
    }

    /**
     * The webhooks of each endpoint since the start, also of one that a reload has removed. A provider's self-test with
     * a wrong signature is no rejection.
     */
    public static Map<String, EndpointCounts> totals(MeterRegistry registry) {
        Map<String, EndpointCounts> totals = new HashMap<>();
        for (String name : List.of(ACKNOWLEDGED, REJECTIONS)) {
            for (Counter counter : registry.find(name).counters()) {
                totals.merge(
                        String.valueOf(counter.getId().getTag("endpoint")), countsOf(counter), EndpointCounts::plus);
            }
        }
        return totals;
    }

    private static EndpointCounts countsOf(Counter counter) {
        long count = (long) counter.count();
        Meter.Id id = counter.getId();
        if (id.getName().equals(REJECTIONS)) {
            return new EndpointCounts(0, 0, Reason.PROBE.code().equals(id.getTag("reason")) ? 0 : count);
        }
        return DUPLICATE.equals(id.getTag("result"))
                ? new EndpointCounts(0, count, 0)
                : new EndpointCounts(count, 0, 0);
    }

    /** Usage of one key since the node started. */
    private record KeyMeter(Counter callbacks, AtomicLong lastMillis) {}

    /** Two slots may hold one key; it is counted under the first. */
    private static Map<String, KeyMeter> byKey(Meters meters, List<HeldKey> keys) {
        Map<String, KeyMeter> counters = new HashMap<>();
        for (HeldKey key : keys) {
            counters.computeIfAbsent(
                    key.id(),
                    id -> new KeyMeter(
                            meters.tag("key", id)
                                    .tag("slot", key.slot())
                                    .counter(BY_KEY, "Verified callbacks by signing key."),
                            new AtomicLong()));
        }
        return Map.copyOf(counters);
    }

    /**
     * Counts a verified callback. It may be older than the latest, if it was rejected at first and has been verified
     * again. A key that is not among the endpoint's own, such as one that came with the request, is not counted.
     */
    public void signedWith(String keyId, Instant arrivedAt) {
        keepLatest(lastVerifiedMillis, arrivedAt.toEpochMilli());
        KeyMeter meter = byKey.get(keyId);
        if (meter != null) {
            meter.callbacks().increment();
            keepLatest(meter.lastMillis(), arrivedAt.toEpochMilli());
        }
    }

    private static void keepLatest(AtomicLong latest, long millis) {
        latest.accumulateAndGet(millis, Math::max);
    }

    /** Callbacks verified with this key since startup, and the time of the latest. */
    public KeyUse use(HeldKey key) {
        KeyMeter meter = byKey.get(key.id());
        return new KeyUse(
                key, verified(Tags.of("key", key.id())), meter == null ? Optional.empty() : time(meter.lastMillis()));
    }

    /** Callbacks verified since startup, also with keys that a reload has removed. */
    public long verified() {
        return verified(Tags.empty());
    }

    /** Reads the registry, since a key gets another counter when a reload moves it to another slot. */
    private long verified(Tags tags) {
        return registry.find(BY_KEY).tags(tags.and("endpoint", endpoint)).counters().stream()
                .mapToLong(counter -> (long) counter.count())
                .sum();
    }

    /** When the latest callback was verified, with whichever key. */
    public Optional<Instant> lastVerified() {
        return time(lastVerifiedMillis);
    }

    private static Optional<Instant> time(AtomicLong millis) {
        return Optional.of(millis.getOpaque()).filter(at -> at != 0).map(Instant::ofEpochMilli);
    }

    /** Rejected requests since startup. */
    public long refused() {
        return rejections.sum();
    }

    /** One row, once it is known to be committed. */
    public void committed(Insertion insertion, boolean isHeld) {
        switch (insertion) {
            case Insertion.Fresh _, Insertion.Earlier _, Insertion.Unbooked _ -> {
                stored.increment();
                if (isHeld) {
                    held.increment();
                }
            }
            case Insertion.Duplicate _ -> databaseDuplicates.increment();
            case Insertion.Conflict _ -> conflicts.increment();
            case Insertion.EffectTaken _ -> {
                stored.increment();
                effectClashes.increment();
            }
            case Insertion.Quarantined _ -> quarantined.increment();
        }
    }

    /** @param isDuplicate it has events, and all were known */
    public void acknowledged(boolean isDuplicate) {
        (isDuplicate ? duplicateCallbacks : newCallbacks).increment();
    }

    public void countResponse(ResponseKind kind) {
        responses.increment(kind);
    }

    public void refused(Reason reason) {
        rejections.increment(reason);
    }

    /** Keeps each key's last use across a reload; the counters live in the registry already. */
    public void continueFrom(EndpointMeters previous) {
        keepLatest(lastVerifiedMillis, previous.lastVerifiedMillis.get());
        previous.byKey.forEach((id, before) -> {
            KeyMeter meter = byKey.get(id);
            if (meter != null) {
                keepLatest(meter.lastMillis(), before.lastMillis().get());
            }
        });
    }
}
