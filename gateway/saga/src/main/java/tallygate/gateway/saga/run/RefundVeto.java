package tallygate.gateway.saga.run;

import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.PaymentFeed;
import tallygate.gateway.saga.RestoreDoubt;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.payment.StartingPayment;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.plan.SendDelay;
import tallygate.gateway.saga.sql.SagaPaymentStore;
import tallygate.gateway.task.EffectKeys;

/**
 * Keeps a saga from shipping for money that has been refunded or disputed since it was paid. The check is the last
 * thing before a step is sent. The send is committed by then, so a refund that arrives later finds a step that may have
 * taken effect, and is reported instead.
 */
final class RefundVeto {
    private static final Logger log = LoggerFactory.getLogger(RefundVeto.class);

    /** The stored error of a step that was stopped because its money had gone back. */
    private static final Sentence GONE_BACK =
            Sentence.of("saga-error.money-back").causedBy(Cause.MONEY_BACK);

    private final SagaPaymentStore store;
    private final Function<String, PaymentFeed> feeds;

    RefundVeto(SagaPaymentStore store, Function<String, PaymentFeed> feeds) {
        this.store = store;
        this.feeds = feeds;
    }

    /**
     * The <i>pivot</i>, the step that cannot be undone, is checked before every send; without a pivot, the last
     * stage is. An earlier step is checked only when it is repeated, so a saga that runs smoothly is checked once.
     *
     * @return the reply in place of the participant's; empty if the call is to be made
     */
    Optional<Reply> veto(SagaDefinition definition, SagaSnapshot saga, PlannedCall call) {
        SagaLogEntry entry = call.entry();
        int last = definition.pivot().orElse(definition.steps().getLast()).stage();
        boolean isLast = call.step().stage() == last;
        boolean isRepeatedBefore = call.step().stage() < last
                && (entry.attempts() > 1 || !entry.error().isEmpty());
        if (call.kind() != PlannedCall.Kind.SEND
                || entry.direction() != Direction.FORWARD
                || !(isLast || isRepeatedBefore)) {
            return Optional.empty();
        }
        try {
            return switch (standing(definition, saga)) {
                case KEPT -> Optional.empty();
                case GONE_BACK -> Optional.of(new Reply.Failed(GONE_BACK, ""));
                // The database was restored from a backup, so the goods may have left already. An operator decides.
                case GONE_BACK_AFTER_RESTORE -> Optional.of(RestoreDoubt.MONEY_WENT_BACK.reply());
                case BEING_BOOKED -> Optional.of(SendDelay.BEING_BOOKED.reply());
                case REFUND_PENDING -> isLast ? Optional.of(awaitRefund(saga)) : Optional.empty();
                case UNKNOWN_WHILE_PAUSED -> isLast ? Optional.of(SendDelay.ROUTE_PAUSED.reply()) : Optional.empty();
            };
        } catch (RuntimeException e) {
            log.warn("saga={} its payment could not be checked, retrying: {}", saga.id(), e.toString());
            return Optional.of(SendDelay.UNCHECKED.reply());
        }
    }

    private Reply awaitRefund(SagaSnapshot saga) {
        store.recordRefundWait(saga);
        return SendDelay.REFUND_PENDING.reply();
    }

    /** What has become of the saga's money. KEPT if it has none. */
    private SagaPaymentStore.Standing standing(SagaDefinition definition, SagaSnapshot saga) {
        PaymentFeed feed = feeds.apply(saga.type());
        Optional<Step> paymentStep = definition.paymentStep();
        if (paymentStep.isPresent()) {
            // A saga that awaits a payment has money only once that step is done.
            return saga.hasStatus(Direction.FORWARD, paymentStep.get(), StepStatus.DONE)
                    ? store.standing(saga, feed)
                    : SagaPaymentStore.Standing.KEPT;
        }
        // A saga that a payment's webhook has started has that payment's money.
        Optional<StartingPayment> startedBy =
                StartingPayment.of(saga).filter(payment -> EffectKeys.collects(payment.effectKey()));
        if (startedBy.isPresent()) {
            return store.standing(saga, feed, startedBy.get());
        }
        // Any other saga can have claimed money only if a route delivers payments to its definition.
        return feed.routes().isEmpty() ? SagaPaymentStore.Standing.KEPT : store.standing(saga, feed);
    }
}
