package tallygate.gateway.reconcile;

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
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.FileDays;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Which day each row of an upload counts for, and which days the upload shows in full.
 *
 * @param period as requested, or else as the file states it, or else from its first to its last row
 * @param isOneStatement the user named one day, and all rows count for it
 * @param shown the days that the file itself names
 * @param rowDays the statement days of its rows
 */
record StatementCoverage(
        Account account, Period period, boolean isOneStatement, FileDays shown, SortedSet<LocalDate> rowDays) {
    private static final Pattern NAMED_PERIOD =
            Pattern.compile("(?<!\\d)(20\\d\\d-?\\d\\d-?\\d\\d)([ _-]to[ _-]|[_~-])(20\\d\\d-?\\d\\d-?\\d\\d)(?!\\d)");

    /** Stripe and WeChat Pay state the period in the file's name. Without "to", a single day's second date may be that of its download. */
    private static Optional<Period> named(String name, SortedSet<LocalDate> rowDays) {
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
        FileDays shown = requested.isPresent()
                ? read
                : new FileDays(read.stated().or(() -> named(request.name(), rowDays)), read.rows());
        Period period = requested
                .or(shown::stated)
                .or(() ->
                        rowDays.isEmpty() ? Optional.empty() : Optional.of(new Period(rowDays.first(), rowDays.last())))
                .orElseThrow(() -> new BadStatementException(Sentence.of("file.no-period")));
        StatementCoverage coverage = new StatementCoverage(
                account, period, requested.filter(Period::isOneDay).isPresent(), shown, rowDays);
        if (coverage.span().isTooLong()) {
            throw new BadStatementException(
                    Sentence.of("file.long-period", coverage.span().sentence()));
        }
        return coverage;
    }

    /** The period and any other days that have rows. */
    Period span() {
        return isOneStatement || rowDays.isEmpty() ? period : period.span(new Period(rowDays.first(), rowDays.last()));
    }

    SortedSet<LocalDate> days() {
        SortedSet<LocalDate> days = new TreeSet<>(period.days());
        if (!isOneStatement) {
            days.addAll(rowDays);
        }
        return days;
    }

    LocalDate dayOf(StatementRow row) {
        return isOneStatement ? period.first() : account.dayOf(row.occurredAt());
    }

    /** Whether this day takes the row over from another one. A batch takes all its rows if it can be of that day. */
    boolean belongsTo(LocalDate day, StatementRow row) {
        return isOneStatement && account.settlesInBatches()
                ? rowsReach(day, 0)
                : account.dayOf(row.occurredAt()).equals(day);
    }

    /** Whether this part of the upload is the statement of its day. */
    boolean covers(StatementStore.StoredFile part, Instant now) {
        LocalDate day = part.day();
        // A batch is final, but an export made during its day lacks the rest of it.
        if (!period.contains(day)
                || (!account.settlesInBatches() && now.isBefore(account.day(day).to()))) {
            return false;
        }
        if (shown.stated().isPresent()) {
            return shown.stated().get().contains(day);
        }
        // A statement may be dated after its rows, but an earlier day's file has no rows left for this one.
        return !isOneStatement
                || shown.rows().isEmpty()
                || rowsReach(day, 0)
                || (part.rowsNew() > 0 && rowsReach(day, account.format().daysLate()));
    }

    private boolean rowsReach(LocalDate day, int daysLate) {
        return shown.rows()
                .filter(rows -> rows.widened(0, daysLate).contains(day))
                .isPresent();
    }
}
