package tallygate.gateway.payment.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.TaskStatus;

/** Applies {@link PluginRule} to one route during a booking. It does nothing unless that has {@code format: original}. */
final class PluginPlanner {
    private final BookingPlanner payment;
    private final RouteTasks route;
    private final CorrectionPlanner corrections;

    /** The entries about which an earlier booking has decided nothing for this route. */
    private final List<Entry> undecided;

    PluginPlanner(BookingPlanner payment, RouteTasks route, CorrectionPlanner corrections) {
        this.payment = payment;
        this.route = route;
        this.corrections = corrections;
        this.undecided = route.isPlugin()
                ? payment.entries().stream()
                        .filter(entry -> !route.isDecided(entry.key()))
                        .toList()
                : List.of();
    }

    /**
     * Keeps a webhook from a plugin if it names the order that an operator has taken its payment from. While an outdated
     * webhook is being sent, nothing is reported yet, or it could arrive after the operator has corrected the shop.
     */
    void stopIfOutdated(TaskDraft draft) {
        if (!route.isPlugin() || draft.info().route().isIgnored()) {
            return;
        }
        String event = draft.fact.eventId();
        if (draft.is(TaskStatus.PROCESSING) && payment.pluginRule().isOutdated(event)) {
            draft.action = Action.RECHECK;
            draft.fact.report().stream()
                    .flatMap(report -> Stream.concat(
                            Stream.of(draft.fact), payment.pluginRule().stagesOf(report.effect()).stream()))
                    .flatMap(stage -> stage.report().stream())
                    .forEach(report -> corrections.waitForAttempt(report.effect()));
        } else if (draft.task.isOpen()
                && (payment.admits(draft) || !draft.task.isHeld())
                && payment.pluginRule().namesAnotherOrder(event)) {
            draft.cancel();
        }
    }

    /** Applies {@link PluginRule} once the carriers are chosen, also to entries that were forwarded before it applied. */
    void leaveWhatNoWebhookSays() {
        if (!route.isPlugin()) {
            return;
        }
        List<PaymentTask> tasks = route.drafts.stream().map(draft -> draft.task).toList();
        Predicate<PaymentTask> isCancelled = task ->
                route.drafts.stream().anyMatch(draft -> draft.task.id().equals(task.id()) && draft.isCancelled());
        // An earlier booking may have delivered an entry while the route had another format.
        Set<String> newlyMoved = expiredAndNewlyMoved();
        Function<Entry, Set<String>> unrecorded = entry -> undecided.contains(entry) ? expiredOrResolved() : newlyMoved;
        List<Entry> missed = new ArrayList<>();
        for (Entry entry : payment.pluginRule()
                .entriesToLeave(tasks, unrecorded, isCancelled, route::decision, payment.restoresEvent())) {
            if (corrections.waitsForAttempt(entry.effect())) {
                continue;
            }
            if (undecided.contains(entry)) {
                corrections.leaveToOperator(entry);
            } else {
                route.leaveToOperator(entry.key());
                missed.add(entry);
            }
        }
        // The check may have reported these already, and a discrepancy that is resolved must not swallow a new entry.
        if (!missed.isEmpty()) {
            payment.reportUndelivered(route, missed);
        }
    }

    private Set<String> expiredOrResolved() {
        Set<String> events = new HashSet<>(payment.expiredEvents(route.scope));
        route.drafts.stream().filter(TaskDraft::wasResolved).forEach(draft -> events.add(draft.fact.eventId()));
        events.addAll(payment.forwardedVoids().eventsOf(route.scope));
        return events;
    }

    /** An operator has filled in the order, and the provider names another one only now. */
    private Set<String> expiredAndNewlyMoved() {
        PluginRule rule = payment.pluginRule();
        if (!rule.hasAssignment()) {
            return Set.of();
        }
        return payment.expiredEvents(route.scope).stream()
                .filter(event -> rule.namesAnotherOrder(event)
                        && !payment.pluginRuleBefore().namesAnotherOrder(event))
                .collect(Collectors.toSet());
    }
}
