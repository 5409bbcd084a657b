package tallygate.loadtest.downstream;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts deliveries per idempotency key, and records each event's key to detect one that changes between attempts.
 * Thread-safe.
 */
public final class EffectBook {
    /**
     * Delivery counts.
     *
     * @param requests all deliveries, including rejected ones
     * @param keys distinct keys applied
     * @param repeats deliveries of an already applied key, harmless to an idempotent receiver
     * @param keyless deliveries without a key
     * @param keyChanges deliveries whose key differs from the event's first one
     * @param amountMinor the sum of {@code effect.deltaMinor}, once per applied key
     */
    public record Sums(long requests, long keys, long repeats, long keyless, long keyChanges, long amountMinor) {}

    private final Map<String, Integer> appliedByKey = new ConcurrentHashMap<>();
    private final Map<String, String> keyOfEvent = new ConcurrentHashMap<>();
    private final LongAdder requests = new LongAdder();
    private final LongAdder repeats = new LongAdder();
    private final LongAdder keyless = new LongAdder();
    private final LongAdder keyChanges = new LongAdder();
    private final LongAdder amountMinor = new LongAdder();

    /** @param key the Idempotency-Key, empty when there was none */
    public void came(String key, String eventId) {
        requests.increment();
        if (key.isEmpty()) {
            keyless.increment();
        } else if (!eventId.isEmpty()) {
            String before = keyOfEvent.putIfAbsent(eventId, key);
            if (before != null && !before.equals(key)) {
                keyChanges.increment();
            }
        }
    }

    public void applied(String key, long deltaMinor) {
        if (appliedByKey.merge(key, 1, Integer::sum) > 1) {
            repeats.increment();
        } else {
            amountMinor.add(deltaMinor);
        }
    }

    public Sums sums() {
        return new Sums(
                requests.sum(), appliedByKey.size(), repeats.sum(), keyless.sum(), keyChanges.sum(), amountMinor.sum());
    }

    /** How often each event's effect was applied, by event id; 0 for one that was only refused. */
    public Map<String, Integer> appliedByEvent() {
        var applied = new TreeMap<String, Integer>();
        keyOfEvent.forEach((event, key) -> applied.put(event, appliedByKey.getOrDefault(key, 0)));
        return applied;
    }
}
