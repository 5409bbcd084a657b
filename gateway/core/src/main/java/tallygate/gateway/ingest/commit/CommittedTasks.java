package tallygate.gateway.ingest.commit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;

/**
 * Lets the gateway notice that a database failover has lost acknowledged webhooks. It remembers the last task that this
 * node stored for each account in each second. A replica that takes over lacks the latest commits, so these samples
 * suffice: {@code LostWebhookAlerts} looks them up, and raises an alert if one is gone. Thread-safe.
 */
public final class CommittedTasks {
    /** New tasks must not displace the lost ones before the failover is noticed. */
    private static final int SECONDS_KEPT = 128;

    private record Sample(TaskId task, long second, int generation) {}

    private final Map<String, Deque<Sample>> bySource = new HashMap<>();
    private int generation;
    private long count;

    /** Returns a store that reports its commits here. */
    public IntakeStore watch(IntakeStore store) {
        return new IntakeStore() {
            @Override
            public List<Insertion> insert(List<NewTask> batch, long owner, Duration lease) {
                List<Insertion> results = store.insert(batch, owner, lease);
                record(batch, results);
                return results;
            }

            @Override
            public Insertion quarantine(NewTask task, String why) {
                Insertion result = store.quarantine(task, why);
                record(List.of(task), List.of(result));
                return result;
            }

            @Override
            public int preferredBatchSize(int rows) {
                return store.preferredBatchSize(rows);
            }

            @Override
            public List<Insertion> release(List<TaskId> ids, long owner) {
                return store.release(ids, owner);
            }

            @Override
            public List<Insertion> find(List<TaskId> ids) {
                return store.find(ids);
            }
        };
    }

    private synchronized void record(List<NewTask> batch, List<Insertion> results) {
        for (int i = 0; i < batch.size(); i++) {
            TaskId task = results.get(i).task();
            // A duplicate names an older task, which retention may remove.
            if (task.equals(batch.get(i).id())) {
                var sample = new Sample(task, TaskIds.instantOf(task).getEpochSecond(), generation);
                Deque<Sample> samples = bySource.computeIfAbsent(batch.get(i).source(), _ -> new ArrayDeque<>());
                Sample last = samples.peekLast();
                if (last != null && last.second() == sample.second() && last.generation() == generation) {
                    samples.removeLast();
                } else if (samples.size() == SECONDS_KEPT) {
                    samples.removeFirst();
                }
                samples.add(sample);
                count++;
            }
        }
    }

    /** Call when a connection was lost or the server has changed. */
    public synchronized void serverMayHaveChanged() {
        generation++;
    }

    /** Changes with each {@link #serverMayHaveChanged}. */
    public synchronized int generation() {
        return generation;
    }

    /** Changes with each new task. */
    public synchronized long count() {
        return count;
    }

    /** The account of each remembered task that was received after that time. */
    public synchronized Map<TaskId, String> since(Instant time) {
        Map<TaskId, String> accounts = new HashMap<>();
        bySource.forEach((source, samples) -> samples.stream()
                .filter(sample -> sample.second() > time.getEpochSecond())
                .forEach(sample -> accounts.put(sample.task(), EffectKeys.account(source))));
        return accounts;
    }

    public synchronized void forget(Set<TaskId> tasks) {
        bySource.values().forEach(samples -> samples.removeIf(sample -> tasks.contains(sample.task())));
    }
}
