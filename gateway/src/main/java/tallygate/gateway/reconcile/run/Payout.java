package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;

/**
 * A payout and what it consists of, in major units of the currency that reached the bank.
 *
 * @param day of its own row, or else of its latest row
 * @param parts the signed sums of its rows; they add up to {@link #total}
 * @param stated the amount in the provider's statement
 * @param entered the amount that a user read from the bank statement
 * @param carried for a withdrawal, the balance before its first row less the balance after it
 * @param isCheckable false if the statements cannot show all of its rows
 */
public record Payout(
        String id,
        String currency,
        LocalDate day,
        Period days,
        long rows,
        Map<Category, BigDecimal> parts,
        Optional<BigDecimal> stated,
        Optional<BigDecimal> entered,
        BigDecimal carried,
        boolean isCheckable) {
    public enum Status {
        EXPLAINED,
        DIFFERS,
        UNCHECKED;

        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public BigDecimal part(Category category) {
        return parts.getOrDefault(category, BigDecimal.ZERO);
    }

    public BigDecimal total() {
        return parts.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** What should have reached the bank. Providers round the total of fees with extra decimals. */
    public BigDecimal expected() {
        return total().add(carried).setScale(Amounts.decimals(currency), RoundingMode.HALF_UP);
    }

    public Optional<BigDecimal> amount() {
        return entered.or(() -> stated);
    }

    /** Positive if the bank got more than the rows explain. */
    public Optional<BigDecimal> difference() {
        return amount().map(amount -> amount.subtract(expected()));
    }

    private boolean bankDiffers() {
        return entered.isPresent() && stated.isPresent() && entered.get().compareTo(stated.get()) != 0;
    }

    public Status status() {
        if (bankDiffers()) {
            return Status.DIFFERS;
        }
        if (difference().filter(difference -> difference.signum() == 0).isPresent()) {
            return Status.EXPLAINED;
        }
        return amount().isPresent() && isCheckable ? Status.DIFFERS : Status.UNCHECKED;
    }

    public Sentence sentence() {
        String expected = Amounts.text(expected(), currency);
        String amount = amount().map(known -> Amounts.text(known, currency)).orElse("");
        if (bankDiffers()) {
            return Sentence.of("payout.bank-differs", id, amount, Amounts.text(stated.orElseThrow(), currency));
        }
        return switch (status()) {
            case EXPLAINED -> Sentence.of("payout.explained", id, amount);
            case DIFFERS ->
                Sentence.of(
                        "payout.differs",
                        id,
                        amount,
                        expected,
                        Amounts.text(difference().orElseThrow().abs(), currency));
            case UNCHECKED ->
                amount.isEmpty()
                        ? Sentence.of("payout.no-amount", id, expected)
                        : Sentence.of("payout.rows-missing", id, amount, expected);
        };
    }
}
