package tallygate.gateway.ledger;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.ledger.Fact.Admission.State;
import tallygate.gateway.ledger.Report.Basis;

/**
 * What a payment's facts add up to: an amount and an order number for each effect, that is, each movement of money. The
 * result does not depend on the order in which the facts arrived. Only <em>admitted</em> events count, which leaves out
 * held and voided ones. {@link EntryRules} turns a balance into ledger entries.
 *
 * @param positions one for each effect, however many events report it
 * @param orders the order number of each admitted event, by event id; empty text while none is known
 * @param conflicts events that disagree about an amount or an order, which booking reports as discrepancies
 */
public record Balance(List<Position> positions, Map<String, String> orders, List<Conflict> conflicts, boolean isTest) {
    private static final Comparator<Fact> BY_TIME =
            Comparator.comparing(Fact::time).thenComparing(Fact::eventId);

    /** Of the reports of one effect, the least one supplies the amount. Ties go to the earliest. */
    private static final Comparator<Fact> BY_AUTHORITY = Comparator.comparing(
                    (Fact fact) -> !report(fact).isFinal())
            .thenComparing(Fact::isOpening)
            .thenComparing(fact -> report(fact).amount().isEmpty())
            .thenComparing(Fact::isSeparate)
            .thenComparing(fact -> fact.source() == Fact.Source.RECOVERED)
            .thenComparingLong(fact ->
                    report(fact).basis() == Basis.RUNNING_TOTAL ? -report(fact).minor() : 0);

    public static final Balance EMPTY = new Balance(List.of(), Map.of(), List.of(), false);

    /** Adds up each billing period of a subscription by itself. Any other payment is a single period. */
    public static Balance of(List<Fact> all) {
        List<List<Fact>> periods = Subscriptions.periods(all);
        if (periods.size() == 1) {
            return ofPeriod(all, List.of());
        }
        List<Fact> admitted = admitted(all);
        List<Fact> starts = Subscriptions.starts(admitted);
        List<Position> positions = new ArrayList<>();
        Map<String, String> orders = new HashMap<>();
        List<Conflict> conflicts = new ArrayList<>();
        Set<Fact> counting = new HashSet<>(admitted);
        for (List<Fact> period : periods) {
            List<Fact> facts = period.stream().filter(counting::contains).toList();
            Balance own = ofPeriod(facts, Subscriptions.claimsFor(facts, periods, starts));
            positions.addAll(own.positions);
            orders.putAll(own.orders);
            conflicts.addAll(own.conflicts);
            Subscriptions.carriedConflict(facts, periods).ifPresent(conflicts::add);
        }
        positions.sort(Comparator.comparing(Position::source, BY_TIME));
        return new Balance(positions, orders, conflicts, isTest(admitted, all));
    }

    private static Balance ofPeriod(List<Fact> all, List<Fact> inherited) {
        List<Fact> facts = admitted(all);
        facts.sort(BY_TIME);
        var payments = new Payments(facts);
        var orderRules = new OrderRules(
                inherited.isEmpty()
                        ? facts
                        : Stream.concat(facts.stream(), inherited.stream()).toList(),
                payments);
        Map<String, String> orders = new HashMap<>();
        Map<EffectKey, Fact> sources = new LinkedHashMap<>();
        for (Fact fact : facts) {
            orders.put(fact.eventId(), orderRules.orderOf(fact));
            fact.report()
                    .ifPresent(report -> sources.merge(
                            report.effect(),
                            fact,
                            (one, other) -> BY_AUTHORITY.compare(one, other) <= 0 ? one : other));
        }
        var amounts = new AmountRules(List.copyOf(sources.values()), facts, payments);
        List<Position> positions = new ArrayList<>(sources.size());
        sources.forEach((effect, source) -> positions.add(new Position(
                effect,
                source,
                payments.of(source),
                amounts.amountOf(effect),
                amounts.poolOf(effect),
                orders.getOrDefault(source.eventId(), ""))));
        List<Conflict> conflicts = new ArrayList<>(orderRules.conflicts());
        for (Fact source : sources.values()) {
            denial(source, facts).or(() -> amountConflict(source, facts)).ifPresent(conflicts::add);
        }
        return new Balance(positions, orders, conflicts, isTest(facts, all));
    }

    /** A refund that states no mode is a test if its payment is one, even while that payment is held or voided. */
    private static boolean isTest(List<Fact> admitted, List<Fact> all) {
        return any(admitted, Mode.TEST)
                || (!any(admitted, Mode.LIVE)
                        && admitted.stream().noneMatch(Fact::collects)
                        && all.stream().anyMatch(fact -> fact.collects() && fact.mode() == Mode.TEST));
    }

    /** The positions that get entries: all but those from before the account's opening. */
    public List<Position> counted() {
        return positions.stream()
                .filter(position -> !position.source().isOpening())
                .toList();
    }

    /** Held and voided events supply no facts, and neither do the test events of a live payment. */
    private static List<Fact> admitted(List<Fact> all) {
        Set<String> excluded = new HashSet<>();
        for (Fact fact : all) {
            if (fact.admission().state() != State.ADMITTED) {
                excluded.add(fact.eventId());
            }
        }
        List<Fact> facts = new ArrayList<>(all);
        facts.removeIf(fact -> excluded.contains(fact.eventId())
                || excluded.contains(fact.admission().carrierEvent()));
        if (any(facts, Mode.LIVE)) {
            facts.removeIf(fact -> fact.mode() == Mode.TEST);
        }
        return facts;
    }

    private static boolean any(List<Fact> facts, Mode mode) {
        return facts.stream().anyMatch(fact -> fact.mode() == mode);
    }

    /**
     * A conflict if another event says that this movement has not happened. It ends once the movement is reversed,
     * since the ledger then agrees with the denial.
     */
    private static Optional<Conflict> denial(Fact source, List<Fact> facts) {
        EffectKey effect = report(source).effect();
        return facts.stream()
                .filter(other -> other.announcement().isDenial()
                        && other.announcement().reference().equals(effect.reference()))
                .findFirst()
                .filter(_ -> effect.sign() != 0
                        && report(source).reverses().isEmpty()
                        && facts.stream()
                                .noneMatch(other ->
                                        other.report().flatMap(Report::reverses).equals(Optional.of(effect))))
                .map(rival -> new Conflict(Conflict.Subject.AMOUNT, source, rival));
    }

    private static Optional<Conflict> amountConflict(Fact source, List<Fact> facts) {
        Report chosen = report(source);
        if (chosen.isFinal() || !chosen.isIncrement() || chosen.effect().sign() == 0) {
            return Optional.empty();
        }
        // A statement may be in the settlement currency, so only webhooks are compared.
        return facts.stream()
                .filter(other -> other.reports(chosen.effect())
                        && other.source() == Fact.Source.WEBHOOK
                        && (source.isAdjustment() || !other.isSeparate())
                        && report(other).amount().isPresent()
                        && !report(other).amount().equals(chosen.amount()))
                .findFirst()
                .map(rival -> new Conflict(Conflict.Subject.AMOUNT, source, rival));
    }

    private static Report report(Fact fact) {
        return fact.report().orElseThrow();
    }

    public boolean admits(String eventId) {
        return orders.containsKey(eventId);
    }
}
