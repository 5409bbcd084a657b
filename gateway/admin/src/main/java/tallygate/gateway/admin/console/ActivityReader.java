package tallygate.gateway.admin.console;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.gateway.admin.console.view.Activity;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.query.LedgerStore;

/**
 * Reads the last two weeks for the overview, newest day first. Today and yesterday are always read. Earlier days are
 * read until the request has used up its budget of rows, and large ones are cached, so a busy installation's charts
 * grow with each visit. Thread-safe.
 */
public final class ActivityReader {
    private static final int DAYS = 14;
    private static final int DAYS_MIN = 2;
    private static final long ROW_BUDGET = 150_000;
    private static final long CACHED_FROM_ROWS = 2_000;
    private static final Duration CACHE_TIME = Duration.ofHours(1);

    private record Cached(Activity.Day day, Instant until) {}

    private final LedgerStore ledger;
    private final Map<ZonedDateTime, Cached> cache = new ConcurrentHashMap<>();

    public ActivityReader(LedgerStore ledger) {
        this.ledger = ledger;
    }

    Activity read(Instant now, ZoneId zone) {
        boolean isComplete = ledger.state() == LedgerState.COMPLETE;
        boolean isTest = ledger.hasOnlyTestEntries();
        cache.values().removeIf(cached -> cached.until().isBefore(now));
        List<Activity.Day> days = new ArrayList<>();
        long rows = 0;
        for (LocalDate date = LocalDate.ofInstant(now, zone); days.size() < DAYS; date = date.minusDays(1)) {
            boolean isRecent = days.size() < DAYS_MIN;
            Cached cached = cache.get(date.atStartOfDay(zone));
            if (cached != null) {
                days.addFirst(cached.day());
            } else if (isRecent || rows < ROW_BUDGET) {
                Activity.Day day = read(date, zone, isTest);
                days.addFirst(day);
                rows += isRecent ? 0 : day.rows();
                if (!isRecent && isComplete && !isTest && day.rows() >= CACHED_FROM_ROWS) {
                    cache.put(date.atStartOfDay(zone), new Cached(day, now.plus(CACHE_TIME)));
                }
            } else {
                break;
            }
        }
        return new Activity(days, isComplete, isTest);
    }

    private Activity.Day read(LocalDate date, ZoneId zone, boolean isTest) {
        Instant from = date.atStartOfDay(zone).toInstant();
        Instant until = date.plusDays(1).atStartOfDay(zone).toInstant();
        return new Activity.Day(date, ledger.sums(from, until, isTest));
    }
}
