package tallygate.gateway.saga.start;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tallygate.callback.Delivery;
import tallygate.callback.EffectKind;
import tallygate.callback.LedgerEffect;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.work.LeasedHandler;

/**
 * The handler of a route whose saga awaits its payment: records each ledger entry for the sagas of its order, and wakes
 * them. The order's sagas of other types that the account pays get the entry too, so that pointing a route at another
 * saga definition strands no waiting saga.
 *
 * <p>A payment whose order has no saga yet is parked without using an attempt. It is tried again on the route's
 * {@code early} schedule, and at once when {@link SagaStarter} starts a saga for the order.
 */
public final class SagaPaymentHandler implements LeasedHandler {
    private final SagaPaymentStore.Recipient named;
    private final Function<String, List<SagaPaymentStore.Recipient>> ofAccount;
    private final SagaPaymentStore store;
    private final Runnable wakeWorker;

    /**
     * @param named the saga definition that the route names, with the routes and accounts that pay it
     * @param ofAccount by account, the saga definitions that its money may go to, whichever route delivers it
     */
    public SagaPaymentHandler(
            SagaPaymentStore.Recipient named,
            Function<String, List<SagaPaymentStore.Recipient>> ofAccount,
            SagaPaymentStore store,
            Runnable wakeWorker) {
        this.named = named;
        this.ofAccount = ofAccount;
        this.store = store;
        this.wakeWorker = wakeWorker;
    }

    @Override
    public Outcome handle(LeasedTask task) {
        Optional<LedgerEffect> effect = task.effect().filter(entry -> entry.deltaMinor() != 0);
        if (effect.isEmpty()) {
            return new Outcome.Done("it moves no money");
        }
        String type = named.sagaType();
        List<SagaPaymentStore.Recipient> others = ofAccount.apply(EffectKeys.account(task.source())).stream()
                .filter(other -> !other.sagaType().equals(type))
                .toList();
        try {
            return switch (store.receive(named, others, task, effect.get())) {
                case STORED -> {
                    wakeWorker.run();
                    yield new Outcome.Done("given to the sagas of its order");
                }
                case IGNORED -> new Outcome.Done("test money pays no saga on a live route");
                case NO_SAGA ->
                    isPayment(effect.get())
                            ? Outcome.Park.early(Sentence.of("outcome.order-without-saga", type), Duration.ZERO)
                            : new Outcome.Done("the order has no saga");
            };
        } catch (StoreException e) {
            return new Outcome.Unknown(Sentence.of("outcome.payment-unknown", e.kind()));
        }
    }

    /** Only a payment waits for its saga. A saga that starts later finds refunds and disputes in the ledger. */
    public static boolean isPayment(LedgerEffect effect) {
        return effect.deltaMinor() > 0 && (effect.kind() == EffectKind.PAID || effect.kind() == EffectKind.CAPTURED);
    }

    @Override
    public Outcome handle(Delivery delivery) {
        throw new IllegalStateException("continuing a saga requires the task's lease");
    }
}
