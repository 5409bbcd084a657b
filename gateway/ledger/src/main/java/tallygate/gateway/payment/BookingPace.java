package tallygate.gateway.payment;

import java.time.Duration;
import java.util.OptionalInt;
import tallygate.gateway.runtime.NextRun;

/**
 * Decides how many new events {@link Booker} takes at once, and how long it pauses. Two things make an event cheaper:
 * a large batch, and handing its delivery to the worker in memory, which saves a claim. Used by one thread at a time.
 */
final class BookingPace {
    static final int BATCH_SIZE = 256;

    /** With this many events ready, the booker waits a moment until the worker has room for as many deliveries. */
    static final int HAND_OVER_MIN = 64;

    static final Duration CAPACITY_PAUSE = Duration.ofMillis(4);
    private static final int CAPACITY_PAUSES_MAX = 8;

    /** A batch of this size shows that the node is under load, where a pause makes the next batch larger. */
    private static final int BUSY_FROM = 4;

    private static final Duration BUSY_PAUSE = Duration.ofMillis(15);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    /** Counted since the worker last had room. */
    private int capacityPauses;

    /** In the last batch. Several events often report one movement, and only its delivery needs room in the worker. */
    private double eventsPerDelivery = 1;

    /**
     * Returns how many events to book now, or empty to wait for the worker.
     *
     * @param capacity how many more deliveries the worker can take
     */
    OptionalInt nextBatchLimit(int capacity) {
        if (capacity >= HAND_OVER_MIN) {
            capacityPauses = 0;
            return OptionalInt.of((int) Math.min(capacity * eventsPerDelivery, BATCH_SIZE));
        }
        if (capacityPauses < CAPACITY_PAUSES_MAX) {
            capacityPauses++;
            return OptionalInt.empty();
        }
        // The route stays full, as during its receiver's outage. Booking goes on, and the deliveries are claimed later.
        return OptionalInt.of(BATCH_SIZE);
    }

    void recordBatch(int events, long deliveries) {
        if (deliveries > 0) {
            eventsPerDelivery = Math.max(1, (double) events / deliveries);
        }
    }

    static NextRun afterBatch(int events, int limit, BookingQueue queue) {
        if (events >= limit) {
            return NextRun.NOW;
        }
        if (events >= BUSY_FROM) {
            return NextRun.notBefore(BUSY_PAUSE);
        }
        return NextRun.after(queue.isEmpty() ? IDLE_INTERVAL : BookingQueue.GATHER_TIME.dividedBy(4));
    }
}
