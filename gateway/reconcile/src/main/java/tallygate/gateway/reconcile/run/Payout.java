package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;

/**
 * A transfer from the provider to the merchant's bank, checked against the statement rows that it settles. Example:
 * payments of 100.00 less fees of 3.00 explain a payout of 97.00. Amounts are major units of the currency that reached
 * the bank.
 *
 * @param record what the provider's reports say about it, apart from its amount
 * @param day on which it left the balance; if no report says, that of its own row or else of its latest row
 * @param days from its first row to its last
 * @param parts the signed sums of its rows; they add up to {@link #total}
 * @param stated the amount in the provider's statement
 * @param entered the amount that a user read from the bank statement
 * @param isWithdrawal it takes any part of the balance, and has no rows
 */
public record Payout(
        PayoutRecord record,
        LocalDate day,
        Period days,
        Map<Category, BigDecimal> parts,
        Optional<BigDecimal> stated,
        Optional<BigDecimal> entered,
        boolean isWithdrawal,
        Evidence evidence) {

    /** What its amount can be checked against. */
    public enum Evidence {
        /**
         * The balance agrees on all its days, so no row is missing. Example: a payout of 120.00 whose rows add up to
         * 100.00 took the other 20.00 from the balance, as when a reserve is released.
         */
        BALANCE,
        /** A report has listed it whole. */
        ALL_ROWS,
        NONE
    }

    public enum Status {
        EXPLAINED,
        DIFFERS,
        UNCHECKED;

        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public String id() {
        return record.id();
    }

    public String currency() {
        return record.currency();
    }

    /** False for a withdrawal, a manual payout, and one whose rows are not imported. */
    public boolean hasRows() {
        return parts.keySet().stream().anyMatch(category -> category != Category.FEES) || total().signum() != 0;
    }

    /** What it took from the balance beyond its rows, such as a released reserve. */
    public BigDecimal carried() {
        return Amounts.scaled(
                stated.or(() -> entered)
                        .filter(_ -> isWithdrawal || evidence == Evidence.BALANCE)
                        .map(amount -> amount.subtract(roundedTotal()))
                        .orElse(BigDecimal.ZERO),
                currency());
    }

    public BigDecimal part(Category category) {
        return parts.getOrDefault(category, BigDecimal.ZERO);
    }

    public BigDecimal total() {
        return parts.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Providers round the total of fees with extra decimals. */
    private BigDecimal roundedTotal() {
        return total().setScale(Amounts.decimals(currency()), RoundingMode.HALF_UP);
    }

    /** What should have reached the bank. */
    public BigDecimal expected() {
        return roundedTotal().add(carried());
    }

    public Optional<BigDecimal> amount() {
        return entered.or(() -> stated);
    }

    /** Positive if the bank got more than the rows explain. */
    public Optional<BigDecimal> difference() {
        return amount().map(amount -> amount.subtract(expected()));
    }

    /** Positive if the bank got more than the provider states; zero unless both are known. */
    public BigDecimal bankDifference() {
        return entered.flatMap(bank -> stated.map(bank::subtract)).orElse(BigDecimal.ZERO);
    }

    private boolean bankDiffers() {
        return bankDifference().signum() != 0;
    }

    /**
     * {@code DIFFERS} opens a discrepancy: the bank's amount is not the provider's, or the payout's complete rows do
     * not add up to it. Where rows may be missing, a difference is only {@code UNCHECKED}.
     */
    public Status status() {
        if (bankDiffers()) {
            return Status.DIFFERS;
        }
        if (amount().isEmpty() || (isWithdrawal && evidence != Evidence.BALANCE)) {
            return Status.UNCHECKED;
        }
        if (difference().orElseThrow().signum() == 0) {
            return Status.EXPLAINED;
        }
        return evidence == Evidence.ALL_ROWS ? Status.DIFFERS : Status.UNCHECKED;
    }

    public Sentence sentence() {
        String expected = Amounts.text(expected(), currency());
        String amount = amount().map(known -> Amounts.text(known, currency())).orElse("");
        if (bankDiffers()) {
            return Sentence.of("payout.bank-differs", id(), amount, Amounts.text(stated.orElseThrow(), currency()));
        }
        if (isWithdrawal) {
            return Sentence.of(
                    evidence == Evidence.BALANCE ? "payout.withdrawn" : "payout.withdrawn-unchecked", id(), amount);
        }
        return switch (status()) {
            case EXPLAINED ->
                Sentence.of(
                        carried().signum() == 0 ? "payout.explained" : "payout.from-balance",
                        id(),
                        amount,
                        Amounts.text(carried(), currency()));
            case DIFFERS ->
                Sentence.of(
                        "payout.differs",
                        id(),
                        amount,
                        expected,
                        Amounts.text(difference().orElseThrow().abs(), currency()));
            case UNCHECKED ->
                amount.isEmpty()
                        ? Sentence.of("payout.no-amount", id(), expected)
                        : Sentence.of("payout.rows-missing", id(), amount, expected);
        };
    }
}
