package tallygate.gateway.payment.hand;

import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.EffectKind;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.HandPair;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Movement;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.HandQuestion.Outcome;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.TaskId;

/**
 * Checks an operator's new hand booking against the stored payments, without I/O, so that it does not repeat money that
 * the ledger has. {@link #obstacle} refuses a clear duplicate. {@link #adjust} holds an adjustment that may be one, and
 * asks the operator. {@link #accept} opens a discrepancy instead, because an acceptance has no delivery to hold.
 * Example: an adjustment of 7.00 on an order that has a recent refund of 7.00 waits for an answer.
 */
public final class AdjustmentPlanner {
    private final Collection<Payment> named;
    private final Set<Payment> near = new LinkedHashSet<>();

    /**
     * @param named the payments that the typed reference and payment id lead to
     * @param others those of the order, and those that have the amount and no order
     */
    public AdjustmentPlanner(Collection<Payment> named, Collection<Payment> others) {
        this.named = named;
        near.addAll(named);
        near.addAll(others);
    }

    /**
     * The id of the order's payment; empty unless it has exactly one.
     *
     * @param acceptsTest whether a test payment will do, if the order has no live one
     */
    public String solePayment(String order, boolean acceptsTest) {
        List<Entry> all = collected(order);
        boolean isTest = acceptsTest && all.stream().allMatch(Entry::isTest);
        List<String> paid = all.stream()
                .filter(entry -> entry.isTest() == isTest)
                .map(Entry::paymentId)
                .distinct()
                .toList();
        return paid.size() == 1 ? paid.getFirst() : "";
    }

    private List<Entry> collected(String order) {
        return near.stream()
                .flatMap(payment -> EntryRules.standing(payment.entries()).values().stream())
                .filter(entry -> entry.amount().minor() != 0
                        && entry.effect().collects()
                        && entry.order().equals(order))
                .toList();
    }

    /** Whether the order has been paid, and only in test mode. */
    public boolean isTestOrder(String order) {
        List<Entry> all = collected(order);
        return !all.isEmpty() && all.stream().allMatch(Entry::isTest);
    }

    /** An adjustment is a test only as part of a test payment. */
    public boolean isTestPayment(String paymentId) {
        return near.stream()
                .filter(payment -> named.contains(payment)
                        || payment.facts().stream().anyMatch(fact -> fact.ids().contains(paymentId)))
                .anyMatch(payment -> Balance.of(payment.facts()).isTest());
    }

    /**
     * The provider's voided movement that counts again if it is entered as booked in the shop. The approval names it.
     */
    public Optional<EffectKey> restored(HandBooking typed) {
        return near.stream()
                .filter(payment -> named.contains(payment)
                        || payment.entries().stream()
                                .anyMatch(entry -> entry.order().equals(typed.order())))
                .flatMap(payment -> payment.facts().stream())
                .filter(fact -> typed.isInShop() && fact.isVoided() && !fact.isAdjustment())
                .flatMap(fact -> fact.report().stream())
                .filter(report -> report.effect().isSameKind(typed.effect())
                        && report.amount().equals(Optional.of(typed.amount())))
                .map(Report::effect)
                .min(Comparator.comparing(effect -> !effect.equals(typed.effect())));
    }

    /**
     * Why the adjustment is refused; empty if it may be entered.
     *
     * @param restores it brings back a voided movement; see {@link #restored}
     */
    public Optional<String> obstacle(HandBooking booking, boolean restores, Collection<HandBooking> earlier) {
        EffectKey effect = booking.effect();
        boolean isTaken = earlier.stream()
                        .anyMatch(other -> other.isOpen()
                                && other.isAdjustment()
                                && other.account().equals(booking.account())
                                && other.effect().equals(effect))
                || named.stream()
                        .anyMatch(payment ->
                                EntryRules.standing(payment.entries()).containsKey(effect));
        if (isTaken && !restores) {
            return Optional.of("the ledger already has " + effect);
        }
        for (Payment payment : named) {
            if (!restores
                    && payment.facts().stream()
                            .anyMatch(fact -> fact.reports(effect) && fact.isVoided() && !fact.isAdjustment())) {
                return Optional.of(effect
                        + " is voided; undo that instead, or enter its amount as booked if the receivers have it."
                        + " For another amount, leave out the reference, and give it as the payment if it is one");
            }
            for (Entry entry : EntryRules.standing(payment.entries()).values()) {
                if (!entry.order().isEmpty() && !entry.order().equals(booking.order())) {
                    return Optional.of("the payment is booked on order " + entry.order());
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Holds the adjustment and asks if the ledger may have its money already. Otherwise it resolves the tasks that are
     * not to be delivered.
     *
     * @param tasks its own, that of the main route first
     */
    public HandActions adjust(HandBooking booking, List<PaymentTask> tasks, Collection<HandBooking> earlier) {
        var actions = new HandActions();
        actions.bookings.add(booking);
        Fact own = tasks.getFirst().fact().with(new Fact.Admission(Fact.Admission.State.HELD, ""));
        var unbooked = new Payment(List.of(own), List.of(), List.of(), List.of());
        List<Movement> movements = near.stream()
                .map(payment -> payment.facts().stream().allMatch(fact -> Collections.disjoint(fact.keys(), own.keys()))
                        ? payment
                        : payment.merge(unbooked))
                .flatMap(payment -> payment.movements().stream())
                .toList();
        List<HandPair> twins = twins(booking, movements, earlier);
        if (twins.isEmpty()) {
            tasks.stream()
                    .filter(task -> !task.info().route().isIgnored() && !isDelivered(booking, task))
                    .forEach(task -> actions.resolveAdjustment(booking, task));
        } else {
            tasks.forEach(actions::hold);
            new HandAnswers(HandAnswers.Stored.NONE, actions)
                    .ask(twins.getFirst(), booking.task(), Outcome.DROP_ADJUSTMENT);
        }
        return actions;
    }

    /**
     * Whether the adjustment is sent on the task's route. It is not if the route ignores it, the shop has it already,
     * or the route has {@code format: original}, for which there is no request of the provider to forward.
     */
    public static boolean isDelivered(HandBooking booking, PaymentTask task) {
        return !task.info().route().isIgnored()
                && !booking.isInShop()
                && !task.info().route().forwardsOriginal();
    }

    /**
     * Opens a discrepancy for each booked movement that may be the accepted money, and withdraws the acceptance if one
     * has its reference. The webhook may have come since the statement was reconciled, also as another stage or in a
     * running total.
     */
    public HandActions accept(HandBooking booking) {
        var actions = new HandActions();
        var answers = new HandAnswers(HandAnswers.Stored.NONE, actions);
        List<Movement> movements =
                near.stream().flatMap(payment -> payment.movements().stream()).toList();
        for (HandPair pair : twins(booking, movements, List.of())) {
            long task = near.stream()
                    .flatMap(payment -> payment.carriersOf(pair.movement().effect()).stream())
                    .flatMap(carrier -> carrier.task().stream())
                    .mapToLong(TaskId::value)
                    .findFirst()
                    .orElse(0);
            answers.ask(pair, task, Outcome.NOTHING);
            if (pair.hasEqualReference()) {
                actions.bookings.add(booking.with(HandBooking.State.WITHDRAWN));
                break;
            }
        }
        return actions;
    }

    /** What may be the booking's money among the movements and adjustments that came before it. */
    static List<HandPair> twins(HandBooking booking, List<Movement> movements, Collection<HandBooking> others) {
        List<Movement> all = new ArrayList<>(movements);
        others.stream()
                .filter(other -> other.isOpen()
                        && other.isAdjustment()
                        && other.task() < booking.task()
                        && other.account().equals(booking.account()))
                .map(Movement::of)
                .forEach(all::add);
        List<HandPair> pairs = HandPair.propose(all, List.of(booking), HandPair.First.MOVEMENT);
        return pairs.stream()
                .filter(pair -> pair.isClose()
                        || pair.mayBeIncluded()
                        || (booking.isAdjustment() && pair.equals(pairs.getFirst())))
                .toList();
    }

    /** The hand booking that resolving this discrepancy makes; empty unless it is about a missing movement. */
    public static Optional<HandBooking> acceptance(DiscrepancyRow row) {
        DiscrepancyFinding finding = row.finding();
        EffectKey listed = EffectKey.parse(finding.reference());
        Optional<EffectKind> missing = switch (finding.kind()) {
            case "callback-missing" -> Optional.of(EffectKind.PAID);
            case "refund-unknown", "refund-without-payment" -> Optional.of(EffectKind.REFUNDED);
            case "dispute-unknown" ->
                Optional.of(
                        listed.is(EffectKind.CHARGEBACK_REVERSED)
                                ? EffectKind.CHARGEBACK_REVERSED
                                : EffectKind.CHARGED_BACK);
            default -> Optional.empty();
        };
        return missing.map(kind -> new HandBooking(
                finding.source(),
                new EffectKey(kind.code(), listed.reference()),
                0,
                finding.bizId(),
                new Money(Math.abs(finding.theirsMinor().orElse(0)), finding.currency()),
                finding.day()
                        .map(day -> day.atTime(LocalTime.NOON).toInstant(ZoneOffset.UTC))
                        .orElse(row.updatedAt()),
                true,
                row.isAccepted() ? HandBooking.State.OPEN : HandBooking.State.WITHDRAWN,
                row.updatedAt()));
    }
}
