package tallygate.gateway.payment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.payment.FollowUp.Purpose;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Decides what one route hears of reversed entries. A reversal meets one of four ends: it waits for a running attempt, it
 * cancels out with an entry that the receiver never applied, it is delivered, or it is left to an operator.
 */
final class CorrectionPlanner {
    private final BookingPlanner payment;
    private final RouteTasks route;
    /** The effects whose later entries wait for the end of an attempt. */
    private final List<EffectKey> waiting = new ArrayList<>();

    private final List<Entry> leftToOperator = new ArrayList<>();

    CorrectionPlanner(BookingPlanner payment, RouteTasks route) {
        this.payment = payment;
        this.route = route;
    }

    void reverse(Entry reversal) {
        EffectKey reversed = EffectKey.parse(reversal.reverses());
        if (!route.reachesReceiver(reversed)) {
            return;
        }
        TaskDraft carrier = route.carrier(reversed);
        if (carrier != null && carrier.is(TaskStatus.PROCESSING)) {
            carrier.action = Action.RECHECK;
            waiting.add(reversal.effect());
        } else if (carrier != null && (!carrier.mayBeApplied() || carrier.wasSentWithoutEffect())) {
            withdraw(carrier, payment.entry(reversed));
            route.setCarrier(reversal.key(), Optional.empty());
        } else if (reversal.amount().minor() == 0 || isObvious(reversal)) {
            route.setCarrier(reversal.key(), Optional.empty());
        } else if (route.isLeftToOperator(reversed)
                || isOrderInDoubt(carrier, reversal)
                || !takesWholeCorrection(reversal)) {
            leaveToOperator(reversal);
        } else {
            if (carrier != null) {
                completeDelivery(carrier, payment.entry(reversed));
            }
            payment.deliver(Purpose.DELIVER, reversal, route, null);
        }
    }

    /** A person booked the movement on an order that the provider has not confirmed, so the receiver may have it on another. */
    private static boolean isOrderInDoubt(@Nullable TaskDraft carrier, Entry reversal) {
        return carrier != null
                && (carrier.info().ledger().byHand().isOrderInDoubt()
                        || !List.of("", reversal.order()).contains(carrier.handOrder()));
    }

    /** The receiver has certainly not applied the entry, so neither it nor its reversal is delivered. */
    private void withdraw(TaskDraft carrier, Entry entry) {
        route.setCarrier(entry.key(), Optional.empty());
        if (carrier.info().isFollowUp() || carrier.info().isDeclinedBySelect()) {
            carrier.cancel();
        } else if (!carrier.isCancelled()) {
            carrier.releaseKey();
            if (!entry.isCorrection() && !route.scope.equals(Payment.IGNORED)) {
                payment.addFollowUp(Purpose.UNDELIVERED, entry, route, null);
            }
        }
    }

    /** The receiver may or may not have stored the entry's key, so it must get the entry as well as its reversal. */
    private void completeDelivery(TaskDraft carrier, Entry entry) {
        if (carrier.isCancelled() && !carrier.wasResolved()) {
            payment.deliver(Purpose.REPEAT, entry, route, carrier);
            carrier.releaseKey();
        } else if (carrier.is(TaskStatus.FAILED)) {
            carrier.action = Action.REOPEN;
        }
    }

    /** A hold can end the carrier of an entry whose reversal is under way already. */
    void keepReversalValid(Entry reversal) {
        EffectKey reversed = EffectKey.parse(reversal.reverses());
        TaskDraft carrier = route.carrier(reversed);
        if (carrier != null
                && carrier.fact.isVoided()
                && carrier.isCancelled()
                && carrier.task.progress().isUncertain()
                && route.carrierId(reversal.key()).isPresent()) {
            completeDelivery(carrier, payment.entry(reversed));
        }
    }

    /** A script that gets the provider's own requests draws its own conclusions from them, but cannot know of an operator's. */
    private boolean isObvious(Entry reversal) {
        return route.isPassive
                && (route.scope.equals(Payment.IGNORED) || !payment.isCorrectedByOperator(reversal.effect()));
    }

    /** Half a correction is worse than none, so the route must also take the entry that replaces the reversed one. */
    private boolean takesWholeCorrection(Entry reversal) {
        return takes(reversal)
                && payment.standingEntry(reversal.effect()).map(this::takes).orElse(true);
    }

    /** Whether the route accepts the entry in a task of the ledger's own. A saga would do its work once more. */
    boolean takes(Entry entry) {
        return !route.isRemoved
                && !route.isPassive
                && !(route.settings.isSaga() && hasHad(entry.effect()))
                && route.settings.selectsCorrection(entry);
    }

    boolean waitsForAttempt(EffectKey effect) {
        return waiting.contains(effect);
    }

    /** Whether the route has had an entry of the effect, or is getting one. */
    boolean hasHad(EffectKey effect) {
        return payment.entriesOf(effect).stream().anyMatch(entry -> route.reachesReceiver(entry.key()));
    }

    /** Whether no further entry of the effect may be sent, not even with an event of the provider. */
    boolean isClosed(EffectKey effect) {
        return (route.settings.isSaga() && hasHad(effect))
                || withoutReplacedAdjustments(effect).stream().anyMatch(entry -> route.isLeftToOperator(entry.key()));
    }

    /** Such an adjustment only had the effect's key. Its corrections have its time, and end when an event carries the effect. */
    private List<Entry> withoutReplacedAdjustments(EffectKey effect) {
        List<Entry> own = new ArrayList<>();
        Entry adjusted = null;
        for (Entry entry : payment.entriesOf(effect)) {
            Optional<TaskId> event = route.carrierId(entry.key()).filter(payment::isEventTask);
            if (event.isPresent()) {
                adjusted = payment.isReplacedAdjustment(event.get()) ? entry : null;
            }
            if (adjusted == null || !adjusted.time().equals(entry.time())) {
                own.add(entry);
            }
        }
        return own;
    }

    void leaveToOperator(Entry entry) {
        route.leaveToOperator(entry.key());
        if (entry.amount().minor() != 0) {
            leftToOperator.add(entry);
        }
    }

    /** Opens one discrepancy for all that this booking has left to an operator. */
    void report() {
        if (!leftToOperator.isEmpty()) {
            payment.reportUndelivered(route, leftToOperator);
        }
    }
}
