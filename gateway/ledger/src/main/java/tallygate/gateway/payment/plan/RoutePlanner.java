package tallygate.gateway.payment.plan;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.FollowUp.Purpose;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.TaskStatus;

/**
 * Gives each of a payment's entries a <em>carrier</em> on one route, the task that delivers it. That is the task of an
 * event that reports the entry, or else a new one. Example: two events report one payment of 50.00. The first task
 * takes the entry's key and delivers +50.00, and the second becomes its sibling.
 *
 * <p>{@link CorrectionPlanner} deals with reversals, and {@link TaskScheduler} with when each task runs. A
 * <em>passive</em> route is sent no entries, because it ignores the events or forwards the provider's own webhooks.
 */
final class RoutePlanner {
    private final BookingPlanner payment;
    private final RouteTasks route;
    private final CorrectionPlanner corrections;
    private final PluginPlanner plugin;
    private final TaskScheduler scheduler;

    RoutePlanner(BookingPlanner payment, RouteTasks route) {
        this.payment = payment;
        this.route = route;
        this.corrections = new CorrectionPlanner(payment, route);
        this.plugin = new PluginPlanner(payment, route, corrections);
        this.scheduler = new TaskScheduler(payment, route);
    }

    void plan() {
        route.drafts.forEach(this::stopIfVoided);
        plugin.stopOutdated();
        // Reversals come first, because they can free a task for the entry that replaces the reversed one.
        for (Entry entry : payment.entries()) {
            if (entry.isReversal() && !route.isDecided(entry.key())) {
                corrections.reverse(entry);
            } else if (entry.isReversal()) {
                corrections.repeatCancelledEntry(entry);
            }
        }
        for (Entry entry : payment.entries()) {
            if (corrections.waitsForAttempt(entry.effect())) {
                continue;
            }
            if (route.isDecided(entry.key())) {
                updateCarrier(entry);
            } else if (payment.isStanding(entry)) {
                chooseCarrier(entry);
            }
        }
        for (Position position : payment.balance().counted()) {
            if (position.amount().isEmpty()
                    && payment.entriesOf(position.effect()).isEmpty()) {
                reserveKey(position);
            }
        }
        payment.recordWithdrawals(route);
        plugin.report();
        route.drafts.forEach(scheduler::schedule);
        corrections.report();
    }

    /**
     * A carrier that the receiver may have applied goes on, so that its reversal has something to reverse. One that
     * cannot run is cancelled, and repeated by a new task. A plugin gets no reversal, so its webhook always stops.
     */
    private void stopIfVoided(TaskDraft draft) {
        if (!draft.fact.isVoided()) {
            return;
        }
        boolean canGoOn = !draft.task.isHeld() && !draft.task.isSuspect() && !route.isPlugin();
        boolean deliversEntry = draft.isCarrier()
                && draft.info().booking().isBooked(draft.task.booking().amountMinor());
        if (draft.is(TaskStatus.PROCESSING)) {
            draft.action = Action.RECHECK;
        } else if (draft.task.isOpen() && (!canGoOn || !deliversEntry || !draft.mayBeApplied())) {
            draft.cancel();
        }
        // A key that was only reserved is given back, in case the void is undone.
        draft.fact
                .report()
                .map(Report::effect)
                .filter(effect -> draft.isCancelled() && !draft.wasResolved() && route.carrier(effect) == draft)
                .filter(effect -> payment.entriesOf(effect).isEmpty()
                        && !draft.info().booking().isFromEarlierVersion())
                .ifPresent(effect -> {
                    draft.releaseKey();
                    route.forget(effect);
                });
    }

    /**
     * Prefers an event's own free task, then a new task. An entry that the route cannot take is left to an operator.
     */
    private void chooseCarrier(Entry entry) {
        EffectKey effect = entry.effect();
        TaskDraft free = freeTask(effect);
        boolean isBookedByHand = free != null && !free.handOrder().isEmpty();
        if (entry.isCorrection() && corrections.refusesFurtherEntries(effect) && !isBookedByHand) {
            corrections.leaveToOperator(entry);
        } else if (free != null) {
            takeKey(free, entry.account(), entry.key());
            book(free, entry);
        } else if (!route.isPassive && wants(effect)) {
            boolean bringsEvent = !corrections.hasReceived(effect) && (!entry.isCorrection() || hasEventTask(effect));
            if (bringsEvent ? route.isRemoved : !corrections.takes(entry)) {
                corrections.leaveToOperator(entry);
            } else {
                payment.deliver(Purpose.DELIVER, entry, route, null);
            }
        }
    }

    /** True if the route has an event that reports the effect, or has dealt with an earlier entry of it. */
    private boolean wants(EffectKey effect) {
        return payment.isReportedTo(route.scope, effect)
                || payment.entriesOf(effect).stream().anyMatch(entry -> route.isDecided(entry.key()));
    }

    private boolean hasEventTask(EffectKey effect) {
        return payment.reporter(route, effect).isPresent();
    }

    /** Passes on what the ledger has learnt since the carrier was chosen. */
    private void updateCarrier(Entry entry) {
        TaskDraft carrier = route.carrier(entry.key());
        if (carrier == null) {
            // The task that had reserved the key went out without the entry, and has expired since.
            if (payment.isNew(entry)
                    && !entry.isCorrection()
                    && route.carrierId(entry.key()).isPresent()) {
                deliverAfterEvent(entry, null);
            }
            return;
        }
        if (payment.isStanding(entry)) {
            carrier = replaceIfExcluded(carrier, entry.account(), entry.key(), entry.effect());
            if (isCancelledForgery(carrier)) {
                replaceForgery(carrier, entry);
                return;
            }
        }
        if (!carrier.wasSentWithoutEffect() || carrier.isOwnAttempt()) {
            book(carrier, entry);
        } else {
            deliverAfterEvent(entry, carrier);
        }
    }

    private boolean isCancelledForgery(TaskDraft carrier) {
        return carrier.task.isSuspect() && carrier.fact.isVoided() && carrier.isCancelled() && !route.isPassive;
    }

    /** The entry stands although its carrier was rejected, because another event reports it too. */
    private void replaceForgery(TaskDraft carrier, Entry entry) {
        if (payment.awaitsVerdict(entry.effect())) {
            return;
        }
        carrier.releaseKey();
        if (route.isRemoved) {
            corrections.leaveToOperator(entry);
        } else if (carrier.mayBeApplied()) {
            payment.deliver(Purpose.REPEAT, entry, route, carrier);
        } else {
            payment.deliver(Purpose.DELIVER, entry, route, null);
        }
    }

    private void book(TaskDraft carrier, Entry entry) {
        carrier.book(entry);
        // The receiver has used the key of an event that comes again, and would skip the entry.
        if (carrier.hasNewKey() && payment.repeatsEvent(carrier.task)) {
            carrier.keyByEffect();
        }
        if (entry.order().isEmpty()) {
            carrier.dropOrderOfPayment();
        } else {
            scheduler.setOrder(carrier, entry.order());
        }
    }

    /** The event went out before its amount was known, so a new task delivers the entry. */
    private void deliverAfterEvent(Entry entry, @Nullable TaskDraft sent) {
        if (route.isPassive || !payment.hasNews() || !payment.isStanding(entry)) {
            return;
        }
        if (sent != null) {
            sent.releaseKey();
        }
        if (route.isRemoved) {
            corrections.leaveToOperator(entry);
        } else {
            payment.deliver(Purpose.DELIVER, entry, route, sent);
        }
    }

    /** An effect without an amount still has a carrier, which asks the provider and is delivered once. */
    private void reserveKey(Position position) {
        String account = position.source().account();
        TaskDraft carrier = route.carrier(position.effect());
        if (carrier != null) {
            carrier = replaceIfExcluded(carrier, account, position.effect(), position.effect());
        } else if (!route.isDecided(position.effect())) {
            carrier = freeTask(position.effect());
            if (carrier != null) {
                takeKey(carrier, account, position.effect());
            }
        }
        if (carrier != null && (!position.lacksAmount() || carrier.isOwnAttempt())) {
            carrier.withholdEffect();
        }
    }

    /** A held or cancelled carrier must not swallow a genuine event for the same effect. */
    private TaskDraft replaceIfExcluded(TaskDraft carrier, String account, EffectKey key, EffectKey effect) {
        boolean isExcluded =
                !carrier.info().event().isFollowUp() && !payment.admits(carrier) && !carrier.mayBeApplied();
        TaskDraft free = isExcluded ? freeTask(effect) : null;
        if (free == null) {
            return carrier;
        }
        carrier.releaseKey();
        takeKey(free, account, key);
        return free;
    }

    /** A task that reports the effect and has no part yet. One that an operator has booked by hand comes first. */
    private @Nullable TaskDraft freeTask(EffectKey effect) {
        TaskDraft unsent = null;
        for (TaskDraft draft : route.drafts) {
            if (draft.isUndecided && !draft.isCarrier() && draft.fact.reports(effect) && payment.admits(draft)) {
                if (draft.wasResolved()) {
                    return draft;
                }
                boolean canRun = draft.isRunnable() || draft.is(TaskStatus.FAILED);
                unsent = unsent == null && canRun && !draft.mayBeApplied() ? draft : unsent;
            }
        }
        return unsent;
    }

    private void takeKey(TaskDraft draft, String account, EffectKey key) {
        draft.takeKey(account + route.scope + ":" + key);
        route.setCarrier(key, Optional.of(draft.task.id()));
        if (draft.task.progress().attempts() > 0 && !draft.wasResolved()) {
            draft.action = Action.REOPEN;
        }
    }
}
