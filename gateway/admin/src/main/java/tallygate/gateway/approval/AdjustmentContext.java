package tallygate.gateway.approval;

import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.OperatorAction.Adjust;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.hand.HandActions;
import tallygate.gateway.payment.store.HandBookings;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskIds;

/**
 * An adjustment as the operator typed it, together with what the ledger has near it. {@link #plan} says what carrying
 * it out would write, which is one of three things:
 *
 * <ul>
 *   <li>A new movement. Example: a refund of 7.00 for which no webhook came.
 *   <li>A movement that is held, while a discrepancy asks whether it is new. Example: the order already has a refund
 *       of 7.00.
 *   <li>The return of a voided movement of the same kind and amount, if the operator says that the shop has it.
 * </ul>
 */
final class AdjustmentContext {
    /**
     * @param tasks one for each route
     * @param actions what to write beside the tasks, including any question
     * @param obstacle why the adjustment is refused
     * @param isLiveOnTestEndpoint the money counts as real, although the endpoint is for tests
     */
    record Plan(
            List<NewTask> tasks,
            HandBooking booking,
            HandActions actions,
            Optional<String> obstacle,
            boolean isLiveOnTestEndpoint) {
        boolean asksQuestion() {
            return !actions.questions().isEmpty();
        }

        boolean restoresVoided() {
            return tasks.getFirst().payment().booking().isRestored();
        }
    }

    private final Adjust typed;
    private final AdjustmentTasks tasks;
    private final AdjustmentTasks.Target endpoint;
    private final HandBooking asTyped;

    /** The payments to which the typed reference or payment id leads. */
    private final Set<Payment> named = new LinkedHashSet<>();

    /** The order's payments, and recent ones that have this amount and no order. */
    private final List<Payment> neighbours;

    /** The stored hand bookings with the same reference or order. */
    private final Set<HandBooking> earlierBookings;

    private final AdjustmentPlanner planner;

    AdjustmentContext(JdbcSession session, Adjust typed, AdjustmentTasks tasks, AdjustmentTasks.Target endpoint)
            throws SQLException {
        this.typed = typed;
        this.tasks = tasks;
        this.endpoint = endpoint;
        asTyped =
                booking(typed, tasks.of(typed, endpoint, /* restores= */ false).getFirst());
        List<String> accounts = Stream.concat(
                        Stream.of(endpoint.account()), endpoint.routing().formerAccounts().stream())
                .toList();
        for (String account : accounts) {
            LedgerStore.payments(session, account, List.of(asTyped.effect().lookupKey(), typed.paymentId()))
                    .forEach((id, payment) -> named.add(payment.periodOf(id)));
        }
        var bookings = new HandBookings(session);
        neighbours = bookings.neighbours(asTyped, accounts);
        earlierBookings = bookings.beside(asTyped);
        planner = new AdjustmentPlanner(named, neighbours);
    }

    /** The payments that the adjustment names, and those of its order unless it has a payment id. */
    Set<Payment> paymentsConcerned() {
        Set<Payment> concerned = new LinkedHashSet<>(named);
        if (typed.paymentId().isEmpty()) {
            neighbours.stream()
                    .filter(other -> other.entries().stream()
                            .anyMatch(entry -> entry.order().equals(typed.order())))
                    .forEach(concerned::add);
        }
        return concerned;
    }

    /** A voided movement is restored only if a new one would raise no question. */
    Plan plan() {
        Plan asNew = plan(Optional.empty());
        Optional<EffectKey> voided = planner.restored(asTyped);
        return voided.isPresent() && !asNew.asksQuestion() ? plan(voided) : asNew;
    }

    /** @param restored the voided movement to restore, whose kind and reference then replace the typed ones */
    private Plan plan(Optional<EffectKey> restored) {
        String paymentId = paymentId();
        var completed = new Adjust(
                typed.endpoint(),
                typed.order(),
                restored.flatMap(EffectKey::kind).orElse(typed.kind()),
                typed.amountMinor(),
                typed.currency(),
                typed.time(),
                paymentId,
                restored.map(EffectKey::reference).orElse(typed.reference()),
                typed.isInShop());
        List<NewTask> routed = tasks.of(completed, endpoint, restored.isPresent());
        HandBooking booking = booking(completed, routed.getFirst());
        List<PaymentTask> unbooked = routed.stream()
                .map(task -> PaymentTask.of(task.awaitingBooking()))
                .toList();
        return new Plan(
                routed,
                booking,
                planner.adjust(booking, unbooked, earlierBookings),
                planner.obstacle(booking, restored.isPresent(), earlierBookings).or(() -> doubtAboutMode(paymentId)),
                endpoint.isTest() && !planner.isTestPayment(paymentId));
    }

    /** A refund or chargeback without a payment id belongs to the order's only payment, if it has just one. */
    private String paymentId() {
        return asTyped.effect().collects() || !typed.paymentId().isEmpty()
                ? typed.paymentId()
                : planner.solePayment(typed.order(), endpoint.isTest());
    }

    /** An order with only test payments may also have a live one whose webhook is lost, so the operator must say. */
    private Optional<String> doubtAboutMode(String paymentId) {
        return typed.paymentId().isEmpty() && planner.isTestOrder(typed.order()) && !planner.isTestPayment(paymentId)
                ? Optional.of("order " + typed.order() + " has only test payments, and this would be live money;"
                        + " name the test or live payment with --payment (paymentId)")
                : Optional.empty();
    }

    private static HandBooking booking(Adjust action, NewTask main) {
        return new HandBooking(
                main.source(),
                EffectKey.parse(EffectKeys.effect(main.effectKey())),
                main.id().value(),
                action.order(),
                new Money(action.amountMinor(), action.currency()),
                action.time(),
                action.isInShop(),
                HandBooking.State.OPEN,
                TaskIds.instantOf(main.id()));
    }
}
