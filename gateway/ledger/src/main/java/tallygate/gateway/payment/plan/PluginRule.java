package tallygate.gateway.payment.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.TaskStatus;

/**
 * The rule for a route with {@code format: original}, whose plugin gets only the provider's own webhooks: what an
 * operator has changed and no webhook can say is left to an operator, and a webhook that says otherwise is not sent.
 * Booking applies the rule, resends and replays obey it, and {@code ledger verify} checks it.
 *
 * <p>Example: an operator moves a payment from order A to order B. Its webhook names A, and so does that of a later
 * refund. Neither is forwarded any more, and a discrepancy asks the operator to make the shop agree with order B.
 *
 * <p>What the provider corrects needs none of this, because the plugin gets the provider's events about it.
 */
public final class PluginRule {
    private final List<Fact> facts;
    private final Balance balance;
    private final List<Entry> entries;

    public PluginRule(Payment payment) {
        this(payment.facts(), Balance.of(payment.facts()), payment.entries());
    }

    PluginRule(List<Fact> facts, Balance balance, List<Entry> entries) {
        this.facts = facts;
        this.balance = balance;
        this.entries = entries;
    }

    /** Whether forwarding the event would tell the shop what an operator has since voided or moved. */
    public boolean isOutdated(String eventId) {
        return Payment.isVoided(facts, eventId) || namesAnotherOrder(eventId);
    }

    /** Filling in an order that the provider never named contradicts no webhook. */
    boolean namesAnotherOrder(String eventId) {
        if (facts.stream().anyMatch(fact -> isHeld(fact, eventId))) {
            // An additional route can forward an event that is still held on the main one.
            List<Fact> released = facts.stream()
                    .map(fact -> isHeld(fact, eventId) ? fact.with(Admission.ADMITTED) : fact)
                    .toList();
            Balance after = Balance.of(released);
            return new PluginRule(released, after, EntryRules.enter(after, entries)).namesAnotherOrder(eventId);
        }
        String order = balance.orders().getOrDefault(eventId, "");
        if (facts.stream()
                .noneMatch(
                        fact -> isAssignment(fact) && fact.reference().order().equals(order))) {
            return false;
        }
        // A renewal that names no order is found by its subscription, whichever order an earlier period had.
        for (List<Fact> period : Subscriptions.periods(facts)) {
            for (Fact fact : period) {
                if (fact.eventId().equals(eventId)
                        && hasMoneyEntry(fact)
                        && !fact.reference().order().equals(order)) {
                    String named = Balance.of(period.stream()
                                    .filter(PluginRule::isOfProvider)
                                    // A void does not change the order on which the shop has the payment.
                                    .map(one -> one.isVoided() ? one.with(Admission.ADMITTED) : one)
                                    .toList())
                            .orders()
                            .getOrDefault(eventId, "");
                    return !named.isEmpty() && !named.equals(order);
                }
            }
        }
        return false;
    }

    boolean hasAssignment() {
        return facts.stream().anyMatch(PluginRule::isAssignment);
    }

    private static boolean isHeld(Fact fact, String eventId) {
        return fact.eventId().equals(eventId) && fact.admission().state() == Admission.State.HELD;
    }

    private static boolean isAssignment(Fact fact) {
        return fact.source() == Fact.Source.OPERATOR;
    }

    private static boolean isOfProvider(Fact fact) {
        return !isAssignment(fact) && !fact.isAdjustment() && !fact.eventId().startsWith(Fact.BY_HAND_PREFIX);
    }

    private boolean hasMoneyEntry(Fact fact) {
        return fact.report()
                .filter(report -> report.effect().sign() != 0
                        && EntryRules.standing(entries).containsKey(report.effect()))
                .isPresent();
    }

    /** No webhook reports an adjustment, so the shop lacks it unless the operator has said that it is booked there. */
    public static boolean isLeftToOperator(HandBooking adjustment, PaymentTask task) {
        return task.info().route().forwardsOriginal() && !task.info().route().isIgnored() && !adjustment.isInShop();
    }

    /**
     * The latest entry of each effect that the route's webhooks do not say, and that is not left to an operator yet.
     *
     * @param tasks the route's
     * @param unrecorded for an entry, the events that the shop may have although no task shows an attempt
     * @param isCancelled whether a task has ended without being delivered
     * @param carriers the route's, by entry key
     * @param wasRestored whether an operator has undone a void, of which the payment's facts keep no trace
     */
    public List<Entry> entriesToLeave(
            List<PaymentTask> tasks,
            Function<Entry, Set<String>> unrecorded,
            Predicate<PaymentTask> isCancelled,
            Function<EffectKey, Optional<Carrier>> carriers,
            boolean wasRestored) {
        if (!wasRestored && facts.stream().noneMatch(fact -> fact.isVoided() || isAssignment(fact))) {
            return List.of();
        }
        Map<EffectKey, Entry> latest = new LinkedHashMap<>();
        entries.forEach(entry -> latest.put(entry.effect(), entry));
        List<Entry> found = new ArrayList<>();
        for (Entry entry : latest.values()) {
            if (entry.amount().minor() == 0 || isSettled(carriers.apply(entry.key()), tasks)) {
                continue;
            }
            List<String> events =
                    stagesOf(entry.effect()).stream().map(Fact::eventId).toList();
            List<PaymentTask> webhooks = tasks.stream()
                    .filter(task ->
                            isWebhook(task) && events.contains(task.event().id()))
                    .toList();
            List<String> others =
                    events.stream().filter(unrecorded.apply(entry)::contains).toList();
            boolean differs = entry.isReversal()
                    ? webhooks.stream().anyMatch(this::isVoidedTooLate)
                            || others.stream().anyMatch(event -> Payment.isVoided(facts, event))
                    : webhooks.stream().anyMatch(this::isMoved)
                            || others.stream().anyMatch(this::namesAnotherOrder)
                            || (wasRestored && isLost(entry, webhooks, others, isCancelled, carriers))
                            || (wasRestored && followsReportedStage(entry, carriers));
            if (differs) {
                found.add(entry);
            }
        }
        return List.copyOf(found);
    }

    /** A task of the ledger's own has carried the entry if the route had another format at that time. */
    private static boolean isSettled(Optional<Carrier> carrier, List<PaymentTask> tasks) {
        return carrier.filter(own -> own.isLeftToOperator()
                        || tasks.stream()
                                .anyMatch(task -> task.info().event().isFollowUp()
                                        && own.task().equals(Optional.of(task.id()))))
                .isPresent();
    }

    /**
     * A plugin books a payment from any of its stages, such as a capture, and its refunds from any running total,
     * whichever of them has the entry.
     */
    List<Fact> stagesOf(EffectKey effect) {
        List<Fact> own = facts.stream().filter(fact -> fact.reports(effect)).toList();
        return facts.stream()
                .filter(fact -> isOfProvider(fact)
                        && (fact.reports(effect)
                                || own.stream()
                                        .anyMatch(one -> one.isSameMovement(fact)
                                                || fact.isSameMovement(one)
                                                || areOneTotal(one, fact))))
                .toList();
    }

    private static boolean areOneTotal(Fact one, Fact other) {
        return one.paymentKey().equals(other.paymentKey())
                && Stream.of(one, other)
                        .allMatch(fact -> fact.report()
                                .filter(report -> report.basis() == Report.Basis.RUNNING_TOTAL)
                                .isPresent())
                && one.report()
                        .orElseThrow()
                        .effect()
                        .isSameKind(other.report().orElseThrow().effect());
    }

    private static boolean isWebhook(PaymentTask task) {
        return !task.fact().isAdjustment()
                && !task.info().event().isFollowUp()
                && !task.info().route().isIgnored()
                && !task.info().booking().isFromEarlierVersion();
    }

    /** A request with several events may be forwarded by the task of any of them. */
    private boolean isVoidedTooLate(PaymentTask task) {
        boolean mayHaveArrived = task.progress().isUncertain()
                || task.progress().status() == TaskStatus.SUCCESS
                || !task.info().batchId().isEmpty();
        return mayHaveArrived && Payment.isVoided(facts, task.event().id());
    }

    /** An event that has replaced a hand booking is not forwarded, and the shop has it on that booking's order. */
    private boolean isMoved(PaymentTask task) {
        return task.info().ledger().byHand().order().isEmpty()
                && namesAnotherOrder(task.event().id());
    }

    /** An undo can put the amount on another stage than the one that an operator was asked to take out of the shop. */
    private boolean followsReportedStage(Entry entry, Function<EffectKey, Optional<Carrier>> carriers) {
        List<Fact> stages = stagesOf(entry.effect());
        return entry.isCorrection()
                && entries.subList(0, entries.indexOf(entry)).stream()
                        .filter(other ->
                                other.isReversal() && stages.stream().anyMatch(fact -> fact.reports(other.effect())))
                        .anyMatch(other -> carriers.apply(other.key())
                                .filter(Carrier::isLeftToOperator)
                                .isPresent());
    }

    /** The void has cancelled every webhook of the effect, and its undo cannot bring one back. */
    private boolean isLost(
            Entry entry,
            List<PaymentTask> webhooks,
            List<String> others,
            Predicate<PaymentTask> isCancelled,
            Function<EffectKey, Optional<Carrier>> carriers) {
        List<PaymentTask> own = webhooks.stream()
                .filter(task -> task.fact().reports(entry.effect()))
                .toList();
        return (own.stream().anyMatch(task -> balance.admits(task.event().id()))
                        || others.stream().anyMatch(balance::admits))
                && own.stream().allMatch(isCancelled)
                && entries.stream()
                        .filter(other -> other.effect().equals(entry.effect()))
                        .noneMatch(other -> carriers.apply(other.key())
                                .filter(Carrier::reachesReceiver)
                                .isPresent());
    }
}
