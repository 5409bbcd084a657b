package tallygate.gateway.payment.hand;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandBooking.State;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;

/**
 * The working copy of an operator's hand booking while {@link HandPlanner} decides about it. An adjustment is stored
 * three times: as a row of {@code hand_booking}, as a fact of its payment, and in its tasks. The methods here change
 * them together, by adding to {@link HandActions}. If money that the operator booked in the shop is voided or moved,
 * they open a discrepancy that asks for a check of the receivers.
 */
final class HandDraft {
    private final HandActions actions;
    private final HandBooking stored;

    /** Empty for an acceptance. */
    private final Optional<PlannedPayment> payment;

    private HandBooking booking;

    HandDraft(HandBooking stored, List<PlannedPayment> payments, HandActions actions) {
        this.actions = actions;
        this.stored = stored;
        this.booking = stored;
        this.payment = payments.stream().filter(planned -> planned.has(stored)).findFirst();
    }

    static HandDraft of(HandPair pair, List<HandDraft> drafts) {
        return drafts.stream()
                .filter(draft -> draft.booking.equals(pair.booking()))
                .findFirst()
                .orElseThrow();
    }

    boolean hasEnded() {
        return stored.isOpen() && !booking.isOpen();
    }

    HandBooking booking() {
        return booking;
    }

    /** Takes in what operators have done to the adjustment: a void, its undo or an assignment. */
    void followPayment() {
        if (payment.isEmpty()) {
            return;
        }
        Fact fact = fact();
        if (fact.isVoided() || !fact.reports(booking.effect())) {
            if (booking.isOpen() && booking.isInShop() && fact.isVoided()) {
                requestCheck("by-hand.voided");
            }
            save(booking.with(State.WITHDRAWN));
            return;
        }
        save(booking.with(booking.state() == State.CONFIRMED ? State.CONFIRMED : State.OPEN));
        if (booking.isOpen() && !fact.isSeparate()) {
            separate(fact);
        }
    }

    /**
     * Converts an earlier version's adjustment, which was part of the provider's running totals, into one that counts
     * by itself. It keeps its entry. If the provider's events already share that entry, they have confirmed it.
     */
    private void separate(Fact fact) {
        Payment before = payment.orElseThrow().before();
        Fact separate = fact.with(fact.report().orElseThrow().with(Report.Basis.CAPTURED_FUNDS));
        Payment changed = before.withAdjustments(List.of(separate));
        boolean isShared = isEntered()
                && Balance.of(changed.facts()).positions().stream()
                        .anyMatch(position -> position.effect().equals(booking.effect())
                                && !position.source().isAdjustment());
        if (isShared || !changed.dueEntries().equals(before.dueEntries())) {
            save(booking.with(State.CONFIRMED));
        } else {
            amend(separate);
        }
    }

    /**
     * Takes the order that the ledger has it on. An event that is new or waits may be its money, and must not move it
     * unasked.
     */
    void followOrder() {
        if (payment.isEmpty() || !booking.isOpen()) {
            return;
        }
        String own = fact().eventId();
        Balance before = Balance.of(payment.get().before().facts());
        List<Fact> facts = payment.get().after().facts().stream()
                .map(fact -> actions.adjustments.getOrDefault(fact.eventId(), fact))
                .filter(fact -> fact.eventId().equals(own)
                        || before.admits(fact.eventId())
                        || fact.source() == Fact.Source.OPERATOR)
                .toList();
        String order = Balance.of(facts).orders().getOrDefault(own, "");
        if (!order.isEmpty() && !order.equals(booking.order())) {
            if (booking.isInShop()) {
                requestCheck("by-hand.moved", order);
            }
            save(booking.with(booking.effect(), order));
        }
    }

    /** Whether the ledger may have the adjustment's money already without anybody having been asked. */
    boolean isUncompared() {
        return payment.isPresent()
                && booking.isOpen()
                && (!isEntered() || !booking.order().equals(stored.order()));
    }

    boolean isEntered() {
        return payment.filter(own -> Balance.of(own.before().facts()).admits(fact().eventId()))
                .isPresent();
    }

    boolean isWaiting() {
        return tasks().stream().anyMatch(PaymentTask::awaitsAnswer);
    }

    boolean isUnderWay() {
        return payment.filter(PlannedPayment::isCorrecting).isPresent();
    }

    /** True if the adjustment is neither entered nor sent yet, so that it can still be held for a question. */
    boolean canWait() {
        return !isEntered() && !tasks().isEmpty() && tasks().stream().allMatch(PlannedPayment::isUnsent);
    }

    /** None for an acceptance, or once they have expired. */
    List<PaymentTask> tasks() {
        return payment.stream()
                .flatMap(own -> own.tasks().stream())
                .filter(task -> task.event().id().equals(fact().eventId()))
                .toList();
    }

    /** @throws IllegalArgumentException if no readable payment has the adjustment */
    private Fact fact() {
        Fact planned = payment.flatMap(own -> own.after().factOf(booking.task()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the payment of adjustment " + booking.task() + " is damaged; rebuild it first"));
        return actions.adjustments.getOrDefault(planned.eventId(), planned);
    }

    /** Lets a waiting adjustment count. */
    void release() {
        for (PaymentTask task : tasks()) {
            if (task.awaitsAnswer() && !AdjustmentPlanner.isDelivered(booking, task)) {
                actions.resolveAdjustment(booking, task);
            } else if (task.awaitsAnswer()) {
                actions.release(task, "");
            }
        }
    }

    /** The provider has reported exactly this money, so it counts once and is compared no further. */
    void confirm() {
        release();
        save(booking.with(State.CONFIRMED));
    }

    /** Voids the adjustment. The receivers that may have had it get its reversal. */
    void takeBack() {
        for (PaymentTask task : tasks()) {
            if (task.awaitsAnswer()) {
                actions.reject(task);
            } else {
                actions.change(task, info -> new Correction.VoidMovement().recordedOn(info, 0));
            }
        }
        if (booking.isInShop()) {
            requestCheck("by-hand.voided");
        }
        save(booking.with(State.WITHDRAWN));
    }

    /**
     * The provider's entry replaces an adjustment's, because statements, running totals and reversals refer to the
     * provider's key.
     */
    void replace() {
        if (booking.isAdjustment()) {
            amend(fact().withoutReport());
            tasks().stream()
                    .filter(task -> !isEntered() && PlannedPayment.isUnsent(task))
                    .forEach(actions::reject);
        }
        save(booking.with(State.WITHDRAWN));
    }

    /**
     * The typed reference or payment is another movement's, so the adjustment is entered again under a key of its own.
     */
    void detach() {
        Fact detached = fact().detached();
        HandBooking renamed = booking.with(detached.report().orElseThrow().effect(), booking.order());
        amend(detached);
        save(booking.with(State.WITHDRAWN));
        save(renamed);
    }

    private void amend(Fact fact) {
        actions.adjustments.put(fact.eventId(), fact);
        String effect = fact.report().map(report -> report.effect().toString()).orElse("");
        for (PaymentTask task : tasks()) {
            actions.change(
                    task,
                    info -> info.enteredAs(fact.ids(), effect, "")
                            .event()
                            .asSeparateAmount()
                            .booking()
                            .withOrderOfPayment(
                                    effect.isEmpty() || info.booking().hasOrderOfPayment()));
        }
    }

    private void requestCheck(String cause, Object... arguments) {
        actions.findings.add(HandFindings.check(booking, booking.task(), Sentence.of(cause, arguments)));
    }

    private void save(HandBooking changed) {
        if (!changed.equals(booking)) {
            booking = changed;
            actions.bookings.add(changed);
        }
    }
}
