package tallygate.gateway.payment;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Subscriptions;

/**
 * A group of the ledger's effects for which a plugin's shop keeps one amount: the stages of a payment, the running
 * totals of its refunds, or a refund or dispute with its reversal. The shop books that amount from any of the group's
 * webhooks, whichever of them has the entry. So {@link ShopComparison} compares shop and ledger by group. Example: a
 * refund of 7.00 and its later failure are one group, which adds up to nothing.
 */
public record ShopMovement(SequencedSet<EffectKey> effects) {
    public static List<ShopMovement> of(List<Fact> facts, List<Entry> entries) {
        Map<EffectKey, SequencedSet<EffectKey>> groups = new LinkedHashMap<>();
        entries.forEach(entry -> join(groups, entry.effect(), entry.effect()));
        for (List<Fact> period : Subscriptions.periods(facts)) {
            for (Fact one : period) {
                period.stream()
                        .filter(other -> areOneMovement(one, other))
                        .forEach(other -> join(
                                groups,
                                one.report().orElseThrow().effect(),
                                other.report().orElseThrow().effect()));
            }
        }
        return groups.values().stream().distinct().map(ShopMovement::new).toList();
    }

    private static void join(Map<EffectKey, SequencedSet<EffectKey>> groups, EffectKey one, EffectKey other) {
        SequencedSet<EffectKey> group = groups.computeIfAbsent(one, _ -> new LinkedHashSet<>(List.of(one)));
        if (!group.contains(other)) {
            group.addAll(groups.getOrDefault(other, new LinkedHashSet<>(List.of(other))));
            group.forEach(effect -> groups.put(effect, group));
        }
    }

    private static boolean areOneMovement(Fact one, Fact other) {
        if (one.report().isEmpty() || other.report().isEmpty()) {
            return false;
        }
        Report own = one.report().get();
        Report theirs = other.report().get();
        boolean areTotals = own.basis() == Report.Basis.RUNNING_TOTAL
                && theirs.basis() == Report.Basis.RUNNING_TOTAL
                && own.effect().isSameKind(theirs.effect());
        return areTotals || one.isSameMovement(other) || own.reverses().equals(Optional.of(theirs.effect()));
    }

    public boolean includes(Fact fact) {
        return effects.stream().anyMatch(fact::reports);
    }

    /** False for an entry that moves no money. */
    public boolean includes(Entry entry) {
        return effects.contains(entry.effect()) && entry.amount().minor() != 0;
    }
}
