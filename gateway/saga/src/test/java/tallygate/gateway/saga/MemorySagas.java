package tallygate.gateway.saga;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.task.Lease;

/** An in-memory saga store that passes the same contract as the real one. Guards can be removed for mutation tests. */
public final class MemorySagas implements SagaStore {
    private static final long LOCK_PAUSE = Duration.ofSeconds(2).toNanos();

    /** Safeguards that mutation tests remove, to prove that the simulation detects their absence. */
    public enum Guard {
        /** A transition of a lease that was lost is refused. */
        EPOCH,
        /** A request is updated only from its expected state. */
        ENTRY,
        /** A saga that was started before is found again. */
        ONCE,
        /** Two sagas of one business id do not run at the same time. */
        LOCK,
        /** A send is committed before it happens. */
        INTENT,
        /** The direction is written with the first compensation. */
        DIRECTION,
        /** A step without a response counts as possibly executed. */
        MAY_HAVE_RUN
    }

    private final LongSupplier now;
    private final Predicate<Lease> endsTask;
    private final Set<Guard> removed = EnumSet.noneOf(Guard.class);
    private final Map<Long, MemorySaga> rows = new LinkedHashMap<>();
    private final List<Transition.DeadLetter> deadLetters = new ArrayList<>();
    private long last;
    private long changes;
    private long illegalMoves;

    /**
     * @param now the database's time in nanoseconds
     * @param endsTask ends a task that is held under that lease, or says that it is not
     */
    public MemorySagas(LongSupplier now, Predicate<Lease> endsTask) {
        this.now = now;
        this.endsTask = endsTask;
    }

    void without(Guard guard) {
        removed.add(guard);
    }

    private boolean has(Guard guard) {
        return !removed.contains(guard);
    }

    @Override
    public StartResult start(NewSaga saga, Optional<Lease> task) {
        Optional<MemorySaga> before = has(Guard.ONCE) ? find(saga.id()) : Optional.empty();
        if (before.isEmpty() && saga.lock() == SagaDefinition.Lock.REFUSE && saga.takesLock()) {
            Optional<MemorySaga> other = findBlocker(saga.bizId(), 0);
            if (other.isPresent()) {
                return new StartResult.Busy(other.get().saga.id());
            }
        }
        if (task.isPresent() && !endsTask.test(task.get())) {
            return new StartResult.Expired();
        }
        if (before.isPresent()) {
            return new StartResult.Known(saga.id(), before.get().status);
        }
        changes++;
        MemorySaga row = new MemorySaga(++last, saga, now.getAsLong());
        rows.put(row.id, row);
        saga.holder().ifPresent(holder -> {
            row.owner = holder.owner();
            row.epoch = 1;
            row.dueNanos = now.getAsLong() + holder.lease().toNanos();
        });
        return new StartResult.Fresh(snapshot(row));
    }

    private Optional<MemorySaga> find(SagaId id) {
        return rows.values().stream().filter(row -> row.saga.id().equals(id)).findFirst();
    }

    private Optional<MemorySaga> findBlocker(String bizId, long me) {
        return rows.values().stream()
                .filter(row -> row.saga.takesLock() && row.saga.bizId().equals(bizId) && row.id != me)
                .filter(row -> row.hasLock || row.status == SagaStatus.CREATED)
                .min(Comparator.comparing((MemorySaga row) -> !row.hasLock).thenComparingLong(row -> row.id));
    }

    @Override
    public List<SagaSnapshot> claim(Set<NewSaga.Kind> known, int limit, long owner, Duration lease) {
        List<MemorySaga> due = rows.values().stream()
                .filter(row -> !row.isHeld && !row.status.isEnded() && known.contains(row.saga.kind()))
                .filter(row -> row.dueNanos <= now.getAsLong())
                .sorted(Comparator.comparingLong((MemorySaga row) -> row.dueNanos))
                .limit(limit)
                .toList();
        List<SagaSnapshot> claimed = new ArrayList<>();
        for (MemorySaga row : due) {
            row.crashes += row.owner == 0 ? 0 : 1;
            row.owner = owner;
            row.epoch++;
            row.isNudged = false;
            row.dueNanos = now.getAsLong() + lease.toNanos();
            claimed.add(snapshot(row));
        }
        return claimed;
    }

    @Override
    public void makeDue(List<Long> ids) {
        rows.values().stream()
                .filter(row -> row.owner == 0 && ids.contains(row.id))
                .forEach(row -> row.dueNanos = Math.min(row.dueNanos, now.getAsLong()));
    }

    private SagaSnapshot snapshot(MemorySaga row) {
        Map<String, SagaLogEntry> entries = new LinkedHashMap<>();
        row.entries.forEach((request, stored) -> {
            Duration elapsed = Duration.ofNanos(stored.entry().due().toNanos() - (stored.dueNanos() - now.getAsLong()));
            entries.put(request, forgetful(stored.entry().advancedBy(elapsed)));
        });
        return new SagaSnapshot(
                new SagaLease(row.id, row.epoch),
                row.saga.id(),
                row.saga.kind().type(),
                row.saga.kind().version(),
                row.saga.bizId(),
                row.status,
                row.saga.payload(),
                row.saga.takesLock() && row.status == SagaStatus.CREATED
                        ? Duration.ZERO
                        : Duration.ofNanos(now.getAsLong() - row.beganNanos),
                row.crashes,
                row.marks,
                entries);
    }

    private SagaLogEntry forgetful(SagaLogEntry entry) {
        return has(Guard.MAY_HAVE_RUN) || entry.status().isSettled()
                ? entry
                : new SagaLogEntry(
                        entry.requestId(),
                        entry.seq(),
                        entry.direction(),
                        entry.status(),
                        entry.attempts(),
                        entry.attempts(),
                        entry.uncountedSends(),
                        entry.queries(),
                        entry.sequence(),
                        entry.due(),
                        entry.statusUrl(),
                        entry.response(),
                        entry.error());
    }

    @Override
    public Optional<SagaSnapshot> reread(SagaLease lease) {
        return Optional.ofNullable(rows.get(lease.row()))
                .filter(row -> row.epoch == lease.epoch() && row.owner != 0)
                .map(this::snapshot);
    }

    @Override
    public void giveBack(SagaLease lease) {
        MemorySaga row = rows.get(lease.row());
        if (row != null) {
            row.crashes = 0;
            row.owner = row.epoch == lease.epoch() ? 0 : row.owner;
        }
    }

    @Override
    public TransitionResult apply(Transition transition) {
        MemorySaga row = rows.get(transition.lease().row());
        if (row == null) {
            return TransitionResult.LOST;
        }
        boolean isOurs = row.epoch == transition.lease().epoch() || !has(Guard.EPOCH);
        if (!isOurs || (row.status != transition.from() && has(Guard.EPOCH) && has(Guard.DIRECTION))) {
            return TransitionResult.LOST;
        }
        boolean begins = transition.from() == SagaStatus.CREATED && transition.to() != SagaStatus.CREATED;
        if (begins && row.saga.takesLock() && has(Guard.LOCK)) {
            Optional<MemorySaga> other = findBlocker(row.saga.bizId(), row.id);
            if (other.isPresent() && (other.get().hasLock || other.get().id < row.id)) {
                row.dueNanos = now.getAsLong() + LOCK_PAUSE;
                row.owner = 0;
                row.crashes = 0;
                return TransitionResult.LOCKED;
            }
        }
        if (has(Guard.ENTRY)
                && has(Guard.INTENT)
                && !transition.writes().stream().allMatch(write -> row.matchesExpected(write))) {
            return TransitionResult.STALE;
        }
        changes++;
        write(row, transition);
        return TransitionResult.APPLIED;
    }

    private void write(MemorySaga row, Transition transition) {
        if (transition.from() == SagaStatus.CREATED && transition.to() != SagaStatus.CREATED) {
            row.hasLock = row.saga.takesLock();
            row.beganNanos = row.hasLock ? now.getAsLong() : row.beganNanos;
        }
        boolean isTurn = row.status == SagaStatus.RUNNING && transition.to() == SagaStatus.COMPENSATING;
        boolean isLegal = row.status == transition.to() || row.status.next().contains(transition.to());
        illegalMoves += isLegal || !has(Guard.DIRECTION) ? 0 : 1;
        if (has(Guard.DIRECTION) || !isTurn) {
            row.status = transition.to();
        }
        row.crashes = 0;
        for (Transition.Write write : transition.writes()) {
            SagaLogEntry after = write.after();
            if (!has(Guard.INTENT) && write.before().isEmpty()) {
                continue;
            }
            long due = now.getAsLong() + Math.max(0, after.due().toNanos());
            row.entries.put(after.requestId(), new MemorySaga.Stored(after, due));
            row.marks = Math.max(row.marks, after.sequence());
        }
        deadLetters.addAll(transition.details().deadLetters());
        end(row, transition.leaseAction());
        row.isNudged = false;
        if (row.status.isFinal()) {
            row.hasLock = false;
            rows.values().stream()
                    .filter(other -> other.status == SagaStatus.CREATED
                            && other.owner == 0
                            && other.saga.takesLock()
                            && other.saga.bizId().equals(row.saga.bizId()))
                    .findFirst()
                    .ifPresent(next -> next.dueNanos = now.getAsLong());
        }
    }

    private void end(MemorySaga row, Transition.LeaseAction leaseAction) {
        switch (leaseAction) {
            case Transition.LeaseAction.Keep(Duration lease) -> row.dueNanos = now.getAsLong() + lease.toNanos();
            case Transition.LeaseAction.Release(Duration pause) -> {
                row.owner = 0;
                row.dueNanos = now.getAsLong() + (row.isNudged ? 0 : Math.max(0, pause.toNanos()));
            }
            case Transition.LeaseAction.Hold _ -> {
                row.owner = 0;
                row.isHeld = true;
            }
            case Transition.LeaseAction.End _ -> row.owner = 0;
        }
    }

    @Override
    public DeliveryResult deliver(String requestId, int mark, Reply result) {
        Optional<MemorySaga> found = rows.values().stream()
                .filter(row -> row.entries.containsKey(requestId))
                .findFirst();
        return found.isEmpty()
                ? new DeliveryResult.Unknown()
                : found.get().deliver(requestId, mark, result, now.getAsLong());
    }

    /** How often something was written. */
    long changes() {
        return changes;
    }

    long illegalMoves() {
        return illegalMoves;
    }

    /** For checks: every saga as it stands. */
    List<SagaSnapshot> all() {
        return rows.values().stream().map(this::snapshot).toList();
    }

    @Override
    public String toString() {
        return all().toString();
    }

    boolean isHeld(SagaId id) {
        return find(id).map(row -> row.isHeld).orElse(false);
    }

    List<Transition.DeadLetter> deadLetters() {
        return List.copyOf(deadLetters);
    }
}
