package tallygate.gateway.reconcile.run;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.StatementFormat;

/**
 * The days without a complete statement that keep a {@link Balance} from being checked, and the advice that tells a
 * user what to import. WeChat Pay and Alipay list sales in a <em>trade bill</em>, and the changes of the balance in a
 * <em>fund bill</em>, so for them the advice depends on whether a day had sales.
 *
 * @param isOfFunds the balance comes from fund bills
 * @param days the days that lack a statement, in order
 * @param salesDays the days whose trade bill has payments or refunds
 */
public record StatementGaps(StatementFormat format, boolean isOfFunds, List<LocalDate> days, Set<LocalDate> salesDays) {

    public boolean lacksFundBills() {
        return isOfFunds && !days.isEmpty();
    }

    /** Adds a day whose fund bill lacks some of its sales. */
    StatementGaps withSalesOn(LocalDate day) {
        return new StatementGaps(
                format,
                isOfFunds,
                Stream.concat(days.stream(), Stream.of(day)).distinct().sorted().toList(),
                Stream.concat(salesDays.stream(), Stream.of(day)).collect(Collectors.toSet()));
    }

    /** @param hasBalance the opening or the closing balance is known */
    Sentence advice(boolean hasBalance) {
        if (lacksFundBills()) {
            return fundAdvice();
        }
        if (hasBalance && !days.isEmpty()) {
            return Sentence.of("balance.not-covered", days.getFirst());
        }
        if (format.fund().isPresent()) {
            return Sentence.of("balance.no-fund-bills");
        }
        return Sentence.of(format == ProviderFormat.STRIPE ? "balance.unknown" : "balance.not-stated");
    }

    private Sentence fundAdvice() {
        List<LocalDate> withSales = days.stream().filter(salesDays::contains).toList();
        List<LocalDate> quiet =
                days.stream().filter(day -> !salesDays.contains(day)).toList();
        Sentence advice = Sentence.of("balance.unchecked");
        if (!withSales.isEmpty()) {
            advice = advice.then(Sentence.of("balance.fund-bills-missing", ranges(withSales)));
        }
        if (!quiet.isEmpty()) {
            // Alipay's bills state their own period, which an entered one cannot widen.
            String remedy = format == ProviderFormat.ALIPAY ? "balance.import-monthly" : "balance.enter-period";
            advice = advice.then(Sentence.of("balance.quiet-days", ranges(quiet)))
                    .then(Sentence.of(remedy));
        }
        return advice;
    }

    static Sentence ranges(List<LocalDate> days) {
        List<Period> ranges = new ArrayList<>();
        for (LocalDate day : days) {
            boolean continues =
                    !ranges.isEmpty() && ranges.getLast().last().plusDays(1).equals(day);
            LocalDate first = continues ? ranges.removeLast().first() : day;
            ranges.add(new Period(first, day));
        }
        return Sentence.clauses(ranges.stream().map(Period::sentence).toList());
    }
}
