package tallygate.gateway.cli.warmup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tallygate.gateway.payment.Booker;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.BookingHandOver;
import tallygate.gateway.payment.BookingStore;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.payment.plan.BookingPlanner;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.HandOver;

/** The warm-up's booking store: it runs the real planner as if each payment were new, and stores nothing. */
record DiscardingLedger(TaskIds ids, BookingContext context) implements BookingStore {
    /** Puts booking in front of the worker. Events are booked at once, on the intake's thread. */
    static HandOver before(HandOver worker, BookingContext context, Duration lease, RuntimeContext runtime) {
        var store = new DiscardingLedger(new TaskIds(1, 0, runtime.clock()), context);
        var booker = new Booker(store, store, new Booker.Delivery(worker, 1, lease), runtime);
        return new BookingHandOver(worker, tasks -> {
            synchronized (booker) {
                booker.add(tasks);
                booker.bookNew();
            }
        });
    }

    @Override
    public Booked bookNew(List<PaymentTask> tasks, Reservation lease, long owner, Duration duration) {
        Map<String, List<PaymentTask>> payments = new LinkedHashMap<>();
        for (PaymentTask task : tasks) {
            payments.computeIfAbsent(task.fact().paymentKey(), _ -> new ArrayList<>())
                    .add(task);
        }
        List<TaskChange> handedOver = new ArrayList<>();
        for (List<PaymentTask> own : payments.values()) {
            for (TaskChange change : new BookingPlanner(Payment.EMPTY, own, context, ids::next)
                    .plan()
                    .changes()) {
                boolean isInOrder = change.booking().info().route().forwardsOriginal();
                if (change.action() == TaskChange.Action.DELIVER && lease.reserve(change, isInOrder)) {
                    handedOver.add(change);
                }
            }
        }
        return new Booked(handedOver, false);
    }

    @Override
    public Booked book(List<TaskId> tasks) {
        return Booked.NOTHING;
    }

    @Override
    public List<TaskId> due(Duration lookBack) {
        return List.of();
    }
}
