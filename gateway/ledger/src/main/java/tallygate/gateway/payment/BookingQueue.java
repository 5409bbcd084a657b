package tallygate.gateway.payment;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;

/**
 * The committed events that this node is about to book. A payment event without an order stays a moment for the sibling
 * that names it, so that the payment is written once. The queue is only a shortcut: what it drops is booked from the
 * database.
 */
final class BookingQueue {
    static final Duration GATHER_TIME = Duration.ofMillis(100);
    /** From here on intake is slowed, so that events are booked before other nodes take them for abandoned. */
    private static final long BYTES_BUSY = 4L << 20;

    private static final long BYTES_MAX = 32L << 20;
    private static final int OVERHEAD_BYTES = 2048;
    private static final int SIBLINGS_MAX = 4;

    /** A full queue slows intake by this much per batch, as long as booking makes progress. */
    private static final Duration BACKPRESSURE = Duration.ofMillis(50);

    private static final Duration STALLED_AFTER = Duration.ofSeconds(1);

    private record Gathering(long sinceNanos, List<NewTask> tasks) {}

    private final LongSupplier nanos;
    private final ArrayDeque<NewTask> ready = new ArrayDeque<>();
    /** By payment id, oldest first. */
    private final Map<String, Gathering> gathering = new LinkedHashMap<>();

    private final Map<String, Integer> readyWithOrder = new HashMap<>();
    private long bytes;
    private long takenNanos;

    BookingQueue(LongSupplier nanos) {
        this.nanos = nanos;
        this.takenNanos = nanos.getAsLong();
    }

    synchronized void add(List<NewTask> tasks) throws InterruptedException {
        if (bytes >= BYTES_BUSY && nanos.getAsLong() - takenNanos < STALLED_AFTER.toNanos()) {
            TimeUnit.NANOSECONDS.timedWait(this, BACKPRESSURE.toNanos());
        }
        if (bytes < BYTES_MAX) {
            tasks.forEach(this::add);
        }
    }

    private void add(NewTask task) {
        bytes += size(task);
        String payment = task.payment().paymentId();
        if (!task.event().bizId().isEmpty()) {
            Gathering siblings = gathering.remove(payment);
            if (siblings != null) {
                ready.addAll(siblings.tasks());
            }
            readyWithOrder.merge(payment, 1, Integer::sum);
            ready.add(task);
        } else if (EffectKeys.collects(":" + task.payment().ledger().effect())
                && !readyWithOrder.containsKey(payment)) {
            gathering
                    .computeIfAbsent(payment, _ -> new Gathering(nanos.getAsLong(), new ArrayList<>(2)))
                    .tasks()
                    .add(task);
        } else {
            ready.add(task);
        }
    }

    /**
     * @param limit is exceeded by a few tasks to keep events with the sibling that names their order
     * @param isFinal whether to stop waiting for siblings
     */
    synchronized List<NewTask> take(int limit, boolean isFinal) {
        takenNanos = nanos.getAsLong();
        for (Iterator<Gathering> all = gathering.values().iterator(); all.hasNext(); ) {
            Gathering oldest = all.next();
            if (!isFinal && takenNanos - oldest.sinceNanos() < GATHER_TIME.toNanos()) {
                break;
            }
            ready.addAll(oldest.tasks());
            all.remove();
        }
        List<NewTask> taken = new ArrayList<>(Math.min(limit, ready.size()));
        while (!ready.isEmpty()
                && (taken.size() < limit || (taken.size() < limit + SIBLINGS_MAX && awaitsNext(taken.getLast())))) {
            NewTask task = ready.removeFirst();
            bytes -= size(task);
            if (!task.event().bizId().isEmpty()) {
                readyWithOrder.computeIfPresent(
                        task.payment().paymentId(), (_, count) -> count == 1 ? null : count - 1);
            }
            taken.add(task);
        }
        notifyAll();
        return taken;
    }

    private boolean awaitsNext(NewTask task) {
        return task.event().bizId().isEmpty()
                && task.payment().paymentId().equals(ready.getFirst().payment().paymentId());
    }

    /** The route of the next task, if at least so many are ready. */
    synchronized Optional<String> nextRoute(int readyMin) {
        return ready.size() < readyMin
                ? Optional.empty()
                : Optional.of(ready.getFirst().route());
    }

    synchronized boolean isEmpty() {
        return bytes == 0;
    }

    private static long size(NewTask task) {
        return (long) OVERHEAD_BYTES + task.request().body().length;
    }
}
