package tallygate.gateway.reconcile.imports;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tallygate.callback.Sentence;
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
 * @param exportWindow the start and end of the export, if the file name gives a period and a time zone
 */
record StatementCoverage(
        Account account,
        Period period,
        boolean isSingleDay,
        FileDays fileDays,
        SortedSet<LocalDate> rowDays,
        Optional<StatementFormat.Day> exportWindow) {

    static StatementCoverage of(
            Account account,
            StatementImport.Request request,
            FileDays read,
            SortedSet<LocalDate> rowDays,
            LocalDate today)
            throws BadStatementException {
        FileName name = new FileName(request.name());
        Set<Contents> contents = name.contents(read.contents());
        Optional<Period> requested = request.period();
        Optional<Period> inName = name.period(rowDays);

        // The user can overrule the file's name, but not what the file itself states.
        Optional<Period> stated =
                requested.isPresent() ? read.stated() : read.stated().or(() -> inName);
        FileDays fileDays = new FileDays(stated, read.rows(), contents);
        Period period = requested.isPresent() ? requested.get() : ownPeriod(fileDays, rowDays, today);
        boolean isSingleDay = requested.isPresent() && period.isOneDay() && canBeDailyStatement(account, contents);

        var coverage = new StatementCoverage(
                account, period, isSingleDay, fileDays, rowDays, exportWindow(account, name, inName, contents));
        if (coverage.span().isTooLong()) {
            throw new BadStatementException(
                    Sentence.of("file.long-period", coverage.span().sentence()));
        }
        return coverage;
    }

    /** The period of an upload for which the user named none. */
    private static Period ownPeriod(FileDays file, SortedSet<LocalDate> rowDays, LocalDate today)
            throws BadStatementException {
        if (file.stated().isPresent()) {
            return file.stated().get();
        }
        if (!rowDays.isEmpty()) {
            return new Period(rowDays.first(), rowDays.last());
        }
        if (file.rows().isPresent()) {
            return file.rows().get();
        }
        if (file.contents().contains(Contents.ORDERS)) {
            return Period.of(today);
        }
        throw new BadStatementException(Sentence.of("file.no-period"));
    }

    /** A day's statement lists its activity or, at some providers, the rows of its payout. */
    private static boolean canBeDailyStatement(Account account, Set<Contents> contents) {
        return contents.contains(Contents.ACTIVITY)
                || (contents.contains(Contents.PAYOUT_ROWS) && account.format().isDatedByPayout());
    }

    /** @throws BadStatementException if the file has balances, and its days begin at another time than the account's */
    private static Optional<StatementFormat.Day> exportWindow(
            Account account, FileName name, Optional<Period> inName, Set<Contents> contents)
            throws BadStatementException {
        if (inName.isEmpty() || name.zone().isEmpty()) {
            return Optional.empty();
        }
        var zone = name.zone().orElseThrow();
        StatementFormat.Day window = account.format().days(inName.get(), zone);
        if (contents.contains(Contents.BALANCES) && !window.equals(account.days(inName.get()))) {
            throw new BadStatementException(Sentence.of("file.summary-zone", zone, account.zoneName()));
        }
        return Optional.of(window);
    }

    /** Whether the upload lists all activity between two times, unlike the report of a payout. */
    boolean isByTime() {
        return fileDays.contents().contains(Contents.ACTIVITY);
    }

    /** Whether the upload has the rows of a payout, which all count for the day that the user named. */
    private boolean isPayoutOfDay() {
        return isSingleDay && !isByTime();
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
     * Whether a row that was already imported for another day moves to this one. It does if it occurred on this day.
     * The rows of a payout batch move together, if the batch's dates include the day.
     */
    boolean belongsTo(LocalDate day, StatementRow row) {
        return isPayoutOfDay()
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
        boolean isFinal = isPayoutOfDay() || (isByTime() && wasExportedInFull(day, now));
        if (!period.contains(day) || !isFinal) {
            return false;
        }
        if (fileDays.stated().isPresent()) {
            return fileDays.stated().get().contains(day);
        }
        return !isSingleDay || rowsFitNamedDay(part);
    }

    /** An export lacks part of a day that has not ended, or that its time zone cuts off. */
    private boolean wasExportedInFull(LocalDate day, Instant now) {
        StatementFormat.Day wanted = account.day(day);
        StatementFormat.Day exported = exportWindow.orElse(wanted);
        boolean hasEnded = !now.isBefore(wanted.to());
        return hasEnded
                && !wanted.from().isBefore(exported.from())
                && !wanted.to().isAfter(exported.to());
    }

    /** Guards against a file that the user uploaded under the wrong day. */
    private boolean rowsFitNamedDay(StatementStore.StoredFile part) {
        if (fileDays.rows().isEmpty() || rowsReach(part.day(), 0)) {
            return true;
        }
        // Some providers date a statement after its last row. If no row is new, it is an earlier day's file again.
        return part.rowsNew() > 0 && rowsReach(part.day(), account.format().daysLate());
    }

    /** Whether the day lies between the first row and the last, or at most so many days after the last. */
    private boolean rowsReach(LocalDate day, int daysLate) {
        return fileDays.rows()
                .filter(rows -> rows.widened(0, daysLate).contains(day))
                .isPresent();
    }
}
