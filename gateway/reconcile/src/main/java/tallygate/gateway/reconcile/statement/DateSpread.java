package tallygate.gateway.reconcile.statement;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The days of one column. A spreadsheet that swaps day and month can do so only up to the 12th, which spreads the first
 * days of a month over the year, and leaves the others together.
 */
final class DateSpread {
    private static final int SWAPPED_DAYS_MAX = 62;

    private final Set<LocalDate> days = new HashSet<>();

    void add(LocalDate day) {
        days.add(day);
    }

    /** Whether swapping them back would bring dates that lie far apart within two months. */
    boolean looksSwapped() {
        if (days.stream().noneMatch(day -> day.getDayOfMonth() > 12)
                || days.stream().filter(day -> !swapped(day).equals(day)).count() < 2) {
            return false;
        }
        long swappedBack = span(days.stream().map(DateSpread::swapped).collect(Collectors.toSet()));
        return swappedBack <= SWAPPED_DAYS_MAX && span(days) > 2 * swappedBack + 31;
    }

    private static LocalDate swapped(LocalDate day) {
        return day.getDayOfMonth() > 12 ? day : LocalDate.of(day.getYear(), day.getDayOfMonth(), day.getMonthValue());
    }

    private static long span(Set<LocalDate> days) {
        var sorted = new TreeSet<>(days);
        return ChronoUnit.DAYS.between(sorted.first(), sorted.last());
    }
}
