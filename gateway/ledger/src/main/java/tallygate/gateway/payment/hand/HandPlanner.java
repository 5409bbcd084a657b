package tallygate.gateway.payment.hand;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.HandPair.First;
import tallygate.gateway.ledger.Movement;
import tallygate.gateway.payment.HandQuestion.Answer;
import tallygate.gateway.payment.HandQuestion.Outcome;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.PaymentInfo;

/**
 * Keeps booking from delivering money that an operator has already booked by hand, without I/O. It pairs the provider's
 * movements with the hand bookings that may be the same money. Of each {@link HandPair}, whichever came second is held
 * until an operator answers. {@link HandSettlement} says what "same money" does.
 *
 * <p>Example: an operator enters a refund of 7.00, and a webhook for 7.00 comes later under another reference. Its
 * tasks are held. After the answer "same money" nothing is delivered, and after "another movement" both count. If it is
 * too late to hold a delivery, a discrepancy only warns.
 */
public final class HandPlanner {
    private final HandActions actions = new HandActions();
    private final List<PlannedPayment> payments;
    private final List<HandDraft> drafts;
    private final HandAnswers answers;

    /** Each payment's movements that count after this booking. */
    private final Map<PlannedPayment, List<Movement>> entered = new LinkedHashMap<>();

    /**
     * @param payments with all their tasks, planned as if none waited for an answer. They include those of the
     *     adjustments
     */
    public HandPlanner(List<PlannedPayment> payments, Collection<HandBooking> bookings, HandAnswers.Stored questions) {
        this.payments = payments;
        this.drafts = bookings.stream()
                .map(booking -> new HandDraft(booking, payments, actions))
                .toList();
        this.answers = new HandAnswers(questions, actions);
        drafts.forEach(HandDraft::followPayment);
        drafts.forEach(HandDraft::followOrder);
    }

    /** The new, waiting or moved adjustments. The caller reads the stored payments near each, for {@link #plan}. */
    public List<HandBooking> uncompared() {
        return drafts.stream()
                .filter(HandDraft::isUncompared)
                .map(HandDraft::booking)
                .toList();
    }

    /**
     * @param neighbours by an adjustment's task, the stored payments that may have its money already
     * @throws IllegalArgumentException if an answer concerns an adjustment whose payment is damaged
     */
    public HandActions plan(Map<Long, List<Payment>> neighbours) {
        payments.forEach(this::compareMovements);
        for (HandDraft draft : drafts) {
            if (draft.isUncompared()) {
                compareAdjustment(draft, neighbours.getOrDefault(draft.booking().task(), List.of()));
            }
        }
        finish();
        return actions;
    }

    private void compareMovements(PlannedPayment payment) {
        List<Movement> old = payment.movements(payment.before(), bookings(payment));
        List<Movement> planned = PlannedPayment.withOrdersOf(
                payment.movements(payment.after(), bookings(payment)),
                bookings(payment),
                pair -> answers.isSame(pair, payment.tasksOf(pair.movement())));
        Map<String, List<Movement>> series = planned.stream()
                .sorted(Comparator.comparing(movement -> !movement.effect().collects()))
                .collect(Collectors.groupingBy(Movement::series, LinkedHashMap::new, Collectors.toList()));
        List<Movement> waiting = new ArrayList<>();
        for (List<Movement> own : series.values()) {
            waiting.addAll(compareSeries(payment, own, old, awaitsOrder(payment, own, waiting)));
        }
        List<Movement> counting =
                planned.stream().filter(movement -> !waiting.contains(movement)).toList();
        entered.put(payment, counting);
        counting.forEach(movement -> keepFromNewRoutes(payment, movement));
    }

    /**
     * Whether the series waits, and so does its payment, for which several orders are named. Example: a payment of
     * order A was adjusted on A7. Until that question is answered, a refund would be entered on A7, although its own
     * question has promised A.
     */
    private static boolean awaitsOrder(PlannedPayment payment, List<Movement> series, List<Movement> waiting) {
        Movement first = series.getFirst();
        return !first.effect().collects()
                && series.stream().anyMatch(movement -> isWaiting(payment, movement))
                && waiting.stream()
                        .anyMatch(other -> other.effect().collects()
                                && other.links().ids().equals(first.links().ids())
                                && other.links().orders().size() > 1);
    }

    /**
     * Compares a series: movements whose amounts depend on each other, such as running totals. If no question is open,
     * it applies the answers. Otherwise the series waits together, for one question at a time. Returns the movements
     * that wait.
     *
     * @param old the movements that the payment had before this booking
     * @param awaitsOrder their answers are stored, but applied only with the one about their payment
     */
    private List<Movement> compareSeries(
            PlannedPayment payment, List<Movement> series, List<Movement> old, boolean awaitsOrder) {
        List<HandBooking> bookings = bookings(payment);
        Predicate<Movement> isOld = movement -> !isWaiting(payment, movement)
                && old.stream().anyMatch(known -> known.effect().equals(movement.effect()));
        boolean canHoldOld = series.stream().filter(isOld).allMatch(payment::canHold);
        List<HandPair> pairs = new ArrayList<>();
        for (HandPair pair : HandPair.propose(series, bookings, First.BOOKING)) {
            Movement movement = pair.movement();
            if (isAskedOfAdjustment(pair, isOld.test(movement))
                    || isConfirmed(movement, bookings)
                    || (isOld.test(movement) && !needsQuestion(pair, payment, old))) {
                continue;
            }
            if (pair.isCertain()
                    || isWaiting(payment, movement)
                    || (isOld.test(movement) ? canHoldOld : payment.canHold(movement))) {
                pairs.add(pair);
            } else if (answers.to(pair) == Answer.NONE) {
                answers.ask(
                        pair,
                        payment.tasksOf(movement).stream()
                                .mapToLong(task -> task.id().value())
                                .findFirst()
                                .orElse(0),
                        Outcome.NOTHING);
            }
        }
        pairs.sort(Comparator.comparing(pair -> draft(pair).isWaiting()));
        pairs.forEach(pair -> answers.read(pair, payment.tasksOf(pair.movement())));
        var settlement = new HandSettlement(payment, drafts, answers, actions);
        Optional<HandPair> open = settlement.firstOpen(pairs);
        if (open.isEmpty() && !awaitsOrder && settlement.canApply(pairs)) {
            settlement.apply(pairs);
            return List.of();
        }
        boolean holdsOld = pairs.stream()
                .anyMatch(pair -> isOld.test(pair.movement()) && answers.to(pair) == Answer.NONE && !pair.isCertain());
        List<Movement> waiting = series.stream()
                .filter(movement -> holdsOld || !isOld.test(movement))
                .toList();
        waiting.forEach(movement -> payment.unsentTasksOf(movement).forEach(actions::hold));
        open.ifPresent(pair -> answers.ask(
                pair, payment.unsentTasksOf(pair.movement()).getFirst().id().value(), settlement.outcomeWith(pair)));
        if (open.isEmpty() && !awaitsOrder) {
            actions.postponed.add(payment.tasks().getFirst().id());
        }
        return waiting;
    }

    /** An adjustment that is new or waits has its own questions about the money that the ledger has. */
    private boolean isAskedOfAdjustment(HandPair pair, boolean isEntered) {
        HandDraft draft = draft(pair);
        return draft.isWaiting()
                ? isEntered || pair.movement().minor() == 0
                : isEntered && draft.isUncompared() && pair.isLikely();
    }

    /** True if a confirmed hand booking explains the whole movement. The rest of a running total can be another one. */
    private static boolean isConfirmed(Movement movement, List<HandBooking> bookings) {
        return bookings.stream()
                .anyMatch(booking -> booking.state() == HandBooking.State.CONFIRMED
                        && booking.effect().equals(movement.effect())
                        && (!movement.isTotal()
                                || movement.minor() == booking.amount().minor()));
    }

    private static boolean isWaiting(PlannedPayment payment, Movement movement) {
        return payment.tasksOf(movement).stream().anyMatch(PaymentTask::awaitsAnswer);
    }

    /** The person could see a movement that was on the order already, so only a likely pair needs a question. */
    private boolean needsQuestion(HandPair pair, PlannedPayment payment, List<Movement> old) {
        EffectKey effect = pair.movement().effect();
        if (answers.hadAnswer(pair.booking(), effect)) {
            return false;
        }
        Optional<String> shownOn = Optional.ofNullable(
                        EntryRules.standing(payment.before().entries()).get(effect))
                .map(Entry::order)
                .or(() -> old.stream()
                        .filter(known -> known.effect().equals(effect))
                        .map(Movement::order)
                        .findFirst());
        return (pair.isLikely()
                        && pair.isClose()
                        && !answers.hadAnswer(pair.booking(), pair.booking().effect()))
                || !shownOn.equals(Optional.of(pair.booking().order()));
    }

    /** The receivers have the movement by hand, so a route that hears of it only now does not get it either. */
    private void keepFromNewRoutes(PlannedPayment payment, Movement movement) {
        for (HandBooking booking : bookings(payment)) {
            for (PaymentTask task :
                    booking.standsFor(movement.effect()) ? payment.unsentTasksOf(movement) : List.<PaymentTask>of()) {
                if (!task.info().route().isIgnored()
                        && actions.of(task).step() != HandActions.Step.RESOLVE
                        && payment.before().carriersOf(movement.effect()).stream()
                                .noneMatch(carrier -> carrier.scope().equals(task.scope()))) {
                    actions.resolve(task, PaymentInfo.ByHand.on(booking.order()));
                }
            }
        }
    }

    /** Compares an adjustment that is new, waiting or moved with what the ledger has. */
    private void compareAdjustment(HandDraft draft, List<Payment> neighbours) {
        HandBooking booking = draft.booking();
        List<HandPair> pairs = AdjustmentPlanner.twins(
                booking,
                movementsNear(booking, neighbours),
                drafts.stream().map(HandDraft::booking).toList());
        pairs.forEach(pair -> answers.read(pair, draft.tasks()));
        List<HandPair> open =
                pairs.stream().filter(pair -> answers.to(pair) == Answer.NONE).toList();
        if (!draft.canWait()) {
            open.forEach(pair -> answers.ask(pair, booking.task(), Outcome.NOTHING));
        } else if (pairs.stream().map(answers::to).anyMatch(Answer::isSame)) {
            draft.takeBack();
        } else if (open.isEmpty()) {
            pairs.stream().filter(HandPair::sharesKey).findFirst().ifPresent(_ -> draft.detach());
            draft.release();
        } else {
            draft.tasks().forEach(actions::hold);
            answers.ask(open.getFirst(), booking.task(), Outcome.DROP_ADJUSTMENT);
        }
    }

    private List<Movement> movementsNear(HandBooking booking, List<Payment> neighbours) {
        List<Movement> movements = new ArrayList<>();
        entered.forEach((payment, own) ->
                movements.addAll(payment.ofAccount(List.of(booking)).isEmpty() ? List.of() : own));
        neighbours.stream()
                .filter(stored -> payments.stream()
                        .allMatch(
                                planned -> Collections.disjoint(planned.before().members(), stored.members())))
                .forEach(stored -> movements.addAll(stored.movements()));
        return movements;
    }

    /** Ends the waits and questions that nothing calls for any more. */
    private void finish() {
        Set<Long> tasks = new HashSet<>();
        for (PlannedPayment payment : payments) {
            for (PaymentTask task : payment.tasks()) {
                tasks.add(task.id().value());
                if (!task.awaitsAnswer() || actions.of(task).step() != HandActions.Step.KEEP) {
                    continue;
                }
                if (payment.factOf(task).isVoided()) {
                    actions.reject(task);
                } else {
                    actions.release(task, "");
                }
            }
        }
        answers.closeOthers(tasks);
        for (HandDraft draft : drafts) {
            if (draft.booking().isAdjustment() && draft.hasEnded()) {
                answers.closeWarnings(draft.booking());
            }
        }
    }

    private List<HandBooking> bookings(PlannedPayment payment) {
        return payment.ofAccount(drafts.stream().map(HandDraft::booking).toList());
    }

    private HandDraft draft(HandPair pair) {
        return HandDraft.of(pair, drafts);
    }
}
