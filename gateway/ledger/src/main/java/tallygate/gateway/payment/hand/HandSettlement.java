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

/** Collects the pairs of one series of movements that are the same money, and applies them once no question is left. */
final class HandSettlement {
    private final PlannedPayment payment;
    private final List<HandDraft> drafts;
    private final HandAnswers answers;
    private final HandActions actions;
    private final List<HandPair> same = new ArrayList<>();

    HandSettlement(PlannedPayment payment, List<HandDraft> drafts, HandAnswers answers, HandActions actions) {
        this.payment = payment;
        this.drafts = drafts;
        this.answers = answers;
        this.actions = actions;
    }

    /** Takes the pairs that are settled, and returns the first that needs a question. */
    Optional<HandPair> firstOpen(List<HandPair> pairs) {
        for (HandPair pair : pairs) {
            if (answers.to(pair).isSame() && !isTaken(pair.booking())) {
                same.add(pair);
            }
        }
        for (HandPair pair : pairs) {
            if (answers.to(pair) != Answer.NONE || isTaken(pair.booking()) || isExplained(pair)) {
                continue;
            }
            if (!pair.isCertain()) {
                return Optional.of(pair);
            }
            same.add(pair);
        }
        return Optional.empty();
    }

    private boolean isTaken(HandBooking booking) {
        return same.stream().anyMatch(pair -> pair.booking().equals(booking));
    }

    /**
     * A movement is one hand booking, but a running total can include several. An adjustment with its reference is
     * always asked about. So is a likely one beside acceptances, because an adjustment is how an accepted movement gets
     * its entry.
     */
    private boolean isExplained(HandPair pair) {
        List<HandPair> others = sameAs(pair.movement());
        boolean isOnlyAccepted =
                others.stream().noneMatch(other -> other.booking().isAdjustment());
        if (pair.booking().isAdjustment()
                && (pair.hasEqualReference() || (isOnlyAccepted && pair.isLikely()))
                && !draft(pair).isWaiting()) {
            return false;
        }
        return pair.movement().isTotal()
                ? isWhole(others, pair.movement())
                : others.stream().anyMatch(other -> other.isUndoing() == pair.isUndoing());
    }

    private static boolean isWhole(List<HandPair> pairs, Movement movement) {
        List<Money> booked = pairs.stream().map(pair -> pair.booking().amount()).toList();
        return movement.amount().filter(amount -> amount.isSumOf(booked)).isPresent();
    }

    private List<HandPair> sameAs(Movement movement) {
        return same.stream().filter(pair -> pair.movement().equals(movement)).toList();
    }

    /** What "same money" would do. */
    Outcome outcomeWith(HandPair asked) {
        return outcome(Stream.concat(sameAs(asked.movement()).stream(), Stream.of(asked))
                .toList());
    }

    /**
     * The gateway corrects what it has delivered itself. What a person has put into the receivers, only a person can
     * check.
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
        if ((isWhole(pairs, movement) || isAcceptedAndAdjusted(pairs, movement))
                && pairs.stream().allMatch(this::isWithReceivers)) {
            return Outcome.REPLACE;
        }
        boolean isKnown = pairs.stream()
                .allMatch(pair -> !pair.booking().isInShop() || (pair.mayBeIncluded() && pair.hasEqualOrder()));
        return canVoid && isKnown ? Outcome.CORRECT : Outcome.REPLACE_AND_CHECK;
    }

    /** The operator has said twice that the shop has the movement: by accepting it, and by entering it as booked. */
    private static boolean isAcceptedAndAdjusted(List<HandPair> pairs, Movement movement) {
        return pairs.stream().allMatch(pair -> pair.booking().isInShop())
                && pairs.stream()
                        .collect(Collectors.groupingBy(pair -> pair.booking().isAdjustment()))
                        .values()
                        .stream()
                        .allMatch(group -> isWhole(group, movement));
    }

    private boolean isWithReceivers(HandPair pair) {
        return (pair.booking().isInShop() || !draft(pair).isWaiting())
                && (pair.hasEqualOrder()
                        || takesOrder(pair)
                        || pair.booking().order().isEmpty());
    }

    /**
     * A movement without an order is entered on the hand booking's, unless another hand booking gives its payment a
     * different one.
     */
    private boolean takesOrder(HandPair pair) {
        return pair.movement().order().isEmpty()
                && Stream.concat(pair.movement().links().orders().stream(), answers.confirmedOrders())
                        .allMatch(pair.booking().order()::equals);
    }

    /** What the receivers have of an adjustment must be settled before an answer changes it. */
    boolean canApply(List<HandPair> all) {
        return all.stream()
                .filter(pair -> answers.to(pair).isSame() || (answers.to(pair) == Answer.ANOTHER && pair.isMislinked()))
                .noneMatch(pair -> draft(pair).isUnderWay() || payment.isCorrecting());
    }

    void apply(List<HandPair> all) {
        all.stream()
                .filter(pair -> answers.to(pair) == Answer.ANOTHER && !isTaken(pair.booking()) && pair.isMislinked())
                .map(this::draft)
                .distinct()
                .toList()
                .forEach(HandDraft::detach);
        same.stream().map(HandPair::movement).distinct().forEach(movement -> apply(movement, sameAs(movement)));
    }

    private void apply(Movement movement, List<HandPair> pairs) {
        List<HandDraft> own = pairs.stream().map(this::draft).toList();
        List<PaymentTask> tasks = payment.unsentTasksOf(movement);
        HandBooking first = pairs.getFirst().booking();
        if (pairs.stream().allMatch(HandPair::isCertain)) {
            own.forEach(HandDraft::confirm);
            return;
        }
        Outcome outcome = outcome(pairs);
        switch (outcome) {
            case CORRECT -> {
                own.forEach(HandDraft::takeBack);
                // The adjustment may be all that names the order.
                tasks.forEach(task -> actions.release(task, movement.order().isEmpty() ? first.order() : ""));
            }
            case TAKE_BACK -> own.forEach(HandDraft::takeBack);
            case DROP_EVENT -> tasks.forEach(actions::reject);
            case REPLACE, REPLACE_AND_CHECK -> {
                own.forEach(HandDraft::replace);
                if (movement.undoes().isEmpty()) {
                    boolean isOrderInDoubt = first.isAdjustment()
                            && first.isInShop()
                            && movement.order().isEmpty();
                    tasks.forEach(task ->
                            actions.resolve(task, new PaymentInfo.ByHand(false, first.order(), isOrderInDoubt)));
                    actions.bookings.add(first.standingFor(movement.effect()));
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

    private HandDraft draft(HandPair pair) {
        return HandDraft.of(pair, drafts);
    }
}
