package tallygate.gateway.worker;

import tallygate.callback.Delivery;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.worker.dispatch.DeliveryFactory;

/** Shows the tests of other packages what a handler gets. */
public final class Deliveries {
    private Deliveries() {}

    public static Delivery of(LeasedTask task) {
        return DeliveryFactory.of(task);
    }
}
