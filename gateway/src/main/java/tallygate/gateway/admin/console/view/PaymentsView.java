package tallygate.gateway.admin.console.view;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tallygate.gateway.admin.api.LedgerQuery;
import tallygate.gateway.payment.DailyTotals;
import tallygate.gateway.payment.Sums;

/** The Totals page: a period's totals per currency, with a chart, and by day and account. */
public record PaymentsView(LedgerQuery query, List<DailyTotals.Line> lines, List<String> accounts, boolean isComplete) {
    private static final int CHART_HEIGHT = 100;
    private static final int DAY_WIDTH = 10;

    /** One day of a chart, in its coordinates. Money that came in rises from the axis, and money that left hangs below it. */
    public record Bar(LocalDate day, int x, long inHeight, long outHeight, long disputeHeight, Sums sums) {}

    /** @param axis the distance of the zero line from the top */
    public record Summary(String currency, Sums sums, List<Bar> bars, long axis, long highest, long lowest) {}

    public int chartWidth() {
        return DAY_WIDTH * (daysFromStart(query.through()) + 1);
    }

    /** The first, middle and last day. */
    public List<LocalDate> axisDays() {
        return Stream.of(query.from(), query.from().plusDays(daysFromStart(query.through()) / 2), query.through())
                .distinct()
                .toList();
    }

    private int daysFromStart(LocalDate day) {
        return (int) ChronoUnit.DAYS.between(query.from(), day);
    }

    public List<Summary> summaries() {
        Map<String, Map<LocalDate, Sums>> byCurrency = new TreeMap<>();
        for (DailyTotals.Line line : lines) {
            byCurrency
                    .computeIfAbsent(line.currency(), _ -> new TreeMap<>())
                    .merge(line.day(), line.sums(), Sums::plus);
        }
        List<Summary> summaries = new ArrayList<>();
        byCurrency.forEach((currency, days) -> summaries.add(summary(currency, days)));
        return summaries;
    }

    private Summary summary(String currency, Map<LocalDate, Sums> days) {
        long highest = days.values().stream().mapToLong(PaymentsView::in).max().orElse(0);
        long lowest = days.values().stream().mapToLong(PaymentsView::out).max().orElse(0);
        double scale = CHART_HEIGHT / Math.max(1.0, (double) highest + lowest);
        List<Bar> bars = new ArrayList<>();
        days.forEach((day, sums) -> bars.add(new Bar(
                day,
                DAY_WIDTH * daysFromStart(day) + 1,
                (long) Math.ceil(in(sums) * scale),
                (long) Math.ceil(out(sums) * scale),
                (long) Math.ceil(Math.max(0, sums.disputed()) * scale),
                sums)));
        return new Summary(
                currency,
                days.values().stream().reduce(Sums.ZERO, Sums::plus),
                bars,
                Math.round(highest * scale),
                highest,
                lowest);
    }

    private static long in(Sums sums) {
        return Math.max(0, sums.collected()) - Math.min(0, sums.refunded()) - Math.min(0, sums.disputed());
    }

    private static long out(Sums sums) {
        return in(sums) - sums.net();
    }

    public String entriesOf(DailyTotals.Line line) {
        return query.narrowed(line.day(), line.account(), line.currency()).address("/payments/entries");
    }
}
