package tallygate.gateway.selection;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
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
 * on it. {@link SelectionRules} decide for the whole payment. This class turns their verdict into what becomes of the
 * task: it is delivered, waits for a later event, fails, or ends as ignored.
 *
 * <p>Ignoring money can be a mistake, so two cases open a discrepancy. {@code not-selected}: no route wants the
 * payment. {@code selection-conflict}: the payment has gone to a route that no longer exists, or to one that had to
 * decide without the fields of its condition, and a later event shows that it belongs to this one.
 */
public final class PaymentSelection {
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);

    private final StoredPayments payments;
    private final SelectionStore store;
    private final RouteVerdicts.Decider decider;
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
        this.decider = new RouteVerdicts.Decider(payments, store);
        this.discrepancies = discrepancies;
        this.routes = routes;
    }

    /** Empty if the task is to be delivered; otherwise how its attempt ends. */
    public Optional<Outcome> screen(LeasedTask task) {
        try {
            Payment payment = payments.find(task.source(), task.payment());
            Map<String, Decision> stored = store.decisions(payment.taskIds());
            boolean hasPayment =
                    stored.getOrDefault(task.route(), Decision.NOT_SELECTED).isSelected();
            Optional<Outcome> withheld = hasPayment ? Optional.empty() : decide(task, payment, stored);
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
        if (!payment.isDecided() || !task.payment().route().forwardsOriginal()) {
            return false;
        }
        SelectingRoutes.Selector own =
                routes.apply(task.endpoint(), task.route()).conditions().get(task.route());
        return own != null
                && own.sendsOriginal()
                && payment.factOf(task.lease().id().value())
                        .filter(fact -> new ProvidersOrders(payment.facts()).isMoved(fact.eventId()))
                        .isPresent();
    }

    private Optional<Outcome> decide(LeasedTask task, Payment payment, Map<String, Decision> stored) {
        SelectingRoutes selecting = routes.apply(task.endpoint(), task.route());
        SelectingRoutes.Selector own = selecting.conditions().get(task.route());
        if (own == null) {
            // Since the task was claimed, a reload has removed the route's condition, or the whole route.
            return selecting.all().contains(task.route())
                    ? Optional.empty()
                    : Optional.of(new Outcome.Park(Sentence.of("outcome.select-route-gone"), PAUSE_MIN));
        }
        boolean hasEffect = !task.payment().ledger().effect().isEmpty();
        var earlier = EarlierDecisions.of(selecting, payment, stored, payments);
        RouteVerdicts verdicts = decider.decide(
                selecting, payment, earlier, task.lease().id(), routesThatMayWait(task, payment, selecting), hasEffect);
        if (verdicts.isSelectedBy(task.route())) {
            return Optional.empty();
        }
        Verdict verdict = verdicts.of(task.route());
        if (verdict instanceof Verdict.Failed(String error)) {
            return Optional.of(new Outcome.Permanent(Sentence.verbatim(error)));
        }
        boolean meetsNoCondition = hasEffect && !verdicts.isSelectedByAny();
        boolean reachesNoRoute = meetsNoCondition && !selecting.mainTakesAll();
        // A declined task also waits while another route is undecided. That route may have no task for this event, so
        // this one must stay to report the money if that route declines as well.
        if (verdict instanceof Verdict.Wait || (reachesNoRoute && verdicts.isAnyWaiting())) {
            return Optional.of(waitForFields(task, own.waitMax()));
        }

        Optional<String> removedOwner = removedOwner(earlier.inPresentNames(stored), selecting);
        if (meetsNoCondition && removedOwner.isPresent()) {
            Sentence detail = Sentence.of("selection.route-gone", removedOwner.get(), task.eventId());
            report(DiscrepancyKind.SELECTION_CONFLICT, task, payment, detail);
        } else if (reachesNoRoute && movesMoney(payment)) {
            report(DiscrepancyKind.NOT_SELECTED, task, payment, Sentence.of("selection.none"));
        } else if (verdict instanceof Verdict.TakenBy(String other, boolean wasByDefault) && wasByDefault) {
            Sentence detail = Sentence.of("selection.conflict", other, task.route());
            report(DiscrepancyKind.SELECTION_CONFLICT, task, payment, detail);
        }
        return Optional.of(
                store.ignore(task.lease(), task.route(), payment.taskIds())
                        ? LeasedHandler.ENDED_WITHOUT_CALL
                        : new Outcome.Park(Sentence.of("outcome.just-selected"), PAUSE_MIN));
    }

    /** A task that belongs to no payment has no later event to wait for. */
    private static Set<String> routesThatMayWait(LeasedTask task, Payment payment, SelectingRoutes selecting) {
        if (payment.members().isEmpty()) {
            return Set.of();
        }
        return selecting.conditions().entrySet().stream()
                .filter(route -> task.age().compareTo(route.getValue().waitMax()) < 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** A route that has taken the payment, and that the endpoint no longer has. */
    private static Optional<String> removedOwner(Map<String, Decision> decisions, SelectingRoutes selecting) {
        return decisions.entrySet().stream()
                .filter(decision ->
                        decision.getValue().isSelected() && !selecting.all().contains(decision.getKey()))
                .map(Map.Entry::getKey)
                .findFirst();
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
        return decider.decide(selecting, payment, earlier, id, Set.of(), true).isSelectedByAny();
    }

    private static boolean movesMoney(Payment payment) {
        return payment.facts().stream()
                .flatMap(fact -> fact.report().stream())
                .anyMatch(report -> report.effect().sign() != 0);
    }

    /** Looks again after a quarter of the task's age, or when the wait ends if that is sooner. */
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
