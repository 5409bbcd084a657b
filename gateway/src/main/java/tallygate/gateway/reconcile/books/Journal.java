package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.statement.Amounts;

/** A period as balanced double entries: one for its activity and one for its payouts, per settled currency. */
public final class Journal {
    /**
     * @param entry activity or payouts
     * @param role of the account, as in the {@code journal} settings
     * @param debit negative for a credit
     */
    public record Line(String entry, String role, BigDecimal debit, String currency) {}

    private Journal() {}

    /** What is unknown is left out. */
    public static List<Line> of(Settled settled) {
        String currency = settled.currency();
        List<Line> lines = new ArrayList<>();
        for (Category category : Settled.PARTS) {
            settled.figure(category)
                    .ifPresent(amount -> lines.add(new Line(
                            "activity",
                            role(category),
                            rounded(amount, currency).negate(),
                            currency)));
        }
        BigDecimal net = lines.stream()
                .map(Line::debit)
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .negate();
        lines.addFirst(new Line("activity", "balance", net, currency));
        settled.figure(Category.PAYOUTS).ifPresent(amount -> {
            lines.add(new Line(
                    "payouts", role(Category.PAYOUTS), rounded(amount, currency).negate(), currency));
            lines.add(new Line("payouts", "balance", rounded(amount, currency), currency));
        });
        return lines.stream().filter(line -> line.debit().signum() != 0).toList();
    }

    private static BigDecimal rounded(BigDecimal amount, String currency) {
        return Amounts.major(Amounts.minor(amount, currency), currency);
    }

    private static String role(Category category) {
        return switch (category) {
            case COLLECTED -> "sales";
            case REFUNDED -> "refunds";
            case DISPUTED -> "disputes";
            case FEES -> "fees";
            case OTHER -> "other";
            case PAYOUTS -> "bank";
        };
    }
}
