package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.StatedBalance;

/**
 * What a period did to the balance in one currency, after conversion. Amounts are signed major units.
 *
 * @param sums by figure, without payouts
 * @param unknown the figures that the imported files do not give in full
 */
public record Settled(Map<Category, BigDecimal> sums, Set<Category> unknown, Balance balance) {
    /** The figures that add up to the net. */
    public static final List<Category> PARTS =
            List.of(Category.COLLECTED, Category.REFUNDED, Category.DISPUTED, Category.FEES, Category.OTHER);

    public String currency() {
        return balance.currency();
    }

    /** Empty if it is unknown. */
    public Optional<BigDecimal> figure(Category category) {
        BigDecimal sum =
                category == Category.PAYOUTS ? balance.payouts() : sums.getOrDefault(category, BigDecimal.ZERO);
        return unknown.contains(category) ? Optional.empty() : Optional.of(Amounts.scaled(sum, currency()));
    }

    public Optional<BigDecimal> net() {
        BigDecimal sum = sums.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        return PARTS.stream().anyMatch(unknown::contains)
                ? Optional.empty()
                : Optional.of(Amounts.scaled(sum, currency()));
    }

    /** Whether the lines lead from a known opening balance to a known closing balance. */
    public boolean reachesClosingBalance() {
        return unknown.isEmpty() && balance.status() != Balance.Status.UNCHECKED;
    }

    /** From the opening to the closing balance, by code. An unknown figure is empty. */
    public Map<String, Optional<BigDecimal>> lines() {
        Map<String, Optional<BigDecimal>> lines = new LinkedHashMap<>();
        lines.put("opening", balance.opening().map(StatedBalance::amount));
        PARTS.forEach(category -> lines.put(category.code(), figure(category)));
        lines.put("net", net());
        // A fund statement also has transfers and rounded fees.
        net().map(balance.net()::subtract)
                .filter(more -> more.signum() != 0 && balance.status() != Balance.Status.UNCHECKED)
                .ifPresent(more -> lines.put("funds", Optional.of(more)));
        lines.put("payouts", figure(Category.PAYOUTS));
        balance.difference()
                .filter(gap -> gap.signum() != 0)
                .ifPresent(gap -> lines.put("unexplained", Optional.of(gap)));
        lines.put("closing", balance.closing().map(StatedBalance::amount));
        return lines;
    }
}
