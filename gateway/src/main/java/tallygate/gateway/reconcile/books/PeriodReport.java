package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;

/**
 * An account's period at a glance.
 *
 * @param isLedgerComplete false while the history of an earlier version is being entered
 */
public record PeriodReport(
        Account account,
        Period period,
        List<Day> days,
        List<Figures> currencies,
        List<Payout> payouts,
        long openDiscrepancies,
        boolean isLedgerComplete) {
    public enum DayStatus {
        COMPLETE,
        INCOMPLETE,
        NO_STATEMENT;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public record Day(LocalDate day, DayStatus status, long openDiscrepancies, List<Sentence> reasons) {}

    /**
     * One currency's signed sums in major units. The statement's figures except payouts, plus the adjustments, add up to the net.
     *
     * @param adjustments what currency conversion, coupons and other tenders changed between the payer and the balance
     */
    public record Figures(
            String currency,
            Map<Category, BigDecimal> ledger,
            Map<Category, BigDecimal> statement,
            BigDecimal adjustments) {
        public BigDecimal ledger(Category category) {
            return Amounts.scaled(ledger.getOrDefault(category, BigDecimal.ZERO), currency);
        }

        public BigDecimal statement(Category category) {
            return Amounts.scaled(statement.getOrDefault(category, BigDecimal.ZERO), currency);
        }

        public BigDecimal difference(Category category) {
            return statement(category).subtract(ledger(category));
        }

        public BigDecimal net() {
            return Amounts.scaled(
                    statement.values().stream()
                            .reduce(adjustments, BigDecimal::add)
                            .subtract(statement(Category.PAYOUTS)),
                    currency);
        }
    }

    public long completeDays() {
        return days.stream().filter(day -> day.status() == DayStatus.COMPLETE).count();
    }

    public boolean isComplete() {
        return completeDays() == days.size();
    }
}
