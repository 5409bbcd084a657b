package tallygate.gateway.payment.hand;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Movement;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.TaskStatus;

/**
 * The result of booking one payment, planned but not yet written. Its methods tell {@link HandPlanner} which hand
 * bookings may be the same money as the payment's movements, and whether those can still be held back from the
 * receivers.
 *
 * @param before the payment as it is stored
 * @param after the payment as this booking would store it
 * @param tasks the payment's tasks that this booking has read
 */
public record PlannedPayment(Payment before, Payment after, List<PaymentTask> tasks) {
    /** The hand bookings that were entered on the payment, or that one of its movements may be. */
    public List<HandBooking> concerned(Collection<HandBooking> near) {
        List<HandBooking> own = ofAccount(near);
        if (own.isEmpty()) {
            return own;
        }
        List<Movement> movements = new ArrayList<>(movements(after, own));
        movements.addAll(movements(before, own));
        movements.addAll(withOrdersOf(movements, own, _ -> true));
        own.stream().filter(this::has).map(Movement::of).forEach(movements::add);
        return own.stream()
                .filter(booking -> has(booking)
                        || movements.stream().anyMatch(movement -> booking.standsFor(movement.effect()))
                        || !HandPair.propose(movements, List.of(booking), HandPair.First.BOOKING)
                                .isEmpty())
                .toList();
    }

    /**
     * "Same money" gives a payment without an order the hand booking's. Its other movements may have been booked by
     * hand on that order too, and must be compared before the answer releases them.
     */
    static List<Movement> withOrdersOf(
            List<Movement> movements, List<HandBooking> bookings, Predicate<HandPair> isSame) {
        List<String> orders = HandPair.propose(movements, bookings, HandPair.First.BOOKING).stream()
                .filter(pair -> pair.movement().order().isEmpty() && isSame.test(pair))
                .map(pair -> pair.booking().order())
                .toList();
        return movements.stream().map(movement -> movement.mayTake(orders)).toList();
    }

    /** Whether {@link HandPlanner} must see it before it is written. A held event may be waiting for an answer. */
    public boolean needsComparison(Collection<HandBooking> near) {
        return tasks.stream().anyMatch(PaymentTask::awaitsAnswer)
                || (!near.isEmpty()
                        && before.facts().stream()
                                .anyMatch(fact -> fact.admission().state() == Fact.Admission.State.HELD))
                || !concerned(near).isEmpty();
    }

    List<HandBooking> ofAccount(Collection<HandBooking> bookings) {
        return bookings.stream()
                .filter(booking -> has(booking)
                        || tasks.stream().anyMatch(task -> task.accounts().contains(booking.account())))
                .toList();
    }

    boolean has(HandBooking adjustment) {
        return after.factOf(adjustment.task()).isPresent();
    }

    /**
     * The provider's movements, without the adjustments that it has not confirmed.
     *
     * @param payment {@link #before} or {@link #after}
     */
    List<Movement> movements(Payment payment, List<HandBooking> bookings) {
        Set<String> confirmed = bookings.stream()
                .filter(booking -> booking.state() == HandBooking.State.CONFIRMED)
                .flatMap(booking -> after.factOf(booking.task()).stream())
                .map(Fact::eventId)
                .collect(Collectors.toSet());
        Predicate<Fact> isLeftOut = fact -> fact.isAdjustment() && !confirmed.contains(fact.eventId());
        Set<EffectKey> adjusted = Balance.of(before.facts()).positions().stream()
                .filter(position -> isLeftOut.test(position.source()))
                .map(Position::effect)
                .collect(Collectors.toSet());
        return Movement.of(
                payment.facts(),
                before.entries().stream()
                        .filter(entry -> !adjusted.contains(entry.effect()))
                        .toList(),
                isLeftOut);
    }

    /** Whether an attempt at an adjustment or a correction is running, or a reversal still waits for one that was. */
    boolean isCorrecting() {
        return tasks.stream()
                        .anyMatch(task -> task.progress().status() == TaskStatus.PROCESSING
                                && (task.fact().isAdjustment()
                                        || task.info().event().isFollowUp()))
                || before.entries().stream()
                        .filter(Entry::isReversal)
                        .anyMatch(reversal -> before.carriers().stream()
                                .anyMatch(carrier -> carrier.task().isPresent()
                                        && carrier.key().toString().equals(reversal.reverses())
                                        && before.carrier(carrier.scope(), reversal.key())
                                                .isEmpty()));
    }

    Fact factOf(PaymentTask task) {
        return after.factOf(task.id().value()).orElse(task.fact());
    }

    /** The tasks of the provider's events that report the movement and count, on every route. */
    List<PaymentTask> tasksOf(Movement movement) {
        Balance balance = Balance.of(after.facts());
        return tasks.stream()
                .filter(task -> balance.admits(task.event().id())
                        && !task.fact().isAdjustment()
                        && factOf(task).reports(movement.effect()))
                .sorted(Comparator.comparing(PaymentTask::id))
                .toList();
    }

    /** The movement's tasks that no receiver can have had, and that are held for nothing but a hand booking. */
    List<PaymentTask> unsentTasksOf(Movement movement) {
        return tasksOf(movement).stream().filter(PlannedPayment::isUnsent).toList();
    }

    static boolean isUnsent(PaymentTask task) {
        return task.awaitsAnswer()
                || (task.progress().status() == TaskStatus.PENDING
                        && !task.progress().isUncertain()
                        && !task.isHeld());
    }

    /** Whether holding its unsent tasks keeps the movement from every receiver. */
    boolean canHold(Movement movement) {
        List<PaymentTask> unsent = unsentTasksOf(movement);
        List<PaymentTask> own = tasksOf(movement);
        boolean isEntered = Balance.of(before.facts()).positions().stream()
                .anyMatch(position -> position.effect().equals(movement.effect())
                        && !position.source().isAdjustment());
        Optional<EffectKey> entry = Optional.ofNullable(
                        EntryRules.standing(before.entries()).get(movement.effect()))
                .filter(_ -> isEntered)
                .map(Entry::key);
        return !unsent.isEmpty()
                && own.stream().allMatch(task -> unsent.contains(task) || isNeverSent(task, own))
                && before.carriersOf(movement.effect()).stream()
                        .filter(carrier -> entry.equals(Optional.of(carrier.key())))
                        .allMatch(carrier ->
                                unsent.stream().anyMatch(task -> carrier.task().equals(Optional.of(task.id()))));
    }

    /** A suppressed sibling, or an event that no route selects. */
    private static boolean isNeverSent(PaymentTask task, List<PaymentTask> all) {
        return task.info().route().isIgnored()
                ? all.stream()
                                .filter(other ->
                                        other.event().id().equals(task.event().id()))
                                .count()
                        == 1
                : task.info().booking().isSibling() && task.progress().attempts() == 0;
    }
}
