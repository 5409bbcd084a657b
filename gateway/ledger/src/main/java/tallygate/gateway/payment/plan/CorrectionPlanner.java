package tallygate.gateway.payment.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.payment.FollowUp.Purpose;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.ShopComparison;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Decides what one route is sent when the ledger corrects an entry. The ledger never edits an amount: it adds a
 * reversal, which cancels the entry, and then the replacement if there is one. An entry's carrier is the task that
 * delivers it to this route.
 *
 * <p>Example: an operator moves a payment of 50.00 from order A to order B. The ledger then has +50.00 on A, the
 * reversal of -50.00 on A, and +50.00 on B. What the route gets depends on the carrier of the first entry:
 *
 * <ul>
 *   <li>It is running. Nothing is decided until that attempt has ended.
 *   <li>The receiver has certainly not applied it. Both entries on A are dropped, and the route gets only +50.00 on B.
 *   <li>The receiver has applied it, or may have, as after a timeout. The route gets all three entries.
 *   <li>Likewise, but the route cannot take corrections, for example because it starts sagas. Nothing more is sent,
 *       and a {@code correction-undelivered} discrepancy asks an operator to correct the receiver.
 * </ul>
 *
 * <p>A route with {@code format: original} cannot even get +50.00 on B; see {@link PluginPlanner}.
 *
 * <p>This class plans the reversal. {@link RoutePlanner} plans the replacement, and asks here whether it may be sent.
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

    /** What a route needs when one of its entries is reversed. */
    private enum Remedy {
        /** The entry is being sent. The payment is booked again when that attempt has ended. */
        WAIT,
        /** The receiver has certainly not applied the entry, so it gets neither the entry nor the reversal. */
        WITHDRAW,
        /** The reversal would tell the receiver nothing. */
        SKIP,
        /** The route cannot take the reversal, or it might hit the wrong order. */
        LEAVE_TO_OPERATOR,
        DELIVER
    }

    /** Plans a reversal that is new to the route. If the route never got the reversed entry, nothing is needed. */
    void reverse(Entry reversal) {
        EffectKey key = EffectKey.parse(reversal.reverses());
        if (!route.reachesReceiver(key) || (route.isPlugin() && waitsForAttempt(reversal.effect()))) {
            return;
        }
        // Empty if the task has expired, or an operator was asked to book the entry.
        Optional<TaskDraft> carrier = Optional.ofNullable(route.carrier(key));
        switch (remedy(reversal, carrier)) {
            case WAIT -> {
                carrier.orElseThrow().action = Action.RECHECK;
                waitForAttempt(reversal.effect());
            }
            case WITHDRAW -> {
                withdraw(carrier.orElseThrow(), payment.entry(key));
                route.setCarrier(reversal.key(), Optional.empty());
            }
            case SKIP -> route.setCarrier(reversal.key(), Optional.empty());
            case LEAVE_TO_OPERATOR -> leaveToOperator(reversal);
            case DELIVER -> {
                carrier.ifPresent(task -> ensureDelivered(task, payment.entry(key)));
                payment.deliver(Purpose.DELIVER, reversal, route, null);
            }
        }
    }

    /** @param carrier the task of the reversed entry */
    private Remedy remedy(Entry reversal, Optional<TaskDraft> carrier) {
        if (carrier.filter(task -> task.is(TaskStatus.PROCESSING)).isPresent()) {
            return Remedy.WAIT;
        }
        // A plugin still needs a declined webhook, once its route selects the payment.
        if (carrier.filter(task -> !task.mayBeApplied() || task.wasSentWithoutEffect())
                .filter(task -> !(route.isPlugin() && task.info().route().isDeclinedBySelect()))
                .isPresent()) {
            return Remedy.WITHDRAW;
        }
        if (reversal.amount().minor() == 0 || needsNoReversal(reversal)) {
            return Remedy.SKIP;
        }
        boolean needsOperator = route.isLeftToOperator(EffectKey.parse(reversal.reverses()))
                || carrier.filter(task -> isOrderInDoubt(task, reversal)).isPresent()
                || !takesWholeCorrection(reversal);
        return needsOperator ? Remedy.LEAVE_TO_OPERATOR : Remedy.DELIVER;
    }

    /**
     * Whether a person booked the movement in the receiver on another order than the reversal's, or on one that the
     * provider has not confirmed. The reversal could then take the money from the wrong order.
     */
    private static boolean isOrderInDoubt(TaskDraft carrier, Entry reversal) {
        String bookedOn = carrier.handOrder();
        return carrier.info().ledger().byHand().isOrderInDoubt()
                || (!bookedOn.isEmpty() && !bookedOn.equals(reversal.order()));
    }

    /**
     * A task that exists only for the entry is cancelled. An event's own task is freed, so that it can carry the
     * replacement. An ended task then keeps the first entry's key taken.
     */
    private void withdraw(TaskDraft carrier, Entry entry) {
        route.setCarrier(entry.key(), Optional.empty());
        if (carrier.info().event().isFollowUp() || carrier.info().route().isDeclinedBySelect()) {
            carrier.cancel();
        } else if (!carrier.isCancelled()) {
            carrier.releaseKey();
            if (!entry.isCorrection() && !route.scope.equals(Payment.IGNORED)) {
                payment.addFollowUp(Purpose.UNDELIVERED, entry, route, null);
            }
        }
    }

    /**
     * Sends the reversed entry again if its carrier has failed or was cancelled. Otherwise a receiver that never
     * applied +50.00 would get only -50.00. One that did apply it recognises the idempotency key.
     */
    private void ensureDelivered(TaskDraft carrier, Entry entry) {
        if (carrier.isCancelled() && !carrier.wasResolved()) {
            payment.deliver(Purpose.REPEAT, entry, route, carrier);
            carrier.releaseKey();
        } else if (carrier.is(TaskStatus.FAILED)) {
            carrier.action = Action.REOPEN;
        }
    }

    /**
     * For a reversal that was planned earlier: if the reversed entry's carrier has since been cancelled, the entry is
     * sent again. That happens to a voided event's task that is held, or that a late result shows as not applied. A
     * route that was removed gets nothing new, so an operator must see to the entry.
     */
    void repeatCancelledEntry(Entry reversal) {
        EffectKey reversed = EffectKey.parse(reversal.reverses());
        TaskDraft carrier = route.carrier(reversed);
        if (carrier == null
                || !carrier.fact.isVoided()
                || !carrier.isCancelled()
                || route.carrierId(reversal.key()).isEmpty()) {
            return;
        }
        if (!route.isRemoved) {
            ensureDelivered(carrier, payment.entry(reversed));
        } else if (!carrier.wasResolved()) {
            carrier.releaseKey();
            route.leaveToOperator(reversed);
            payment.reportStopped(route, payment.entry(reversed));
        }
    }

    /**
     * Ignored events have no receiver. Under {@code format: original}, the receiver gets the provider's own events and
     * corrects itself from them; only a correction by an operator is unknown to it.
     */
    private boolean needsNoReversal(Entry reversal) {
        return route.isPassive
                && (route.scope.equals(Payment.IGNORED) || !payment.isCorrectedByOperator(reversal.effect()));
    }

    /** Half a correction is worse than none, so the route must also take the entry that replaces the reversed one. */
    private boolean takesWholeCorrection(Entry reversal) {
        return takes(reversal)
                && payment.standingEntry(reversal.effect()).map(this::takes).orElse(true);
    }

    /**
     * Whether the entry can be sent as a {@link FollowUp}, a task that the ledger creates. A route that starts sagas
     * takes only one entry per effect, since another would run the saga again.
     */
    boolean takes(Entry entry) {
        return !route.isRemoved
                && !route.isPassive
                && !(route.settings.isSaga() && hasReceived(entry.effect()))
                && route.settings.selectsCorrection(entry);
    }

    void waitForAttempt(EffectKey effect) {
        waiting.add(effect);
    }

    boolean waitsForAttempt(EffectKey effect) {
        return waiting.contains(effect);
    }

    /** Whether the route has had an entry of the effect, or is getting one. */
    boolean hasReceived(EffectKey effect) {
        return payment.entriesOf(effect).stream().anyMatch(entry -> route.reachesReceiver(entry.key()));
    }

    /**
     * Whether no further entry of the effect may be sent, not even with an event of the provider: it has started its
     * saga, or an operator was asked to correct it in the receiver and a delivery could count it twice.
     */
    boolean refusesFurtherEntries(EffectKey effect) {
        return (route.settings.isSaga() && hasReceived(effect))
                || withoutReplacedAdjustments(effect).stream().anyMatch(entry -> route.isLeftToOperator(entry.key()));
    }

    /**
     * The effect's entries, without those of an adjustment with the same key that a provider's event has replaced.
     * Example: an operator books a refund under the reference {@code re_1}, and later confirms that an event is the
     * same money. What was left to an operator about the adjustment must not block the provider's own {@code re_1}.
     *
     * <p>The adjustment's entries are the one that its task carries and the following ones with the same time, up to
     * the next entry that an event carries.
     */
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

    /** Nobody is asked to book an entry in a receiver that does not have its payment. */
    void leaveToOperator(Entry entry) {
        if (route.hasDeclined() && !route.isPassive && !entry.isReversal()) {
            payment.deliver(Purpose.DECLINED, entry, route, null);
            return;
        }
        if (route.isPlugin() && ShopComparison.hasDeclined(route.tasks())) {
            return;
        }
        route.leaveToOperator(entry.key());
        if (entry.amount().minor() != 0) {
            leftToOperator.add(entry);
        }
    }

    /** The entries that this booking has left to an operator, if they move money. */
    List<Entry> leftToOperator() {
        return leftToOperator;
    }

    /** Opens one discrepancy for all of those. A plugin's are part of what {@link PluginPlanner} reports. */
    void report() {
        if (!leftToOperator.isEmpty() && !route.isPlugin()) {
            payment.reportUndelivered(route, leftToOperator);
        }
    }
}
