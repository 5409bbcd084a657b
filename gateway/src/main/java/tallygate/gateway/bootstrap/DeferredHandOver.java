package tallygate.gateway.bootstrap;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.intake.HandOver;

/**
 * Stands between the intake and the worker, because the listener opens before the database is available and so before
 * the worker exists. Until {@link #open}, it refuses every reservation and passes no task on for booking. Nothing is
 * lost by that, since such tasks are found in the database later.
 */
final class DeferredHandOver implements HandOver {
    private volatile @Nullable HandOver worker;

    void open(HandOver real) {
        worker = real;
    }

    @Override
    public boolean reserve(String route) {
        HandOver now = worker;
        return now != null && now.reserve(route);
    }

    @Override
    public void release(String route) {
        opened().release(route);
    }

    @Override
    public void give(List<LeasedTask> tasks, Duration heldFor) {
        opened().give(tasks, heldFor);
    }

    @Override
    public boolean booksPayments() {
        return true;
    }

    @Override
    public void book(List<NewTask> tasks) {
        HandOver now = worker;
        if (now != null) {
            now.book(tasks);
        }
    }

    private HandOver opened() {
        HandOver now = worker;
        if (now == null) {
            throw new IllegalStateException("the worker has not started, so no capacity was reserved");
        }
        return now;
    }
}
