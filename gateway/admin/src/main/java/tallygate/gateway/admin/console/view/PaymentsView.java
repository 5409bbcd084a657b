package tallygate.gateway.admin.console.view;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tallygate.gateway.admin.api.LedgerQuery;
import tallygate.gateway.order.DailyTotals;
import tallygate.gateway.payment.query.Sums;

/** The Totals page: a period's totals per currency, with a chart, and by day and account. */
public record PaymentsView(LedgerQuery query, List<DailyTotals.Line> lines, List<String> accounts, boolean isComplete) {
    public record Summary(String currency, Sums sums, BarChart chart) {}

    public List<Summary> summaries(PageContext context) {
        Map<String, Map<LocalDate, Sums>> byCurrency = new TreeMap<>();
        for (DailyTotals.Line line : lines) {
            byCurrency
                    .computeIfAbsent(line.currency(), _ -> new TreeMap<>())
                    .merge(line.day(), line.sums(), Sums::plus);
        }
        List<Summary> summaries = new ArrayList<>();
        byCurrency.forEach((currency, days) -> summaries.add(summary(context, context.truncate(currency, 16), days)));
        return summaries;
    }

    private Summary summary(PageContext context, String currency, Map<LocalDate, Sums> days) {
        List<BarChart.Column> columns = query.from()
                .datesUntil(query.through().plusDays(1))
                .map(day -> {
                    Sums sums = days.getOrDefault(day, Sums.ZERO);
                    return BarChart.Column.ofDay(
                            day,
                            context.money(sums.net(), currency),
                            List.of(
                                    new BarChart.Part("in-flow", sums.collected()),
                                    new BarChart.Part("out-flow", -sums.refunded()),
                                    new BarChart.Part("dispute-flow", -sums.disputed())));
                })
                .toList();
        return new Summary(
                currency,
                days.values().stream().reduce(Sums.ZERO, Sums::plus),
                new BarChart(
                        context.text("ledger.chart", currency), columns, minor -> context.compact(minor, currency)));
    }

    public String entriesOf(DailyTotals.Line line) {
        return query.narrowed(line.day(), line.account(), line.currency()).address("/payments/entries");
    }
}
