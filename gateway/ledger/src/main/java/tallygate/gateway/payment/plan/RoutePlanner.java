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
 * <p>An <em>effect</em> is a movement as the provider reports it, such as {@code paid:pi_1}. It usually has one entry,
 * whose key is the same. A correction adds further ones: moving that payment to another order adds a reversal, and the
 * entry {@code paid:pi_1/2}. An effect whose amount is unknown has no entry yet. A task then <em>reserves</em> its key,
 * and becomes the carrier once the amount is known. A task gives a key back if it is cancelled or replaced.
 *
 * <p>{@link CorrectionPlanner} deals with reversals, and {@link TaskScheduler} with when each task runs. A
 * <em>passive</em> route is sent no entries, because it ignores the events or forwards the provider's own webhooks.
 */
final class RoutePlanner {
    private final BookingPlanner booking;
    private final RouteTasks route;
    private final CorrectionPlanner corrections;
    private final PluginPlanner plugin;
    private final TaskScheduler scheduler;

    RoutePlanner(BookingPlanner booking, RouteTasks route) {
        this.booking = booking;
        this.route = route;
        this.corrections = new CorrectionPlanner(booking, route);
        this.plugin = new PluginPlanner(booking, route, corrections);
        this.scheduler = new TaskScheduler(booking, route);
    }

    void plan() {
        route.drafts.forEach(this::stopIfVoided);
        plugin.stopOutdated();
        // Reversals come first, because they can free a task for the entry that replaces the reversed one.
        planReversals();
        planCarriers();
        reserveKeys();
        booking.recordWithdrawals(route);
        plugin.report();
        route.drafts.forEach(scheduler::schedule);
        corrections.report();
    }

    private void planReversals() {
        for (Entry entry : booking.entries()) {
            if (entry.isReversal() && !route.isDecided(entry.key())) {
                corrections.reverse(entry);
            } else if (entry.isReversal()) {
                corrections.repeatCancelledEntry(entry);
            }
        }
    }

    private void planCarriers() {
        for (Entry entry : booking.entries()) {
            if (corrections.waitsForAttempt(entry.effect())) {
                continue;
            }
            if (route.isDecided(entry.key())) {
                updateCarrier(entry);
            } else if (booking.isStanding(entry)) {
                chooseCarrier(entry);
            }
        }
    }

    /** A position is what the ledger knows of one effect. */
    private void reserveKeys() {
        for (Position position : booking.balance().counted()) {
            if (position.amount().isEmpty()
                    && booking.entriesOf(position.effect()).isEmpty()) {
                reserveKey(position);
            }
        }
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
                .filter(effect -> booking.entriesOf(effect).isEmpty()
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
            // Any route that still exists can be told of an effect for the first time. Not all can take a correction.
            boolean isFirstDelivery =
                    !corrections.hasReceived(effect) && (!entry.isCorrection() || hasEventTask(effect));
            boolean canSend = isFirstDelivery ? !route.isRemoved : corrections.takes(entry);
            if (canSend) {
                booking.deliver(Purpose.DELIVER, entry, route, null);
            } else {
                corrections.leaveToOperator(entry);
            }
        }
    }

    /** True if the route has an event that reports the effect, or has dealt with an earlier entry of it. */
    private boolean wants(EffectKey effect) {
        return booking.isReportedTo(route.scope, effect)
                || booking.entriesOf(effect).stream().anyMatch(entry -> route.isDecided(entry.key()));
    }

    private boolean hasEventTask(EffectKey effect) {
        return booking.reporter(route, effect).isPresent();
    }

    /** Passes on what the ledger has learnt since the carrier was chosen. */
    private void updateCarrier(Entry entry) {
        TaskDraft carrier = route.carrier(entry.key());
        if (carrier == null) {
            // The task that had reserved the key went out without the entry, and has expired since.
            if (booking.isNew(entry)
                    && !entry.isCorrection()
                    && route.carrierId(entry.key()).isPresent()) {
                deliverAfterEvent(entry, null);
            }
            return;
        }
        if (booking.isStanding(entry)) {
            carrier = replaceIfExcluded(carrier, entry.account(), entry.key(), entry.effect());
            if (isCancelledForgery(carrier)) {
                replaceForgery(carrier, entry);
                return;
            }
        }
        // A worker that has just learnt the amount books before it sends, so its task can still take the entry along.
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
        // That other event may be forged too, until an operator has released it.
        if (booking.awaitsVerdict(entry.effect())) {
            return;
        }
        carrier.releaseKey();
        if (route.isRemoved) {
            corrections.leaveToOperator(entry);
        } else if (carrier.mayBeApplied()) {
            booking.deliver(Purpose.REPEAT, entry, route, carrier);
        } else {
            booking.deliver(Purpose.DELIVER, entry, route, null);
        }
    }

    private void book(TaskDraft carrier, Entry entry) {
        carrier.book(entry);
        // The receiver has used the key of an event that comes again, and would skip the entry.
        if (carrier.hasNewKey() && booking.repeatsEvent(carrier.task)) {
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
        if (route.isPassive || !booking.hasNews() || !booking.isStanding(entry)) {
            return;
        }
        if (sent != null) {
            sent.releaseKey();
        }
        if (route.isRemoved) {
            corrections.leaveToOperator(entry);
        } else {
            booking.deliver(Purpose.DELIVER, entry, route, sent);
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
        // The event goes out without money if none is to come, as for the failure of a refund that never succeeded, or
        // if its worker has asked the provider and still has no amount.
        if (carrier != null && (!position.lacksAmount() || carrier.isOwnAttempt())) {
            carrier.withholdEffect();
        }
    }

    /** A held or cancelled carrier must not swallow a genuine event for the same effect. */
    private TaskDraft replaceIfExcluded(TaskDraft carrier, String account, EffectKey key, EffectKey effect) {
        boolean isExcluded =
                !carrier.info().event().isFollowUp() && !booking.admits(carrier) && !carrier.mayBeApplied();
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
            if (draft.isUndecided && !draft.isCarrier() && draft.fact.reports(effect) && booking.admits(draft)) {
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
