package tallygate.gateway.worker;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.handler.Handler;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.task.AdminStore;
import tallygate.gateway.task.ChangeResult;
import tallygate.gateway.task.LateState;
import tallygate.gateway.task.RelatedEvent;
import tallygate.gateway.task.StateChange;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** After a plugin has accepted a {@link LateState}, sends the newest state again and reports the order of events. */
public final class LateStateHandler extends HandlerDecorator {
    private static final Logger log = LoggerFactory.getLogger(LateStateHandler.class);
    private static final Actor GATEWAY = new Actor("ordering", "gateway");

    private final Function<TaskId, Optional<LateState>> lateStates;
    private final AdminStore tasks;
    private final DiscrepancyStore discrepancies;

    public LateStateHandler(
            Handler delegate,
            Function<TaskId, Optional<LateState>> lateStates,
            AdminStore tasks,
            DiscrepancyStore discrepancies) {
        super(delegate);
        this.lateStates = lateStates;
        this.tasks = tasks;
        this.discrepancies = discrepancies;
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        Optional<LateState> late;
        try {
            // Read first, so that a database failure does not repeat an ordinary delivery.
            late = lateStates.apply(new TaskId(delivery.taskId()));
        } catch (StoreException e) {
            return new Outcome.Retry("the related events could not be read: " + e.getMessage(), Optional.empty());
        }
        Outcome outcome = delegate.handle(delivery);
        if (late.isPresent() && outcome instanceof Outcome.Done) {
            try {
                repair(delivery, late.get());
            } catch (StoreException e) {
                return new Outcome.Unknown("the order of events could not be recorded: " + e.getMessage());
            }
        }
        return outcome;
    }

    private void repair(Delivery delivery, LateState state) {
        TaskId newest = state.newest().task();
        boolean isRepeated = state.canRepeatNewest()
                && tasks.change(new StateChange(
                                newest,
                                TaskStatus.SUCCESS,
                                TaskStatus.PENDING,
                                GATEWAY,
                                "the older event of delivery " + delivery.taskId() + " followed it"))
                        instanceof ChangeResult.Made;
        log.info(
                "task={} route={} newest={} repeated={} delivered after a newer event",
                delivery.taskId(),
                delivery.route(),
                newest,
                isRepeated);
        if (!state.needsReport()) {
            return;
        }
        RelatedEvent late = state.late().event();
        Sentence why = Sentence.of(
                isRepeated ? "webhook.late-repeated" : "webhook.late",
                late.type(),
                delivery.bizId().isEmpty() ? late.object() : delivery.bizId(),
                state.newest().event().type(),
                newest);
        discrepancies.open(new DiscrepancyFinding(
                DiscrepancyKind.OUT_OF_ORDER.code(),
                delivery.source(),
                Long.toString(delivery.taskId()),
                "delivery",
                OptionalLong.of(delivery.taskId()),
                delivery.bizId(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                "",
                why.english(),
                Optional.empty(),
                why,
                DiscrepancyFinding.Delivery.UNAVAILABLE));
    }
}
