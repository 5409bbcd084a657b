package tallygate.gateway.admin.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tallygate.gateway.history.EndpointCounts;
import tallygate.gateway.history.HistoryStore.HourRow;
import tallygate.gateway.history.RouteCounts;

/**
 * Consecutive hours in which a route was slow or failing, for the notes below the history charts. An hour counts if
 * over 1% of its deliveries were late, or if at least 5 attempts and over 10% of all attempts failed.
 */
public record SlowPeriod(String route, Interval interval) {
    private static final int LATE_PERCENT = 1;
    private static final int FAILED_PERCENT = 10;

    /** Fewer are the ordinary retries of a quiet route. */
    private static final int FAILED_MIN = 5;

    /** Oldest first. */
    static List<SlowPeriod> find(List<HourRow<RouteCounts>> rows) {
        List<HourRow<RouteCounts>> slow = rows.stream()
                .filter(row -> isSlow(row.counts()))
                .sorted(Comparator.<HourRow<RouteCounts>, String>comparing(HourRow::name)
                        .thenComparing(HourRow::hour))
                .toList();
        List<SlowPeriod> periods = new ArrayList<>();
        for (HourRow<RouteCounts> row : slow) {
            var interval = new Interval(row.hour(), row.hour().plus(Window.HOUR), EndpointCounts.NONE, row.counts());
            if (!periods.isEmpty() && periods.getLast().isContinuedBy(row)) {
                interval = periods.removeLast().interval().plus(interval);
            }
            periods.add(new SlowPeriod(row.name(), interval));
        }
        periods.sort(Comparator.comparing(period -> period.interval().from()));
        return periods;
    }

    private boolean isContinuedBy(HourRow<RouteCounts> row) {
        return route.equals(row.name()) && interval.until().equals(row.hour());
    }

    private static boolean isSlow(RouteCounts hour) {
        long failed = hour.failedAttempts();
        return 100 * hour.late() > LATE_PERCENT * hour.delivered()
                || (failed >= FAILED_MIN && 100 * failed > FAILED_PERCENT * (failed + hour.delivered()));
    }
}
