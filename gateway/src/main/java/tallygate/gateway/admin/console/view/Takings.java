package tallygate.gateway.admin.console.view;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.LedgerStore;

/** The net live money of today and yesterday, for the overview. */
public record Takings(List<Day> days, boolean isComplete) {
    /** @param net one amount per currency */
    public record Day(String nameKey, String address, List<Money> net) {}

    public static Takings of(LedgerStore ledger, Instant now, ZoneId zone) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        return new Takings(
                List.of(
                        day(ledger, "payments.today", today, zone),
                        day(ledger, "payments.yesterday", today.minusDays(1), zone)),
                ledger.state() == LedgerState.COMPLETE);
    }

    private static Day day(LedgerStore ledger, String nameKey, LocalDate day, ZoneId zone) {
        var net = ledger
                .sums(
                        day.atStartOfDay(zone).toInstant(),
                        day.plusDays(1).atStartOfDay(zone).toInstant(),
                        false)
                .stream()
                .map(LedgerStore.Sum::amount)
                .collect(Collectors.toMap(Money::currency, Money::minor, Math::addExact, TreeMap::new));
        return new Day(
                nameKey,
                "/payments/totals?from=" + day + "&through=" + day + "&zone=" + LocalUrls.encode(zone.getId()),
                net.entrySet().stream()
                        .map(currency -> new Money(currency.getValue(), currency.getKey()))
                        .toList());
    }
}
