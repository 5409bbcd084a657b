package tallygate.gateway.selection;

import java.util.Optional;
import tallygate.callback.Outcome;
import tallygate.callback.handler.Handler;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.work.LeasedHandler;
import tallygate.gateway.worker.dispatch.DeliveryFactory;
import tallygate.gateway.worker.dispatch.HandlerDecorator;

/** Runs a route's handler only on the payments that the route's {@code select} matches. */
public final class SelectingHandler extends HandlerDecorator implements LeasedHandler {
    private final PaymentSelection selection;

    public SelectingHandler(Handler delegate, PaymentSelection selection) {
        super(delegate);
        this.selection = selection;
    }

    @Override
    public Outcome handle(LeasedTask task) throws InterruptedException {
        Optional<Outcome> withheld = selection.screen(task);
        if (withheld.isPresent()) {
            return withheld.get();
        }
        return delegate instanceof LeasedHandler leased ? leased.handle(task) : handle(DeliveryFactory.of(task));
    }
}
