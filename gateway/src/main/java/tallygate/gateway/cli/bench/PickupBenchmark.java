package tallygate.gateway.cli.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.callback.handler.Handler;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.work.WorkStore;
import tallygate.gateway.worker.policy.WorkRoute;

/** Measures the latency from COMMIT to handler call for tasks found by polling, such as those another node inserted. */
final class PickupBenchmark {
    private static final String ROUTE = "bench-pickup";
    private static final int INSERTS_PER_SECOND = 100;
    private static final Duration LEASE = Duration.ofSeconds(30);

    /**
     * Latency percentiles.
     *
     * @param perSecond the constant rate at which tasks were inserted
     * @param waiting tasks that had not reached the handler when the measurement ended
     */
    record Result(int perSecond, long tasks, long waiting, long p50Micros, long p95Micros, long p99Micros) {
        static Result of(int perSecond, Map<Long, Long> committed, Map<Long, Long> called) {
            long[] micros = committed.entrySet().stream()
                    .filter(task -> called.containsKey(task.getKey()))
                    .mapToLong(task ->
                            Math.max(0, called.getOrDefault(task.getKey(), task.getValue()) - task.getValue()) / 1_000)
                    .sorted()
                    .toArray();
            return new Result(
                    perSecond,
                    committed.size(),
                    committed.size() - micros.length,
                    percentile(micros, 0.5),
                    percentile(micros, 0.95),
                    percentile(micros, 0.99));
        }

        private static long percentile(long[] sorted, double quantile) {
            return sorted.length == 0 ? 0 : sorted[(int) Math.min(sorted.length - 1, sorted.length * quantile)];
        }
    }

    private final IntakeStore intake;
    private final WorkStore work;
    private final TaskIds ids;
    private final long incarnation;
    private final PaymentEvent template;

    PickupBenchmark(MySqlStores stores, TaskIds ids, long incarnation, Instant now) {
        this.intake = stores.intake("bench-pickup", ids::next);
        this.work = stores.work();
        this.ids = ids;
        this.incarnation = incarnation;
        this.template = VerificationBenchmark.verify(
                        VerificationBenchmark.provider(),
                        new SignedRequests("pickup", now.getEpochSecond()).request(0),
                        now)
                .events()
                .getFirst();
    }

    Result measure(int perSecond, Duration window) throws InterruptedException {
        Map<Long, Long> committed = new ConcurrentHashMap<>();
        Map<Long, Long> called = new ConcurrentHashMap<>();
        Handler recordCall = delivery -> {
            called.putIfAbsent(delivery.taskId(), System.nanoTime());
            return new Outcome.Done("");
        };
        var worker = new BenchWorker(work, incarnation, ROUTE, recordCall, WorkRoute.Limits.DEFAULT);
        try {
            insert(perSecond, window, committed);
            TimeUnit.SECONDS.sleep(1);
        } finally {
            worker.drain();
        }
        return Result.of(perSecond, committed, called);
    }

    private void insert(int perSecond, Duration window, Map<Long, Long> committed) throws InterruptedException {
        long startNanos = System.nanoTime();
        long inserts = window.toMillis() * INSERTS_PER_SECOND / 1_000;
        for (int i = 0; i < inserts; i++) {
            long due = startNanos + i * TimeUnit.SECONDS.toNanos(1) / INSERTS_PER_SECOND;
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            List<NewTask> batch = new ArrayList<>();
            for (int row = 0; row < perSecond / INSERTS_PER_SECOND; row++) {
                batch.add(task(ids.next()));
            }
            intake.insert(batch, incarnation, LEASE);
            long now = System.nanoTime();
            batch.forEach(task -> committed.put(task.id().value(), now));
        }
    }

    /** Event ids have a fixed width, so that a batch in id order is also sorted by event id. */
    private NewTask task(TaskId id) {
        var event = new PaymentEvent(
                "pickup_%019d".formatted(id.value()),
                template.eventType(),
                template.bizType(),
                template.bizId(),
                template.providerTxnId(),
                template.amount(),
                template.amountMinor(),
                template.currency(),
                template.status(),
                template.occurredAt(),
                Optional.empty(),
                template.digest(),
                template.content());
        var request = new SignedRequests("pickup", 0).request(id.value());
        return new NewTask(
                id,
                "bench-pickup",
                BenchGateway.ENDPOINT,
                "stripe",
                ROUTE,
                event,
                "",
                request,
                new NewTask.Start.Due(),
                PaymentInfo.NONE);
    }
}
