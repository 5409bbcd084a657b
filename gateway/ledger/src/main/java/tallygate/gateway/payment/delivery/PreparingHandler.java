package tallygate.gateway.payment.delivery;

import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.work.LeasedHandler;
import tallygate.gateway.worker.dispatch.DeliveryFactory;
import tallygate.gateway.worker.dispatch.HandlerDecorator;

/** Runs a route's handler on tasks that {@link DeliveryPreparer} has completed. */
public final class PreparingHandler extends HandlerDecorator implements LeasedHandler {
    private final DeliveryPreparer preparer;

    private final boolean originalFormat;

    public PreparingHandler(Handler delegate, DeliveryPreparer preparer, boolean originalFormat) {
        super(delegate);
        this.preparer = preparer;

        this.originalFormat = originalFormat;
    }

    /** The route's own handler if the task needs no preparation; otherwise this one. */
    @Override
    public Handler handlerFor(LeasedTask task) {
        return DeliveryPreparer.isComplete(task, originalFormat) ? LeasedHandler.handlerFor(delegate, task) : this;
    }

    @Override
    public Outcome handle(LeasedTask task) throws InterruptedException {
        return switch (preparer.prepare(task, originalFormat)) {
            case DeliveryPreparer.Prepared.Skip(Outcome outcome) -> outcome;
            case DeliveryPreparer.Prepared.Ready(LeasedTask ready) -> call(ready);
        };
    }

    private Outcome call(LeasedTask task) throws InterruptedException {
        Outcome outcome =
                delegate instanceof LeasedHandler leased ? leased.handle(task) : handle(DeliveryFactory.of(task));
        try {
            if (originalFormat) {
                preparer.reportEndsOfBatch(task);
            }
            return outcome;
        } catch (StoreException e) {
            return new Outcome.Unknown(Sentence.of("outcome.payment-unread", e));
        }
    }
}
