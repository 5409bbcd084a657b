package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.StatedBalance;

/**
 * Checks the merchant's balance at the provider, in one currency and over any days: the opening balance plus the net
 * plus the payouts must give the closing balance. Example: 10.00 + 97.00 - 90.00 must be 17.00. The check is not made
 * while a balance or a day's statement is missing. Amounts are signed major units.
 *
 * @param net the sum of all rows after fees, without payouts
 * @param gaps the days between the two balances that no statement shows
 * @param assumedQuiet the first or last day, if only the period entered with an upload says that the balance did not
 *     move on it. A withdrawal on such a day would go unnoticed.
 */
public record Balance(
        String currency,
        Optional<StatedBalance> opening,
        BigDecimal net,
        List<Transfer> transfers,
        Optional<StatedBalance> closing,
        StatementGaps gaps,
        List<LocalDate> assumedQuiet) {

    /** A payout or withdrawal. Its amount is negative if money went to the bank. */
    public record Transfer(LocalDate day, String payout, BigDecimal amount) {}

    public enum Status {
        AGREES,
        DIFFERS,
        UNCHECKED;

        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** With a day whose bill lacks rows, so that its last row need not show the closing balance. */
    public Balance withGap(LocalDate day) {
        return new Balance(
                currency,
                opening,
                net,
                transfers,
                closing.filter(end ->
                        end.origin() != StatedBalance.Origin.COLUMN || end.day().isAfter(day)),
                gaps.withSalesOn(day),
                assumedQuiet);
    }

    Balance withAssumedQuiet(List<LocalDate> days) {
        return new Balance(currency, opening, net, transfers, closing, gaps, days);
    }

    public BigDecimal payouts() {
        return Amounts.scaled(
                transfers.stream().map(Transfer::amount).reduce(BigDecimal.ZERO, BigDecimal::add), currency);
    }

    /** The closing balance that the rows lead to. Providers round the total of fees with extra decimals. */
    public Optional<BigDecimal> expected() {
        return opening.map(start ->
                start.amount().add(net).add(payouts()).setScale(Amounts.decimals(currency), RoundingMode.HALF_UP));
    }

    /** Positive if the provider has more than the rows explain. */
    public Optional<BigDecimal> difference() {
        return expected()
                .filter(_ -> gaps.days().isEmpty())
                .flatMap(expected -> closing.map(end -> end.amount().subtract(expected)));
    }

    public Status status() {
        return difference()
                .map(gap -> gap.signum() == 0 ? Status.AGREES : Status.DIFFERS)
                .orElse(Status.UNCHECKED);
    }

    public Sentence sentence() {
        return switch (status()) {
            case AGREES ->
                assumedQuiet.isEmpty()
                        ? Sentence.of("balance.agrees")
                        : Sentence.of("balance.agrees")
                                .then(Sentence.of("balance.assumed-quiet", StatementGaps.ranges(assumedQuiet)));
            case UNCHECKED -> gaps.advice(opening.isPresent() || closing.isPresent());
            case DIFFERS ->
                Sentence.of(
                        "balance.differs",
                        describe(opening.orElseThrow()),
                        Amounts.text(expected().orElseThrow(), currency),
                        describe(closing.orElseThrow()),
                        Amounts.text(difference().orElseThrow().abs(), currency));
        };
    }

    private static Sentence describe(StatedBalance balance) {
        return Sentence.of(
                balance.isClosing() ? "balance.closing" : "balance.opening",
                Amounts.text(balance.minor(), balance.currency()),
                balance.day());
    }
}
