package tallygate.gateway.payment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;

/**
 * Finds the movements that a plugin's shop shows differently from the ledger, without I/O. A plugin, on a route with
 * {@code format: original}, gets only the provider's own webhooks, which know nothing of an operator's decisions. So
 * the webhooks of its route are added up twice, as the provider sent them and with the decisions. A difference needs no
 * known cause.
 *
 * <p>Example: a payment of 50.00 is forwarded, and then voided. Its webhook adds up to 50.00 without the void and to
 * nothing with it, so an operator must correct the shop. Had the void come before the webhook left, both sums would be
 * nothing.
 *
 * <p>After a report, the operator makes the shop agree with the ledger, which is the movement's new {@link Baseline}.
 * It differs again when the ledger changes it, or when the shop gets another webhook that contradicts it. Money is
 * <em>typed</em> if a person has entered it in the shop by hand.
 */
public final class ShopComparison {
    /** What the shop knows of an event. Of an event's tasks, the one with the first of these counts. */
    private enum Told {
        HAS,
        WILL_GET,
        MAY_HAVE,
        /** It has replaced a hand booking, so the shop has it as it was typed, until a webhook overwrites that. */
        HAS_BY_HAND,
        NEVER_GETS
    }

    private final Payment payment;
    private final String scope;
    private final Map<TaskId, PaymentTask> tasks;
    private final ProvidersOrders orders;
    private final Map<String, Told> told = new HashMap<>();
    private final Map<TaskId, Told> toldByTask = new HashMap<>();
    private final List<ShopMovement> movements;
    private final Balance decided;
    private final List<Balance> forwarded;

    /**
     * @param payment with the decisions about its tasks
     * @param scope identifies the route within the payment; see {@link Payment#MAIN}
     * @param tasks those that have not expired
     */
    public ShopComparison(Payment payment, String scope, Map<TaskId, PaymentTask> tasks) {
        this.payment = payment;
        this.scope = scope;
        this.tasks = tasks;
        this.orders = new ProvidersOrders(payment.facts());
        this.movements = ShopMovement.of(payment.facts(), payment.entries());
        for (Member member : members().toList()) {
            payment.factOf(member.task().value())
                    .filter(fact -> !fact.isAdjustment() && !fact.source().isHistory())
                    .flatMap(fact -> told(member, fact, Optional.ofNullable(tasks.get(member.task()))))
                    .ifPresent(one -> {
                        toldByTask.put(member.task(), one);
                        told.merge(member.eventId(), one, BinaryOperator.minBy(Comparator.naturalOrder()));
                    });
        }
        this.decided = balance(Told.NEVER_GETS, true);
        this.forwarded = List.of(balance(Told.WILL_GET, false), balance(Told.MAY_HAVE, false));
    }

    /** Empty for a task that is not compared. A delivered task records no decision, so an expired one counts as delivered. */
    private Optional<Told> told(Member member, Fact fact, Optional<PaymentTask> task) {
        // A recovered copy that an operator has turned down has its own report.
        boolean isRejectedCopy = fact.source() == Fact.Source.RECOVERED
                && task.filter(PaymentTask::isRejected).isPresent();
        return switch (member.decision()) {
            case NONE -> task.isPresent() ? told(task.get()) : Optional.of(Told.HAS);
            case HELD -> task.flatMap(this::told);
            case BY_HAND -> Optional.of(hasReplacedHandBooking(fact) ? Told.HAS_BY_HAND : Told.HAS);
            case STOPPED -> Optional.of(Told.MAY_HAVE);
            case UNSENT, DECLINED -> Optional.of(Told.NEVER_GETS).filter(_ -> !isRejectedCopy);
        };
    }

    private Optional<Told> told(PaymentTask task) {
        TaskState state = task.state();
        if (state == TaskState.IGNORED
                || state == TaskState.SUPPRESSED
                || task.info().route().isIgnored()) {
            return Optional.empty();
        }
        if (state == TaskState.DELIVERED) {
            return Optional.of(Told.HAS);
        }
        // A held or outdated webhook is compared once it has been released or cancelled.
        boolean isStopped = task.isHeld() || orders.isOutdated(task.event().id());
        return isStopped
                ? Optional.of(Told.MAY_HAVE).filter(_ -> task.progress().isUncertain())
                : Optional.of(Told.WILL_GET);
    }

    private boolean hasReplacedHandBooking(Fact event) {
        return payment.facts().stream().anyMatch(fact -> fact.eventId().equals(Fact.BY_HAND_PREFIX + event.eventId()));
    }

    /** A hold is no verdict, so held events count. Opening facts supply the targets of reversals. */
    private Balance balance(Told upTo, boolean withVoids) {
        return Balance.of(payment.facts().stream()
                .filter(fact -> fact.isOpening()
                        || Optional.ofNullable(told.get(fact.eventId()))
                                .filter(one -> one.compareTo(upTo) <= 0)
                                .isPresent())
                .filter(fact -> !(withVoids && payment.isVoided(fact.eventId())))
                .map(fact -> fact.with(Admission.ADMITTED))
                .toList());
    }

    /** Whether the route's {@code select} does not match the payment, so that its shop is owed nothing. */
    public static boolean hasDeclined(List<PaymentTask> tasks) {
        // A recovered copy also ends so if an operator says that the shop has it.
        return tasks.stream()
                        .anyMatch(task -> task.info().route().isDeclinedBySelect()
                                && !task.info().event().isRecovered())
                && tasks.stream().noneMatch(PaymentTask::wasSelected);
    }

    public List<ShopMovement> movements() {
        return movements;
    }

    /** The movements that an operator must correct in the shop, and has not been told of. */
    public List<ShopMovement> unreported() {
        return hasDeclined(members()
                        .map(member -> tasks.get(member.task()))
                        .filter(Objects::nonNull)
                        .toList())
                ? List.of()
                : movements.stream().filter(this::isUnreported).toList();
    }

    /**
     * Earlier releases did not record how a task ended, so nothing shows whether a shop had an event whose task has
     * expired. Such a movement gets a baseline without a report, and is reported once a new correction changes it. So
     * does a movement that they have reported, for they recorded no baseline.
     */
    public static Payment withoutUnknowns(Payment unlogged, Map<TaskId, PaymentTask> tasks) {
        Payment payment = unlogged.withDecisions(tasks);
        List<Member> expired = payment.members().stream()
                .filter(member ->
                        !tasks.containsKey(member.task()) && !member.scope().equals(Payment.IGNORED))
                .toList();
        List<Baseline> baselines = new ArrayList<>();
        for (String scope : expired.stream().map(Member::scope).distinct().toList()) {
            var comparison = new ShopComparison(payment, scope, tasks);
            for (ShopMovement movement : comparison.unreported()) {
                if (expired.stream()
                        .filter(member -> member.scope().equals(scope))
                        .flatMap(member -> payment.factOf(member.task().value()).stream())
                        .anyMatch(movement::includes)) {
                    baselines.addAll(comparison.newBaselines(movement, Optional.empty()));
                }
            }
        }
        Payment known = payment.with(baselines);
        return known.with(known.carriers().stream()
                .filter(Payment.Carrier::isLeftToOperator)
                .map(Payment.Carrier::scope)
                .distinct()
                .flatMap(scope -> new ShopComparison(known, scope, tasks).baselinesOfOldReports())
                .toList());
    }

    private Stream<Baseline> baselinesOfOldReports() {
        return movements.stream()
                .filter(movement -> baselines(movement).isEmpty()
                        && !entries(movement).isEmpty()
                        && payment.carrier(scope, entries(movement).getLast().key())
                                .filter(Payment.Carrier::isLeftToOperator)
                                .isPresent())
                .flatMap(movement -> newBaselines(movement, Optional.empty()).stream());
    }

    private Stream<Member> members() {
        return payment.members().stream().filter(member -> member.scope().equals(scope));
    }

    /**
     * True if the movement needs a new report. Without a baseline, it must differ in the shop. With one, either the
     * ledger has a newer entry, or it differs and has had a further webhook or a new order since.
     */
    private boolean isUnreported(ShopMovement movement) {
        List<Baseline> baselines = baselines(movement);
        List<Entry> entries = entries(movement);
        if (entries.isEmpty() ? baselines.isEmpty() : !isSettled(entries.getLast(), baselines)) {
            return !baselines.isEmpty() || differs(movement);
        }
        return baselines.stream()
                        .anyMatch(baseline -> !baseline.forwarded().containsAll(had(movement))
                                || !baseline.order().equals(order(movement)))
                && differs(movement);
    }

    /** A task of the ledger's own has carried the entry if the route had another format at that time. */
    private boolean isSettled(Entry entry, List<Baseline> baselines) {
        return baselines.stream()
                        .anyMatch(baseline -> baseline.effect().equals(entry.effect())
                                && baseline.entries() > EntryRules.correctionNumber(entry.key()))
                || payment.carrier(scope, entry.key())
                        .filter(carrier -> carrier.isLeftToOperator()
                                || carrier.task()
                                        .filter(task ->
                                                payment.factOf(task.value()).isEmpty())
                                        .isPresent())
                        .isPresent();
    }

    /** True if the shop may show other sums or another order than the ledger, with or without the webhooks in doubt. */
    private boolean differs(ShopMovement movement) {
        Map<String, Long> wanted = sums(decided, movement);
        boolean isMoved =
                payment.facts().stream().filter(movement::includes).anyMatch(fact -> orders.isMoved(fact.eventId()));
        // A hand booking that no webhook touches has its own reports.
        List<Told> events = payment.facts().stream()
                .filter(movement::includes)
                .flatMap(fact -> Stream.ofNullable(told.get(fact.eventId())))
                .toList();
        if (wasTypedAfterItsSequel(movement) || hasLeftTypedOrder(movement) || (isMoved && wasTyped(movement))) {
            return true;
        }
        boolean isOnlyByHand = events.contains(Told.HAS_BY_HAND) && !events.contains(Told.NEVER_GETS);
        return forwarded.stream()
                .map(balance -> sums(balance, movement))
                .filter(shown -> !(isOnlyByHand && shown.isEmpty()))
                .anyMatch(shown -> !shown.equals(wanted) || (isMoved && !shown.isEmpty()));
    }

    /**
     * True if a person typed the movement into the shop after the webhook of its capture or reversal had come. The
     * ledger cannot book a capture or a reversal before what it follows. A shop that had the capture then has the money
     * twice, and one that had the reversal keeps the typed money.
     */
    private boolean wasTypedAfterItsSequel(ShopMovement movement) {
        return members()
                .sorted(Comparator.comparing(Member::task))
                .filter(member -> payment.factOf(member.task().value())
                        .filter(movement::includes)
                        .isPresent())
                .dropWhile(member -> member.decision() != DeliveryDecision.NONE
                        || !told.containsKey(member.eventId())
                        || payment.factOf(member.task().value())
                                .flatMap(Fact::report)
                                .filter(report -> report.basis() == Report.Basis.CORRECTS_PAYMENT
                                        || report.reverses().isPresent())
                                .isEmpty())
                .anyMatch(member -> told.get(member.eventId()) == Told.HAS_BY_HAND);
    }

    /**
     * A person types an event on the operator's order, and a webhook goes to the provider's. So a refund and its failure
     * need not cancel out in the shop, although they add up to nothing.
     */
    private boolean wasTyped(ShopMovement movement) {
        return members()
                .filter(member -> member.decision() == DeliveryDecision.BY_HAND)
                .flatMap(member -> payment.factOf(member.task().value()).stream())
                .anyMatch(fact -> movement.includes(fact) && !fact.isAdjustment());
    }

    /** A shop keeps what was typed into it on that order, even if a later event names another. */
    private boolean hasLeftTypedOrder(ShopMovement movement) {
        return payment.facts().stream()
                .filter(fact -> movement.includes(fact) && told.get(fact.eventId()) == Told.HAS_BY_HAND)
                .anyMatch(fact -> entries(movement).stream()
                                .filter(entry -> fact.reports(entry.effect())
                                        && !entry.order().isEmpty())
                                .map(Entry::order)
                                .distinct()
                                .count()
                        > 1);
    }

    /** By currency, without those that add up to nothing. */
    private static Map<String, Long> sums(Balance balance, ShopMovement movement) {
        Map<String, Long> sums = new HashMap<>();
        balance.counted().stream()
                .filter(position -> movement.effects().contains(position.effect()))
                .flatMap(position -> position.amount().stream())
                .forEach(amount -> sums.merge(amount.currency(), amount.minor(), Long::sum));
        sums.values().removeIf(sum -> sum == 0);
        return sums;
    }

    /** A repeat of an event counts apart, since it overwrites what an operator has corrected in the shop after the first. */
    private List<String> had(ShopMovement movement) {
        List<String> events = payment.facts().stream()
                .filter(movement::includes)
                .map(Fact::eventId)
                .filter(event -> isOrMayBeHad(told.get(event)))
                .toList();
        Stream<String> repeats = members()
                .filter(member ->
                        (member.decision() == DeliveryDecision.BY_HAND || isOrMayBeHad(toldByTask.get(member.task())))
                                && events.contains(member.eventId())
                                && members()
                                        .anyMatch(first -> first.eventId().equals(member.eventId())
                                                && first.task().compareTo(member.task()) < 0))
                .map(member -> member.eventId() + " " + member.task());
        return Stream.concat(events.stream(), repeats).toList();
    }

    private static boolean isOrMayBeHad(@Nullable Told told) {
        return told == Told.HAS || told == Told.MAY_HAVE;
    }

    private List<Entry> entries(ShopMovement movement) {
        return payment.entries().stream().filter(movement::includes).toList();
    }

    /** The order of the movement's last entry, or else the one that the provider names; empty if neither has one. */
    public String order(ShopMovement movement) {
        return orders(movement).findFirst().orElse("");
    }

    /** All that the provider or the ledger has had the movement on. */
    public Stream<String> orders(ShopMovement movement) {
        return Stream.concat(
                entries(movement).reversed().stream().map(Entry::order),
                payment.facts().stream().filter(movement::includes).map(orders::named));
    }

    /** The baselines of a movement whose present state an operator is told of. */
    public List<Baseline> newBaselines(ShopMovement movement, Optional<Baseline.Report> report) {
        return movement.effects().stream()
                .map(effect -> new Baseline(
                        scope,
                        effect,
                        (int) payment.entries().stream()
                                .filter(entry -> entry.effect().equals(effect))
                                .count(),
                        order(movement),
                        had(movement),
                        report))
                .toList();
    }

    /** What the shop should show of the movement: its standing entries, and nothing on the orders that it may be on. */
    public List<Sentence> statement(ShopMovement movement) {
        List<Entry> standing = EntryRules.standing(payment.entries()).values().stream()
                .filter(movement::includes)
                .toList();
        List<Fact> facts = payment.facts().stream().filter(movement::includes).toList();
        List<Entry> entries = entries(movement);
        Set<String> empty = new LinkedHashSet<>();
        facts.forEach(fact -> empty.add(orders.named(fact)));
        entries.forEach(entry -> empty.add(entry.order()));
        standing.forEach(entry -> empty.remove(entry.order()));
        if (!standing.isEmpty() || empty.size() > 1) {
            empty.remove("");
        }
        String key = entries.isEmpty()
                ? facts.getFirst().account() + ":" + movement.effects().getFirst()
                : publicKey(entries.getFirst());
        List<Sentence> lines = new ArrayList<>();
        empty.forEach(order -> lines.add(Sentence.of("ledger.nothing-on-order", order, key)));
        // One of several refunds may be voided while their total stays.
        entries.stream()
                .filter(entry -> entry.isReversal()
                        && !empty.contains(entry.order())
                        && standing.stream().noneMatch(other -> other.effect().equals(entry.effect())))
                .map(entry -> Sentence.of("ledger.nothing-on-order", entry.order(), publicKey(entry)))
                .distinct()
                .forEach(lines::add);
        standing.forEach(entry ->
                lines.add(Sentence.of("ledger.entry", entry.amount().text(), entry.order(), publicKey(entry))));
        return lines;
    }

    private static String publicKey(Entry entry) {
        return entry.account() + ":" + entry.effect();
    }

    public List<Baseline> baselines(ShopMovement movement) {
        return payment.baselines().stream()
                .filter(baseline ->
                        baseline.scope().equals(scope) && movement.effects().contains(baseline.effect()))
                .toList();
    }
}
