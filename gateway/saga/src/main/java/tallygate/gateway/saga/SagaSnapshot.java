package tallygate.gateway.saga;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored state of a leased saga, from which the planner decides its next transition.
 *
 * @param bizId the order number; empty for none
 * @param age by the database's clock, since the saga was created or, if it locks its order, since it got the lock
 * @param crashes leases lost in a row without anything written
 * @param sequence sends of this saga so far
 * @param entries the requests sent so far, to run steps or to compensate them, by request id
 */
public record SagaSnapshot(
        SagaLease lease,
        SagaId id,
        String type,
        int version,
        String bizId,
        SagaStatus status,
        byte[] payload,
        Duration age,
        int crashes,
        int sequence,
        Map<String, SagaLogEntry> entries) {
    public SagaSnapshot {
        entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    public Optional<SagaLogEntry> entry(Direction direction, int seq) {
        return Optional.ofNullable(entries.get(id.request(direction, seq)));
    }

    /** False also if the request has not been sent. */
    public boolean hasStatus(Direction direction, Step step, StepStatus wanted) {
        return entry(direction, step.seq())
                .filter(entry -> entry.status() == wanted)
                .isPresent();
    }

    public SagaSnapshot with(SagaLogEntry entry) {
        Map<String, SagaLogEntry> all = new LinkedHashMap<>(entries);
        all.put(entry.requestId(), entry);
        return new SagaSnapshot(
                lease,
                id,
                type,
                version,
                bizId,
                status,
                payload,
                age,
                crashes,
                Math.max(sequence, entry.sequence()),
                all);
    }

    /** With these requests instead of its own, in the order of their last sends. */
    public SagaSnapshot withEntries(List<SagaLogEntry> stored) {
        Map<String, SagaLogEntry> all = new LinkedHashMap<>();
        stored.stream()
                .sorted(Comparator.comparingInt(SagaLogEntry::sequence))
                .forEach(entry -> all.put(entry.requestId(), entry));
        return new SagaSnapshot(lease, id, type, version, bizId, status, payload, age, crashes, sequence, all);
    }

    public SagaSnapshot withStatus(SagaStatus next) {
        return new SagaSnapshot(
                lease, id, type, version, bizId, status.to(next), payload, age, crashes, sequence, entries);
    }

    public SagaSnapshot withAge(Duration other) {
        return new SagaSnapshot(lease, id, type, version, bizId, status, payload, other, crashes, sequence, entries);
    }

    /** Advances the age and due times. */
    public SagaSnapshot advancedBy(Duration elapsed) {
        Map<String, SagaLogEntry> all = new LinkedHashMap<>();
        entries.forEach((request, entry) -> all.put(request, entry.advancedBy(elapsed)));
        return new SagaSnapshot(
                lease, id, type, version, bizId, status, payload, age.plus(elapsed), crashes, sequence, all);
    }

    /** Omits the payload, which may contain personal data. */
    @Override
    public String toString() {
        return id + "[" + type + " v" + version + " " + status + " epoch=" + lease.epoch() + " " + entries.values()
                + "]";
    }
}
