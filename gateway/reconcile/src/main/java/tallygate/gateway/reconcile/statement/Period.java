package tallygate.gateway.reconcile.statement;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tallygate.callback.Sentence;

/** A range of statement days, both inclusive. */
public record Period(LocalDate first, LocalDate last) {
    /** The longest period of one import, run or report. */
    public static final int DAYS_MAX = 367;

    public Period {
        if (last.isBefore(first)) {
            throw new IllegalArgumentException("a period cannot end on " + last + ", before " + first);
        }
    }

    public static Period of(LocalDate day) {
        return new Period(day, day);
    }

    public static Period of(YearMonth month) {
        return new Period(month.atDay(1), month.atEndOfMonth());
    }

    public boolean contains(LocalDate day) {
        return !day.isBefore(first) && !day.isAfter(last);
    }

    public boolean overlaps(Period other) {
        return !other.last.isBefore(first) && !other.first.isAfter(last);
    }

    /** The shortest period that contains both. */
    public Period span(Period other) {
        return new Period(
                first.isBefore(other.first) ? first : other.first, last.isAfter(other.last) ? last : other.last);
    }

    public Period widened(int daysBefore, int daysAfter) {
        return new Period(first.minusDays(daysBefore), last.plusDays(daysAfter));
    }

    public boolean isOneDay() {
        return first.equals(last);
    }

    public boolean isTooLong() {
        return ChronoUnit.DAYS.between(first, last) >= DAYS_MAX;
    }

    public List<LocalDate> days() {
        return first.datesUntil(last.plusDays(1)).toList();
    }

    public Sentence sentence() {
        return isOneDay() ? Sentence.verbatim(first.toString()) : Sentence.of("text.range", first, last);
    }

    @Override
    public String toString() {
        return sentence().english();
    }
}
