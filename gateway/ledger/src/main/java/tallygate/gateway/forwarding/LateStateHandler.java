package tallygate.gateway.forwarding;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.work.LeasedHandler;
import tallygate.gateway.worker.dispatch.DeliveryFactory;
import tallygate.gateway.worker.dispatch.HandlerDecorator;

/**
 * Repairs the effect of a {@link LateState}: an event that reaches a plugin after a newer one, such as a paid invoice
 * after its subscription's cancellation. The late event is delivered as usual. Once the plugin has accepted it, this
 * opens an {@code out-of-order} discrepancy, and sends the newest event again if that involves no money.
 */
public final class LateStateHandler extends HandlerDecorator implements LeasedHandler {
    private static final Logger log = LoggerFactory.getLogger(LateStateHandler.class);
    private static final Actor GATEWAY = new Actor("ordering", "gateway");

    private final Function<LeasedTask, Optional<LateState>> lateStates;
    private final AdminStore tasks;
    private final DiscrepancyStore discrepancies;

    public LateStateHandler(
            Handler delegate,
            Function<LeasedTask, Optional<LateState>> lateStates,
            AdminStore tasks,
            DiscrepancyStore discrepancies) {
        super(delegate);
        this.lateStates = lateStates;
        this.tasks = tasks;
        this.discrepancies = discrepancies;
    }

    @Override
    public Handler handlerFor(LeasedTask task) {
        return task.isInOrder() ? LeasedHandler.handlerFor(delegate, task) : this;
    }

    @Override
    public Outcome handle(LeasedTask task) throws InterruptedException {
        Optional<LateState> late;
        try {
            // Read first, so that a database failure does not repeat an ordinary delivery.
            late = task.isInOrder() ? Optional.empty() : lateStates.apply(task);
        } catch (StoreException e) {
            return new Outcome.Retry(Sentence.of("outcome.related-unread", e), Optional.empty());
        }
        Delivery delivery = DeliveryFactory.of(task);
        Outcome outcome = delegate instanceof LeasedHandler leased ? leased.handle(task) : delegate.handle(delivery);
        if (late.isPresent() && outcome instanceof Outcome.Done) {
            try {
                repair(delivery, late.get(), subject(task, late.get()));
            } catch (StoreException e) {
                return new Outcome.Unknown(Sentence.of("outcome.order-not-recorded", e));
            }
        }
        return outcome;
    }

    /** The subscription or payment, which has one open discrepancy however many of its events are late. */
    private static String subject(LeasedTask task, LateState state) {
        return Stream.of(
                        StripeEvents.subscriptionOf(task.eventType(), task.content()),
                        task.payment().paymentId(),
                        state.late().event().object())
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse(task.bizId());
    }

    private void repair(Delivery delivery, LateState state, String subject) {
        TaskId newest = state.newest().task();
        boolean isRepeated = state.canRepeatNewest()
                && tasks.change(new StateChange(
                                newest,
                                TaskStatus.SUCCESS,
                                TaskStatus.PENDING,
                                GATEWAY,
                                Sentence.of("outcome.followed", delivery.taskId())))
                        instanceof ChangeResult.Made;
        log.info(
                "task={} route={} newest={} repeated={} delivered after a newer event",
                delivery.taskId(),
                delivery.route(),
                newest,
                isRepeated);
        RelatedEvent late = state.late().event();
        Sentence why = Sentence.of(
                isRepeated ? "webhook.late-repeated" : "webhook.late",
                late.type(),
                delivery.bizId().isEmpty() ? subject : delivery.bizId(),
                state.newest().event().type(),
                newest);
        // An operator who has resolved an earlier report has not seen this event.
        String reference = subject;
        for (int number = 2;
                discrepancies.open(finding(delivery, reference, why)) instanceof DiscrepancyStore.Opened.Settled;
                number++) {
            reference = subject + "#" + number;
        }
    }

    private static DiscrepancyFinding finding(Delivery delivery, String reference, Sentence why) {
        return DiscrepancyFinding.of(DiscrepancyKind.OUT_OF_ORDER.code(), delivery.source(), reference, "delivery", why)
                .about(delivery.taskId(), delivery.bizId());
    }
}
