package tallygate.gateway.admin.console;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import tallygate.gateway.admin.console.view.Activity;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.query.Period;
import tallygate.gateway.payment.store.LedgerStore;

/** Reads the takings of the last two weeks for the overview. */
public final class ActivityReader {
    private static final int DAYS = 14;

    private final LedgerStore ledger;

    public ActivityReader(LedgerStore ledger) {
        this.ledger = ledger;
    }

    Activity read(Instant now, ZoneId zone) {
        boolean isComplete = ledger.state() == LedgerState.COMPLETE;
        boolean isTest = ledger.hasOnlyTestEntries();
        LocalDate tomorrow = LocalDate.ofInstant(now, zone).plusDays(1);
        List<Period> periods = tomorrow.minusDays(DAYS)
                .datesUntil(tomorrow)
                .map(day -> Period.ofDay(day, zone))
                .toList();
        List<Activity.Day> days = ledger.sums(periods, isTest).entrySet().stream()
                .map(day -> new Activity.Day(LocalDate.ofInstant(day.getKey().from(), zone), day.getValue()))
                .toList();
        return new Activity(days, isComplete, isTest);
    }
}
