package tallygate.gateway.reconcile.imports;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.FileDays;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Which day each row of an upload counts for, and which days the upload shows in full.
 *
 * @param period as requested, or else as the file states it, or else from its first to its last row
 * @param isSingleDay the user named one day, and all rows count for it
 * @param fileDays the days that the file itself names
 * @param rowDays the statement days of its rows
 */
record StatementCoverage(
        Account account, Period period, boolean isSingleDay, FileDays fileDays, SortedSet<LocalDate> rowDays) {
    private static final Pattern NAMED_PERIOD =
            Pattern.compile("(?<!\\d)(20\\d\\d-?\\d\\d-?\\d\\d)([ _-]to[ _-]|[_~-])(20\\d\\d-?\\d\\d-?\\d\\d)(?!\\d)");

    /**
     * Stripe and WeChat Pay state the period in the file's name. If all rows are of one day, two dates count as a period only
     * with "to" between them, because the second may be the date of the download.
     */
    private static Optional<Period> periodInName(String name, SortedSet<LocalDate> rowDays) {
        Matcher dates = NAMED_PERIOD.matcher(name);
        if (!dates.find() || (!dates.group(2).contains("to") && rowDays.size() < 2)) {
            return Optional.empty();
        }
        try {
            Period period = new Period(
                    LocalDate.parse(dates.group(1).replace("-", ""), DateTimeFormatter.BASIC_ISO_DATE),
                    LocalDate.parse(dates.group(3).replace("-", ""), DateTimeFormatter.BASIC_ISO_DATE));
            return Optional.of(period).filter(_ -> rowDays.stream().allMatch(period.widened(1, 1)::contains));
        } catch (DateTimeException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static StatementCoverage of(
            Account account, StatementImport.Request request, FileDays read, SortedSet<LocalDate> rowDays)
            throws BadStatementException {
        Optional<Period> requested = request.period();
        FileDays fileDays = requested.isPresent()
                ? read
                : new FileDays(read.stated().or(() -> periodInName(request.name(), rowDays)), read.rows());
        Period period = requested
                .or(fileDays::stated)
                .or(() ->
                        rowDays.isEmpty() ? Optional.empty() : Optional.of(new Period(rowDays.first(), rowDays.last())))
                .orElseThrow(() -> new BadStatementException(Sentence.of("file.no-period")));
        StatementCoverage coverage = new StatementCoverage(
                account, period, requested.filter(Period::isOneDay).isPresent(), fileDays, rowDays);
        if (coverage.span().isTooLong()) {
            throw new BadStatementException(
                    Sentence.of("file.long-period", coverage.span().sentence()));
        }
        return coverage;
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
        return isSingleDay && account.settlesInBatches()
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
        // A batch is final, but an export made during its day lacks the rest of it.
        if (!period.contains(day)
                || (!account.settlesInBatches() && now.isBefore(account.day(day).to()))) {
            return false;
        }
        if (fileDays.stated().isPresent()) {
            return fileDays.stated().get().contains(day);
        }
        if (!isSingleDay || fileDays.rows().isEmpty() || rowsReach(day, 0)) {
            return true;
        }
        // The user named a day after the file's last row. Some providers date statements so, but if no row is new, this
        // is
        // an earlier day's file again.
        return part.rowsNew() > 0 && rowsReach(day, account.format().daysLate());
    }

    /** Whether the day lies between the first row and the last, or at most so many days after the last. */
    private boolean rowsReach(LocalDate day, int daysLate) {
        return fileDays.rows()
                .filter(rows -> rows.widened(0, daysLate).contains(day))
                .isPresent();
    }
}
