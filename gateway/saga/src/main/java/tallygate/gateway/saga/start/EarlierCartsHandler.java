package tallygate.gateway.saga.start;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.Delivery;
import tallygate.callback.LedgerEffect;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.work.LeasedHandler;

/**
 * The handler of a route that starts a saga for each task, with one exception. If the account's payments used to
 * continue sagas that await them (<i>carts</i>), some may still be open from before the configuration changed. A
 * payment for the order of such a cart goes to that cart, and starts no saga.
 */
public final class EarlierCartsHandler implements LeasedHandler {
    private final SagaStartHandler starter;
    private final Function<String, List<SagaPaymentStore.Recipient>> former;
    private final SagaPaymentStore store;
    private final Runnable wakeWorker;

    /** @param former by account, the saga definitions that it used to pay */
    public EarlierCartsHandler(
            SagaStartHandler starter,
            Function<String, List<SagaPaymentStore.Recipient>> former,
            SagaPaymentStore store,
            Runnable wakeWorker) {
        this.starter = starter;
        this.former = former;
        this.store = store;
        this.wakeWorker = wakeWorker;
    }

    @Override
    public Outcome handle(LeasedTask task) {
        List<SagaPaymentStore.Recipient> recipients = former.apply(EffectKeys.account(task.source()));
        Optional<LedgerEffect> payment = task.effect().filter(SagaPaymentHandler::isPayment);
        try {
            if (payment.isPresent()
                    && !recipients.isEmpty()
                    && !task.bizId().isEmpty()
                    && store.divert(recipients, task, payment.get())) {
                wakeWorker.run();
                return new Outcome.Done("given to the sagas of its order");
            }
        } catch (StoreException e) {
            return new Outcome.Unknown(Sentence.of("outcome.payment-unknown", e.kind()));
        }
        return starter.handle(task);
    }

    @Override
    public Outcome handle(Delivery delivery) {
        return starter.handle(delivery);
    }
}
