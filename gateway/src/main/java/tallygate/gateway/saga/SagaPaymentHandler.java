package tallygate.gateway.saga;

import java.time.Duration;
import java.util.Optional;
import tallygate.callback.Delivery;
import tallygate.callback.LedgerEffect;
import tallygate.callback.Outcome;
import tallygate.gateway.task.LeasedHandler;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.StoreException;

/** The handler of a route whose saga waits for its payment: gives each entry to the sagas of its order. */
public final class SagaPaymentHandler implements LeasedHandler {
    private final String type;
    private final PaymentFeed feed;
    private final SagaPaymentStore store;
    private final Runnable wakeWorker;

    public SagaPaymentHandler(String type, PaymentFeed feed, SagaPaymentStore store, Runnable wakeWorker) {
        this.type = type;
        this.feed = feed;
        this.store = store;
        this.wakeWorker = wakeWorker;
    }

    @Override
    public Outcome handle(LeasedTask task) {
        Optional<LedgerEffect> effect = task.effect().filter(entry -> entry.deltaMinor() != 0);
        if (effect.isEmpty()) {
            return new Outcome.Done("it moves no money");
        }
        try {
            return switch (store.receive(type, feed, task, effect.get())) {
                case STORED -> {
                    wakeWorker.run();
                    yield new Outcome.Done("given to saga " + type);
                }
                case IGNORED -> new Outcome.Done("test money pays no saga on a live route");
                case NO_SAGA -> Outcome.Park.early("the order has no saga " + type + " yet", Duration.ZERO);
            };
        } catch (StoreException e) {
            return new Outcome.Unknown("unknown whether the saga got the payment: " + e.kind());
        }
    }

    @Override
    public Outcome handle(Delivery delivery) {
        throw new IllegalStateException("continuing a saga requires the task's lease");
    }
}
