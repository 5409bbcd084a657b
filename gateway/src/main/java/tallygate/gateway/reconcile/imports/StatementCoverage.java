package tallygate.gateway.reconcile.imports;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.FileDays;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Which day each row of an upload counts for, and which days the upload shows in full.
 *
 * @param period as requested, or else as the file states it, or else from its first to its last row
 * @param isSingleDay the user named one day, and all rows count for it
 * @param fileDays the days that the file itself names
 * @param rowDays the statement days of its rows
 * @param range the time that selected its rows, if its name gives a period and a zone
 */
record StatementCoverage(
        Account account,
        Period period,
        boolean isSingleDay,
        FileDays fileDays,
        SortedSet<LocalDate> rowDays,
        Optional<StatementFormat.Day> range) {

    static StatementCoverage of(
            Account account,
            StatementImport.Request request,
            FileDays read,
            SortedSet<LocalDate> rowDays,
            LocalDate today)
            throws BadStatementException {
        Optional<Period> requested = request.period();
        FileName name = new FileName(request.name());
        Optional<Period> named = name.period(rowDays);
        Set<Contents> contents = name.contents(read.contents());
        FileDays fileDays =
                new FileDays(read.stated().or(() -> named.filter(_ -> requested.isEmpty())), read.rows(), contents);
        Period period = requested
                .or(fileDays::stated)
                .or(() -> rowDays.isEmpty() ? read.rows() : Optional.of(new Period(rowDays.first(), rowDays.last())))
                .or(() -> Optional.of(Period.of(today)).filter(_ -> contents.contains(Contents.ORDERS)))
                .orElseThrow(() -> new BadStatementException(Sentence.of("file.no-period")));
        boolean isOfDays = contents.contains(Contents.ACTIVITY)
                || (contents.contains(Contents.PAYOUT_ROWS) && account.format().isDatedByPayout());
        Optional<StatementFormat.Day> range =
                named.flatMap(days -> name.zone().map(zone -> account.format().days(days, zone)));
        if (contents.contains(Contents.BALANCES) && range.isPresent() && !range.equals(named.map(account::days))) {
            throw new BadStatementException(
                    Sentence.of("file.summary-zone", name.zone().orElseThrow(), account.zoneName()));
        }
        StatementCoverage coverage = new StatementCoverage(
                account, period, isOfDays && requested.filter(Period::isOneDay).isPresent(), fileDays, rowDays, range);
        if (coverage.span().isTooLong()) {
            throw new BadStatementException(
                    Sentence.of("file.long-period", coverage.span().sentence()));
        }
        return coverage;
    }

    /** Whether time selected the upload's rows. */
    boolean isByTime() {
        return fileDays.contents().contains(Contents.ACTIVITY);
    }

    /** The period and any other days that have rows. */
    Period span() {
        return isSingleDay || rowDays.isEmpty() ? period : period.span(new Period(rowDays.first(), rowDays.last()));
    }

    SortedSet<LocalDate> days() {
        SortedSet<LocalDate> days = new TreeSet<>(period.days());
        if (!isSingleDay) {
            days.addAll(rowDays);
        }
        return days;
    }

    LocalDate dayOf(StatementRow row) {
        return isSingleDay ? period.first() : account.dayOf(row.occurredAt());
    }

    /**
     * Whether a row that was already imported for another day moves to this one. It does if it occurred on this day. The rows
     * of a payout batch move together, if the batch's dates include the day.
     */
    boolean belongsTo(LocalDate day, StatementRow row) {
        return isSingleDay && !isByTime()
                ? rowsReach(day, 0)
                : account.dayOf(row.occurredAt()).equals(day);
    }

    /**
     * Whether the upload has all rows of one day, so that the day can be certified.
     *
     * @param part the upload's rows of that day
     */
    boolean covers(StatementStore.StoredFile part, Instant now) {
        LocalDate day = part.day();
        StatementFormat.Day time = account.day(day);
        // Payouts are final, but an export made during its day lacks the rest of it.
        boolean isWhole = isByTime()
                ? !now.isBefore(time.to())
                        && range.map(shown -> !time.from().isBefore(shown.from())
                                        && !time.to().isAfter(shown.to()))
                                .orElse(true)
                : isSingleDay;
        if (!period.contains(day) || !isWhole) {
            return false;
        }
        if (fileDays.stated().isPresent()) {
            return fileDays.stated().get().contains(day);
        }
        if (!isSingleDay || fileDays.rows().isEmpty() || rowsReach(day, 0)) {
            return true;
        }
        // Some providers date a statement after its last row. If no row is new, it is an earlier day's file again.
        return part.rowsNew() > 0 && rowsReach(day, account.format().daysLate());
    }

    /** Whether the day lies between the first row and the last, or at most so many days after the last. */
    private boolean rowsReach(LocalDate day, int daysLate) {
        return fileDays.rows()
                .filter(rows -> rows.widened(0, daysLate).contains(day))
                .isPresent();
    }
}
