package tallygate.gateway.selection;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyRule;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.ProvidersOrders;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.selection.SelectionRules.Verdict;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.work.LeasedHandler;

/**
 * Applies a route's {@code select} condition just before a task is delivered, so that intake and booking do not depend
 * on it. It decides for the whole payment and all routes of the endpoint at once, by {@link SelectionRules}, and stores
 * the decisions. The task is delivered if its route is selected. The verdict {@code Wait} parks it until a later event
 * brings the fields that the condition reads, and {@code Failed} fails it. If the route declines, or the payment is
 * {@code TakenBy} another, it ends as ignored. Money that no route gets opens a {@code not-selected} discrepancy.
 *
 * <p>A route decides <em>by default</em> if the payment's own events still lack the fields when its wait is over.
 * Example: route A selects {@code payload.site == 'eu'}, and B {@code payload.site != 'eu'}. A charge without a site
 * waits, and B then takes it by default. If a later event says {@code eu}, the payment stays with B. A's task is
 * ignored, and opens {@code selection-conflict} because B's decision {@code wasByDefault}.
 */
public final class PaymentSelection {
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

    private final StoredPayments payments;
    private final SelectionStore store;
    private final DiscrepancyStore discrepancies;
    private final BiFunction<String, String, SelectingRoutes> routes;

    /** @param routes by endpoint and route, from the current configuration */
    public PaymentSelection(
            StoredPayments payments,
            SelectionStore store,
            DiscrepancyStore discrepancies,
            BiFunction<String, String, SelectingRoutes> routes) {
        this.payments = payments;
        this.store = store;
        this.discrepancies = discrepancies;
        this.routes = routes;
    }

    /** Empty if the task is to be delivered; otherwise how its attempt ends. */
    public Optional<Outcome> screen(LeasedTask task) {
        try {
            Payment payment = payments.find(task.source(), task.payment());
            Map<String, Decision> stored = store.decisions(payment.taskIds());
            Optional<Outcome> withheld =
                    stored.getOrDefault(task.route(), Decision.NOT_SELECTED).isSelected()
                            ? Optional.empty()
                            : screen(task, payment, stored);
            if (withheld.isEmpty() && isMovedWebhook(task, payment)) {
                store.bookAgain(task.lease(), task.route());
                return Optional.of(LeasedHandler.ENDED_WITHOUT_CALL);
            }
            return withheld;
        } catch (StoreException | IllegalArgumentException e) {
            return Optional.of(new Outcome.Park(Sentence.of("outcome.select-unread", e), Duration.ZERO));
        }
    }

    /**
     * True if the task would forward a webhook whose payment an operator has moved to another order. It goes back to
     * booking, which cancels it and asks an operator to correct the shop, but only once the route has selected it.
     */
    private boolean isMovedWebhook(LeasedTask task, Payment payment) {
        return payment.isDecided()
                && task.payment().route().forwardsOriginal()
                && Optional.ofNullable(routes.apply(task.endpoint(), task.route())
                                .byRoute()
                                .get(task.route()))
                        .filter(SelectingRoutes.Selector::sendsOriginal)
                        .isPresent()
                && payment.factOf(task.lease().id().value())
                        .filter(fact -> new ProvidersOrders(payment.facts()).isMoved(fact.eventId()))
                        .isPresent();
    }

    private Optional<Outcome> screen(LeasedTask task, Payment payment, Map<String, Decision> stored) {
        SelectingRoutes selecting = routes.apply(task.endpoint(), task.route());
        SelectingRoutes.Selector own = selecting.byRoute().get(task.route());
        if (own == null) {
            // A reload has taken the route's condition away, or else the whole route, while the task was claimed. fed()
            // has all routes of the endpoint, and this one as long as it is configured.
            return selecting.fed().contains(task.route())
                    ? Optional.empty()
                    : Optional.of(new Outcome.Park(Sentence.of("outcome.select-route-gone"), PAUSE_MIN));
        }
        TaskId id = task.lease().id();
        // members() are the payment's tasks. A task that belongs to no payment has no later event to wait for.
        Set<String> waiting = selecting.byRoute().entrySet().stream()
                .filter(route -> !payment.members().isEmpty()
                        && task.age().compareTo(route.getValue().waitMax()) < 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        boolean hasEffect = !task.payment().ledger().effect().isEmpty();
        var earlier = EarlierDecisions.of(selecting, payment, stored, payments);
        Map<String, Verdict> verdicts = decide(selecting, payment, earlier, id, waiting, hasEffect);
        Verdict verdict = verdicts.getOrDefault(task.route(), new Verdict.Wait());
        if (isSelected(verdict)) {
            return Optional.empty();
        }
        if (verdict instanceof Verdict.Failed(String error)) {
            return Optional.of(new Outcome.Permanent(Sentence.verbatim(error)));
        }
        boolean isUnselected = hasEffect && verdicts.values().stream().noneMatch(PaymentSelection::isSelected);
        // mainTakesAll() means that the main route has no condition, so it gets what the others decline.
        boolean isLeftOver = isUnselected && !selecting.mainTakesAll();
        Optional<String> formerOwner = earlier.complete(stored).entrySet().stream()
                .filter(decision ->
                        decision.getValue().isSelected() && !selecting.fed().contains(decision.getKey()))
                .map(Map.Entry::getKey)
                .findFirst();
        // A declined task waits too if no route has the money and another route is undecided. That route may have no
        // task for this event, so this task must stay to report the money if that route declines as well.
        if (verdict instanceof Verdict.Wait || (isLeftOver && verdicts.containsValue(new Verdict.Wait()))) {
            return Optional.of(waitForFields(task, own.waitMax()));
        }
        if (isUnselected && formerOwner.isPresent()) {
            report(
                    DiscrepancyKind.SELECTION_CONFLICT,
                    task,
                    payment,
                    Sentence.of("selection.route-gone", formerOwner.get(), task.eventId()));
        } else if (isLeftOver && movesMoney(payment)) {
            report(DiscrepancyKind.NOT_SELECTED, task, payment, Sentence.of("selection.none"));
        } else if (verdict instanceof Verdict.TakenBy(String other, boolean wasByDefault) && wasByDefault) {
            report(
                    DiscrepancyKind.SELECTION_CONFLICT,
                    task,
                    payment,
                    Sentence.of("selection.conflict", other, task.route()));
        }
        return Optional.of(
                store.ignore(task.lease(), task.route(), payment.taskIds())
                        ? LeasedHandler.ENDED_WITHOUT_CALL
                        : new Outcome.Park(Sentence.of("outcome.just-selected"), PAUSE_MIN));
    }

    /**
     * Decides again about the payment of a {@code not-selected} discrepancy. If a changed expression or a late event
     * now selects it, the payment is delivered and the discrepancy is reported as gone. The method leaves alone a
     * discrepancy that an operator has taken on, who may be booking the payment by hand.
     */
    public DiscrepancyRule.Verdict review(DiscrepancyRow open) {
        OptionalLong task = open.finding().task();
        return DiscrepancyRule.Verdict.goneIf(
                open.status() == DiscrepancyStatus.OPEN && task.isPresent() && reconsider(new TaskId(task.getAsLong())),
                "outcome.note.selected");
    }

    private boolean reconsider(TaskId id) {
        Optional<TaskRow> found = payments.task(id);
        if (found.isEmpty()) {
            return false;
        }
        TaskRow task = found.get();
        Payment payment = payments.find(task.source(), task.payment());
        SelectingRoutes selecting = routes.apply(task.endpoint(), task.route());
        var earlier = EarlierDecisions.of(selecting, payment, store.decisions(payment.taskIds()), payments);
        return decide(selecting, payment, earlier, id, Set.of(), true).values().stream()
                .anyMatch(PaymentSelection::isSelected);
    }

    /**
     * Returns each selecting route's verdict, and <em>writes</em> the decisions if the task belongs to a payment. A
     * newly selected route gets back its ignored tasks; {@code presentName} follows a renamed main route.
     * {@code earlier.complete} adapts stored decisions to the present routes, and {@code earlier.toStore} marks the
     * main route's new name. Decisions by default are written only with {@code storesDefaults}, which is false for an
     * event without an effect, since that may come long before the payment is made.
     */
    private Map<String, Verdict> decide(
            SelectingRoutes selecting,
            Payment payment,
            EarlierDecisions earlier,
            TaskId task,
            Set<String> waiting,
            boolean storesDefaults) {
        List<Evidence.Event> events = payments.events(payment, task, UnaryOperator.identity());
        Map<String, Evidence> evidence = new LinkedHashMap<>();
        selecting
                .byRoute()
                .forEach((route, selector) -> evidence.put(route, Evidence.of(selector.expression(), events)));
        Map<String, Decision> before = payment.members().isEmpty()
                ? Map.of()
                : store.change(
                        payment.taskIds(),
                        (declined, route) -> selecting.presentName(payment, declined, route),
                        stored -> earlier.toStore(
                                payment,
                                decisions(
                                        new SelectionRules(evidence, earlier.complete(stored), waiting),
                                        storesDefaults)));
        var rules = new SelectionRules(evidence, earlier.complete(before), waiting);
        return evidence.keySet().stream().collect(Collectors.toMap(route -> route, rules::verdict));
    }

    private static Map<String, Decision> decisions(SelectionRules rules, boolean storesDefaults) {
        Map<String, Decision> after = new HashMap<>(rules.stored());
        for (String route : rules.evidence().keySet()) {
            if (rules.verdict(route) instanceof Verdict.Decided(Decision decision, boolean isDefault)
                    && (storesDefaults || !isDefault)) {
                after.put(route, decision);
            }
        }
        return after;
    }

    private static boolean isSelected(Verdict verdict) {
        return verdict instanceof Verdict.Decided decided && decided.decision().isSelected();
    }

    private static boolean movesMoney(Payment payment) {
        return payment.facts().stream()
                .flatMap(fact -> fact.report().stream())
                .anyMatch(report -> report.effect().sign() != 0);
    }

    private static Outcome waitForFields(LeasedTask task, Duration waitMax) {
        long millis = Math.min(
                task.age().toMillis() / 4, waitMax.minus(task.age()).abs().toMillis());
        return new Outcome.Park(
                Sentence.of("outcome.select-waits"), Duration.ofMillis(Math.max(PAUSE_MIN.toMillis(), millis)));
    }

    private void report(DiscrepancyKind kind, LeasedTask task, Payment payment, Sentence detail) {
        List<Entry> entries = payment.entries();
        String currency = entries.isEmpty() ? "" : entries.getLast().amount().currency();
        long net = entries.stream()
                .filter(entry -> entry.amount().currency().equals(currency))
                .mapToLong(entry -> entry.amount().minor())
                .sum();
        discrepancies.open(DiscrepancyFinding.of(
                        kind.code(),
                        task.source(),
                        payment.facts().stream()
                                .findFirst()
                                .map(Fact::paymentKey)
                                .orElse(task.eventId()),
                        "delivery",
                        detail)
                .about(task.lease().id().value(), task.bizId())
                .withTheirs(entries.isEmpty() ? OptionalLong.empty() : OptionalLong.of(net), currency));
    }
}
