package tallygate.gateway.probe;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;

/** Counts the results of a comparison, and puts the orders that differ in the same way into one sentence. */
public final class ComparisonSummary {
    private static final int ALIKE_MIN = 3;
    private static final int EXAMPLES = 3;
    private static final List<Integer> FACTORS = List.of(2, 10, 100, 1000);

    private final Map<BalanceResult, Integer> counts = new EnumMap<>(BalanceResult.class);
    private final List<OrderComparison> differing = new ArrayList<>();
    private Optional<OrderComparison> failure = Optional.empty();

    public ComparisonSummary add(Collection<OrderComparison> orders) {
        for (OrderComparison order : orders) {
            counts.merge(order.result(), 1, Integer::sum);
            if (order.result() == BalanceResult.DIFFERS) {
                differing.add(order);
            } else if (order.result() == BalanceResult.FAILED && failure.isEmpty()) {
                failure = Optional.of(order);
            }
        }
        return this;
    }

    public List<OrderComparison> differing() {
        return Collections.unmodifiableList(differing);
    }

    public int count(BalanceResult result) {
        return counts.getOrDefault(result, 0);
    }

    public int total() {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** By reason. */
    public Map<BalanceResult, Integer> skipped() {
        Map<BalanceResult, Integer> skipped = new EnumMap<>(counts);
        skipped.remove(BalanceResult.AGREES);
        skipped.remove(BalanceResult.DIFFERS);
        return skipped;
    }

    /** The first order for which the probe has failed. */
    public Optional<Sentence> failure() {
        return failure.map(order -> Sentence.of("compared.failure", order.order(), order.error()));
    }

    /** What many differences have in common, the counts, and why orders were skipped. */
    public List<Sentence> sentences() {
        List<Sentence> sentences = new ArrayList<>(patterns());
        int agreeing = count(BalanceResult.AGREES);
        sentences.add(
                total() == 0
                        ? Sentence.of("compared.nothing")
                        : Sentence.of(
                                "compared.counts", agreeing, differing.size(), total() - agreeing - differing.size()));
        skipped().forEach((why, orders) -> sentences.add(Sentence.of("compared.skipped", orders, why.reason())));
        failure().ifPresent(sentences::add);
        return sentences;
    }

    /** One sentence for each way in which several orders differ, since the query may then be what is wrong. */
    public List<Sentence> patterns() {
        Map<Sentence, List<OrderComparison>> alike = differing.stream()
                .collect(Collectors.groupingBy(order -> way(amounts(order)), LinkedHashMap::new, Collectors.toList()));
        return alike.entrySet().stream()
                .filter(group -> group.getValue().size() >= ALIKE_MIN)
                .map(group -> Sentence.of(
                        "compared.alike",
                        group.getValue().size(),
                        group.getKey(),
                        Sentence.clauses(group.getValue().stream()
                                .limit(EXAMPLES)
                                .map(ComparisonSummary::describe)
                                .toList())))
                .toList();
    }

    /** An order that differs, with both sums. */
    public static Sentence describe(OrderComparison order) {
        return Sentence.of(
                "compared.order",
                order.order(),
                amounts(order).ledger().text(),
                amounts(order).shop().text());
    }

    private static OrderComparison.Amounts amounts(OrderComparison order) {
        return order.amounts().orElseThrow();
    }

    private static Sentence way(OrderComparison.Amounts amounts) {
        long ledger = amounts.ledger().minor();
        long shop = amounts.shopMinor();
        if (shop == 0) {
            return Sentence.of("compared.way.nothing");
        }
        for (int factor : FACTORS) {
            if (shop == ledger * factor) {
                return Sentence.of("compared.way.times", factor);
            }
            if (factor >= 100 && Math.abs(shop * factor - ledger) < factor) {
                return Sentence.of("compared.way.divided", factor);
            }
        }
        return Sentence.of(shop < ledger ? "compared.way.less" : "compared.way.more");
    }
}
