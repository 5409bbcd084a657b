package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Samples;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.HandOver;

/** How the size of a batch follows the worker's free capacity. */
class BookerTest {
    private final List<Integer> batches = new ArrayList<>();
    private int capacity;
    private int eventsPerDelivery = 1;

    private final Booker booker = new Booker(
            new CountingStore(),
            new CountingStore(),
            new Booker.Delivery(new Worker(), 1, Duration.ofSeconds(30)),
            new RuntimeContext(Clock.systemUTC(), () -> 0, new Random(1), new SimpleMeterRegistry()));

    @Test
    void booksNoMoreThanTheWorkerCanTake() {
        capacity = 100;
        add(250);

        bookTimes(3);

        assertThat(batches).containsExactly(100, 100, 50);
    }

    @Test
    void countsOnlyDeliveriesAgainstTheCapacity() {
        capacity = 75;
        eventsPerDelivery = 3;
        add(400);

        bookTimes(3);

        assertThat(batches).containsExactly(75, 225, 100);
    }

    @Test
    void keepsEventsWithTheSiblingThatNamesTheirOrder() {
        capacity = 100;
        for (int payment = 0; payment < 50; payment++) {
            booker.add(List.of(
                    checkoutEvent(payment, 1, ""),
                    checkoutEvent(payment, 2, "order-" + payment),
                    checkoutEvent(payment, 3, "")));
        }

        bookTimes(2);

        assertThat(batches).as("the hundredth event is the first of a payment").containsExactly(101, 49);
    }

    @Test
    void waitsForABusyWorker() {
        add(100);
        assertThat(booker.bookNew().delay()).isPositive();
        assertThat(batches).isEmpty();

        capacity = 80;
        booker.bookNew();

        assertThat(batches).containsExactly(80);
    }

    @Test
    void waitsOnlyOnceForAWorkerThatStaysFull() {
        add(600);
        bookTimes(8);
        assertThat(batches).isEmpty();

        bookTimes(3);

        assertThat(batches).containsExactly(256, 256, 88);
    }

    @Test
    void booksAFewEventsAtOnceThoughTheWorkerIsFull() {
        add(3);

        booker.bookNew();

        assertThat(batches).containsExactly(3);
    }

    private void add(int events) {
        booker.add(LongStream.rangeClosed(1, events)
                .mapToObj(id -> Samples.due(new TaskId(id), "evt_" + id).task())
                .toList());
    }

    private static NewTask checkoutEvent(int payment, int number, String order) {
        NewTask task = Samples.due(new TaskId(payment * 10L + number), "evt_" + payment + "_" + number)
                .withOrder(order)
                .task();
        PaymentInfo info = PaymentInfo.NONE.enteredAs(List.of("pi_" + payment), "paid:pi_" + payment, "");
        return new NewTask(
                task.id(),
                task.source(),
                task.endpoint(),
                task.provider(),
                task.route(),
                task.event(),
                "",
                task.request(),
                task.start(),
                info);
    }

    private void bookTimes(int times) {
        for (int i = 0; i < times; i++) {
            booker.bookNew();
        }
    }

    private final class CountingStore implements BookingStore {
        @Override
        public Booked bookNew(List<PaymentTask> tasks, Reservation lease, long owner, Duration duration) {
            batches.add(tasks.size());
            return new Booked(
                    tasks.stream()
                            .limit(tasks.size() / eventsPerDelivery)
                            .map(task -> new TaskChange(
                                    task, task.booking(), "orders", TaskChange.Action.DELIVER, Duration.ZERO, ""))
                            .toList(),
                    false);
        }

        @Override
        public Booked book(List<TaskId> tasks) {
            throw new AssertionError("new events are booked from memory");
        }

        @Override
        public List<TaskId> due(Duration lookBack) {
            return List.of();
        }
    }

    private final class Worker implements HandOver {
        @Override
        public int capacity(String route) {
            return capacity;
        }

        @Override
        public boolean reserve(String route) {
            return false;
        }

        @Override
        public void release(String route) {}

        @Override
        public void give(List<LeasedTask> tasks, Duration heldFor) {}
    }
}
