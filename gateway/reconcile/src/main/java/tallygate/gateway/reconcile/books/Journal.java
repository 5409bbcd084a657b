package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;

/**
 * Turns a period's {@link Settled} figures into balanced double entries for the merchant's accounting: one entry for
 * the period's activity, and one for each payout. Example: sales of 100.00 with fees of 3.00 debit the provider balance
 * with 97.00 and fees with 3.00, and credit sales with 100.00. A payout of 97.00 then debits the bank and credits the
 * provider balance.
 */
public final class Journal {
    /** The account that each line is posted to. The other lines are sums, payouts and fund lines. */
    private static final Map<String, String> ROLES = Map.of(
            "collected",
            "sales",
            "refunded",
            "refunds",
            "disputed",
            "disputes",
            "fees",
            "fees",
            "other",
            "other",
            "unexplained",
            "other");

    /**
     * @param figure the code of its line in {@link Settled#lines}, or {@code bank-difference}
     * @param role of the account, as in the {@code journal} settings
     * @param debit negative for a credit
     * @param payout its id; empty for activity
     */
    public record Line(LocalDate day, String figure, String role, BigDecimal debit, String payout) {}

    private Journal() {}

    /** Brings the bank account to the amount that a user has read from its statement. */
    public static Stream<Line> bankDifference(Payout payout) {
        BigDecimal more = payout.bankDifference();
        return Stream.of(
                        new Line(payout.day(), "bank-difference", "bank", more, payout.id()),
                        new Line(payout.day(), "bank-difference", "other", more.negate(), payout.id()))
                .filter(_ -> more.signum() != 0);
    }

    /** The activity is dated on {@code lastDay}. Figures that the statements do not give in full are left out. */
    public static List<Line> of(Settled settled, LocalDate lastDay) {
        Balance balance = settled.balance();
        List<Line> lines = new ArrayList<>();
        // Fees can have extra decimals. Rounding the running balance, not each line, ends at the provider's closing
        // balance.
        BigDecimal start = balance.opening()
                .map(opening -> opening.amount().add(balance.payouts()))
                .orElse(BigDecimal.ZERO);
        BigDecimal exact = start;
        BigDecimal posted = start;
        for (var line : settled.lines().entrySet()) {
            String role = Settled.FundLine.isCode(line.getKey()) ? "other" : ROLES.get(line.getKey());
            if (role != null && line.getValue().isPresent()) {
                exact = exact.add(line.getValue().get());
                BigDecimal next = exact.setScale(Amounts.decimals(settled.currency()), RoundingMode.HALF_UP);
                lines.add(new Line(lastDay, line.getKey(), role, posted.subtract(next), ""));
                posted = next;
            }
        }
        lines.addFirst(new Line(lastDay, "net", "balance", posted.subtract(start), ""));
        // Each withdrawal in a fund bill is known, even while their sum is not.
        if (settled.figure(Category.PAYOUTS).isPresent() || balance.gaps().lacksFundBills()) {
            for (Balance.Transfer payout : balance.transfers()) {
                lines.add(new Line(
                        payout.day(), "payouts", "bank", payout.amount().negate(), payout.payout()));
                lines.add(new Line(payout.day(), "payouts", "balance", payout.amount(), payout.payout()));
            }
        }
        return lines.stream().filter(line -> line.debit().signum() != 0).toList();
    }
}
