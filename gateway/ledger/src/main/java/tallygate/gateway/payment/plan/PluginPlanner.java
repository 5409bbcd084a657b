package tallygate.gateway.payment.plan;

import java.util.List;
import java.util.Optional;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.ProvidersOrders;
import tallygate.gateway.payment.ShopComparison;
import tallygate.gateway.payment.ShopMovement;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.TaskStatus;

/**
 * Plans a booking for a route with {@code format: original}, whose plugin gets only the provider's own webhooks and so
 * cannot be sent a correction. It cancels the webhooks that contradict an operator's decision, and reports what
 * {@link ShopComparison} then finds. It does nothing on other routes, or for a payment about which nothing was decided.
 *
 * <p>Example: an operator moves a payment from order A to order B. Its webhook names A, so it is cancelled if it is
 * still unsent. Either way, a discrepancy tells the operator what the shop should show.
 */
final class PluginPlanner {
    private final BookingPlanner payment;
    private final RouteTasks route;
    private final CorrectionPlanner corrections;

    PluginPlanner(BookingPlanner payment, RouteTasks route, CorrectionPlanner corrections) {
        this.payment = payment;
        this.route = route;
        this.corrections = corrections;
    }

    /**
     * Keeps a webhook from the plugin if it leads to the order that an operator has taken its payment from. While an
     * outdated webhook is being sent, nothing is reported yet, or it could arrive after the operator has corrected the
     * shop.
     */
    void stopOutdated() {
        if (!route.isPlugin() || payment.facts().stream().noneMatch(Fact::isDecision)) {
            return;
        }
        var orders = new ProvidersOrders(payment.facts());
        for (TaskDraft draft : route.drafts) {
            String event = draft.fact.eventId();
            if (draft.is(TaskStatus.PROCESSING) && orders.isOutdated(event)) {
                draft.action = Action.RECHECK;
                ShopMovement.of(payment.facts(), payment.entries()).stream()
                        .filter(movement -> movement.includes(draft.fact))
                        .forEach(movement -> movement.effects().forEach(corrections::waitForAttempt));
            } else if (draft.task.isOpen()
                    && !draft.info().route().isIgnored()
                    && (payment.admits(draft) || !draft.task.isHeld())
                    && orders.isMoved(event)
                    && !awaitsSelection(draft)) {
                draft.cancel();
            }
        }
    }

    /**
     * Only an attempt finds out whether the payment belongs to a shop with {@code select}. If it does, the webhook is
     * not sent but comes back to booking. One that the shop may have had already does not wait.
     */
    private boolean awaitsSelection(TaskDraft draft) {
        return route.awaitsSelection()
                && !draft.task.progress().isUncertain()
                && draft.info().route().forwardsOriginal();
    }

    /**
     * Opens one report for the movements that the shop may show wrongly, and marks their entries as left to an
     * operator. Call it once the carriers are chosen.
     */
    void report() {
        if (!route.isPlugin() || !payment.hasNews()) {
            return;
        }
        Payment current = payment.current();
        if (!current.isDecided()) {
            return;
        }
        var comparison = new ShopComparison(current, route.scope, payment.tasksById());
        List<ShopMovement> unreported = comparison.unreported();
        List<ShopMovement> movements = comparison.movements().stream()
                .filter(movement -> corrections.leftToOperator().stream().anyMatch(movement::includes)
                        || ((unreported.contains(movement) || changesReported(movement))
                                && movement.effects().stream().noneMatch(corrections::waitsForAttempt)))
                .toList();
        if (movements.isEmpty()) {
            return;
        }
        Optional<Entry> newEntry = payment.entries().stream()
                .filter(entry ->
                        payment.isNew(entry) && movements.stream().anyMatch(movement -> movement.includes(entry)))
                .findFirst();
        ShopReport.latestEntries(current, movements).forEach(entry -> route.leaveToOperator(entry.key()));
        // An effect's latest entry may be one of nothing, after the reversal that has changed the movement.
        movements.forEach(movement -> current.entries().reversed().stream()
                .filter(movement::includes)
                .findFirst()
                .ifPresent(entry -> route.leaveToOperator(entry.key())));
        payment.add(ShopReport.ofBooking(
                current, comparison, movements, payment.taskOf(route), route.settings.name(), newEntry));
    }

    /** Earlier releases left entries to an operator without recording a baseline. */
    private boolean changesReported(ShopMovement movement) {
        List<Entry> entries =
                payment.entries().stream().filter(movement::includes).toList();
        return entries.stream().anyMatch(entry -> payment.isNew(entry) && !route.isLeftToOperator(entry.key()))
                && entries.stream().anyMatch(entry -> route.isLeftToOperator(entry.key()));
    }
}
