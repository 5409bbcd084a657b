package tallygate.gateway.payment;

import static tallygate.gateway.payment.BookingPace.BATCH_SIZE;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.payment.BookingStore.Booked;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.HandOver;

/**
 * Books events after their ACK, a batch per transaction, and hands their deliveries to this node's worker. It owns no
 * thread: one job calls {@link #bookNew} and another {@link #bookDue}.
 */
public final class Booker {
    private static final Logger log = LoggerFactory.getLogger(Booker.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration SHORT_LOOK_BACK = Duration.ofSeconds(2);
    private static final Duration FULL_LOOK_BACK = Duration.ofDays(36_500);
    private static final Duration FULL_SCAN_INTERVAL = Duration.ofSeconds(5);

    /** This node's worker, and the lease under which it gets tasks. */
    public record Delivery(HandOver worker, long owner, Duration lease) {}

    private final BookingStore dedicated;
    private final BookingStore shared;
    private final Delivery delivery;
    private final RuntimeContext runtime;
    private final BookingQueue queue;
    private final BookingPace pace = new BookingPace();
    private long fullScanDueNanos;
    private volatile @Nullable Sentence lastError;

    /** @param dedicated has a connection of its own, for {@link #bookNew} */
    public Booker(BookingStore dedicated, BookingStore shared, Delivery delivery, RuntimeContext runtime) {
        this.dedicated = dedicated;
        this.shared = shared;
        this.delivery = delivery;
        this.runtime = runtime;
        this.queue = new BookingQueue(runtime.nanos());
        this.fullScanDueNanos = runtime.nanos().getAsLong();
    }

    /** Takes committed tasks that wait in the booking lane. */
    public void add(List<NewTask> tasks) {
        try {
            queue.add(tasks);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Books one batch of the added tasks. */
    public NextRun bookNew() {
        OptionalInt limit = pace.nextBatchLimit(workerCapacity());
        if (limit.isEmpty()) {
            return NextRun.notBefore(BookingPace.CAPACITY_PAUSE);
        }
        List<NewTask> batch = queue.take(limit.getAsInt(), false);
        if (!batch.isEmpty()) {
            book(batch);
        }
        return BookingPace.afterBatch(batch.size(), limit.getAsInt(), queue);
    }

    /** The worker's room for the next task's route. A short queue is booked at once, as if there were enough. */
    private int workerCapacity() {
        return queue.nextRoute(BookingPace.HAND_OVER_MIN)
                .map(delivery.worker()::capacity)
                .orElse(BATCH_SIZE);
    }

    /** Books what is left, at shutdown. */
    public void flush() {
        for (List<NewTask> batch = queue.take(BATCH_SIZE, true);
                !batch.isEmpty();
                batch = queue.take(BATCH_SIZE, true)) {
            book(batch);
        }
    }

    private void book(List<NewTask> batch) {
        Instant now = runtime.clock().instant();
        long began = runtime.nanos().getAsLong();
        Map<TaskId, NewTask> stored = HashMap.newHashMap(batch.size());
        List<PaymentTask> tasks = new ArrayList<>(batch.size());
        for (NewTask task : batch) {
            stored.put(task.id(), task);
            tasks.add(PaymentTask.of(task));
        }
        List<LeasedTask> leased = new ArrayList<>();
        Booked booked;
        try {
            booked = dedicated.bookNew(
                    tasks,
                    (change, isInOrder) -> reserve(change, isInOrder, stored, now, leased),
                    delivery.owner(),
                    delivery.lease());
        } catch (RuntimeException e) {
            leased.forEach(task -> delivery.worker().release(task.route()));
            leased.clear();
            if (e instanceof StoreException) {
                lastError = Sentence.messageOf(e);
            }
            if (!(e instanceof StoreException failure) || !isAboutTheBatch(failure)) {
                throw e;
            }
            log.debug("tasks={} are booked from their rows instead: {}", batch.size(), e.getMessage());
            booked = dedicated.book(List.copyOf(stored.keySet()));
        }
        if (!leased.isEmpty()) {
            delivery.worker().give(leased, Duration.ofNanos(runtime.nanos().getAsLong() - began));
        }
        long deliveries = booked.changes().stream()
                .filter(change -> change.action() == Action.DELIVER)
                .count();
        pace.recordBatch(batch.size(), deliveries);
        committed(booked, leased.size());
    }

    private static boolean isAboutTheBatch(StoreException failure) {
        return failure.kind() == StoreException.Kind.TRANSIENT || failure.kind() == StoreException.Kind.REFUSED;
    }

    private boolean reserve(
            TaskChange change, boolean isInOrder, Map<TaskId, NewTask> stored, Instant now, List<LeasedTask> leased) {
        NewTask task = stored.get(change.task().id());
        if (task == null
                || !(isInOrder
                        ? delivery.worker().reserveInOrder(task.route())
                        : delivery.worker().reserve(task.route()))) {
            return false;
        }
        PaymentTask.Booking booking = change.booking();
        String key = booking.effectKey().isEmpty()
                ? change.relatedKey()
                : booking.info().publicKey(booking.effectKey());
        LeasedTask booked = LeasedTask.handedOver(task, task.id(), now)
                .withBooking(booking.order(), booking.amountMinor(), booking.currency(), booking.info())
                .withEffectKey(key);
        leased.add(isInOrder ? booked.inOrder() : booked);
        return true;
    }

    /** Books one batch of what other nodes, operators or earlier versions have left in the database. */
    public NextRun bookDue() {
        try {
            return bookDueBatch();
        } catch (StoreException e) {
            lastError = Sentence.messageOf(e);
            throw e;
        }
    }

    /** Why booking last failed; empty once {@link #bookDue} has caught up. */
    public Optional<Sentence> lastError() {
        return Optional.ofNullable(lastError);
    }

    private NextRun bookDueBatch() {
        long now = runtime.nanos().getAsLong();
        boolean isFullScan = now - fullScanDueNanos >= 0;
        List<TaskId> due = shared.due(isFullScan ? FULL_LOOK_BACK : SHORT_LOOK_BACK);
        if (due.size() >= BATCH_SIZE) {
            fullScanDueNanos = now;
        } else if (isFullScan) {
            fullScanDueNanos = now + FULL_SCAN_INTERVAL.toNanos();
        }
        Booked booked = due.isEmpty() ? Booked.NOTHING : shared.book(due);
        if (isFullScan || !due.isEmpty()) {
            lastError = null;
        }
        committed(booked, 0);
        return due.size() >= BATCH_SIZE && !booked.changes().isEmpty() ? NextRun.NOW : NextRun.after(POLL_INTERVAL);
    }

    private void committed(Booked booked, int handedOver) {
        int due = 0;
        Map<String, Integer> siblings = new HashMap<>();
        for (TaskChange change : booked.changes()) {
            due += change.action() == Action.DELIVER || change.action() == Action.REOPEN ? 1 : 0;
            if (change.booking().info().booking().isSibling()
                    && !change.task().info().booking().isSibling()) {
                siblings.merge(change.task().event().endpoint(), 1, Integer::sum);
            }
        }
        siblings.forEach((endpoint, count) -> runtime.meters()
                .counter("tallygate.effect.clashes", "endpoint", endpoint)
                .increment(count));
        if (due > handedOver || booked.hasFollowUps()) {
            delivery.worker().wake();
        }
    }
}
