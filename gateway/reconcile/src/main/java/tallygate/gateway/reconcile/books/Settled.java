package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * One currency's part of a period report: how the merchant's balance at the provider went from its opening to its
 * closing amount. For example: opening 10.00, collected 100.00, fees -3.00, payouts -90.00, closing 17.00. Amounts are
 * signed major units, after currency conversion.
 *
 * <p>WeChat Pay and Alipay list sales in a <em>trade bill</em>, and the changes of the balance in a <em>fund bill</em>.
 *
 * @param sums by figure, without payouts
 * @param unknown the figures that the imported files do not give in full
 * @param fundLines by reason, how far the fund bills differ from the trade bills' net; empty without fund bills
 * @param fundItems the transactions that are in transit, or only in a fund bill
 */
public record Settled(
        Map<Category, BigDecimal> sums,
        Set<Category> unknown,
        Balance balance,
        Map<FundLine, BigDecimal> fundLines,
        List<PeriodReports.InTransit> fundItems) {

    /** Why the balance moved by another amount than the trade bills' net. */
    public enum FundLine {
        /** Transfers and top-ups. */
        FUNDS,
        /** Payments, refunds and fees that no trade bill has. */
        FUND_ONLY,
        /** The two bills list it in different periods. */
        IN_TRANSIT,
        /** Sales of sub-merchants, whose money goes to their own balances. */
        SUB_MERCHANTS,
        /** Fees that the provider takes from a separate account. */
        FEE_ACCOUNT,
        /** Rounded fees, and transactions with a discrepancy. */
        FUND_DIFFERENCES;

        public static boolean isCode(String code) {
            return Stream.of(values()).anyMatch(line -> code(line).equals(code));
        }
    }

    /** The figures that add up to the net. */
    public static final List<Category> PARTS =
            List.of(Category.COLLECTED, Category.REFUNDED, Category.DISPUTED, Category.FEES, Category.OTHER);

    /** A closing stores its totals under these codes. */
    public static String code(FundLine line) {
        return switch (line) {
            case FUNDS -> "funds";
            case FUND_ONLY -> "fund-only";
            case IN_TRANSIT -> "in-transit";
            case SUB_MERCHANTS -> "sub-merchants";
            case FEE_ACCOUNT -> "fee-account";
            case FUND_DIFFERENCES -> "fund-differences";
        };
    }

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

    /**
     * Earlier versions closed with one line for all fund lines, and with none beside an unchecked balance. Such a
     * period keeps that form while its sum holds, because its journal has been posted.
     */
    Settled asClosed(ReportStore.Closing closing) {
        Map<FundLine, BigDecimal> closed = new EnumMap<>(FundLine.class);
        for (FundLine line : FundLine.values()) {
            Optional.ofNullable(closing.totals().get(currency() + " settled." + code(line)))
                    .ifPresent(sum -> closed.put(line, sum));
        }
        BigDecimal shown = balance.status() == Balance.Status.UNCHECKED
                ? BigDecimal.ZERO
                : fundLines.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        return Set.of(FundLine.FUNDS).containsAll(closed.keySet())
                        && shown.compareTo(closed.getOrDefault(FundLine.FUNDS, BigDecimal.ZERO)) == 0
                ? new Settled(sums, unknown, balance, closed, fundItems)
                : this;
    }

    /** A missing fund bill may have withdrawals. A period that was closed with a sum of them keeps it. */
    Settled withoutPartialPayouts(Optional<ReportStore.Closing> closing) {
        boolean wasClosedWithSum = closing.filter(
                        closed -> closed.totals().containsKey(currency() + " settled.payouts"))
                .isPresent();
        if (!balance.gaps().lacksFundBills() || wasClosedWithSum) {
            return this;
        }
        Set<Category> withPayouts = EnumSet.of(Category.PAYOUTS);
        withPayouts.addAll(unknown);
        return new Settled(sums, withPayouts, balance, fundLines, fundItems);
    }

    /** From the opening to the closing balance, by code. An unknown figure is empty. */
    public Map<String, Optional<BigDecimal>> lines() {
        Map<String, Optional<BigDecimal>> lines = new LinkedHashMap<>();
        lines.put("opening", balance.opening().map(StatedBalance::amount));
        PARTS.forEach(category -> lines.put(category.code(), figure(category)));
        lines.put("net", net());
        fundLines.forEach((line, sum) -> lines.put(code(line), Optional.of(Amounts.scaled(sum, currency()))));
        lines.put("payouts", figure(Category.PAYOUTS));
        balance.difference()
                .filter(gap -> gap.signum() != 0)
                .ifPresent(gap -> lines.put("unexplained", Optional.of(gap)));
        lines.put("closing", balance.closing().map(StatedBalance::amount));
        return lines;
    }
}
