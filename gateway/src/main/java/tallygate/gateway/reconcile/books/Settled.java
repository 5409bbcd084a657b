package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.StatedBalance;

/**
 * What a period did to the balance in one currency, after conversion. Amounts are signed major units.
 *
 * @param sums by figure, without payouts
 * @param hasStatement false if only balances or payouts are imported
 * @param areFeesKnown false if a payment states neither its fee nor its net amount
 * @param arePayoutsKnown false unless every payout of the period is known, with its amount
 */
public record Settled(
        Map<Category, BigDecimal> sums,
        boolean hasStatement,
        boolean areFeesKnown,
        boolean arePayoutsKnown,
        Balance balance) {
    /** The figures that add up to the net. */
    public static final List<Category> PARTS =
            List.of(Category.COLLECTED, Category.REFUNDED, Category.DISPUTED, Category.FEES, Category.OTHER);

    public String currency() {
        return balance.currency();
    }

    /** Empty if it is unknown. */
    public Optional<BigDecimal> figure(Category category) {
        if (category == Category.PAYOUTS) {
            return Optional.of(balance.payouts()).filter(_ -> arePayoutsKnown);
        }
        return Optional.of(Amounts.scaled(sums.getOrDefault(category, BigDecimal.ZERO), currency()))
                .filter(_ -> hasStatement && (areFeesKnown || category != Category.FEES));
    }

    public Optional<BigDecimal> net() {
        return Optional.of(Amounts.scaled(sums.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add), currency()))
                .filter(_ -> hasStatement && areFeesKnown);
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
