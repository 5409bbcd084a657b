package tallygate.gateway.payment.plan;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * The last step of planning a route, once its carriers are chosen. It gives each task its order number, and decides
 * whether the task is delivered now, waits, or ends unsent because another task carries its entry. Example: a refund
 * that names no order waits up to the route's {@code order-wait} for an event of its payment that names one.
 */
final class TaskScheduler {

    private final BookingPlanner payment;
    private final RouteTasks route;

    TaskScheduler(BookingPlanner payment, RouteTasks route) {
        this.payment = payment;
        this.route = route;
    }

    void schedule(TaskDraft draft) {
        boolean isSibling = !draft.isCarrier() && draft.isUndecided && linkToCarrier(draft);
        if (payment.balance().isTest()
                && draft.isUndecided
                && draft.fact.reference().tier() == OrderReference.Tier.MODIFICATION) {
            draft.inheritTestFlag();
        }
        if (takesPaymentsOrder(draft)) {
            setOrder(draft, payment.balance().orders().getOrDefault(draft.fact.eventId(), ""));
        }
        if (draft.action == Action.CANCEL || !draft.isUndecided || !draft.is(TaskStatus.PENDING)) {
            return;
        }
        boolean isSuppressed = isSibling && !draft.isDeliveredSibling() && !draft.mayBeApplied();
        if (draft.task.isHeld()) {
            // An operator need not look at a recovered event whose webhook has come after all.
            draft.action = isSuppressed && draft.info().event().isRecovered() ? Action.SUPPRESS : Action.KEEP;
        } else if (draft.info().route().isIgnored()) {
            draft.action = Action.IGNORE;
        } else if (isSuppressed) {
            draft.action = Action.SUPPRESS;
            payment.suppressed(draft, route);
        } else if (draft.action != Action.REOPEN) {
            draft.delay = waitForOrder(draft).minus(draft.task.progress().age());
            draft.action = draft.delay.isPositive() ? Action.WAIT : Action.DELIVER;
        }
    }

    /**
     * An event that delivers no entry keeps the reference that it names, unless that is a refund's or dispute's own.
     */
    private static boolean takesPaymentsOrder(TaskDraft draft) {
        if (draft.isCarrier()) {
            return !draft.info().booking().hasFinalAmount();
        }
        return draft.order.isEmpty()
                || (draft.fact.report().isEmpty() && draft.fact.reference().tier() == OrderReference.Tier.MODIFICATION);
    }

    /**
     * Gives the task a new order number. A carrier that was sent without it is sent again, under the same key. A route
     * that starts sagas gets a discrepancy instead if the task has succeeded, and a running task is booked again later.
     */
    void setOrder(TaskDraft draft, String order) {
        if (order.isEmpty() || order.equals(draft.order)) {
            return;
        }
        if (draft.is(TaskStatus.PROCESSING) && !draft.isOwnAttempt()) {
            draft.action = Action.RECHECK;
            return;
        }
        draft.order = order;
        boolean wasSent = draft.task.progress().attempts() > 0;
        if (draft.isRunnable()) {
            if (!(route.isPassive && wasSent)) {
                draft.action = wasSent ? Action.REOPEN : Action.DELIVER;
            }
        } else if (hasEndedWithEntry(draft) && !route.isPassive && payment.mayReopen(draft)) {
            if (route.settings.isSaga() && draft.is(TaskStatus.SUCCESS)) {
                if (!draft.task.booking().amountMinor().equals(OptionalLong.of(0))) {
                    payment.reportLateOrder(draft);
                }
            } else if (!route.isRemoved) {
                draft.action = Action.REOPEN;
            }
        }
    }

    private static boolean hasEndedWithEntry(TaskDraft draft) {
        return (draft.is(TaskStatus.SUCCESS) || draft.is(TaskStatus.FAILED))
                && draft.action != Action.CANCEL
                && draft.isCarrier()
                && draft.info().booking().hasFinalAmount();
    }

    /** Makes the task a sibling of the latest carrier of the effect that it reports, if there is one. */
    private boolean linkToCarrier(TaskDraft draft) {
        if (draft.fact.report().isEmpty() || draft.fact.isVoided()) {
            return false;
        }
        EffectKey effect = draft.fact.report().get().effect();
        if (draft.task.isHeld() && !(draft.info().event().isRecovered() && isReportedByProvider(effect))) {
            return false;
        }
        List<Entry> entries = payment.entriesOf(effect);
        if (entries.isEmpty()) {
            return follow(draft, draft.fact.account(), effect);
        }
        if (payment.standingEntry(effect).isPresent()) {
            for (Entry entry : entries.reversed()) {
                if (!entry.isReversal() && follow(draft, entry.account(), entry.key())) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Only another event of the provider ends the hold of a recovered one. If an adjustment with the same key did, the
     * event would count before an operator has said whether the two are the same money.
     */
    private boolean isReportedByProvider(EffectKey effect) {
        return payment.balance().positions().stream()
                .anyMatch(position ->
                        position.effect().equals(effect) && !position.source().isAdjustment());
    }

    private boolean follow(TaskDraft draft, String account, EffectKey key) {
        Optional<TaskId> carrier = route.carrierId(key);
        carrier.ifPresent(task -> draft.follow(task, account + ":" + key));
        return carrier.isPresent();
    }

    /** How long after its arrival the task may wait for the shop's order number; zero if it need not wait. */
    private Duration waitForOrder(TaskDraft draft) {
        OrderReference own = draft.fact.reference();
        boolean hasOrder = !draft.order.isEmpty() && !(own.isProvisional() && draft.order.equals(own.order()));
        if (hasOrder || route.isPassive || draft.fact.report().isEmpty()) {
            return Duration.ZERO;
        }
        if (draft.isCarrier()
                && !draft.info().booking().hasFinalAmount()
                && !draft.info().booking().withholdsEffect()) {
            // The provider's API may supply the order together with the amount.
            return Duration.ZERO;
        }
        boolean expectsSibling =
                own.isProvisional() && draft.fact.report().get().effect().collects();
        return expectsSibling ? route.settings.siblingWait() : route.settings.orderWait();
    }
}
