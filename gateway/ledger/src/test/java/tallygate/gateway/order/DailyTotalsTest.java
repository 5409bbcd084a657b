package tallygate.gateway.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.store.LedgerStore;

class DailyTotalsTest {
    /** Sums any period of a ledger that collects one cent every minute. */
    private static Map<Period, List<LedgerStore.Sum>> centPerMinute(List<Period> periods) {
        Map<Period, List<LedgerStore.Sum>> sums = new LinkedHashMap<>();
        for (Period period : periods) {
            long minutes = Duration.between(period.from(), period.until()).toMinutes();
            sums.put(period, List.of(new LedgerStore.Sum("shop", EffectKind.PAID, new Money(minutes, "EUR"), minutes)));
        }
        return sums;
    }

    @ParameterizedTest
    @CsvSource({
        "Europe/Berlin, 2025-03-30, 1380",
        "Europe/Berlin, 2025-10-26, 1500",
        "Australia/Lord_Howe, 2025-10-05, 1410",
        "Asia/Kolkata, 2025-03-30, 1440"
    })
    void aDayRunsFromMidnightToMidnightWhenTheClocksChange(ZoneId zone, LocalDate day, long minutes) {
        var threeDays = new LedgerStore.Filter(
                day.minusDays(1).atStartOfDay(zone).toInstant(),
                day.plusDays(2).atStartOfDay(zone).toInstant(),
                List.of(),
                "",
                false);
        assertThat(DailyTotals.of(DailyTotalsTest::centPerMinute, threeDays, zone))
                .extracting(line -> line.sums().collected())
                .containsExactly(1440L, minutes, 1440L);
    }
}
