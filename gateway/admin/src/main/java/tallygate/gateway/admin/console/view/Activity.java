package tallygate.gateway.admin.console.view;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.payment.store.LedgerStore;

/**
 * The takings of the whole installation by day, for the overview.
 *
 * @param days oldest first; the last two are yesterday and today
 * @param isComplete the ledger holds all earlier payments
 * @param isTest these are test payments, because there are no live ones yet
 */
public record Activity(List<Day> days, boolean isComplete, boolean isTest) {
    private static final int CURRENCIES_MAX = 4;

    public record Day(LocalDate date, List<LedgerStore.Sum> totals) {
        /** Minor units by currency. */
        public SortedMap<String, Long> net() {
            SortedMap<String, Long> net = new TreeMap<>();
            totals.forEach(
                    sum -> net.merge(sum.amount().currency(), sum.amount().minor(), Math::addExact));
            return net;
        }

        public String address(PageContext context) {
            return "/payments/totals?from=" + date + "&through=" + date + "&zone="
                    + LocalUrls.encode(context.zone().getId());
        }
    }

    /** By the message key of their names. */
    public List<Map.Entry<String, Day>> todayAndYesterday() {
        return List.of(
                Map.entry("payments.today", days.getLast()),
                Map.entry("payments.yesterday", days.get(days.size() - 2)));
    }

    /** The takings in the currencies with the most entries. */
    public List<BarChart> charts(PageContext context) {
        Map<String, Long> entries = new TreeMap<>();
        days.forEach(
                day -> day.totals().forEach(sum -> entries.merge(sum.amount().currency(), sum.entries(), Long::sum)));
        return entries.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(CURRENCIES_MAX)
                .map(currency -> takings(context, currency.getKey()))
                .toList();
    }

    private BarChart takings(PageContext context, String currency) {
        String shown = context.truncate(currency, 16);
        List<BarChart.Column> columns = new ArrayList<>();
        for (Day day : days) {
            long net = day.net().getOrDefault(currency, 0L);
            columns.add(BarChart.Column.ofDay(
                    day.date(),
                    context.money(net, shown),
                    List.of(new BarChart.Part(net < 0 ? "out-flow" : "in-flow", net))));
        }
        return new BarChart(
                context.text("overview.net-takings", shown), columns, minor -> context.compact(minor, currency));
    }
}
