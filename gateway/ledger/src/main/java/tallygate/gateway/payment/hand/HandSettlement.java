package tallygate.gateway.payment.hand;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Movement;
import tallygate.gateway.payment.HandQuestion.Answer;
import tallygate.gateway.payment.HandQuestion.Outcome;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.PaymentInfo;

/**
 * Settles the movements that a provider reports against what operators have already booked by hand, so that the same
 * money is not booked twice. A {@link HandPair} is one movement and one hand booking that may be the same money.
 *
 * <p>Example: an operator enters a refund of 7.00, and its webhook comes later under another reference.
 * {@link #firstOpen} returns that pair, and the operator is asked. After the answer "same money", {@link #apply}
 * replaces the adjustment by the provider's refund and delivers nothing. Had the webhook said 7.50, the adjustment
 * would be voided and the refund delivered.
 */
final class HandSettlement {
    private final PlannedPayment payment;
    private final List<HandDraft> drafts;
    private final HandAnswers answers;
    private final HandActions actions;

    /** The pairs that are the same money, by an operator's answer or because everything about them is equal. */
    private final List<HandPair> matches = new ArrayList<>();

    HandSettlement(PlannedPayment payment, List<HandDraft> drafts, HandAnswers answers, HandActions actions) {
        this.payment = payment;
        this.drafts = drafts;
        this.answers = answers;
        this.actions = actions;
    }

    /** Records the pairs that are known to match, and returns the first about which an operator must be asked. */
    Optional<HandPair> firstOpen(List<HandPair> pairs) {
        for (HandPair pair : pairs) {
            if (answers.to(pair).isSame() && !isMatched(pair.booking())) {
                matches.add(pair);
            }
        }
        for (HandPair pair : pairs) {
            if (answers.to(pair) != Answer.NONE
                    || isMatched(pair.booking())
                    || (isMovementExplained(pair) && !mustAskAboutAdjustment(pair))) {
                continue;
            }
            if (!pair.isCertain()) {
                return Optional.of(pair);
            }
            matches.add(pair);
        }
        return Optional.empty();
    }

    private boolean isMatched(HandBooking booking) {
        return matches.stream().anyMatch(pair -> pair.booking().equals(booking));
    }

    /** True if other hand bookings account for the movement. That takes one, but a running total can need several. */
    private boolean isMovementExplained(HandPair pair) {
        List<HandPair> others = matchesOf(pair.movement());
        return pair.movement().isTotal()
                ? addUpTo(others, pair.movement())
                : others.stream().anyMatch(other -> other.isUndoing() == pair.isUndoing());
    }

    /**
     * True if an adjustment may duplicate a movement even when that is explained. Either it has the movement's
     * reference, or it resembles a movement that only acceptances explain: those have no ledger entry, so the operator
     * may have added the adjustment to give it one.
     */
    private boolean mustAskAboutAdjustment(HandPair pair) {
        boolean isOnlyAccepted = matchesOf(pair.movement()).stream()
                .noneMatch(other -> other.booking().isAdjustment());
        boolean mayBeDuplicate = pair.hasEqualReference() || (isOnlyAccepted && pair.isLikely());
        return pair.booking().isAdjustment() && mayBeDuplicate && !draft(pair).isWaiting();
    }

    private static boolean addUpTo(List<HandPair> pairs, Movement movement) {
        List<Money> booked = pairs.stream().map(pair -> pair.booking().amount()).toList();
        return movement.amount().filter(amount -> amount.isSumOf(booked)).isPresent();
    }

    private List<HandPair> matchesOf(Movement movement) {
        return matches.stream().filter(pair -> pair.movement().equals(movement)).toList();
    }

    /** What would happen if the operator answered that this pair is the same money. */
    Outcome outcomeWith(HandPair asked) {
        return outcome(Stream.concat(matchesOf(asked.movement()).stream(), Stream.of(asked))
                .toList());
    }

    /**
     * Decides what to do with one movement and its matches. If they differ, the gateway can correct an adjustment that
     * it has delivered itself. What a person has entered directly in the shop, a person must check.
     */
    private Outcome outcome(List<HandPair> pairs) {
        Movement movement = pairs.getFirst().movement();
        boolean canVoid = pairs.stream()
                .allMatch(pair -> !draft(pair).tasks().isEmpty() && answers.to(pair) != Answer.SAME_UNDELIVERED);
        if (movement.undoes().isPresent()) {
            return canVoid ? Outcome.TAKE_BACK : Outcome.REPLACE_AND_CHECK;
        }
        if (movement.amount().isEmpty()) {
            return Outcome.DROP_EVENT;
        }
        boolean amountsAgree = addUpTo(pairs, movement) || isAcceptedAndAdjusted(pairs, movement);
        if (amountsAgree && pairs.stream().allMatch(pair -> reachesShop(pair) && ordersAgree(pair))) {
            return Outcome.REPLACE;
        }
        return canVoid && pairs.stream().allMatch(HandSettlement::isShopsAmountKnown)
                ? Outcome.CORRECT
                : Outcome.REPLACE_AND_CHECK;
    }

    /**
     * True if the gateway delivered the hand booking itself. An amount that a person entered in the shop is trusted only
     * as a part of a larger running total of the same order, where the difference is no sign of a typing error.
     */
    private static boolean isShopsAmountKnown(HandPair pair) {
        return !pair.booking().isInShop() || (pair.mayBeIncluded() && pair.hasEqualOrder());
    }

    /** The operator has said twice that the shop has the movement: by accepting it, and by entering it as booked. */
    private static boolean isAcceptedAndAdjusted(List<HandPair> pairs, Movement movement) {
        return pairs.stream().allMatch(pair -> pair.booking().isInShop())
                && pairs.stream()
                        .collect(Collectors.groupingBy(pair -> pair.booking().isAdjustment()))
                        .values()
                        .stream()
                        .allMatch(group -> addUpTo(group, movement));
    }

    /** True if the shop has the hand booking or will get it, since no question holds its delivery back. */
    private boolean reachesShop(HandPair pair) {
        return pair.booking().isInShop() || !draft(pair).isWaiting();
    }

    /** True if replacing the hand booking by the movement does not move the money to another order. */
    private boolean ordersAgree(HandPair pair) {
        String bookedOrder = pair.booking().order();
        if (bookedOrder.isEmpty() || pair.hasEqualOrder()) {
            return true;
        }
        // A movement without an order inherits the hand booking's, unless something names another for its payment.
        Stream<String> ordersOfPayment =
                Stream.concat(pair.movement().links().orders().stream(), answers.confirmedOrders());
        return pair.movement().order().isEmpty() && ordersOfPayment.allMatch(bookedOrder::equals);
    }

    /** False while an earlier correction is under way for a payment that the answers would change. */
    boolean canApply(List<HandPair> all) {
        return all.stream()
                .filter(pair -> answers.to(pair).isSame() || isOnWrongPayment(pair))
                .noneMatch(pair -> draft(pair).isUnderWay() || payment.isCorrecting());
    }

    /** The operator says that the adjustment is other money, so its link to this payment was a typing error. */
    private boolean isOnWrongPayment(HandPair pair) {
        return answers.to(pair) == Answer.ANOTHER && pair.isMislinked();
    }

    /** Carries out the answers, once {@link #firstOpen} has found no further question. */
    void apply(List<HandPair> all) {
        all.stream()
                .filter(pair -> isOnWrongPayment(pair) && !isMatched(pair.booking()))
                .map(this::draft)
                .distinct()
                .toList()
                .forEach(HandDraft::detach);
        matches.stream().map(HandPair::movement).distinct().forEach(movement -> apply(movement, matchesOf(movement)));
        all.stream()
                .filter(pair ->
                        answers.to(pair) == Answer.ANOTHER && pair.movement().isTotal() && !isMatched(pair.booking()))
                .forEach(this::reportIfOverwritten);
    }

    /** An unchanged shop may store a running total in place of what it has refunded, and so lose what was typed into it. */
    private void reportIfOverwritten(HandPair pair) {
        payment.unsentTasksOf(pair.movement()).stream()
                .filter(task -> task.info().route().forwardsOriginal()
                        && !task.info().route().isIgnored())
                .findFirst()
                .ifPresent(task -> actions.findings.add(
                        HandFindings.overwritten(pair, task.id().value())));
    }

    private void apply(Movement movement, List<HandPair> pairs) {
        List<HandDraft> handBookings = pairs.stream().map(this::draft).toList();
        List<PaymentTask> tasks = payment.unsentTasksOf(movement);
        HandBooking first = pairs.getFirst().booking();
        if (pairs.stream().allMatch(HandPair::isCertain)) {
            handBookings.forEach(HandDraft::confirm);
            return;
        }
        Outcome outcome = outcome(pairs);
        switch (outcome) {
            case CORRECT -> {
                handBookings.forEach(HandDraft::takeBack);
                // The adjustment may be all that names the order.
                tasks.forEach(task -> actions.release(task, movement.order().isEmpty() ? first.order() : ""));
            }
            case TAKE_BACK -> handBookings.forEach(HandDraft::takeBack);
            case DROP_EVENT -> tasks.forEach(actions::reject);
            case REPLACE, REPLACE_AND_CHECK -> {
                handBookings.forEach(HandDraft::replace);
                if (movement.undoes().isEmpty()) {
                    resolveWithoutDelivery(movement, tasks, first);
                }
            }
            case DROP_ADJUSTMENT, NOTHING ->
                throw new IllegalStateException(outcome + " is no outcome for a waiting event");
        }
        if (outcome == Outcome.REPLACE_AND_CHECK) {
            pairs.forEach(pair -> actions.findings.add(
                    HandFindings.check(pair, tasks.getFirst().id().value())));
        }
    }

    private void resolveWithoutDelivery(Movement movement, List<PaymentTask> tasks, HandBooking replaced) {
        boolean isOrderInDoubt = replaced.isAdjustment()
                && replaced.isInShop()
                && movement.order().isEmpty();
        tasks.forEach(task -> actions.resolve(task, new PaymentInfo.ByHand(false, replaced.order(), isOrderInDoubt)));
        actions.bookings.add(replaced.standingFor(movement.effect()));
    }

    private HandDraft draft(HandPair pair) {
        return HandDraft.of(pair, drafts);
    }
}
