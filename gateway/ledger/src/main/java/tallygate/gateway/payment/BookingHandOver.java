package tallygate.gateway.payment;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.intake.HandOver;

/** Passes the events of payments from intake to the ledger, and all other tasks to the worker. */
public final class BookingHandOver implements HandOver {
    private final HandOver worker;
    private final Consumer<List<NewTask>> ledger;

    public BookingHandOver(HandOver worker, Consumer<List<NewTask>> ledger) {
        this.worker = worker;
        this.ledger = ledger;
    }

    @Override
    public boolean booksPayments() {
        return true;
    }

    @Override
    public void book(List<NewTask> tasks) {
        ledger.accept(tasks);
    }

    @Override
    public boolean reserve(String route) {
        return worker.reserve(route);
    }

    @Override
    public void release(String route) {
        worker.release(route);
    }

    @Override
    public void give(List<LeasedTask> tasks, Duration heldFor) {
        worker.give(tasks, heldFor);
    }
}
