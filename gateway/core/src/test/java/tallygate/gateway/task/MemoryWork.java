package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.task.work.LateResultRule;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Transitions and renewals of the in-memory {@link WorkStore}. */
final class MemoryWork {
    private final MemoryTasks tasks;
    private final MemoryProbes probes;
    private final Set<InMemoryStore.Guard> removed = EnumSet.noneOf(InMemoryStore.Guard.class);

    MemoryWork(MemoryTasks tasks, MemoryProbes probes) {
        this.tasks = tasks;
        this.probes = probes;
    }

    void without(InMemoryStore.Guard guard) {
        removed.add(guard);
    }

    Set<Lease> apply(List<TaskTransition> transitions) {
        if (transitions.size() > 256
                || transitions.stream()
                                .map(transition -> transition.lease().id())
                                .distinct()
                                .count()
                        < transitions.size()) {
            throw new IllegalArgumentException("at most 256 moves, each of another task, got " + transitions.size());
        }
        Set<Lease> lost = new HashSet<>();
        for (TaskTransition transition : transitions) {
            MemoryRow row = held(transition.lease());
            if (row != null) {
                write(row, transition);
            } else if (!isApplied(transition)) {
                lost.add(transition.lease());
            }
        }
        return lost;
    }

    private @org.jspecify.annotations.Nullable MemoryRow held(Lease lease) {
        return tasks.find(lease.id())
                .filter(row -> row.status == TaskStatus.PROCESSING || removed.contains(InMemoryStore.Guard.STATUS))
                .filter(row -> row.epoch == lease.epoch() || removed.contains(InMemoryStore.Guard.EPOCH))
                .orElse(null);
    }

    /** The same epoch in the state this move leads to: only the holder of that epoch can have done it. */
    private boolean isApplied(TaskTransition transition) {
        return tasks.find(transition.lease().id())
                .filter(row -> row.status == transition.target()
                        && row.epoch == transition.lease().epoch())
                .isPresent();
    }

    private void write(MemoryRow row, TaskTransition transition) {
        Instant now = tasks.now();
        if (removed.contains(InMemoryStore.Guard.STATUS)) {
            // A statement without the guard does not look at the state it changes.
            tasks.change(row, () -> row.status = TaskStatus.PROCESSING);
        }
        switch (transition) {
            case TaskTransition.Done done -> {
                row.doneEpoch = row.epoch;
                end(row, TaskStatus.SUCCESS, LastOutcome.NONE, row.lastError);
                if (done.probeAfter().isPositive() && !removed.contains(InMemoryStore.Guard.PROBE)) {
                    probes.note(row.id, ProbeStore.Cause.DONE, done.probeAfter());
                }
            }
            case TaskTransition.Fail fail -> {
                end(row, TaskStatus.FAILED, fail.outcome(), MemoryRow.cut(fail.error()));
                if (fail.isProbed()) {
                    probes.note(row.id, ProbeStore.Cause.FAILED, Duration.ZERO);
                }
            }
            case TaskTransition.Lost lost -> {
                int crashes = row.crashes;
                end(row, TaskStatus.FAILED, LastOutcome.UNKNOWN, MemoryRow.cut(lost.error()));
                row.attempts--;
                row.crashes = crashes;
            }
            case TaskTransition.Retry retry -> {
                toPending(tasks, row, later(now, retry.delay()), WaitReason.NONE, 0);
                row.retryCount++;
                row.statusUrl = "";
                row.crashes = 0;
                row.lastOutcome = retry.outcome();
                row.lastError = MemoryRow.cut(retry.error());
            }
            case TaskTransition.Park park -> {
                boolean takesBack = !removed.contains(InMemoryStore.Guard.WAIT_TAKES_START_BACK);
                int takenBack = park.reason().isBeforeStart() && takesBack ? 1 : 0;
                row.retryCount += removed.contains(InMemoryStore.Guard.WAIT_IS_NO_TRY) ? 1 : 0;
                boolean hasOrderArrived = park.reason() == WaitReason.EARLY && row.isSignalled;
                WaitReason reason = hasOrderArrived ? WaitReason.NONE : park.reason();
                toPending(tasks, row, hasOrderArrived ? now : later(now, park.delay()), reason, takenBack);
                row.statusUrl = park.reason().isBeforeStart() ? row.statusUrl : park.statusUrl();
                row.crashes = park.reason().isBeforeStart() ? row.crashes : 0;
                if (reason != WaitReason.BREAKER || row.lastOutcome == LastOutcome.NONE) {
                    row.lastError = MemoryRow.cut(park.error());
                }
            }
            case TaskTransition.Release _ -> toPending(tasks, row, now, WaitReason.NONE, 1);
        }
    }

    private static Instant later(Instant now, Duration delay) {
        return now.plusMillis(Math.max(0, delay.toMillis()));
    }

    private void end(MemoryRow row, TaskStatus status, LastOutcome outcome, Sentence error) {
        tasks.change(row, () -> {
            row.status = StatusMoves.checked(row.status, status);
            row.next = tasks.now();
            row.owner = 0;
            row.crashes = 0;
            row.lastOutcome = outcome;
            row.lastError = error;
        });
    }

    static void toPending(MemoryTasks tasks, MemoryRow row, Instant due, WaitReason wait, int startsTakenBack) {
        tasks.change(row, () -> {
            row.status = StatusMoves.checked(row.status, TaskStatus.PENDING);
            row.next = due;
            row.owner = 0;
            row.wait = wait;
            row.attempts -= startsTakenBack;
        });
    }

    Set<Lease> renew(List<Lease> leases, Duration lease) {
        if (leases.size() > 256) {
            throw new IllegalArgumentException("at most 256 leases, got " + leases.size());
        }
        Set<Lease> lost = new HashSet<>();
        for (Lease held : leases) {
            MemoryRow row = held(held);
            if (row == null) {
                lost.add(held);
            } else {
                tasks.change(row, () -> row.next = tasks.now().plusMillis(lease.toMillis()));
            }
        }
        return lost;
    }

    WorkStore.TakeOverResult takeOver(LateResults.Result result, Set<String> routes, long owner, Duration lease) {
        MemoryRow row = tasks.find(new TaskId(result.taskId())).orElse(null);
        if (row == null) {
            return new WorkStore.TakeOverResult.Ended();
        }
        var rule = new LateResultRule(
                row.status, row.wait == WaitReason.HELD, row.epoch, row.attempts > 0, row.doneEpoch, row.epoch, false);
        return switch (rule.decide(result.deliveryNumber(), result.outcome())) {
            case ENDED -> new WorkStore.TakeOverResult.Ended();
            case SUPERSEDED -> new WorkStore.TakeOverResult.Superseded();
            case REPORT -> rule.isHeld() ? new WorkStore.TakeOverResult.Held() : new WorkStore.TakeOverResult.Ended();
            case APPLY -> takeOver(row, routes, owner, lease);
        };
    }

    private WorkStore.TakeOverResult takeOver(MemoryRow row, Set<String> routes, long owner, Duration lease) {
        LeasedTask task = row.leased(tasks.now());
        if (!routes.contains(task.route())) {
            return new WorkStore.TakeOverResult.OtherRoute(task.route());
        }
        tasks.change(row, () -> {
            row.status = TaskStatus.PROCESSING;
            row.epoch++;
            row.owner = owner;
            row.wait = WaitReason.NONE;
            row.next = tasks.now().plusMillis(lease.toMillis());
        });
        return new WorkStore.TakeOverResult.Leased(row.leased(tasks.now()), false);
    }
}
