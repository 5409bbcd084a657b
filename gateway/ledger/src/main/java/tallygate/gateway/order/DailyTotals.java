package tallygate.gateway.order;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.query.Sums;
import tallygate.gateway.payment.store.LedgerStore;

/** Sums the ledger by day, account and currency. */
public final class DailyTotals {
    public record Line(LocalDate day, String account, String currency, Sums sums, long entries) {}

    private static final Comparator<Line> BY_ACCOUNT =
            Comparator.comparing(Line::account).thenComparing(Line::currency);

    private DailyTotals() {}

    /** Days without entries have no line. */
    public static List<Line> of(LedgerStore ledger, LedgerStore.Filter filter, ZoneId zone) {
        return of(days -> ledger.sums(days, filter.isTest()), filter, zone);
    }

    static List<Line> of(
            Function<List<Period>, Map<Period, List<LedgerStore.Sum>>> ledger, LedgerStore.Filter filter, ZoneId zone) {
        List<Period> days = LocalDate.ofInstant(filter.from(), zone)
                .datesUntil(
                        LocalDate.ofInstant(filter.until().minusMillis(1), zone).plusDays(1))
                .map(day -> Period.ofDay(day, zone))
                .toList();
        List<Line> lines = new ArrayList<>();
        ledger.apply(days).forEach((period, sums) -> {
            LocalDate day = LocalDate.ofInstant(period.from(), zone);
            Map<Line, Line> ofDay = new TreeMap<>(BY_ACCOUNT);
            for (LedgerStore.Sum sum : sums) {
                String currency = sum.amount().currency();
                if ((filter.accounts().isEmpty() || filter.accounts().contains(sum.account()))
                        && (filter.currency().isEmpty() || filter.currency().equals(currency))) {
                    var line = new Line(
                            day,
                            sum.account(),
                            currency,
                            Sums.ZERO.plus(sum.kind(), sum.amount().minor()),
                            sum.entries());
                    ofDay.merge(line, line, DailyTotals::add);
                }
            }
            lines.addAll(ofDay.values());
        });
        return lines;
    }

    private static Line add(Line one, Line other) {
        return new Line(
                one.day(),
                one.account(),
                one.currency(),
                one.sums().plus(other.sums()),
                one.entries() + other.entries());
    }
}
