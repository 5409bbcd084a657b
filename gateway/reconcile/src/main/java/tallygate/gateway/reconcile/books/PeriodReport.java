package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.run.Balances;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * The finance report of one account and period, such as a month: whether each day is reconciled, and the ledger's sums
 * beside the statements'. A user can <em>close</em> the period, which stores its {@link #totals}. {@link #changes} then
 * shows what has changed since.
 *
 * @param settled for each currency of the provider balance, the way from its opening to its closing amount
 * @param currencies the ledger beside the statement, in the payers' currencies
 * @param payouts those that are dated in the period
 * @param accepted the discrepancies that users have resolved by hand, which leaves their difference standing
 * @param isLedgerComplete false while the tasks of an earlier version are being entered into the ledger
 * @param closing the stored totals, if the period has been closed
 */
public record PeriodReport(
        Account account,
        Period period,
        List<Day> days,
        List<Settled> settled,
        List<Figures> currencies,
        List<ResultSum> results,
        List<Payout> payouts,
        List<DiscrepancyRow> accepted,
        long openDiscrepancies,
        boolean isLedgerComplete,
        Optional<ReportStore.Closing> closing) {
    /** The closings of earlier releases lack this total. */
    private static final String BANK_DIFFERENCE = " bank-difference";

    public enum DayStatus {
        COMPLETE,
        INCOMPLETE,
        NO_STATEMENT;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public record Day(LocalDate day, DayStatus status, long openDiscrepancies, List<Sentence> reasons) {
        private static final List<Sentence> BEFORE_OPENING = List.of(Sentence.of("day.before-opening"));

        /** It lets the first period be closed. An earlier period has nothing to close. */
        static Day beforeOpening(LocalDate day, boolean isInFirstPeriod) {
            return new Day(day, isInFirstPeriod ? DayStatus.COMPLETE : DayStatus.NO_STATEMENT, 0, BEFORE_OPENING);
        }

        public boolean isBeforeOpening() {
            return reasons.equals(BEFORE_OPENING);
        }
    }

    /**
     * One currency's signed sums in major units. The statement's figures except payouts, plus the adjustments, add up
     * to the net.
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

    /** Every day is complete, and no balance differs unless that is accepted. */
    public boolean isComplete() {
        return completeDays() == days.size()
                && settled.stream()
                        .noneMatch(one -> one.balance().status() == Balance.Status.DIFFERS
                                && accepted.stream()
                                        .map(DiscrepancyRow::finding)
                                        .noneMatch(finding -> Balances.isGap(finding.kind())
                                                && finding.currency().equals(one.currency())));
    }

    public boolean isBeforeOpening() {
        return days.stream().allMatch(Day::isBeforeOpening);
    }

    public boolean hasStatement() {
        return days.stream().anyMatch(day -> day.status() != DayStatus.NO_STATEMENT && !day.isBeforeOpening());
    }

    /** The known figures that closing keeps, such as {@code EUR settled.fees} and {@code USD ledger.collected}. */
    public Map<String, BigDecimal> totals() {
        Map<String, BigDecimal> totals = new LinkedHashMap<>();
        settled.forEach(one -> one.lines()
                .forEach((code, amount) ->
                        amount.ifPresent(known -> totals.put(one.currency() + " settled." + code, known))));
        currencies.forEach(one -> Category.booked()
                .forEach(category -> totals.put(one.currency() + " ledger." + category.code(), one.ledger(category))));
        payouts.forEach(payout -> totals.merge(
                payout.currency() + BANK_DIFFERENCE,
                Amounts.scaled(payout.bankDifference(), payout.currency()),
                BigDecimal::add));
        return totals;
    }

    /** A total that has changed since the period was closed. It is empty while unknown. */
    public record Change(String currency, String figure, Optional<BigDecimal> closed, Optional<BigDecimal> now) {}

    public List<Change> changes() {
        Map<String, BigDecimal> now = totals();
        Map<String, BigDecimal> then = closing.map(ReportStore.Closing::totals).orElse(now);
        return Stream.concat(then.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(key -> then.containsKey(key) || !key.endsWith(BANK_DIFFERENCE))
                .filter(key ->
                        then.getOrDefault(key, BigDecimal.ZERO).compareTo(now.getOrDefault(key, BigDecimal.ZERO)) != 0)
                .map(key -> new Change(
                        key.substring(0, key.indexOf(' ')),
                        key.substring(key.indexOf(' ') + 1),
                        total(then, key),
                        total(now, key)))
                .toList();
    }

    /**
     * Totals have no ledger lines for a currency without entries, and no line for what is unexplained if both balances
     * are known and agree.
     */
    private static Optional<BigDecimal> total(Map<String, BigDecimal> totals, String key) {
        boolean isZero = key.contains(" ledger.")
                || (key.endsWith(".unexplained")
                        && Stream.of(".opening", ".closing")
                                .allMatch(balance -> totals.containsKey(key.replace(".unexplained", balance))));
        return Optional.ofNullable(totals.get(key))
                .or(() -> Optional.of(Amounts.scaled(BigDecimal.ZERO, key.substring(0, key.indexOf(' '))))
                        .filter(_ -> isZero));
    }
}
